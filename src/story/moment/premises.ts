import type { RunStop } from '#analysis/questions/answer.ts';
import type { HiddenValues } from '#analysis/questions/hidden-values.ts';
import { groupBy } from '#base/arrays.ts';
import { isLinkCut } from '#engine/simulation/links.ts';
import type { Configuration, ServerId } from '#raft/configuration.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';
import { findPartition } from '../network.ts';

/** The faults and members on which a question rests. All lists are empty for a healthy cluster in which all vote. */
export interface Premises {
  readonly crashed: readonly ServerId[];
  readonly neverStarted: readonly ServerId[];
  readonly paused: readonly ServerId[];
  readonly partition: readonly (readonly ServerId[])[];
  /** The cuts, if they form no partition. */
  readonly cuts: readonly { readonly from: ServerId; readonly to: readonly ServerId[] }[];
  /** Each configuration, with the servers that use it. */
  readonly members: readonly { readonly servers: readonly ServerId[]; readonly configuration: Configuration }[];
}

export function findPremises(view: ClusterView, hidden: HiddenValues): Premises {
  const { serverIds } = view;
  const down = serverIds.filter((id) => view.host(id)?.up === false);
  const groups = findPartition(view.world);
  const cuts = serverIds
    .map((from) => ({ from, to: serverIds.filter((to) => to !== from && isLinkCut(view.world, from, to)) }))
    .filter(({ to }) => to.length > 0);

  return {
    crashed: down.filter((id) => view.wasStarted(id)),
    neverStarted: down.filter((id) => !view.wasStarted(id)),
    paused: serverIds.filter((id) => view.host(id)?.up === true && !view.isRunning(id)),
    partition: groups !== null && groups.length > 1 ? groups : [],
    cuts: groups === null ? cuts : [],
    members: listMembers(view, hidden),
  };
}

function listMembers(view: ClusterView, hidden: HiddenValues): Premises['members'] {
  // A configuration is an entry, so it would give a hidden log away.
  const known = view.serverIds
    .filter((id) => !hidden.log.includes(id))
    .flatMap((id) => view.server(id) ?? [])
    .map((server) => ({ id: server.id, configuration: view.configurationOf(server) }))
    .filter(({ configuration }) => configuration.voters.length > 0);

  const doAllVote = ({ voters, old }: Configuration): boolean =>
    old === null && voters.length === view.serverIds.length;
  if (known.every(({ configuration }) => doAllVote(configuration))) return [];

  const groups = groupBy(known, ({ configuration: { voters, old, learners } }) => [voters, old, learners].join('|'));
  return groups.map((group) => ({ servers: group.map(({ id }) => id), configuration: group[0].configuration }));
}

/** Lists the servers that act as leaders, unless the question is about that. */
export function listShownLeaders(view: ClusterView, hidden: HiddenValues): ServerId[] {
  if (hidden.role.length > 0) return [];
  return view.serverIds.filter((id) => view.host(id)?.up === true && view.server(id)?.role === 'leader');
}

/** Equal logs decide nothing, unless the stop points at entries, or is a script's and so has no text that tells of them. */
export function areLogsPremise(view: ClusterView, { parts, focus }: RunStop): boolean {
  const logs = view.serverIds.flatMap((id) => view.server(id)?.log ?? []);
  if (logs.every(({ lastIndex }) => lastIndex === 0)) return false;

  const ends = new Set(logs.map(({ lastIndex, lastTerm }) => `${lastIndex} ${lastTerm}`));
  return ends.size > 1 || parts !== undefined || focus?.entries !== undefined;
}
