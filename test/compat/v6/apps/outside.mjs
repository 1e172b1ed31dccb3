/** A client of `up managed`: ten writes, a failover of the endpoint through the control API, and ten more. */
import { once } from 'node:events';
import { connect } from 'node:net';

const { REDIS_HOST, REDIS_PORT, FAULTLINE_URL } = process.env;
const write = async (from) => {
  const socket = connect(Number(REDIS_PORT), REDIS_HOST);
  for (let key = from; key < from + 10; key++) {
    socket.write(`SET key:${key} ${key}\r\n`);
    await once(socket, 'data');
  }
  socket.end();
  await once(socket, 'close');
};
const post = (path, body) => fetch(`${FAULTLINE_URL}${path}`, { method: 'POST', body: JSON.stringify(body) });
await write(0);
await post('/inject', { do: 'kill', target: 'primary' });
await post('/wait', { event: 'failover' });
await write(10);
