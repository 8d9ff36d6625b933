import { formatCommand } from '#engine/cluster/command-text.ts';
import { type Command, NO_OP } from '#raft/command.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { EntryJson, Scenario, ScheduledActionJson, ServerJson } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';

type State = NonNullable<ServerJson['state']>;
type Cells = NonNullable<State['log']>;

/** A command that no scene of the library uses. */
const OTHER_COMMAND = 'delete z';

/** Returns the logs that differ in one cell: the last one removed, or one with a different term or command. */
function logVariants(log: Cells, newestTerm: number): Cells[] {
  const others: Cells[] = [log.slice(0, -1)];
  for (const [position, cell] of log.entries()) {
    for (let term = 1; term <= newestTerm; term++) {
      others.push(log.with(position, typeof cell === 'number' ? term : { ...cell, term }));
    }
    if (typeof cell !== 'number') others.push(log.with(position, { ...cell, command: OTHER_COMMAND }));
  }
  return others;
}

/** Adjusts a server to the new `log` of server `id`, so that no commitIndex or matchIndex points beyond it. */
function withConsistentLog({ state = {}, ...server }: ServerJson, id: string, log: Cells): ServerJson {
  const { length } = log;
  const match = state.matchIndex?.[id];
  const matchIndex = match === undefined ? state.matchIndex : { ...state.matchIndex, [id]: Math.min(match, length) };
  const own = server.id === id && { log, commitIndex: Math.min(state.commitIndex ?? 0, length) };
  return { ...server, state: { ...state, ...(matchIndex !== undefined && { matchIndex }), ...own } };
}

/** Yields every valid scenario that differs in one cell of the initial logs. */
export function* varyInitialLogs(scenario: Scenario): Generator<Scenario> {
  const { servers } = scenario;
  if (typeof servers === 'number') return;
  for (const { id, state } of servers) {
    for (const log of logVariants(state?.log ?? [], state?.currentTerm ?? 0)) {
      yield* valid({ ...scenario, servers: servers.map((server) => withConsistentLog(server, id, log)) });
    }
  }
}

/** Higher than the term of any manually set entry. */
const NEWEST_TERM = 8;

/** Yields every valid scenario in which one entry set by an `edit` action has a different term. */
export function* varyEditedEntries(scenario: Scenario): Generator<Scenario> {
  const { actions = [] } = scenario;
  for (const [position, action] of actions.entries()) {
    const cell = action.do === 'edit' ? action.log : undefined;
    if (action.do !== 'edit' || typeof cell?.entry !== 'object' || cell.entry === null) continue;
    for (let term = 1; term <= NEWEST_TERM; term++) {
      const other = { ...action, log: { ...cell, entry: { ...cell.entry, term } } };
      yield* valid({ ...scenario, actions: actions.with(position, other) });
    }
  }
}

/** Yields every valid scenario in which one client write is replaced with another command or is not sent. */
export function* varySubmittedCommands(scenario: Scenario): Generator<Scenario> {
  const { actions = [] } = scenario;
  for (const [position, action] of actions.entries()) {
    if (action.do !== 'submit' || action.command.startsWith('get')) continue;
    yield* valid({ ...scenario, actions: actions.with(position, { ...action, command: OTHER_COMMAND }) });
    yield* valid({ ...scenario, actions: actions.with(position, { ...action, off: true }) });
  }
}

/**
 * Yields the scenarios in which one log cell is edited right after a step, as a user could on the page. Servers that
 * are down cannot be edited and are skipped.
 */
export function* varyLogsAfterStep(scenario: Scenario, step: number): Generator<Scenario> {
  for (const { server, index, entries } of cellsAfter(scenario, step)) {
    for (const entry of entries) {
      const edit: ScheduledActionJson = { afterStep: step, do: 'edit', server, log: { index, entry } };
      yield* valid({ ...scenario, actions: [...(scenario.actions ?? []), edit] });
    }
  }
}

/** Returns the entry with other terms (newer ones first) and with another command. */
function entryVariants(entry: EntryJson): EntryJson[] {
  const term = typeof entry === 'number' ? entry : entry.term;
  const terms = [term + 1, term + 2, term - 1].filter((other) => other > 0);
  const others = terms.map((other) => (typeof entry === 'number' ? other : { ...entry, term: other }));
  return [...others, { term, command: OTHER_COMMAND }];
}

interface Cell {
  readonly server: string;
  readonly index: number;
  /** The entries that could be there instead. Null truncates the log from this index. */
  readonly entries: readonly (EntryJson | null)[];
}

/**
 * Returns the log cells of the running servers after a step, plus the cell after each log. Highest index first, because
 * most questions are about the ends of logs.
 */
function cellsAfter(scenario: Scenario, step: number): Cell[] {
  const logs = logsAfter(scenario, step);
  const cells = logs.flatMap(({ server, term, first, log }) => {
    const own = log.map((entry, position) => ({
      server,
      index: first + position,
      entries: [null, ...entryVariants(entry)],
    }));
    const behind = first + log.length;
    const theirs = logs.flatMap((other) => other.log[behind - other.first] ?? []);
    const next = theirs.length === 0 ? [{ term, command: OTHER_COMMAND }] : theirs;
    return term === 0 ? own : [...own, { server, index: behind, entries: next }];
  });
  return cells.sort((a, b) => b.index - a.index);
}

interface DisplayedLog {
  readonly server: string;
  /** The server's current term. */
  readonly term: number;
  /** The index of its first entry. */
  readonly first: number;
  readonly log: readonly EntryJson[];
}

/** Returns the logs of the servers that are running right after a step. */
function logsAfter(scenario: Scenario, step: number): DisplayedLog[] {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: step });
  return timeline.worldAt(step).hosts.flatMap(({ address, state, up }) => {
    if (state.kind !== 'server' || !up) return [];
    const { log, currentTerm: term } = state.raft;
    return [{ server: `S${address}`, term, first: log.baseIndex + 1, log: log.toArray().map(toJson) }];
  });
}

function toJson({ term, command }: { readonly term: number; readonly command: Command }): EntryJson {
  return command === NO_OP ? term : { term, command: formatCommand(command) };
}

function* valid(scenario: Scenario): Generator<Scenario> {
  const parsed = parseScenario(scenario);
  if (parsed.ok) yield parsed.value;
}
