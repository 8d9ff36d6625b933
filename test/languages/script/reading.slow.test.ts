import { readFileSync } from 'node:fs';
import { assert, expect, test } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { castServers } from '#languages/script/model/example-cast.ts';
import { isKeyword, SPELLINGS } from '#languages/script/model/grammar/vocabulary.ts';
import { parseLine } from '#languages/script/model/parse.ts';
import { parseSetupLine } from '#languages/script/model/setup/lines.ts';
import { listWords } from '#languages/script/model/spelling.ts';
import { messages as english } from '#languages/script/texts/en/index.ts';
import { messages as chinese } from '#languages/script/texts/zh-Hans/index.ts';
import { fillTemplateUnchecked } from '#texts/template.ts';
import { sampleSize } from '../../level.ts';
import { writeRandomClause } from './random-lines.ts';

const CLUSTERS = [
  ['S1', 'S2', 'S3'],
  ['Alice', 'Bob', 'Carol'],
  ['n0', 'n1', 'n2', 'n3', 'n4'],
];

function writeStart([a, b, ...rest]: readonly string[]): string {
  return `servers: ${a} ${b} ${rest.join(' ')}\n${a} wins\n${a} commits x=1 with ${b}${rest.length > 1 ? `, ${rest[0]}` : ''}\n${a} appends y=2`;
}

test('a clause that is a question never changes the state', () => {
  const dice = new RandomStream(1);
  let answered = 0;

  for (let round = 0; round < sampleSize(120, 2400); round++) {
    const names = dice.pick(CLUSTERS);
    const step = dice.pick(['', `${names[2]} crashes. `]);
    const question = `${dice.pick(['', '', 'can ', 'does '])}${writeRandomClause(dice, names)}?`;
    const line = `${step}${question}${dice.pick(['', ' who is leader?'])}`;

    const asked = compileScript(`${writeStart(names)}\n${line}`);
    if (!asked.ok) continue;
    const unasked = compileScript(`${writeStart(names)}\n${step}`);
    assert(unasked.ok);
    expect(stateHash(asked.value.world), line).toBe(stateHash(unasked.value.world));
    expect(asked.value.lines.at(-1)?.status, line).toBe('answered');
    answered++;
  }
  expect(answered).toBeGreaterThan(20);
});

test('every suggested line parses in its script', () => {
  const dice = new RandomStream(2);
  const mangle = (word: string): string => {
    const cut = dice.pick(word.split('').map((_, index) => index));
    return dice.pick([word.slice(0, cut) + word.slice(cut + 1), `${word}x`, `${word} slowly`, '']);
  };
  let suggested = 0;

  for (let round = 0; round < sampleSize(120, 2400); round++) {
    const names = dice.pick(CLUSTERS);
    const line = writeRandomClause(dice, names).replace(/\S+/g, (word) => (dice.chance(20) ? mangle(word) : word));
    const compiled = compileScript(`servers: ${names.join(' ')}\n${line}`);
    const [problem] = compiled.ok ? [] : compiled.error;
    if (problem === undefined || problem.key === 'query' || problem.key === 'whichEntry') continue;

    const suggestion = problem.nearest ?? ('similar' in problem ? problem.similar : undefined);
    if (suggestion === undefined) continue;
    // A new server may be called A, which would make "a snapshot" ambiguous in a line that does not add it.
    const added = castServers('', names).D;
    // A line with a misspelt server can also add one, under any name.
    const listed = problem.key === 'unknownServer' ? String(problem.expected).split(' ') : names;
    const known = suggestion.split(/\W+/).includes(added) ? [...new Set([...listed, added])] : listed;
    expect(() => parseLine({ text: suggestion, line: 1, column: 1 }, known), `${line}: ${suggestion}`).not.toThrow();
    suggested++;
  }
  expect(suggested).toBeGreaterThan(10);
});

test('a suggested line does not use a server that only the unread line adds', () => {
  const compiled = compileScript('servers: A B C\nD is added tox cluster');
  expect(compiled).toMatchObject({ ok: false, error: [{ similar: 'A adds D' }] });
});

test.each(CLUSTERS)('the lines in the advice parse in a cluster with %s', (...names) => {
  const cast = castServers('', names);
  const templates = [english, chinese].flatMap(({ scriptTexts: { problems, expects } }) =>
    Object.values({ ...problems, ...expects }),
  );

  for (const template of templates) {
    // A quotation with a server in it is a line, unless it leaves something out.
    for (const [, quoted = ''] of template.matchAll(/“([^”…]*\{[A-D]\}[^”…]*)”/g)) {
      const text = fillTemplateUnchecked(quoted, { ...cast, found: 'x=1' });
      const source = { text, line: 1, column: 1 };
      expect(() => parseSetupLine(source) ?? parseLine(source, [...names, cast.D]), text).not.toThrow();
    }
  }
});

test('no further word is reserved, because a released script may use it as a name', () => {
  const words = new Set(SPELLINGS.flatMap(({ spelling }) => listWords(spelling, true)).filter(isKeyword));
  const released = readFileSync(new URL('reserved-words.txt', import.meta.url), 'utf8')
    .trim()
    .split(' ');
  expect([...words].filter((word) => !released.includes(word))).toEqual([]);
});

test.each([
  ['Chinese brackets', 'P：【1，2】\nQ：【】', 'P: 1 2\nQ: -'],
  ['enclosed numbers', '①S2 wins\n⑵ S2 crashes\n❸、S3 wins', 'S2 wins\nS2 crashes\nS3 wins'],
  ["Slack's code block", '```servers: 5\nS2 wins\nexpect leader(S2)```', 'servers: 5\nS2 wins'],
  ['a code block of one line', '```S2 wins```', 'S2 wins'],
  ["Word's bullets", 'o\tservers: 5\no\tS2 wins\n§\tS2 crashes', 'servers: 5\nS2 wins\nS2 crashes'],
  ["Word's soft breaks", '# Title\vS2 wins\vS2 crashes', 'S2 wins\nS2 crashes'],
  ['the log of a server called o', 'n\t1\no\t1\t2', 'n: 1\no: 1 2'],
  ['a range that includes o', 'servers: n-p\no\twins', 'S2 wins'],
  ['a step of a server called o', 'servers: n o p\no\twins', 'S2 wins'],
])('a pasted script with %s is read like the clean one', (_, pasted, clean) => {
  const read = compileScript(pasted);
  const expected = compileScript(clean);
  assert(read.ok && expected.ok);
  expect(stateHash(read.value.world)).toBe(stateHash(expected.value.world));
  expect(read.value.notes).toEqual([]);
});
