/** Jobs on lists and in BullMQ's hashes: queued, lost, run, run twice. */
import { expect, test } from 'vitest';
import { bytes } from '../../../../engine/index.ts';
import type { Operation } from '../../../../sim/client/history.ts';
import { Jobs } from '../../../../sim/app/jobs.ts';

const command = (text: string, isRepeat: boolean = false) => {
  const argv = text.split(' ').map(bytes);
  return { name: text.split(' ')[0] as string, argv, isRepeat };
};
/** Only its identity counts here. */
const operation = () => ({}) as Operation;

/** A shop that pushes, and a worker that pops. */
const queue = () => {
  const jobs = new Jobs();
  return {
    jobs,
    push: (text: string): Operation => {
      const push = command(text);
      const write = operation();
      jobs.sent('shop', push);
      jobs.executed('shop', push, push.argv, write);
      jobs.answered('shop', push, 1, write);
      return write;
    },
    pop: (text: string, reply: string | null) =>
      jobs.answered('worker', command(text), reply === null ? null : bytes(reply), operation()),
  };
};

test('a job that nobody got is lost with its write; one that two calls got was run twice', () => {
  const { jobs, push, pop } = queue();
  push('rpush orders 1');
  push('rpush orders 2 3');
  const gone = push('rpush orders 4');
  pop('lpop orders', '1');
  pop('lpop orders', '2');
  pop('lpop orders', '2');
  pop('lpop orders', null);
  expect(jobs.report('shop', (write) => write !== gone)).toEqual({ added: 4, run: 0, runTwice: 0, lost: 1 });
  expect(jobs.report('worker', () => true)).toEqual({ added: 0, run: 3, runTwice: 1, lost: 0 });
  expect(jobs.report('nobody', () => true)).toBeNull();
});

test('one that an old primary executes late is not lost where it was sent once more; one that is redirected is one', () => {
  const { jobs } = queue();
  const [push, again] = [command('rpush orders 1'), command('rpush orders 1', true)];
  const [late, first] = [operation(), operation()];
  jobs.sent('shop', push);
  jobs.redirected(push);
  jobs.sent('shop', push);
  jobs.sent('shop', again);
  jobs.executed('shop', again, again.argv, first);
  jobs.answered('shop', again, 1, first);
  jobs.executed('shop', push, push.argv, late);
  expect(jobs.report('shop', (write) => write === first)).toEqual({ added: 1, run: 0, runTwice: 0, lost: 0 });
});

test('what is put on a list again and again is no job', () => {
  const { jobs, push, pop } = queue();
  for (let time = 0; time < 3; time++) push('rpush ticks tick');
  pop('lpop ticks', 'tick');
  pop('lpop ticks', 'tick');
  expect(jobs.report('worker', () => true)).toBeNull();
});

test('a job taken by a command whose answer nobody heard is lost, if the list lacks it in the end', () => {
  const { jobs, push } = queue();
  push('rpush orders 1');
  const taken = operation();
  jobs.executed('worker', command('blpop nothing orders 0'), command('lpop orders').argv, taken);
  jobs.lost('worker', taken);
  expect(jobs.report('worker', (write) => write === taken)).toEqual({ added: 0, run: 0, runTwice: 0, lost: 1 });
});
