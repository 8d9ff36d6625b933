import {
  type ClientMember,
  type ClusterAction,
  type FinishedOperation,
  isClientOrder,
  type World,
} from '#engine/cluster/types.ts';
import { getActionPlan, listTakenActionsUnexpanded } from '#engine/simulation/plan.ts';
import { LONG_WAIT_US, listEndingsSince } from './service.ts';
import type { TrialStartState } from './trial-start.ts';

/** Finds the commands that clients do not get through. A probe would miss what goes wrong only for them. */

type SentCommand = Pick<FinishedOperation, 'operation' | 'startedAtUs'>;

export function listWaitingCommands({ pending, queued }: ClientMember): SentCommand[] {
  return [...pending, ...queued.map(({ order: { operation }, startedAtUs }) => ({ operation, startedAtUs }))];
}

/** Commands of one kind, none of which has succeeded since `sinceUs`. */
export interface UnservedCommands {
  /** The action that sent the latest one. */
  readonly action: ClusterAction;
  readonly sinceUs: number;
  readonly count: number;
  readonly isWaiting: boolean;
}

/** Commands of one kind come from one client, go to one server, and are all writes or all reads of one mode. */
export function getCommandKind(action: ClusterAction): string | null {
  if (action.do !== 'tell' || !isClientOrder(action.order)) return null;
  const { operation, server, read } = action.order;
  return JSON.stringify([action.address, operation.kind === 'get', server, read]);
}

/** A client that has gone on to other commands has given up a kind, unless that has failed this often in a row. */
const MIN_FAILURES_IN_A_ROW = 2;

/** Lists the kinds of commands whose latest ones have failed since `earliestUs`, or have been waiting for long. */
export function listUnservedCommands({ spec, world }: TrialStartState, earliestUs: number): UnservedCommands[] {
  // A client keeps the operation object of its order, which thus identifies the action.
  const senders = new Map(
    listTakenActionsUnexpanded(getActionPlan(spec.actions), world.actionsDone).flatMap(({ action }) =>
      action.do === 'tell' && isClientOrder(action.order) ? [[action.order.operation, action] as const] : [],
    ),
  );

  return world.hosts.flatMap((host) => {
    const streaks = new Map<string | null, UnservedCommands>();
    const served = new Set<string | null>();
    const commands = listJudgedCommands(host, earliestUs, world.nowUs);
    for (const { operation, startedAtUs: sinceUs, outcome } of commands) {
      const action = senders.get(operation);
      if (action === undefined) continue;
      const kind = getCommandKind(action);
      if (outcome === 'ok') served.add(kind);
      if (served.has(kind)) continue;
      const later = streaks.get(kind) ?? { action, count: 0, isWaiting: false };
      streaks.set(kind, { ...later, sinceUs, count: later.count + 1, isWaiting: later.isWaiting || outcome === null });
    }

    const latest = commands[0] && senders.get(commands[0].operation);
    return [...streaks.values()].filter(
      ({ action, count, isWaiting }) => action === latest || isWaiting || count >= MIN_FAILURES_IN_A_ROW,
    );
  });
}

/** Lists the commands that have ended or are overdue, the latest first. An overdue one has no outcome. */
function listJudgedCommands(
  host: World['hosts'][number],
  earliestUs: number,
  nowUs: number,
): (SentCommand & { readonly outcome: FinishedOperation['outcome'] | null })[] {
  if (host.state.kind !== 'client') return [];
  return [
    ...listEndingsSince([host], earliestUs).map(({ ending }) => ending),
    ...listWaitingCommands(host.state)
      .filter(({ startedAtUs }) => nowUs - startedAtUs > LONG_WAIT_US)
      .map((command) => ({ ...command, outcome: null })),
  ].sort((a, b) => b.startedAtUs - a.startedAtUs);
}
