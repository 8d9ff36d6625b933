import { expect, test } from 'vitest';
import { openRun } from '../../../src/package/index.ts';
import { formatScenario } from '../../../src/run/scenario/format.ts';
import { scenarioToSpec } from '../../../src/run/scenario/spec.ts';
import { LINES } from '../../../src/run/script/lines.ts';
import { parseLine } from '../../../src/run/script/parse.ts';
import { findScriptEnd, findScriptLine, isScaffoldingStep } from '../../../src/run/script/source-map.ts';
import { type DescribedScript, readScript } from '../../../src/texts/describe/script.ts';
import { en } from '../../../src/texts/en/index.ts';
import { atLevel } from '../../level.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

const toText = (lines: string): string => `servers: A B C\n${lines.replaceAll(' / ', '\n')}`;

function compile(lines: string): DescribedScript {
  const read = readScript(toText(lines), en);
  if (!read.ok) throw new Error(read.error.map(({ line, column, message }) => `${line}:${column} ${message}`).join());
  return read.value;
}

test.each(Object.entries(LINES))('the examples of %s are read as that kind', (kind, { examples }) => {
  for (const text of examples)
    expect(parseLine({ line: 1, column: 1, text }, ['A', 'B', 'C', 'D']).clauses).toMatchObject([{ kind }]);
});

test.each([
  ['a running server restarts', 'A wins / all servers restart / expect A.role == follower'],
  ['a switch has its own line', 'prevote: on / reads: readindex / A times out / expect A.currentTerm == 0'],
  ['one link is cut', 'cut the link between A and C / A wins / A commits x / expect C.lastLogIndex == 0'],
  ['reads and snapshots have synonyms', 'A wins / read x from A / A receives a read of x / A trims its log'],
  ['a crashed server is started', 'kill B / start B again / B wins'],
  ['an unreachable server is cut off', 'A wins / C becomes unreachable / A commits x / C lacks x / C is a follower'],
  ['a change is proposed', 'A wins / A proposes adding D / A commits / A appends remove A / A commits / A steps down'],
  ['a follower compacts after a heartbeat', 'A wins / A commits x / A sends a heartbeat to B / B snapshots'],
  ['a stale leader campaigns', 'A wins / B wins with C / A wins / expect A.currentTerm == 3'],
  ['an open election is finished', 'A times out and becomes candidate / A wins / expect A.currentTerm == 1'],
  ['refused pre-votes teach the term', 'with: preVote / C dies / A wins in term 6 / C restarts / C wins with B'],
  ['a commit avoids a candidate', 'A wins / C times out / A commits x / expect leader(A)'],
  [
    'a no-op commits inherited entries',
    'with: noop / A wins / A appends x / A copies to B / B wins / expect C.lastLogIndex == 0 / B commits x',
  ],
  ['heartbeats take no time', `with: etcd / A wins / ${'A heartbeats B, lost / '.repeat(6)}expect leader(A)`],
  [
    'voters stick to a running leader',
    'with: stickiness / A wins / A heartbeats / C becomes candidate / B refuses C / C wins',
  ],
  ['sessions add no entry', 'with: mit-lab / A wins / A commits x / expect A.lastLogIndex == 1'],
  [
    'an unknown commit counts',
    'A wins / A appends x / A copies x to B, reply lost / x is committed / expect A.commitIndex == 0',
  ],
  [
    'a delayed request waits',
    'A wins / A appends x / A copies x to B, delayed / x is not committed / the delayed message arrives / x is committed',
  ],
  [
    'a snapshot covers only its own entries',
    'A wins / A appends x / B wins / B commits y, z / B snapshots / B commits w / y is committed / x is not committed',
  ],
  ['a new server catches up', 'with: dissertation / A wins / A commits x / A adds D / expect D.lastLogIndex == 2'],
  [
    'a given leader goes on',
    'A: 1 2 / B: [1] / leader: A in term 3 / committed: 1 / A commits x / expect C.log == A.log',
  ],
])('%s', (_, lines) => {
  expect(compile(lines).lines.filter(({ status }) => status !== 'done')).toEqual([]);
});

test.each([
  ['A wins / A appends x / A dies / A restarts / A wins / A is isolated / A commits x', 'refused', 'own term'],
  ['A wins / A proposes removing A / A steps down', 'refused', 'Write “A commits” first.'],
  ['A wins / A adds D / A removes B', 'refused', 'Write “A commits” first.'],
  ['A wins / A commits x / B snapshots', 'refused', '“A sends a heartbeat to B”'],
  ['B crashes / B snapshots', 'refused', 'crashed'],
  ['B: 1 / A wins with B, C', 'refused', 'B refuses: its log is more up to date.'],
  ['A times out / B refuses A', 'refused', 'B votes for A.'],
  ['with: preVote / A is isolated / A becomes candidate', 'refused', 'majority'],
  ['with: readIndex / A wins / A reads x', 'refused', 'no reply'],
  ['A comes back up', 'refused', 'A has not crashed.'],
  ['A wins / A is isolated / A reads x', 'refused', 'The read goes into the log at index 1'],
  ['A wins / A commits x / is x lost?', 'answered', 'No. x'],
  ['A wins / A appends x / is x lost?', 'answered', 'No. x'],
  ['A wins / A appends x / B wins / B commits y / is x lost?', 'answered', 'Yes.'],
  ['A wins / A commits x=1 / B reads x', 'refused', 'B is not the leader. It redirects the client to A.'],
  ['B reads x', 'refused', 'It does not know of a leader'],
  ['A wins / A appends x / B has x', 'refused', 'B does not have x.'],
  ['A wins / A appends x / B doesn’t have x / who has x?', 'answered', 'stored on A.'],
  ['A wins / A appends x / x is lost', 'refused', 'stored on A.'],
  ['A wins / A appends x / B wins / B commits y / x is overwritten', 'done', 'No server has x.'],
  ['A wins / A appends x / A copies x to B, but it is lost / B lacks x', 'done', 'not have'],
  ['A wins / A crashes / A is still leader', 'refused', 'A has crashed.'],
  ['A wins / B wins with C / who is leader?', 'answered', 'term 1. B is the leader'],
  ['A wins / A steps down', 'refused', 'cannot reach any server with a newer term'],
  ['A wins / B wins with C / A steps down / A is a follower', 'done', 'term 2'],
  ['A wins / can A append x and commit it? / what is A’s log?', 'answered', 'empty'],
  ['A wins / A appends x / can x be committed?', 'answered', 'Yes'],
  ['B: 1 / will B vote for C?', 'answered', 'B refuses'],
  ['C times out 3 times / what is C’s term?', 'answered', 'term 3'],
  ['C requests votes', 'done', 'in flight'],
  ['C requests votes from B / C requests votes from A', 'done', 'A votes for C.'],
  ['A wins / client sets x=1 / client sets x=2 / client sets x=1 / A reads x', 'done', 'x=1'],
  ['A wins / A commits 3 entries / what is A’s commit index?', 'answered', 'is 3'],
  ['A wins / A commits x / A snapshots / B installs the snapshot', 'refused', 'no need to send'],
  ['A wins / A commits x / A snapshots / D joins / A sends its snapshot to D / D has x', 'done', 'snapshot'],
  ['A wins, commits x and adds D / A commits / remove B / is A leader?', 'answered', 'the leader'],
  ['A wins / A appends a no-op / A commits a no-op / show A’s log', 'answered', ': [1 noop].'],
  ['with: noop / A wins / A appends a no-op', 'done', 'when elected'],
  ['C crashes / partition A | B', 'done', 'cuts off C'],
  ['A tries to append x', 'tried', 'A is not the leader.'],
  ['A and B crash / who can win?', 'answered', 'No server would win now. With all servers back, A, B and C can win.'],
])('%s is %s', (lines, status, verdict) => {
  const last = compile(lines).lines.at(-1);
  expect(last?.status).toBe(status);
  expect(last?.verdict).toContain(verdict);
});

test.each([
  ['A becoms leader', /^2:3 .*“A becomes leader”/],
  ['C restarts with data loss', /keeps its disk/],
  ['A transfers leadership to B', /not support leadership transfer/],
  ['A wins / A commits the no-op', /noOpOnElection/],
  ['A wins / A appends 3 entries / A commits 3 entries', /list the entries/],
  ['A wins / A commits x / only A has x', /cannot be checked/],
  ['A wins twice', /repeat the line/],
  ['A is leader?', /who is leader/],
  ['A starts a pre-vote', /with: preVote/],
  ['can A crash? B crashes', /^2:/],
  ['A wins with 2', /^2:/],
  ['D crashes', /no server “D”/],
  ['A does not crash', /only what happens/],
  ['A starts an election and fails', /^2:/],
  ['A wins / A appends x and naps', /^3:/],
  ['A wins / A commits quickly', /no entry/],
  ['A wins with B, C and A crash', /two ways/],
  ['partition A | B', /Put C/],
  ['A: 1 3 / B: 2 3', /^3:1 .*must be identical/],
  ['?! / '.repeat(1000), /^1001:1/],
])('mistake %# is reported, not guessed', (lines, message) => {
  expect(() => compile(lines)).toThrow(message);
});

test.runIf(atLevel('ci'))('names the line at which the actions run out', () => {
  expect(() => compile('heal / A wins in term 99999')).toThrow(/^3:1 .*20000/);
});

test('numbers name servers only if they are declared so', () => {
  const steps = '3 times out 2 times\nexpect S3.currentTerm == 2';
  expect(readScript(`servers: 1 2 3\n${steps}`, en)).toMatchObject({
    value: { lines: [{ status: 'done' }, { status: 'done' }] },
  });
  expect(readScript(`servers: 3\n${steps}`, en).ok).toBe(false);
});

test('unreachable logs get a warning, and sessions a note', () => {
  expect(compile('A: 1 / B: 2 / C: 3 / with: mit-lab')).toMatchObject({
    warnings: [{ line: 2 }],
    notes: [{ line: 5 }],
  });
});

test('pasted text gives the same run, and leaves no messages behind', async () => {
  const pasted =
    '\ufeff```\r\nServers: A, B and C\r\n1. a\u00a0is elected.\r\n- Then the leader commits “x = 1”\r\n```';
  const run = await openRun(new Uint8Array(Buffer.from(pasted, 'utf16le')));
  const { actions = [] } = compile('A wins / A commits x=1').scenario;
  expect(run.scenario.actions).toEqual(actions);
  run.play({ step: actions.length });
  expect(run.state().messages).toEqual([]);
});

test('steps know their line, as long as the run follows the script', () => {
  const spec = scenarioToSpec(compile('A wins / A heartbeats B, lost').scenario);
  const [loss = 0] = spec.script?.losses ?? [];
  expect([loss, loss + 1].map((step) => isScaffoldingStep(spec, step))).toEqual([false, true]);
  expect(findScriptLine(spec, loss)).toBe(3);

  const whatIf = { ...spec, actions: spec.actions.slice(0, loss) };
  expect([findScriptLine(whatIf, 1), findScriptLine(whatIf, loss), findScriptEnd(whatIf)]).toEqual([2, null, null]);
});

test('a script that begins with a comment is not taken for a link', async () => {
  const { errors } = await runCliInMemory('run a.raft', { 'a.raft': '# Title\nS1 winns' });
  expect(errors).toContain('a.raft:2:4');
});

test('why asks at the last line', async () => {
  const { output } = await runCliInMemory('why a.raft', { 'a.raft': toText('A wins / A crashes') });
  expect(output).toContain('There is no leader.');
});

test.each(['run', 'story'])('%s does not repeat a verdict as NOT DONE', async (verb) => {
  const { output, errors } = await runCliInMemory([verb, 'a.raft'], {
    'a.raft': toText('A wins / A commits x / A removes B / A tries to remove C'),
  });
  expect(output + errors).not.toContain('NOT DONE');
});

test('a file, a link and a saved scenario give the same verdicts, and an edited one gives none', async () => {
  const lines = 'A wins / B appends x';
  const { scenario } = compile(lines);
  const files = {
    'a.raft': toText(lines),
    'a.json': formatScenario(scenario),
    'edited.json': formatScenario({ ...scenario, actions: [] }),
  };
  for (const file of ['a.raft', 'a.json', `#/run?script=${encodeURIComponent(toText(lines))}`]) {
    const { exit, output } = await runCliInMemory(['run', file, '--json'], files);
    expect(exit).toBe(7);
    expect(JSON.parse(output)).toMatchObject({
      step: scenario.actions?.length,
      script: [{ line: 2, status: 'done', text: 'A wins' }, { status: 'refused' }],
    });
  }
  expect((await runCliInMemory('run edited.json', files)).output).not.toContain('✓');
  for (const verb of ['story', 'picture'])
    expect(await runCliInMemory([verb, 'a.raft'], files)).toMatchObject({ exit: 0, errors: '' });
});

test.each([
  ['A pauses', '“A is isolated”'],
  ['A resumes', '“A comes back”'],
  ['A wins / B wins with C / A catches up', '“A replicates to B”'],
  ['A wins / partition A B | C / A adds D', 'added later'],
])('the error for "%s" names a way out', (lines, advice) => {
  expect(() => compile(lines)).toThrow(advice);
});
