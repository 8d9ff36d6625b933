export const labels = {
  makeLeader: 'Make it the leader',
  copyTo: (server: string) => `Copy its log to ${server}`,
  copyToAll: 'Copy its log to all that it can reach',
  logsMatch: {
    unchanged: (server: string, followers: string) =>
      `${server}’s whole log is already on ${followers}, so nothing was changed.`,
    exchanged: (server: string, followers: string) =>
      `${server}’s whole log was already on ${followers}, so the messages added no entry there.`,
  },
  refusals: {
    elect: (server: string) => `${server} did not win in a trial run, so nothing was changed.`,
    replicate: (server: string) => `${server} could not copy its log in a trial run, so nothing was changed.`,
  },
};
