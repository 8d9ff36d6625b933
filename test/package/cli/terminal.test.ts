import { describe, expect, it } from 'vitest';
import { createTerminal } from '#package/cli/terminal.ts';
import { runCliInMemory } from './memory-io.ts';

function fakeTerminal(isTTY: boolean) {
  const written: string[] = [];
  const clock = { ms: 0 };
  const stream = { isTTY, write: (text: string) => written.push(text) };
  return { written, clock, ...createTerminal(stream, stream, () => clock.ms) };
}

describe('the terminal', () => {
  it('shows progress after a second, throttled, and clears it before other output', () => {
    const { written, clock, progress, out } = fakeTerminal(true);
    for (const ms of [900, 1000, 1050, 1100]) {
      clock.ms = ms;
      progress?.(`at ${ms}`);
    }
    out('done\n');
    expect(written).toEqual(['\r\x1b[Kat 1000', '\r\x1b[Kat 1100', '\r\x1b[K', 'done\n']);
  });

  it('receives no control characters from a file', () => {
    const { written, out } = fakeTerminal(true);
    out('a\x1b[2J\rb\tc\r\n');
    expect(written).toEqual(['a\\u001b[2J\\u000db\tc\r\n']);
  });

  it('escapes output to a pipe too, and shows no progress there', () => {
    const { written, progress, out } = fakeTerminal(false);
    out('\x7f');
    expect({ written, progress }).toEqual({ written: ['\\u007f'], progress: undefined });
  });
});

it.each([
  ['run cluster.json --until 30s', /^Playing: \d+ of 30 s, 512 events/m],
  ['run cluster.json --steps 600', /^Playing: \d+ s, 512 events/m],
  ['why cluster.json --at 30s', /^Playing: \d+ of 30 s/m],
  ['picture cluster.json --at 30s', /^Playing: \d+ of 30 s/m],
  ['check cluster.json --seeds 1..2', /^Seed 2 of 1\.\.2, 0 failed$/m],
])('%s reports its progress', async (line, expected) => {
  const { io } = await runCliInMemory(line, { 'cluster.json': {} }, { isTerminal: true });
  expect(io.progressLines.join('\n')).toMatch(expected);
});

describe('text from a file or link', () => {
  const title = 'a\u009b2J\u202eb\nVIOLATION';

  it('is escaped, and cannot forge a line', async () => {
    const { output } = await runCliInMemory('run a.json --steps 1', { 'a.json': { title } });
    expect(output.split('\n')[0]).toBe('a\\u009b2J\\u202eb\\u000aVIOLATION');
  });

  it('keeps its value in JSON', async () => {
    const { output } = await runCliInMemory('run a.json --steps 1 --json', { 'a.json': { title } });
    expect(output).not.toMatch(/[\u009b\u202e]/);
    expect(JSON.parse(output)).toMatchObject({ title });
  });

  it.each([
    [['run', '#/run?%1b]0;t%07=1', '--steps', '1'], '\\u001b]0'],
    [['run', 'no\nfile'], 'no\\u000afile: there is no such file'],
    [['\x1bc'], 'unknown command "\\u001bc"'],
  ])('is escaped in the message of %j', async (line, expected) => {
    expect((await runCliInMemory(line)).errors).toContain(expected);
  });
});
