import type { Work } from '../../base/work.ts';
import type { ServerId } from '../../raft/configuration.ts';
import type { ScriptDriver } from '../driver/driver.ts';
import type { PlannedInstruction } from '../driver/instructions.ts';
import { getFate } from '../driver/message-fates.ts';
import { tryPlaying } from './serialize.ts';

/** Rewrites instructions as a person would write them. A rewrite is kept only if it leaves every server in the same state. */

/** Says in one instruction what neighbours do together, such as an append and its copies. */
export function* mergeInstructions(
  instructions: readonly PlannedInstruction[],
  start: ScriptDriver,
): Work<PlannedInstruction[]> {
  // An append can be merged with its copies only once they are one instruction.
  return yield* mergeNeighbours(yield* mergeNeighbours(instructions, start), start);
}

/** Leaves out the terms, voters and recipients that a line would choose by itself. */
export function* omitDefaults(
  instructions: readonly PlannedInstruction[],
  start: ScriptDriver,
): Work<readonly PlannedInstruction[]> {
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
): Work<PlannedInstruction[]> {
  const result: PlannedInstruction[] = [];
  let beforeLast = start;
  let driver = start;

  for (const instruction of instructions) {
    const after = tryPlaying(driver, [instruction]);
    if (after === null) return [...instructions];

    const last = result.at(-1);
    const isSeparate = last === undefined || leavesMessage(last) || leavesMessage(instruction);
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

/** Such an instruction stays as it is, because a later one delivers its message. */
function leavesMessage(instruction: PlannedInstruction): boolean {
  const fate = getFate(instruction);
  return fate !== null && fate !== 'replyLost';
}

/** Returns one instruction that may do the work of two. */
function combine(instruction: PlannedInstruction, next: PlannedInstruction): PlannedInstruction | null {
  if (instruction.kind === 'campaign' && next.kind === 'vote' && next.other === instruction.server)
    return { kind: 'elect', server: instruction.server, others: [next.server], term: instruction.term };
  if (!('server' in instruction && 'server' in next) || instruction.server !== next.server) return null;

  if (instruction.kind === 'heartbeat' && next.kind === 'heartbeat')
    return { ...next, others: unite(instruction.others, next.others) };
  if (next.kind !== 'replicate') return null;
  if (instruction.kind === 'replicate') return { ...next, others: unite(instruction.others, next.others) };

  // `commits` appends only a write. It takes a word such as `shl` for an existing entry.
  const isWrite = next.entries.every((entry) => entry.by === 'command' && entry.operation.kind === 'set');
  const isSameCommand =
    'entries' in instruction && JSON.stringify(instruction.entries) === JSON.stringify(next.entries);
  if (!isSameCommand || !isWrite) return null;
  const others = instruction.kind === 'commit' ? unite(instruction.others, next.others) : next.others;
  return { kind: 'commit', server: next.server, entries: next.entries, others, appends: 'unknown' };
}

function omitTerm(instruction: PlannedInstruction): PlannedInstruction | null {
  return (instruction.kind === 'elect' || instruction.kind === 'campaign') && instruction.term !== null
    ? { ...instruction, term: null }
    : null;
}

function omitOthers(instruction: PlannedInstruction): PlannedInstruction | null {
  return instruction.kind === 'elect' || instruction.kind === 'commit' ? { ...instruction, others: [] } : null;
}
