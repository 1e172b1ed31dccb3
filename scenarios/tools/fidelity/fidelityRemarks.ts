/** What makes the worlds differ within the tolerance: written by hand, printed on `docs/fidelity.md`. */

export const LIMITS: readonly string[] = [
  'A link that is suddenly slow: a real kernel takes the delay for loss, sends again and shrinks its congestion window, so what is written meanwhile waits ' +
    'for another round trip. In `replication/stale-replica-reads` real reads are out of date by 2.6 to 3.8 s, virtual ones by 2 s. Verdicts are the same. ' +
    'The virtual network has retransmissions, windows of the receiver and bandwidth, but no congestion window.',
  'Power: the virtual disk keeps a drawn part of what was not synced, a real file system mostly nothing that is younger than its writeback. The virtual ' +
    'loss is therefore the smaller one within the second that everysec allows; both are within the tolerance.',
  'Phases, and steps: Sentinel pings once a second, counted from its start. Virtual processes start in one instant, so the pings stand at the same part of ' +
    'a second whenever a plan strikes at a full one. Real ones start up to half a second before their run begins, the more the busier the machine, and find ' +
    'a silent primary that much earlier: 0.1 to 0.3 s in these runs, 0 in a run of a quieter moment. An outage ends in steps of the second for which a probe waits ' +
    'for a silent machine: struck at a full second, those 0.2 s decided in `sentinel/primary-paused` between 5.0 and 6.2 s, in both worlds. It strikes between two ' +
    'of them.',
  'Our own server on TCP takes about half a second to start, which `persistence/*` show at a boot: 5.5 s of outage, where redis-server needs 5.2.',
  'A loaded machine: every frame of the real world passes the switch, so a round trip takes milliseconds there and half a millisecond in the virtual world.',
];
