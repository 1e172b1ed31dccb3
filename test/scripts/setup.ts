/** Fails any test in this folder that tried to use the real network, as recorded by `noNetwork.ts`. */
import { afterEach, expect } from 'vitest';
import { reached } from './noNetwork.ts';

afterEach(() => expect(reached.splice(0)).toEqual([]));
