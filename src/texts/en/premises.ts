/** What a question takes for granted about the network and the members. */
export const premises = {
  voters: (voters: string) => `voters ${voters}`,
  joint: (old: string, voters: string) => `old voters ${old}; new voters ${voters}`,
  learners: (learners: string) => `learners ${learners}`,
  leaders: (servers: string, count: number) => `${servers} ${count === 1 ? 'acts' : 'act'} as leader.`,
  membersAt: (servers: string, members: string) => `Configuration of ${servers}: ${members}.`,
  partition: (groups: string) => `The network is partitioned: ${groups}.`,
  cut: (from: string, to: string) => `Messages from ${from} to ${to} are lost.`,
};
