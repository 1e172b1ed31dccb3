/** A partition: a set of links, each in one direction, that are cut until it is healed. */
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import type { Link } from './link.ts';

export class NetworkPartition {
  private readonly kernel: Kernel;
  private readonly links: readonly Link[];
  private isHealed = false;

  constructor(kernel: Kernel, links: readonly Link[]) {
    this.kernel = kernel;
    this.links = links;
    for (const link of links) link.cuts++;
    kernel.observe(
      KIND.cut,
      0,
      links.length,
      0,
      kernel.tracing ? { links: links.map((link) => [link.from.name, link.to.name]) } : null,
    );
  }

  /** Ends this partition. Other partitions may still cut the same links. Calling it again has no effect. */
  heal(): void {
    if (this.isHealed) return;
    this.isHealed = true;
    for (const link of this.links) link.cuts--;
    this.kernel.observe(
      KIND.heal,
      0,
      this.links.length,
      0,
      this.kernel.tracing ? { links: this.links.map((link) => [link.from.name, link.to.name]) } : null,
    );
  }
}
