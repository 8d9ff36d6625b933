/** A server's number: S1 is 1. */
export type ServerId = number;

/**
 * The members of a cluster. All lists are ascending and without duplicates. While a configuration is joint, `voters` are
 * those of C_new, `old` those of C_old, and majorities of both are needed. Learners get entries but do not vote.
 */
export interface Configuration {
  readonly voters: readonly ServerId[];
  readonly learners: readonly ServerId[];
  readonly old: readonly ServerId[] | null;
}

const NOBODY: readonly ServerId[] = [];

/** The configuration of a new server that has not been added to the cluster yet. */
export const NO_CONFIGURATION: Configuration = { voters: NOBODY, learners: NOBODY, old: null };

export function configurationOfVoters(voters: readonly ServerId[]): Configuration {
  return { voters, learners: NOBODY, old: null };
}

/** All voters, also the old ones while the configuration is joint. */
export function votersOf({ voters, old }: Configuration): readonly ServerId[] {
  return old === null ? voters : union(voters, old);
}

/** All servers that get entries: voters and learners. */
export function membersOf(configuration: Configuration): readonly ServerId[] {
  const voters = votersOf(configuration);
  return configuration.learners.length === 0 ? voters : union(voters, configuration.learners);
}

export function isVoter({ voters, old }: Configuration, id: ServerId): boolean {
  return voters.includes(id) || (old?.includes(id) ?? false);
}

/** Returns the union of two lists, sorted and without duplicates. */
export function union(some: readonly ServerId[], others: readonly ServerId[]): readonly ServerId[] {
  const more = others.filter((id) => !some.includes(id));
  return more.length === 0 ? some : [...some, ...more].sort((a, b) => a - b);
}

export function sameConfiguration(a: Configuration, b: Configuration): boolean {
  const same = (some: readonly ServerId[], others: readonly ServerId[]): boolean =>
    some.length === others.length && some.every((id, place) => id === others[place]);
  return (
    a === b || (same(a.voters, b.voters) && same(a.learners, b.learners) && same(a.old ?? NOBODY, b.old ?? NOBODY))
  );
}

export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** Returns the size of the smallest majority. In a joint configuration, this refers to the new voters. */
export function majority(configuration: Configuration): number {
  return majorityOf(configuration.voters.length);
}

/** How many of the voters are among `servers`, which has no duplicates. */
export function countVotersAmong(voters: readonly ServerId[], servers: readonly ServerId[]): number {
  let count = 0;
  for (const id of servers) if (voters.includes(id)) count++;
  return count;
}

/**
 * Whether `servers`, which has no duplicates, contains a majority of the voters. While the configuration is joint, a
 * majority of the old voters is needed, too.
 */
export function isQuorum({ voters, old }: Configuration, servers: readonly ServerId[]): boolean {
  if (countVotersAmong(voters, servers) < majorityOf(voters.length)) return false;
  return old === null || countVotersAmong(old, servers) >= majorityOf(old.length);
}

/**
 * The largest index that `needed` of the `counted` servers hold, or 0 if there are too few. `heldBy` says how much a
 * server holds. It may also return clock readings, which are negative after a jump back.
 */
export function indexHeldBy(counted: readonly ServerId[], needed: number, heldBy: (id: ServerId) => number): number {
  let best: number | null = null;
  for (const candidate of counted) {
    const index = heldBy(candidate);
    if (best !== null && index <= best) continue;
    let holders = 0;
    for (const id of counted) if (heldBy(id) >= index) holders++;
    if (holders >= needed) best = index;
  }
  return best ?? 0;
}

/** The largest index that a majority holds. While the configuration is joint, a majority of the old voters, too. */
export function quorumIndex({ voters, old }: Configuration, heldBy: (id: ServerId) => number): number {
  const index = indexHeldBy(voters, majorityOf(voters.length), heldBy);
  return old === null ? index : Math.min(index, indexHeldBy(old, majorityOf(old.length), heldBy));
}

/** What an administrator can order. `setVoters` can change several voters at once, which needs a joint configuration. */
export type ConfigurationChange =
  | {
      readonly kind: 'addServer' | 'removeServer' | 'addLearner' | 'promote' | 'demote';
      readonly server: ServerId;
    }
  | { readonly kind: 'setVoters'; readonly voters: readonly ServerId[] };

/**
 * How an order to change the configuration ends. RETRY: it is not possible now. REFUSED: it changes nothing, or such changes
 * are switched off. UNKNOWN: the leader appended it and was replaced before it was committed.
 */
export type ChangeStatus = 'OK' | 'NOT_LEADER' | 'TIMEOUT' | 'RETRY' | 'REFUSED' | 'UNKNOWN';

/** The configuration that an order asks for. Null if it changes nothing or leaves no voter. */
export function getTargetConfiguration(
  configuration: Configuration,
  change: ConfigurationChange,
): Configuration | null {
  const target = changed(configuration, change);
  return target.voters.length === 0 || sameConfiguration(target, configuration) ? null : target;
}

function changed(configuration: Configuration, change: ConfigurationChange): Configuration {
  const { voters, learners } = configuration;
  if (change.kind === 'setVoters') {
    const wanted = union([], change.voters);
    return { voters: wanted, learners: learners.filter((id) => !wanted.includes(id)), old: null };
  }

  const { kind, server } = change;
  const votes = voters.includes(server);
  const others = (list: readonly ServerId[]): readonly ServerId[] => list.filter((id) => id !== server);
  const asVoter: Configuration = { voters: union(voters, [server]), learners: others(learners), old: null };
  const asLearner: Configuration = { voters: others(voters), learners: union(others(learners), [server]), old: null };

  switch (kind) {
    case 'addServer':
      return asVoter;
    case 'promote':
      return learners.includes(server) ? asVoter : configuration;
    case 'removeServer':
      return { voters: others(voters), learners: others(learners), old: null };
    case 'addLearner':
      return votes ? configuration : asLearner;
    case 'demote':
      return votes ? asLearner : configuration;
  }
}

/** Counts the voters that are in exactly one of the two configurations. */
export function differingVoters(a: Configuration, b: Configuration): number {
  const missing = (some: readonly ServerId[], others: readonly ServerId[]): number =>
    some.filter((id) => !others.includes(id)).length;
  return missing(a.voters, b.voters) + missing(b.voters, a.voters);
}

/** The servers that become voters. They have to catch up first. */
export function newVoters(configuration: Configuration, target: Configuration): readonly ServerId[] {
  return target.voters.filter((id) => !isVoter(configuration, id));
}
