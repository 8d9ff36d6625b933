import { expect, test } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { type DescribedScript, readScript } from '#languages/script/describe/script.ts';
import { describeDraft, formatScriptAsMarkdown } from '#languages/script/describe/script-draft.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { readDraft } from '#languages/script/model/draft.ts';
import { LINES } from '#languages/script/model/grammar/lines.ts';
import { parseLine } from '#languages/script/model/parse.ts';
import { en } from '#languages/script/texts/english.ts';
import { buildFileHash } from '#package/cli/page.ts';
import { openRun, parseScenario } from '#package/index.ts';
import { formatScenario } from '#scenario/format.ts';
import { formatScriptLink } from '#scenario/links/handwritten-link.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { fillTemplate } from '#texts/template.ts';
import { findScriptEnd, findScriptLine, isScriptScaffolding } from '#timeline/source-map.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

const toText = (lines: string): string => `servers: A B C\n${lines.replaceAll(' / ', '\n')}`;

function compile(lines: string): DescribedScript {
  const read = readScript(toText(lines), en);
  if (!read.ok) throw new Error(read.error.map(({ line, column, message }) => `${line}:${column} ${message}`).join());
  return read.value;
}

test.each(Object.entries(LINES))('the examples of %s are read as that kind', (kind, { examples }) => {
  for (const text of examples) {
    const { clauses } = parseLine({ line: 1, column: 1, text }, ['A', 'B', 'C', 'D']);
    expect(clauses.map(({ instructions }) => instructions[0]?.kind)).toEqual([kind]);
  }
});

test.each([
  ['B votes yes for A', 'B votes for A'],
  ['A adds C back to the cluster', 'A adds C'],
])('“%s” means “%s”', (written, usual) => {
  const parse = (text: string) => parseLine({ text, line: 1, column: 1 }, ['A', 'B', 'C']).clauses;
  expect(parse(written)).toEqual(parse(usual));
});

test('names the line at which the lines run out', () => {
  expect(() => compile('?! / '.repeat(1000))).toThrow(/^1001:1/);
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

test.each([
  // "# 选举" and "甲：1 1", "乙：1"
  ['GBK', '# \xd1\xa1\xbe\xd9\n\xbc\xd7\xa3\xba1 1\n\xd2\xd2\xa3\xba1', '选举', ['甲', '乙']],
  ['Windows-1252', '# Elei\xe7\xe3o\nJo\xe3o: 1 1\nRen\xe9: 1', 'Eleição', ['João', 'René']],
])('a file in %s is read, with a note that names the encoding', (encoding, bytes, title, labels) => {
  const { scenario, notes } = parseScenario(new Uint8Array(Buffer.from(bytes, 'latin1')));
  expect(scenario).toMatchObject({ title, servers: labels.map((label) => ({ label })) });
  expect(notes).toMatchObject([{ line: 1 }]);
  expect(notes[0]?.message).toContain(encoding);
});

test.each(['"P","1","2"\n"Q","1",""', 'P;1;2;\nQ;1;;'])('a CSV file without spaces is a script: %j', (text) => {
  expect(parseScenario(text).scenario.servers).toMatchObject([{ label: 'P' }, { label: 'Q' }]);
});

test('steps know their line, as long as the run follows the script', () => {
  const spec = scenarioToSpec(compile('A wins / A heartbeats B, lost').scenario);
  const [loss = 0] = spec.script?.losses ?? [];
  expect([loss, loss + 1].map((step) => isScriptScaffolding(spec, step))).toEqual([false, true]);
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
  expect(await runCliInMemory('picture a.raft', files)).toMatchObject({ exit: 0, errors: '' });
  expect(await runCliInMemory('story a.raft', files)).toMatchObject({ exit: 0 });
});

test('only a comment before the first step is the title', () => {
  expect(compile('# Title / A wins').scenario.title).toBe('Title');
  expect(compile('A wins / # (a) / A crashes').scenario.title).toBeUndefined();
});

test('a script can be as long as the manual says', () => {
  const line = `heal #`.padEnd(LIMITS.scriptLineLength, '.');
  expect(compileScript(Array.from({ length: LIMITS.scriptLines }, () => line).join('\n')).ok).toBe(true);
});

test('a file that begins with a brace is JSON, whatever its name', async () => {
  const { exit } = await runCliInMemory('run a.raft --until 1s', { 'a.raft': '{ "raftlight": 1, "servers": 3 }' });
  expect(exit).toBe(0);
});

test('the command line opens a script in the editor', async () => {
  const { scenario } = compile('A wins / A crashes');
  expect(await buildFileHash(scenario)).toBe(formatScriptLink(toText('A wins / A crashes'), null, {}));
  expect(await buildFileHash({ ...scenario, seed: 2 })).not.toContain('script=');
});

const UNSAFE = `# Two leaders
break: voteTwice
S1 times out # first
S3 times out
S2 votes for S1
S2 votes for S3
who is leader?
S1 tries to replicate → S3`;

test('the output of run names the cluster, and is the same script again', async () => {
  const run = async (text: string) => (await runCliInMemory('run a.raft', { 'a.raft': text })).output;
  const withoutNumbers = (output: string): string => output.replace(/^[ \d.]+|line \d+/gm, '');

  const output = await run(UNSAFE);
  expect(output).toContain('servers: S1 S2 S3\n');
  expect(withoutNumbers(await run(output))).toBe(withoutNumbers(output));
});

test('Markdown has the violation, and is the same after it is pasted back, edited and shared again', () => {
  const share = (text: string): string =>
    formatScriptAsMarkdown(describeDraft(runToCompletion(readDraft(text)), en), en);
  const edit = (text: string): string => text.replace('S2 votes for S3', 'S2 is a follower');

  const block = share(UNSAFE);
  expect(block).toContain(fillTemplate(en.scriptTexts.violation, { violation: '' }));
  expect(share(edit(`${block}\n\n[Open](http://localhost/#/run)\n`))).toBe(share(edit(UNSAFE)));
});

test('a question about one entry has an answer in JSON, and an undecided check is done', async () => {
  const questions = [
    'is entry 1 safe?',
    'what can happen to entry 2 of term 2?',
    'entry 1 is not committed',
    'who can win?',
  ];
  const files = { 'a.raft': ['A: 1 1', 'B: 1 2', 'C: -', ...questions].join('\n') };
  const { exit, output } = await runCliInMemory('run a.raft --json', files);

  const { script } = JSON.parse(output) as { script: { status: string; answer?: string }[] };
  expect(script.map(({ status, answer }) => `${status} ${answer}`)).toEqual([
    'done safe',
    'done open',
    'done unknown',
    'done undefined',
  ]);
  expect(exit).toBe(0);
});

test('the terminal prints the table of typed logs, and the export draws it', async () => {
  const files = { 'a.raft': 'A: 1 1 2\nB: 1 1 2\nC: 1 1 1 1\nD: 1 1 2 4\nE: 1' };
  expect((await runCliInMemory('run a.raft', files)).output).toMatchSnapshot();
  expect((await runCliInMemory('picture a.raft --view logs', files)).output).toContain(en.scriptTexts.logs.votesFrom);
});

test('why finds an entry that only snapshots hold', async () => {
  const lines = 'A wins / A commits k=1, k=2 / A sends a heartbeat / all servers take a snapshot';
  const { exit, output } = await runCliInMemory('why a.raft --about 1', { 'a.raft': toText(lines) });
  expect(exit).toBe(0);
  expect(output).toMatchSnapshot();
});

test('the story calls neither the original of a duplicate late, nor delayed', async () => {
  const files = { 'a.raft': toText('A times out / B votes for A, reply duplicated') };
  const { output } = await runCliInMemory('story a.raft', files);
  expect(output).toContain('duplicated');
  expect(output).not.toMatch(/\blate\b|delayed/);
});
