/** Describes manual edits, and why a value cannot be set. */
export const editTexts = {
  nobody: 'nobody',
  none: 'none',
  key: 'key {key}',
  entry: '{command} of term {term}',
  logCut: 'log, without index {index} and everything after it',
  keyRemoved: 'key {key}, removed',
  problems: {
    outside: '{who}’s {place} can only be {low} to {high} here.',
    outsideLog: '{who}’s {place}: the index can only be {low} to {high} here.',
    committed:
      '{who}’s log: only indexes {low} to {high} can be removed. The entries before them are committed or applied.',
    allCommitted:
      '{who}’s log: nothing can be removed, because all of it is committed or applied. Lower commitIndex and lastApplied first.',
    notLeader: '{who} has no {place}, because it is not the leader.',
    notFollowed: '{who} has no {place}, because it sends nothing there.',
    noVotes: '{who} is a follower and has no {place}. Make it a candidate first.',
    noTerm: '{who}’s {place}: term 0 has no candidates and no leader. Raise currentTerm first.',
  },
} as const;

/** Labels of the form for editing a value, in the Details panel and in the dialog. */
export const edits = {
  title: (who: string) => `Set a value of ${who} by hand`,
  about: 'No server does this by itself, so what follows is not Raft. The safety rules are still checked.',
  field: 'Value',
  /** The label for a value of the state machine. All other fields use their names from the Raft paper. */
  contents: 'key',
  edit: (field: string, value: string) => `Edit ${field}: ${value}`,
  of: 'For',
  index: 'Index',
  term: 'Term',
  command: 'Command',
  commandHint: 'set x 3, or no-op',
  key: 'Key',
  keyValue: 'Value, empty to remove it',
  remove: 'Remove it and all after it',
  apply: 'Set it',
  customRule: (name: string) => `custom rule “${name}”`,
  byHand: 'edited by hand',
  forced: 'a server decided against a rule',
  wrongNumber: 'Expected a whole number; a term is 1 or more.',
  wrongKey: 'A key begins with a letter: x, or k1.',
  wrongValue: 'Expected a whole number or a word.',
};
