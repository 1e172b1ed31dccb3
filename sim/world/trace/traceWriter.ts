/**
 * Writes a trace as JSON lines: the header first, then one record per line. Fields have a fixed order, so equal runs
 * give equal bytes. The caller decides where the lines go.
 */
import { InvariantError } from '../../../engine/core/errors.ts';
import {
  TRACE_VERSION,
  type TraceDetail,
  type TraceHeader,
  type TraceRecord,
  type TraceSink,
} from '../../base/time/traceEvent.ts';

const FIXED_FIELDS: ReadonlySet<string> = new Set(['id', 'at', 'parent', 'kind', 'node', 'a', 'b', 'unread']);

export class TraceWriter implements TraceSink {
  private readonly write: (line: string) => void;
  private lastId = 0;

  /** `write` gets one line at a time, without a line feed. `about` is added to the header (scenario, plan, build). */
  constructor(write: (line: string) => void, seed: number, about: TraceDetail = {}) {
    this.write = write;
    const header: TraceHeader = { trace: 'faultline', version: TRACE_VERSION, seed };
    write(JSON.stringify({ ...header, ...about }));
  }

  record(record: TraceRecord): void {
    if (record.id <= this.lastId) throw new InvariantError('trace records out of order');
    this.lastId = record.id;
    const { id, at, parent, kind, node, a, b, unread, detail } = record;
    if (detail === null) {
      this.write(JSON.stringify({ id, at, parent, kind, node, a, b, unread }));
      return;
    }
    for (const field of Object.keys(detail)) {
      if (FIXED_FIELDS.has(field)) throw new InvariantError(`trace detail reuses the field ${field}`);
    }
    this.write(JSON.stringify({ id, at, parent, kind, node, a, b, unread, ...detail }));
  }
}
