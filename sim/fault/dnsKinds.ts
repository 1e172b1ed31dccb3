/**
 * DNS faults: the server is unresponsive, is slow, or gives wrong answers. They affect only lookups made during the
 * fault; resolvers keep using their cached answers.
 */
import { type Bytes, bytes } from '../../engine/index.ts';
import { phrase } from '../base/text/phrase.ts';
import { milliseconds, target, text } from '../base/schema/parameters.ts';
import { type KindRow, action, fault, numberOf, textOf } from './injection.ts';
import { resolveMachine } from './target.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

const silentNames: KindRow['strike'] = ({ network: { names } }) => {
  names.silences++;
  return {
    targets: [],
    resolved: 'the name server',
    outcome: phrase('strike.namesSilent'),
    undo: () => {
      names.silences--;
    },
  };
};

const slowNames: KindRow['strike'] = ({ network: { names } }, entry) => {
  const delayMicros = numberOf(entry, 'delayMs') * MICROS_PER_MS;
  names.extraDelayMicros += delayMicros;
  return {
    targets: [],
    resolved: 'the name server',
    outcome: phrase('strike.namesSlow'),
    undo: () => {
      names.extraDelayMicros -= delayMicros;
    },
  };
};

/** Makes a name resolve to the machine `with.to`, or not resolve at all if that parameter is absent. */
const wrongName: KindRow['strike'] = (deps, entry) => {
  const name = bytes(textOf(entry, 'name'));
  const to = entry.with?.['to'] === undefined ? null : resolveMachine(deps, textOf(entry, 'to'));
  if (to === null && entry.with?.['to'] !== undefined) return null;
  const addresses: readonly Bytes[] = to === null ? [] : [to.address];
  const lie = deps.network.names.lie(name, addresses);
  const outcome =
    to === null
      ? phrase('strike.unresolved', { name })
      : phrase('strike.resolves', { name, machine: to.name, address: to.address });
  return { targets: to === null ? [] : [to.name], resolved: to?.name ?? name, outcome, undo: () => lie.end() };
};

const point: KindRow['strike'] = (deps, entry) => {
  const machine = resolveMachine(deps, textOf(entry, 'to'));
  if (machine === null) return null;
  const { names } = deps.network;
  names.set(bytes(textOf(entry, 'name')), [machine.address], names.ttlMicros ?? 0);
  const outcome = phrase('strike.points', {
    name: textOf(entry, 'name'),
    machine: machine.name,
    address: machine.address,
  });
  return { targets: [machine.name], outcome };
};

export const DNS_KINDS: readonly KindRow[] = [
  fault('silentNames', silentNames, { says: 'Makes the DNS server stop responding.', needsTarget: false }),
  fault('slowNames', slowNames, {
    says: 'Delays DNS responses.',
    needsTarget: false,
    needs: { delayMs: milliseconds('extra delay', 2000) },
  }),
  fault('wrongName', wrongName, {
    says: 'Makes DNS return a wrong answer for a name.',
    needsTarget: false,
    needs: { name: text('the DNS name') },
    may: { to: target('the machine whose address is returned (default: the name does not resolve)') },
    example: { with: { name: 'n1' } },
  }),
  action('point', point, {
    says: 'Changes the DNS record of a name.',
    needsTarget: false,
    needs: { name: text('the DNS name'), to: target('the machine that the name will resolve to') },
    example: { with: { name: 'n1', to: 'a replica' } },
  }),
];
