/** Records completed lessons in local storage. Without storage, progress lasts until the page is closed. */
const STORAGE_KEY = 'faultline.lessons';

export class LessonProgress {
  private names: ReadonlySet<string>;

  constructor() {
    this.names = new Set(read());
  }

  get done(): ReadonlySet<string> {
    return this.names;
  }

  finish(name: string): void {
    this.keep([...this.names, name]);
  }

  forget(): void {
    this.keep([]);
  }

  private keep(names: readonly string[]): void {
    this.names = new Set(names);
    try {
      localStorage.setItem(STORAGE_KEY, JSON.stringify([...this.names]));
    } catch {
      // Private windows may block storage. Progress then lasts until the page is closed.
    }
  }
}

/** Reads the stored lesson names. The stored value is untrusted, so only strings are accepted. */
const read = (): readonly string[] => {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '[]');
    return Array.isArray(kept) ? kept.filter((name) => typeof name === 'string') : [];
  } catch {
    return [];
  }
};
