/** Forecasts of what happens if the run continues. `given` is one of the first three phrases. */
const futures = {
  unplanned: 'If nobody intervenes',
  afterScript: 'If the cluster runs on its own from here',
  planned: 'If the scenario continues as planned',
  never: 'In a trial run, waiting does not help.',
  prevented: 'Waiting does not help, because of actions scheduled later in the scenario.',
  hearsLeader: '{server} will not start an election as long as it hears from {leader}.',
  followedLater: '{given}, a majority will confirm {server}’s log[[ at {time}]].',
  othersBefore: 'Leaders will be elected before then, but none will get a majority to follow it.',
  leadsUntil: '{server} will stop being the leader[[ at {time}]].',
  leaves:
    '{server} will commit up to index {index}[[ at {time}]] and step down, because it has removed itself from the cluster.',
  successor: '{server} will become the leader[[ at {time}]].',
  leader: '{given}, {server} will become the leader[[ at {time}]].',
  commit: '{given}, the entry will be committed[[ at {time}]].',
  commitKnown: '{given}, {server} will find out[[ at {time}]].',
  store: '{given}, {server} will get the entry[[ at {time}]].',
  apply: '{given}, {server} will apply the entry[[ at {time}]].',
  ok: '{given}, {client} will get the answer[[ at {time}]].',
  failed: '{given}, {client} will give up[[ at {time}]], knowing that the command had no effect.',
  unknown: '{given}, {client} will stop waiting[[ at {time}]], without knowing whether the command took effect.',
  failures: 'In a trial run with nothing changed, {failed} of {sent} commands fail or take too long.',
  depositions: 'In a trial run with nothing changed, a leader is deposed {count:once|# times}.',
  alsoDepositions: 'In that run, a leader is deposed {count:once|# times}.',
  chance: 'That is bad luck: with different random timings, the cluster works.',
} as const;

/** What is true at the moment of the question, and what has happened since a time. */
const facts = {
  hanging: 'The {count:disk|disks} on {names} {count:has|have} stalled.',
  behind: '{server}’s log is {entries} entries behind {leader}’s.',
  stuck:
    '{server} does not catch up: {leader} believes that {server} has the entries up to index {index}, and does not send them again in this term.',
  clients:
    '[[Since {time}||Lately]], {failed} of {ended} {ended:command|commands} {failed:has|have} ended unsuccessfully: {reasons}.',
  overdue:
    '{count} {count:command has|commands have} been waiting for a reply[[{count:|, the oldest} since {sinceUs}]].',
  nonVoters: '{names} {count:is not a voter|are not voters}.',
  ledUntil: {
    crash: '{server} was the leader of term {term} until it crashed [[at {atUs}||in line {line}]].',
    action: '{server} was the leader of term {term} until the action {action} [[at {atUs}||in line {line}]].',
    newerTerm:
      '{server} was the leader of term {term} until [[{atUs}||line {line}]], when a message from {from} informed it of term {newTerm}.',
    itself: '{server} was the leader of term {term} until it stepped down [[at {atUs}||in line {line}]].',
  },
  reasons: {
    noLeaderKnown: '{count} reached a server that did not know of a leader',
    transferInProgress: '{count} reached a leader that was handing over',
    tooManyRedirects: '{count} {count:was|were} redirected too many times',
    leadershipLost: '{count} lost {count:its|their} leader',
    timeout: '{count} got no reply in time',
    sessionExpired: '{count} had an expired session',
    noSession: '{count} could not get a session',
  },
} as const;

/** The causes that an experiment has confirmed. */
const causes = {
  removed:
    '{server} was removed from the cluster and gets no heartbeats, so it keeps starting elections, and its newer terms depose the leaders.',
  removedAt:
    '{server} was removed from the cluster[[ by a request at {time}]] and gets no heartbeats, so it keeps starting elections, and its newer terms depose the leaders.',
  deaf: '{server} does not hear from {leaders}, so it keeps starting elections, and its newer terms depose the leader.',
  hopeless:
    '{server} cannot win, because no majority can reply to it, but its repeated elections prevent the others from keeping a stable leader.',
  pair: '{one}–{other}',
  oneConnection: 'the connection between {one} and {other}',
  connections: 'the connections {pairs}',
  manyConnections: '{count} connections',
  flapping: 'The scenario repeatedly cuts and restores {connections}.',
  flappingEvery: 'The scenario alternately cuts and restores {connections} every {every}.',
  loss: 'The network loses {share} of the messages between the servers.',
  lossOn: 'The network loses {share} of the messages on {connections}.',
  cuts: 'Messages do not get through, because {connections} {count:is|are} cut in one or both directions.',
  upTo: 'up to {share}',
  broken: 'A rule is broken on purpose.',
  brokenRules: 'A rule is broken on purpose: {labels}.',
  customRules: 'The custom rule “{names}” replaces Raft’s.',
  rareHeartbeats:
    'Heartbeats are too infrequent: a leader sends one every {heartbeatUs}, and the shortest election timeout is {electionTimeoutUs}.',
  unsteady:
    'The network is too slow: a message can take {slowestUs}, and the shortest election timeout is {electionTimeoutUs}.',
  slowDisks:
    'The {count:disk|disks} on {names} {count:is|are} too slow: a write can take {slowestUs}, and the shortest election timeout is {electionTimeoutUs}.',
  fastClocks: 'The clock on {names} {rate}, so its timers run out early.',
  evenTimeouts:
    'The election timeouts are too similar ({range}), so servers start elections together and split the vote.',
  endlessTransfer: '{leader} rejects commands because it is repeatedly told to hand over to {to}, and {reason}.',
  transferTarget: {
    running: '{to} does not take over',
    crashed: '{to} has crashed',
    frozen: '{to} is frozen',
    hanging: '{to}’s disk has stalled',
    cutOff: '{leader} has no two-way connection to {to}',
  },
  overload:
    'Commands arrive {times} times as fast as a leader can answer them: one every {everyUs}, and each takes {workUs}.',
  alsoCut: 'In addition, {connections} {count:is|are} cut in one or both directions.',
  messagesHeld: 'Every message is held until somebody delivers it.',
  unexplained: 'No trial run identified a fault, rule or setting as the cause.',
  found: 'Cause: {causes}',
  foundForLater: 'Why new commands have trouble: {causes}',
  foundForEnding: 'Why the client will get no result: {causes}',
  unsteadyOn:
    'A message can take {slowestUs} on {connections}, and the shortest election timeout is {electionTimeoutUs}.',
  latency: 'A message between the servers can take {slowestUs}.',
  latencyOn: 'A message can take {slowestUs} on {connections}.',
  equalTimeouts: 'All election timeouts are equal ({range}), so servers start elections together and split the vote.',
} as const;

/** What a confirmed factor is, if it has no sentence among the causes. */
const factors = {
  timerFrozen: '{server}’s {timer} is stopped.',
  clock: '{server}’s clock {rate}.',
  duplicates: 'The network duplicates up to {share} of the messages on {connections}.',
  held: 'Some messages are held.',
  forced: '{server} is forced to override its rule: {rules}.',
  serverSwitch: '{server} has its own setting: {switches}.',
  scriptedTimeouts: 'The scenario specifies {server}’s election timeouts.',
  recurring: 'The scenario repeats actions such as “{action}”.',
  clientTarget: '{client} addresses commands to {server}, even if another server is the leader.',
  load: 'Clients send a command every {everyUs}.',
  setting: 'The scenario sets {name} to {value} (default: {standard}).',
  noWrites: 'The clients send reads, but no writes.',
} as const;

/** The labels of what an experiment tries. */
const repairs = {
  partition: 'Heal the partition',
  instantDisks: 'Remove the write delay from the {count:disk|disks} on {names}',
  clock: 'Reset {server}’s clock speed',
  loss: 'Turn off message loss',
  lossOn: 'Turn off message loss on {connections}',
  latency: 'Restore the default network latency',
  latencyOn: 'Restore the default latency on {connections}',
  duplicates: 'Turn off message duplication on {connections}',
  held: 'Stop holding messages',
  forced: 'Let {server} follow its rules',
  serverSwitch: 'Give {server} the cluster’s {name} setting',
  scriptedTimeouts: 'Give {server} random election timeouts',
  recurring: 'Stop repeating actions such as “{action}”',
  clientTarget: 'Have {client} send its commands to the leader',
  switchOff: 'Enable {name} on all servers',
  load: 'Send fewer commands',
  setting: 'Set {name} to {standard}',
  broken: 'Replace the broken rule with Raft’s own',
  brokenRule: 'Follow Raft instead of {label}',
  custom: 'Use Raft’s rule instead of the custom rule “{rule}”',
  pastAction: 'Leave out {actions}',
  initialMessage: 'Leave out the scenario’s message from {from} to {to}',
  noWrites: 'Have a client send writes',
  fromStart: '{repair} (in a replay from the start)',
} as const;

/** The heading above what helps, and the line that stands for what was tried. */
const trials = {
  goal: 'In trial runs, any one of these changes is enough:',
  service: 'In trial runs, each of these helps with new commands:',
  earlier: 'In trial runs replayed from {time}, each of these avoids the problem or ends it much sooner:',
  large: 'The search did not find a fix with three or fewer changes. These {count} work in combination:',
  suggestions: 'Changes to try',
  tried: 'Tried: {count} {count:change|changes} in {trials} trial runs',
  exhausted: 'Tried: {count} {count:change|changes} before reaching the limit of {trials} trial runs',
} as const;

/** The answer to a "why not?" question, beyond its conditions. */
export const outages = {
  committedForgotten: 'The entry at index {index}, term {term}, was committed, but no server remembers this.',
  committedUnknown:
    'The entry at index {index}, term {term}, is committed and cannot be lost, because a majority stored it during its leader’s term. But no server knows that right now.',
  facts,
  futures,
  causes,
  factors,
  repairs,
  trials,
} as const;
