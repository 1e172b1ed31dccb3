/**
 * What Node calls a handle: a timer or a connection that keeps its process running while it is active, unless it was
 * told not to (`unref`).
 */
import type { RuntimeRealm } from './runtime.ts';

export class Handle {
  isRef = true;
  private readonly realm: RuntimeRealm;
  private isActive = false;

  constructor(realm: RuntimeRealm) {
    this.realm = realm;
  }

  setActive(isActive: boolean): void {
    if (isActive !== this.isActive && this.isRef) this.realm.waiting += isActive ? 1 : -1;
    this.isActive = isActive;
  }

  setRef(isRef: boolean): void {
    if (isRef !== this.isRef && this.isActive) this.realm.waiting += isRef ? 1 : -1;
    this.isRef = isRef;
  }
}
