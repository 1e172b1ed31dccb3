/** A value for each claim, kept for the life of the browser's tab, so that it survives a visit to a run or a lesson. */
export class TabStore<Value> {
  private readonly key: string;
  private readonly values: Map<number, Value>;

  constructor(key: string) {
    this.key = key;
    try {
      this.values = new Map(JSON.parse(sessionStorage.getItem(key) ?? '[]') as [number, Value][]);
    } catch {
      this.values = new Map();
    }
  }

  /** The claims that have a value, the oldest first. */
  get numbers(): readonly number[] {
    return [...this.values.keys()];
  }

  get(n: number): Value | undefined {
    return this.values.get(n);
  }

  set(n: number, value: Value): void {
    this.values.set(n, value);
    this.save();
  }

  clear(): void {
    this.values.clear();
    this.save();
  }

  private save(): void {
    try {
      sessionStorage.setItem(this.key, JSON.stringify([...this.values]));
    } catch {
      // The browser may forbid storage. The values then last as long as the page.
    }
  }
}
