/** A program with an endless loop in a microtask. */
await Promise.resolve();
for (;;);
