import { fillTemplate } from '#texts/template.ts';

const acts = (number: number): string => fillTemplate('{number} {number:move|moves}', { number });

/** Texts for tasks that the engine checks. Each task's title, hint and explanation are in its own file. */
export const tasks = {
  title: (all: number) => `Practise with ${all} tasks`,
  about: (solved: number) =>
    solved === 0
      ? 'Make the cluster do something in a few moves. The simulator checks your solution.'
      : `You have solved ${solved} of them.`,
  levels: { easy: 'Easy', medium: 'Medium', hard: 'Hard', partTwo: 'Snapshots, members and clients' },
  number: (number: number, all: number) => `Task ${number} of ${all}`,
  yours: 'Your task',
  acts,
  youHave: (most: number) => `You have ${acts(most)}.`,
  left: (left: number) => `${acts(left)} left. Waiting is not a move.`,
  leftWhilePaused: (left: number) => `${acts(left)} left. Choose “Let time pass”.`,
  begin: 'Start',
  region: 'Your moves',
  firstAct: 'Pick a server, a client or a message, and choose an action.',
  at: (ms: number) => `at ${ms} ms`,
  without: {
    crash: 'You may not crash a server.',
    freeze: 'You may not freeze a server.',
    timeOut: 'You may not use “Time out now”.',
    cut: 'You may not cut a connection.',
    message: 'You may not interfere with a message.',
    command: 'You may not send a command.',
  },
  allows: {
    snapshot: 'For a snapshot, select a server, “More…” and “Disk and state”.',
    membership: 'To add or remove a server, select it, “More…” and “Role in the cluster”.',
  },
  forbidden: 'This task does not allow one of your moves. Undo it, or start over.',
  notAllowed: 'not allowed',
  tooMany: (used: number, most: number) => `You have used ${acts(used)}, but the task allows only ${most}. Start over.`,
  failed: 'Not solved.',
  usedUp: 'You are out of moves, and waiting will not get you to the goal. Undo a move, or start over.',
  deadEnd: 'The goal is now out of reach. Undo a move, or start over.',
  waitedTooLong: 'You waited too long, and the goal is now out of reach. Choose Undo, and act sooner.',
  reachedAnyway: 'You reached the goal, but it does not count.',
  wait: 'Let time pass',
  pause: 'Pause',
  again: 'Start over',
  hint: 'Give me a hint',
  showSolution: 'Show a solution',
  watching: (planned: number) => `This replay has ${acts(planned)}. Watch it, then try it yourself.`,
  tryYourself: 'Try it yourself',
  solved: (used: number) => `Solved in ${acts(used)}`,
  solvedBefore: (used: number) => `solved in ${acts(used)}`,
  shown: (used: number) => `A solution in ${acts(used)}`,
  link: 'This link plays the solution',
  copy: 'Copy link',
  canBeShorter: (fewest: number) => `It can be done in ${acts(fewest)}.`,
  isShortest: 'No shorter solution is known.',
  isRecord: (fewest: number) => `The shortest known solution took ${acts(fewest)}. You have beaten it.`,
  next: (title: string) => `Next: ${title}`,
  all: 'All tasks',
  otherSettings: 'The task’s settings have changed since this link was created, so the run may differ.',
  noTask: (name: string, meant: string | null) =>
    `There is no task “${name}”. ${meant === null ? 'Choose one from this list.' : `Did you mean “${meant}”?`}`,
};
