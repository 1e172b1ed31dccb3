// @ts-check
/**
 * `fs.WriteStream` on the simulated disk. It is a function, not a class, because graceful-fs calls it on an object of
 * its own. This file is loaded inside the application's context.
 */
'use strict';

/** @type {(fs: any, Writable: any) => unknown} */
const writeStreamOf = (fs, Writable) => {
  /** @this {any} @param {unknown} path @param {any} [given] */
  function WriteStream(path, given) {
    const options = typeof given === 'string' ? { encoding: given } : (given ?? {});
    const { flags = 'w', fd = null, start, encoding, autoClose = true, emitClose, highWaterMark } = options;
    Object.assign(this, { path, flags, fd: fd?.fd ?? fd, pos: start, bytesWritten: 0, pending: fd === null });
    Writable.call(this, { defaultEncoding: encoding ?? 'utf8', autoDestroy: autoClose, emitClose, highWaterMark });
  }
  Object.setPrototypeOf(WriteStream.prototype, Writable.prototype);

  /** @typedef {(error?: unknown) => void} Done */
  Object.assign(WriteStream.prototype, {
    /** @this {any} @param {Done} done */
    _construct(done) {
      if (!this.pending) return done();
      return fs.open(this.path, this.flags, (/** @type {unknown} */ error, /** @type {number} */ fd) => {
        if (error) return done(error);
        Object.assign(this, { fd, pending: false });
        done();
        this.emit('open', fd);
        return this.emit('ready');
      });
    },
    /** @this {any} @param {Buffer} chunk @param {string} _encoding @param {Done} done */
    _write(chunk, _encoding, done) {
      fs.write(this.fd, chunk, 0, chunk.length, this.pos, (/** @type {unknown} */ error) => {
        if (!error) this.bytesWritten += chunk.length;
        done(error);
      });
      if (this.pos !== undefined) this.pos += chunk.length;
    },
    /** @this {any} @param {unknown} error @param {Done} done */
    _destroy(error, done) {
      const { fd } = this;
      this.fd = null;
      if (fd === null) done(error);
      else fs.close(fd, (/** @type {unknown} */ other) => done(error ?? other));
    },
    /** @this {any} @param {Done} [done] */
    close(done) {
      if (done !== undefined && this.closed) process.nextTick(done);
      else if (done !== undefined) this.once('close', done);
      this.once('finish', () => this.destroy()).end();
    },
  });
  return WriteStream;
};

module.exports = writeStreamOf;
