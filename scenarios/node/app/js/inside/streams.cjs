// @ts-check
/**
 * Node's streams, for an application in the virtual world: those of the package readable-stream, which are Node's own
 * for other places. This file is loaded inside the application's context, so that its promises and ticks go on while
 * virtual time stands still.
 */
'use strict';

/** @type {typeof import('node:stream')} */
// @ts-expect-error: the package has no types; it is what it copies.
const streams = require('readable-stream/lib/stream.js');

module.exports = streams;
