/** Servers that speak just enough of the protocols of databases to accept every query, and that keep all they receive. */
const { once } = require('node:events');
const net = require('node:net');

const bytes = (text) => Buffer.from(text, 'latin1');
const int32 = (value) => Buffer.from(Int32Array.of(value).buffer);

const mysqlPacket = (sequence, text) => Buffer.concat([int32(text.length + sequence * 2 ** 24), bytes(text)]);
const MYSQL_GREETING = `\x0a8.0.0\0\x01\0\0\0aaaaaaaa\0\x0f\xa2\x21\x02\0\x08\0\x15${'\0'.repeat(10)}aaaaaaaaaaaa\0mysql_native_password\0`;

const mongoReply = (request) => {
  const document = require('mongodb').BSON.serialize({
    ok: 1,
    n: 1,
    ismaster: true,
    minWireVersion: 0,
    maxWireVersion: 17,
  });
  const isLegacy = request.readInt32LE(12) === 2004;
  const fields = isLegacy ? [1, 0, 0, 0, 0, 1].map(int32) : [int32(2013), Buffer.alloc(5)];
  const rest = Buffer.concat([int32(1), request.subarray(4, 8), ...fields, document]);
  return Buffer.concat([int32(rest.length + 4), rest]);
};

const PROTOCOLS = {
  postgres: { replyTo: (data) => bytes(`${data[0] === 0 ? 'R\0\0\0\x08\0\0\0\0' : 'C\0\0\0\x07OK\0'}Z\0\0\0\x05I`) },
  mysql: { greeting: mysqlPacket(0, MYSQL_GREETING), replyTo: (data) => mysqlPacket(data[3] + 1, '\0\0\0\x02\0\0\0') },
  mongo: { replyTo: mongoReply },
  lines: { replyTo: () => 'OK\n' },
};

/**
 * Starts a server on a free port. It resets connections while `isDown` is set, and withholds its greeting and its replies
 * to the requests that `holds` selects until `release`.
 */
exports.startServer = async (protocol) => {
  const { greeting, replyTo } = PROTOCOLS[protocol];
  const state = { received: '', isDown: false, resets: 0, holds: () => false, held: [], sockets: [] };
  const server = net.createServer((socket) => {
    state.sockets.push(socket.on('error', () => {}));
    if (state.isDown) return socket.destroy(void state.resets++);
    const send = (request, reply) =>
      state.holds(request) ? state.held.push(() => socket.write(reply)) : socket.write(reply);
    if (greeting !== undefined) send('', greeting);
    return socket.on('data', (data) => {
      state.received += data;
      send(String(data), replyTo(data));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const release = () => {
    Object.assign(state, { isDown: false, holds: () => false });
    for (const reply of state.held.splice(0)) reply();
  };
  return Object.assign(state, { place: { host: '127.0.0.1', port: server.address().port }, release });
};
