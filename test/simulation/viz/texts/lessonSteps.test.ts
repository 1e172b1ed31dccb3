/** Tests that the text of each lesson step matches what the board shows at that time. */
import { expect, test } from 'vitest';
import { bytes, keySlot } from '../../../../engine/index.ts';
import { isKey } from '../../../../viz/model/mechanism/cards.ts';
import type { Flight } from '../../../../viz/model/story/flights.ts';
import { lessons } from '../../../../scenarios/index.ts';
import { tallyOf } from '../../../../viz/model/mechanism/tallies.ts';
import type { RunView } from '../../../../viz/model/runStore.ts';
import { Board, type BoardServer, type BoardState } from '../../../../viz/model/story/boardState.ts';
import { lessonsEnglish } from '../../../../viz/texts/lessonsEnglish.ts';
import { lessonRuns } from '../../../support/lessonRuns.ts';

const seenIn = (
  { servers, clients, cuts, slots }: BoardState,
  messages: readonly Flight[],
  earlier: readonly Flight[],
) => {
  const of = (name = '') => servers.find((one) => one.name === name) as BoardServer;
  const count = (holds: (server: BoardServer) => boolean) => servers.filter((one) => holds(one)).length;
  return {
    of,
    count,
    cuts,
    app: clients[0],
    clients,
    lastReply: earlier.findLast(({ to }) => to === 'app')?.text,
    has: (name = '', key = '', value = '') =>
      of(name).card?.data.some(
        ({ what, state }) => state === 'held' && isKey(what) && what.key === key && what.items[0] === value,
      ) === true,
    stored: (file: 'rdb' | 'aof') => of('n1').files?.[file]?.keys?.find(({ key }) => key === 'x')?.items[0],
    size: (file: 'rdb' | 'aof') => of('n1').files?.[file]?.bytes ?? NaN,
    backlogFrom: servers[0]?.replication?.backlogFrom ?? NaN,
    ownerOf: (slot: number) => slots.find(({ first, last }) => first <= slot && slot <= last)?.owner,
    sends: (name = '', words = '') => messages.some(({ from, text }) => from === name && text.includes(words)),
    valueOn: (name = '') => (of(name).card?.data[0]?.what as { items: readonly string[] } | undefined)?.items[0],
    tally: tallyOf(servers),
    isDead: (name = '') => of(name).state === 'dead',
    follows: (name = '', primary = '') => of(name).holds === primary,
    primaries: count(({ name, holds }) => holds === name),
    suspecting: count(({ suspicion }) => (suspicion?.suspect ?? null) !== null),
    deadSentinels: count(({ kind, state }) => kind === 'sentinel' && state === 'dead'),
    isReplaced: count(({ name, state }) => name !== 'n1' && state === 'primary') > 0,
  };
};

type Rule = readonly [RegExp, (seen: ReturnType<typeof seenIn>, ...names: string[]) => boolean];

const isParted = ({ cuts }: ReturnType<typeof seenIn>, one = '', other = '') =>
  cuts.some(({ groups }) => groups.some((side) => side.includes(one) !== side.includes(other)));

/** Pairs a pattern in a lesson step's text with the condition that the board must meet at that step. */
const RULES: readonly Rule[] = [
  [
    /\b(n\d)(?:,| process)? is killed|(n\d)(?:, the primary,)? goes down|Machine (n\d) loses power/,
    (s, ...n) => s.isDead(n.find(Boolean)),
  ],
  [/Redis process is killed|the primary is killed/, (s) => s.isDead('n1')],
  [/(n\d) and (n\d) lose power/, (s, one, other) => s.isDead(one) && s.isDead(other)],
  [/(s\d) and (s\d), are killed/, (s, one, other) => s.isDead(one) && s.isDead(other)],
  [/the leader is killed/, (s) => s.deadSentinels === 1],
  [/(?:link|network) between (n\d) and (n\d) (?:is cut|fails)/, isParted],
  [
    /network is partitioned\. (?:The primary )?(n1).*?(C1)/,
    (s, one, other) => s.cuts.length > 0 && !isParted(s, one, other),
  ],
  [/partition ends|so is the link/, (s) => s.cuts.length === 0],
  [/\b(n\d) is (?:back|restarted)|restarts (n\d)|machine (n\d) boots/, (s, ...n) => !s.isDead(n.find(Boolean))],
  [/it is empty|back, empty|its dataset is empty/, (s) => s.of('n1').card?.isEmpty === true],
  [/n1 has stored the value/, (s) => s.of('n1').card?.keys === 1 && s.of('n1').card?.data[0]?.isOnDisk === false],
  [/sends each write on|both have x = 5/, (s) => s.of('n2').holding?.count !== 0 && s.of('n2').holding?.behind === 0],
  [/(?:Both now have|n2 still has|both have) x = (\d)/, (s, x) => s.valueOn('n2') === x],
  [/n1 has x = 5.*Three acknowledged/, (s) => s.valueOn('n1') === '5' && s.of('n2').holding?.behind === 3],
  [/subjectively down|sentinel has had no reply/, (s) => s.suspecting >= 1],
  [/The third sentinel/, (s) => s.suspecting === 3],
  [/objectively down/, (s) => s.count(({ suspicion }) => suspicion?.isOdown === true) >= 1],
  [/votes for itself/, (s) => s.tally?.stage === 'running' && s.tally.count === 1],
  [/gives up/, (s) => s.tally?.stage === 'lost'],
  [/is the leader of|is elected/, (s) => s.tally?.stage === 'won' && s.tally.count >= s.tally.needed],
  [/leader without a vote/, (s) => s.tally?.stage === 'forced'],
  [
    /promotes (n\d)|(n\d) is promoted|(n\d) is now the primary|(n\d) wins two votes/,
    (s, ...n) => s.follows(n.find(Boolean), n.find(Boolean)),
  ],
  [/replica is (?:promoted|now a primary)|replicas is promoted|promotes a replica/, (s) => s.isReplaced],
  [/two primaries|n1 is still a primary|n1 was neither consulted/, (s) => s.primaries === 2],
  [/demotes? (?:it|n1)|demoted n1|n1 demoted|made it a replica/, (s) => !s.follows('n1', 'n1') && s.primaries === 1],
  [/(n\d) is back.*replicates? from (n\d)/, (s, one, other) => s.follows(one, other)],
  [/n1 has loaded the new primary's snapshot/, (s) => s.of('n1').holding?.diverged === 0],
  [/Both replicas replicate from n1/, (s) => s.follows('n2', 'n1') && s.follows('n3', 'n1')],
  [/its own copy of the data is gone/, (s) => s.count(({ card }) => card?.data[0]?.state === 'erased') >= 2],
  [/A command blocks n1/, (s) => s.of('n1').condition === 'blocked'],
  [/n3 is missing all writes/, (s) => (s.of('n3').holding?.count ?? 0) < (s.of('n2').holding?.count ?? 0)],
  [/n2 is selected/, (s) => s.tally?.stage === 'won' && s.of('n4').priority === 0],
  [/sends SENTINEL FAILOVER/, (s) => s.count(({ state }) => state === 'dead') === 0],
  [/other replica now replicates from the new primary/, (s) => s.of('n2').holds === s.of('n3').holds],
  [
    /sees n2 as the primary\. The other two see n1/,
    (s) => s.count(({ kind, holds }) => kind === 'sentinel' && holds === 'n1') === 2,
  ],
  [/leaves no primary/, (s) => s.primaries === 0],
  [/The next election/, (s) => s.tally !== null || s.primaries === 1],
  [/marks it PFAIL/, (s) => s.of('n3').cluster?.suspected.join() === 'n1'],
  [/Now n2 has timed out/, (s) => s.of('n3').cluster?.suspected.join() === 'n1,n2' && !s.of('n3').cluster?.isOk],
  [
    /(n\d) is marked FAIL|reach (n\d), so it is marked FAIL/,
    (s, ...n) => s.count(({ cluster }) => cluster?.failed.join() === n.find(Boolean)) > 0,
  ],
  [/(n\d) (?:sees the cluster as down and )?replies CLUSTERDOWN/, (s, name) => s.of(name).cluster?.isOk === false],
  [/The app sends (SET x \d)/, (s, command) => s.sends('app', command) && s.app?.told === 'unknown'],
  [/n1 has no data/, (s) => s.of('n1').card?.keys === 0],
  [/(n\d) (?:has|is back with) (\S+) = (\d+)/, (s, name, key, value) => s.has(name, key, value)],
  [/([ns]\d) (?:replies|sends|reconnects, and sends) ([A-Z]{3,}|10[.\d]+\d)/, (s, name, word) => s.sends(name, word)],
  [/n1 replies (MOVED|ASK|CROSSSLOT|CLUSTERDOWN)/, (s, error) => s.app?.error === error],
  [/There is no snapshot yet/, (s) => s.stored('aof') === '1' && s.of('n1').files?.rdb === null],
  [/increments visits 5,000 times/, (s) => s.has('n1', 'visits', '5000')],
  [/hundreds of times smaller/, (s) => s.size('aof') > 200 * s.size('rdb')],
  [/snapshot keeps x = 1|both files remain/, (s) => s.stored('rdb') === '1' && s.stored('aof') === '2'],
  [/shows how long that took/, (s) => (s.of('n1').files?.aof?.loadMs ?? 0) > 0],
  [
    /(n\d) is at offset (\d+),?(\d*)/,
    (s, name, ...digits) => s.of(name).replication?.offset === Number(digits.join('')),
  ],
  [/needs, 51\. That byte is in the backlog/, (s) => s.sends('n2', ' 51') && s.backlogFrom <= 51],
  [/dropped its oldest bytes|Byte 78 is no longer/, (s) => s.backlogFrom > 78],
  [/and writes fail/, (s) => s.app?.told === 'failed' && s.count(({ isWaiting }) => isWaiting === true) === 3],
  [/2 of the 2/, (s) => s.tally?.stage === 'suspected' && s.tally.count === 2 && s.tally.needed === 2],
  [
    /(s\d) (?:asks for|has the) votes/,
    (s, name) => s.tally?.name === name && s.count(({ suspicion }) => (suspicion?.epoch ?? 0) > 0) === 1,
  ],
  [/No sentinel knows another/, (s) => s.count(({ peers }) => peers?.length === 0) === 3],
  [/(s\d) publishes a hello/, (s, name) => s.sends(name, 'hello')],
  [/s1 and s3 know s2/, (s) => s.count(({ peers }) => peers?.join() === 's2') === 2],
  [/All three know each other/, (s) => s.count(({ peers }) => peers?.length === 2) === 3],
  [/(s\d) notifies/, (s, name) => s.sends(name, '+switch-master')],
  [
    /(\S+) is in slot (\d+), which (n\d) owns/,
    (s, key, slot, name) => keySlot(bytes(key)) === Number(slot) && s.ownerOf(Number(slot)) === name,
  ],
  [/(n\d) marks n1 (P?)FAIL/, (s, name, p) => s.of(name).cluster?.[p === '' ? 'failed' : 'suspected'].join() === 'n1'],
  [/n5 asks all nodes/, (s) => s.tally?.name === 'n5' && s.tally.stage === 'running'],
  [/cluster serves again/, (s) => s.count(({ cluster }) => cluster?.isOk === true) === 5],
  [
    /importing on n4, and as migrating on n1/,
    (s) => s.of('n4').cluster?.importing[0] === 3300 && s.of('n1').cluster?.migrating[0] === 3300,
  ],
  [/primary and one sentinel go down/, (s) => s.isDead('n1') && s.deadSentinels === 1],
  [/n5 finds that its data is too stale/, (s) => s.isDead('n1') && s.primaries === 2],
  [/reads? (\d)/, (s, value) => s.lastReply === value],
  [/[Tt]he app sends (INCRBY)/, (s, command) => s.sends('app', command)],
  [/before its reply arrived/, (s) => s.app?.told === 'unknown'],
  [/one deposit of 10\.$/, (s) => s.has('n1', 'deposits', 'd1: 10')],
  [/the app gets ([A-Z]{4,})/, (s, error) => s.app?.error === error],
  [/(?:app gets|clients get) OK/, (s) => s.clients.every(({ told }) => told === 'acknowledged')],
  [/(?:app gets|clients get) errors/, (s) => s.clients.every(({ told }) => told === 'failed')],
  [/C2 and C3 get errors/, (s) => s.clients.filter(({ told }) => told === 'failed').length === 2],
  [/Writes are accepted that will be lost/, (s) => s.clients.some(({ told }) => told === 'lost')],
  [/clients write to n2/, (s) => s.clients.every(({ server }) => server === 'n2')],
  [/here is (?:still )?no primary/, (s) => s.primaries === 0],
  [/(\S+) is the primary/, (s, name) => s.follows(name, name)],
  [/(n\d) is the only primary/, (s, name) => s.follows(name, name) && s.primaries === 1],
  [/(n\d) is dead|(redis-main|n1) was killed/, (s, ...n) => s.isDead(n.find(Boolean))],
  [/n3 is cut off/, (s) => isParted(s, 'n1', 'n3')],
  [/only subjectively down/, (s) => s.count(({ suspicion }) => suspicion?.isOdown === true) === 0],
  [/still has byte 78/, (s) => s.backlogFrom <= 78],
  [
    /nodes have (lost|kept) the earlier/,
    (s, what) => s.count(({ card }) => card?.data[0]?.state === 'erased') === (what === 'lost' ? 3 : 0),
  ],
  [
    /n2 is the primary, and has every write/,
    (s) => s.of('n2').card?.data.every(({ state }) => state === 'held') === true,
  ],
  [/n3 is the primary, and lacks/, (s) => s.of('n3').card?.data[0]?.state !== 'held'],
  [/n4 is back without its keys/, (s) => s.of('n4').card?.keys === 0],
  [/the cluster is down/, (s) => s.count(({ cluster }) => cluster?.isOk === true) === 0],
  [/the cluster serves\./, (s) => s.count(({ cluster }) => cluster?.isOk === false) === 0],
  [/both replicate from it/, (s) => s.count(({ state, holds }) => state === 'replica' && holds === 'redis-main') === 2],
  [
    /starts three sentinels|and three sentinels/,
    (s) => s.count(({ kind, state }) => kind === 'sentinel' && state !== 'dead') === 3,
  ],
];

/** Returns the words of a text that the board contradicts. */
const wrongIn = (name: string, key: string, seen: ReturnType<typeof seenIn>): string[] => {
  const said = lessonsEnglish[`lesson.${name}.${key}`] ?? '';
  const checked = RULES.flatMap(([phrase, holds]) =>
    [...said.matchAll(new RegExp(phrase, 'g'))].map(([words, ...names]) => ({ words, isShown: holds(seen, ...names) })),
  );
  if (checked.length === 0) return [`${key}: no rule checks this text`];
  return checked.filter(({ isShown }) => !isShown).map(({ words }) => `${key}: ${words}`);
};

test.each(lessons.map((lesson) => [lesson.name, lesson] as const))(
  'the texts of the steps and of both compared runs of the lesson %s match the board',
  (name, lesson) => {
    const { a, anchors, changed } = lessonRuns(lesson);
    const seen = (run: RunView, at: number, messages: readonly Flight[] = []) =>
      seenIn(
        new Board(run, run.board.lost[0]).stateAt(at),
        messages,
        run.board.flights.filter((flight) => flight.at <= at),
      );
    expect([
      ...lesson.steps.flatMap(({ key }, index) =>
        wrongIn(name, `step.${key}`, seen(a, anchors[index]?.at ?? NaN, anchors[index]?.messages)),
      ),
      ...wrongIn(name, 'a', seen(a, lesson.compareAtMs * 1000)),
      ...wrongIn(name, 'b', seen(changed(), lesson.compareAtMs * 1000)),
    ]).toEqual([]);
  },
);
