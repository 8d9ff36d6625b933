/** Event titles and sentences for Paxos. */
export const paxosTitles = {
  prepares: '{who} starts attempt {number}',
  promises: '{who} makes a promise for attempt {number}',
  promisesMore: '{who} makes a promise for attempt {number}',
  promisesAndReports: '{who} makes a promise for attempt {number} and reports {value}',
  refuses: '{who} rejects attempt {number}',
  counts: '{who} has {count} of {majority} replies',
  asksForOwn: '{who} asks the others to accept {value}',
  adopts: '{who} adopts {value}',
  accepts: '{who} accepts {value}',
  decides: '{value} is chosen',
  learns: '{who} learns that {value} is chosen',
  contradicts: 'Two values are chosen',
  givesUp: '{who} abandons attempt {own}',
  needsNoAnswer: '{who} no longer needs this reply',
  forgets: '{who} forgets its promise and what it accepted',
} as const;

export const paxosSentences = {
  prepares:
    '{who} wants to propose {value} and starts attempt {number}. It asks the others to promise to reject lower-numbered attempts.',
  promises: '{who} promises {from} that it will reject attempts below {number}. This is its first promise.',
  promisesMore:
    '{who} promises {from} that it will reject attempts below {number}, because {number} is greater than {promised}, the highest number that it has promised so far.',
  promisesAndReports:
    '{who} promises {from} that it will reject attempts below {number}, because {number} is greater than {promised}. It also tells {from} that it accepted {value} in attempt {earlier}.',
  refuses: '{who} rejects {from}’s attempt {number}, because it has promised to reject attempts below {promised}.',
  counts: '{from} agrees. {who} now has {count} of the {majority} replies it needs, including its own.',
  asksForOwn:
    'A majority ({answers}) has made the promise. None of them has accepted a value before, so {who} may propose its own value: {value}.',
  adopts:
    'A majority ({answers}) has made the promise. One of them accepted {value} in attempt {earlier}. That value may have been chosen, so {who} has to propose it too.',
  accepts: '{who} accepts {value} in attempt {number}, because it has not promised a higher number.',
  decides:
    '{answers} have accepted {value} in the same attempt. They form a majority, so {value} is chosen. {who} tells the others.',
  learns: '{who} hears that {value} is chosen.',
  contradicts:
    '{who} knows that {known} was chosen, and now {value} is chosen, too. Paxos must never choose two values.',
  givesUp:
    'Another server has started attempt {number}. {who} abandons attempt {own}, and will start one with a higher number.',
  needsNoAnswer: 'This reply from {from} is for attempt {number}. {who} no longer needs it.',
  forgets:
    '{who} forgets its promise and what it accepted, as if its disk had been replaced. Paxos is not designed for this: two values may be chosen.',
} as const;

/** Labels of a Paxos server's state and message fields. */
export const paxosFields = {
  promised: 'promised',
  accepted: 'accepted (attempt)',
  wish: 'wants',
  number: 'attempt',
  answers: 'replies from',
  value: 'value',
  chosen: 'chosen',
} as const;

export const paxosActs = {
  'propose x=1': 'Propose x=1',
  'propose x=2': 'Propose x=2',
  lead: 'Coordinate: ask the others not to propose',
  forget: 'Forget its promise and what it accepted',
} as const;
