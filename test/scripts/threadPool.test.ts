/** Tests work that Node.js gives to its thread pool. The oracle is Node.js itself, which runs the jobs one by one. */
import crypto from 'node:crypto';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import zlib from 'node:zlib';
import seedrandom from 'seedrandom';
import { expect, onTestFinished, test } from 'vitest';
import { ignore } from './clients.ts';
import { run } from './helpers.ts';

const { subtle } = crypto.webcrypto;
const { privateKey } = crypto.generateKeyPairSync('ed25519');
const read = (file: string) => fs.readFileSync(file);

type Job = (data: Buffer<ArrayBuffer>, file: string) => Promise<unknown>;

const withHandle =
  (use: (handle: fs.promises.FileHandle, data: Buffer) => Promise<unknown>): Job =>
  async (data, file) => {
    const handle = await fs.promises.open(file, 'w+');
    await use(handle, data);
    await handle.close();
    return read(file);
  };

const JOBS: Record<string, Job> = {
  digest: (data) => subtle.digest('SHA-512', data),
  badDigest: (data) => subtle.digest('none', data),
  deriveBits: async (data) =>
    subtle.deriveBits(
      { name: 'PBKDF2', hash: 'SHA-1', salt: data, iterations: 1 + (data.length >> 5) },
      await subtle.importKey('raw', data, 'PBKDF2', false, ['deriveBits']),
      64,
    ),
  sign: (data) => promisify(crypto.sign)(null, data, privateKey),
  keyPair: async () => Object.keys(await promisify(crypto.generateKeyPair)('ed25519', {})),
  gzip: (data) => buffer(zlib.createGzip().end(data)),
  inflate: (data) => buffer(zlib.createInflate().end(zlib.deflateSync(data))),
  badGunzip: (data) => buffer(zlib.createGunzip().end(data)),
  truncated: (data) => buffer(zlib.createGunzip().end(zlib.gzipSync(data).subarray(0, -9))),
  brotli: (data) => buffer(zlib.createBrotliCompress().end(data.subarray(0, 5000))),
  webStream: (data) => buffer(new Blob([data as never]).stream().pipeThrough(new CompressionStream('gzip')) as never),
  writeFile: (data, file) => fs.promises.writeFile(file, data).then(() => read(file)),
  writeIterable: (data, file) => fs.promises.writeFile(file, Readable.from([data, 'x'])).then(() => read(file)),
  aborted: (data, file) => fs.promises.writeFile(file, data, { signal: AbortSignal.abort() }),
  appendFile: (data, file) => promisify(fs.appendFile)(file, data).then(() => read(file)),
  write: async (data, file) => {
    const fd = await promisify(fs.open)(file, 'w');
    return promisify(fs.write)(fd, data).finally(() => fs.closeSync(fd));
  },
  writeStream: (data, file) => pipeline([data, data, data], fs.createWriteStream(file)).then(() => read(file)),
  folders: async (_, file) => {
    await fs.promises.mkdir(join(file, 'a'), { recursive: true });
    await fs.promises.rename(join(file, 'a'), join(file, 'b'));
    return fs.promises.readdir(file).finally(() => fs.promises.rm(file, { recursive: true }));
  },
  missing: (_, file) => promisify(fs.unlink)(file),
  handle: withHandle((handle, data) => handle.write(data).then(() => handle.sync())),
  handleIterable: withHandle((handle, data) => handle.writeFile(Readable.from([data]) as never)),
};

const scratch = (): string => {
  const folder = fs.mkdtempSync(join(tmpdir(), 'faultline-pool-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  return folder;
};

const resultOf = (job: Promise<unknown>) =>
  job.then(
    (value) => JSON.stringify(value instanceof ArrayBuffer ? Buffer.from(value) : value, hashingBuffers),
    (error) => `${error.name} ${error.code}`,
  );

const hashingBuffers = function (this: Record<string, unknown>, key: string, value: unknown) {
  return Buffer.isBuffer(this[key]) ? crypto.hash('sha1', this[key]) : value;
};

test.for([1, 2, 3])(
  'generated jobs give the results of Node.js, in one order and in no time: seed %i',
  async (seed) => {
    const random = seedrandom(`jobs ${seed}`);
    const jobs = [...Object.entries(JOBS), ...Object.entries(JOBS)]
      .map(([name, job]) => ({ name, job, data: Buffer.alloc(2 ** Math.floor(4 + random() * 14), name), at: random() }))
      .toSorted((one, other) => one.at - other.at);
    const [expected, orders] = [[] as string[], new Set<string>()];
    for (const { job, data } of jobs) expected.push(await resultOf(job(data, join(scratch(), 'file'))));
    for (let round = 0; round < 3; round++) {
      const [folder, order] = [scratch(), [] as number[]];
      await run(async () => {
        const start = performance.now();
        const results = jobs.map(({ job, data }, index) =>
          resultOf(job(data, join(folder, String(index)))).finally(() => order.push(index)),
        );
        expect(await Promise.all(results)).toEqual(expected);
        expect(performance.now()).toBe(start);
      });
      orders.add(order.join(','));
    }
    expect(orders.size).toBe(1);
  },
);

test('a quick job finishes after a slow one that was started first', () =>
  run(async () => {
    const order: number[] = [];
    const sizes = [30_000_000, 1, 3_000_000, 1];
    await Promise.all(
      sizes.map((size, index) => subtle.digest('SHA-1', Buffer.alloc(size)).then(() => order.push(index))),
    );
    expect(order).toEqual([0, 1, 2, 3]);
  }));

test('secret keys depend only on the seed', async () => {
  const keys = new Set<string>();
  const body = async () => {
    const key = await subtle.generateKey({ name: 'HMAC', hash: 'SHA-256' }, true, ['sign']);
    const other = await promisify(crypto.generateKey)('aes', { length: 128 });
    expect(key).toMatchObject({ algorithm: { name: 'HMAC', length: 512 }, usages: ['sign'] });
    keys.add(`${(await subtle.exportKey('jwk', key)).k} ${other.export().toString('hex')}`);
  };
  await run(body, { seeds: [1, 2, 1] });
  expect(keys.size).toBe(2);
});

test('a killed task gets no result', () =>
  run(async (sim) => {
    const results: unknown[] = [];
    void sim.spawn('a', () => subtle.digest('SHA-1', Buffer.alloc(1)).then((value) => results.push(value), ignore));
    await sim.kill('a');
    await sim.sleep(10);
    expect(results).toEqual([]);
  }));
