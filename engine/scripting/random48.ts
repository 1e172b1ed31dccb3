/**
 * The generator behind `math.random` in scripts: the 48-bit linear congruential generator of drand48. It starts in
 * POSIX's initial state, keeps its state between scripts, and gives the same sequence on every server until a script
 * seeds it.
 * Source: rand.c of Redis 7.0 (redisLrand48, redisSrand48), POSIX lrand48.
 */
const MULTIPLIER = 0x5deece66dn;
const INCREMENT = 0xbn;
const MASK = (1n << 48n) - 1n;
const SEED_LOW = 0x330en;
const FRACTION_MAX = 0x7fffffff;

export class Random48 {
  private state = 0x1234abcd330en;

  seed(value: number): void {
    this.state = (BigInt.asUintN(32, BigInt(Number.isFinite(value) ? Math.trunc(value) : 0)) << 16n) | SEED_LOW;
  }

  /** Returns the next random number in [0, 1). */
  fraction(): number {
    this.state = (this.state * MULTIPLIER + INCREMENT) & MASK;
    return (Number(this.state >> 17n) % FRACTION_MAX) / FRACTION_MAX;
  }
}
