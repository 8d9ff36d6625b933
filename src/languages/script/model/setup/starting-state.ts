import { at } from '#base/assert.ts';
import type { Mutable } from '#base/mutable.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { DrawnClusterState } from '#languages/driver/model/reachability/reachability.ts';
import { buildLogPrefixTree, type LogEntryTerms } from '#languages/driver/model/reachability/tree.ts';
import { majorityOf, type ServerId } from '#raft/configuration.ts';
import type { ServerStateJson } from '#scenario/types.ts';
import { findServer } from '../grammar/vocabulary.ts';
import { readEachLine } from '../parse.ts';
import { ScriptError, type ScriptProblem } from '../problems.ts';
import { inferEarlierEntries } from './index-row.ts';
import { EMPTY_CELL, findColumn, type SetupLine, splitItems } from './lines.ts';
import { hasEmptyTabCell } from './table-shapes.ts';

/** Matches the T with which slides write term 2 as "T2". */
const TERM_PREFIX = /\bt(?=\d)/gi;

type Logs = readonly LogEntryTerms[];

/** Reads the starting logs, the leader and the committed index. */
export function readStartingState(
  setup: readonly SetupLine[],
  members: readonly string[],
  problems: ScriptProblem[],
): DrawnClusterState {
  const linesOf = (wanted: SetupLine['kind']): SetupLine[] => setup.filter(({ kind }) => kind === wanted);
  const logs: LogEntryTerms[] = members.map(() => []);
  const given = new Set<ServerId>();

  const skipped = Number(linesOf('indexes')[0]?.value ?? 1) - 1;
  const lacksSpaces = areDigitsJoined(linesOf('log'));

  readEachLine(linesOf('log'), problems, (line) => {
    if (lacksSpaces && line.value.length > 1)
      throw new ScriptError(
        { key: 'joinedDigits', found: line.value, expected: line.value.split('').join(' ') },
        findColumn(line, line.value),
      );

    const server = requireServer(members, line.name, line);
    if (given.has(server)) throw new ScriptError({ key: 'twice', found: line.name });
    given.add(server);

    if (hasEmptyTabCell(line, linesOf('log'))) throw new ScriptError({ key: 'gapInLog' });

    const log = parseLog(line);
    // A mistake within one log is easier to see than a conflict between two, so it is reported first.
    const alone = buildLogPrefixTree(logs.map((_, index) => (index === server - 1 ? log : [])));
    const tree = 'because' in alone ? alone : buildLogPrefixTree(logs.with(server - 1, log));
    if ('because' in tree) {
      const cells = tree.cells.toSorted((a, b) => a.index - b.index);
      const [found = '', expected = ''] = cells.map(
        (cell) => `${at(members, cell.server - 1)}[${cell.index + skipped}]`,
      );
      throw new ScriptError({ key: tree.because, found, expected });
    }
    logs[server - 1] = log;
  });

  if (problems.length === 0 && given.size > 0) {
    const [earlier = []] = readEachLine(linesOf('indexes'), problems, (line) => inferEarlierEntries(line, logs));
    for (const [position, log] of logs.entries()) logs[position] = [...earlier, ...log];
  }

  const leader = readLeader(setup, members, logs, problems);
  const server = leader?.server ?? at(sortByLog(logs), logs.length - 1);
  const [committed] = readEachLine(linesOf('committed'), problems, (line) => {
    const { length } = at(logs, server - 1);
    const index = Number(/^(?:up to )?(?:index |entry )?(\d+)$/i.exec(line.value)?.[1] ?? Infinity);
    if (index > length) throw new ScriptError({ key: 'badCommitted', expected: length }, findColumn(line, line.value));
    return { server, index };
  });
  return { logs, leader, committed };
}

/**
 * Whether the logs are written as one digit for each entry, without spaces. "A: 112" beside "B: 11" has three entries,
 * and not one of term 112.
 */
function areDigitsJoined(logs: readonly SetupLine[]): boolean {
  const values = logs.map(({ value }) => value).filter((value) => /\d/.test(value));
  const isRising = (value: string): boolean => /^[1-9]+$/.test(value) && value === value.split('').sort().join('');
  const isLong = (value: string): boolean => value.length > Math.min(2, ...values.map(({ length }) => length));
  return values.some(isLong) && values.every((value) => isRising(value) && value[0] === values[0]?.[0]);
}

function requireServer(members: readonly string[], found: string, line: SetupLine): ServerId {
  const server = findServer(members, found);
  if (server === null)
    throw new ScriptError({ key: 'unknownServer', found, expected: members.join(' ') }, findColumn(line, found));
  return server;
}

function parseLog(line: SetupLine): LogEntryTerms {
  const items = splitItems(line.value);
  // A table marks the cells after the end of a log as empty.
  while (EMPTY_CELL.test(items.at(-1) ?? '')) items.pop();
  if (items.length === 0) return [];

  // "(1,1) (2,2)" gives indexes and terms, in an order that differs from course to course.
  const hasPairs = /\d[ ,]+\d+ *[)\]}].*\d|[([{] *[([{] *\d+[ ,]+\d|^\d+[,|]\d+(?: +\d+[,|]\d+)+$/.test(
    line.value.replace(TERM_PREFIX, ''),
  );
  // So do "<1,2>" and "(1,2,add)".
  const hasTuples = /< *\d+ *,|[([{] *\d+ *, *\d+ *, *\p{L}/u.test(line.value);
  // In "T1 1 T1 2", the plain numbers are something else.
  const isPartlyPrefixed =
    new Set(items.map((item) => /^t\d/i.test(item))).size > 1 && items.some((item) => /^\d+$/.test(item));
  if (hasPairs || hasTuples || isPartlyPrefixed)
    throw new ScriptError({ key: 'pairsInLog' }, findColumn(line, line.value));

  // In "1 1 (3)", the bracket holds something else, such as the current term.
  const isPartlyBracketed = /[([{]/.test(line.value) && /\d/.test(line.value.replace(/[([{][^)\]}]*[)\]}]?/g, ''));
  if (isPartlyBracketed) throw new ScriptError({ key: 'badLog', found: line.value }, findColumn(line, line.value));
  const hasBlankCell = /[|,;] *[|,;][ |,;]*\d/.test(line.text.replace(/^\W+/, ''));
  if (hasBlankCell || items.some((item) => EMPTY_CELL.test(item))) throw new ScriptError({ key: 'gapInLog' });

  const terms = items.map((item) => item.replace(TERM_PREFIX, ''));
  const found = items[terms.findIndex((term) => !/^[1-9]\d{0,2}$/.test(term))];
  if (found !== undefined) throw new ScriptError({ key: 'badLog', found }, findColumn(line, found));
  return terms.map(Number);
}

/**
 * Reads the leader of the starting state. A `leader:` line can add the term to a log that is labelled as the leader's.
 */
function readLeader(
  setup: readonly SetupLine[],
  members: readonly string[],
  logs: Logs,
  problems: ScriptProblem[],
): DrawnClusterState['leader'] {
  const lines = setup.filter(({ kind }) => kind === 'leader');
  for (const log of setup) if (log.asLeader !== undefined) lines.push({ ...log, value: log.asLeader });

  let leader: DrawnClusterState['leader'];
  readEachLine(lines, problems, (line) => {
    const named = parseLeader(line, members, logs);
    leader ??= named;
    const hasOtherTerm = line.value !== line.name && named?.term !== leader?.term;
    if (named?.server !== leader?.server || hasOtherTerm) throw new ScriptError({ key: 'twice', found: 'leader' });
  });
  return leader;
}

function parseLeader(line: SetupLine, members: readonly string[], logs: Logs): DrawnClusterState['leader'] {
  const [name = '', ...rest] = splitItems(line.value);
  const server = requireServer(members, name, line);
  const own = at(logs, server - 1);
  // A leader has every entry of its term, and none of a later one.
  const canLead = (term: number): boolean =>
    term >= (own.at(-1) ?? 1) && logs.every((log) => log.lastIndexOf(term) <= own.lastIndexOf(term));

  const newest = Math.max(1, ...logs.flat());
  const usualTerm = canLead(newest) ? newest : newest + 1;
  const term =
    rest.length === 0 ? usualTerm : Number(/^(?:in |of |for )?term[ =](\d{1,3})$/i.exec(rest.join(' '))?.[1]);
  if (!canLead(term)) throw new ScriptError({ key: 'badLeader', nearest: `leader: ${name} in term ${usualTerm}` });
  return { server, term };
}

/** Returns the servers from the least to the most up-to-date log. */
function sortByLog(logs: Logs): ServerId[] {
  const ends = logs.map((log, index) => ({ server: index + 1, term: log.at(-1) ?? 0, length: log.length }));
  return ends.sort((a, b) => a.term - b.term || a.length - b.length).map(({ server }) => server);
}

/** Returns a majority that is likeliest to have elected the leader, by the logs before its term. */
function listVoters({ logs, leader }: DrawnClusterState): ServerId[] {
  if (leader === undefined) return [];
  const earlier = logs.map((log) => log.filter((term) => term < leader.term));
  const others = sortByLog(earlier).filter((server) => server !== leader.server);
  return [leader.server, ...others].slice(0, majorityOf(logs.length));
}

/** Returns the state of each member, or none if the cluster starts empty. */
export function toServerStates(start: DrawnClusterState): ServerStateJson[] {
  const { logs, leader, committed } = start;
  const currentTerm = Math.max(leader?.term ?? 0, ...logs.flat());
  if (currentTerm === 0) return [];

  const voters = listVoters(start);
  let committedTerms: LogEntryTerms = [];
  if (committed !== undefined) committedTerms = at(logs, committed.server - 1).slice(0, committed.index);

  return logs.map((log, index) => {
    const server = index + 1;
    const commitIndex = committedTerms.filter((term, position) => log[position] === term).length;
    const state: Mutable<ServerStateJson> = { currentTerm, log, commitIndex };
    if (server === leader?.server)
      return { ...state, currentTerm: leader.term, role: 'leader', votes: voters.map(formatAddress) };

    if (leader?.term === currentTerm) {
      state.leaderId = formatAddress(leader.server);
      if (voters.includes(server)) state.votedFor = state.leaderId;
    }
    return state;
  });
}
