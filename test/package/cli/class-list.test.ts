import { expect, it } from 'vitest';
import { parseClassList } from '#package/cli/class-list.ts';

const LAB = 'https://example.org/#/run/v4.a-b_c.1234?show=q1';
const TASK = '#/task/1?do=crash-S5,time-out-S3@20ms';

const read = (text: string) => parseClassList(text).rows.map(({ label, link }) => [label, link]);

it.each([
  ['plain text', `Ada: ${LAB}\n\n<${TASK}> Bo\n`],
  ['commas', `Name,Link\r\nAda,${LAB}\r\n,\r\nBo,"${TASK}"\r\n`],
  ['commas, typed without quotes', `${LAB},Ada\n${TASK},Bo`],
  ['semicolons below a title', `sep=;\nLab 2;\nWer;Link zur Abgabe\nAda;${LAB}\nBo;${TASK}`],
  ['tabs', `"Ada"\t"${LAB}"\rBo\t${TASK}\t\r`],
  ['a fenced Markdown table', `\`\`\`\n|Name|Link|\n|---|---|\n|Ada|${LAB}|\n|Bo|${TASK}|\n\`\`\``],
  ['a comment', `# handed in on time\nAda (${LAB})\nBo - ${TASK}`],
])('reads %s', (_, text) => {
  expect(read(text)).toEqual([
    ['Ada', LAB],
    ['Bo', TASK],
  ]);
});

it('keeps a quoted cell together, and counts its lines', () => {
  expect(parseClassList(`"Lovelace, ""Ada""\nlate",${LAB},7\nBo,,8`).rows).toEqual([
    { line: 1, label: 'Lovelace, "Ada" late, 7', link: LAB },
    { line: 3, label: 'Bo, 8', link: null },
  ]);
});

it.each(['Ada,', 'Ada,no link', 'Student 1,late', 'Ada,https://example.org/link'])(
  'does not take the first row %s for a header',
  (row) => {
    expect(parseClassList(`${row}\nBo,${LAB}`)).toMatchObject({ rows: [{ link: null }, {}], skippedLines: [] });
  },
);

it('does not let a stray quote merge rows', () => {
  expect(read(`"Ada,${LAB}\nBo,${LAB}\nCy",`).map(([, link]) => link)).toEqual([LAB, LAB, null]);
});

it('lists each link of a row', () => {
  expect(read(`Ada,${LAB},${TASK}`)).toEqual([
    ['Ada', LAB],
    ['Ada', TASK],
  ]);
});
