/** A test module that awaits a timer at its top level. */
export const value = await new Promise((resolve) => setTimeout(resolve, 10));
