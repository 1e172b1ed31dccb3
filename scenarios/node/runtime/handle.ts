/** A Node-style handle: a timer or connection that keeps its process alive while active, unless `unref` was called. */
import type { RuntimeRealm } from './runtime.ts';

export class Handle {
  isRef = true;
  isActive = false;
  private readonly realm: RuntimeRealm;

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
