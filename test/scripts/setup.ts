/** Fails any test of this folder that has reached the mock of the network. */
import { afterEach, expect } from 'vitest';
import { reached } from './noNetwork.ts';

afterEach(() => expect(reached.splice(0)).toEqual([]));
