/** A check that fails only under a fault must fail the test, also inside the function of `sim.everyFault`. */
import { simulate } from 'faultline/test';
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { test } from 'node:test';
import code from '@hapi/code';
import * as chai from 'chai';
import { expect } from 'expect';
import expectJs from 'expect.js';
import hamjest from 'hamjest';
import { Redis } from 'ioredis';
import should from 'should/as-function.js';
import sinon from 'sinon';
import request from 'supertest';
import * as td from 'testdouble';
import unexpected from 'unexpected';
import * as uvu from 'uvu/assert';

const calledWith = (double, count) => (double(count), double);
const replying = (status, body) =>
  request(createServer((_, response) => response.writeHead(status).end(body))).get('/');

/** Each check passes for 1, and fails for 2. */
const CHECKS = {
  'node:assert': (count) => assert.equal(count, 1),
  'node:assert with a message': (count) => assert.ok(count === 1, 'counted twice'),
  'chai.expect': (count) => chai.expect(count).to.equal(1),
  'chai.assert with a message': (count) => chai.assert(count === 1, 'counted twice'),
  "Jest's expect": (count) => expect(count).toBe(1),
  "Jest's toMatch on null": (count) => expect(count === 1 ? 'job' : null).toMatch(/job/),
  "Jest's toContain on null": (count) => expect(count === 1 ? 'job' : null).toContain('job'),
  "Jest's toMatchObject on null": (count) => expect(count === 1 ? {} : null).toMatchObject({}),
  "Jest's rejects": (count) => expect(count === 1 ? Promise.reject(new Error()) : Promise.resolve()).rejects.toThrow(),
  "Jest's resolves": (count) => expect(count === 1 ? Promise.resolve(1) : Promise.reject(new Error())).resolves.toBe(1),
  'expect.js': (count) => expectJs(count).to.be(1),
  '@hapi/code': (count) => code.expect(count).to.be.below(2),
  '@hapi/code with a prefix': (count) => code.expect(count, 'the count').to.be.below(2),
  hamjest: (count) => hamjest.assertThat(count, hamjest.is(1)),
  should: (count) => should(count).equal(1),
  'sinon.assert': (count) => sinon.assert.calledWith(calledWith(sinon.spy(), count), 1),
  'sinon.assert.fail': (count) => count === 1 || sinon.assert.fail('counted twice'),
  'sinon.mock': (count) => sinon.mock().withArgs(1)(count),
  "supertest's status": (count) => replying(199 + count).expect(200),
  "supertest's body": (count) => replying(200, String(count)).expect('1'),
  testdouble: (count) => td.verify(calledWith(td.func(), count)(1)),
  unexpected: (count) => unexpected(count, 'to be', 1),
  uvu: (count) => uvu.ok(count === 1, 'counted twice'),
};

/** Each is an ordinary error of the code under test. */
const ERRORS = [
  new Error('the order is not confirmed'),
  new Error('Unexpected reply from the server'),
  new TypeError('fetch failed'),
  Object.assign(new Error('the lock is lost'), { name: 'UnexpectedStateError' }),
];

const countThen = (check) =>
  simulate({ deployment: 'standalone', saveTo: null }, async (sim) => {
    const redis = new Redis(sim.url).on('error', () => {});
    // Looking at the result accepts any error that is no failed check.
    return (await sim.everyFault(async () => check(await redis.incr('n')), { kinds: ['replyLost'] })).status;
  });

for (const [name, check] of Object.entries(CHECKS))
  test(`a failed check of ${name} fails the test`, () =>
    assert.rejects(countThen(check), /passes without a fault, but fails with this fault/));

for (const error of ERRORS)
  test(`the error "${error.message}" is only a rejection`, () =>
    assert.doesNotReject(countThen((count) => count === 1 || Promise.reject(error))));
