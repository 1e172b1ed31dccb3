/** A test module that generates a random number when it is loaded, as many libraries do. */
export const id = Math.random();
