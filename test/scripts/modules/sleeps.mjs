/** Waits for a timer while it is loaded. */
export const value = await new Promise((resolve) => setTimeout(resolve, 10));
