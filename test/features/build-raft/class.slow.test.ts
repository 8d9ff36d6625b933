import { beforeAll, expect, it } from 'vitest';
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
  expect([exit, errors]).toEqual([6, 'note: class.csv: skipped as a header or comment: line 1\n']);
  expect(output).toMatchSnapshot();
  expect(io.progressLines.at(-1)).toContain('8 of 8');
});

it('asks all ten steps by default, and exits with 0 only if every row is solved', async () => {
  const files = { 'class.txt': `Ada ${await handIn(getSolution(2), 2)}` };
  const { exit, output } = await runCliInMemory('check class.txt --json', files);
  expect([exit, JSON.parse(output)]).toMatchObject([
    6,
    { solved: false, rows: [{ line: 1, label: 'Ada', task: 'Build Raft', solved: false, score: 2, maxScore: 10 }] },
  ]);
  expect((await runCliInMemory('check class.txt --step 2', files)).exit).toBe(0);
});

it('has no note about the layout of a single link, which keeps its own step', async () => {
  const { exit, output, errors } = await runCliInMemory(['check', await handIn(getSolution(1), 1)]);
  expect([exit, errors]).toEqual([0, '']);
  expect(output).toContain('1 of 10 steps pass');
});

it.each([
  ['check class.txt --step 11', 'no step “11”'],
  ['check class.txt --seeds 1', 'this file contains a link'],
  ['check names.txt', 'this file contains no link'],
  ['check class.xlsx', 'save the links as CSV'],
])('refuses %s', async (command, message) => {
  const files = { 'class.txt': 'https://example.org/#/build', 'names.txt': 'Ada', 'class.xlsx': 'PK\x03\x04' };
  const { exit, errors } = await runCliInMemory(command, files);
  expect([exit, errors]).toEqual([2, expect.stringContaining(message)]);
});
