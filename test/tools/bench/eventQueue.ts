/**
 * Benchmarks the event queue and the whole kernel on the workload of `bareHeap.ts`, with 256 pending events. The
 * queue's target is 60% of the bare heap's rate in the same run.
 */
import { micros } from '../../../engine/core/units.ts';
import { EventQueue } from '../../../sim/base/time/eventQueue.ts';
import { Kernel } from '../../../sim/base/time/kernel.ts';
import { KIND } from '../../../sim/base/time/kinds.ts';
import { SimEvent } from '../../../sim/base/time/simEvent.ts';

const PENDING = 256;

class Delays {
  private state = 12345;

  next(): number {
    this.state = (Math.imul(this.state, 1103515245) + 12345) | 0;
    return (this.state >>> 8) & 0xffff;
  }
}

class Tick extends SimEvent {
  fired = false;

  constructor() {
    super(KIND.world, 0, 0, 0);
  }

  override fire(): void {
    this.fired = true;
  }
}

class KernelTick extends SimEvent {
  private readonly kernel: Kernel;
  private readonly delays: Delays;

  constructor(kernel: Kernel, delays: Delays) {
    super(KIND.world, 0, 0, 0);
    this.kernel = kernel;
    this.delays = delays;
  }

  override fire(): void {
    this.kernel.schedule(new KernelTick(this.kernel, this.delays), micros(this.kernel.now + this.delays.next()));
  }
}

/** Measures the events per second of the queue alone: pop an event, run it and push a new one. */
export const eventQueueRate = (events: number): number => {
  const queue = new EventQueue();
  const delays = new Delays();
  let sequence = 0;
  const push = (from: number): void => {
    const event = new Tick();
    event.time = micros(from + delays.next());
    event.sequence = ++sequence;
    queue.push(event);
  };
  for (let index = 0; index < PENDING; index++) push(0);
  const started = performance.now();
  for (let index = 0; index < events; index++) {
    const event = queue.pop() as SimEvent;
    event.fire();
    push(event.time);
  }
  return events / ((performance.now() - started) / 1000);
};

/** Measures the events per second of the kernel, including event numbering, cause tracking and the trace hash. */
export const kernelRate = (events: number): number => {
  const kernel = new Kernel(1);
  const delays = new Delays();
  for (let index = 0; index < PENDING; index++) {
    kernel.schedule(new KernelTick(kernel, delays), micros(delays.next()));
  }
  const started = performance.now();
  for (let index = 0; index < events; index++) kernel.step();
  return events / ((performance.now() - started) / 1000);
};
