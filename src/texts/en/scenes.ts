import { fillTemplate } from '../template.ts';

/**
 * Joins items with commas and "and". `Intl.ListFormat` would load its locale data during the first render, which takes
 * a slow phone a tenth of a second.
 */
function listed(things: readonly string[]): string {
  return things.length < 2 ? things.join('') : `${things.slice(0, -1).join(', ')} and ${things.at(-1)}`;
}

/** The headline's texts about a run. */
export const narration = {
  region: 'What happens',
  start: 'The cluster starts: every server is a follower, waiting to hear from a leader.',
  startExplicit: 'The run starts here.',
  /** Shown at the end of a run that has too many in-flight messages or too many events. */
  flooded: 'The run stops here: the edited code has flooded the network with messages.',
  full: 'The run stops here: it has become too large for this page. Use a longer heartbeat interval or a faster network.',
  holds: (count: number) => `All ${count} safety rules hold`,
  holdsShort: 'Safety',
  holdsBut: (count: number, departs: string) => `All ${count} safety rules hold, but ${departs}`,
  departs: (count: number, of: number | null) =>
    fillTemplate(
      `{count} ${of === null ? '{count:event|events}' : `of the first ${of} events`} {count:departs|depart} from Raft`,
      { count },
    ),
  firstDeparture: (step: number) => `The first is event ${step}`,
  brokenShort: (count: number) => `${count} violated`,
  broken: (count: number, all: number) => `${count} of ${all} safety rules violated`,
  staleReads: (count: number) => fillTemplate('{count} {count:read was|reads were} stale', { count }),
  repeatedCommands: (count: number) => fillTemplate('{count} {count:command|commands} ran twice', { count }),
  falseFailures: (count: number) => fillTemplate('{count} “failed” {count:command|commands} ran', { count }),
  staleAllowed: 'The settings of this run allow stale reads.',
  unchecked: (count: number) => fillTemplate('{count} {count:answer|answers} not fully checked', { count }),
  uncheckedWhy: 'The requests could have run in too many orders to try them all, so a violation may have been missed.',
  safetyRules: 'Safety rules',
  fewerRules: 'Edited code is checked against fewer rules, because it can be safe without working like Raft.',
  guarantees: 'Client guarantees',
  brokenNow: (name: string) => `“${name}” is violated.`,
  brokenAt: (name: string, ms: string) => `“${name}” is violated at ${ms} ms.`,
  atStart: (name: string) => `“${name}” is violated from the start.`,
  /** Counts the run's recorded actions that come after the cursor. */
  ahead: (count: number) => fillTemplate('{count} recorded {count:action follows|actions follow}.', { count }),
  standstill: {
    leader: (seconds: string) => `The cluster has been waiting ${seconds} s for a leader.`,
    answer: (client: string, seconds: string) => `${client} has been waiting ${seconds} s for a reply.`,
    why: 'Why the wait?',
    help: 'What would help?',
  },
  leads: (server: string, term: number) => `${server} is the leader of term ${term}.`,
  /** The state of the cluster, below the story's current row. */
  situation: {
    idle: (leader: string, term: number) => `${leader} is the leader of term ${term} and sends heartbeats.`,
    copies: (leader: string, what: string) => `The leader, ${leader}, copies ${what} with AppendEntries.`,
    entries: (count: number) => `${count} entries`,
    timers: 'The coloured arcs show how long each server waits for a leader.',
    isOnMajority: (entry: string) => `A majority has ${entry}, so it is committed.`,
    awaitsReplies: (leader: string) => `The leader, ${leader}, does not know that yet.`,
    unheard: (leader: string) => `The leader, ${leader}, cannot know that: no server can reply.`,
    unheardBut: (leader: string, answers: string) =>
      `The leader, ${leader}, cannot know that: only ${answers} can reply.`,
    nobodyKnows: (entry: string) => `No running server knows that ${entry} is committed.`,
    cannotKnow: (leader: string, entry: string) =>
      `${leader} cannot know yet that ${entry} is committed: it needs an entry from its own term.`,
    needsOwnEntry: (leader: string, entry: string) =>
      `${leader} can commit ${entry} only together with an entry from its own term.`,
    send: 'Send a command',
  },
  candidates: (servers: readonly string[]) =>
    `${listed(servers)} ${fillTemplate('{count:asks|ask}', { count: servers.length })} for votes with RequestVote.`,
  event: (step: number) => `Event ${step}`,
  compareWithFix: 'Try the 2015 fix',
  withFix: 'With the 2015 fix',
  withSessions: 'With sessions',
  compareWithSessions: 'Try it with sessions',
  goThere: 'Show why',
};

/** Texts for a scene's questions, which are asked before the run reveals the answer. */
export const quiz = {
  commit: 'Submit answer',
  show: 'Show answer',
  watch: 'Watch what happens',
  running: (guess: string) => `You said: ${guess}`,
  right: 'Correct.',
  wrong: 'Not quite.',
  rightIs: (answer: string) => `The correct answer is: ${answer}`,
  undecided: 'This run does not settle the question: the moment never comes, or more than one answer is right.',
  again: 'Try again',
  mistake: (label: string) => `Your answer would be right with this broken rule: ${label}.`,
  window: 'Questions in this scene',
  none: 'This scene has no questions.',
  open: 'not answered',
  ways: 'Use the questions in a course or on paper. The answers come from the run.',
  printSheet: 'Print worksheet',
  printKey: 'Print answer key',
  saveGift: 'Save as GIFT',
  saveCsv: 'Save as CSV',
  columns: ['Situation', 'Question', 'Right answer', 'Because', 'Link'] as readonly string[],
  sheetHead: 'Name:',
  moment: 'This moment in Raftlight',
  typeIndex: 'Type the index as a number, or 0 for none.',
  moreChoices: 'More choices',
  tapIndex: 'Choose an entry in the logs, or select its index here.',
  tapServers: 'Choose the servers.',
  index: (index: number) => (index === 0 ? 'none' : `index ${index}`),
  noServer: 'nobody',
  score: (right: number, asked: number) =>
    fillTemplate('{right} of {asked} {asked:question|questions} right', { right, asked }),
  homework: {
    follow: 'Follow the run step by step.',
    task: (count: number) =>
      fillTemplate('Answer {count} {count:question|questions}. Your first try counts.', { count }),
    result: 'Your result',
    score: (right: number, count: number) =>
      fillTemplate('You got {right} of {count} {count:question|questions} right on the first try.', { right, count }),
    corrected: (numbers: readonly number[]) => `You got ${nameQuestions(numbers)} right after seeing the answer.`,
    wrong: (numbers: readonly number[]) => `You got ${nameQuestions(numbers)} wrong.`,
    skipped: (numbers: readonly number[]) => `You skipped ${nameQuestions(numbers)}.`,
  },
};

function nameQuestions(numbers: readonly number[]): string {
  const list = new Intl.ListFormat('en-GB').format(numbers.map(String));
  return numbers.length === 1 ? `question ${list}` : `questions ${list}`;
}

/** Texts for navigating between a scene's stops. */
export const scenePlayback = {
  start: 'Start',
  nextScene: (title: string) => `Next scene: ${title}`,
  figure: {
    title: 'Key moments',
    order: { first: 'First', middle: 'Then', last: 'In the end' },
    goThere: 'Go to this moment',
    unreached: 'The run has not reached this moment.',
  },
  whatIf: 'What if',
  toRecord: 'Back to the recorded run',
  toScene: 'Back to the scene',
  toScript: 'Back to the script',
  arrowToScene: 'The next → returns to the scene.',
  arrowToScript: 'The next → returns to the script.',
  attempt: 'Attempt',
  embedEnded: 'That was the last stop. Click outside this frame to return to the slides or the page.',
  toOwnRun: 'Back to your run',
  toLecture: 'Back to the lecture',
  toOriginal: 'Back to the original',
  goOn: 'Continue',
  ahead: 'In this scene',
  skip: 'Skip the question',
  /** Follows the words "What if". */
  changes: (actions: readonly string[]) => `you ${listed(actions)}?`,
  moreChanges: (count: number) => `make ${count} more ${count === 1 ? 'change' : 'changes'}`,
  /** The same for broken rules, each of which is a sentence. */
  bugs: (rules: readonly string[], actions: readonly string[]) => {
    const clauses = rules.map((rule) => rule.replace(/^\p{Lu}(?=\p{Ll}*[ ’-])/u, (first) => first.toLowerCase()));
    return `${[...clauses, ...(actions.length > 0 ? [`you ${listed(actions)}`] : [])].join(', and ')}?`;
  },
  /** Where "Not Raft" takes the place of "What if". */
  inFull: (question: string) => `What if ${question}`,
  newCluster: (servers: number) => `start a new cluster of ${servers} servers`,
  withSettings: (settings: string) => `run it with “${settings}”`,
  /** What a what-if has come to. */
  outcomes: {
    violated: (rule: string) => `This run has violated the safety rule “${rule}”.`,
    cannotWin: (servers: readonly string[]) =>
      `${listed(servers)} ${servers.length === 1 ? 'asks' : 'ask'} for votes, but cannot reach a majority.`,
    noWinner: 'No new leader has won a majority of the votes yet.',
    harmless: 'The bug has not violated a safety rule in this run.',
    noDifference: 'The bug has made no difference in this run.',
  },
  stopWatching: 'Pause here',
  send: 'Share this moment',
};

/** Texts for presentation mode. */
export const presentation = {
  answers: 'Answers',
  fullScreen: 'F: full screen, ?: all keys',
  leave: 'Leave',
  next: 'Next',
  slide: 'Slide',
  again: 'Again',
  pen: 'Pen',
  pointer: 'Pointer',
  end: 'The end',
  afterEnd: 'Press ← to go back, or Q to leave.',
};
