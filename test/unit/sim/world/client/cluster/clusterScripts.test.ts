/** Tests each step of the simulated `redis-cli --cluster` commands against nodes with scripted replies. */
import { describe, expect, test } from 'vitest';
import { type Bytes, type Reply, bytes, error } from '../../../../../../engine/index.ts';
import { OK } from '../../../../../../engine/protocol/reply.ts';
import { AdminFailure, type AdminScript } from '../../../../../../sim/world/client/cluster/clusterAdmin.ts';
import { readMembers } from '../../../../../../sim/world/client/cluster/clusterMembers.ts';
import { addNode, removeNode } from '../../../../../../sim/world/client/cluster/memberChanges.ts';
import { type MoveOptions, reshard } from '../../../../../../sim/world/client/cluster/resharder.ts';
import { fixSlots } from '../../../../../../sim/world/client/cluster/slotFixer.ts';
import { type Wording, renderMessage } from '../../../../../../sim/base/text/phrase.ts';
import { roleWord } from '../../../../../../engine/protocol/wireNames.ts';

const PRIMARY = roleWord('primary');
const REPLICA = roleWord('replica');
const OPTIONS: MoveOptions = { pauseMs: 0, perMigrate: 2, replaces: false, password: undefined };

const place = (name: string): Bytes => bytes(`10.0.0.${'abcdef'.indexOf(name) + 1}:6379`);
const nameAt = (node: Bytes): string => 'abcdef'[Number(node.split(/[.:]/)[3]) - 1] ?? '?';

interface Node {
  /** The slot fields of the node's CLUSTER NODES line, which follow the link state. */
  slots: string;
  keys?: string[];
  follows?: string;
  isDead?: boolean;
}

/** Returns the CLUSTER NODES reply of the node `asked`. Migrating and importing slots appear only in its own line. */
const nodesText = (nodes: Readonly<Record<string, Node>>, asked: string): string =>
  Object.entries(nodes)
    .map(([name, node]) => {
      const flags = [
        ...(name === asked ? ['myself'] : []),
        node.follows === undefined ? PRIMARY : REPLICA,
        ...(node.isDead === true ? ['fail'] : []),
      ];
      const slots = name === asked ? node.slots : node.slots.replace(/ ?\[.*$/, '');
      return `${name}0 ${place(name)}@16379 ${flags.join(',')} ${node.follows === undefined ? '-' : `${node.follows}0`} 0 0 1 connected ${slots}`.trim();
    })
    .join('\n');

type Says = (name: string, words: readonly string[]) => Reply | undefined | 'as usual';

/**
 * Runs a script to completion. Returns the commands sent to each node (except CLUSTER NODES), the progress steps
 * reported, and the final message.
 */
const play = (
  script: AdminScript<Wording | AdminFailure>,
  nodes: Readonly<Record<string, Node>>,
  says: Says = () => 'as usual',
): { asked: string[]; told: string[]; outcome: string } => {
  const asked: string[] = [];
  const told: string[] = [];
  let answer: Reply | undefined;
  for (;;) {
    const { done, value } = script.next(answer);
    if (done === true)
      return { asked, told, outcome: value instanceof AdminFailure ? `failed: ${value.text}` : renderMessage(value) };
    answer = undefined;
    if (value.kind === 'tell') told.push(value.slot === null ? value.step : `${value.step} ${value.slot}`);
    if (value.kind !== 'ask') continue;
    const name = nameAt(value.node);
    const words = value.argv.map(String);
    if (words.join(' ') !== 'CLUSTER NODES') asked.push(`${name}: ${words.join(' ')}`);
    const said = says(name, words);
    answer = said === 'as usual' ? usual(nodes, name, words) : said;
  }
};

const usual = (nodes: Readonly<Record<string, Node>>, name: string, words: readonly string[]): Reply | undefined => {
  const node = nodes[name];
  if (node === undefined || node.isDead === true) return undefined;
  if (words[1] === 'NODES') return bytes(nodesText(nodes, name));
  if (words[1] === 'COUNTKEYSINSLOT') return node.keys?.length ?? 0;
  if (words[1] === 'GETKEYSINSLOT') return (node.keys ?? []).slice(0, Number(words[3])).map(bytes);
  if (words[0] === 'MIGRATE') {
    const moved = words.slice(words.indexOf('KEYS') + 1);
    node.keys = (node.keys ?? []).filter((key) => !moved.includes(key));
  }
  return OK;
};

const three = (): Record<string, Node> => ({
  a: { slots: '0-99', keys: ['x', 'y', 'z'] },
  b: { slots: '100-199' },
  c: { slots: '200-16383' },
});

describe('CLUSTER NODES', () => {
  test("a CLUSTER NODES line is parsed into the node's role and its owned, migrating and importing slots", () => {
    const [, own] = readMembers(
      nodesText({ a: { slots: '' }, b: { slots: '5 10-12 [7->-c0] [9-<-a0]', follows: 'a' } }, 'b'),
      bytes('known:1'),
    );
    expect(own).toMatchObject({
      id: 'b0',
      place: 'known:1',
      isMyself: true,
      isPrimary: false,
      primaryId: 'a0',
      isFailing: false,
    });
    expect([[...(own?.slots ?? [])], [...(own?.migrating ?? [])], [...(own?.importing ?? [])]]).toEqual([
      [5, 10, 11, 12],
      [[7, 'c0']],
      [[9, 'a0']],
    ]);
  });

  test('a node that CLUSTER NODES lists as failed and disconnected is parsed as failing', () => {
    const text = nodesText({ a: { slots: '' }, b: { slots: '1', isDead: true }, c: { slots: '' } }, 'a').replace(
      'connected 1',
      'disconnected 1',
    );
    expect(readMembers(text, place('a')).map(({ isFailing }) => isFailing)).toEqual([false, true, false]);
  });
});

describe('reshard', () => {
  const move = (
    nodes: Record<string, Node>,
    says?: Says,
    options: Partial<MoveOptions> = {},
  ): ReturnType<typeof play> =>
    play(
      reshard({ from: place('a'), to: place('b'), slots: [7, 7], options: { ...OPTIONS, ...options } }),
      nodes,
      says,
    );

  test('reshard sends the commands that move one slot in the correct order', () => {
    const { asked, told, outcome } = move(three());
    expect(asked).toEqual([
      'b: CLUSTER SETSLOT 7 IMPORTING a0',
      'a: CLUSTER SETSLOT 7 MIGRATING b0',
      'a: CLUSTER GETKEYSINSLOT 7 2',
      'a: MIGRATE 10.0.0.2 6379  0 60000 KEYS x y',
      'a: CLUSTER GETKEYSINSLOT 7 2',
      'a: MIGRATE 10.0.0.2 6379  0 60000 KEYS z',
      'a: CLUSTER GETKEYSINSLOT 7 2',
      'b: CLUSTER SETSLOT 7 NODE b0',
      'a: CLUSTER SETSLOT 7 NODE b0',
      'c: CLUSTER SETSLOT 7 NODE b0',
    ]);
    expect(told).toEqual(
      ['importing', 'migrating', 'keys', 'keys', 'empty', 'target', 'source', 'others'].map((step) => `${step} 7`),
    );
    expect(outcome).toBe('1 slot and 3 keys moved');
  });

  test('reshard with a slot count moves the first slots of the source', () => {
    const { told } = play(reshard({ from: place('a'), to: place('b'), slots: 3, options: OPTIONS }), {
      ...three(),
      a: { slots: '4 9-20' },
      b: { slots: '0-3 5-8 21-199' },
    });
    expect(told.filter((step) => step.startsWith('importing'))).toEqual(['importing 4', 'importing 9', 'importing 10']);
  });

  test('reshard passes the password to MIGRATE', () => {
    expect(move(three(), undefined, { password: 'secret' }).asked).toContain(
      'a: MIGRATE 10.0.0.2 6379  0 60000 AUTH secret KEYS x y',
    );
  });

  test.each([
    [
      'the destination is a replica',
      { ...three(), b: { slots: '', follows: 'c' }, c: { slots: '100-16383' } },
      'failed: the destination is not a reachable primary',
    ],
    [
      'the destination is down',
      { ...three(), b: { slots: '', isDead: true }, c: { slots: '100-16383' } },
      'failed: the destination is not a reachable primary',
    ],
    [
      'open slots must be fixed first',
      { ...three(), c: { slots: '200-16383 [7-<-a0]' } },
      'failed: there are open slots',
    ],
    [
      'the source does not have the slot',
      { ...three(), a: { slots: '8-99' }, b: { slots: '0-7 100-199' } },
      'failed: 10.0.0.1:6379 owns none of these slots',
    ],
    [
      'slots without an owner must be fixed first',
      { ...three(), c: { slots: '', isDead: true } },
      'failed: 16,184 slots have no owner',
    ],
  ])('reshard refuses to start: %s', (_, nodes, text) => {
    const { asked, outcome } = move(nodes);
    expect([asked, outcome.startsWith(text)]).toEqual([[], true]);
  });

  test('reshard refuses to start if the nodes disagree about slot ownership', () => {
    const other = bytes(nodesText({ ...three(), a: { slots: '0-98' }, b: { slots: '99-199' } }, 'b'));
    expect(move(three(), (name, words) => (name === 'b' && words[1] === 'NODES' ? other : 'as usual'))).toMatchObject({
      asked: [],
      outcome: 'failed: the nodes disagree about slot ownership',
    });
  });

  test('reshard stops at the step where a node does not reply', () => {
    const { asked, outcome } = move(three(), (name, words) =>
      name === 'b' && words[3] === 'NODE' ? undefined : 'as usual',
    );
    expect([asked.at(-1), outcome]).toEqual([
      'b: CLUSTER SETSLOT 7 NODE b0',
      'failed: slot 7: CLUSTER SETSLOT: no reply from 10.0.0.2:6379',
    ]);
  });

  test('reshard succeeds even if the source became a replica after giving away its last slot', () => {
    const { outcome } = move(three(), (name, words) =>
      name === 'a' && words[3] === 'NODE' ? error(`ERR Please use SETSLOT only with ${PRIMARY}s.`) : 'as usual',
    );
    expect(outcome).toBe('1 slot and 3 keys moved');
  });

  describe('resharding to a target that already has the keys', () => {
    const busy =
      (digest: (name: string) => Reply): Says =>
      (name, words) => {
        if (words[0] === 'DEBUG') return digest(name);
        return words[0] === 'MIGRATE' && !words.includes('REPLACE')
          ? error('ERR Target instance replied with error: BUSYKEY Target key name already exists.')
          : 'as usual';
      };

    test('reshard overwrites keys on the target if their values are equal', () => {
      const { asked, outcome } = move(
        { ...three(), a: { slots: '0-99', keys: ['x'] } },
        busy(() => [bytes('same')]),
      );
      expect(asked.filter((line) => /DEBUG|MIGRATE /.test(line))).toEqual([
        'a: MIGRATE 10.0.0.2 6379  0 60000 KEYS x',
        'a: DEBUG DIGEST-VALUE x',
        'b: DEBUG DIGEST-VALUE x',
        'a: MIGRATE 10.0.0.2 6379  0 60000 REPLACE KEYS x',
      ]);
      expect(outcome).toBe('1 slot and 1 key moved');
    });

    test('reshard fails if the target has the same keys with different values', () => {
      expect(
        move(
          three(),
          busy((name) => [bytes(name)]),
        ).outcome,
      ).toContain('with different values');
    });

    test('reshard fails on duplicate keys if DEBUG is not allowed to compare their values', () => {
      expect(
        move(
          three(),
          busy(() => error('ERR DEBUG command not allowed.')),
        ).outcome,
      ).toContain('cannot be compared: ERR DEBUG');
    });

    test('reshard with the replaces option overwrites keys on the target', () => {
      expect(
        move(
          three(),
          busy(() => error('ERR')),
          { replaces: true },
        ).outcome,
      ).toBe('1 slot and 3 keys moved');
    });
  });
});

describe('redis-cli --cluster fix', () => {
  const fix = (nodes: Record<string, Node>, withUnreachable = false): ReturnType<typeof play> =>
    play(fixSlots({ first: place('c'), options: OPTIONS, withUnreachable }), nodes);
  const changes = ({ asked }: ReturnType<typeof play>): readonly string[] =>
    asked.filter((line) => !/KEYSINSLOT/.test(line));

  test('fixSlots changes nothing if no slot is migrating or importing', () =>
    expect(fix(three())).toMatchObject({ asked: [], outcome: '0 open slots fixed' }));

  test('fixSlots completes the move of a slot that one node is migrating and another is importing', () => {
    const played = fix({ ...three(), a: { slots: '0-99 [7->-b0]', keys: ['x'] }, b: { slots: '100-199 [7-<-a0]' } });
    expect(changes(played)).toEqual([
      'b: CLUSTER SETSLOT 7 IMPORTING a0',
      'a: CLUSTER SETSLOT 7 MIGRATING b0',
      'a: MIGRATE 10.0.0.2 6379  0 60000 KEYS x',
      'b: CLUSTER SETSLOT 7 NODE b0',
      'a: CLUSTER SETSLOT 7 NODE b0',
      'c: CLUSTER SETSLOT 7 NODE b0',
    ]);
  });

  test('fixSlots gives a half-migrated slot to the node that holds most of its keys, and moves the rest there', () => {
    const played = fix({
      ...three(),
      a: { slots: '0-99 [7->-b0]', keys: ['x'] },
      b: { slots: '100-199 [7-<-a0]', keys: ['y', 'z'] },
    });
    expect(changes(played)).toEqual([
      'b: CLUSTER SETSLOT 7 STABLE',
      'b: MULTI',
      'b: CLUSTER DELSLOTS 7',
      'b: CLUSTER ADDSLOTS 7',
      'b: CLUSTER BUMPEPOCH',
      'b: EXEC',
      'a: CLUSTER DELSLOTS 7',
      'a: CLUSTER SETSLOT 7 NODE b0',
      'a: CLUSTER SETSLOT 7 IMPORTING b0',
      'a: MIGRATE 10.0.0.2 6379  0 60000 KEYS x',
      'a: CLUSTER SETSLOT 7 STABLE',
      'c: CLUSTER SETSLOT 7 NODE b0',
      'a: CLUSTER SETSLOT 7 NODE b0',
    ]);
    expect(played.outcome).toBe('1 open slot fixed');
  });

  test("fixSlots cancels a slot's import if the importing node has no keys and no node is migrating it", () => {
    expect(changes(fix({ ...three(), b: { slots: '100-199 [7-<-a0]' } }))).toEqual([
      'b: CLUSTER SETSLOT 7 STABLE',
      'c: CLUSTER SETSLOT 7 NODE a0',
      'b: CLUSTER SETSLOT 7 NODE a0',
    ]);
  });

  test("fixSlots cancels a slot's migration if no node is importing the slot", () => {
    expect(changes(fix({ ...three(), a: { slots: '0-99 [7->-b0]', keys: ['x'] } }))).toEqual([
      'a: CLUSTER SETSLOT 7 STABLE',
    ]);
  });

  test('if several nodes without keys import a slot, fixSlots moves it to the intended target', () => {
    const played = fix({
      ...three(),
      a: { slots: '0-99 [7->-b0]', keys: ['x'] },
      b: { slots: '100-199 [7-<-a0]' },
      d: { slots: '[7-<-a0]' },
    });
    expect(changes(played).slice(-2)).toEqual(['d: CLUSTER SETSLOT 7 NODE b0', 'd: CLUSTER SETSLOT 7 STABLE']);
    expect(played.outcome).toBe('1 open slot fixed');
  });

  test('fixSlots refuses to run while a primary is unreachable, unless withUnreachable is set', () => {
    const nodes = {
      ...three(),
      a: { slots: '0-99 [7->-b0]' },
      b: { slots: '100-102', isDead: true },
      c: { slots: '103-16383' },
    };
    expect(fix(nodes)).toMatchObject({
      asked: [],
      outcome: 'failed: 1 primary is unreachable: fixing slots would be unsafe',
    });
    expect(fix(nodes, true).outcome).toBe('3 unowned slots assigned');
  });

  test('fixSlots assigns an open slot without an owner or keys to the first primary', () => {
    const played = fix({ ...three(), a: { slots: '0-6 8-99 [7-<-b0]' } });
    expect(changes(played)).toEqual([
      'c: CLUSTER SETSLOT 7 STABLE',
      'c: MULTI',
      'c: CLUSTER DELSLOTS 7',
      'c: CLUSTER ADDSLOTS 7',
      'c: CLUSTER BUMPEPOCH',
      'c: EXEC',
      'a: CLUSTER SETSLOT 7 STABLE',
      'a: CLUSTER SETSLOT 7 NODE c0',
      'b: CLUSTER SETSLOT 7 NODE c0',
    ]);
    expect(played.outcome).toBe('1 open slot fixed');
  });

  test('fixSlots assigns an unowned slot to the node with most of its keys, or else to any primary', () => {
    const nodes = (holders: string): Record<string, Node> => ({
      a: { slots: '0-6 8-99', keys: holders.includes('a') ? ['x'] : [] },
      b: { slots: '100-199', keys: holders.includes('b') ? ['y', 'z'] : [] },
      c: { slots: '200-16383' },
    });
    const given = (name: string, ...between: readonly string[]): readonly string[] =>
      ['MULTI', 'CLUSTER DELSLOTS 7', 'CLUSTER ADDSLOTS 7', ...between, 'CLUSTER BUMPEPOCH', 'EXEC'].map(
        (words) => `${name}: ${words}`,
      );
    expect(changes(fix(nodes('')))).toEqual(given('c'));
    expect(changes(fix(nodes('a')))).toEqual(given('a'));
    expect(changes(fix(nodes('ab')))).toEqual([
      ...given('b', 'CLUSTER SETSLOT 7 STABLE'),
      'a: CLUSTER SETSLOT 7 NODE b0',
      'a: CLUSTER SETSLOT 7 IMPORTING b0',
      'a: MIGRATE 10.0.0.2 6379  0 60000 KEYS x',
      'a: CLUSTER SETSLOT 7 STABLE',
    ]);
  });
});

describe('adding and removing cluster nodes', () => {
  test('addNode sends CLUSTER MEET, then CLUSTER REPLICATE once the new replica knows its primary', () => {
    let [isMet, rounds] = [false, 0];
    const alone = bytes(nodesText({ d: { slots: '' } }, 'd'));
    const played = play(
      addNode({ node: place('d'), member: place('c'), follows: place('a') }),
      { ...three(), d: { slots: '' } },
      (name, words) => {
        if (words[1] === 'MEET') isMet = true;
        if (words[1] !== 'NODES') return 'as usual';
        if (name === 'd' && (!isMet || rounds++ < 2)) return alone;
        return isMet ? 'as usual' : bytes(nodesText(three(), name));
      },
    );
    expect(played.asked).toEqual(['d: CLUSTER MEET 10.0.0.3 6379', 'd: CLUSTER REPLICATE a0']);
    expect(played.told).toEqual(['met', 'joined', 'follows']);
  });

  /** Runs `addNode` for a new node that has `functions`, against a member with a non-default bus port. */
  const joining = (functions: readonly string[], slots = '0-16383'): ReturnType<typeof play> => {
    const member = `a0 ${place('a')}@7777 myself,${PRIMARY} - 0 0 1 connected ${slots}`;
    const added = `d0 ${place('d')}@16379 myself,${PRIMARY} - 0 0 0 connected`;
    let isMet = false;
    return play(
      addNode({ node: place('d'), member: place('a'), follows: null }),
      { a: { slots }, d: { slots: '' } },
      (name, words) => {
        if (words[1] === 'MEET') isMet = true;
        if (words[1] === 'NODES')
          return bytes(name === 'a' ? member : isMet ? `${added}\n${member.replace('myself,', '')}` : added);
        if (words[1] === 'DUMP') return bytes('functions');
        return words[1] === 'LIST' ? functions.map(bytes) : 'as usual';
      },
    );
  };

  test("addNode copies the cluster's functions to a new primary, and passes the bus port to CLUSTER MEET", () => {
    expect(joining([])).toMatchObject({
      asked: [
        'a: FUNCTION DUMP',
        'd: FUNCTION LIST',
        'd: FUNCTION RESTORE functions',
        'd: CLUSTER MEET 10.0.0.1 6379 7777',
      ],
      outcome: 'd0 joined',
    });
    expect(joining(['own']).outcome).toBe('failed: the node already has functions');
  });

  test('addNode refuses to add a node to a cluster with an unowned slot', () => {
    expect(joining([], '0-16382')).toMatchObject({
      asked: [],
      outcome: 'failed: 1 slot has no owner, which must be fixed first',
    });
  });

  test('addNode refuses a node that owns slots', () => {
    expect(play(addNode({ node: place('a'), member: place('c'), follows: null }), three())).toMatchObject({
      asked: [],
      outcome: 'failed: the node is not empty: it knows other nodes or owns slots',
    });
  });

  test('removeNode refuses a node that owns slots', () => {
    const played = play(removeNode({ node: place('a'), to: null, options: OPTIONS }), three());
    expect([played.asked, played.outcome]).toEqual([
      [],
      'failed: the node is not empty: move its slots to another node first',
    ]);
  });

  test("removeNode reassigns the node's replica, makes all other nodes forget it, and resets it", () => {
    const nodes = { ...three(), c: { slots: '' }, d: { slots: '', follows: 'c' }, e: { slots: '', follows: 'a' } };
    const played = play(removeNode({ node: place('c'), to: null, options: OPTIONS }), nodes);
    expect(played.asked).toEqual([
      'a: CLUSTER FORGET c0',
      'b: CLUSTER FORGET c0',
      'd: CLUSTER REPLICATE b0',
      'd: CLUSTER FORGET c0',
      'e: CLUSTER FORGET c0',
      'c: CLUSTER RESET SOFT',
    ]);
    expect(played.outcome).toBe('c0 was forgotten by 4 nodes');
  });
});
