import type { BrokenRule } from './broken-rule.ts';
import { BROKEN_CLIENT_RULES, BROKEN_READ_RULES } from './clients.ts';
import { BROKEN_DISK_RULES, BROKEN_SNAPSHOT_RULES } from './disks.ts';
import { BROKEN_ELECTION_RULES, BROKEN_TRANSFER_RULES } from './elections.ts';
import { BROKEN_MEMBERSHIP_RULES } from './membership.ts';
import { BROKEN_COMMIT_RULES, BROKEN_REPLICATION_RULES } from './replication.ts';

/** The broken rules grouped by topic, in the order of the manual. */
export const BROKEN_RULE_GROUPS = {
  elections: BROKEN_ELECTION_RULES,
  replication: BROKEN_REPLICATION_RULES,
  commitment: BROKEN_COMMIT_RULES,
  disks: BROKEN_DISK_RULES,
  snapshots: BROKEN_SNAPSHOT_RULES,
  membership: BROKEN_MEMBERSHIP_RULES,
  transfers: BROKEN_TRANSFER_RULES,
  reads: BROKEN_READ_RULES,
  clients: BROKEN_CLIENT_RULES,
};

/** Every rule that a scenario can break, keyed by the name used in its `broken` list. */
export const BROKEN_RULES = {
  ...BROKEN_ELECTION_RULES,
  ...BROKEN_REPLICATION_RULES,
  ...BROKEN_COMMIT_RULES,
  ...BROKEN_DISK_RULES,
  ...BROKEN_SNAPSHOT_RULES,
  ...BROKEN_MEMBERSHIP_RULES,
  ...BROKEN_TRANSFER_RULES,
  ...BROKEN_READ_RULES,
  ...BROKEN_CLIENT_RULES,
};

export type BrokenRuleName = keyof typeof BROKEN_RULES;

/** The broken rules under which a cluster still always recovers. */
export type LivenessPreservingRuleName = {
  [N in BrokenRuleName]: (typeof BROKEN_RULES)[N] extends { readonly recovers: true } ? N : never;
}[BrokenRuleName];

export const BROKEN_RULE_NAMES = Object.keys(BROKEN_RULES) as BrokenRuleName[];

export function getBrokenRule(name: BrokenRuleName): BrokenRule {
  return BROKEN_RULES[name];
}

export function preservesLiveness(name: BrokenRuleName): name is LivenessPreservingRuleName {
  return getBrokenRule(name).recovers === true;
}
