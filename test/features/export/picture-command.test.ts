import { describe, expect, it } from 'vitest';
import { en } from '#texts/en/index.ts';
import { listLanguages } from '#texts/languages.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

describe('picture', () => {
  it('chooses the format by the file extension', async () => {
    const begins = {
      'a.svg': '<svg xmlns=',
      'a.TEX': `% ${en.shell.logs}, 400.000 ms`,
      'a.mmd': 'sequenceDiagram\n    participant C1',
      'a.md': '| ms | Who | What |',
    };
    for (const [out, begin] of Object.entries(begins)) {
      const { exit, io } = await runCliInMemory(`picture scene:first-election --at 400ms -o ${out}`);
      expect(exit).toBe(0);
      expect(io.files.get(out)?.slice(0, begin.length)).toBe(begin);
    }
  });

  it('draws the processes of a lesson as a ring, with their state in place of logs', async () => {
    expect((await runCliInMemory('picture scene:ring --at 400ms')).output).toContain(
      `<title>${en.cluster.ring}, 400.000 ms</title>`,
    );
    const { output } = await runCliInMemory('picture scene:ring --at 400ms --view logs');
    expect(output).toContain('<title>Processes, 400.000 ms</title>');
    expect(output).toContain('>P7, crashed</text>');
  });

  it('supports the languages of the page', async () => {
    expect((await runCliInMemory('picture scene:first-election --at 400ms --language zh')).output).toContain('>任期<');
  });

  it.each([
    ['-o a.png', 'expected a name that ends with .svg, .tex, .mmd or .md, found "a.png"'],
    ['--view ring', '--view: expected cluster, logs, diagram, story, found "ring"'],
    ['--at 1s --from 2s', '--from: expected a time before --at'],
    ['--theme red', '--theme: expected light or dark, found "red"'],
    ['--language xx', `--language: expected ${listLanguages().join(' or ')}, found "xx"`],
    ['--at 1s -o nowhere/a.svg', '-o: the file nowhere/a.svg cannot be written'],
  ])('reports the error in %s', async (options, sentence) => {
    const { exit, errors } = await runCliInMemory(`picture scene:first-election ${options}`);
    expect(exit).toBe(2);
    expect(errors).toContain(sentence);
  });
});

it('takes the theme and the language of a link', async () => {
  const { output } = await runCliInMemory(['picture', '#/run?servers=3&at=1s&theme=dark&language=zh']);
  const flags = ['--theme', 'dark', '--language', 'zh'];
  expect(output).toBe((await runCliInMemory(['picture', '#/run?servers=3&at=1s', ...flags])).output);
});

it.each([
  ['--theme dark -o a.tex', '--theme is used for .svg only'],
  ['--view cluster -o a.md', '--view is not used for .md'],
  ['--from 100ms -o a.svg', '--from is used for --view story, --view diagram'],
])('notes that %s has no effect', async (flags, note) => {
  expect((await runCliInMemory(`picture a.json --at 1s ${flags}`, { 'a.json': {} })).errors).toContain(`note: ${note}`);
});
