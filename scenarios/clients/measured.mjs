/**
 * The measurement code that the test applications share. It writes orders until `WRITE_MS`, and reads them back at
 * `READ_MS`. It then prints one line of JSON with what a user would have noticed, such as outages and lost orders.
 *
 * `SETTINGS` holds extra options for the client library as JavaScript source, such as `failoverDetector: true`.
 */
const { WRITE_MS = '48000', READ_MS = '54000', SETTINGS = '' } = process.env;
/** A gap between two successful writes counts as an outage only if it is longer than this. */
const PAUSE_MS = 500;

export const settings = Function(`return { ${SETTINGS} };`)();

/**
 * Runs the measurement. `write` adds one order. `read` returns all stored orders, and uses a new connection to do so.
 * Both return promises.
 */
export const measure = ({ write, read, periodMs = 50 }) => {
  const acknowledged = [];
  const failed = [];
  const errors = {};
  let asked = 0;
  let longestMs = 0;
  let outageMs = 0;
  /** The time of the last successful write. Null before the first, so that connecting does not count as an outage. */
  let workedAt = null;

  const silentUntil = (now) => {
    if (workedAt !== null && now - workedAt > PAUSE_MS) outageMs += now - workedAt;
    workedAt = now;
  };

  const one = async () => {
    const order = `order-${++asked}`;
    const askedAt = Date.now();
    try {
      await write(order);
      acknowledged.push(order);
      silentUntil(Date.now());
    } catch (error) {
      failed.push(order);
      const said = error.message || error.constructor.name;
      errors[said] = (errors[said] ?? 0) + 1;
    }
    longestMs = Math.max(longestMs, Date.now() - askedAt);
  };

  const timer = setInterval(one, periodMs);
  setTimeout(() => {
    clearInterval(timer);
    silentUntil(Date.now());
  }, Number(WRITE_MS));
  setTimeout(async () => {
    const times = new Map();
    for (const order of await read()) times.set(order, (times.get(order) ?? 0) + 1);
    console.log(
      JSON.stringify({
        asked,
        acknowledged: acknowledged.length,
        outageMs,
        longestMs,
        lost: acknowledged.filter((order) => !times.has(order)).length,
        twice: [...times.values()].filter((count) => count > 1).length,
        failed: failed.length,
        failedAndDone: failed.filter((order) => times.has(order)).length,
        neverSettled: asked - acknowledged.length - failed.length,
        errors,
      }),
    );
  }, Number(READ_MS));
};
