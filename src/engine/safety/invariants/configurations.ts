import {
  type Configuration,
  configurationOfVoters,
  differingVoters,
  isQuorum,
  membersOf,
  type ServerId,
  sameConfiguration,
  union,
} from '#raft/configuration.ts';
import { configurationAt, latestConfiguration } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { formatConfiguration } from '../../cluster/command-text.ts';
import { getRaftState } from '../../cluster/hosts.ts';
import type { ServerChange } from '../change.ts';
import { logHoldsEntry } from '../facts/elections.ts';
import type { MonitorFacts } from '../facts/facts.ts';
import type { InvariantClause, InvariantTable, ViolationReporter } from '../invariant.ts';
import { isEntryOnDisk } from './disks.ts';

/** Invariants about configurations and which servers count toward a majority. */
export const CONFIGURATION_INVARIANTS = {
  onlyVotersCount: {
    title: 'Only voters count',
    statement: 'To be committed, an entry must be on disk on a majority of the voters. No other server counts.',
    trustsFirstState: true,
    check(change, _, report) {
      const { was, is } = change;
      if (was.log !== is.log) checkConfigurationInUse(change, report);
      if (was.snapshot !== is.snapshot) checkSnapshot(change, report);
      checkCommit(change, report);
    },
  },

  oneChangeAtATime: {
    title: 'One change at a time',
    statement: 'At most one configuration change is uncommitted at a time.',
    trustsFirstState: true,
    /** An entry counts as committed as soon as any server has committed it. */
    check({ is, firstNew }, { committed, applied, first }, report) {
      for (const added of newConfigurations(is, firstNew)) {
        const { index, term, before, configuration } = added;
        const committedIndex = committed.highestIndex;
        // At that index, the others may have committed a different entry than a deposed leader has.
        const isUnconfirmed = is.role === 'leader' && before.index > is.commitIndex;
        const appliedTerm = isUnconfirmed ? applied.at(before.index - 1)?.entry.term : undefined;
        const isSuperseded = appliedTerm !== undefined && appliedTerm !== is.log.termAt(before.index);
        // An initial state need not show what was committed when its entries were appended: a restart forgets that.
        const isInitial = first.some((host) => getRaftState(host)?.log.termAt(index) === term);
        const open = !isInitial && before.index > is.log.baseIndex && (before.index > committedIndex || isSuperseded);
        if (!open && isValidSuccessor(before.configuration, configuration)) continue;

        const clause = open ? undefined : getSuccessorClause(before.configuration, configuration);
        const values = { ...configurationTexts(added), indexBefore: before.index, committedIndex };
        report({ servers: [is.id], clause, values, index, term: is.currentTerm }, `${index}:${term}`);
      }
    },
  },

  majoritiesOverlap: {
    title: 'Majorities overlap',
    statement: 'When the configuration changes, old and new majorities always overlap.',
    trustsFirstState: true,
    check({ is, firstNew }, _, report) {
      for (const added of newConfigurations(is, firstNew)) {
        const { index, term, before, configuration } = added;
        if (!haveDisjointQuorums(before.configuration, configuration)) continue;
        const example = { servers: [is.id], values: configurationTexts(added), index, term: is.currentTerm };
        report(example, `${index}:${term}`);
      }
    },
  },
} as const satisfies InvariantTable;

/** A step may commit and change the configuration, so either of the two configurations may have decided. */
function checkCommit({ was, is, ran, hosts }: ServerChange, report: ViolationReporter): void {
  if (!ran || was.role !== 'leader' || is.commitIndex <= was.commitIndex || was.currentTerm !== is.currentTerm) return;
  const { id, currentTerm: term, commitIndex: index } = is;
  const entryTerm = is.log.termAt(index);
  if (entryTerm === undefined) return;
  const holders = hosts.filter((host) => isEntryOnDisk(host, index, entryTerm)).map(({ address }) => address);
  const configuration = getEffectiveConfiguration(is);
  if (isQuorum(getEffectiveConfiguration(was), holders) || isQuorum(configuration, holders)) return;
  const values = {
    configuration: formatConfiguration(configuration),
    holders: holders.map((holder) => `S${holder}`).join(','),
  };
  report({ servers: [id], values, index, term }, `${id}:${term}:${index}`);
}

/** Checks that the configuration that a server uses is the latest one in its log. */
function checkConfigurationInUse({ is }: ServerChange, report: ViolationReporter): void {
  const configuration = getEffectiveConfiguration(is);
  if (configuration === is.configuration) return;
  const { id, currentTerm: term, configurationIndex: index } = is;
  const values = { believed: formatConfiguration(is.configuration), configuration: formatConfiguration(configuration) };
  report({ servers: [id], clause: 'otherConfiguration', values, index, term }, `${id}:${term}:belief`);
}

/** Checks that a snapshot holds the configuration as of its last index, provided that the log still has that entry. */
function checkSnapshot({ is }: ServerChange, report: ViolationReporter): void {
  const { id, currentTerm: term, log, snapshot, baseConfiguration } = is;
  if (snapshot === null || snapshot.lastIndex < log.baseIndex || snapshot.lastIndex > log.lastIndex) return;
  const { lastIndex: index, configuration: believed } = snapshot;
  const { configuration } = latestConfiguration(log, index, baseConfiguration);
  if (sameConfiguration(believed, configuration)) return;
  const values = { believed: formatConfiguration(believed), configuration: formatConfiguration(configuration) };
  report({ servers: [id], clause: 'snapshotConfiguration', values, index, term }, `${id}:${index}:snapshot`);
}

/**
 * Returns whether `second` may directly follow `first`: they differ by at most one voter, or enter or leave a joint
 * configuration.
 */
function isValidSuccessor(first: Configuration, second: Configuration): boolean {
  const voters = (configuration: Configuration): Configuration => configurationOfVoters(configuration.voters);
  if (first.old !== null) return second.old === null && sameConfiguration(voters(first), voters(second));
  if (second.old !== null) return sameConfiguration(voters(first), configurationOfVoters(second.old));
  return differingVoters(first, second) <= 1;
}

/** Returns why `second` is no valid successor of `first`. */
function getSuccessorClause(first: Configuration, second: Configuration): InvariantClause {
  return first.old === null && second.old === null ? 'severalVotersChanged' : 'jointMismatch';
}

/**
 * Returns whether the two configurations can have majorities with no server in common. Tries every subset: there are at
 * most nine servers, and configurations change rarely.
 */
export function haveDisjointQuorums(a: Configuration, b: Configuration): boolean {
  const servers = union(membersOf(a), membersOf(b));
  for (let set = 0; set < 1 << servers.length; set++) {
    const inside = servers.filter((_, bit) => (set & (1 << bit)) !== 0);
    const outside = servers.filter((id) => !inside.includes(id));
    if (isQuorum(a, inside) && isQuorum(b, outside)) return true;
  }
  return false;
}

interface NewConfiguration {
  /** Index and term of its entry. */
  readonly index: number;
  readonly term: number;
  readonly configuration: Configuration;
  /** The configuration before it in the same log. */
  readonly before: ReturnType<typeof latestConfiguration>;
}

const NONE: readonly NewConfiguration[] = [];

/** Returns the configuration entries in a server's log from `firstNew` on. Usually there are none. */
function newConfigurations({ log, baseConfiguration }: Server, firstNew: number): readonly NewConfiguration[] {
  let found = NONE;
  for (let index = firstNew; index <= log.lastIndex; index++) {
    const configuration = configurationAt(log, index);
    if (configuration === null) continue;
    const before = latestConfiguration(log, index - 1, baseConfiguration);
    // A newly added server has no previous configuration to compare with.
    if (before.configuration.voters.length === 0) continue;
    found = [...found, { index, term: log.termAt(index) ?? 0, configuration, before }];
  }
  return found;
}

/** Formats the old and new configurations for a violation report. */
function configurationTexts({ before, configuration }: NewConfiguration) {
  return { before: formatConfiguration(before.configuration), configuration: formatConfiguration(configuration) };
}

/**
 * Returns the latest configuration in a server's log, regardless of which one the server believes it has. Reads one
 * entry, and searches the log only if the server is wrong.
 */
export function getEffectiveConfiguration({
  log,
  configuration,
  configurationIndex,
  baseConfiguration,
}: Server): Configuration {
  const known = configurationIndex <= log.baseIndex ? baseConfiguration : configurationAt(log, configurationIndex);
  return known === configuration ? known : latestConfiguration(log, log.lastIndex, baseConfiguration).configuration;
}

/** Whether the committed configuration lacks a server, and no log with that configuration is adding it again. */
export function hasLeftCluster(id: ServerId, hosts: ServerChange['hosts'], { committed }: MonitorFacts): boolean {
  const last = committed.highestRequiredFor(Infinity);
  if (last === null) return false;

  const holders = hosts
    .flatMap((host) => getRaftState(host) ?? [])
    .filter(({ log }) => logHoldsEntry(log, last.index, last.entryTerm));
  const hasMember = ({ log, baseConfiguration }: Server): boolean =>
    [last.index, log.lastIndex].some((upTo) =>
      membersOf(latestConfiguration(log, upTo, baseConfiguration).configuration).includes(id),
    );
  return holders.length > 0 && !holders.some(hasMember);
}
