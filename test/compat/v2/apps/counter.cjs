/** An application without dependencies: it increments a counter four times a second, and reconnects when the connection closes. */
const { connect } = require('node:net');

const open = () => {
  const socket = connect(Number(process.env.REDIS_PORT), process.env.REDIS_HOST);
  const timer = setInterval(() => socket.write('*2\r\n$4\r\nINCR\r\n$6\r\nvisits\r\n'), 250);
  socket.on('data', (reply) => process.stdout.write(`visits ${String(reply).trim()}\n`));
  socket.on('error', () => clearInterval(timer));
  socket.on('close', () => {
    clearInterval(timer);
    setTimeout(open, 200);
  });
};

open();
