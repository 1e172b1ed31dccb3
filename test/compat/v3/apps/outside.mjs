/** A client of `up replication`: ten writes, a fault through the control API, and ten more. */
import { once } from 'node:events';
import { connect } from 'node:net';

const { REDIS_HOST, REDIS_PORT, FAULTLINE_URL } = process.env;
const socket = connect(Number(REDIS_PORT), REDIS_HOST);
const write = async (from) => {
  for (let key = from; key < from + 10; key++) {
    socket.write(`SET key:${key} ${key}\r\n`);
    await once(socket, 'data');
  }
};
await write(0);
await fetch(`${FAULTLINE_URL}/inject`, { method: 'POST', body: '{"do":"kill","target":"n3","forMs":200}' });
await write(10);
socket.end();
