import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FEATURE_CLI_COMMANDS } from '#features/commands.ts';
import { runCommandLine } from '#package/cli/command.ts';
import type { CliIo } from '#package/cli/io.ts';
import { fillTemplate } from '#texts/template.ts';
import { consecutive, inOrder, patternOf } from '../../../test/text-patterns.ts';
import { localizeLogReport } from '../src/describe/report.ts';
import { analyzeSampleLogs, encodeUtf8, loadSampleLogs, SAMPLE_CLUSTERS } from './samples.ts';
import { en, zhHans } from './texts.ts';

/** Runs the `logs` command on in-memory files. */
async function logs(line: string, files: Readonly<Record<string, string>> = {}) {
  let output = '';
  let errors = '';
  const read = (path: string): Uint8Array => {
    const text = files[path];
    if (text === undefined) throw Object.assign(new Error(path), { code: 'ENOENT' });
    return encodeUtf8(text);
  };
  const io: CliIo = {
    out: (text) => {
      output += text;
    },
    err: (text) => {
      errors += text;
    },
    read,
    identify: () => expect.unreachable(),
    checkWritable: () => expect.unreachable(),
    inspect: () => expect.unreachable(),
    async *readChunks(path) {
      // Chunks can end anywhere, including in the middle of a line.
      const bytes = await Promise.resolve(read(path));
      for (let at = 0; at < bytes.length; at += 1000) yield bytes.subarray(at, at + 1000);
    },
    open: () => ({ write: () => undefined, close: () => undefined }),
  };
  const exit = await runCommandLine(
    ['logs', ...line.split(' ').filter((word) => word !== '')],
    io,
    FEATURE_CLI_COMMANDS,
  );
  return { exit, output, errors };
}

const FILES = Object.fromEntries(
  loadSampleLogs('hashicorp-cluster').map(({ name, lines }) => [`/var/log/${name}`, `${lines.join('\n')}\n`]),
);
const ALL = Object.keys(FILES).join(' ');

it('reports what happened, with the supporting lines', async () => {
  const { exit, output, errors } = await logs(ALL, FILES);
  expect({ exit, errors }).toEqual({ exit: 0, errors: '' });
  expect(output).toMatch(patternOf(en.clusterLogs.summary.leaderless, { count: 3 }));
  expect(output).toContain(
    `\n03:45:46.4  ${fillTemplate(en.clusterLogs.members.removed, { peer: 'server-1' })}\n            server-3.log:98\n`,
  );
});

it('prints one JSON object with --json', async () => {
  const { output } = await logs(`${ALL} --json`, FILES);
  const { lastLeader, findings } = JSON.parse(output) as { lastLeader: unknown; findings: Record<string, unknown>[] };
  expect(lastLeader).toEqual({ leader: 'server-3', term: 10 });
  expect(findings).toContainEqual({
    type: 'memberChanged',
    change: 'removed',
    peer: 'server-1',
    from: '2026-12-18T03:45:46.385Z',
    to: '2026-12-18T03:45:46.385Z',
    text: fillTemplate(en.clusterLogs.members.removed, { peer: 'server-1' }),
    evidence: [{ file: 'server-3.log', line: 98 }],
  });
});

it('marks in JSON the counts that may be too low because lines are missing', async () => {
  const slowIn = async (lines: readonly string[]): Promise<unknown> => {
    const { output } = await logs('n1.log --json', { 'n1.log': `${lines.join('\n')}\n` });
    const { findings } = JSON.parse(output) as { findings: Record<string, unknown>[] };
    return findings.find(({ type, what }) => type === 'slow' && what === 'disk');
  };
  const [{ lines } = { lines: [] }] = loadSampleLogs('etcd-disks');
  expect(await slowIn(lines)).not.toHaveProperty('isAtLeast');
  const some = lines.filter((line) => !line.includes('became candidate'));
  expect(await slowIn(some)).toHaveProperty('isAtLeast', true);
});

it.each(['', '--json', '--markdown'])('names no server, address or file with --neutral %s', async (option) => {
  const { output } = await logs(`${ALL} --neutral ${option}`, FILES);
  expect(output).toContain('S3');
  expect(output).not.toMatch(/server-\d|10\.77|\/var/);
});

it('escapes names in Markdown', async () => {
  const line = '{"level":"info","ts":"2026-01-02T03:04:05Z","msg":"starting an etcd server","name":"<b>*n1*"}\n';
  const { output } = await logs('a.log --markdown', { 'a.log': line });
  expect(output).toContain('\\<b\\>\\*n1\\* started.');
});

describe('a violation of Raft', () => {
  const FILE = {
    'etcd.log': ['a switched to configuration voters=(10 11)', 'a became leader at term 4', 'b became leader at term 4']
      .map((msg, second) => JSON.stringify({ level: 'info', ts: `2026-01-02T03:04:1${second}Z`, msg }))
      .join('\n'),
  };

  it('comes last in the report, and makes the command exit with 3', async () => {
    const { exit, output } = await logs('etcd.log', FILE);
    expect(exit).toBe(3);
    expect(output).toMatch(
      inOrder(/03:04:12\.0 {2}.*\n.*\n\n/, consecutive(patternOf(en.clusterLogs.summary.illegal, { count: 1 }), /\n$/)),
    );
    expect(output).toContain(
      `${fillTemplate(en.clusterLogs.violations.twoLeaders, { server: 'a', peer: 'b', term: 4 })}\n            etcd.log:2,3\n`,
    );
  });

  it('is in the JSON object with its lines', async () => {
    const { exit, output } = await logs('etcd.log --json', FILE);
    const { violations } = JSON.parse(output) as { violations: unknown };
    expect(exit).toBe(3);
    expect(violations).toEqual([
      {
        at: '2026-01-02T03:04:12.000Z',
        text: fillTemplate(en.clusterLogs.violations.twoLeaders, { server: 'a', peer: 'b', term: 4 }),
        type: 'twoLeaders',
        term: 4,
        servers: ['a', 'b'],
        evidence: [
          { file: 'etcd.log', line: 2 },
          { file: 'etcd.log', line: 3 },
        ],
      },
    ]);
  });
});

describe('bad input', () => {
  it.each([
    ['', 'FILE is missing: expected the paths of logs, or - for the standard input'],
    ['nothing.log', 'nothing.log: there is no such file'],
    ['words.txt', patternOf(en.clusterLogs.summary.unknownFile, { file: 'words.txt', lines: 2 })],
    ['empty.log', patternOf(en.clusterLogs.summary.unknownFile, { file: 'empty.log', lines: 0 })],
  ])('"logs %s" exits with an error message', async (line, pattern) => {
    const { exit, output, errors } = await logs(line, { 'words.txt': 'some\nwords\n', 'empty.log': '' });
    expect({ exit, output }).toEqual({ exit: 2, output: '' });
    expect(errors).toMatch(pattern);
  });

  it('does not prevent the valid files from being read', async () => {
    const { exit, output, errors } = await logs(`${ALL} words.txt`, { ...FILES, 'words.txt': 'some\n' });
    expect(exit).toBe(0);
    expect(output).toContain(fillTemplate(en.clusterLogs.members.removed, { peer: 'server-1' }));
    expect(errors).toContain(fillTemplate(en.clusterLogs.summary.unknownFile, { file: 'words.txt', lines: 1 }));
  });
});

it.each(SAMPLE_CLUSTERS)('reports everything about %s in Chinese, too', (cluster) => {
  const { summary, findings } = localizeLogReport(analyzeSampleLogs(loadSampleLogs(cluster)), zhHans);
  for (const text of [summary, ...findings.map((finding) => finding.text)]) {
    expect(text).toMatch(/\p{Script=Han}.*。$/u);
    expect(text).not.toMatch(/undefined|null|NaN|[{}]/);
  }
});

describe('logs in a custom format', () => {
  const manual = readFileSync('plugins/diagnose/docs/cluster-logs.md', 'utf8');
  const blockOf = (kind: string): string => new RegExp(`^\`\`\`${kind}\n(.*?)^\`\`\``, 'ms').exec(manual)?.[1] ?? '';
  const format = blockOf('json');
  const log = blockOf('log');

  it('are reported as the manual documents', async () => {
    const { exit, output, errors } = await logs('--format lab.json out.log', { 'lab.json': format, 'out.log': log });
    expect({ exit, errors }).toEqual({ exit: 0, errors: '' });
    expect(output).toBe(blockOf('report'));
  });

  it('are read the same with other line endings, capitalization and a byte-order mark', async () => {
    const windows = `\ufeff${format.replaceAll('\n', '\r\n').replace('"means": "stopped"', '"Means": "Stopped"')}`;
    const files = { 'lab.json': windows, 'out.log': `\ufeff${log.replaceAll('\n', '\r\n')}` };
    expect((await logs('--format lab.json out.log', files)).output).toBe(blockOf('report'));
  });

  it.each([
    '{ "logFormat": 1, "lines": [',
    format.replace('S{server} killed', 'S{sever} killed'),
    format.replace('"means": "stopped"', '"\\u001b[1m": 1, "means": "\\u001b[2J"'),
    format.replace('"0.1 ms"', '"\\u001b[2J"'),
    format.replace('"stopped"', '"stoped"'),
    format.replace('voted for S{peer}', 'voted'),
    format.replace('1', '2'),
  ])('fail with an error message and its location if the description is invalid: %#', async (text) => {
    const { exit, errors } = await logs('--format lab.json out.log', { 'lab.json': text, 'out.log': log });
    expect(exit).toBe(2);
    expect(errors).toMatchSnapshot();
    expect(errors).not.toContain('\u001b');
  });

  it('suggest a fix if no line is recognized, or if none matches the description', async () => {
    const files = { 'lab.json': format, 'other.log': 'S1 leads\n', 'out.log': log };
    expect((await logs('out.log', files)).errors).toContain(en.logFormat.describe);
    expect((await logs('--format lab.json other.log', files)).errors).toContain(
      fillTemplate(en.logFormat.noneFits, { format: 'lab.json' }),
    );
    expect((await logs('--format no.json out.log', files)).errors).toContain('no.json: there is no such file');
  });
});
