/** What becomes of an entry, and the evidence for that. */
const fate = {
  named: '{label} at index {index}',
  unnamed: 'Entry {index} from term {term}',
  onNone: 'no log has it',
  onOne: 'only {names} has it',
  onSome: 'it is on {count} of {all} servers ({names})',
  uncommitted: '{entry} is not committed: {holders}.',
  verdicts: {
    safe: '{entry} is safe, so it can never be lost: {reason}.',
    open: '{entry} could go either way: {holders}.',
    doomed: '{entry} is doomed, so it can never be committed: {reason}.',
    lost: '{entry} is lost: no server has it.',
    unknown: 'What becomes of {entry} is unknown: {holders}.',
  },
  /** Where the members can change. */
  conditionalVerdicts: {
    safe: '{entry} is safe as long as the members do not change: {reason}.',
    doomed: '{entry} is doomed unless the members change: {reason}.',
  },
  needsCommitBeforeChange:
    'Without commitBeforeChange, two single-server changes by different leaders can lose even a committed entry.',
  unprovable: 'Nothing can be proved here, because a disk was lost or a rule of Raft does not hold.',
  inFlight: 'no log has it, but a message in flight or a disk does',
  replaced: '{entry} is doomed as things stand: {holders}.',
  alreadyCommitted: 'It is committed already.',
  alreadyReplaced: 'A conflicting entry is committed already.',
  /** Why an entry is safe or doomed. The number of its copies decides neither. */
  reasons: {
    everyWinnerHasIt: 'no server without it can win a new term',
    noWinnerHasIt: 'no server with it can win a new term',
    committedRival: 'it conflicts with {rival}, which is committed',
    safeRival: 'it conflicts with {rival}, which is safe',
  },
  refusals: '{refusing} would refuse to vote for {refused}.',
  copies: 'At present, {holders}.',
  safeProspect: 'It is safe, so the next leader will commit it along with its own first entry.',
  doomedProspect: 'It can never be committed, because no server that has it can win a new term.',
  eitherWay: 'It survives after “{kept}”, and is doomed after “{lost}”.',
  onlyKept: 'It survives after “{kept}”.',
  onlyLost: 'It is doomed after “{lost}”.',
  noLoss: 'No ending that loses it was found, but only a few were tried.',
  noRescue: 'No ending that commits it was found, but only a few were tried.',
  noEnding: 'A few endings were tried, and none of them worked.',
  commitment: {
    yes: '{entry} is committed.',
    no: '{entry} is not committed.',
    unknown: '{entry} is safe. The setup does not say whether a leader has committed it.',
  },
  /** As a name inside a sentence. */
  unnamedInside: 'entry {index} from term {term}',
  titles: { kept: 'It survives if', lost: 'It is doomed if' },
  outcomes: { kept: 'It survives', lost: 'It is doomed' },
  show: 'Show this ending',
  trying: 'Trying both endings…',
} as const;

/** The short answer to a "why not?" question. Each text is at most one sentence. */
export const whyAnswers = {
  violated: 'The safety rule “{rule}” was violated [[at {time}||in line {line}]]: {finding}',
  or: '{others} or {last}',
  fate,
} as const;
