import type { Work } from '../../base/work.ts';
import type { ServerId } from '../../raft/configuration.ts';
import type { ScriptDriver } from '../driver/driver.ts';
import type { PlannedStep } from '../driver/steps.ts';
import { tryPlaying } from './serialize.ts';

/** Rewrites steps as a person would write them. A rewrite is kept only if it leaves every server in the same state. */

/** Says in one step what neighbours do together, such as an append and its copies. */
export function* mergeSteps(steps: readonly PlannedStep[], start: ScriptDriver): Work<PlannedStep[]> {
  // An append can be merged with its copies only once they are one step.
  return yield* mergeNeighbours(yield* mergeNeighbours(steps, start), start);
}

/** Leaves out the terms, voters and recipients that a line would choose by itself. */
export function* omitDefaults(steps: readonly PlannedStep[], start: ScriptDriver): Work<readonly PlannedStep[]> {
  const tidied: PlannedStep[] = [];
  let before = start;
  for (const exact of steps) {
    const after = tryPlaying(before, [exact]);
    if (after === null) return steps;

    let step = exact;
    for (const omit of [omitTerm, omitOthers]) {
      const plainer = omit(step);
      if (plainer !== null && summarize(tryPlaying(before, [plainer])) === summarize(after)) step = plainer;
    }
    tidied.push(step);
    before = after;
    yield;
  }
  return tidied;
}

function* mergeNeighbours(steps: readonly PlannedStep[], start: ScriptDriver): Work<PlannedStep[]> {
  const result: PlannedStep[] = [];
  let beforeLast = start;
  let driver = start;

  for (const step of steps) {
    const after = tryPlaying(driver, [step]);
    if (after === null) return [...steps];

    const last = result.at(-1);
    const merged = last === undefined ? null : combine(last, step);
    const afterMerged = merged && tryPlaying(beforeLast, [merged]);
    if (merged !== null && afterMerged !== null && summarize(afterMerged) === summarize(after)) {
      result[result.length - 1] = merged;
      driver = afterMerged;
    } else {
      result.push(step);
      beforeLast = driver;
      driver = after;
    }
    yield;
  }
  return result;
}

/** What a follower knows to be committed is left out, because that depends on the order of the copies. */
function summarize(driver: ScriptDriver | null): string | undefined {
  const servers = driver?.servers.map((id) => {
    const { role, currentTerm, votedFor, commitIndex, log } = driver.state(id);
    const committed = role === 'leader' ? commitIndex : null;
    return [driver.isRunning(id), role, currentTerm, votedFor, committed, log.lastIndex, log.lastTerm];
  });
  return servers && JSON.stringify([servers, driver?.delayed.length]);
}

function unite(a: readonly ServerId[], b: readonly ServerId[]): ServerId[] {
  return [...new Set([...a, ...b])].sort((left, right) => left - right);
}

/** Returns one step that may do the work of two. */
function combine(step: PlannedStep, next: PlannedStep): PlannedStep | null {
  if (step.kind === 'campaign' && next.kind === 'vote' && next.other === step.server)
    return { kind: 'elect', server: step.server, others: [next.server], term: step.term };
  if (!('server' in step && 'server' in next) || step.server !== next.server) return null;

  if (step.kind === 'heartbeat' && next.kind === 'heartbeat')
    return { ...next, others: unite(step.others, next.others) };
  if (next.kind !== 'replicate') return null;
  if (step.kind === 'replicate') return { ...next, others: unite(step.others, next.others) };

  // `commits` appends only a write. It takes a word such as `shl` for an existing entry.
  const isWrite = next.entries.every((entry) => entry.by === 'command' && entry.operation.kind === 'set');
  const isSameCommand = 'entries' in step && JSON.stringify(step.entries) === JSON.stringify(next.entries);
  if (!isSameCommand || !isWrite) return null;
  const others = step.kind === 'commit' ? unite(step.others, next.others) : next.others;
  return { kind: 'commit', server: next.server, entries: next.entries, others, appends: 'unknown' };
}

function omitTerm(step: PlannedStep): PlannedStep | null {
  return (step.kind === 'elect' || step.kind === 'campaign') && step.term !== null ? { ...step, term: null } : null;
}

function omitOthers(step: PlannedStep): PlannedStep | null {
  return step.kind === 'elect' || step.kind === 'commit' ? { ...step, others: [] } : null;
}
