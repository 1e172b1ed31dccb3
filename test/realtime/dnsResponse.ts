/** Builds the responses of a mock DNS server. */
const TYPE_A = 1;
const NO_SUCH_NAME = 3;

/** Returns the response to a DNS query with one question: 127.0.0.1 if `exists`, and otherwise NXDOMAIN. */
export const dnsResponseTo = (query: Buffer, exists: boolean): Buffer => {
  const end = query.indexOf(0, 12) + 5;
  const hasRecord = exists && query.readUInt16BE(end - 4) === TYPE_A;
  const flagsAndCounts = [0x81, 0x80 | (exists ? 0 : NO_SUCH_NAME), 0, 1, 0, hasRecord ? 1 : 0, 0, 0, 0, 0];
  const record = hasRecord ? [0xc0, 12, 0, TYPE_A, 0, 1, 0, 0, 0, 0, 0, 4, 127, 0, 0, 1] : [];
  return Buffer.concat([
    query.subarray(0, 2),
    Buffer.from(flagsAndCounts),
    query.subarray(12, end),
    Buffer.from(record),
  ]);
};
