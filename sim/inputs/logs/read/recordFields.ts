/**
 * Extracts the known fields from a log store's record: a JSON object or a CSV row. Names are compared in lower case.
 *
 * Sources: the documentation of Docker, journald, Loki, CloudWatch, ElastiCache, Cloud Logging and Elastic's common schema.
 */

export type RecordFields = Readonly<Record<string, unknown>>;

type FieldName = 'message' | 'time' | 'source' | 'part' | 'role' | 'pid' | 'level';

/**
 * The accepted names of each field, in order of preference. A name also matches the end of a path, as in `labels.pod`.
 */
const NAMES: Readonly<Record<FieldName, readonly string[]>> = {
  message: ['log', 'message', 'line', 'msg', 'textpayload', '_msg', '@message', 'body'],
  time: ['timestamp', '__realtime_timestamp', 'time', '@timestamp', 'ts'],
  source: [
    ...['pod', 'pod_name', 'podname', 'pod.name', 'logstreamname', '@logstream', 'logstream', 'cacheclusterid'],
    ...['_hostname', 'hostname', 'host', 'host.name'],
  ],
  part: ['container', 'container_name', 'containername', 'container.name', 'syslog_identifier', 'cachenodeid'],
  role: ['role'],
  pid: ['pid', '_pid'],
  level: ['loglevel', 'level'],
};

const RANKS: ReadonlyMap<string, readonly [FieldName, number]> = new Map(
  Object.entries(NAMES).flatMap(([field, names]) =>
    names.map((name, rank) => [name, [field as FieldName, rank]] as const),
  ),
);
const NESTING_MAX = 4;

const isFields = (value: unknown): value is RecordFields => typeof value === 'object' && value !== null;

export const isMessageField = (name: string): boolean => RANKS.get(name.toLowerCase())?.[0] === 'message';

/** Parses the text as a JSON object, or returns null. */
export const fieldsIn = (text: string): RecordFields | null => {
  try {
    const parsed: unknown = JSON.parse(text);
    return isFields(parsed) ? parsed : null;
  } catch {
    return null;
  }
};

/** Returns the known fields of a record. Nested labels and metadata are searched only for the name of the source. */
export const knownFields = (record: RecordFields): Partial<Record<FieldName, string>> => {
  const [found, ranks]: [Partial<Record<FieldName, string>>, Partial<Record<FieldName, number>>] = [{}, {}];
  const visit = (fields: RecordFields, outer: string, depth: number): void => {
    for (const key in fields) {
      const [value, path] = [fields[key], key.toLowerCase()];
      if (isFields(value) && depth < NESTING_MAX) visit(value, path, depth + 1);
      if ((typeof value !== 'string' && typeof value !== 'number') || value === '') continue;
      const parts = path.includes('.') ? path.split('.') : [outer, path];
      const [field, rank = 0] = RANKS.get(parts.at(-1) ?? '') ?? RANKS.get(parts.slice(-2).join('.')) ?? [];
      const isName = field === 'source' || field === 'part';
      // Elastic and Cloud Logging put the whole entry into one field.
      if (field === undefined || !(isName || ['', '_source', 'jsonpayload'].includes(parts.at(-2) ?? ''))) continue;
      if (rank < (ranks[field] ?? Infinity)) [found[field], ranks[field]] = [String(value), rank];
    }
  };
  visit(record, '', 1);
  return found;
};
