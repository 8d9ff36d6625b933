import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type BrowserType, chromium, firefox, type LaunchOptions } from '@playwright/test';
import { FIGURE_BUILDERS, FIGURE_EXPORTERS, type FigureName } from '#features/export/formats/picture.ts';
import { createFigureInputAt, loadTestScene, SAMPLE_SCENE_MOMENTS } from '../../test/picture/moments.ts';

// npm run more -- exported-pictures: checks exported figures of thirty moments in the programs that users open them
// with.
//
// SVG: Firefox and librsvg must place every word where Chromium does. TikZ: pdfLaTeX must compile every figure without
// missing characters. A program that is not installed is reported, but is not a failure.

const FOLDER = resolve('.cache/pictures');
/** Tolerance for rounding differences between renderers. Beyond it, a word would touch its neighbour. */
const MAX_OFFSET_PX = 3;

const XML_ENTITIES = { lt: '<', gt: '>', quot: '"', amp: '&' };

/** A word and the position of its centre. */
interface Word {
  readonly text: string;
  readonly x: number;
  readonly y: number;
}
interface Browsers {
  readonly chromium: LaunchOptions;
  readonly firefox: LaunchOptions | null;
}

const names: string[] = [];
mkdirSync(FOLDER, { recursive: true });
for (const [id, atMs] of SAMPLE_SCENE_MOMENTS) {
  const subject = createFigureInputAt(await loadTestScene(id), atMs);
  for (const view of Object.keys(FIGURE_BUILDERS) as FigureName[]) {
    const name = `${id}-${atMs}-${view}`;
    names.push(name);
    for (const format of ['svg', 'tex'] as const) {
      writeFileSync(join(FOLDER, `${name}.${format}`), FIGURE_EXPORTERS[format](subject, { view, theme: 'light' }));
    }
  }
}

const browsers = JSON.parse(readFileSync('.cache/browsers.json', 'utf8')) as Browsers;
const expected = await measureWordsInBrowser(chromium, browsers.chromium);
report('Chromium', `${names.length} pictures with ${expected.flat().length} words`);
if (browsers.firefox === null) reportMissing('Firefox');
else compare('Firefox', await measureWordsInBrowser(firefox, browsers.firefox));
const unknown = ['rsvg-convert', 'pdftotext'].filter((program) => !isInstalled(program));
if (unknown.length > 0) reportMissing('librsvg', unknown);
else compare('librsvg', names.map(measureWordsInLibrsvg));
if (isInstalled('pdflatex')) compile();
else reportMissing('pdfLaTeX');

function report(program: string, result: string): void {
  console.log(`${program.padEnd(10)}${result}`);
}

function reportMissing(program: string, parts: readonly string[] = [program]): void {
  report(program, `not checked, which is no failure. Not installed: ${parts.join(', ')}`);
}

function fail(program: string, problems: readonly string[]): void {
  report(program, `FAILED\n  ${problems.join('\n  ')}`);
  process.exitCode = 3;
}

function isInstalled(program: string): boolean {
  return spawnSync(program, ['--version']).error === undefined;
}

async function measureWordsInBrowser(type: BrowserType, options: LaunchOptions): Promise<Word[][]> {
  const browser = await type.launch({ ...options, chromiumSandbox: process.getuid?.() !== 0 });
  const page = await browser.newPage();
  const words: Word[][] = [];
  for (const name of names) {
    await page.goto(pathToFileURL(join(FOLDER, `${name}.svg`)).href);
    words.push(
      await page.evaluate(() =>
        [...document.querySelectorAll('text')].flatMap(({ firstChild, textContent }) =>
          [...textContent.matchAll(/\S+/g)].map(({ 0: text, index }) => {
            const range = document.createRange();
            range.setStart(firstChild as Text, index);
            range.setEnd(firstChild as Text, index + text.length);
            const { left, right, top, bottom } = range.getBoundingClientRect();
            return { text, x: (left + right) / 2, y: (top + bottom) / 2 };
          }),
        ),
      ),
    );
  }
  await browser.close();
  return words;
}

/**
 * Converts the SVG to PDF and reads the word positions from it, converting points (72 per inch) to px (96 per inch).
 */
function measureWordsInLibrsvg(name: string): Word[] {
  const pdf = spawnSync('rsvg-convert', ['--format=pdf', join(FOLDER, `${name}.svg`)]).stdout;
  const boxes = spawnSync('pdftotext', ['-bbox', '-', '-'], { input: pdf, encoding: 'utf8' }).stdout;
  const word = /xMin="(.+?)" yMin="(.+?)" xMax="(.+?)" yMax="(.+?)">(.*)<\/word>/g;
  return [...boxes.matchAll(word)].map(([, left, top, right, bottom, text = '']) => ({
    text: text.replace(/&(lt|gt|quot|amp);/g, (_, sign: keyof typeof XML_ENTITIES) => XML_ENTITIES[sign]),
    x: ((Number(left) + Number(right)) / 2) * (96 / 72),
    y: ((Number(top) + Number(bottom)) / 2) * (96 / 72),
  }));
}

/** Checks that each word is where Chromium places it, and that there are no extra words. */
function compare(program: string, found: readonly Word[][]): void {
  let farthest = 0;
  const problems = names.flatMap((name, index) => {
    const left = [...(found[index] ?? [])];
    const missing = (expected[index] ?? []).filter(({ text, x, y }) => {
      const distances = left.map((other) => (other.text === text ? Math.hypot(other.x - x, other.y - y) : Infinity));
      const nearest = Math.min(...distances);
      if (nearest > MAX_OFFSET_PX) return true;
      farthest = Math.max(farthest, nearest);
      left.splice(distances.indexOf(nearest), 1);
      return false;
    });
    return [
      ...missing.map(({ text }) => `${name}: "${text}" is not where Chromium has it`),
      ...left.map(({ text }) => `${name}: "${text}" is not there in Chromium`),
    ];
  });
  if (problems.length > 0) fail(program, problems);
  else report(program, `the same words, at most ${farthest.toFixed(1)} px from their places`);
}

/** Compiles all figures in one document, one per page, with the preamble that their second line specifies. */
function compile(): void {
  const paper = [
    '\\documentclass{article}\\usepackage{tikz}\\usetikzlibrary{patterns,svg.path}\\begin{document}',
    ...names.map((name) => `\\resizebox{\\columnwidth}{!}{\\input{${name}.tex}}\\clearpage`),
    '\\end{document}',
  ];
  writeFileSync(join(FOLDER, 'all.tex'), paper.join('\n'));
  const options = ['-interaction=nonstopmode', '-halt-on-error', 'all.tex'];
  const { stdout } = spawnSync('pdflatex', options, { cwd: FOLDER, encoding: 'utf8', maxBuffer: 1e9 });
  const log = readFileSync(join(FOLDER, 'all.log'), 'utf8');
  const problems = log.match(/^(!|Missing character).*/gm) ?? [];
  if (problems.length > 0 || !stdout.includes(`(${names.length} pages`)) fail('pdfLaTeX', problems);
  else report('pdfLaTeX', `compiles all ${names.length} pictures`);
}
