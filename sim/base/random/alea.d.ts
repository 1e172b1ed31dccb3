/**
 * Types for the one function of `seedrandom` that the simulator uses. The package's types cover only its main entry.
 */
declare module 'seedrandom/lib/alea.js' {
  interface AleaGenerator {
    /** Returns a random multiple of 2^-32 in [0, 1). */
    (): number;
    /** Returns 32 random bits as a signed integer. */
    int32(): number;
  }
  const alea: (seed: string) => AleaGenerator;
  export default alea;
}
