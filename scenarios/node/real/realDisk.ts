/**
 * The disk of a machine in a real run. If the plan has power or disk faults, it is a separate file system in an image
 * file. At a power loss the image holds exactly the data that had reached the disk (synced, or written back by the
 * kernel). The machine finds that data at its next boot, after the journal is replayed. A real file system therefore
 * decides what survives.
 *
 * With other plans, or without root, the disk is a plain directory, and all written data survives a power loss.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './shell.ts';

const IMAGE_MEGABYTES = 192;
const BLOCK_BYTES = 4096;

export class RealDisk {
  /** The parent of the data directories of the machine's processes. */
  readonly directory: string;
  private readonly image: string;
  private readonly hasOwnFileSystem: boolean;
  private losses = 0;

  /** Creates a disk that is a separate file system if `hasOwnFileSystem` is true, and a plain directory otherwise. */
  constructor(parent: string, machine: string, hasOwnFileSystem: boolean) {
    this.directory = join(parent, `${machine}.disk`);
    this.image = join(parent, `${machine}.image`);
    this.hasOwnFileSystem = hasOwnFileSystem;
  }

  async open(): Promise<void> {
    mkdirSync(this.directory, { recursive: true });
    if (!this.hasOwnFileSystem) return;
    await run('truncate', ['-s', `${IMAGE_MEGABYTES}M`, this.image]);
    await run('mkfs.ext4', ['-q', '-F', '-m', '0', '-E', 'lazy_itable_init=1,lazy_journal_init=1', this.image]);
    await this.mount();
  }

  /** Discards data that has not reached the disk, and unmounts it until `powerOn`. All processes must be dead. */
  async losePower(): Promise<void> {
    if (!this.hasOwnFileSystem) return;
    const before = this.image;
    const left = `${before}.${++this.losses}`;
    // Copy the image first, so that data flushed by the unmount goes to the file that is discarded.
    await run('cp', ['--sparse=always', before, left]);
    await run('umount', ['-l', this.directory]);
    rmSync(before, { force: true });
    await run('mv', [left, before]);
  }

  async powerOn(): Promise<void> {
    if (this.hasOwnFileSystem) await this.mount();
  }

  /**
   * Fills the disk until about `roomBytes` are free. The file system reserves some blocks, so the size of the filler is
   * found by trial.
   */
  async fill(roomBytes: number): Promise<void> {
    const free = Number((await run('df', ['--output=avail', '-B1', this.directory])).trim().split('\n').at(-1));
    let size = 0;
    for (let step = free - roomBytes; step >= BLOCK_BYTES; step = Math.floor(step / 2)) {
      const isTaken = await run('fallocate', ['-l', String(size + step), this.filler]).then(
        () => true,
        () => false,
      );
      if (isTaken) size += step;
    }
  }

  async empty(): Promise<void> {
    await run('rm', ['-f', this.filler]);
  }

  private get filler(): string {
    return join(this.directory, 'filler');
  }

  private async mount(): Promise<void> {
    await run('mount', ['-o', 'loop,noatime', this.image, this.directory]);
  }
}
