/** Reasons why no server can become leader, however long the run continues. */
const causes = {
  tooFewRun: 'There is no majority: {needed} of {all} {all:voter|voters} {needed:is|are} needed.',
  joint: 'The configuration is joint, so it needs a majority of {old} and a majority of {voters}.',
  tooFewNew: 'The configuration is joint, and its new half ({voters}) has no majority: it needs {needed} of {all}.',
  tooFewOld: 'The configuration is joint, and its old half ({voters}) has no majority: it needs {needed} of {all}.',
  crashed: '{names} {count:has|have} crashed.',
  frozen: '{names} {count:is|are} frozen.',
  neverStarted: '{names} {count:was|were} never started.',
  hanging:
    'The {count:disk|disks} on {names} {count:has|have} stalled, and a server replies only after its write completes.',
  emptied:
    '{names} lost {count:its disk|their disks}, and cannot vote before catching up with a leader that has committed in its term.',
  split: 'No server is getting replies from a majority.',
  reaches: '{server} can get replies only from {others}.',
  reachesNobody: '{server} is not getting replies from any server.',
  reachesOneWay: '{server} can reach {unheard}, but cannot hear back from {count:it|them}.',
  outdated:
    'Only {able} {count:gets|get} replies from a majority, and {newer} {others:has|have} a newer log. So {newer} {others:does|do} not vote for {able}.',
  heldBack:
    '{leader} is the leader, but only {answers} can reply, which is not a majority. Its heartbeats still reach {hears}, so {hears} {count:does|do} not help elect another leader.',
  heldBackAlone:
    '{leader} is the leader, but replies cannot reach it. Its heartbeats still reach {hears}, so {hears} {count:does|do} not help elect another leader.',
  timersStopped:
    'Only {names} could win an election, but {count:its election timer is|their election timers are} stopped.',
  leaderHangs: '{leader}’s disk has stalled, so {leader} cannot store any commands.',
} as const;

/** Which servers lead, and whether they can make progress. */
export const leadership = {
  none: 'There is no leader.',
  rivals: '{names} each act as the leader of term {term}.',
  leaders: {
    followed: '{server} is the leader of term {term} and can reach a majority.',
    replaced: '{server} has not yet heard that term {term} is over.',
    outnumbered: '{server} is the leader of term {term}, but no majority can reply.',
    minority: '{server} is the leader of term {term} but cannot commit: only {answers} can reply.',
    alone: '{server} is the leader of term {term} but cannot commit: no server can reply.',
    frozen: '{server}, the leader of term {term}, is frozen.',
    hanging: '{server} is the leader of term {term}, but its disk has stalled.',
  },
  causes,
} as const;
