/** Texts for the course. */
export const course = {
  title: 'Learn Raft',
  about: 'Raft keeps several servers in agreement, even when some fail. Read, predict, then try it yourself.',
  goOn: (number: number) => `Continue with chapter ${number}`,
  position: (number: number, all: number) => `Chapter ${number} of ${all}`,
  kinds: { article: 'Read', scene: 'Predict', task: 'Try', rule: 'Rule' },
  article: 'Article',
  start: (number: number) => `Start chapter ${number}`,
  step: (kind: string, title: string, result: string) => `${kind}: ${title} (${result})`,
  results: { open: 'to do', skipped: 'skipped', missed: 'answered incorrectly', done: 'done' },
  score: (right: number, questions: number, solved: number, exercises: number) =>
    `You answered ${right} of ${questions} questions correctly, and solved ${solved} of ${exercises} exercises.`,
  parts: { course: 'Part one: elections and the log', 'course-2': 'Part two: snapshots, membership and clients' },
  finished: { course: 'You have finished part one.', 'course-2': 'You have finished part two.' },
  more: 'Beyond the course',
  chapters: {
    order: {
      title: 'Same log',
      about: 'Same order, same state.',
      task: 'Commit a command on all five',
    },
    elections: {
      title: 'Elections',
      about: 'Timeouts, votes and terms.',
      task: 'Make S3 the leader',
    },
    majorities: {
      title: 'Majorities',
      about: 'Any two majorities share a server.',
      task: 'Get two leaders at once',
      rule: 'When a candidate has won',
    },
    log: { title: 'Replication', about: 'When a command is safe to run.', task: 'Commit with two servers crashed' },
    twoLeaders: {
      title: 'Two leaders',
      about: 'What a partition can and cannot do.',
      task: 'Write two entries at one index',
      rule: 'When to step down',
    },
    repair: {
      title: 'Repairing logs',
      about: 'Followers must match the leader.',
      task: 'Make a server remove an entry',
      rule: 'Which entries to accept',
    },
    voteRule: {
      title: 'Who can be leader',
      about: 'Voters compare logs first.',
      task: 'Show why length is not enough',
      rule: 'Who gets a vote',
    },
    trap: {
      title: 'The last trap',
      about: 'A majority is not always enough.',
      task: 'Replace an entry on a majority',
      rule: 'When to commit',
    },
    snapshots: { title: 'Snapshots', about: 'A log cannot grow forever.', task: 'Make S3 install a snapshot' },
    members: {
      title: 'Membership',
      about: 'Majorities must still overlap.',
      task: 'Replace a crashed server',
    },
    clients: { title: 'Clients', about: 'Run once, and read nothing old.', task: 'Make one command run twice' },
  },
};
