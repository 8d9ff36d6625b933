import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { findFault, getFate } from '#analysis/questions/message-fates.ts';
import type { Job } from '#base/job.ts';
import { listClients } from '#engine/safety/history.ts';
import type { ScriptDriver } from '#languages/driver/model/driver.ts';
import type { ServerId } from '#raft/configuration.ts';
import { tryPlaying } from './serialize.ts';

/** Rewrites instructions as a person would write them. A rewrite is kept only if it leaves every server in the same state. */

/** Says in one instruction what neighbours do together, such as an append and its copies. The `required` ones stay. */
export function* mergeInstructions(
  instructions: readonly PlannedInstruction[],
  start: ScriptDriver,
  required: ReadonlySet<PlannedInstruction> = new Set(),
): Job<PlannedInstruction[]> {
  // An append can be merged with its copies only once they are one instruction.
  return yield* mergeNeighbours(yield* mergeNeighbours(instructions, start, required), start, required);
}

/** Leaves out the terms, voters and recipients that a line would choose by itself. */
export function* omitDefaults(
  instructions: readonly PlannedInstruction[],
  start: ScriptDriver,
): Job<readonly PlannedInstruction[]> {
  const tidied: PlannedInstruction[] = [];
  let before = start;
  for (const exact of instructions) {
    const after = tryPlaying(before, [exact]);
    if (after === null) return instructions;

    let instruction = exact;
    for (const omit of [omitTerm, omitOthers]) {
      const plainer = omit(instruction);
      if (plainer !== null && summarize(tryPlaying(before, [plainer])) === summarize(after)) instruction = plainer;
    }
    tidied.push(instruction);
    before = after;
    yield;
  }
  return tidied;
}

function* mergeNeighbours(
  instructions: readonly PlannedInstruction[],
  start: ScriptDriver,
  required: ReadonlySet<PlannedInstruction>,
): Job<PlannedInstruction[]> {
  const result: PlannedInstruction[] = [];
  let beforeLast = start;
  let driver = start;
  // A later line delivers a delayed request.
  const mustStay = (instruction: PlannedInstruction): boolean =>
    required.has(instruction) || getFate(instruction) === 'delayed';

  for (const instruction of instructions) {
    const after = tryPlaying(driver, [instruction]);
    if (after === null) return [...instructions];

    const last = result.at(-1);
    const isSeparate = last === undefined || mustStay(last) || mustStay(instruction);
    const merged = isSeparate ? null : combine(last, instruction);
    const afterMerged = merged && tryPlaying(beforeLast, [merged]);
    if (merged !== null && afterMerged !== null && summarize(afterMerged) === summarize(after)) {
      result[result.length - 1] = merged;
      driver = afterMerged;
    } else {
      result.push(instruction);
      beforeLast = driver;
      driver = after;
    }
    yield;
  }
  return result;
}

/** What a follower knows to be committed is left out, because that depends on the order of the copies. */
function summarize(driver: ScriptDriver | null): string | undefined {
  if (driver === null) return undefined;

  const servers = driver.servers.map((id) => {
    const { role, currentTerm, votedFor, commitIndex, log } = driver.state(id);
    const committed = role === 'leader' ? commitIndex : null;
    return [driver.isRunning(id), role, currentTerm, votedFor, committed, log.lastIndex, log.lastTerm];
  });
  const answerCounts = listClients(driver.run.hosts).map(({ finished }) => finished.length);
  return JSON.stringify([servers, driver.delayed.length, answerCounts]);
}

function unite(a: readonly ServerId[], b: readonly ServerId[]): ServerId[] {
  return [...new Set([...a, ...b])].sort((left, right) => left - right);
}

/** Whether one modifier can stand for both. One about the client's reply says nothing about the followers. */
function haveCompatibleFates(instruction: PlannedInstruction, next: PlannedInstruction): boolean {
  const fates = [getFate(instruction), getFate(next)];
  if (fates[0] === fates[1]) return true;
  return fates.includes(null) && fates.some((fate) => findFault(fate, 'clientReply') !== null);
}

/** Returns one instruction that may do the work of two. */
function combine(instruction: PlannedInstruction, next: PlannedInstruction): PlannedInstruction | null {
  if (instruction.kind === 'campaign' && next.kind === 'vote' && next.other === instruction.server)
    return { kind: 'elect', server: instruction.server, others: [next.server], term: instruction.term };
  if (!('server' in instruction && 'server' in next) || instruction.server !== next.server) return null;
  if (!haveCompatibleFates(instruction, next)) return null;

  const fate = getFate(next) ?? getFate(instruction);
  if (instruction.kind === 'heartbeat' && next.kind === 'heartbeat')
    return { ...next, fate, others: unite(instruction.others, next.others) };
  if (next.kind !== 'replicate') return null;
  if (instruction.kind === 'replicate') return { ...next, fate, others: unite(instruction.others, next.others) };

  // `commits` appends only a write. It takes a word such as `shl` for an existing entry.
  const isWrite = next.entries.every((entry) => entry.by === 'command' && entry.operation.kind === 'set');
  const isSameCommand =
    'entries' in instruction && JSON.stringify(instruction.entries) === JSON.stringify(next.entries);
  if (!isSameCommand || !isWrite) return null;
  const others = instruction.kind === 'commit' ? unite(instruction.others, next.others) : next.others;
  return { kind: 'commit', server: next.server, entries: next.entries, others, fate, appends: 'unknown' };
}

function omitTerm(instruction: PlannedInstruction): PlannedInstruction | null {
  return (instruction.kind === 'elect' || instruction.kind === 'campaign') && instruction.term !== null
    ? { ...instruction, term: null }
    : null;
}

function omitOthers(instruction: PlannedInstruction): PlannedInstruction | null {
  return instruction.kind === 'elect' || instruction.kind === 'commit' ? { ...instruction, others: [] } : null;
}
