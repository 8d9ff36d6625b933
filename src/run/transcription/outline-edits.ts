import { formatAddress } from '../../engine/cluster/names.ts';
import type { Operation } from '../../raft/command.ts';
import type { ServerId } from '../../raft/configuration.ts';
import type { EntryReference, PlannedStep } from '../driver/steps.ts';
import { toLabel } from './entry-namer.ts';
import type { Outline, Setup } from './outline.ts';

/** The edits that may make a counterexample simpler. None of them checks whether it still is one. */

/** Two servers have no minority, so a run with them would hardly look like Raft. */
const MIN_SERVERS = 3;

/** Lists the outlines that lack some neighbouring steps, the shortest first. */
export function* listShorterOutlines(outline: Outline): Generator<Outline> {
  const { steps } = outline;
  for (let size = Math.ceil(steps.length / 2); size > 0; size = size > 2 ? Math.ceil(size / 2) : size - 1)
    for (let end = steps.length; end > 0; end -= size > 2 ? size : 1)
      yield { ...outline, steps: steps.toSpliced(Math.max(0, end - size), Math.min(size, end)) };
}

/** Lists the outlines that are simpler by one edit, the largest edits first. */
export function* listSimplerOutlines(outline: Outline): Generator<Outline> {
  const { steps } = outline;
  yield* listShorterOutlines(outline);
  if (typeof outline.opening !== 'string') yield* listSimplerSetups(outline, outline.opening);

  for (const [position, step] of steps.entries())
    for (const plainer of listPlainerSteps(step)) yield { ...outline, steps: steps.with(position, plainer) };
}

/**
 * Lets the last step send its entries to every server. The harm may then hit one that fewer steps have prepared, and
 * later edits take the other recipients out again.
 */
export function widenLastStep(outline: Outline): Outline {
  const last = outline.steps.at(-1);
  if (last?.kind !== 'replicate') return outline;

  const others = outline.names.map((_, position) => position + 1).filter((server) => server !== last.server);
  return { ...outline, steps: outline.steps.with(-1, { ...last, others }) };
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

function listPlainerSteps(step: PlannedStep): PlannedStep[] {
  const plainer: PlannedStep[] = [];
  if ('fate' in step && step.fate !== null) plainer.push({ ...step, fate: null });
  if ((step.kind === 'elect' || step.kind === 'campaign') && step.term !== null) plainer.push({ ...step, term: null });
  if (step.kind === 'arrive' && step.from !== null) plainer.push({ ...step, from: null });

  // Without any names, a step would mean all servers.
  if ('others' in step && step.others.length > 1)
    for (const server of step.others)
      plainer.push({ ...step, others: step.others.filter((other) => other !== server) });
  return plainer;
}

/** Keeps only these servers, and numbers them in this order. */
function keepServers({ steps }: Outline, setup: Setup, kept: readonly ServerId[]): Outline {
  return {
    opening: { ...setup, memberCount: kept.filter((server) => server <= setup.memberCount).length },
    names: kept.map((_, position) => formatAddress(position + 1)),
    steps: steps.flatMap((step) => renumberStep(step, kept) ?? []),
  };
}

/** Null if the step cannot do without a server that is not kept. */
function renumberStep(step: PlannedStep, kept: readonly ServerId[]): PlannedStep | null {
  const renumber = (server: ServerId): ServerId => kept.indexOf(server) + 1;
  const renumberAll = (servers: readonly ServerId[]): ServerId[] =>
    servers
      .map(renumber)
      .filter((server) => server > 0)
      .sort((a, b) => a - b);

  const renumbered: Record<string, unknown> = { ...step };
  for (const [field, value] of Object.entries(step)) {
    if (SERVER_FIELDS.includes(field) && typeof value === 'number') {
      if (!kept.includes(value)) return null;
      renumbered[field] = renumber(value);
    } else if (SERVER_FIELDS.includes(field) && Array.isArray(value)) {
      const servers = renumberAll(value as ServerId[]);
      if (servers.length === 0 && value.length > 0) return null;
      renumbered[field] = servers;
    }
  }

  if (step.kind !== 'partition') return renumbered as PlannedStep;
  return { ...step, groups: step.groups.map(renumberAll).filter(({ length }) => length > 0) };
}

/** The members of a step that hold a server or a list of them, the actor first. */
const SERVER_FIELDS: readonly string[] = ['server', 'servers', 'other', 'others', 'from', 'to'];

/** Numbers the servers in the order in which they act, so that S1 acts first. Members stay before those that join. */
export function numberServersByAppearance(outline: Outline): Outline {
  const { opening, names, steps } = outline;
  if (typeof opening === 'string' || opening.state.length > 0) return outline;

  const actors = steps.flatMap((step) => (step.kind === 'elect' || step.kind === 'campaign' ? step.server : []));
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

  const steps = outline.steps.map((step) =>
    'entries' in step ? { ...step, entries: step.entries.map(renumber) } : step,
  );
  return { ...outline, steps };
}
