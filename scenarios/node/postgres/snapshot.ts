/**
 * A copy of all that a running PGlite can change: its WebAssembly memory, and its files in Emscripten's file system.
 * Restoring it also resets what SQL cannot, such as object IDs, transaction IDs, statistics and the order of rows.
 *
 * Invariant: no library is loaded after the copy, since the loader keeps its state in JavaScript.
 */

/** A file or directory. The contents of a file can be longer than `usedBytes`. */
interface FileNode {
  contents?: Uint8Array | Record<string, FileNode>;
  usedBytes?: number;
}

/** An open file. Its position and flags are in `shared`. */
interface FileStream {
  readonly shared: object;
}

export interface FileSystem {
  readonly root: FileNode;
  streams: (FileStream | null)[];
  nameTable: unknown[];
  nextInode: number;
}

export interface WasmMachine {
  readonly files: FileSystem;
  memory(): Uint8Array;
  /** Returns the end of the memory that is in use. */
  heapEnd(): number;
  stackSave(): number;
  stackRestore(pointer: number): void;
}

const nodesBelow = (node: FileNode): readonly FileNode[] => [
  node,
  ...(node.usedBytes === undefined ? Object.values((node.contents ?? {}) as object).flatMap(nodesBelow) : []),
];

export class Snapshot {
  private readonly machine: WasmMachine;
  private readonly memory: Uint8Array;
  private readonly stackPointer: number;
  private readonly tables: Omit<FileSystem, 'root'>;
  /** The nodes and streams, each with a copy of its members. */
  private readonly objects: readonly (readonly [object, object])[];
  private readonly directories: readonly (readonly [FileNode, Record<string, FileNode>])[];
  private readonly files: readonly (readonly [FileNode, Uint8Array])[];

  constructor(machine: WasmMachine) {
    const { root, streams, nameTable, nextInode } = machine.files;
    const [nodes, open] = [nodesBelow(root), streams.flatMap((stream) => (stream ? [stream, stream.shared] : []))];
    this.machine = machine;
    this.memory = machine.memory().slice(0, machine.heapEnd());
    this.stackPointer = machine.stackSave();
    this.tables = { streams: [...streams], nameTable: [...nameTable], nextInode };
    this.objects = [...nodes, ...open].map((object) => [object, { ...object }]);
    this.directories = nodes.flatMap((node) =>
      node.usedBytes === undefined && node.contents ? [[node, { ...(node.contents as object) }] as const] : [],
    );
    this.files = nodes.flatMap((node) =>
      node.usedBytes === undefined ? [] : [[node, new Uint8Array(node.contents as Uint8Array)] as const],
    );
  }

  restore(): void {
    const { machine, memory, tables } = this;
    machine.memory().fill(0, memory.length, machine.heapEnd()).set(memory);
    machine.stackRestore(this.stackPointer);
    Object.assign(machine.files, { ...tables, streams: [...tables.streams], nameTable: [...tables.nameTable] });
    for (const [object, members] of this.objects) Object.assign(object, members);
    for (const [node, entries] of this.directories) node.contents = { ...entries };
    for (const [node, bytes] of this.files) (node.contents as Uint8Array).set(bytes);
  }
}
