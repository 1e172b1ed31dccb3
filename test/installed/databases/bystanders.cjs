/** Real connections that await no reply, all open at once. A body must begin, and may use the same libraries. */
const { once } = require('node:events');
const { spawn } = require('node:child_process');
const http = require('node:http');
const net = require('node:net');
const axios = require('axios');
const { Client } = require('pg');
const { startServer } = require('./stubServers.cjs');

const main = async () => {
  if (process.argv[2] === 'first') require('faultline/test');
  const [lines, silent, postgres] = await Promise.all(['lines', 'lines', 'postgres'].map(startServer));
  silent.holds = () => true;
  const web = http.createServer((request, response) =>
    request.url === '/events' ? response.write('.') : response.end(),
  );
  await once(web.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${web.address().port}`;
  await (await fetch(url)).text();
  await fetch(`${url}/events`);
  await axios.get(`${url}/events`, { responseType: 'stream', proxy: false });
  await (await once(http.get(url), 'response'))[0].toArray();

  const [subscriber, unused, log] = [lines, lines, silent].map(({ place }) => net.connect(place));
  await once(subscriber, 'data', void subscriber.write('SUBSCRIBE'));
  unused.resume();
  const listener = new Client({ ...postgres.place, user: 'test' });
  await listener.connect();
  await listener.query('LISTEN orders');
  const child = spawn(process.execPath, ['-e', 'process.stdin.resume()']);

  const { simulate } = require('faultline/test');
  log.write('a line that gets no reply');
  child.stdin.write('input');
  for (const accepted of lines.sockets) accepted.write('a message');
  await simulate({ deployment: 'standalone', seeds: 2, saveTo: null }, async () => {
    http.createServer((_, response) => response.end('fetched')).listen(80);
    console.log((await axios.get('http://test/', { proxy: false })).data, new Client().escapeLiteral('own'));
  });
  process.exit();
};

void main();
