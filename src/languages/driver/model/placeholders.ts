import { EVERYONE_ELSE, type Instruction } from '#analysis/questions/instructions.ts';
import { LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import { membersOf, type ServerId, votersOf } from '#raft/configuration.ts';
import type { ScriptDriver } from './driver.ts';
import { InstructionError } from './instruction-error.ts';

/** Replaces "the leader" and "everyone" by servers. In "A and the leader crash", A crashes once even if it leads. */
export function resolvePlaceholders(driver: ScriptDriver, instructions: readonly Instruction[]): Instruction[] {
  const bySubject = new Map<ServerId | null, Instruction>();
  for (const written of instructions) {
    const instruction = resolveInstruction(driver, written);
    bySubject.set('server' in instruction ? instruction.server : null, instruction);
  }
  return [...bySubject.values()];
}

export function findOnlyLeader(driver: ScriptDriver): ServerId {
  const [leader, ...more] = driver.servers.filter((server) => driver.serverAt(server)?.role === 'leader');
  if (leader === undefined || more.length > 0) throw new InstructionError({ key: 'whichLeader' });
  return leader;
}

/** Learners get entries, but no vote requests. */
function listEveryone(
  driver: ScriptDriver,
  { kind, server }: Instruction & { readonly server: ServerId },
): readonly ServerId[] {
  const { configuration } = driver.state(server);
  return kind === 'elect' || kind === 'requestVotes' ? votersOf(configuration) : membersOf(configuration);
}

function resolveInstruction(driver: ScriptDriver, written: Instruction): Instruction {
  const resolve = (server: ServerId): ServerId => (server === LEADER_PLACEHOLDER ? findOnlyLeader(driver) : server);
  const resolveAll = (servers: readonly ServerId[]): ServerId[] => [...new Set(servers.map(resolve))];

  if (written.kind === 'partition') return { ...written, groups: written.groups.map(resolveAll) };
  if (written.kind === 'arrive') {
    const { from, to } = written;
    return { ...written, from: from === null ? null : resolve(from), to: to === null ? null : resolve(to) };
  }

  let instruction = written;
  if ('server' in instruction) instruction = { ...instruction, server: resolve(instruction.server) };
  if ('servers' in instruction) instruction = { ...instruction, servers: resolveAll(instruction.servers) };
  if ('other' in instruction) instruction = { ...instruction, other: resolve(instruction.other) };
  if ('others' in instruction) instruction = { ...instruction, others: resolveAll(instruction.others) };

  if (!('server' in instruction && 'others' in instruction) || !instruction.others.includes(EVERYONE_ELSE))
    return instruction;

  const omitted = [instruction.server, ...resolveAll(instruction.except ?? [])];
  const others = listEveryone(driver, instruction).filter((other) => !omitted.includes(other));
  // An empty list would let the procedure choose.
  if (others.length === 0 && omitted.length > 1) throw new InstructionError({ key: 'nobodyLeft' });
  return { ...instruction, others };
}
