// @ts-check
/**
 * The `stream` module of a simulated application, provided by readable-stream, the portable copy of Node's streams.
 * This file is loaded inside the application's context, so that its promises and ticks run without simulated time
 * advancing.
 */
'use strict';

/** @type {typeof import('node:stream')} */
// @ts-expect-error: the package has no types. It is a copy of Node.js's module, so it has the same ones.
const streams = require('readable-stream/lib/stream.js');

module.exports = streams;
