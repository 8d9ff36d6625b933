import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { checkWritable, identifyFile, openOutputFile } from '#package/cli/output-file.ts';
import { runCliInMemory } from './memory-io.ts';

it.each([
  ['run a.json --trace ./a.json', '--trace: "./a.json" is an input (a.json)'],
  ['run a.json --code my.py --shiviz my.py', '--shiviz: "my.py" is an input;'],
  ['run a.json --trace x --shiviz ./x', '--shiviz: "./x" is also the output of --trace'],
  ['picture a.svg --at 1s -o a.svg', '-o: "a.svg" is an input'],
  ['search --code my.py -o my.py', '-o: "my.py" is an input'],
  ['check found/seed-2.json --seeds 1..4294967295 --out found', '--out: "found/seed-2.json" is an input'],
  ['check my.py --step 1 --csv ./my.py', '--csv: "./my.py" is an input'],
  ['check my.py --step 1 --csv nowhere/g.csv', '--csv: the file nowhere/g.csv cannot be written'],
  ['check class --csv class/list.csv', '--csv: "class/list.csv" is an input'],
])('refuses %s before any work', async (command, message) => {
  const files = { 'a.json': '{}', 'a.svg': '{}', 'found/seed-2.json': '{}', 'my.py': 'mine', 'class/list.csv': 'Ada,' };
  const { exit, output, errors, io } = await runCliInMemory(command, files);

  expect([exit, output, errors]).toEqual([2, '', expect.stringContaining(message)]);
  expect(Object.fromEntries(io.files)).toEqual(files);
});

it('does not grade the CSV that an earlier run has saved in the folder', async () => {
  const command = 'check class --csv class/grades.csv';
  const first = await runCliInMemory(command, { 'class/list.csv': 'Ada,#/task/new-leader?do=time-out-S3@20ms' });
  const second = await runCliInMemory(command, Object.fromEntries(first.io.files));

  expect([second.exit, second.output, second.io.files]).toEqual([0, first.output, first.io.files]);
});

describe.skipIf(process.platform === 'win32')('on disk', () => {
  let folder = '';
  const at = (name: string) => join(folder, name);

  beforeEach(() => {
    folder = fs.mkdtempSync(join(tmpdir(), 'output-'));
    fs.writeFileSync(at('file'), 'earlier', { mode: 0o640 });
    fs.symlinkSync('file', at('link'));
    fs.symlinkSync('missing', at('dangling'));
  });
  afterEach(() => fs.rmSync(folder, { recursive: true }));

  it('all names of a file have one identity, and a device has none', () => {
    fs.linkSync(at('file'), at('hard'));
    const [file, link, hard, missing, dangling] = ['file', 'link', 'hard', 'missing', 'dangling']
      .map(at)
      .map(identifyFile);

    expect([link, hard, dangling]).toEqual([file, file, missing]);
    expect(missing).not.toBe(file);
    expect(identifyFile('/dev/null')).toBeNull();
  });

  it('a file is replaced through its link when the new one is complete, and keeps its mode', () => {
    const sink = openOutputFile(at('link'));
    sink.write('x'.repeat(100_000));
    expect(fs.readFileSync(at('file'), 'utf8')).toBe('earlier');

    sink.close();
    expect(fs.statSync(at('file'))).toMatchObject({ size: 100_000, mode: 0o100640 });
    expect(fs.readdirSync(folder).sort()).toEqual(['dangling', 'file', 'link']);
  });

  it('a missing folder, or a folder in place of the file, is found without writing', () => {
    expect(() => checkWritable(at('nope/file'))).toThrow(expect.objectContaining({ code: 'ENOENT' }));
    expect(() => checkWritable(folder)).toThrow(expect.objectContaining({ code: 'EISDIR' }));

    checkWritable(at('new'));
    expect(fs.readdirSync(folder)).toHaveLength(3);
  });

  function closeAfterRefusal(code: string): void {
    const rename = vi.spyOn(fs, 'renameSync').mockImplementationOnce(() => {
      throw Object.assign(new Error('refused'), { code });
    });
    const sink = openOutputFile(at('file'));
    sink.write('result');
    try {
      sink.close();
    } finally {
      rename.mockRestore();
    }
  }

  it('a rename that is refused for a moment is repeated', () => {
    closeAfterRefusal('EPERM');
    expect(fs.readFileSync(at('file'), 'utf8')).toBe('result');
  });

  it('a result that cannot be renamed stays, and the error names it', () => {
    expect(() => closeAfterRefusal('EXDEV')).toThrow(/the result is in .*\.tmp$/);

    const kept = fs.readdirSync(folder).filter((name) => name.endsWith('.tmp'));
    expect(kept.map((name) => fs.readFileSync(at(name), 'utf8'))).toEqual(['result']);
  });

  it('a link to a missing file creates that file', () => {
    openOutputFile(at('dangling')).close();
    expect(fs.lstatSync(at('missing')).isFile()).toBe(true);
  });
});
