import { expect, it } from 'vitest';
import type { World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { buildLogAnswerFigure } from '#features/export/formats/log-answer.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { en } from '#languages/script/texts/english.ts';
import { layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { drawLogs, flattenLogsDrawing } from '#picture/logs/logs.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { getPayloadAppearance } from '#picture/messages/message-appearance.ts';
import { listDrawnMessages } from '#picture/messages/message-layout.ts';
import { createFigureInputAt } from '../../picture/moments.ts';

const SIZE = { width: 620, height: 480 };

/** Returns the figure input at the end of a script, and every world up to there. */
function play(text: string) {
  const compiled = compileScript(text);
  if (!compiled.ok) throw new Error(compiled.error.map(({ key }) => key).join());

  const { scenario, world } = compiled.value;
  const input = createFigureInputAt(scenario, world.nowUs / 1000);
  const worlds = Array.from({ length: world.step + 1 }, (_, step) => input.timeline.worldAt(step));
  const addresses = world.hosts.map(({ address }) => address);
  const context = { ...input, spec: input.timeline.spec, layout: layOutCluster(addresses, world.links, SIZE) };
  return { context, world, worlds };
}

/** Returns the vote requests at the end of a script, as `from>to`. */
function listVoteRequests(text: string): { inFlight: string[]; drawn: string[] } {
  const { context, world } = play(text);
  const format = (envelopes: ReturnType<typeof listDrawnMessages>): string[] =>
    envelopes
      .filter(({ message }) => message.type === 'RequestVoteRequest')
      .map(({ from, to }) => `${context.name(from)}>${context.name(to)}`);
  return { inFlight: format([...messagesInFlight(world)]), drawn: format(listDrawnMessages(world, context)) };
}

it('hides a vote request that is left over from a decided election', () => {
  expect(listVoteRequests('servers: A B C\nA becomes leader with B')).toEqual({ inFlight: ['A>C'], drawn: [] });
});

it.each([
  ['an open election', 'servers: A B C\nA times out'],
  ['a crashed candidate that nobody has answered', 'servers: A B C\nA times out\nA crashes'],
])('draws the vote requests of %s', (_, text) => {
  expect(listVoteRequests(text).drawn).toEqual(['A>B', 'A>C']);
});

it('draws an old vote request that a later line answers', () => {
  const { context, worlds } = play('servers: A B C\nA becomes leader with B\nC votes for A');
  const isWaiting = (world: World): boolean =>
    messagesInFlight(world).some(({ to, message }) => to === 3 && message.type === 'RequestVoteRequest');
  const drawn = worlds
    .filter(isWaiting)
    .slice(-1)
    .flatMap((world) => listDrawnMessages(world, context));
  expect(drawn.map(({ message }) => message.type)).toContain('RequestVoteRequest');
});

it('shows only the term of a typed entry, and still names a real no-op', () => {
  const { context, world, worlds } = play('with: noOpOnElection\nA: 1 2\nB: 1\nC: 1\nA wins\nA commits the no-op');
  const { rows } = drawLogs({ ...context, world }, SIZE);
  expect(rows[1]?.cells.slice(0, 3).map(({ command }) => command)).toEqual(['', '', 'no-op']);

  const typed = play('A: 1 2\nB: 1\nC: 1\nA wins\nA replicates entry 2 to B');
  const listLabels = (some: readonly World[], source: typeof context): string[] =>
    some.flatMap((each) => messagesInFlight(each).map(({ message }) => getPayloadAppearance(message, source).label));
  expect(listLabels(typed.worlds, typed.context)).toContain('2');
  expect(listLabels(typed.worlds, typed.context)).not.toContain('no-op');
  expect(listLabels(worlds, context)).toContain('no-op');
});

function countLocks(marks: readonly FigureMark[]): number {
  const counts = marks.map((mark) => (mark.kind === 'group' ? countLocks(mark.marks) : 0));
  return marks.filter(({ className }) => className === 'lock').length + counts.reduce((sum, count) => sum + count, 0);
}

it.each([290, 330, 360, 420])('gives each stretch of committed entries its lock, in a table of %i px', (width) => {
  const { context, world } = play('A: 1 1 2 2 2 2\nB: 1 1 2 2 2\nC: 1 1 2 2 2 2 2\nD: 1\nE: 1 1 1 1 1 1 1 1');
  const drawing = drawLogs({ ...context, world, isWhole: true }, { width, height: 200 });
  expect(drawing.counts.filter(({ isLocked }) => isLocked)).toHaveLength(5);
  // Index 1 has five copies, index 2 has four, and indexes 3 to 5 have three.
  expect(countLocks(flattenLogsDrawing(drawing))).toBe(3);
});

it.each([
  ['x=1', true],
  ['x=-1', false],
])('shows %s in the debugger’s table of five entries, and the roles if they fit too', (command, hasRoles) => {
  const commits = ['a=1', 'b=2', 'c=3', command, 'd=4'].map((each) => `S1 commits ${each}`);
  const { context, world } = play(['servers: 5', 'S1 wins', ...commits].join('\n'));
  const options = { ...context, world, columns: { term: true }, prefersRoles: true };
  const drawing = drawLogs(options, { width: 335, height: 220 });
  expect(JSON.stringify(flattenLogsDrawing(drawing))).toContain(`"text":"${command}"`);
  expect(drawing.grid.sideColumns.some(({ id }) => id === 'role')).toBe(hasRoles);
});

const CHANGE = 'servers: 3\nS1 wins\nS1 commits x=1\nS1 takes a snapshot\nS1 adds S4\nS1 appends y=2';

function drawVerdicts(question: string): ReturnType<typeof buildLogAnswerFigure> {
  const { context, world } = play(`${CHANGE}\n${question}`);
  return buildLogAnswerFigure({ ...context, step: world.step });
}

it.each([
  ['is y=2 committed?', false],
  ['can S2 win?', false],
  ['who can win?', true],
  ['can y=2 be lost?', true],
])('answers “%s” with the table of verdicts: %s', (question, hasVerdicts) => {
  expect(drawVerdicts(question) !== null).toBe(hasVerdicts);
});

it.each(['is entry 2 committed?', 'can S3 win?'])(
  'answers “%s” about typed logs with the table of verdicts',
  (question) => {
    const { context, world } = play(`S1: 1 1\nS2: 1 1\nS3: 1\n${question}`);
    expect(buildLogAnswerFigure({ ...context, step: world.step })).not.toBeNull();
  },
);

it('labels a configuration, a snapshot and a new server in the table of verdicts', () => {
  const drawn = JSON.stringify(drawVerdicts('who can win?'));
  for (const label of ['C 1234', 'y=2', en.logs.snapshotMedium(1, 1), en.scriptTexts.logs.notMember])
    expect(drawn).toContain(`"text":"${label}"`);
});

function listVerdictTexts(script: string): string[] {
  const { context, world } = play(script);
  const drawn = JSON.stringify(buildLogAnswerFigure({ ...context, step: world.step }));
  return [...drawn.matchAll(/"text":"([^"]*)"/g)].map(([, text = '']) => text);
}

it.each([
  ['A is isolated\nwho can win?', ['No, 1 of 3', 'Yes, 2 of 3', 'Yes, 2 of 3']],
  ['B cannot reach C\nA crashes\nwho can win?', ['No, 0 of 3', 'No, 1 of 3', 'No, 1 of 3']],
  ['A is isolated\nwhich entries are safe?', ['Yes, 3 of 3', 'Yes, 3 of 3', 'Yes, 3 of 3']],
])('counts the votes that %j asks about', (lines, expected) => {
  const texts = listVerdictTexts(`servers: A B C\nA wins\nA commits k=1\n${lines}`);
  expect(texts.filter((text) => /^(Yes|No)\b/.test(text))).toEqual(expected);
});

it('exports the table of verdicts with the faults that decide it', () => {
  const texts = listVerdictTexts('servers: A B C\nA wins\nA commits k=1\nB pauses\nC is isolated\nwho can win?');
  expect(texts).toEqual(expect.arrayContaining(['Can it win now?', 'frozen']));
  expect(texts.join(' ')).toContain('B is frozen. The network is partitioned: A, B | C.');
});
