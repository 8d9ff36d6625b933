import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { CHAPTERS } from 'virtual:library';
import { expect, it } from 'vitest';
import { course } from '#features/learn/texts/en/course.ts';
import { course as chineseCourse } from '#features/learn/texts/zh-Hans/course.ts';

interface Sentence {
  readonly path: string;
  readonly text: string;
}

const PATHS = ['src', 'plugins', 'docs']
  .filter((root) => existsSync(root)) // the plugins are optional
  .flatMap((root) => readdirSync(root, { recursive: true, encoding: 'utf8' }).map((path) => `${root}/${path}`))
  .map((path) => path.replaceAll('\\', '/'));

const TABLE_PATH = /\/(?:texts\/(?:en|zh-Hans)|command-line|cli)\/.*\.(?:ts|json)$/;
const SCENE_PATH = /^src\/(?:scenes|features\/article\/figures|features\/practise\/tasks)\/.*\.json$/;
const PROSE_PATH = /(?:^|\/)docs\/(?!contributing\/).*\.md$|\/article[^/]*\.md$|^src\/scenes\/.*\.raft$/;

const COMMENT = /^\s*(?:\/\/|\/?\*).*/gm;
const STRING_LITERAL = /'[^'\n]*'|"(?:[^"\\\n]|\\.)*"|`[^`]*`/g;
/** Identifiers keep their names: a string of one lower-case word, a path, a placeholder, or code in the manual. */
const IDENTIFIER = /^.[a-z.#][\w./#-]*.$|\$\{[^}]*\}|\{\w+\}|(?<!^)`[^`]*`/g;

function readSentences(path: string): readonly Sentence[] {
  const source = readFileSync(path, 'utf8');
  const texts = PROSE_PATH.test(path) ? source.split('\n') : (source.replace(COMMENT, '').match(STRING_LITERAL) ?? []);

  return texts.map((text) => ({ path, text: text.replace(IDENTIFIER, '…') }));
}

const SENTENCES = PATHS.filter((path) => [TABLE_PATH, SCENE_PATH, PROSE_PATH].some((kind) => kind.test(path))).flatMap(
  readSentences,
);

const BREAK = '(?:breaks?|broken?|breaking)';
const INVARIANT = '(?:safety rules?|guarantees?|property|Safety|Completeness|Log Matching)';

it.each([
  ['“bug” or “broken rule” for “mistake”', /\bmistakes?\b|犯错|犯这个错误/i],
  ['that nothing breaks a safety rule', new RegExp(`\\b${BREAK} (?:\\S+ )?${INVARIANT}`, 'i')],
  ['that no safety rule is broken', new RegExp(`${INVARIANT} (?:(?:is|are|be|can|this|already) )*${BREAK}\\b`)],
  ['违反 for a safety rule', /破坏.{0,3}(?:安全规则|保证)|(?:安全规则|保证)[^，。]{0,3}破坏/],
  ['破坏 for a broken rule', /违反的规则|故意违反/],
  ['“lab” for no chapter or exercise', /\bLab:|\ba lab\b|实验室/],
  ['“script” for “your own example”', /own example|自己的例子/i],
])('the page, the command line and the manual say %s', (_, droppedName) => {
  expect(SENTENCES.length).toBeGreaterThan(10_000);
  expect(SENTENCES.filter(({ text }) => droppedName.test(text))).toEqual([]);
});

it.each(['order', 'elections', 'log', 'repair', 'snapshots', 'members', 'clients'] as const)(
  'the course’s chapter %s has the name of its subject in the library',
  (id) => {
    const { title } = course.chapters[id];
    const headings = JSON.parse(readFileSync('src/scenes/zh-Hans/library.json', 'utf8')) as Record<string, string>;

    expect(CHAPTERS.map((chapter) => chapter.title)).toContain(title);
    expect(chineseCourse.chapters[id].title).toBe(headings[title]);
  },
);
