/** Runs the cases of `cases.cjs` under Jest. */
const runner = { load: async () => require('./loaded.cjs'), fakeTimers: () => jest.useFakeTimers().useRealTimers };
for (const [name, body] of Object.entries(require('./cases.cjs')(runner))) test(name, body, 300_000);
