/** The texts that the feature shows before its chunks have loaded. */
export const labels = {
  write: 'Write a rule',
  aboutWrite: 'Test your own version of one of Raft’s rules',
  change: 'Change this rule…',
  changeThis: (rule: string) => `Change the rule for ${rule}…`,
  typedRule: (rule: string, text: string) => `The rule for ${rule}: ${text}`,
  rules: {
    stepDown: 'stepping down',
    vote: 'voting',
    win: 'winning an election',
    accept: 'accepting entries',
    truncate: 'deleting entries',
    commit: 'committing',
    followerCommit: 'a follower’s commitIndex',
  },
};
