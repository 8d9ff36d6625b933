/** Texts for the what-ifs that follow a lost reply. */
export const lostReply = {
  offerRetry: (client: string) => `What if ${client} tries again?`,
  offerScan: 'What if the leader checks for duplicates?',
  /** The names of the two what-ifs. */
  names: { retry: 'one retry', scanLog: 'duplicate check' },
  ranTwice: (client: string, command: string, first: number, second: number) =>
    `${client} sent ${command} again, and it ran twice: as entry ${first} and as entry ${second}.`,
  ranOnce: (client: string, command: string, index: number) =>
    `${client} sent ${command} again, but it ran only once. The reply came from entry ${index}.`,
};

/** Texts for the end of a stretch of random faults. */
export const randomFaults = {
  name: 'random faults',
  faults: (crashes: number, partitions: number) => {
    const crashed = crashes === 1 ? '1 crash' : `${crashes} crashes`;
    const split = partitions === 1 ? '1 partition' : `${partitions} partitions`;
    if (partitions === 0) return crashed;
    return crashes === 0 ? split : `${crashed} and ${split}`;
  },
  survived: (faults: string) => `The cluster survived ${faults}.`,
  notRecovered: (faults: string) => `After ${faults}, the cluster has not fully recovered.`,
  confirmed: (confirmed: number, sent: number) =>
    `It confirmed ${confirmed} of ${sent} ${sent === 1 ? 'command' : 'commands'}.`,
  logsAgree: 'The logs agree again, and no confirmed command is lost.',
  safe: 'No safety rule was violated.',
  bugNotShown: 'The changed rule violated no safety rule this time. It may in another run.',
  changedRule: 'the changed rule',
};
