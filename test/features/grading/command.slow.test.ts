import { strToU8, zipSync } from 'fflate';
import { beforeAll, expect, it } from 'vitest';
import { signProgram } from '#features/build-raft/model/signature.ts';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { buildScenarioHash } from '#package/cli/page.ts';
import { interpreterPort } from '#scenario/code.ts';
import { appendLinkScreen } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

beforeAll(interpreterPort.load);

/** A link as the lab makes it, with its open pane. */
async function handIn(code: string, step: number): Promise<string> {
  const hash = await buildScenarioHash({ raftlight: 1, servers: 3, code }, { build: String(step) });
  const panes = { isOpen: true, maximised: null, tabs: ['code'] };
  return `https://example.org/${await appendLinkScreen(hash, { panes }, deflateCompression)}`;
}

it('grades each row by the step that is due, whatever is wrong with the others', async () => {
  const ahead = await handIn(getSolution(3), 4);
  const endless = getSolution(2).replace('  votes = [me]', '  while true:\n    votes = [me]');
  const rows = [
    'Name,Link',
    'Nobody,',
    `"Lovelace, Ada",${ahead}`,
    `One step,${await handIn(getSolution(1), 1)}`,
    `Cut,${ahead.slice(0, 200)}`,
    `Endless,${await handIn(endless, 2)}`,
    'No code,https://example.org/#/build',
    'Scene,https://example.org/#/scene/first-election',
    '李华,#/task/new-leader?do=time-out-S3@20ms',
  ];

  const files = { 'class.csv': rows.join('\r\n') };
  const { exit, output, errors, io } = await runCliInMemory('check class.csv --step 2', files, { isTerminal: true });
  expect(exit).toBe(6);
  expect(output + errors).toMatchSnapshot();
  expect(io.progressLines.at(-1)).toContain('4 of 4');
});

it('takes a name from Hand in, unless a list gives one', async () => {
  const signed = signProgram(signProgram(getSolution(1), 'Someone Else'), ' 李华 ');
  const link = await handIn(signed, 1);
  const files = { 'raft.py': signed, 'mail.txt': `Hello,\n${link}`, 'class.csv': `Name,Link\nAda,${link}\n,${link}` };

  const { output } = await runCliInMemory('check class.csv raft.py mail.txt --step 1 --json', files);
  const rows = ['Ada', '李华', '李华', '李华'].map((name) => ({ name, score: 1 }));
  expect(JSON.parse(output)).toMatchObject({ rows });
});

it('saves the names of a list and of loose files in one column', async () => {
  const files = { 'class.csv': 'Student,Link\nAda,#/task/new-leader', 'bo.txt': '#/task/new-leader' };
  const { output } = await runCliInMemory('check class.csv bo.txt --csv -', files);

  const firstCells = output.split('\r\n', 3).map((line) => line.replace('\uFEFF', '').split(',')[0]);
  expect(firstCells).toEqual(['Student', 'Ada', 'bo']);
  expect(output).not.toContain('Name');
});

it('asks all ten steps by default, and exits with 0 only if every row is solved', async () => {
  const files = { 'Ada.txt': await handIn(getSolution(2), 2) };
  const { exit, output } = await runCliInMemory('check Ada.txt --json', files);
  expect([exit, JSON.parse(output)]).toMatchObject([
    6,
    { solved: false, rows: [{ line: 1, label: 'Ada', task: 'Build Raft', solved: false, score: 2, maxScore: 10 }] },
  ]);
  expect((await runCliInMemory('check Ada.txt --step 2', files)).exit).toBe(0);
});

it('has no note about the layout of a single link, which keeps its own step', async () => {
  const { exit, output, errors } = await runCliInMemory(['check', await handIn(getSolution(1), 1)]);
  expect([exit, errors]).toEqual([0, '']);
  expect(output).toContain('1 of 10 steps pass');
});

it.each([
  ['check class.txt --step 11', 'no step “11”'],
  ['check class.txt --seeds 1', 'this file contains a link'],
  ['check names.txt', 'names.txt contains no Raftlight link'],
  ['check plain.json', '--seeds'],
  ['check nowhere.csv', 'there is no such file'],
  ['check class.txt --csv class.txt', 'is an input'],
  ['check class.xlsx', 'Save the links as CSV'],
])('refuses %s', async (command, message) => {
  const files = {
    'class.txt': 'https://example.org/#/build',
    'names.txt': 'Ada',
    'class.xlsx': 'PK\x03\x04',
    'plain.json': {},
  };
  const { exit, errors } = await runCliInMemory(command, files);
  expect([exit, errors]).toEqual([2, expect.stringContaining(message)]);
});

it('says only the cause about a list without links', async () => {
  const { errors } = await runCliInMemory('check names.csv', { 'names.csv': 'Name,Link\nAda,' });
  expect(errors).not.toContain('--seeds');
});

interface Report {
  rows: { name: string; file: string; task: string | null; score: number | null; warnings: string[] }[];
  skipped: object[];
}

async function grade(args: string, files: Record<string, unknown>): Promise<Report> {
  return JSON.parse((await runCliInMemory(`check ${args} --step 2 --json`, files)).output) as Report;
}

it('gives the same scores to a list, a folder, a ZIP and several files', async () => {
  const [ada = '', bo = '', cy = ''] = [2, 1, 3].map(getSolution);
  const named = {
    'Ada.py': ada.replaceAll('\n', '\r\n'),
    'Bo.raftlight.json': JSON.stringify({ raftlight: 1, servers: 3, code: bo }),
    'Cy.html': `<a href="${await handIn(cy, 3)}">here</a>`,
    'Dee.py': 'on start(:',
  };
  const entries = Object.entries(named);
  const list = `Name,Link\nAda,${await handIn(ada, 1)}\nBo,${await handIn(bo, 2)}\nCy,${await handIn(cy, 9)}\nDee,`;

  const reports = [
    await grade('class.csv', { 'class.csv': list }),
    await grade('class/', Object.fromEntries(entries.map(([name, text]) => [`class/${name}`, text]))),
    await grade('class.zip', {
      'class.zip': zipSync(Object.fromEntries(entries.map(([name, text]) => [name, strToU8(text)]))),
    }),
    await grade(Object.keys(named).join(' '), named),
  ];

  for (const { rows } of reports)
    expect(rows.map(({ name, score }) => `${name} ${score}`)).toEqual(['Ada 2', 'Bo 1', 'Cy 2', 'Dee null']);
  expect(reports.map(({ rows }) => rows[0]?.file)).toEqual(['class.csv', 'class/Ada.py', 'class.zip/Ada.py', 'Ada.py']);
  expect(reports[0]?.skipped).toEqual([{ file: 'class.csv', line: 1 }]);
});

it('has one row for each submission and task, in which the best link counts', async () => {
  const [poor, good] = [await handIn(getSolution(1), 1), await handIn(getSolution(2), 2)];
  const task = 'https://example.org/#/task/new-leader?do=time-out-S3@20ms';
  const list = `Name,Link\nAda,${poor}${good} ${task} ${good.slice(0, 99)}\nBo,${poor}\nbo,${good}`;

  const { rows } = await grade('class.csv', { 'class.csv': list });

  expect(rows.map(({ name, task, score, warnings }) => [name, task, score, ...warnings])).toMatchSnapshot();
});

it('writes a grade book with the input’s columns, in which a name is no formula', async () => {
  const link = await handIn(getSolution(1), 1);
  const files = { 'class.csv': `ID;Name;Link;Feedback\n7;=1+1;${link};-\n8;"Bo; ""B""";;\n`, 'cy.py': getSolution(2) };

  const { io } = await runCliInMemory('check class.csv cy.py --step 2 --csv grades.csv', files);

  expect(io.files.get('grades.csv')?.replace(link, 'LINK').split('\r\n')).toMatchSnapshot();
});

it('names the layout, each student’s ID, and the file that has earned the score', async () => {
  const files = {
    'class/Wei Li_17_assignsubmission_file/a.py': getSolution(1),
    'class/Wei Li_17_assignsubmission_file/b.py': getSolution(2),
    'class/Wei Li_18_assignsubmission_file/a.py': getSolution(1),
  };
  const { output, io } = await runCliInMemory('check class --step 2 --json --csv grades.csv', files);

  expect(JSON.parse(output)).toMatchObject({
    layout: 'Moodle',
    rows: [
      { id: '17', score: 2 },
      { id: '18', score: 1, warnings: [] },
    ],
  });
  expect(io.files.get('grades.csv')).toContain('\nWei Li,class/Wei Li_17_assignsubmission_file/b.py,17,Build Raft,2,');
});

it('keeps a negative number a number', async () => {
  const list = 'Name,Late,Sum,Link\nAda,-2,-2+3,#/task/new-leader';
  expect((await runCliInMemory('check a.csv --csv -', { 'a.csv': list })).output).toContain("Ada,-2,'-2+3,");
});

it('asks for the steps that a students’ link says are due', async () => {
  const { exit } = await runCliInMemory('check #/build?due=2 --code my.py', { 'my.py': getSolution(2) });
  expect(exit).toBe(0);
});

it('merges files with names like Canvas’s only with --canvas', async () => {
  const names = ['tue_1_1001_ada', 'tue_1_1002_ben', 'wed_2_1003_chen', 'thu_3_1004_dora'];
  const files = Object.fromEntries(names.map((name) => [`class/${name}.py`, getSolution(1)]));

  const plain = await runCliInMemory('check class --step 1', files);
  expect(plain.output).toContain('4 of 4');
  expect(plain.errors).toContain('--canvas');

  const merged = await runCliInMemory('check class --step 1 --canvas --json', files);
  expect(JSON.parse(merged.output)).toMatchObject({ layout: 'Canvas', rows: { length: 3 }, notes: [] });
});

it('replaces the results in a grade book that is graded again', async () => {
  const files = { 'list.csv': 'Name,Link\nAda,#/task/new-leader?do=time-out-S3@20ms' };
  const first = (await runCliInMemory('check list.csv --csv a.csv', files)).io.files.get('a.csv') ?? '';

  const second = await runCliInMemory('check a.csv --csv b.csv', { 'a.csv': first });
  expect(second.io.files.get('b.csv')).toBe(first);
});

it.each([
  [1, []],
  [2, ['All links were made at step 1, but they are graded up to step 2.']],
])('says whether any link was made at the due step %i', async (step, notes) => {
  const files = { 'list.csv': `Ada,${await handIn(getSolution(1), 1)}` };
  const { output } = await runCliInMemory(`check list.csv --step ${step} --json`, files);

  expect(JSON.parse(output)).toMatchObject({ notes });
});

it('aligns the scores whatever the names are written in', async () => {
  const names = ['Zoe\u0308 Me\u0301bu', 'Ọ\u0300ṣun', '李华（二班）', 'Bob Stone'];
  const rows = names.map((name) => `${name},#/task/new-leader`);
  const { output } = await runCliInMemory('check class.csv', { 'class.csv': rows.join('\n') });

  const gaps = [...output.matchAll(/ +(?=0 of 1)/g)].map(([gap]) => gap.length);
  expect(gaps).toEqual([8, 4, 12, 9].map((width) => 16 - width));
});
