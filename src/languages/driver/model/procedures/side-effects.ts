import type { Instruction } from '#analysis/questions/instructions.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { ScriptDriver } from '../driver.ts';
import type { KnownEntry } from '../entries.ts';
import { InstructionError } from '../instruction-error.ts';
import { Refusal, type Remark } from '../remarks.ts';
import { commitEntry, findRequiredOwnIndex } from './commands.ts';

/** Says what a successful trial did beyond its instruction, because no picture shows a trial. */
export function explainSideEffects(before: ScriptDriver, after: ScriptDriver, instruction: Instruction): Remark[] {
  switch (instruction.kind) {
    case 'commit': {
      const ownEntry = explainRequiredOwnEntry(before, instruction);
      return ownEntry.length > 0 ? ownEntry : explainEarlierCommits(before, after, instruction);
    }
    case 'replicate':
      return [...explainEarlierCopies(before, after, instruction), ...explainDeletions(after)];
    case 'elect':
      return explainRepeatedElection(after, instruction);
    default:
      return [];
  }
}

/** A leader can append a configuration without a majority. Says so if the one that a trial ended with has none. */
export function explainUncommittableChange(trial: ScriptDriver, server: ServerId): Remark[] {
  const leader = server === LEADER_PLACEHOLDER ? findCurrentLeader(trial.run)?.raft : trial.serverAt(server);
  const entry = trial.entries.lastMentioned;
  if (leader?.role !== 'leader' || entry === null || entry.index <= leader.commitIndex) return [];

  try {
    commitEntry(trial.copy(), leader.id, [], entry);
    return [];
  } catch (error) {
    if (error instanceof Refusal) return [{ key: 'changeStaysUncommitted' }, ...error.remarks];
    // The commit is no part of the line, so a limit that it reaches must not fail the script.
    if (error instanceof InstructionError) return [];
    throw error;
  }
}

/** Lists the entries in the acting server's log that the instruction names. */
function listNamedEntries(
  driver: ScriptDriver,
  { server, entries }: Instruction<'commit' | 'replicate'>,
): KnownEntry[] {
  const { log } = driver.state(server);
  return entries
    .flatMap((reference) => driver.entries.list(reference))
    .filter((entry) => driver.entries.isIn(log, entry));
}

/** Names the entry of the leader's own term that it has to commit, if the instruction names only older ones. */
export function explainRequiredOwnEntry(driver: ScriptDriver, instruction: Instruction<'commit'>): Remark[] {
  if (instruction.appends === 'all') return [];
  const leader = driver.serverAt(instruction.server);
  if (leader?.role !== 'leader') return [];

  const [last] = listNamedEntries(driver, instruction).sort((a, b) => b.index - a.index);
  const ownIndex = last === undefined ? null : findRequiredOwnIndex(driver, leader, last);
  return ownIndex === null ? [] : [{ key: 'alsoCommitsOwnEntry', server: leader.id, value: ownIndex }];
}

function explainEarlierCommits(
  before: ScriptDriver,
  after: ScriptDriver,
  instruction: Instruction<'commit'>,
): Remark[] {
  const { server } = instruction;
  const { log } = before.state(server);
  const index = (before.moment().committed?.index ?? 0) + 1;
  const named = listNamedEntries(after, instruction);
  const isEarlier = index <= log.lastIndex && named.length > 0 && named.every((entry) => entry.index > index);
  return isEarlier ? [{ key: 'alsoCommitsEarlier', server, value: index }] : [];
}

function explainEarlierCopies(
  before: ScriptDriver,
  after: ScriptDriver,
  instruction: Instruction<'replicate'>,
): Remark[] {
  const { server } = instruction;
  const [first] = listNamedEntries(before, instruction).sort((a, b) => a.index - b.index);
  if (first === undefined) return [];

  const getsEarlier = (follower: ServerId): boolean =>
    after.events.some(
      ({ server: actor, fact }) =>
        actor === follower && fact.type === 'EntriesAppended' && fact.firstIndex < first.index,
    );
  const others = after.servers.filter(getsEarlier);
  return others.length > 0 ? [{ key: 'alsoCopiesEarlier', server, others }] : [];
}

function explainDeletions({ servers, events }: ScriptDriver): Remark[] {
  const others = servers.filter((id) =>
    events.some(({ server, fact }) => server === id && fact.type === 'LogTruncated'),
  );
  return others.length > 0 ? [{ key: 'alsoDeletes', others }] : [];
}

function explainRepeatedElection(after: ScriptDriver, { server, term }: Instruction<'elect'>): Remark[] {
  if (term !== null || after.remarks.some(({ key }) => key === 'electedLater')) return [];

  const { currentTerm } = after.state(server);
  const hasLostOne = after.events.some(
    ({ server: actor, fact }) =>
      actor === server && fact.type === 'RoleChanged' && fact.to === 'candidate' && fact.term < currentTerm,
  );
  return hasLostOne ? [{ key: 'electedLater', server, value: currentTerm }] : [];
}
