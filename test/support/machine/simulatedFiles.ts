/** The files of the simulated machine. The first part of a path names a data directory of its disk. */
import { type Bytes, bytes } from '../../../engine/index.ts';
import type { SimDirectory } from '../../../sim/world/disk/simDirectory.ts';
import type { Disk } from '../../../sim/world/disk/disk.ts';
import { writeAtStart } from '../../../sim/world/machine/configFile.ts';
import type { MachineFiles } from './testMachine.ts';

export class SimulatedFiles implements MachineFiles {
  readonly disk: Disk;
  private directories = 0;

  constructor(disk: Disk) {
    this.disk = disk;
  }

  /** The data directory of a path, and the path within it. */
  locate(path: string): readonly [SimDirectory, Bytes] {
    const [, name, rest = ''] = /^\/(simulated-[^/]+)(?:\/(.*))?$/.exec(path) ?? [];
    if (name === undefined) throw new Error(`${path} is not on the simulated machine`);
    return [this.disk.directory(name), bytes(rest)];
  }

  temporary(prefix: string): string {
    return `/simulated-${prefix.replace(' ', '-')}-${++this.directories}`;
  }

  exists(path: string): boolean {
    const [directory, name] = this.locate(path);
    return directory.exists(name);
  }

  read(path: string): string {
    const [directory, name] = this.locate(path);
    return directory.open(name, false).content.read();
  }

  write(path: string, text: string): void {
    writeAtStart(...this.locate(path), bytes(text));
  }

  append(path: string, text: string): void {
    const [directory, name] = this.locate(path);
    directory.open(name, true).append(bytes(text));
  }

  list(path: string): readonly string[] {
    const [directory, name] = this.locate(path);
    return directory.list(name);
  }

  makeDirectory(path: string): void {
    const [directory, name] = this.locate(path);
    directory.makeDirectory(name);
  }

  remove(path: string): void {
    const [directory, name] = this.locate(path);
    if (name === '') this.disk.erase(directory.name);
    else directory.remove(name);
  }
}
