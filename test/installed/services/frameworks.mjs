/** Web frameworks, HTTP clients and MockAgent work in a body, with the same trace in any order of seeds. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:https';
import { simulate } from 'faultline/test';
import axios from 'axios';
import compression from 'compression';
import express from 'express';
import Fastify from 'fastify';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';
import request from 'supertest';
import { MockAgent, getGlobalDispatcher, setGlobalDispatcher } from 'undici';
import { WebSocket, WebSocketServer } from 'ws';

const app = express()
  .use(compression({ threshold: 0 }))
  .get('/', (_, response) => response.send('ok'));
const fastify = () => Fastify().get('/', async () => 'ok');
const text = async (url) => (await fetch(url)).text();

const echo = (Client) => async (sim) => {
  await sim.spawn('web', () => {
    const server = createServer().listen(443);
    new WebSocketServer({ server }).on('connection', (socket) => socket.send('ok'));
  });
  const client = new Client('wss://web');
  return new Promise((resolve) => client.addEventListener('message', ({ data }) => resolve(data)));
};

const CASES = {
  supertest: async () => (await request(app).get('/')).text,
  inject: async () => (await fastify().inject('/')).body,
  fastify: (sim) =>
    sim.spawn('web', () => fastify().listen({ port: 80, host: '0.0.0.0' })).then(() => text('http://web')),
  axios: async (sim) => {
    await sim.spawn('web', () => once(app.listen(80), 'listening'));
    return (await axios.get('http://web')).data;
  },
  ws: echo(WebSocket),
  ...(globalThis.WebSocket && { WebSocket: echo(globalThis.WebSocket) }),
  'Socket.IO': async (sim) => {
    await sim.spawn(
      'web',
      () => void new Server(80).on('connection', (socket) => socket.on('ask', (ack) => ack('ok'))),
    );
    const client = io('http://web', { forceNew: true });
    await sim.sleep(60_000);
    return client.emitWithAck('ask');
  },
  MockAgent: () => {
    const [agent, before] = [new MockAgent(), getGlobalDispatcher()];
    agent.get('http://api.test').intercept({ path: '/' }).reply(200, 'ok');
    setGlobalDispatcher(agent);
    return text('http://api.test/').finally(() => setGlobalDispatcher(before));
  },
};

for (const [name, use] of Object.entries(CASES)) {
  const traces = new Set();
  await simulate({ deployment: 'standalone', machines: ['web'], seeds: [1, 2, 2, 1], saveTo: null }, async (sim) => {
    assert.equal(await use(sim), 'ok', name);
    traces.add(sim.report().traceHash);
  });
  assert.equal(traces.size, 2, name);
}
