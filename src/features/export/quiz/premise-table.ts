import type { HiddenValues, ServerValue } from '#analysis/questions/hidden-values.ts';
import { describeRole } from '#picture/cluster/hosts.ts';
import { formatEntryLabel } from '#picture/logs/entry-label.ts';
import { formatStateMachine, type LogRowData, listLogRows } from '#picture/logs/log-facts.ts';
import type { Configuration } from '#raft/configuration.ts';
import { entriesOf, type Log } from '#raft/log.ts';
import type { TableColumn } from '#scenario/types.ts';
import { formatMembers } from '#texts/describe/premises.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';
import type { QuizContext } from './quiz-context.ts';
import type { Premise } from './quiz-item.ts';

/** The servers and their logs as a table of plain text, for an exported question. */

interface TableInput extends QuizContext {
  readonly view: ClusterView;
  readonly hidden: HiddenValues;
  /** The columns that the scene asks for. */
  readonly columns: readonly TableColumn[];
}

interface Column {
  readonly heading: string;
  /** What the column would give away. */
  readonly reveals?: ServerValue;
  readonly read: (row: LogRowData) => string;
}

const HIDDEN_CELL = '?';
const EMPTY_CELL = '–';
/** More do not fit on a sheet of paper, so only the end of longer logs is listed. */
const MAX_LOG_COLUMNS = 16;

/**
 * Builds the table of the servers' state for a question. `isComplete` is false if the logs are too long for the table.
 */
export function buildPremiseTable(heading: string, input: TableInput): { table: Premise; isComplete: boolean } {
  const { view, hidden, texts } = input;
  const servers = listLogRows(view.world);
  const logs = servers.filter(({ address }) => !hidden.log.includes(address)).map(({ member }) => member.raft.log);
  const indexes = listIndexes(logs);

  const logColumns = indexes.slice(-MAX_LOG_COLUMNS).map(
    (index): Column => ({
      heading: texts.premises.index(index),
      reveals: 'log',
      read: ({ member }) => describeEntry(member.raft.log, index, input),
    }),
  );
  const columns = [...listStateColumns(servers, input), ...logColumns];
  const rows = servers.map((row) =>
    columns.map(({ reveals, read }) => (reveals && hidden[reveals].includes(row.address) ? HIDDEN_CELL : read(row))),
  );

  const sentences = [heading];
  if (indexes.length > 0) sentences.push(texts.premises.entries);
  else if (hidden.log.length === 0) sentences.push(texts.premises.emptyLogs);
  if (rows.flat().includes(HIDDEN_CELL)) sentences.push(texts.premises.covered);
  if (hidden.log.length > 0) sentences.push(texts.premises.coveredLog);

  const head = columns.map((column) => column.heading);
  const table: Premise = { kind: 'table', text: sentences.join(texts.betweenSentences), head, rows };
  return { table, isComplete: indexes.length <= MAX_LOG_COLUMNS };
}

function listIndexes(logs: readonly Log[]): number[] {
  const first = Math.max(1, Math.min(...logs.map(({ baseIndex }) => baseIndex)));
  const last = Math.max(0, ...logs.map(({ lastIndex }) => lastIndex));
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, offset) => first + offset);
}

function listStateColumns(servers: readonly LogRowData[], input: TableInput): Column[] {
  const { view, hidden, texts, name } = input;
  const headings = texts.table.columns;
  const states = servers.map(({ member }) => member.raft);
  const columns: Column[] = [
    { heading: texts.common.server, read: ({ address }) => name(address) },
    { heading: headings.role, reveals: 'role', read: (row) => describeCondition(row, input) },
    { heading: headings.term, reveals: 'term', read: ({ member }) => String(member.raft.currentTerm) },
  ];

  const hasCandidate = states.some(({ id, role }) => role === 'candidate' && !hidden.role.includes(id));
  if (hasCandidate || input.columns.includes('votedFor')) {
    const read = ({ member: { raft } }: LogRowData): string =>
      raft.votedFor === null ? EMPTY_CELL : name(raft.votedFor);
    columns.push({ heading: headings.votedFor, reveals: 'votedFor', read });
  }

  const doAllVote = ({ voters, old }: Configuration): boolean => old === null && voters.length === servers.length;
  if (!states.every((state) => doAllVote(view.configurationOf(state)))) {
    const read = ({ member }: LogRowData): string => describeConfiguration(view.configurationOf(member.raft), input);
    columns.push({ heading: texts.premises.members, reveals: 'log', read });
  }

  if (hidden.commitment) return columns;
  if (states.some(({ commitIndex }) => commitIndex > 0))
    columns.push({
      heading: 'commitIndex',
      read: ({ member, isUp }) => (isUp ? String(member.raft.commitIndex) : EMPTY_CELL),
    });
  if (input.columns.includes('state'))
    columns.push({ heading: headings.state, read: ({ member }) => formatStateMachine(member.machine) || EMPTY_CELL });
  return columns;
}

function describeCondition({ member, isUp, isPaused }: LogRowData, { texts }: QuizContext): string {
  const role = describeRole(member.raft, isUp, texts);
  return isPaused ? role + texts.common.signs.part + texts.common.paused : role;
}

function describeEntry(log: Log, index: number, input: TableInput): string {
  const { view, texts, name } = input;
  if (index < log.baseIndex) return texts.premises.snapshot;
  if (index === log.baseIndex) return texts.premises.snapshotEnd(log.baseTerm);

  const [entry] = index > log.lastIndex ? [] : entriesOf(log.range(index, index));
  if (entry === undefined) return EMPTY_CELL;

  const { term, command } = entry;
  const label =
    command.kind === 'configuration'
      ? describeConfiguration(command.configuration, input)
      : formatEntryLabel(view.spec, index, entry, name);
  return label === '' ? String(term) : String(term) + texts.common.signs.colon + label;
}

function describeConfiguration(configuration: Configuration, context: QuizContext): string {
  return configuration.voters.length === 0 ? EMPTY_CELL : formatMembers(configuration, context);
}
