import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction, ClusterRun, ClusterSpec, World } from '#engine/cluster/types.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import type { Server } from '#raft/server.ts';
import type { Timeline } from '#timeline/timeline.ts';

/**
 * Observes how a run continues by reading the server states after every step. Deliberately independent of
 * src/features/why-not/model.
 */

export interface RunMoment {
  readonly spec: ClusterSpec;
  readonly world: World;
}

export function getMomentAtStep(timeline: Timeline, step = timeline.steps): RunMoment {
  return { spec: timeline.spec, world: timeline.worldAt(step) };
}

/** Returns the moment after branching with these actions, as when a user clicks a repair button on the page. */
export function getMomentAfterActions(timeline: Timeline, actions: readonly ClusterAction[]): RunMoment {
  const { steps } = timeline;
  const placed = actions.map((action) => ({ place: { afterStep: steps }, action }));
  return getMomentAtStep(timeline.branch(steps, placed), steps);
}

export function electionTimeoutsToUs({ spec }: RunMoment, count: number): number {
  return count * spec.electionTimeout.highUs;
}

export function listRaftServerStates({ hosts }: Pick<World, 'hosts'>): Server[] {
  return hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
}

export function listRunningLeaders(world: Pick<World, 'hosts'>): Server[] {
  return listRaftServerStates(world).filter(({ id, role }) => role === 'leader' && world.hosts[id - 1]?.up === true);
}

export function isMajorityOfVoters({ configuration: { voters, old } }: Server, group: readonly number[]): boolean {
  return [voters, old ?? voters].every((half) => 2 * half.filter((id) => group.includes(id)).length > half.length);
}

export interface ObservedLeaderPeriod {
  server: Server;
  readonly fromUs: number;
  untilUs: number;
  /** The sender of each successful AppendEntries response, plus the leader itself. */
  readonly followers: number[];
  /** The candidates of the term that ended this leadership. */
  deposedBy: readonly number[];
  isEndedByAction: boolean;
}

export interface ObservedRunContinuation {
  readonly leaderPeriods: readonly ObservedLeaderPeriod[];
  readonly actions: readonly { readonly atUs: number; readonly action: ClusterAction }[];
  /** The times at which either direction of a link was cut or restored, keyed by link, such as `1–2`. */
  readonly changes: ReadonlyMap<string, ReadonlySet<number>>;
  readonly world: World;
}

export function observeRunContinuation({ spec, world }: RunMoment, forUs: number): ObservedRunContinuation {
  const run = openClusterRun(spec, world);
  const leaderPeriods = new Map<string, ObservedLeaderPeriod>();
  const candidates = new Map<number, number[]>();
  const actions: ObservedRunContinuation['actions'][number][] = [];
  const changes = new Map<string, Set<number>>();
  let { links } = world;
  const recordLeaders = (action: ClusterAction | null): void => {
    const servers = listRaftServerStates(run);
    const leaders = listRunningLeaders(run);
    for (const { id, role, currentTerm } of servers) {
      const known = candidates.get(currentTerm) ?? [];
      if (role === 'candidate' && !known.includes(id)) candidates.set(currentTerm, [...known, id]);
    }
    const names = leaders.map(({ id, currentTerm }) => `${id} ${currentTerm}`);
    for (const [name, period] of leaderPeriods) {
      if (period.untilUs < Infinity || names.includes(name)) continue;
      const deposedBy = candidates.get(servers[period.server.id - 1]?.currentTerm ?? 0) ?? [];
      Object.assign(period, { untilUs: run.nowUs, deposedBy, isEndedByAction: action !== null });
    }
    for (const [place, server] of leaders.entries()) {
      const fresh = {
        fromUs: run.nowUs,
        untilUs: Infinity,
        followers: [server.id],
        deposedBy: [],
        isEndedByAction: false,
      };
      leaderPeriods.set(names[place] ?? '', { ...(leaderPeriods.get(names[place] ?? '') ?? fresh), server });
    }
  };
  recordLeaders(null);
  while (run.advance(world.nowUs + forUs)) {
    const { action, envelope, atUs, address } = run.record;
    recordLeaders(action);
    if (envelope?.message.type === 'AppendEntriesResponse' && envelope.message.success && address === envelope.to) {
      leaderPeriods.get(`${envelope.to} ${envelope.message.term}`)?.followers.push(envelope.from);
    }
    if (action === null) continue;
    actions.push({ atUs, action });
    for (const name of listChangedLinks(run, links))
      changes.set(name, (changes.get(name) ?? new Set<number>()).add(atUs));
    links = run.links;
  }
  return { leaderPeriods: [...leaderPeriods.values()], actions, changes, world: run.world() };
}

function listChangedLinks({ links, hosts }: ClusterRun, before: World['links']): string[] {
  return links.flatMap(({ cut }, place) => {
    const ends = [Math.floor(place / hosts.length) + 1, (place % hosts.length) + 1].sort((a, b) => a - b);
    return cut === before[place]?.cut ? [] : [ends.join('–')];
  });
}

/**
 * Returns when, and by which leader, entries created after this moment are committed. A client with healthy links sends
 * a command to every leader ten times per election timeout.
 */
export function probeForNewCommits(
  moment: RunMoment,
  forUs: number,
): { readonly atUs: number; readonly server: number }[] {
  const { spec, world } = moment;
  const run = openClusterRun(spec, world);
  const client = CLIENT_ADDRESS_BASE + 1;
  const isOld = (index: number, term?: number) =>
    listRaftServerStates(world).some(({ log }) => log.termAt(index) === term);
  const commits: { atUs: number; server: number }[] = [];
  let askAtUs = world.nowUs;
  while (run.advance(world.nowUs + forUs)) {
    const { before, after, atUs } = run.record;
    if (before?.state.kind === 'server' && after?.state.kind === 'server') {
      const { id, role, commitIndex, log } = after.state.raft;
      const grows = role === 'leader' && commitIndex > before.state.raft.commitIndex;
      if (grows && !isOld(commitIndex, log.termAt(commitIndex))) commits.push({ atUs, server: id });
    }
    if (atUs < askAtUs || run.nextAction() !== null) continue;
    askAtUs = atUs + electionTimeoutsToUs(moment, 0.1);
    for (const { id: server } of listRunningLeaders(run)) {
      for (const [from, to] of [
        [client, server],
        [server, client],
      ] as const) {
        runActionNow(run, { do: 'heal', from, to });
        runActionNow(run, { do: 'setLink', from, to, change: { lossPpm: 0 } });
      }
      runActionNow(run, {
        do: 'tell',
        address: client,
        order: { operation: { kind: 'set', key: 'probe', value: 1 }, server },
      });
    }
  }
  return commits;
}
