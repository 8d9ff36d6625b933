import type { ClusterSpec } from '../cluster/types.ts';
import type { Counterexample, Invariant } from './invariant.ts';
import { CLIENT_INVARIANTS } from './invariants/clients.ts';
import { COMMIT_INVARIANTS } from './invariants/commits.ts';
import { CONFIGURATION_INVARIANTS } from './invariants/configurations.ts';
import { DISK_INVARIANTS } from './invariants/disks.ts';
import { ELECTION_INVARIANTS } from './invariants/elections.ts';
import { LOG_INVARIANTS } from './invariants/logs.ts';
import { STATE_MACHINE_INVARIANTS } from './invariants/machines.ts';
import type { SettingsCause } from './unsafe-settings.ts';

const ALL = {
  ...ELECTION_INVARIANTS,
  ...LOG_INVARIANTS,
  ...COMMIT_INVARIANTS,
  ...DISK_INVARIANTS,
  ...CONFIGURATION_INVARIANTS,
  ...STATE_MACHINE_INVARIANTS,
  ...CLIENT_INVARIANTS,
};
export type InvariantName = keyof typeof ALL;

/**
 * The public codes of the invariants, used in scenario files, queries and the command line. After each step the
 * invariants are checked in this order: some use facts recorded by an earlier one, and the last one that fails is shown
 * first.
 */
const CODES: { readonly [name in InvariantName]: `I${number}` } = {
  termsAndVotes: 'I7',
  committedIsDurable: 'I6',
  logMatching: 'I3',
  logTermsOrder: 'I9',
  leaderAppendOnly: 'I2',
  majorityElects: 'I11',
  acknowledgedStays: 'I17',
  electionSafety: 'I1',
  matchIndexIsTrue: 'I10',
  commitIndexOrder: 'I8',
  committedStays: 'I19',
  commitOwnTerm: 'I12',
  leaderCompleteness: 'I4',
  stateMachineSafety: 'I5',
  onlyVotersCount: 'I18',
  oneChangeAtATime: 'I13',
  majoritiesOverlap: 'I14',
  exactlyOnce: 'I15',
  durableBeforeReply: 'I16',
  linearizability: 'I20',
};

interface PublishedInvariant extends Invariant {
  readonly name: InvariantName;
  readonly code: string;
}

export const INVARIANTS_IN_CHECK_ORDER: readonly PublishedInvariant[] = (Object.keys(CODES) as InvariantName[]).map(
  (name) => ({ ...ALL[name], name, code: CODES[name] }),
);

const codeNumber = ({ code }: PublishedInvariant): number => Number(code.slice(1));

/** Every invariant by its name, in the order of their codes. */
export const INVARIANTS = Object.fromEntries(
  [...INVARIANTS_IN_CHECK_ORDER]
    .sort((a, b) => codeNumber(a) - codeNumber(b))
    .map((invariant) => [invariant.name, invariant]),
) as { readonly [name in InvariantName]: PublishedInvariant };

/**
 * The guarantees of Figure 3 and those that clients rely on. The other invariants restate Raft's own rules, so a rule
 * can break them and still be safe: committing an old entry that every server stores is an example.
 */
export const GUARANTEES: readonly InvariantName[] = [
  'electionSafety',
  'leaderAppendOnly',
  'logMatching',
  'leaderCompleteness',
  'stateMachineSafety',
  'committedStays',
  'acknowledgedStays',
  'linearizability',
];

const ALL_NAMES = Object.keys(INVARIANTS) as InvariantName[];
const NAMES_UNDER_CODE = ALL_NAMES.filter((name) => GUARANTEES.includes(name) || name === 'exactlyOnce');

/** Lists the invariants that a run can violate. Edited code may keep the guarantees by other rules than Raft's. */
export function listCountedInvariants({ code }: Pick<ClusterSpec, 'code'>): readonly InvariantName[] {
  return code === undefined ? ALL_NAMES : NAMES_UNDER_CODE;
}

/** Lists the invariants that are checked in a run. Without sessions or a search of the log, a command may run twice. */
export function listCheckedInvariants(spec: Pick<ClusterSpec, 'code' | 'raft'>): readonly InvariantName[] {
  return listCountedInvariants(spec).filter((name) => name !== 'exactlyOnce' || spec.raft.sessions !== 'off');
}

/** An invariant violation: what was found, where and when. It is reported as data, never thrown. */
export interface Violation extends Counterexample {
  readonly invariant: InvariantName;
  /** The step after which it was first detected, or 0 if the initial state already violates the invariant. */
  readonly step: number;
  /** Virtual time of that step, microseconds. */
  readonly atUs: number;
  /** Set if the run's settings have made Raft unsafe. It is not published. */
  readonly cause?: SettingsCause | undefined;
}
