/** Tests that pytest's sweep begins with the faults that failed last time, also after an edit that shifts their numbers. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PYTEST, hasToolchain, runInCopy } from '../support/examples.ts';
import { reportMissing } from '../support/requireTool.ts';

/** It increments the keys of `KEYS`, and fails if one of `ONCE` is incremented twice. It prints the key of each fault. */
const TEST = `
import os
import pytest
from redis import Redis
from redis.backoff import NoBackoff
from redis.retry import Retry

@pytest.mark.faultline("standalone")
def test_counts(faultline):
    client = Redis.from_url(faultline.url, retry=Retry(NoBackoff(), 2))
    for fault in faultline.every_fault(kinds=["replyLost"], recovery=False):
        with fault:
            for key in os.environ["KEYS"]:
                client.incr(key)
        twice = [key for key in os.environ["KEYS"] if client.get(key) == b"2"]
        with open(os.environ["LOG"], "a") as log:
            log.write("".join(twice))
        if set(twice) & set(os.environ["ONCE"]):
            raise AssertionError("counted twice")
`;

if (hasToolchain(PYTEST))
  test('with FAULTLINE_BAIL, the fault that still fails is tried at once', { timeout: 180_000 }, async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-pytest-'));
    using parent = mkdtempDisposableSync(join(tmpdir(), 'faultline-pytest-'));
    writeFileSync(join(folder.path, 'test_counts.py'), TEST);
    const runs = [
      ['KEYS=ghij ONCE=ij', 'ghij 1'],
      ['KEYS=wxghij ONCE=ij FAULTLINE_BAIL=1', 'i 1'],
      ['KEYS=wxghij ONCE=j FAULTLINE_BAIL=1', 'ij 1'],
      ['KEYS=ghij ONCE=j', 'ghij 1'],
      ['KEYS=ghij ONCE= FAULTLINE_BAIL=1', 'jghi 0'],
      ['KEYS=ghij ONCE=h FAULTLINE_BAIL=1', 'gh 1'],
    ];
    const lines = runs.map(([words]) => `: >log; LOG=log ${words} pytest -q; s=$?; echo "tried $(cat log) $s"`);
    const { output } = await runInCopy(folder.path, ['/bin/sh', '-c', lines.join('; ')], {}, parent.path);
    expect(output.match(/(?<=^tried ).*/gm), output).toEqual(runs.map(([, tried]) => tried));
    expect(output).toContain('Not tried: 5 other faults, since FAULTLINE_BAIL is set.');
    expect(output).toContain('passed: 4 faults at 4 commands');
  });
else reportMissing('the plugin: see install_python in .ci/install');
