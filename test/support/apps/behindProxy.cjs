// Writes ten keys, and waits for messages.
const Redis = require('ioredis');

const connect = () => new Redis(process.env.REDIS_URL).on('error', () => {});
const writer = connect();
setTimeout(() => {
  for (let key = 0; key < 10; key++) writer.set(`key:${key}`, 'value');
  connect().subscribe('news');
}, 5000);
