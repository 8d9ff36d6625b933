import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from '@playwright/test';

test.skip(process.platform === 'win32', 'needs a POSIX shell');

/** Runs a shell script in the test's own folder, where `run` plays a scene with the built command line. */
function runShell(script: string) {
  const cwd = test.info().outputPath('files');
  mkdirSync(cwd);
  writeFileSync(`${cwd}/out`, 'earlier');

  const run = `run() { "${process.execPath}" "${resolve('lib/raftlight.js')}" run scene:first-election --until 1s "$@"; }`;
  const { status, stdout, stderr } = spawnSync('sh', ['-c', `${run}; ${script}`], { cwd, encoding: 'utf8' });
  return { status, stdout, stderr, names: readdirSync(cwd), out: readFileSync(`${cwd}/out`, 'utf8') };
}

test('a file that is cut short is an error, and the earlier file stays', () => {
  expect(runShell(`trap '' XFSZ; ulimit -f 1; run --trace out`)).toMatchObject({
    status: 2,
    stderr: '--trace: the file out cannot be written: it exceeds the file size limit\n',
    names: ['out'],
    out: 'earlier',
  });
});

test('redirected output that is cut short is an error', () => {
  expect(runShell(`trap '' XFSZ; ulimit -f 1; run --json > out`).status).toBe(2);
});

test('pipes and devices are written in place', () => {
  const { stdout } = runShell('mkfifo pipe; cat pipe & run --trace pipe --shiviz /dev/null > /dev/null; wait');
  expect(stdout).toMatch(/^\{.*\}\n/);
});

test('Ctrl+C leaves no temporary file', async () => {
  const cwd = test.info().outputPath('files');
  mkdirSync(cwd);
  const args = ['run', '#/run?servers=3', '--until', '80000s', '--trace', 'a', '--shiviz', 'b'];
  const child = spawn(process.execPath, [resolve('lib/raftlight.js'), ...args], { cwd });
  const exit = once(child, 'exit');

  await expect.poll(() => readdirSync(cwd)).toHaveLength(2);
  child.kill('SIGINT');

  expect(await exit).toEqual([null, 'SIGINT']);
  expect(readdirSync(cwd)).toEqual([]);
});
