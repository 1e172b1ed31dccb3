/**
 * English templates that give the details of steps as whole sentences. `plain.CODE` restates the message `CODE`, which
 * is written for a table cell, and takes the same values. These sentences omit node IDs, and the keys and values of the
 * built-in workloads.
 */

export const PLAIN = {
  'plain.reply': 'The reply is "{reply}".',
  'plain.accepted': 'The {nodes|server replies|servers reply} OK.',
  'plain.wrote': 'The write comes from the client {client}.',
  'plain.began': 'It began when {clause}.',
  'plain.more': '{first} There {count|is|are} {count,} more {count|violation|violations}.',

  'plain.strike.clock': 'The time of day changes by {ms,} ms.',
  'plain.strike.booted': '{count,} {count|process starts|processes start} on {nodes|that|each} machine.',
  'plain.strike.noPower': 'A process cannot start until a boot step powers on its machine.',
  'plain.strike.runsAlready': 'The {nodes|process is|processes are} already running.',
  'plain.strike.started': 'The {nodes|process was|processes were} not running until now.',
  'plain.strike.unanswered': 'There is no reply yet.',
  'plain.strike.noAnswer': 'There is no reply.',
  'plain.strike.closed': 'The server closes the connection, as it does when this command succeeds.',
  'plain.strike.exited': 'The server exits with status {status}. This command has no reply when it succeeds.',
  'plain.strike.sent': 'This command has no reply.',
  'plain.strike.reset': 'This closes {count,} {count|connection|connections}.',
  'plain.strike.unresolved': 'Lookups of {name} fail.',
  'plain.strike.resolves': 'Lookups of {name} return {address}, the address of {machine}.',
  'plain.strike.stoppedForGood': 'The {nodes|process gets|processes get} SIGKILL, and no restart policy applies.',
  'plain.strike.notRunning': 'The {nodes|process is|processes are} not running.',
  'plain.strike.upgraded': 'The new version is {version}.',
  'plain.strike.terminating': 'SIGTERM asks a process to exit.',
  'plain.strike.endedInTime': 'The {nodes|process exits|processes exit} with status {status}, {ms,} ms after SIGTERM.',
  'plain.strike.outOfTime':
    'The {nodes|process is|processes are} still running {ms,} ms after SIGTERM, and {nodes|is|are} killed.',
  'plain.strike.replaced': 'A new container takes its place.',
  'plain.strike.replacedOnVolume': 'Its files are kept on a volume.',
  'plain.strike.replacedWithout': 'Its disk is erased.',
  'plain.strike.newAddress': 'The new address is {address}.',
  'plain.strike.sameAddress': 'The machine keeps its old address, because {address} is in use.',
  'plain.strike.podReplaced': 'The pod is replaced after {seconds} s.',
  'plain.strike.podsReplaced': 'It takes {seconds} s to replace {count,} {count|pod|pods}.',
  'plain.strike.podsWaiting': 'Kubernetes replaces {count,} {count|pod|pods}, and keeps waiting for {others}.',
  'plain.strike.scaled': 'The new number is {count,}.',
  'plain.strike.scaling': 'The new number is {count,}, but Kubernetes keeps waiting for {others}.',
  'plain.strike.noPod': '{name} has no power or is already being replaced.',
  'plain.strike.notUpdated':
    'No pod is replaced, because the update strategy is OnDelete, or its partition excludes all pods.',
  'plain.strike.notEvicted': 'The drain never ends, because the disruption budget allows no eviction.',
  'plain.strike.flipped': 'One bit flips in {file}.',
  'plain.strike.noFile': 'Nothing is damaged, because {file} does not exist.',
  'plain.strike.begun': 'It has not finished when the run ends.',
  'plain.strike.slotsMigrated': 'This migrates {slots,} {slots|slot|slots} atomically.',
  'plain.strike.slotsMoved': 'This moves {slots,} {slots|slot|slots} and {keys,} {keys|key|keys}.',
  'plain.strike.fixed': 'It fixes {slots,} open {slots|slot|slots}.',
  'plain.strike.covered': 'It assigns {slots,} {slots|slot|slots} that had no owner.',
  'plain.strike.joined': 'The node joins as a primary without slots.',
  'plain.strike.joinedAs': 'The node joins as a replica.',
  'plain.strike.followsNow': 'The node becomes a replica of the given primary.',
  'plain.strike.forgotten': '{count,} {count|node forgets|nodes forget} it.',
  'plain.strike.failed': 'The attempt fails ({why}).',

  'plain.reads.stale': '{client} reads a value that is stale by {staleMs}.',
  'plain.reads.older': '{client} reads an older value than one that it should already see.',
  'plain.reads.lower': '{client} sees a counter go back from {known} to {value}.',
  'plain.reads.noOrder': 'No sequential order explains {count,} of the {all,} {all|call|calls} on one key.',
  'plain.reads.noOrderAs':
    'No sequential order explains {count,} of the {all,} {all|call|calls} on one key, because of a reply to {client}.',
  'plain.values.elementsGone':
    'A queue lacks {missing,} of its {all,} acknowledged {all|element|elements}. Pops that got no reply may have removed {open,} of them.',
  'plain.values.deliveredAgain': 'A queue delivers the same element {count,} {count|time|times}.',
  'plain.values.stillThere': 'An element that was delivered is back in its queue.',
  'plain.values.miscounted':
    'A counter ends at {value,}, but acknowledged increments add up to {sure,}, and unconfirmed ones to {perhaps,}.',
  'plain.slots.strayKey': '{node} has a key in slot {slot}, which it does not own.',
  'plain.slots.missingKey': '{node} lacks a key that it should have.',
  'plain.slots.redirectedOften': 'A client is redirected {count,} {count|time|times} in a row for slot {slot}.',
} as const;
