import { weakMemoize } from '#base/memoize.ts';
import { isServerHost } from '#engine/cluster/hosts.ts';
import type { ClientSession } from '#engine/cluster/sessions.ts';
import type { ClusterRun, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { StepMark } from '../step-index.ts';
import type { Timeline } from '../timeline.ts';

/** A state machine keeps neither the client of a session, nor what it has skipped or forgotten. The trace has that. */

interface Occurrence {
  readonly step: number;
  readonly address: Address;
  /** A restarted server applies its log again, so only the events of its current life count. */
  readonly life: number;
}

export interface SkippedEntry extends Occurrence {
  readonly index: number;
  /** The entry that ran the same command. Null if the entry was skipped because its session or answer had expired. */
  readonly originalIndex: number | null;
}

interface ExpiredSession extends Occurrence {
  readonly id: number;
  /** The session as it was. Undefined if the same step also opened or used it. */
  readonly session: ClientSession | undefined;
}

export interface SessionHistory {
  /** The client of each session, where it is known. */
  readonly clients: ReadonlyMap<number, Address>;
  readonly skipped: readonly SkippedEntry[];
  readonly expired: readonly ExpiredSession[];
}

interface Block {
  lastStep: number;
  isIdle: boolean;
  readonly opened: { readonly step: number; readonly id: number; readonly client: Address }[];
  readonly skipped: SkippedEntry[];
  readonly expired: ExpiredSession[];
}

const BLOCK_STEPS = 1024;
/** The history is read during a render, so it covers only this many of the latest blocks that are not idle. */
const MAX_BLOCKS = 8;

const getBlocks = weakMemoize((_: Timeline) => new Map<number, Block>());

function recordStep(block: Block, { record, events }: ClusterRun): undefined {
  const { step, before, after, envelope } = record;
  if (!isServerHost(before) || after === null) return;
  const where = { step, address: after.address, life: after.life };
  const used = new Set<number | undefined>();

  for (const { fact } of events) {
    if (fact.type === 'CopyFiltered' && fact.decision.rule === 'duplicateCommandRule') {
      block.skipped.push({ ...where, index: fact.index, originalIndex: fact.decision.values.copyAt });
    } else if (fact.type === 'CommandExpired') {
      block.skipped.push({ ...where, index: fact.index, originalIndex: null });
    } else if (fact.type === 'Applied') {
      if (fact.command.kind === 'client') used.add(fact.command.stamp?.session);
      if (fact.command.kind === 'keepAlive') used.add(fact.command.session);
      if (fact.command.kind !== 'register') continue;

      // A single server applies the entry in the step in which it is asked.
      const asker = envelope?.message.type === 'RegisterClientRequest' ? envelope.from : undefined;
      const request = before.state.requests.find(({ index, term }) => index === fact.index && term === fact.term);
      const client = request?.tag.client ?? asker;
      if (client !== undefined) block.opened.push({ step, id: fact.index, client });
    } else if (fact.type === 'SessionExpired') {
      const session = used.has(fact.session) ? undefined : before.state.machine.sessions.get(fact.session);
      block.expired.push({ ...where, id: fact.session, session });
    }
  }
}

/** Idle heartbeats apply nothing, so a block that has only those is not replayed. */
function extendBlock(timeline: Timeline, block: Block, lastStep: number): void {
  const isBusy = (step: number): boolean => (timeline.index.marks(step) & StepMark.heartbeat) === 0;
  let firstBusy = block.lastStep + 1;
  while (firstBusy <= lastStep && !isBusy(firstBusy)) firstBusy++;

  if (firstBusy <= lastStep) block.isIdle = false;
  timeline.visitRuns(firstBusy, lastStep, (run) => (isBusy(run.step) ? recordStep(block, run) : undefined), isBusy);
  block.lastStep = lastStep;
}

function listBlocks(timeline: Timeline, step: number): Block[] {
  const cache = getBlocks(timeline);
  const blocks: Block[] = [];
  for (let first = step - (step % BLOCK_STEPS); first >= 0 && blocks.length < MAX_BLOCKS; first -= BLOCK_STEPS) {
    const block = cache.get(first) ?? { lastStep: first - 1, isIdle: true, opened: [], skipped: [], expired: [] };
    cache.set(first, block);

    const lastStep = Math.min(step, first + BLOCK_STEPS - 1);
    if (block.lastStep < lastStep) extendBlock(timeline, block, lastStep);
    if (!block.isIdle) blocks.unshift(block);
  }
  return blocks;
}

/** Returns the part of the history that the state alone tells: each client's latest session. */
export function readSessionOwners({ hosts }: World): SessionHistory {
  const clients = new Map<number, Address>();
  for (const { address, state } of hosts) if (state.kind === 'client') clients.set(state.session, address);
  return { clients, skipped: [], expired: [] };
}

/** Returns what the running servers have skipped and forgotten up to a step, oldest first. */
export function findSessionHistory(timeline: Timeline, step: number): SessionHistory {
  const world = timeline.worldAt(step);
  const blocks = listBlocks(timeline, step);
  const isRemembered = (event: Occurrence): boolean =>
    event.step <= step &&
    world.hosts.some(({ address, up, life }) => address === event.address && up && life === event.life);

  const clients = new Map(readSessionOwners(world).clients);
  for (const opening of blocks.flatMap(({ opened }) => opened))
    if (opening.step <= step) clients.set(opening.id, opening.client);

  return {
    clients,
    skipped: blocks.flatMap(({ skipped }) => skipped).filter(isRemembered),
    expired: blocks.flatMap(({ expired }) => expired).filter(isRemembered),
  };
}
