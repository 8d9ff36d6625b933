const LIST = new Intl.ListFormat('en-GB');
const listed = (things: readonly string[]): string => LIST.format(things);

/** Texts for the Learn page. */
export const learn = {
  title: 'Learn Raft in ten scenes',
  about: (minutes: number, done: number) =>
    `They take ${minutes} minutes. ${done === 0 ? 'Each leads to the next.' : `You have done ${done} of them.`}`,
  onPath: (place: number, all: number) => `Scene ${place} of ${all}`,
  toPractise: 'Practise what you have learned',
  search: 'Find a scene',
  examples: 'Find a scene: votedFor, Figure 8, §5.4.2',
  none: 'No scene has these words. Try one of the subjects below.',
  subjects: (scenes: number) => `All ${scenes} scenes by subject`,
  others: 'Other protocols',
  aboutOthers: 'Clocks, peer-to-peer networks, simpler elections and Paxos',
  myths: 'True or false?',
  aboutMyths: 'People often say these things. Each opens the scene that puts it to the test.',
  goal: (goal: string, minutes: number, slide: string | null) =>
    `${goal} ${minutes} min${slide === null ? '' : ` · ${slide}`}`,
  quoted: (statement: string) => `Is it true? “${statement}”`,
};

/** Texts for the Practise page. */
export const practise = {
  questions: 'Questions',
  about: (right: number, all: number) =>
    right === 0
      ? 'Say what will happen, then watch the cluster do it. The questions never run out.'
      : `You got ${right} of the ${all} questions of the scenes right. After them come random ones.`,
  answer: 'Answer one',
  choose: 'Choose a subject, or print questions',
  subject: 'Ask me about',
  anything: 'Anything about Raft',
  count: (right: number, all: number) =>
    right > 0 ? `${right} of ${all} right` : all === 1 ? '1 question' : `${all} questions`,
  lab: { about: 'All servers break the same rule of Raft. Find out which.', start: 'Start the servers' },
  found: (found: number, all: number) => `You have found ${found} of ${all}.`,
  logs: { about: 'Write down some logs, and see how Raft gets there, or why it never can.', start: 'Write logs' },
};

/** Texts for playlists, which are sequences of scenes for a lecture. */
export const playlists = {
  region: 'Playlist',
  heading: 'Playlists',
  shortLecture: 'A 45-minute lecture',
  lecture: 'A 90-minute lecture',
  own: 'Your playlist',
  about: (scenes: number, minutes: number) => `${scenes === 1 ? '1 scene' : `${scenes} scenes`}, ${minutes} min`,
  empty: 'Open a subject and add scenes. Then present your list, or send it as a link.',
  open: 'Open',
  openList: (name: string) => `Open: ${name}`,
  present: 'Present',
  presentList: (name: string) => `Present: ${name}`,
  copy: 'Copy link',
  copyList: (name: string) => `Copy link: ${name}`,
  copied: 'The link is copied.',
  notCopied: (link: string) => `The browser did not let the link be copied. Here it is: ${link}`,
  clear: 'Empty it',
  add: 'Add to your playlist',
  addThis: (title: string) => `Add ${title} to your playlist`,
  full: (most: number) => `A playlist holds ${most} scenes at most.`,
  isIn: 'In your playlist',
  remove: (title: string) => `Remove ${title}`,
  earlier: (title: string) => `${title} earlier`,
  later: (title: string) => `${title} later`,
  from: (minute: number) => `minute ${minute}`,
  place: (place: number, all: number) => `${place} / ${all}`,
  placeSaid: (place: number, all: number) => `Scene ${place} of ${all} of the playlist`,
  previous: (title: string) => `Previous scene: ${title}`,
  next: (title: string) => `Next scene: ${title}`,
  noPrevious: 'This is the first scene of the playlist',
  noNext: 'This is the last scene of the playlist',
  nextScene: 'Next scene of the playlist',
  previousScene: 'Previous scene of the playlist',
  leave: 'Leave the playlist',
  notIn: 'The page was not opened with a playlist.',
  planned: (from: number, to: number, all: number) => `Planned: minute ${from} to ${to} of ${all}`,
};

/** Validation messages for a scene being authored. Stops are numbered from 1. */
export const sceneProblems = {
  vain: 'Event {step}: “{action}” does nothing there: {reason}. Do it at another time, or leave it out.',
  unreached: 'The run never comes to stop {stop}, or never to the point where its question is decided.',
  noChoiceHolds: 'Stop {stop}: no choice is right when the question is decided.',
  undecided: 'Stop {stop}: {holding} choices are right at once when the question is decided.',
  unreadable: 'Stop {stop}: {member} cannot be read.',
  silent: 'Stop {stop} has no text.',
  broken: 'Event {step} breaks {invariant}, although no rule is broken on purpose.',
  noBeats: 'There is no stop yet.',
  noTitle: 'The scene has no title.',
} as const;

/** Texts for the scene editor, in which a scene is authored by playing it. */
export const author = {
  title: 'Write a scene',
  about:
    'Play, and where something is to be said, add a stop. The scene is this run with all that was done in it; save it as a file when it is ready.',
  sceneTitle: 'Title of the scene',
  stops: 'Stops',
  stop: (number: number) => `Stop ${number}`,
  addHere: 'Add a stop here',
  go: 'Go there',
  remove: 'Delete this stop',
  text: 'What to say',
  question: 'Question',
  because: 'Why it is so',
  notes: 'Notes for the speaker',
  choices: 'Answer',
  answeredBy: 'People answer by',
  ways: {
    choices: 'choosing one of these answers',
    servers: 'choosing servers in the picture',
    index: 'choosing an index of the logs',
  },
  choice: (letter: string) => `Choice ${letter}`,
  holds: (letter: string) => `${letter} is right if`,
  holdsExample: 'leader(S2)',
  reply: (letter: string) => `If somebody chooses ${letter} and it is wrong, the page says`,
  rightServers: 'Right are all servers for which this is true',
  rightIndex: 'The right index is',
  wrongAnswer: 'Wrong answer',
  replyToIt: 'What to say to it',
  addReply: 'Reply to a wrong answer',
  removeReply: 'Delete this reply',
  secret: 'Do not say which rules are broken: people find it out',
  addChoice: 'Add a choice',
  removeChoice: (letter: string) => `Delete choice ${letter}`,
  revealHere: 'It is decided here, at the cursor',
  revealAt: (place: string) => `Decided ${place}`,
  lightSelected: 'Highlight what is selected',
  lit: (what: string) => `Highlights ${what}`,
  at: (ms: number) => `at ${ms} ms`,
  after: (step: number) => `after event ${step}`,
  onEvent: (type: string) => `at an event: ${type}`,
  check: 'Play it and check',
  fine: 'Nothing is missing: every stop is reached, and every question is decided.',
  save: 'Save the scene',
};

/** The headline's texts about a run. */
export const narration = {
  region: 'What happens',
  start: 'The cluster starts: every server is a follower, and waits to hear from a leader.',
  startExplicit: 'The run starts here.',
  /** Shown at the end of a run that has too many in-flight messages or too many events. */
  full: 'The run stops here: it has become too large for this page. Use longer heartbeats or a faster network.',
  holds: (count: number) => `All ${count} safety rules hold`,
  broken: (count: number, all: number) => `${count} of ${all} safety rules broken`,
  safetyRules: 'Safety rules',
  guarantees: 'What clients may rely on',
  brokenAt: (name: string, step: number) => `“${name}” is broken at event ${step}`,
  atStart: (name: string) => `“${name}” is broken from the start`,
  /** Counts the run's recorded actions that come after the cursor. */
  ahead: (count: number) => (count === 1 ? '1 recorded action follows.' : `${count} recorded actions follow.`),
  standstill: {
    leader: (seconds: string) => `The cluster has waited ${seconds} s for a leader.`,
    answer: (client: string, seconds: string) => `${client} has waited ${seconds} s for an answer.`,
    why: 'Why does it wait?',
    help: 'What helps?',
  },
  leads: (server: string, term: number) => `${server} leads term ${term}.`,
  candidates: (servers: readonly string[]) => `${listed(servers)} ${servers.length === 1 ? 'asks' : 'ask'} for votes.`,
  event: (step: number) => `Event ${step}`,
  goThere: 'Show why',
};

/** Texts for a scene's questions, which are asked before the run reveals the answer. */
export const quiz = {
  commit: 'This is my answer',
  show: 'Show it',
  watch: 'Watch what happens',
  running: (guess: string) => `You said: ${guess}`,
  right: 'Right.',
  wrong: 'Not right.',
  rightIs: (answer: string) => `The right answer is: ${answer}`,
  undecided: 'This run does not decide it: the moment never comes, or more than one answer is right.',
  again: 'Ask again',
  mistake: (label: string) => `Your answer would be right if servers made this mistake: ${label}.`,
  window: 'Questions of this scene',
  none: 'This scene has no questions.',
  open: 'not answered',
  ways: 'Use the questions in a course or on paper. The answers come from the run.',
  printSheet: 'Print the sheet',
  printKey: 'Print the key',
  saveGift: 'Save as GIFT',
  saveCsv: 'Save as CSV',
  columns: ['Situation', 'Question', 'Right answer', 'Because', 'Link'] as readonly string[],
  sheetHead: 'Name:',
  moment: 'This moment in Raftlight',
  typeIndex: 'Type the index as a number, or 0 for none.',
  tapIndex: 'Choose an entry in the logs, or its index here.',
  tapServers: 'Choose servers in the picture, or here.',
  index: (index: number) => (index === 0 ? 'none' : `index ${index}`),
  noServer: 'nobody',
  score: (right: number, asked: number) =>
    asked === 1 ? `${right} of 1 question right` : `${right} of ${asked} questions right`,
};

/** Texts for navigating between a scene's stops. */
export const beat = {
  start: 'Start',
  nextScene: (title: string) => `Next scene: ${title}`,
  whatIf: 'What if',
  toRecord: 'Back to the recorded run',
  toScene: 'Back to the scene',
  goOn: 'Go on',
  ahead: 'In this scene',
  skip: 'Skip the question',
  /** Follows the words "What if". */
  changes: (actions: readonly string[]) => `you ${listed(actions)}?`,
  stopWatching: 'Pause here',
  send: 'Send this moment',
};

/** Texts for presentation mode and the speaker view. */
export const stage = {
  answers: 'Answers',
  letter: (place: number) => String.fromCharCode(65 + place),
  fullScreen: 'F: full screen, ?: all keys',
  leave: 'Leave',

  speaker: {
    title: 'Speaker',
    open: 'Open the window for the room',
    opened: 'The room’s window follows this one. Move it to the projector and press F in it.',
    refused: 'The browser did not let a window open. Allow it for this page, and try again.',
    previous: 'Back',
    next: 'Next',
    blank: 'Blank (B)',
    unblank: 'Show again (B)',
    hold: 'Freeze the room’s picture',
    unhold: 'Show the room this',
    held: 'The room’s picture is frozen: only you see what you do here.',
    pointer: 'Pointer',
    pen: 'Pen',
    wipe: 'Wipe the pen',
    back: 'Back to the last stop',
    beat: (number: number, all: number) => `Stop ${number} of ${all}`,
    noBeat: 'Between two stops',
    notes: 'Notes',
    resting: 'The scene rests during this what-if. R leads back to where you left it.',
    noNotes: 'No notes here.',
    expected: 'The answer',
    nextUp: 'Next',
    nothingNext: 'Nothing more: this is the last stop.',
    overview: 'All stops',
    elapsed: 'Since the start',
    clock: 'Clock',
    restart: 'Start the clock again',
  },
};
