/** Writes an order twice a second, each on a new connection. */
import { connect } from 'node:net';

const { hostname, port } = new URL(process.env.REDIS_URL);
let order = 0;
setInterval(() => {
  const socket = connect(Number(port), hostname).on('error', () => {});
  socket.once('data', () => socket.end()).write(`SET order:${++order} paid\r\n`);
}, 500);
