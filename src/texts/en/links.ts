/** Messages about a link or file that was opened. */
export const links = {
  /** The run does not match the link's fingerprint, by cause. */
  differs: {
    correction: (step: number) =>
      `The simulation has been corrected since this link was made, so the state at event ${step} is not what its author saw. You are seeing the corrected run.`,
    unknown: (step: number) =>
      `The state at event ${step} is not what this link’s author saw. The link may come from a newer version of Raftlight. You are seeing this version’s run.`,
  },
  originalCorrected:
    'The simulation has been corrected since this link was made, and the original run has changed. This what-if is open without it.',
  cannotOpen: 'This link cannot be opened',
  /** Errors for a link that cannot be opened. Each says what is wrong and what to do. */
  problems: {
    foreign: 'This is not a Raftlight link. Ask for the link again.',
    newer:
      'This link was created by a newer version of Raftlight. Open it in that version, or ask for the scenario as a file.',
    tooLarge: 'This link is too large to open. Ask for the scenario as a file.',
    cutOff: 'The end of this link is missing. Copy the whole link again, or ask for the scenario as a file.',
    changed:
      'Some characters in this link were changed in transit. Copy it again from its source, or ask for the scenario as a file.',
    stopped: 'You cancelled loading this link. To see it, open it again.',
  },
  badQueries: (sources: string) =>
    `These breakpoints or watches of the link do not fit this run, and were left out: ${sources}`,
  badScreen:
    'The run is open, but the end of this link is damaged, so its comparison, panes, breakpoints or selection are missing. Copy the whole link again.',
  badNotes: 'The run is open, but the notes in this link are damaged and were left out. Copy the whole link again.',
  badRuns:
    'Some notes are about another run, which could not be opened. Copy the whole link again, or ask for a new one.',
  badOriginal:
    'This what-if is open without its original run. The end of the link is damaged, or the original has changed since. Copy the whole link again, or ask for a new one.',
  tooLongForAddress: 'This run is too long for the address bar. To send it, click Share and save it as a file.',
  noPage: (name: string) => `This version of Raftlight has no page “${name}”. Check the link, or ask for a new one.`,
  noScene: (name: string, meant: string | null) =>
    `There is no scene “${name}”. ${meant === null ? 'Choose one under “Scenes”.' : `Did you mean “${meant}”? You can find it under “Scenes”.`}`,
  /** For a handwritten link: reports a part that was ignored, and why. */
  leftOut: 'Part of this link was not recognised and has been ignored: “{written}”.',
  moreLeftOut: '{count} more {count:part was|parts were} also ignored.',
  meant: 'Did you mean “{meant}”?',
  slips: {
    name: 'This kind of link accepts these parameters: {known}.',
    oneOf: 'Use one of these: {known}.',
    twice: 'It appears in the link more than once.',
    number: 'Use a number, such as 5.',
    time: 'Use a time of up to an hour and include the unit, such as 300ms or 2s.',
    range: 'Use a time or a range and include the unit, such as 150-300ms.',
    onOrOff: 'Use “on” or “off”.',
    rule: 'There is no broken rule with this name.',
    act: 'Use an action such as crash-S1@1s, cut-off-S2@1s or set-x-5@1s.',
    stop: 'This scene has no such stop.',
    refused: 'That is not possible here: {reason}.',
    find: 'Use “any”, “two-leaders”, “lost-entry”, the name of a safety rule, or a condition.',
  },
  idleBrokenRule:
    'The broken rule “{rule}” has no effect in this scenario. It only applies when the “{setting}” setting is on.',
  unknownPanel: 'Unknown panel “{name}” was ignored.',
  notAScenario:
    'This file is not a scenario. Choose a script (.raft), or a scenario or lecture that Raftlight has saved (.json).',
  fileTooLarge: 'This file is larger than 8 MB and was not opened. A scenario file is much smaller.',
  warnings: (file: string, found: string) => `${file} was opened, but part of it may not work as intended: ${found}.`,
};
