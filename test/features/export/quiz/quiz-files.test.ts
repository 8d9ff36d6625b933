import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { quizToCsv, quizToGift } from '#features/export/quiz/quiz-files.ts';
import type { QuizItem } from '#features/export/quiz/quiz-item.ts';
import { computeMoodleGrade, importGift } from './moodle.ts';

const WORDS = { moment: 'This moment', typeIndex: 'Type a number.' };
const LINK = 'https://example.org/#/scene/x?s=1';
const saying = (text: string): Pick<QuizItem, 'premises'> => ({ premises: [{ kind: 'paragraph', text }] });
const ITEM: QuizItem = {
  ...saying('Look.'),
  caveat: null,
  choiceLabels: 'letters',
  question: 'Who?',
  choices: [],
  key: null,
  right: null,
  because: '',
  link: LINK,
};

function imported(item: Partial<QuizItem>) {
  const [question] = importGift(quizToGift('The trap', [{ ...ITEM, ...item }], WORDS)).questions;
  if (question === undefined) throw new Error('one question was written');
  return question;
}

describe('questions for Moodle', () => {
  it('are in a category of their scene, each with its name', () => {
    const { category, questions } = importGift(quizToGift('A/B: the trap', [ITEM, ITEM], WORDS));
    expect(category).toBe('Raftlight/A//B: the trap');
    expect(questions.map(({ name }) => name)).toEqual(['A/B: the trap 1', 'A/B: the trap 2']);
  });

  it('award the mark to the right choice only, even if two have the same text', () => {
    const question = imported({
      choices: ['Yes', 'No', 'No'],
      key: { kind: 'choice', right: 2 },
      because: 'So it is.',
    });
    expect(question.kind).toBe('choice');
    expect([0, 1, 2].map((place) => computeMoodleGrade(question, [place]))).toEqual([0, 0, 1]);
    expect(question.feedback).toMatch(/^So it is\. <a href="https:\/\/example\.org\/#\/scene\/x\?s=1">/);
    expect(question.stem).not.toContain('href');
  });

  it('ask for an index as a number', () => {
    for (const index of [0, 7, 100]) {
      const question = imported({ key: { kind: 'index', index } });
      expect(question).toMatchObject({ kind: 'number', answers: [{ html: String(index), share: 1 }] });
      expect(question.stem).toContain('Type a number.');
    }
  });

  it('have the link in their text if they cannot stand alone', () => {
    const { stem, feedback } = imported({ caveat: 'See the timers.' });
    expect(stem).toContain(`See the timers.</p><p><a href="${LINK}">This moment</a>`);
    expect(feedback).toBe('');
  });

  it('allow multiple servers: all correct ones earn the full mark, and a wrong one cancels it', () => {
    for (let count = 1; count <= 9; count++) {
      const options = Array.from({ length: 10 }, (_, place) => ({ name: `S${place + 1}`, isRight: place < count }));
      const question = imported({ key: { kind: 'servers', options } });
      const right = options.flatMap(({ isRight }, place) => (isRight ? [place] : []));
      expect(question.kind).toBe('several');
      expect(computeMoodleGrade(question, right)).toBe(1);
      expect(computeMoodleGrade(question, right.slice(1))).toBeLessThan(1);
      expect(computeMoodleGrade(question, [...right, 9])).toBe(0);
    }
  });

  it('become essay questions if there is no correct answer', () => {
    const question = imported({ choices: ['One', 'Two'], because: 'Think.' });
    expect(question).toMatchObject({ kind: 'essay', answers: [] });
    expect(question.stem).toBe('<p>Look.</p><p><b>Who?</b></p><p>One</p><p>Two</p>');
  });
});

/** Returns the text that a browser shows for HTML whose user-written parts are plain text. */
function htmlToText(html: string): string {
  const page = html.replaceAll('<br>', '\n').replaceAll('&nbsp;', '');
  expect(page).not.toMatch(/[<>]/);
  const signs: { readonly [name: string]: string } = { lt: '<', gt: '>', quot: '"', amp: '&', '#91': '[', '#37': '%' };
  return page.replace(/&([^;]*);/g, (_, name: string) => signs[name] ?? '?');
}

it('any text reaches Moodle unchanged, and none breaks the import or is interpreted as HTML', async () => {
  const pieces = fc.constantFrom(
    ...'\\:#={}~%[]/&<>"0\n n;'.split(''),
    '####',
    '//',
    '::',
    '$CATEGORY:',
    '&&058;',
    'html',
  );
  const texts = fc.array(pieces, { maxLength: 12 }).map((parts) => parts.join(''));
  const asShown = (text: string): string => text.trim().replace(/\s*\n\s*/g, '\n');
  await fc.assert(
    fc.property(fc.array(texts, { minLength: 2, maxLength: 4 }), texts, texts, (choices, question, because) => {
      const read = imported({ premises: [], link: '', question, choices, because, key: { kind: 'choice', right: 0 } });
      expect(read.answers.map(({ html }) => htmlToText(html))).toEqual(choices.map(asShown));
      expect(read.answers.map(({ share }) => share)).toEqual(choices.map((_, place) => (place === 0 ? 1 : 0)));
      expect(htmlToText(read.stem.replace(/^<p><b>|<\/b><\/p>$/g, ''))).toBe(asShown(question));
      expect(htmlToText(read.feedback)).toBe(asShown(because));
    }),
    { seed: 1, numRuns: 500 },
  );
});

const HEAD = ['Text', 'Question', 'Right', 'Because', 'Link'];
const ASKS_INDEX: QuizItem = {
  premises: [],
  caveat: null,
  choiceLabels: 'letters',
  question: 'Which index?',
  choices: [],
  key: { kind: 'index', index: 7 },
  right: 'index 7',
  because: '',
  link: '',
};

/** Parses CSV according to RFC 4180. */
function parseCsv(csv: string): readonly (readonly string[])[] {
  const rows: string[][] = [[]];
  for (const [, quoted, plain, end] of csv.matchAll(/(?:"((?:[^"]|"")*)"|([^",\r\n]*))(,|\r\n)/g)) {
    rows.at(-1)?.push(quoted?.replaceAll('""', '"') ?? plain ?? '');
    if (end !== ',') rows.push([]);
  }
  return rows.slice(0, -1);
}

function table(...items: readonly Partial<QuizItem>[]): readonly (readonly string[])[] {
  const csv = quizToCsv(
    HEAD,
    items.map((item) => ({ ...ASKS_INDEX, ...item })),
  );
  // Excel detects UTF-8 only by this byte order mark.
  expect(new TextEncoder().encode(csv).slice(0, 3)).toEqual(new Uint8Array([0xef, 0xbb, 0xbf]));
  return parseCsv(csv.slice(1));
}

describe('questions for a spreadsheet', () => {
  it('have a line each, with a column for each choice', () => {
    expect(table({}, { ...saying('谁能胜出？'), choices: ['Yes', 'No'], right: 'No' })).toEqual([
      ['Text', 'Question', 'A', 'B', 'Right', 'Because', 'Link'],
      ['', 'Which index?', '', '', 'index 7', '', ''],
      ['谁能胜出？', 'Which index?', 'Yes', 'No', 'No', '', ''],
    ]);
  });

  it('are separated by semicolons where the comma is the decimal separator', () => {
    expect(quizToCsv(HEAD, [{ ...ASKS_INDEX, ...saying('S1 leads; S2 follows') }], ';')).toContain(
      '"S1 leads; S2 follows";Which index?;index 7;;',
    );
  });

  it('keep quotes, commas and line breaks in their cells', () => {
    const [, row] = table({ ...saying('say "no",\nthen go'), because: '"' });
    expect(row).toEqual(['say "no",\nthen go', 'Which index?', 'index 7', '"', '']);
  });

  it.each(['=1+1', '+1', '-1', '@SUM(A1)', ' =1+1', '＝1+1', '1/2', '3-4'])('%s stays text', (text) => {
    expect(table(saying(text))[1]?.[0]).toBe(`'${text}`);
  });

  it.each(['7', '1 - 2 servers', 'x = 1', '(2,1,0)'])('%s needs no escaping', (text) => {
    expect(table(saying(text))[1]?.[0]).toBe(text);
  });
});
