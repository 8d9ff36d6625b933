import type { Job } from '#base/job.ts';
import type { ClientMember, FinishedOperation } from '#engine/cluster/types.ts';
import { listClients } from '#engine/safety/history.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Operation } from '#raft/command.ts';
import type { Scenario } from '#scenario/types.ts';
import { createVariant, type Variant } from '#timeline/editing/variant.ts';
import { simulateAhead } from '#timeline/playback/look-ahead.ts';
import { StepMark } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Follows a command whose reply is lost through two what-ifs: the client retries, and then the leader notices. */

/** The lost confirmation of a client's latest command. */
export interface LostReply {
  readonly step: number;
  readonly client: Address;
  readonly request: number;
  readonly operation: Operation;
  /** The entry with which the command has run. */
  readonly index: number;
}

function findClient(timeline: Timeline, step: number, client: Address): ClientMember | undefined {
  return listClients(timeline.worldAt(step).hosts).find(({ address }) => address === client);
}

function findFinished(client: ClientMember | undefined, request: number): FinishedOperation | undefined {
  const latest = client?.finished.get(client.finished.length - 1);
  return latest?.request === request ? latest : undefined;
}

/** Returns null if there is none up to `step`. Running a read twice does no harm, so reads do not count. */
export function findLostReply(timeline: Timeline, step: number): LostReply | null {
  for (const client of listClients(timeline.worldAt(step).hosts)) {
    const { address, requestCount: request } = client;
    const finished = findFinished(client, request);
    const call = finished ?? client.pending.get(request);
    if (call === undefined || call.operation.kind === 'get') continue;

    for (let each = call.startedStep; each <= (finished?.finishedStep ?? step); each++) {
      const index = findLostIndex(timeline, each, address, request);
      if (index !== null) return { step: each, client: address, request, operation: call.operation, index };
    }
  }
  return null;
}

function findLostIndex(timeline: Timeline, step: number, client: Address, request: number): number | null {
  if ((timeline.index.marks(step) & (StepMark.lost | StepMark.action)) === 0) return null;

  for (const { fact } of timeline.eventsOf(step)) {
    if (fact.type !== 'MessageLost' || fact.envelope.to !== client) continue;
    const { message } = fact.envelope;
    if (message.type === 'ClientResponse' && message.request === request && message.status === 'ok')
      return message.index;
  }
  return null;
}

/** Returns the entry that the reply to a retry names, or null until there is such a reply. */
export function findRetriedIndex(timeline: Timeline, step: number, lost: LostReply): number | null {
  const finished = findFinished(findClient(timeline, step, lost.client), lost.request);
  return finished?.outcome === 'ok' && finished.retries > 0 ? finished.index : null;
}

/** `retry`: the client tries again, and the command runs twice. `scanLog`: the leader finds it in its log, and it runs once. */
export type Remedy = 'retry' | 'scanLog';

const SWITCHES = { retry: { clientRetries: 1 }, scanLog: { sessions: 'scanLog' } } as const;

export interface RetryRun {
  readonly variant: Variant;
  /** The step in which the client sends its command again. */
  readonly retryStep: number;
  /** The step in which it gets the reply. */
  readonly replyStep: number;
}

/**
 * The latest step of a lost reply for which a retry is offered. The runs are compared event by event, in the
 * background.
 */
const MAX_COMPARED_STEPS = 10_000;
const STEPS_PER_BATCH = 100;

/**
 * Replays the run from its start with the remedy's setting. Returns null if anything before the retry would change, or if
 * the retry would not show what the remedy is about.
 */
export function* tryRemedy(
  scenario: Scenario,
  timeline: Timeline,
  lost: LostReply,
  remedy: Remedy,
): Job<RetryRun | null> {
  if (lost.step > MAX_COMPARED_STEPS) return null;
  const variant = createVariant(scenario, timeline, (each) => ({
    ...each,
    raft: { ...each.raft, ...SWITCHES[remedy] },
  }));
  if (!variant.ok) return null;

  const changed = variant.value.timeline;
  const steps = yield* playUntilReply(changed, lost, timeline.index.atUs(lost.step));
  const index = steps && findRetriedIndex(changed, steps.replyStep, lost);
  const runsTwice = index !== lost.index;
  if (steps === null || index === null || runsTwice !== (remedy === 'retry')) return null;

  const { run } = simulateAhead(timeline, changed.index.atUs(steps.retryStep));
  return (yield* haveSameEvents(run, changed, steps.retryStep - 1)) ? { variant: variant.value, ...steps } : null;
}

/** Returns null unless the client retries, and its command ends within two of its timeouts from the loss. */
function* playUntilReply(run: Timeline, lost: LostReply, lostUs: number): Job<Omit<RetryRun, 'variant'> | null> {
  while (run.extendTo({ steps: lost.step, maxSteps: STEPS_PER_BATCH }) > 0) yield;

  const limit = { atUs: lostUs + 2 * run.spec.clientTimeoutUs, steps: 2 * MAX_COMPARED_STEPS };
  let retryStep: number | null = null;
  for (let step = lost.step + 1; step <= run.steps || run.extendTo({ ...limit, maxSteps: 1 }) === 1; step++) {
    if (run.index.server(step) !== lost.client) continue;

    const call = findClient(run, step, lost.client)?.pending.get(lost.request);
    if (call === undefined) return retryStep === null ? null : { retryStep, replyStep: step };
    if (call.retries > 0) retryStep ??= step;
    yield;
  }
  return null;
}

function* haveSameEvents(a: Timeline, b: Timeline, lastStep: number): Job<boolean> {
  const describe = (run: Timeline, from: number, to: number): string => {
    const parts: string[] = [];
    run.visitEvents(from, to, (step, events) => {
      parts.push(`${run.index.atUs(step)} ${events.map(({ server, fact }) => `${server} ${fact.type}`).join()}`);
    });
    return parts.join();
  };

  for (let from = 1; from <= lastStep; from += STEPS_PER_BATCH) {
    const to = Math.min(lastStep, from + STEPS_PER_BATCH - 1);
    if (describe(a, from, to) !== describe(b, from, to)) return false;
    yield;
  }
  return true;
}
