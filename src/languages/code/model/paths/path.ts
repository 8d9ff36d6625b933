import { createWeakCache } from '#base/memoize.ts';
import { type ClusterOrder, type ClusterSpec, isClientOrder } from '#engine/cluster/types.ts';
import type { RaftConfig } from '#raft/switches.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { PathRecorder, Visit } from '../language/interpreter.ts';
import { CodeError } from '../language/problems.ts';
import { getListing, type Listing } from '../listing.ts';
import { findDisagreement } from '../runtime/agreement.ts';
import { findDiskChange } from '../runtime/disk.ts';
import { type HandlerCall, toHandlerCall } from '../runtime/messages.ts';
import { ServerEnvironment } from '../runtime/server-environment.ts';
import { stepProgram } from '../runtime/step.ts';
import { createOverride } from './overrides.ts';
import { type HandledInput, replayInputs } from './replay.ts';

/** The way that one input took through its handler. */
export interface HandlerPath {
  readonly handled: HandledInput;
  readonly visit: Visit;
  readonly visitedIds: ReadonlySet<string>;
}

/** An input runs a second handler if reads wait, or if it makes a snapshot due. */
type InputPath = Pick<PathRecorder, 'visits' | 'visitedIds'>;

/** Why an event of a server has no path. */
export type NoPath =
  /** The user edited the server, or overrode a decision. */
  | { readonly reason: 'byHand' }
  /** The server got an order that belongs to this extension. */
  | { readonly reason: 'membership' | 'transfer' }
  /** Edited code ran no handler. */
  | { readonly reason: 'ignored' }
  /** The input belongs to an extension that the listing does not write out. */
  | { readonly reason: 'noHandler' }
  /** The path would lead through the line of a broken rule that has no diff. */
  | { readonly reason: 'unwrittenBug' }
  | { readonly reason: 'differs'; readonly subject: string };

/** The paths of an event's inputs, in order. Empty if no server handled any. */
export type EventPath = { readonly handlers: readonly HandlerPath[] } | NoPath;

/**
 * Whether a run's events can have paths through the code. A recording was made by another program, and a path would
 * give a hidden rule away.
 */
export function canHavePaths(spec: ClusterSpec): boolean {
  return spec.recorded === undefined && !isSmallProtocol(spec) && spec.secret !== true;
}

export function findPathAt(timeline: Timeline, step: number): EventPath {
  const [replayed] = replayInputs(timeline, step, step);
  return traceEvent(replayed?.[1] ?? []);
}

const cacheListing = createWeakCache<RaftConfig, Listing>();

export function traceEvent(inputs: readonly HandledInput[]): EventPath {
  const handlers: HandlerPath[] = [];

  for (const handled of inputs) {
    const { spec } = handled;
    const { config } = handled.context;
    const listing = cacheListing(config, [spec], () => getListing(config, spec));
    const path = traceInput(listing, handled);
    if (!('reason' in path))
      handlers.push(...path.visits.map((visit) => ({ handled, visit, visitedIds: path.visitedIds })));
    // Edited code need not handle the write that its first handler has caused.
    else if (path.reason !== 'ignored' || handlers.length === 0) return path;
  }
  return { handlers };
}

/** Runs the listing on the server's state before the input. Unless it is edited code, it must end as the engine did. */
export function traceInput(listing: Listing, handled: HandledInput): InputPath | NoPath {
  const call = toHandlerCall(handled);
  if (call === null && handled.input.type === 'OrderReceived') return explainOrder(handled.input.order);

  const recorder: PathRecorder = { visits: [], visitedIds: new Set(), override: createOverride(handled) };
  const { visits, visitedIds } = recorder;

  if (handled.spec.code === undefined) {
    if (call === null || !listing.handlers.has(call.name)) return { reason: 'noHandler' };

    const subject = compareWithEngine(listing, handled, call, recorder);
    const meetsUnwrittenBug = listing.unwrittenBugs.some(({ places }) => places.some((id) => visitedIds.has(id)));
    if (meetsUnwrittenBug) return { reason: 'unwrittenBug' };
    if (subject !== null) return { reason: 'differs', subject };
  } else {
    stepProgram(listing, handled, recorder);
  }

  return visits.length === 0 ? { reason: 'ignored' } : { visits, visitedIds };
}

function explainOrder(order: ClusterOrder): NoPath {
  const type = isClientOrder(order) ? null : order.type;
  if (type === 'ChangeConfiguration') return { reason: 'membership' };
  if (type === 'TransferLeadership') return { reason: 'transfer' };
  return { reason: 'byHand' };
}

/** Names the first thing in which the listing does not end as the engine did. Null if they agree. */
function compareWithEngine(
  listing: Listing,
  handled: HandledInput,
  call: HandlerCall,
  recorder: PathRecorder,
): string | null {
  const server = new ServerEnvironment(listing, handled);
  try {
    server.handle(call, recorder);

    const { sendsWaitForDisk } = handled.context.behaviour.service;
    if (server.written !== null && server.holdsMessages !== sendsWaitForDisk) return 'disk';
    return findDisagreement(server, findDiskChange(server, handled.before.raft), handled.outcome);
  } catch (error) {
    // The engine tolerates states in which a line fails, such as a commitIndex beyond the log.
    if (error instanceof CodeError) return 'error';
    throw error;
  }
}
