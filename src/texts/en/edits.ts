/** Describes manual edits, and why a value cannot be set. */
export const editTexts = {
  nobody: 'nobody',
  none: 'none',
  key: 'key {key}',
  entry: '{command} from term {term}',
  logCut: 'log, truncated from index {index} onwards',
  keyRemoved: 'key {key}, removed',
  problems: {
    outside: '{who}’s {place} must be between {low} and {high} here.',
    outsideLog: '{who}’s {place}: the index must be between {low} and {high} here.',
    committed:
      '{who}’s log: only indexes {low} to {high} can be removed. The entries before them are committed or applied.',
    allCommitted:
      '{who}’s log: nothing can be removed, because all of it is committed or applied. Lower commitIndex and lastApplied first.',
    notLeader: '{who} has no {place}, because it is not the leader.',
    notFollowed: '{who} has no {place}, because it does not replicate to that server.',
    noVotes: '{who} is a follower and has no {place}. Make it a candidate first.',
    noTerm: '{who}’s {place}: term 0 has no candidates and no leader. Raise currentTerm first.',
  },
} as const;

/** Labels of the form for editing a value, in the Details panel and in the dialog. */
export const edits = {
  customRule: (name: string) => `custom rule “${name}”`,
  code: 'edited code',
  ownCode: 'Your code',
  receivedCode: 'Code from a link',
  fixedByCode: (names: string) =>
    `The edited code alone decides, so you cannot change ${names}. Edit the code, or go back to Raft first.`,
  /** Null if the problem's own message, which is in English, is to be used. */
  codeProblem: (_kind: string): string | null => null,
  byHand: 'edited by hand',
  forced: 'a server was forced to break a rule',
};
