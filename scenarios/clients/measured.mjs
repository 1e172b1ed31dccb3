/**
 * Writes orders until `WRITE_MS`, reads at `READ_MS` what became of them, and prints in one line what a user of the
 * service would have noticed. `SETTINGS` is what stands beside the addresses, as in a program: `failoverDetector:
 * true`.
 */
const { WRITE_MS = '48000', READ_MS = '54000', SETTINGS = '' } = process.env;
/** Shorter pauses between two good answers are no outage. */
const PAUSE_MS = 500;

export const settings = Function(`return { ${SETTINGS} };`)();

/** `write` adds an order, `read` answers with all that are there, by a connection of its own. Both return promises. */
export const measure = ({ write, read, periodMs = 50 }) => {
  const acknowledged = [];
  const failed = [];
  const errors = {};
  let asked = 0;
  let longestMs = 0;
  let outageMs = 0;
  /** Null until the first one: how long a library takes to connect is no outage. */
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
