import { fillTemplate } from '../template.ts';

/** Texts for the table of logs, and for the pictures that can replace it. */
export const pictures = {
  names: {
    elections: 'Time to elect a leader',
    vote: 'RequestVote, line by line',
    clocks: 'Lamport clocks and terms',
    roles: 'Roles and how they change',
  },
  notes: {
    elections: '200 runs of this cluster, each with its own seed',
    vote: 'the short rule and Raft’s rule',
    clocks: 'event by event',
    roles: 'this event’s transition is highlighted',
  },
  tabs: { elections: 'Elections', vote: 'Code', clocks: 'Clocks', roles: 'Roles' },
  show: (name: string) => `Show: ${name}`,
  toLogs: 'Show the logs',
  withheld: {
    elections: 'The runs appear once you answer the question.',
    vote: 'Raft’s version appears once you answer the question.',
  },
};

/** Texts for the log view. */
export const logs = {
  grid: 'Logs',
  /** The accessible name of a log row. */
  row: (name: string, role: string, term: number, entries: number) =>
    `${name}, ${role}, term ${term}: ${fillTemplate('{entries} {entries:entry|entries}', { entries })}`,
  entry: (index: number, term: number, command: string, state: string) =>
    `index ${index}, term ${term}, ${command}, ${state}`,
  states: {
    neutral: 'stored',
    committed: 'known to be committed',
    uncommitted: 'not known to be committed',
    removed: 'removed in this event',
  },
  empty: (index: number) => `index ${index}, empty`,
  short: (commit: number, applied: number) => `commit ${commit}, applied ${applied}`,
  compares: (server: string, result: string) => `${server} checks: ${result}`,
  versus: (candidate: string, voter: string, result: string) => `${candidate} vs ${voter}: ${result}`,
  upToDate: (candidate: string) => `so ${candidate} is up to date`,
  behind: (candidate: string) => `so ${candidate} is behind`,
  sendsTo: (leader: string, follower: string, flow: string) => `${leader} sends to ${follower}: ${flow}`,
  committedShort: (index: number) => `committed up to ${index}`,
  snapshot: (index: number, term: number) => `snapshot ≤ ${index}, term ${term}`,
  snapshotMedium: (index: number, term: number) => `≤ ${index}, term ${term}`,
  snapshotShort: (index: number) => `≤ ${index}`,
  folded: (last: number) => (last === 1 ? '1' : `1–${last}`),
  toDifference: 'Go to where two logs first differ',
  differSince: (event: number, index: number, a: string, b: string) =>
    `${event === 0 ? 'From the start' : `From event ${event} on`}, ${a} and ${b} have different entries at index ${index}.`,
  neverDiffer: 'So far, no two servers have had different entries at the same index.',
  firstInSight: 'First visible index',
  verdicts: {
    term: 'term',
    lastTerm: 'last term',
    index: 'index',
    grant: 'so it votes yes',
    refuse: 'so it refuses',
    fits: 'so it accepts',
    replaced: (theirs: number, own: number) => `entry has term ${own}, new one has ${theirs}`,
    newerTerm: (theirs: number, own: number, verdict: string) =>
      `last entry’s term ${theirs} ${theirs > own ? '>' : '<'} ${own}, ${verdict}`,
    sameTerm: (theirs: number, own: number, verdict: string) =>
      `last index ${theirs} ${theirs >= own ? '≥' : '<'} ${own}, ${verdict}`,
    termThere: (theirs: number, own: number, verdict: string) =>
      `prevLogTerm ${theirs} ${theirs === own ? '=' : '≠'} ${own}, ${verdict}`,
    nothingThere: (index: number) => `it has no entry ${index}, so it rejects`,
    overruled: 'but the rule is off',
  },
};

/** Annotations beside servers, clients and cuts. */
export const notes = {
  attempt: (number: number) => `attempt ${number}`,
  /** The outcome of a client's last command. */
  outcomes: { ok: 'done', empty: 'no value', failed: 'failed', unknown: 'result unknown' },
};

/** Stands in for the name of a broken rule that the scenario keeps secret. */
export const secretBrokenRule: string = 'one rule is broken; find out which';
