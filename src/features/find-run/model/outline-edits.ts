import type { EntryReference, PlannedInstruction } from '#analysis/questions/instructions.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { toLabel } from '#languages/script/model/transcription/entry-namer.ts';
import type { Outline, Setup } from '#languages/script/model/transcription/outline.ts';
import type { Operation } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';

/** The edits that may make a counterexample simpler. None of them checks whether it still is one. */

/** Two servers have no minority, so a run with them would hardly look like Raft. */
const MIN_SERVERS = 3;

/** Lists the outlines that lack some neighbouring instructions, the shortest first. */
export function* listShorterOutlines(outline: Outline): Generator<Outline> {
  const { instructions } = outline;
  for (let size = Math.ceil(instructions.length / 2); size > 0; size = size > 2 ? Math.ceil(size / 2) : size - 1)
    for (let end = instructions.length; end > 0; end -= size > 2 ? size : 1)
      yield { ...outline, instructions: instructions.toSpliced(Math.max(0, end - size), Math.min(size, end)) };
}

/** Lists the outlines that are simpler by one edit, the largest edits first. */
export function* listSimplerOutlines(outline: Outline): Generator<Outline> {
  const { instructions } = outline;
  yield* listShorterOutlines(outline);
  if (typeof outline.opening !== 'string') yield* listSimplerSetups(outline, outline.opening);

  for (const [position, instruction] of instructions.entries())
    for (const plainer of listPlainerInstructions(instruction))
      yield { ...outline, instructions: instructions.with(position, plainer) };
}

/**
 * Lets the last instruction send its entries to every server. The harm may then hit one that fewer instructions have prepared, and
 * later edits take the other recipients out again.
 */
export function widenLastInstruction(outline: Outline): Outline {
  const last = outline.instructions.at(-1);
  if (last?.kind !== 'replicate') return outline;

  const others = outline.names.map((_, position) => position + 1).filter((server) => server !== last.server);
  return { ...outline, instructions: outline.instructions.with(-1, { ...last, others }) };
}

function* listSimplerSetups(outline: Outline, setup: Setup): Generator<Outline> {
  const { switchNames, state } = setup;
  if (switchNames.length > 1) yield { ...outline, opening: { ...setup, switchNames: [] } };
  for (const name of switchNames)
    yield { ...outline, opening: { ...setup, switchNames: switchNames.filter((other) => other !== name) } };

  // Starting logs name their servers.
  if (state.length > 0) return;
  const servers = outline.names.map((_, position) => position + 1).reverse();
  const removals = [...servers.map((server) => [server]), ...listPairs(servers)];
  for (const removed of removals) {
    const kept = servers.filter((server) => !removed.includes(server)).reverse();
    if (kept.length >= MIN_SERVERS) yield keepServers(outline, setup, kept);
  }
}

function listPairs(servers: readonly ServerId[]): ServerId[][] {
  return servers.flatMap((server, position) => servers.slice(position + 1).map((other) => [server, other]));
}

function listPlainerInstructions(instruction: PlannedInstruction): PlannedInstruction[] {
  const plainer: PlannedInstruction[] = [];
  if ('fate' in instruction && instruction.fate !== null) plainer.push({ ...instruction, fate: null });
  if ((instruction.kind === 'elect' || instruction.kind === 'campaign') && instruction.term !== null)
    plainer.push({ ...instruction, term: null });
  if (instruction.kind === 'arrive' && instruction.from !== null) plainer.push({ ...instruction, from: null });

  // Without any names, an instruction would mean all servers.
  if ('others' in instruction && instruction.others.length > 1)
    for (const server of instruction.others)
      plainer.push({ ...instruction, others: instruction.others.filter((other) => other !== server) });
  return plainer;
}

/** Keeps only these servers, and numbers them in this order. */
function keepServers({ instructions }: Outline, setup: Setup, kept: readonly ServerId[]): Outline {
  return {
    opening: { ...setup, memberCount: kept.filter((server) => server <= setup.memberCount).length },
    names: kept.map((_, position) => formatAddress(position + 1)),
    instructions: instructions.flatMap((instruction) => renumberInstruction(instruction, kept) ?? []),
  };
}

/** Null if the instruction cannot do without a server that is not kept. */
function renumberInstruction(instruction: PlannedInstruction, kept: readonly ServerId[]): PlannedInstruction | null {
  const renumber = (server: ServerId): ServerId => kept.indexOf(server) + 1;
  const renumberAll = (servers: readonly ServerId[]): ServerId[] =>
    servers
      .map(renumber)
      .filter((server) => server > 0)
      .sort((a, b) => a - b);

  const renumbered: Record<string, unknown> = { ...instruction };
  for (const [field, value] of Object.entries(instruction)) {
    if (SERVER_FIELDS.includes(field) && typeof value === 'number') {
      if (!kept.includes(value)) return null;
      renumbered[field] = renumber(value);
    } else if (SERVER_FIELDS.includes(field) && Array.isArray(value)) {
      const servers = renumberAll(value as ServerId[]);
      if (servers.length === 0 && value.length > 0) return null;
      renumbered[field] = servers;
    }
  }

  if (instruction.kind !== 'partition') return renumbered as PlannedInstruction;
  return { ...instruction, groups: instruction.groups.map(renumberAll).filter(({ length }) => length > 0) };
}

/** The members of an instruction that hold a server or a list of them, the actor first. */
const SERVER_FIELDS: readonly string[] = ['server', 'servers', 'other', 'others', 'from', 'to'];

/** Numbers the servers in the order in which they act, so that S1 acts first. Members stay before those that join. */
export function numberServersByAppearance(outline: Outline): Outline {
  const { opening, names, instructions } = outline;
  if (typeof opening === 'string' || opening.state.length > 0) return outline;

  const actors = instructions.flatMap((instruction) =>
    instruction.kind === 'elect' || instruction.kind === 'campaign' ? instruction.server : [],
  );
  const all = [...new Set([...actors, ...names.map((_, position) => position + 1)])];
  const members = all.filter((server) => server <= opening.memberCount);
  const newcomers = all.filter((server) => server > opening.memberCount).sort((a, b) => a - b);
  return keepServers(outline, opening, [...members, ...newcomers]);
}

/** Returns a function that gives a new write each time, such as x=1 and then x=2. It skips those that a text has. */
export function createWriteSource(text: string): () => Operation {
  let value = 0;
  return () => {
    do value++;
    while (new RegExp(String.raw`\bx *= *${value}\b`, 'i').test(text));
    return { kind: 'set', key: 'x', value };
  };
}

/** Closes the gaps that deleted lines have left among the values of x. */
export function numberWritesByAppearance(outline: Outline): Outline {
  const nextWrite = createWriteSource(typeof outline.opening === 'string' ? outline.opening : '');
  const writes = new Map<string, Operation>();
  const renumber = (entry: EntryReference): EntryReference => {
    if (entry.by !== 'command') return entry;
    const operation = writes.get(toLabel(entry.operation)) ?? nextWrite();
    writes.set(toLabel(entry.operation), operation);
    return { by: 'command', operation };
  };

  const instructions = outline.instructions.map((instruction) =>
    'entries' in instruction ? { ...instruction, entries: instruction.entries.map(renumber) } : instruction,
  );
  return { ...outline, instructions };
}
