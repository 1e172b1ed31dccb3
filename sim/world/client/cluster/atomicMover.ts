/**
 * Moves slots with Valkey's CLUSTER MIGRATESLOTS, and polls the source until the migration has finished. The nodes do
 * the work, so the migration continues if this program dies.
 */
import { type Reply } from '../../../../engine/index.ts';
import { type Wording, phrase } from '../../../base/text/phrase.ts';
import { AdminFailure, type AdminScript, ask, sleepFor, textOf } from './clusterAdmin.ts';
import type { ClusterNodeInfo } from './clusterMembers.ts';

const POLL_MS = 100;
/** The maximum number of status polls, which amounts to one hour. */
const POLLS_MAX = 36_000;

/** The fields of one job of CLUSTER GETSLOTMIGRATIONS. */
const fieldsOf = (job: Reply): ReadonlyMap<string, string> => {
  const words = Array.isArray(job) ? (job as readonly Reply[]) : [];
  const texts = words.map((word) => textOf(word));
  return new Map(texts.flatMap((name, index) => (index % 2 === 0 ? [[name, texts[index + 1] ?? '']] : [])));
};

export function* moveAtomically(
  source: ClusterNodeInfo,
  target: ClusterNodeInfo,
  slots: readonly number[],
): AdminScript<Wording | AdminFailure> {
  const ranges: [first: number, last: number][] = [];
  for (const slot of slots) {
    const last = ranges.at(-1);
    if (last?.[1] === slot - 1) last[1] = slot;
    else ranges.push([slot, slot]);
  }
  const begun = yield* ask(source.place, 'CLUSTER', 'MIGRATESLOTS', 'SLOTSRANGE', ...ranges.flat(), 'NODE', target.id);
  if (begun instanceof AdminFailure) return begun;
  const rangesText = ranges.map((range) => range.join('-')).join(' ');
  let state = '';
  for (let poll = 0; poll < POLLS_MAX; poll++) {
    yield* sleepFor(POLL_MS);
    const jobs = yield* ask(source.place, 'CLUSTER', 'GETSLOTMIGRATIONS');
    if (jobs instanceof AdminFailure) return jobs;
    // The newest job comes first.
    const job = (Array.isArray(jobs) ? (jobs as readonly Reply[]) : [])
      .map(fieldsOf)
      .find((fields) => fields.get('operation') === 'EXPORT' && fields.get('slot_ranges') === rangesText);
    if (job === undefined) return new AdminFailure(phrase('admin.migrationUnknown', { node: source.place }));
    state = job.get('state') ?? '';
    if (state === 'success') return phrase('strike.slotsMigrated', { slots: slots.length });
    if (state === 'failed') return new AdminFailure((job.get('message') ?? '').trim());
    if (state === 'cancelled') break;
  }
  return new AdminFailure(phrase('admin.migrationState', { state }));
}
