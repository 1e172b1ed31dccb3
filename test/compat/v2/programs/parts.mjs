/** The parts below the library: a server of the engine on a machine of the virtual world, a client beside it, a trace and its chains. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import {
  ConfigError, ErrorReply, ReplyDecoder, SLOTS, bytes, createLuaEngine, directiveError, encodeCommand, formatDirective, keySlot, ms, parseConfigText,
  startServer,
} from 'faultline/engine';
import {
  NO_COVERAGE, RedisClient, addCoverage, expandScenario, explain, importDeployment, mergeCoverage, neverExercised, noOtherFiles, observeFailover,
  recordsOfTrace, runScenario, sentinelServices,
} from 'faultline/sim';

const directives = parseConfigText(bytes('port 7000\nsave ""\nprotected-mode no\n'), 'cache.conf');
assert.equal(formatDirective(directives[1].name, directives[1].values), 'save ""');
assert.ok(directiveError(directives[0], 'no such port') instanceof ConfigError);
assert.ok(keySlot(bytes('foo')) === 12182 && SLOTS === 16384);
const decoder = new ReplyDecoder();
decoder.push(bytes('+OK\r\n-ERR no\r\n'));
assert.ok(decoder.next() !== undefined && decoder.next() instanceof ErrorReply);
assert.equal(encodeCommand([bytes('PING')]), '*1\r\n$4\r\nPING\r\n');

const short = JSON.parse(readFileSync('scenarios/short.json', 'utf8'));
const answers = [];
const own = (name, program) => () => ({ name, zone: 'zone-a', keys: [], program });
const asked = [['SET', 'key', 'value'], ['GET', 'key'], ['EVAL', "return redis.call('GET', KEYS[1]) .. '!'", '1', 'key']];
const records = [];
let seen = null;
const report = runScenario(short, 1, {
  sink: { record: (record) => records.push({ ...record }) }, onEnd: (end) => {
    seen = end;
  },
  workloads: [
    own('cache', (host) => {
      startServer(host, directives, { scripting: createLuaEngine });
      const client = new RedisClient(host, 500, { opened: () => {
        for (const words of asked) client.send(words.map((word) => bytes(word)), (reply) => answers.push(String(reply?.text ?? reply)));
      } });
      host.setTimer(ms(500), () => client.open({ host: bytes('127.0.0.1'), port: 7000 }));
    }),
  ],
});
assert.equal(report.ledger.bugs, 0);
assert.deepEqual(answers, ['OK', 'value', 'value!']);
assert.ok(seen.history.operations.length > 0 && records.length > report.events);
assert.deepEqual(explain(recordsOfTrace(records), 1), []);

const coverage = mergeCoverage(addCoverage(NO_COVERAGE, report), NO_COVERAGE);
assert.deepEqual(Object.keys(neverExercised(coverage, short)), ['marks', 'kinds', 'checks']);

const isolated = JSON.parse(readFileSync('scenarios/isolated.json', 'utf8'));
const outcome = observeFailover({ scenario: expandScenario(isolated, 1), strikeMs: 6000, triesMax: 1 }, 1);
assert.deepEqual([outcome.odown, outcome.authorised, outcome.tries, outcome.violated], [true, true, 1, []]);
const file = { file: 'pair.compose.yaml', text: readFileSync('scenarios/by-hand.compose.yaml', 'utf8') };
assert.deepEqual(sentinelServices(importDeployment([file], noOtherFiles)), []);
