import { expect, it } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { formatConfigurationLabel } from '#engine/cluster/command-text.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { FIGURE_BUILDERS } from '#features/export/formats/picture.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import type { Size } from '#picture/layout/point.ts';
import { drawLogCell } from '#picture/logs/log-cell.ts';
import { getLogCellBox, listIndexes } from '#picture/logs/log-grid.ts';
import { drawLogs } from '#picture/logs/logs.ts';
import type { LogsDrawing, LogViewOptions } from '#picture/logs/table-types.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import type { Configuration } from '#raft/configuration.ts';
import { type Log, latestConfiguration } from '#raft/log.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { createMessyLogsScenario } from '#scenario/library/messy-logs.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { en } from '#texts/en/index.ts';
import { Timeline } from '#timeline/timeline.ts';
import { simulateSceneToLastStop } from '../../browser/stops.ts';
import { sampleSeeds, sampleSize } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';

const WIDE = { width: 1600, height: 700 };

function drawAt(timeline: Timeline, step: number, more: Partial<LogViewOptions> = {}, size: Size = WIDE): LogsDrawing {
  const world = timeline.worldAt(step);
  return drawLogs(
    { hidden: NOTHING_HIDDEN, timeline, step, world, name: (address) => `S${address}`, texts: en, ...more },
    size,
  );
}

function flatten(marks: readonly FigureMark[]): FigureMark[] {
  return marks.flatMap((mark) => (mark.kind === 'group' ? [mark, ...flatten(mark.marks)] : [mark]));
}

const listTexts = (marks: readonly FigureMark[]): string[] =>
  flatten(marks).flatMap((mark) => (mark.kind === 'text' ? mark.text : []));

/** Whose configuration counts is tested in answer-marks.test.ts. */
const SCOPE = /, (besides S\d|voters only|voters then)/;

/** Reads the counts from the marks, as a viewer does: the columns above their line, their colour, their text and the lock. */
function readCounts({ marks, grid }: LogsDrawing) {
  return flatten(marks)
    .flatMap((mark) => {
      if (mark.kind !== 'group' || mark.className !== 'stored-count' || mark.marks[0]?.kind !== 'rect') return [];
      const { x, width, fill } = mark.marks[0];
      const hasLock = flatten(mark.marks).some(({ className }) => className === 'lock');
      const count = {
        term: Number(fill?.slice('edge-'.length)),
        label: listTexts(mark.marks.filter(({ kind }) => kind === 'text'))
          .join(', ')
          .replace(SCOPE, '')
          .replace('/', ' of '),
        hasLock,
      };
      const isAbove = (cell: { x: number; width: number }): boolean => cell.x + cell.width > x && cell.x < x + width;
      return listIndexes(grid.first, grid.last)
        .filter((index) => isAbove(getLogCellBox(grid, 0, index)))
        .map((index) => ({ index, ...count }));
    })
    .sort((a, b) => a.index - b.index);
}

function listServers({ hosts }: World) {
  return hosts.flatMap(({ address, up, state, disk }) =>
    state.kind === 'server' && disk !== null ? { address, up, raft: state.raft, disk } : [],
  );
}

const listHalves = ({ old, voters }: Configuration) => (old === null ? [voters] : [old, voters]);
const countIn = (half: readonly number[], holders: readonly number[]): number =>
  half.filter((id) => holders.includes(id)).length;
const isMajority = (configuration: Configuration, holders: readonly number[]): boolean =>
  listHalves(configuration).every((half) => 2 * countIn(half, holders) > half.length);

/** Works out what is committed from the definition, by watching every world. Shares no code with the timeline. */
class CommitOracle {
  /** The term of each entry up to the highest commitIndex so far. */
  private readonly known = new Map<number, number>();
  private knownIndex = 0;
  /** For each server, the entries of its log that it received in their own term, as index and term. */
  private readonly receivedInTerm = new Map<number, Map<number, number>>();

  observe(world: World): void {
    for (const { address, raft } of listServers(world)) {
      const { log, commitIndex, currentTerm } = raft;
      if (commitIndex > this.knownIndex) copyTerms(log, commitIndex, this.known);
      this.knownIndex = Math.max(this.knownIndex, commitIndex);
      const received = this.receivedInTerm.get(address) ?? new Map<number, number>();
      this.receivedInTerm.set(address, received);
      for (const [index, term] of received) {
        if (index <= this.knownIndex || log.termAt(index) !== term) received.delete(index);
      }
      for (let index = log.lastIndex; index > this.knownIndex && log.termAt(index) === currentTerm; index--) {
        received.set(index, currentTerm);
      }
    }
  }

  /** An entry that was committed and compacted within one step is in no commit point, so it may lack a count. */
  wasCompactedAtOnce(index: number): boolean {
    return index <= this.knownIndex && !this.known.has(index);
  }

  /** Returns the term of each committed entry. Where a safety rule can break, only a commitIndex counts. */
  listCommitted(world: World, isSafe: boolean): ReadonlyMap<number, number> {
    const committed = new Map(this.known);
    const servers = listServers(world);
    for (const { address, disk } of isSafe ? servers : []) {
      for (const [index, term] of this.receivedInTerm.get(address) ?? []) {
        const holders = servers
          .filter((server) => server.disk.log.termAt(index) === term)
          .filter((server) => this.receivedInTerm.get(server.address)?.get(index) === term)
          .map((server) => server.address);
        if (index <= this.knownIndex || !holders.includes(address)) continue;
        const { configuration } = latestConfiguration(disk.log, index, disk.baseConfiguration);
        if (isMajority(configuration, holders)) copyTerms(disk.log, index, committed);
      }
    }
    return committed;
  }
}

function copyTerms(log: Log, lastIndex: number, terms: Map<number, number>): void {
  for (let index = Math.max(1, log.baseIndex); index <= lastIndex; index++) terms.set(index, log.termAt(index) ?? 0);
}

/** A cell begins with its term. A configuration names its members, and may leave out the term to make room for them. */
function expectCellTexts(texts: readonly string[], log: Log, index: number, where: string): void {
  const entry = log.entryAt(index);
  if (entry?.command.kind !== 'configuration') return expect(texts[0], where).toBe(entry?.term.toString());

  const { old, voters, learners } = entry.command.configuration;
  let members = voters.join('');
  if (old !== null) members = `${old.join('')}|${members}`;
  if (learners.length > 0) members += `+${learners.join('')}`;
  expect([`${entry.term} C ${members}`, members], where).toContain(texts.join(' '));
}

function expectRowsToMatch({ rows, pointers, grid }: LogsDrawing, world: World, where: string): void {
  for (const [row, { address, raft }] of listServers(world).entries()) {
    const { head = [], cells = [] } = rows[row] ?? {};
    const values = ['term', 'commitIndex'].map(
      (id) => head.find(({ className }) => className === `column-${id}`)?.text,
    );
    const looks = cells.map((cell) => {
      const marks = drawLogCell(cell);
      const isDashed = marks.some((mark) => mark.kind === 'rect' && mark.dash !== undefined);
      expectCellTexts(listTexts(marks), raft.log, cell.index, `${where}, S${address}`);
      if (marks.length === 0) return 'nothing';
      if (marks[0]?.className === 'entry-unwritten') return 'unwritten';
      return [marks[0]?.kind === 'rect' && marks[0].fill, isDashed].join();
    });
    const expected = [];
    for (let index = Math.max(grid.first, raft.log.baseIndex + 1); index <= grid.last; index++) {
      const term = raft.log.termAt(index) ?? null;
      const look = index <= raft.commitIndex ? `wash-${term},false` : 'paper,true';
      const disk = world.hosts[row]?.disk?.log ?? raft.log;
      if (term === null) expected.push('nothing');
      else expected.push(index <= disk.baseIndex || disk.termAt(index) === term ? look : 'unwritten');
    }
    const barX = pointers.find(({ key }) => key === `commit ${address}`)?.x;
    const beforeBar = cells.filter(({ x }) => x < (barX ?? (raft.commitIndex > grid.last ? Infinity : 0))).length;
    expect([values, looks, beforeBar], `${where}, S${address}`).toEqual([
      [String(raft.currentTerm), rows[row]?.isUp === true ? String(raft.commitIndex) : en.table.forgotten],
      expected,
      cells.filter(({ index }) => index <= raft.commitIndex).length,
    ]);
  }
}

function listExpectedCounts({ grid }: LogsDrawing, world: World, committed: ReadonlyMap<number, number>) {
  const servers = listServers(world);
  const byLog = servers.toSorted(
    ({ raft: a }, { raft: b }) => b.log.lastTerm - a.log.lastTerm || b.log.lastIndex - a.log.lastIndex,
  );
  const leaders = servers
    .filter(({ up, raft }) => up && raft.role === 'leader')
    .sort((a, b) => b.raft.currentTerm - a.raft.currentTerm);
  const newest = leaders.find(({ raft }) => raft.currentTerm >= (byLog[0]?.raft.log.lastTerm ?? 0)) ?? byLog[0];
  if (newest === undefined) throw new Error('a cluster has servers');
  const counts = [];
  for (let index = grid.first; index <= grid.last; index++) {
    const source = [newest, ...leaders].find(({ raft }) => index <= raft.log.lastIndex);
    const { log, configuration } = (source ?? newest).raft;
    const term = (index < log.baseIndex ? committed.get(index) : log.termAt(index)) ?? null;
    if (term === null) continue;
    const hasLock = committed.get(index) === term;
    const holders = servers
      .filter(({ disk }) => disk.log.termAt(index) === term || (hasLock && index < disk.log.baseIndex))
      .map(({ address }) => address);
    const suffixes = configuration.old === null ? [''] : [' old', ' new'];
    const parts = listHalves(configuration).map(
      (half, position) => `${en.table.counts.all(countIn(half, holders), half.length)}${suffixes[position]}`,
    );
    const isOlder = servers.some(({ raft }) => raft.currentTerm > term);
    if (!hasLock && isOlder && isMajority(configuration, holders)) parts.push(en.table.olderTerm);
    // Other voters than these have committed it. tallies.test.ts checks that count.
    const label = hasLock && !isMajority(configuration, holders) ? null : parts.join(', ');
    const hasOtherHolder = holders.some((holder) => listHalves(configuration).every((half) => !half.includes(holder)));
    counts.push({ index, term, label, hasLock, hasOtherHolder });
  }
  return counts;
}

/** Compares the table with the engine throughout a random run, and adds the kinds of counts that occurred to `seen`. */
function checkRandomRun(seed: number, broken: ClusterSpec['broken'], seen: Set<string>): void {
  const { spec, faultySteps } = runSwarm(seed, (sampled) => ({ ...sampled, broken }));
  const timeline = runTimeline(spec, { steps: Math.min(faultySteps, 1000) });
  const isSafe = broken.every((name) => getBrokenRule(name).falls === undefined);
  const oracle = new CommitOracle();
  const locked = new Map<number, number>();
  for (let step = 0; step <= timeline.steps; step++) {
    const world = timeline.worldAt(step);
    oracle.observe(world);
    if (step % 4 !== seed % 4) continue;
    const where = `seed ${seed}, step ${step}`;
    const drawing = drawAt(timeline, step);
    expectRowsToMatch(drawing, world, where);
    const isChecked = ({ index }: { readonly index: number }): boolean => !oracle.wasCompactedAtOnce(index);
    const counts = readCounts(drawing).filter(isChecked);
    const expected = listExpectedCounts(drawing, world, oracle.listCommitted(world, isSafe)).filter(isChecked);
    // A label that is wider than its column can crowd out the text of others.
    const isCrowded = [...expected, ...counts].some(({ label }) => /old|new/.test(label ?? ''));
    // A count that leaves out a copy is shown only if there is room to say whose configuration counts.
    const shown = expected.map(({ hasOtherHolder, ...count }, position) =>
      count.label === null || ((isCrowded || hasOtherHolder) && counts[position]?.label === '')
        ? { ...count, label: counts[position]?.label }
        : count,
    );
    expect(counts, where).toEqual(shown);
    const highestKnown = Math.max(...listServers(world).map(({ raft }) => raft.commitIndex));
    for (const { index, term, label, hasLock } of counts) {
      if (hasLock && index > highestKnown) seen.add('lock that no server knows');
      if (label.includes(en.table.olderTerm)) seen.add('older term');
      if (label.includes('new')) seen.add('joint');
      if (locked.has(index) && (locked.get(index) !== term || !hasLock)) seen.add('lock lost');
      if (hasLock) locked.set(index, term);
    }
    for (const { disk } of listServers(world)) if (disk.log.baseIndex > 0) seen.add('snapshot');
  }
}

it('equals the engine in random runs of Raft, where an entry never loses its lock', () => {
  const seen = new Set<string>();
  for (const seed of sampleSeeds([8, 34, 36], 24)) checkRandomRun(seed, [], seen);
  expect([...seen].sort()).toEqual(['joint', 'lock that no server knows', en.table.olderTerm, 'snapshot']);
}, 600_000);

it.each(['longerLogWins', 'voteTwice', 'ignoreWindow'] as const)('equals the engine in random runs with %s', (rule) => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= sampleSize(1, 12); seed++) checkRandomRun(seed, [rule], seen);
  expect(seen.size).toBeGreaterThan(0);
});

it('reads "3 of 5, older term" without a lock in Figure 8, in every box', async () => {
  const { timeline, stops } = await simulateSceneToLastStop('old-term-trap');
  for (const size of [WIDE, { width: 290, height: 150 }]) {
    const count = readCounts(drawAt(timeline, stops[6]?.step ?? 0, {}, size)).find(({ index }) => index === 2);
    expect(count).toEqual({
      index: 2,
      term: 2,
      label: `${en.table.counts.all(3, 5)}, ${en.table.olderTerm}`,
      hasLock: false,
    });
  }
});

it('locks an entry once a majority stores it, before the leader knows', () => {
  const actions = [{ at: 200, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' }];
  const scenario = {
    raftlight: 1,
    servers: 3,
    network: { latencyMs: 10 },
    timers: { scriptMs: { S1: [100] } },
    actions,
  };
  const hasLock = (atMs: number): boolean | undefined => {
    const timeline = runTimeline(scenario, { atUs: atMs * 1000 });
    return readCounts(drawAt(timeline, timeline.steps, {}))[0]?.hasLock;
  };
  expect([hasLock(215), hasLock(225), hasLock(235)]).toEqual([false, true, true]);
});

it('drops votedFor, state, term and role in this order, unless they are asked for', async () => {
  const { timeline } = await simulateSceneToLastStop('two-leaders');
  const listColumns = (width: number, more = {}): string =>
    drawAt(timeline, timeline.steps, more, { width, height: 300 })
      .grid.sideColumns.map(({ id }) => id)
      .join(' ');
  expect([...new Set(Array.from({ length: 46 }, (_, index) => listColumns(700 - 10 * index)))]).toEqual([
    'name role term votedFor commitIndex state',
    'name role term commitIndex state',
    'name role term commitIndex',
    'name role commitIndex',
    'name commitIndex',
  ]);
  expect(listColumns(320, { columns: { votedFor: true } })).toBe('name votedFor commitIndex');
});

it('shows only terms rather than fold entries that differ', () => {
  const servers = [1, 2].map((last) => {
    const log = Array.from({ length: 47 }, (_, index) => (index < 40 ? 1 : last));
    return { id: `S${last}`, state: { currentTerm: 2, log } };
  });
  const { grid } = drawAt(runTimeline({ raftlight: 1, servers }, { steps: 0 }), 0, {}, { width: 358, height: 200 });
  expect([grid.first, grid.last]).toEqual([39, 47]);
});

it('folds a long log before it drops the commands, and keeps the commit bar in view', () => {
  const load = { at: 300, every: 20, until: 800, do: 'submit', client: 'C1', command: 'set x 15', server: 'S1' };
  const scenario = { raftlight: 1, servers: 3, timers: { scriptMs: { S1: [20] } }, actions: [load] };
  const timeline = runTimeline(scenario, { atUs: 1_000_000 });
  const { grid, rows, pointers } = drawAt(timeline, timeline.steps, {}, { width: 320, height: 260 });
  expect(grid.last - grid.first + 1).toBeGreaterThanOrEqual(3);
  expect(rows[0]?.cells.flatMap((cell) => listTexts(drawLogCell(cell)))).toContain('x=15');
  expect(pointers).toHaveLength(3);
});

it('narrows cells that have no commands before it folds any, as for the logs to repair on a 4:3 projector', () => {
  const { grid } = drawAt(Timeline.of(scenarioToSpec(createMessyLogsScenario(5))), 0, {}, { width: 215, height: 260 });
  expect([grid.first, grid.last]).toEqual([1, 6]);
});

it.each([330, 380, 440, 520])('draws each lock below its own entry in a table of %i px', async (width) => {
  const { timeline } = await simulateSceneToLastStop('best-leader');
  const { marks } = drawAt(timeline, 0, { isWhole: true }, { width, height: 220 });
  const offsets = flatten(marks).flatMap((mark) => {
    const [bar, lock] = mark.kind === 'group' && mark.className === 'stored-count' ? mark.marks : [];
    return bar?.kind === 'rect' && lock?.kind === 'group' ? (lock.x - bar.x) / bar.width : [];
  });
  expect(offsets.length).toBeGreaterThan(1);
  expect(offsets.filter((share) => share < 0 || share > 1)).toEqual([]);
});

it('leaves out the commit bars together with the column that they show', async () => {
  const { timeline } = await simulateSceneToLastStop('same-log');
  expect(drawAt(timeline, timeline.steps).pointers).toHaveLength(3);
  expect(drawAt(timeline, timeline.steps, { columns: { commitIndex: false } }).pointers).toEqual([]);
});

it('counts an entry that only the older of two leaders has', () => {
  const actions = [
    {
      at: 200,
      do: 'partition',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    },
    { at: 210, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
  ] as const;
  const timeline = runTimeline({ ...defaultScenario, actions }, { atUs: 1_000_000 });
  const drawing = drawAt(timeline, timeline.steps);
  expect(readCounts(drawing)).toEqual([{ index: 1, term: 1, label: '2 of 5', hasLock: false }]);
});

it('shows a snapshot and a commit bar that lie among the collapsed entries', () => {
  const writes = Array.from(
    { length: 30 },
    (_, index) => ({ at: 200 + 20 * index, do: 'submit', client: 'C1', command: 'add x 1', server: 'S1' }) as const,
  );
  const actions = [
    ...writes,
    { at: 330, do: 'snapshot', server: 'S1' },
    { at: 350, do: 'crash', server: 'S2' },
  ] as const;
  const timeline = runTimeline({ ...defaultScenario, actions }, { atUs: 1_000_000 });
  const { grid, marks, pointers } = drawAt(timeline, timeline.steps, {}, { width: 360, height: 250 });
  expect(grid.first).toBeGreaterThan(10);
  // S2 has crashed, and a commitIndex of 0 has no bar.
  expect(pointers).toHaveLength(4);
  expect(flatten(marks)).toContainEqual(expect.objectContaining({ fill: 'wash-0' }));
});

it('exports the entries that have just been overwritten, struck out', async () => {
  const { scenario, timeline } = await simulateSceneToLastStop('old-term-trap');
  let step = 1;
  while (!timeline.eventsOf(step).some(({ fact }) => fact.type === 'LogTruncated')) step++;
  const { marks } = FIGURE_BUILDERS.logs(
    createFigureInput(scenario, timeline, { step, atUs: timeline.index.atUs(step) }, 0, en),
  );
  expect(flatten(marks).filter(({ className }) => className === 'replaced-entry')).toHaveLength(1);
});

it.each([
  [84, ['x=2', '3', 'x=3']],
  [58, ['x=2', 'x=3']],
  [52, ['3', 'x=3']],
  [18, ['3']],
])('shows as much of an overwritten entry as the new one leaves of a cell of %i px', (width, texts) => {
  const cell = { width, height: 36, term: 3, command: 'x=3', look: 'uncommitted' } as const;
  expect(listTexts(drawLogCell({ server: 1, index: 1, ...cell, replacedTerm: 2, replacedCommand: 'x=2' }))).toEqual(
    texts,
  );
});

it.each([
  [100, ['1', 'C 123|345']],
  [58, ['123|345']],
  [30, ['1', 'C']],
])('names the servers of a configuration for as long as they fit, in a cell of %i px', (width, texts) => {
  expect(
    listTexts(
      drawLogCell({ server: 1, index: 1, width, height: 20, term: 1, command: 'C 123|345', look: 'committed' }),
    ),
  ).toEqual(texts);
});

it('lists servers in a configuration by their own names', () => {
  const name = (id: number): string => ['Ann', 'Bob', 'Cy'][id - 1] ?? '';
  expect(formatConfigurationLabel({ voters: [1, 2], learners: [3], old: null }, name)).toBe('C Ann,Bob+Cy');
});
