import type {
  ClusterAction,
  ClusterEnvelope,
  ClusterHost,
  ClusterRun,
  Fact,
  FinishedOperation,
  WireMessage,
  World,
} from '#engine/cluster/types.ts';
import type { Server } from '#raft/server.ts';

/** One step of a run. `hosts` and `links` are those after it. */
export interface Step extends Pick<World, 'hosts' | 'links'> {
  readonly number: number;
  readonly atUs: number;
  readonly action: ClusterAction | null;
  readonly facts: readonly Fact[];
  /** The host that takes the step, if one does. */
  readonly before: ClusterHost | null;
  readonly after: ClusterHost | null;
  /** The same, if it is a server. */
  readonly was: Server | null;
  readonly is: Server | null;
  readonly received: ClusterEnvelope | null;
  /** What the host sends, or holds back for its disk. */
  readonly sent: readonly { readonly to: number; readonly message: WireMessage }[];
}

export interface ServerStep extends Step {
  readonly was: Server;
  readonly is: Server;
}

export const isServerStep = (step: Step): step is ServerStep => step.was !== null && step.is !== null;

const getServer = (host: ClusterHost | null): Server | null => (host?.state.kind === 'server' ? host.state.raft : null);

const listHeldBack = (host: ClusterHost | null) => host?.writes.flatMap(({ sends }) => sends) ?? [];

/** Copies the last step of a run that explains its steps. */
export function readStep({ record, events, hosts, links }: ClusterRun): Step {
  const { step: number, atUs, action, before, after } = record;
  const facts = events.map(({ fact }) => fact);
  const received = facts.find((fact) => fact.type === 'MessageReceived')?.envelope ?? null;
  const earlier = listHeldBack(before);
  const sent = [...record.sent, ...listHeldBack(after).filter((send) => !earlier.includes(send))];
  const [was, is] = [getServer(before), getServer(after)];
  return { number, atUs, action, facts, before, after, was, is, received, sent, hosts: [...hosts], links };
}

export const wins = ({ was, is }: ServerStep): boolean => was.role !== 'leader' && is.role === 'leader';

/** Returns the operations that end for a client in this step. */
export function listEndedOperations({ before, after }: Step): FinishedOperation[] {
  if (before?.state.kind !== 'client' || after?.state.kind !== 'client') return [];
  return after.state.finished.toArray().slice(before.state.finished.length);
}
