/** Prints lines, and waits for the user's interrupt. */

export const print = (text: string): void => {
  process.stdout.write(`${text}\n`);
};

export const interrupted = (): Promise<void> =>
  new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => resolve());
  });
