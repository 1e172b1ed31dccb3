/**
 * The known causes of differences between simulated and real runs within the tolerance. This fixed text appears in
 * `docs/reference/fidelity-real-time.md`.
 */

export const LIMITS: readonly string[] = [
  'Sudden link latency: a real kernel treats the delay as packet loss, retransmits and shrinks its congestion window, so data written in the meantime waits for another round trip. Real reads from a delayed replica are therefore staler than simulated ones. The simulated network models retransmission, receive windows and bandwidth, but not the congestion window.',
  'Power loss: the simulated disk keeps a random part of the unsynced data, while a real file system usually keeps nothing newer than its last writeback. The simulation therefore loses less, within the one second that everysec allows. Both results are within the tolerance.',
  'Timer phase and granularity: Sentinel pings once a second, counted from its start. Simulated processes all start at the same instant, so the pings always have the same phase when a fault is injected on a whole second. Real processes start at different times, and can detect an unresponsive primary sooner. Measured downtime changes in one-second steps, because an availability probe waits that long for an unresponsive machine, so a small shift in phase can change it by a second.',
  'Machine load: in real runs every frame passes through the network switch, so a round trip takes longer than in the simulation.',
];
