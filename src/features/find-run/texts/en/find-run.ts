import type { LivenessPreservingRuleName } from '#engine/broken-rules/broken-rules.ts';
import { fillTemplate } from '#texts/template.ts';
import { labels } from './labels.ts';

const number = (value: number): string => value.toLocaleString('en');

function rulesNamed(titles: readonly string[]): string {
  const names = titles.map((title) => `“${title}”`).join(' and ');
  return `the safety ${fillTemplate('{count:rule|rules}', { count: titles.length })} ${names}`;
}

/** Texts for the search for a counterexample run. */
export const findRun = {
  button: 'Find a run that violates this',
  /** Short form of the label above, and a prefix of it. */
  buttonShort: 'Find a run',
  buttonFor: (what: string) => `Find a run that violates this: ${what}`,
  /** Button label beside a rule that is broken on purpose. */
  buttonHarm: 'Show what goes wrong',
  buttonHarmFor: (what: string) => `Show what goes wrong: ${what}`,
  buttonShow: 'Find a run that shows this',
  buttonShowFor: (what: string) => `Find a run that shows this: ${what}`,

  /** The page that shows the stored run of a broken rule. */
  demonstration: {
    mistake: (what: string) => `Broken rule: ${what}.`,
    otherCauses: 'Other causes of this symptom',
    search: 'Search for another run',
  },

  heading: 'Find a run in which…',
  alone: labels.page,
  examples: 'Try an example: what goes wrong with this broken rule?',
  aims: {
    twoLeaders: 'There are two leaders at the same time',
    lostEntry: 'A committed entry is lost',
    anyRule: 'Any safety rule is violated',
    state: 'This state is reached in fewer events',
    event: 'This event is reached in fewer steps',
    own: 'A custom property fails…',
  },
  breakRule: 'The servers break this rule',
  chooseRule: 'Choose a broken rule',
  titles: {
    anyRule: labels.anyRule,
    broken: 'What goes wrong with this broken rule?',
    rule: 'Can this safety rule be violated?',
    always: 'Can this property be violated?',
    sometimes: 'Can this happen?',
    event: labels.event,
    state: labels.state,
  },
  about:
    'Raftlight plays many runs in which messages arrive late, twice or never, servers crash, and elections start at any time.',
  aboutNeeded: {
    event: (step: number) =>
      `Raftlight removes as many events as it can while ensuring that event ${number(step)} still happens in the same way.`,
    state: (step: number) =>
      `Raftlight removes as many events as it can while ensuring that all servers end up in the same state as after event ${number(step)}.`,
  },
  fromMoment: (step: number) => `Each run begins at event ${number(step)}, the current moment.`,
  fromStart: 'Each run begins with a new cluster.',
  length: 'Time limit',
  lengths: { 5: '5 seconds', 30: '30 seconds', 120: '2 minutes' },
  pause: 'Pause',
  goOn: 'Continue',
  stop: 'Stop',
  again: 'Search again',

  searching: (events: number, seconds: number) => `Searching: ${number(events)} events in ${seconds} s`,
  foundSoFar: (events: number, seconds: number) =>
    `Found a run of ${fillTemplate('{events} {events:event|events}', { events })}. Searching for a shorter one: ${seconds} s`,
  seekingHarm:
    'Still searching for a run in which a client is affected. Press Ctrl+C to stop, or use --rule NAME to skip this search.',
  noFurtherHarm: 'No such run was found. The run above is the result.',
  resting: (events: number, seconds: number) => `Paused after ${number(events)} events in ${seconds} s`,
  pace: (perSecond: number) => `${number(perSecond)} events per second`,
  states: (states: number) => `${number(states)} distinct states`,
  depth: (events: number) => fillTemplate('runs of up to {events} {events:event|events}', { events }),
  memory: (megabytes: number) => `${number(megabytes)} MB of memory`,

  found: (events: number, what: string) =>
    `Found a run of ${fillTemplate('{events} {events:event|events}', { events })}. ${what}`,
  foundAfter: (events: number, step: number, what: string) =>
    `Found a run that has ${fillTemplate('{events} more {events:event|events}', { events })} after event ${number(step)}. ${what}`,
  stopped: (seconds: number) => `The search was stopped after ${seconds} s, before it had an answer.`,
  stoppedAfterFinding: 'The search was stopped early, so there may be a shorter run.',
  /** A counterexample as a script, and the search from the end of a script. */
  script: {
    found: (steps: number, title: string) =>
      `Found a script of ${fillTemplate('{steps} {steps:step|steps}', { steps })}. The last step violates ${rulesNamed([title])}.`,
    continued: (steps: number, title: string) =>
      `Found ${fillTemplate('{steps} more {steps:step|steps}', { steps })}. The last step violates ${rulesNamed([title])}.`,
    fromStart:
      'This script shows the same violation in fewer steps. It has the rules of your run, but starts with a new cluster, which may have fewer servers.',
    searching: 'Searching on from the last line…',
    writing: 'Found a run. Writing it as a script…',
    offer: 'If the script continues like this, a safety rule is violated:',
    add: 'Add these lines',
    added: 'The lines that were found have been added.',
    undo: 'Undo',
    close: 'Close',
    unwritable: 'It depends on something that a script cannot say.',
    stops: (line: number) => `The script stops at line ${line}. Change or delete that line first.`,
    isBroken: (line: number) => `There is nothing to search for: line ${line} already violates a safety rule.`,
  },
  last: {
    twoLeaders: 'At the end, two servers both think that they are the leader.',
    standstill:
      'After its last event, the cluster stalls: all servers are running and can reach each other, and a client sends commands, but nothing is committed any more.',
    leftOut:
      'After its last event, {servers} {count:is|are} left behind for good: all servers are running and can reach each other, and the others commit commands, but {servers} {count:gets|get} none of them.',
    lostValue:
      'Its last event overwrites a committed entry, and a client can tell: {client} read {value} for {key} from this entry. When {client} asks again, it gets {instead}.',
    rules: (titles: readonly string[]) => `Its last event violates ${rulesNamed(titles)}.`,
    always: (source: string) => `After its last event, this does not hold: ${source}`,
    sometimes: (source: string) => `After its last event, this has happened: ${source}`,
  },
  enough: (needed: number, all: number) => `${needed} of ${number(all)} events are enough.`,
  goesOn: 'Raftlight is now looking for a failure that a client can see.',
  shorter: 'Raftlight is still looking for a shorter run.',
  show: 'Show this run',
  readAgain:
    '{client} asks the leader for {key} again, and gets {instead}. The value {value} that it read earlier was committed but has been lost.',
  /** Introduces a list of settings. */
  settings: 'It needs a cluster with these settings:',
  voters: (names: readonly string[]) => `Only ${names.join(', ')} can vote at the start`,
  others: 'Or look for a run that violates',

  none: {
    standstill: 'No run was found in which the cluster stalls or a server is left behind.',
    anyRule: 'No run was found that violates a safety rule.',
    rule: 'No run was found that violates this safety rule.',
    always: 'No run was found that violates this property.',
    sometimes: 'No run was found in which this happens.',
    event: 'Nothing can be left out of this run.',
    state: 'Nothing can be left out of this run.',
  },
  /** Shown if no stall was found, to explain what breaking the rule costs anyway. */
  costs: (cost: string) => `Without this rule, ${cost}.`,
  already: {
    always: 'There is nothing to search for: the property is already violated at this moment.',
    sometimes: 'There is nothing to search for: this is already true at this moment.',
  },
  recovers:
    'There is nothing to search for. Breaking this rule does not violate any safety rule, and the cluster never stops for good: when all servers are running and can reach each other, a leader commits again.',
  /** What breaking the rule costs, and why the cluster still recovers. */
  whyRecovers: {
    leaveWithoutAWord:
      'Once the next leader has committed an entry from its own term, it tells the others what is committed. The same happens in Raft when the old leader’s last message is lost.',
    acceptsWhileTransferring:
      'As long as clients keep sending commands, the target never catches up, so the transfer fails. The leader aborts it after an election timeout and remains the leader.',
    transferForgetsFlag:
      'The other servers ignore the target while they are still hearing from the leader. The target’s newer term forces the leader to step down, and an ordinary election follows, which the target may lose.',
    staleTimeoutNow:
      'A server that gets an old TimeoutNow starts one election, as if its election timer had run out early. After this election the cluster has a leader again.',
    outsiderStands:
      'A leader sends TimeoutNow only to voters, so a non-voter gets one only if the message is delayed. It starts one election, and then the cluster has a leader again.',
    failWhenDeposed:
      'Only the reply is wrong: the client is told that its command has failed, but the command can still take effect. The servers behave as usual.',
  } satisfies { readonly [name in LivenessPreservingRuleName]: string },
  triedRandom: (events: number, seconds: number) => `Tried: ${number(events)} random events in ${seconds} s.`,
  triedAll:
    'Raftlight also tried all runs of {servers} {servers:server|servers} with up to {bounds}. They lead to {states} distinct states. In these states, no term has two leaders, and no committed entry is lost.',
  /** Describes the search bounds: which faults may occur, and how often. */
  bounds: {
    elections: '{count} {count:election|elections}',
    commands: '{count} {count:command|commands}',
    restarts: '{count} {count:crash|crashes}',
    changes: '{count} configuration {count:change|changes}',
  },
  lateLeftOut: 'Those runs exclude messages that arrive after the receiver has moved to a later term.',
  noProof: 'Time ran out, so this is not a proof. A rare run can take longer to find.',

  next: {
    twoLeaders: 'After the next event, two servers both think that they are the leader.',
    standstill: 'After the next event, the cluster stalls: a client sends commands, but nothing is committed.',
    leftOut:
      'After the next event, {servers} {count:is|are} left behind for good, although the others keep committing commands.',
    lostValue:
      'The next event overwrites the committed entry from which {client} read {value} for {key}. When {client} asks again, it gets {instead}.',
    rules: (titles: readonly string[]) => `The next event violates ${rulesNamed(titles)}.`,
    always: (source: string) => `After the next event, this does not hold: ${source}`,
    sometimes: (source: string) => `After the next event, this has happened: ${source}`,
  },
  showEvent: 'Show the event',
  /** Labels of the button that plays 20 more election timeouts. */
  showLasting: { standstill: 'Show the stall', leftOut: 'Show what follows' },
  /** The name of the branch that holds the run found. */
  branch: (what: string) => `violates ${what}`,
  branchNeeded: 'only what is needed',
  branchShows: (what: string) => `shows ${what}`,
};
