/** A reporter of `node --test` that writes what the JSON reports of Vitest and Jest have. */
// oxlint-disable-next-line import/no-default-export
export default async function* (events) {
  const assertionResults = [];
  for await (const { type, data } of events)
    if (/^test:(?:pass|fail)$/.test(type) && data.nesting > 0) {
      const { error } = data.details;
      const failureMessages = error === undefined ? [] : [`${error.message} ${error.cause?.message}`];
      assertionResults.push({ title: data.name, status: `${type.slice('test:'.length)}ed`, failureMessages });
    }
  yield JSON.stringify({ testResults: [{ assertionResults }] });
}
