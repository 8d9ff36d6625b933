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
    candidate: 'Candidate. It asks for votes. 1/3 means that it has one of the three that it needs.',
    preCandidate: 'Pre-candidate. It asks whether it could win.',
    learner: 'Learner. It copies the log, but does not vote.',
    outside: 'This server is not a member of the cluster.',
    members:
      'The server’s configuration: here S1, S2 and S3. It is dashed until the server knows that it is committed.',
    crashed: 'Crashed. It keeps what is on its disk.',
    lease: 'Time left on the leader’s lease.',
    process: 'A process.',
    coordinator: 'The coordinator.',
    stoppedProcess: 'A crashed process.',
    partition: 'Partition. Messages cannot cross this line.',
    cut: 'This connection is cut.',

    append: 'AppendEntries carrying an entry. A small square means the same.',
    heartbeat: 'Heartbeat: an AppendEntries without entries.',
    vote: 'RequestVote.',
    preVote: 'PreVote.',
    snapshot: 'InstallSnapshot. The bar shows its progress.',
    timeoutNow: 'TimeoutNow: start an election at once.',
    yes: 'A positive reply.',
    no: 'A negative reply.',
    request: 'A client’s request. A small ring means the same.',
    redirect: 'A server redirects the client to the leader.',
    named: 'A message, with its name.',
    quiet: 'A routine message, such as a heartbeat.',
    held: 'A held message.',
    stopped: 'A cross ahead of a message: a cut connection will stop it.',

    committed: 'An entry with its term and, if it fits, its command. This server knows that it is committed.',
    uncommitted: 'This server does not know that the entry is committed.',
    neutral: 'An entry. Whether it is committed is not shown.',
    compacted: 'A snapshot. This one replaces the entries up to index 4.',
    configuration: 'A round entry is a configuration. It lists the members.',
    commitBar: 'This server’s commitIndex.',
    count: 'Members that store the entry. A majority alone does not commit it.',
    lock: 'The entry is committed. An entry that can never be lost is safe, and it can be safe before it is committed.',
    lockNotRaft: 'The entry is committed. With a changed rule, it may still be lost.',
  },
  hint: '2× marks two messages in one place. Hover over or tap a message to see its fields. Drag a server away to cut it off.',
};
