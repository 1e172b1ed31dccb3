/** Runs the cases of `cases.cjs` under Jest. */
const runner = {
  load: async () => require('./loaded.cjs'),
  fakeTimers: () => jest.useFakeTimers().useRealTimers,
  api: jest,
  expect,
  fn: jest.fn,
  spyOn: (owner, name, call) => jest.spyOn(owner, name).mockImplementation(call),
  callsOf: ({ mock }) => mock.calls.length,
};
for (const [name, body] of Object.entries(require('./cases.cjs')(runner))) test(name, body, 300_000);
