/** Messages about a link or file that was opened. */
export const links = {
  differs: (step: number) =>
    `This link was made by another version of the engine, which computed another state at event ${step}. What you see is what today’s engine computes.`,
  /** Errors for a link that cannot be opened. Each says what is wrong and what to do. */
  problems: {
    foreign: 'This is not a link of Raftlight. Ask for the link again. Here is a cluster to start with.',
    newer: 'This link was made by a newer Raftlight. Open it there, or ask for the scenario as a file.',
    tooLarge: 'This link is too large to be opened. Ask for the scenario as a file.',
    cutOff: 'The end of this link is missing. Copy all of it again, or ask for the scenario as a file.',
    changed:
      'Some characters of this link were changed on its way. Copy it again where it was made, or ask for the scenario as a file.',
    stopped: 'You stopped this link before it was open. To see it, open it again.',
  },
  badScreen:
    'The run is open, but the end of this link is damaged, so its comparison, panes or selection are missing. Copy all of the link again.',
  noScene: (name: string, meant: string | null) =>
    `There is no scene “${name}”. ${meant === null ? 'Choose one under “Learn”.' : `Did you mean “${meant}”? You find it under “Learn”.`}`,
  /** For a handwritten link: reports a part that was ignored, and why. */
  leftOut: 'The part “{written}” of this link was not understood, and is left out.',
  moreLeftOut: '{count} more {count:part is|parts are} left out, too.',
  meant: 'Did you mean “{meant}”?',
  slips: {
    name: 'This kind of link knows these names: {known}.',
    oneOf: 'Write one of these: {known}.',
    twice: 'The link has said this already.',
    number: 'Write a number, such as 5.',
    time: 'Write a time of up to an hour with its unit, such as 300ms or 2s.',
    range: 'Write a time or a range with its unit, such as 150-300ms.',
    onOrOff: 'Write “on” or “off”.',
    rule: 'No broken rule has this name.',
    act: 'Write an act such as crash-S1@1s, cut-off-S2@1s or set-x-5@1s.',
    stop: 'This scene has no such stop.',
    refused: 'It is not possible here: {reason}.',
    find: 'Write “any”, “two-leaders”, “lost-entry”, the name of a safety rule, or a condition.',
  },
  idleBrokenRule:
    'The broken rule “{rule}” has no effect in this scenario. The setting “{setting}” turns on the feature that it breaks.',
  unknownPanel: 'There is no panel “{name}”, so it is left out.',
  fileTooLarge: 'This file is larger than 8 MB and was not opened. A scenario file is much smaller.',
  warnings: (file: string, found: string) =>
    `${file} is open. Something in it probably does not do what it should: ${found}.`,
};
