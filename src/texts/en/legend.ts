/** Texts for the card of a message in flight. */
export const messageCard = {
  title: (message: string, from: string, to: string) => `${message}, ${from} to ${to}`,
  arrivesIn: (ms: string) => `arrives in ${ms} ms`,
  position: (nth: number, count: number) => `message ${nth} of ${count}`,
  previous: 'Previous message',
  next: 'Next message',
  fewer: 'Less',
};

/** Texts for the legend: what each mark means. */
export const legend = {
  sections: { servers: 'Servers', processes: 'Processes', messages: 'Messages', logs: 'Logs' },
  items: {
    leader: 'Leader. Each term has its own colour.',
    follower: 'Follower. It starts an election when its election timer (the grey arc) runs out.',
    candidate: 'Candidate. It asks the others for their votes.',
    preCandidate: 'Pre-candidate. It asks whether it could win.',
    learner: 'Learner. It copies the log, but does not vote.',
    outside: 'This server is not a member of the cluster.',
    crashed: 'Crashed. It keeps what is on its disk.',
    lease: 'Time left on the leader’s lease.',
    process: 'A process.',
    coordinator: 'The coordinator.',
    stoppedProcess: 'A crashed process.',
    partition: 'Partition. Messages cannot cross this line.',
    cut: 'This connection is cut.',

    append: 'AppendEntries carrying an entry.',
    heartbeat: 'Heartbeat: an AppendEntries without entries.',
    vote: 'RequestVote.',
    preVote: 'PreVote.',
    snapshot: 'InstallSnapshot. The bar shows its progress.',
    timeoutNow: 'TimeoutNow: start an election at once.',
    yes: 'A positive reply.',
    no: 'A negative reply.',
    request: 'A client’s request.',
    named: 'A message, with its name.',
    quiet: 'A routine message, such as a heartbeat.',
    held: 'A held message.',

    committed: 'An entry with its term. This server knows that it is committed.',
    uncommitted: 'This server does not know that the entry is committed.',
    neutral: 'An entry. Whether it is committed is not shown.',
    configuration: 'A round entry is a configuration. It lists the members.',
    commitBar: 'This server’s commitIndex.',
    count: 'Copies of the entry. A majority alone does not commit it.',
    lock: 'The entry is committed. An entry that can never be lost is safe, and it can be safe before it is committed.',
    lockNotRaft: 'The entry is committed. With a changed rule, it may still be lost.',
  },
  hint: 'Hover over or tap a message to see its fields. Drag a server away to cut it off.',
};
