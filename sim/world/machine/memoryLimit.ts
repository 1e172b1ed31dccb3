/**
 * Enforces a container's memory limit. The kernel kills a server that exceeds it, and the server's children, as with
 * `kill -9`. The restart policy then applies.
 *
 * Source: Linux, "Memory Resource Controller"; Kubernetes, "Resource Management for Pods and Containers"; Docker,
 * "Resource constraints".
 */
import { type DataServerHandle, type Host, micros } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { KIND } from '../../base/time/kinds.ts';
import { ClosureEvent } from '../../base/time/simEvent.ts';
import type { SimProcess } from './simProcess.ts';
import { MICROS_PER_SECOND } from '../../../engine/core/units.ts';

/** The interval between memory checks for a process that is close to its limit. */
const MICROS_WHEN_CLOSE = 100_000;

/**
 * Returns the message code for an OOM kill. If a child process is running, the code names its task (full sync, AOF
 * rewrite or save), since copy-on-write increases memory use.
 */
const reasonOf = ({
  childTarget,
}: SimProcess): 'end.memory' | 'end.memoryInSync' | 'end.memoryInRewrite' | 'end.memoryInSave' => {
  if (childTarget === null) return 'end.memory';
  if (childTarget.kind === 'pipe') return 'end.memoryInSync';
  return childTarget.temporaryPath.endsWith('.aof') ? 'end.memoryInRewrite' : 'end.memoryInSave';
};

/** Checks the process's memory periodically until it exits, and kills it if it exceeds `bytesMax`. */
export const limitMemory = (
  host: Pick<Host, 'log'>,
  process: SimProcess,
  bytesMax: number,
  server: Pick<DataServerHandle, 'heldBytes'>,
): void => {
  const { kernel, starts } = process;
  const checkMemory = (): void => {
    if (process.state === 'dead' || process.starts !== starts) return;
    const held = server.heldBytes();
    if (held <= bytesMax) scheduleCheck(held * 2 > bytesMax ? MICROS_WHEN_CLOSE : MICROS_PER_SECOND);
    else {
      host.log(
        'warning',
        `Out of memory: ${held} bytes are needed, and the container may have ${bytesMax}. The kernel kills the process`,
      );
      process.killWithChildren({ reason: 'memory', why: phrase(reasonOf(process), { limit: bytesMax }) });
    }
  };
  const scheduleCheck = (delayMicros: number): void => {
    kernel.schedule(
      new ClosureEvent(KIND.world, process.node, starts, 0, checkMemory),
      micros(kernel.now + delayMicros),
    );
  };
  scheduleCheck(MICROS_WHEN_CLOSE);
};
