import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FIGURE_EXPORTERS } from '#features/export/formats/picture.ts';
import { toMarkdownEventTable, toMermaidSequenceDiagram } from '#features/export/formats/sequence.ts';
import { resolveColour, TERM_COLOURS } from '#picture/svg/svg.ts';
import { parseScenario } from '#scenario/parse.ts';
import { en } from '#texts/en/index.ts';
import { createFigureInputAt, loadTestScene } from '../../picture/moments.ts';
import { playScriptForStory } from '../../story/samples.ts';
import { splitSvgIntoLines } from '../../svg-snapshot.ts';
import { patternOf } from '../../text-patterns.ts';

/** Server names that contain each export format's special characters. */
const NAMES = ['a_b{1}$5', '<b>&"x";', 'end; #1 %%', '东京一号机房', '\u202eabc|\\`'];

function named() {
  const servers = NAMES.map((label, index) => ({ id: `S${index + 1}`, label }));
  const actions = [{ at: 200, do: 'submit', client: 'C1', command: 'set x 3' }];
  const read = parseScenario({ raftlight: 1, seed: 4, servers, actions });
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  return createFigureInputAt(read.value, 400);
}

const LIGHT = { view: 'logs', theme: 'light' } as const;

describe('a name is escaped', () => {
  it('in SVG', () => {
    const svg = FIGURE_EXPORTERS.svg(named(), LIGHT);
    const drawing = new DOMParser().parseFromString(svg, 'image/svg+xml');
    const texts = [...drawing.querySelectorAll('text')].map(({ textContent }) => textContent);
    for (const name of NAMES) expect(texts).toContain(name);
  });

  it('in TikZ', () => {
    const tex = FIGURE_EXPORTERS.tex(named(), LIGHT);
    expect(tex).toContain('a\\_b\\{1\\}\\$5');
    expect(tex).toContain('end; \\#1 \\%\\%');
    expect(tex).toContain('% Compile with XeLaTeX or LuaLaTeX');
    // Every non-comment line is a complete command, and all braces are balanced.
    for (const line of tex.split('\n').filter((row) => !row.startsWith('%'))) {
      const bare = line.replace(/\\[{}]/g, '');
      expect(bare.split('{').length).toBe(bare.split('}').length);
    }
  });

  it('in Mermaid, where # and ; end a text, and in Markdown', () => {
    const lines = FIGURE_EXPORTERS.mmd(named()).split('\n');
    expect(lines).toContain('    participant S3 as end#59; #35;1 #37;#37;');
    expect(
      lines.slice(1).every((line) => line === '' || /^ {4}(participant|Note over) \w\w|^ {4}\w\w-/.test(line)),
    ).toBe(true);
    expect(FIGURE_EXPORTERS.md(named())).toContain('\\<b\\>\\&"x"; → ');
    // A right-to-left override in a name must not affect the surrounding text.
    expect(FIGURE_EXPORTERS.md(named())).not.toContain('\u202e');
  });
});

it.each([
  ['@ops/on-call', '`@ops/on-call`'],
  ['www.example.com', '`www.example.com`'],
  ['http://a.example', '`http://a.example`'],
  ['me@example.com', '`me@example.com`'],
  [':fire: rack', '`:fire:` rack'],
  ['rack #12|GH-3', 'rack `#12`\\|`GH-3`'],
  ['`@a`', '\\``@a`\\`'],
  ['a_b 10:30:00', 'a\\_b 10:30:00'],
])('keeps the name %s as text in Markdown on GitHub', (label, cell) => {
  const read = parseScenario({ raftlight: 1, servers: [{ id: 'S1', label }], timers: { scriptMs: { S1: [5] } } });
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  expect(FIGURE_EXPORTERS.md(createFigureInputAt(read.value, 50))).toContain(`| ${cell} |`);
});

it('declares the LaTeX support that the characters of a name need', () => {
  const texOf = (label: string): string => {
    const read = parseScenario({ raftlight: 1, servers: [{ id: 'S1', label }] });
    return read.ok ? FIGURE_EXPORTERS.tex(createFigureInputAt(read.value, 1), LIGHT) : '';
  };
  expect(texOf('Dąbrowa')).toMatch(/preamble: \\usepackage\[T1]\{fontenc}(?!.*XeLaTeX)/s);
  expect(texOf('Dương')).toContain('XeLaTeX');
  expect(texOf('Oslo')).not.toMatch(/fontenc|XeLaTeX/);
});

it('omits heartbeats, even lost ones, but lists other lost messages', () => {
  const actions = [{ at: 400, do: 'partition', groups: [['S1', 'S2'], ['S3']] }];
  const read = parseScenario({ raftlight: 1, servers: 3, timers: { scriptMs: { S1: [50] } }, actions });
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  const list = FIGURE_EXPORTERS.md(createFigureInputAt(read.value, 900));
  expect(list).toMatch(/S3 → S1 \| .*\(lost\)/);
  expect(list).not.toContain('S1 → S3');
});

it('notes in every format that a run with a broken rule is not Raft', () => {
  const read = parseScenario({ raftlight: 1, servers: 3, broken: ['voteTwice'] });
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  const subject = createFigureInputAt(read.value, 400);
  for (const format of Object.values(FIGURE_EXPORTERS))
    expect(format(subject, LIGHT)).toMatch(patternOf(en.topbar.notRaft));
});

it('has the colours of the page', () => {
  const tokens = readFileSync('src/page/styles/tokens.css', 'utf8');
  const tokenOf = (name: string, from = 0): string => {
    const value = new RegExp(`${name}: ([^;]+);`).exec(tokens.slice(from))?.[1] ?? '';
    const inner = /^var\((.+)\)$/.exec(value)?.[1];
    return inner === undefined ? value : tokenOf(inner);
  };
  const dark = tokens.indexOf('[data-theme="dark"]');
  for (const [term, hue] of TERM_COLOURS.entries()) {
    expect(resolveColour('light', `edge-${term}`)).toBe(tokenOf(`--edge-${term}`));
    expect(resolveColour('dark', `edge-${term}`)).toBe(tokenOf(`--edge-${term}`, dark));
    expect(hue).toBe(tokenOf(`--term-${term}`));
    expect(resolveColour('light', `on-term-${term}`)).toBe(tokenOf(`--on-term-${term}`));
  }
  for (const ink of ['text', 'text-2', 'text-3', 'line', 'line-strong'] as const) {
    expect(resolveColour('light', ink)).toBe(tokenOf(`--${ink}`));
    expect(resolveColour('dark', ink)).toBe(tokenOf(`--${ink}`, dark));
  }
});

it('draws the picture in the manual; after a visual change, run this test with -u', async () => {
  const subject = createFigureInputAt(await loadTestScene('repairing-logs'), 20);
  await expect(splitSvgIntoLines(FIGURE_EXPORTERS.svg(subject, LIGHT))).toMatchFileSnapshot(
    '../../../docs/images/repairing-logs.svg',
  );
});

describe('TikZ', () => {
  it('writes the minus sign of a clock so that pdfLaTeX can read it', async () => {
    const tex = FIGURE_EXPORTERS.tex(createFigureInputAt(await loadTestScene('averaging-clocks'), 300), {
      ...LIGHT,
      view: 'story',
    });
    expect(tex).toContain('$-$');
    expect(tex).not.toContain('XeLaTeX');
  });

  it('adds no space before the picture', () => {
    expect(FIGURE_EXPORTERS.tex(named(), LIGHT)).not.toMatch(/^\\definecolor.*[^%\n]$/m);
  });

  it('keeps the names of lanes distinct, and their hyphens apart', () => {
    const labels = ['consul-virginia1', 'consul-virginia2', 'a--b'];
    const servers = labels.map((label, index) => ({ id: `S${index + 1}`, label }));
    const tex = FIGURE_EXPORTERS.tex(createFigureInputAt({ raftlight: 1, servers }, 10), { ...LIGHT, view: 'story' });
    expect(tex).toMatch(/consul.*1\};\n.*consul.*2\};\n.* a-\\kern0pt-b\};/);
  });
});

it.each([toMermaidSequenceDiagram, toMarkdownEventTable])(
  'format %# marks only the copy of a duplicated message',
  (format) => {
    const script = ['S1 wins', 'S1 appends x=1', 'S1 replicates to S2, duplicated', 'the delayed message arrives'];
    const requests = format(playScriptForStory(script.join('\n')))
      .split('\n')
      .filter((line) => line.includes('AppendEntries'));
    expect(requests.map((line) => line.includes('(duplicate'))).toEqual([false, true]);
  },
);
