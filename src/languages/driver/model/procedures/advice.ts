import type {
  ActionArguments,
  EntryReference,
  Instruction,
  PlannedInstruction,
} from '#analysis/questions/instructions.ts';
import { omit } from '#base/omit.ts';
import { createEngine } from '#engine/cluster/cluster.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry } from '../entries.ts';
import { InstructionError } from '../instruction-error.ts';
import type { Remark } from '../remarks.ts';
import { TrialBudget } from '../trial-budget.ts';
import { explainMissingQuorum } from './absences.ts';
import { playAction } from './actions.ts';

/**
 * What would let a refused instruction succeed. Nothing is advised unless it has worked in a copy of the run. These
 * trials are about as long as the instruction, so they are not charged to the script's questions.
 */

type Action = Instruction<keyof ActionArguments>;

const OWN_NO_OP: EntryReference = { by: 'noop', isOwn: true };

/** Whether all instructions succeed, one after the other. */
export function playsAll(trial: ScriptDriver, instructions: readonly Action[]): boolean {
  try {
    return instructions.every((instruction) => playAction(trial, instruction) === null);
  } catch (error) {
    if (error instanceof InstructionError) return false;
    throw error;
  }
}

/** Whether a broken rule or edited code can make an instruction fail. */
export function hasMistakes({ broken, code }: ClusterSpec): boolean {
  return broken.length > 0 || code !== undefined;
}

/** Call this before the instruction is played. The function that it returns gives the advice for its refusal. */
export function prepareAdvice(driver: ScriptDriver, instruction: Action): () => Remark[] {
  const preparations = listPreparations(driver, instruction);
  if (preparations.length === 0 && !hasMistakes(driver.engine.spec)) return () => [];

  const before = driver.copy(new TrialBudget());
  return () => {
    const remarks = blameBrokenRules(before, (trial) => playsAll(trial, [instruction]));
    const lines = preparations.find((preparation) => playsAll(before.copy(), [...preparation, instruction]));
    if (lines !== undefined) remarks.push({ key: 'advice', lines });
    else if (instruction.kind === 'changeMembers' || instruction.kind === 'setMembers')
      remarks.push(...explainStuckChange(driver, instruction.server));
    return remarks;
  };
}

/**
 * Repeats a failed trial with one broken rule repaired at a time, and names each rule whose repair lets it succeed. Edited
 * code is replaced by Raft as a whole.
 */
export function blameBrokenRules(driver: ScriptDriver, succeeds: (trial: ScriptDriver) => boolean): Remark[] {
  const { spec } = driver.engine;
  if (spec.code !== undefined) {
    const underRaft = driver.copy(new TrialBudget(), createEngine(omit(spec, 'code')));
    return succeeds(underRaft) ? [{ key: 'editedCode' }] : [];
  }

  const decisive = spec.broken.filter((rule) => {
    const engine = createEngine({ ...spec, broken: spec.broken.filter((other) => other !== rule) });
    return succeeds(driver.copy(new TrialBudget(), engine));
  });
  return decisive.map((rule) => ({ key: 'brokenRule', value: rule }));
}

/** Lists the lines that people tend to forget before this instruction, the shortest first. */
function listPreparations(driver: ScriptDriver, instruction: Action): PlannedInstruction[][] {
  if (!('server' in instruction)) return [];
  const { server } = instruction;
  const named = 'others' in instruction ? [server, ...instruction.others] : [server];
  const crashed = driver.servers.filter((id) => named.includes(id) && !driver.run.host(id).up);
  if (crashed.length > 0) return [crashed.map((id) => ({ kind: 'restart', server: id, crashesFirst: false }))];

  const { leaderId, role } = driver.state(server);

  switch (instruction.kind) {
    case 'changeMembers':
    case 'setMembers':
    case 'stepDown': {
      if (role !== 'leader') return [];
      const commit = createCommit(server, []);
      // A joint change takes two commits.
      return [[commit], [commit, commit], [createCommit(server, [OWN_NO_OP])]];
    }
    case 'snapshot':
      if (leaderId === null || leaderId === server) return [];
      return [[{ kind: 'heartbeat', server: leaderId, others: [server], fate: null }]];
    case 'read': {
      const leader = role === 'leader' ? server : leaderId;
      if (leader === null || driver.engine.spec.raft.reads === 'log') return [];
      const catchUp: PlannedInstruction = {
        kind: 'replicate',
        server: leader,
        others: [server],
        entries: [],
        fate: null,
      };
      return [[catchUp], [createCommit(leader, [])], [createCommit(leader, [OWN_NO_OP])]];
    }
    case 'sendSnapshot':
      return [[{ kind: 'snapshot', server }]];
    case 'requestVotes':
      return instruction.isPreVote === true ? [[{ kind: 'campaign', server, term: null, stage: 'timeout' }]] : [];
    default:
      return [];
  }
}

function createCommit(server: ServerId, entries: readonly EntryReference[]): Instruction<'commit'> {
  return { kind: 'commit', server, others: [], entries, appends: 'unknown' };
}

/** Names the voters without whom a leader cannot commit the change that blocks the next one. */
function explainStuckChange(driver: ScriptDriver, server: ServerId): Remark[] {
  const leader = driver.state(server);
  const isRefused = driver.events.some(({ fact }) => fact.type === 'ChangeAnswered');
  if (!isRefused || leader.role !== 'leader' || leader.configurationIndex <= leader.commitIndex) return [];

  const lacksChange = (voter: ServerId): boolean => (leader.matchIndex[voter] ?? 0) < leader.configurationIndex;
  const absences = explainMissingQuorum(driver, leader, lacksChange);
  return absences.length === 0 ? [] : [{ key: 'changeIsStuck', server }, ...absences];
}

/** A line names a write that is already committed. If other entries followed, the author may want to write it again. */
export function adviseRepeating(driver: ScriptDriver, server: ServerId): Remark[] {
  const entry = driver.entries.lastMentioned;
  if (driver.remarks.at(-1)?.key !== 'alreadyCommitted' || entry?.command.kind !== 'client') return [];

  const { operation } = entry.command;
  if (operation.kind !== 'set' || entry.index === driver.state(server).log.lastIndex) return [];

  const repeat: Action = { ...createCommit(server, [{ by: 'command', operation }]), appends: 'all' };
  if (!playsAll(driver.copy(new TrialBudget()), [repeat])) return [];
  return [{ key: 'howToRepeat', server, value: formatEntry(entry) }];
}
