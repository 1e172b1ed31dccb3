/** Values of environment variables whose nature is known: generated tokens, and harmless settings. */
import type { RandomStream } from '../../sim/base/random/streams.ts';

type Form = 'hex' | 'uuid' | 'prefixed' | 'base64' | 'upperCase' | 'lowerCase' | 'punctuated' | 'dotted';

const [LOWER, DIGITS] = ['abcdefghijklmnopqrstuvwxyz', '0123456789'];
const [HEX, BASE62] = [`${DIGITS}abcdef`, `${LOWER}${LOWER.toUpperCase()}${DIGITS}`];

const text = (random: RandomStream, alphabet: string, length: number): string =>
  Array.from({ length }, () => random.pick([...alphabet])).join('');

export const TOKEN_FORMS: Readonly<Record<Form, (random: RandomStream) => string>> = {
  hex: (random) => text(random, HEX, 32),
  uuid: (random) => [8, 4, 4, 4, 12].map((length) => text(random, HEX, length)).join('-'),
  prefixed: (random) => random.pick(['ghp_', 'sk_live_', 'glpat-']) + text(random, BASE62, 20),
  base64: (random) => `${text(random, `${BASE62}+/`, 43)}=`,
  upperCase: (random) => text(random, `${LOWER.toUpperCase()}234567`, 20),
  lowerCase: (random) => text(random, LOWER, 24),
  punctuated: (random) => text(random, `${BASE62}!#$%&*;=?^`, 16),
  dotted: (random) => [12, 30, 20].map((length) => text(random, `${BASE62}_-`, length)).join('.'),
};

export const HARMLESS_VALUES: readonly string[] = [
  'production',
  'postgres',
  'internationalization',
  'email-notifications',
  'outgoingEmailNotifications',
  'ORDER_CREATED',
  'user:1000:profile',
  'orders-v2',
  's3uploads',
  'k8s-staging',
  'e2e-tests',
  '주문 처리 대기열입니다',
  'Bestellungen',
  'The quick brown fox, and a lazy dog!',
  'en_US.UTF-8',
  'xterm-256color',
  'x86_64-linux-gnu',
  'v20.11.1',
  '1700000000000',
  '2024-01-01T10:00:00.000Z',
  'America/Los_Angeles',
  'ap-northeast-2',
  '10.0.0.1:26379,10.0.0.2:26379',
  'fe80::1ff:fe23:4567:890a',
  'alice@example.com',
  '--max-old-space-size=4096 --enable-source-maps',
  '{"retries":3,"queue":"payments"}',
  '*/5 * * * *',
  'https://api.example.com/v1/orders?limit=100',
  'redis://shop.x7k2qz.ng.0001.use1.cache.amazonaws.com:6379/0',
  '/home/runner/.ssh/id_ed25519',
  '/tmp/build-Xk3fQ9zP1a/node_modules/.bin:/usr/bin',
  '/nix/store/9f8a7b6c5d4e3f2a1b0c9d8e7f6a5b4c-nodejs/bin',
  './data/a8Xk2Qz9Lm.json',
  'node_modules/.bin/vitest',
  'C:\\Users\\RUNNER~1\\AppData\\Local\\Temp',
  'file:///tmp/Xk3fQ9zP1a/main.js',
];
