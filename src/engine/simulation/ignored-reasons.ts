/**
 * Why an action can be impossible, and the `reason` that its `ActionIgnored` event then has. Traces and JSON output
 * publish these sentences, so they must not be reworded. The page has its own, in `ignoredReasons`.
 */
export const IGNORED_REASONS = {
  noSuchServer: 'there is no such server yet',
  noLeader: 'no server leads',
  notInEditedCode: 'the edited code has no lines for it',
  notNextServer: 'it is not the next server',
  notInFlight: 'the message is not on its way',
  timerNotRunning: 'this timer is not running',
  notNextWrite: 'this write is not the next one of its disk',
  alreadyCrashed: 'it is down already',
  running: 'it is running',
  notRunning: 'it is not running',
  notPaused: 'it is not paused',
  paused: 'it is paused',
  crashed: 'it is down',
  alreadyCut: 'it is cut already',
  notCut: 'it is not cut',
  alreadyHeld: 'it is held already',
  notHeld: 'it is not held',
  nothingToShorten: 'it has no entries to leave out',
  askedOnlyIfYes: 'a server asks this rule only where it says yes',
  needsLeaderState: 'only a leader has the state for this work; set the role by hand instead',
  needsMatchIndex: 'this rule cannot be forced; set matchIndex by hand instead',
  entriesDiscarded: 'a leader cannot send entries that it has discarded',
  readWaits: 'a waiting read has no single decision; choose another read mode instead',
  decidedByStateMachine: 'the state machine decides this, not Raft; change the session settings instead',
  notWaiting: 'it is not waiting for a reply',
  nothingToRetry: 'it has no unconfirmed request',
  noChange: 'nothing would change',
  sameClockRate: 'it runs at this rate already',
} as const;

export type IgnoredReason = keyof typeof IGNORED_REASONS;

/** Identifies the `reason` of an event. Undefined for any other text, which a recorded trace may have. */
export function parseIgnoredReason(sentence: string): IgnoredReason | undefined {
  return (Object.keys(IGNORED_REASONS) as IgnoredReason[]).find((reason) => IGNORED_REASONS[reason] === sentence);
}
