import { expect, it } from 'vitest';
import { parseClassList } from '#features/grading/model/class-list.ts';

const LAB = 'https://example.org/#/run/v4.a-b_cdefghijklmnop.1234abcd?show=q1Yz5678abcd';
const TASK = '#/task/1?do=crash-S5,time-out-S3@20ms';

const read = (text: string) => parseClassList(text).rows.map(({ label, links }) => [label, ...links]);

it.each([
  ['plain text', `Ada: ${LAB}\n\n<${TASK}> Bo\n`],
  ['commas', `Name,Link\r\nAda,${LAB}\r\n,\r\nBo,"${TASK}"\r\n`],
  ['commas, typed without quotes', `${LAB},Ada\n${TASK},Bo`],
  ['semicolons below a title', `sep=;\nLab 2;\nWer;Link zur Abgabe\nAda;${LAB}\nBo;${TASK}`],
  ['a French header', `Nom;Lien\nAda;${LAB}\nBo;${TASK}`],
  ['a plain header', `Name Link\nAda ${LAB}\nBo ${TASK}`],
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
  expect(parseClassList(`"Lovelace, ""Ada""\nlate",${LAB},7\nBo,,8`).rows).toMatchObject([
    { line: 1, label: 'Lovelace, "Ada" late, 7', links: [LAB], cells: ['Lovelace, "Ada"\nlate', LAB, '7'] },
    { line: 3, label: 'Bo, 8', links: [] },
  ]);
});

it.each([
  'Ada,',
  'Ada,no link',
  'Student 1,late',
  'Ada,https://example.org/link',
  'Ada,late submission',
  'Hurley',
  'Ada,link follows',
  'Ada,Student',
])('does not take the first row %s for a header', (row) => {
  expect(parseClassList(`${row}\nBo,${LAB}`)).toMatchObject({ rows: [{ links: [] }, {}], skippedLines: [] });
});

it('does not let a stray quote merge rows', () => {
  expect(read(`"Ada,${LAB}\nBo,${LAB}\nCy",`).map(([, link]) => link)).toEqual([LAB, LAB, undefined]);
});

it('lists each link of a row', () => {
  expect(read(`Ada,${LAB},${TASK}`)).toEqual([['Ada', LAB, TASK]]);
});

it.each([
  ['no link', `Name,Link\nAda,\nBo,late submission\nCy,${LAB}`],
  ['a role', `Name,Role,Link\nAda,Student,\nBo,Student,late\nCy,Student,${LAB}`],
  ['a name that contains "url"', `Name,Link\nAda,\nHurley,Hurley\nCy,${LAB}`],
])('keeps the students with %s between the header and the first link', (_, text) => {
  const { rows, skippedLines } = parseClassList(text);
  expect([rows.map(({ line }) => line), skippedLines]).toEqual([[2, 3, 4], [1]]);
});

it('takes a role for no heading', () => {
  expect(parseClassList(`Ada,Student,late\nBo,Student,${LAB}`).skippedLines).toEqual([]);
});

it.each([
  [`Identifier,Full name,Email address,Online text\nParticipant 1,Ada Lovelace,a@example.org,${LAB}`, 'Ada Lovelace'],
  [`Last name;First name;URL\nLovelace;Ada;${LAB}`, 'Ada Lovelace'],
  [`Timestamp,Email Address,Paste it here\n2027-01-04,a@example.org,${LAB}`, 'a@example.org'],
  [`Lovelace,Ada,${LAB}`, 'Lovelace, Ada'],
])('finds the name in %j', (text, name) => {
  expect(parseClassList(text).rows.map((row) => row.name)).toEqual([name]);
});

it.each([
  ['two links without a space', `${LAB}https://example.org/${TASK.replace(',', '%2C')}`, 2],
  ['two links on two lines', `"${LAB}\n${TASK}"`, 2],
  ['a link that HTML repeats', `"<a href=""${LAB}"">${LAB}</a>"`, 1],
  ['a link behind a redirect', `https://example.com/url?q=${LAB}`, 1],
])('has one row for a cell with %s', (_, cell, count) => {
  expect(parseClassList(`Name,Link\nAda,${cell}\n`).rows.map(({ links }) => links.length)).toEqual([count]);
});

it.each([
  ['<p>#/task/1?at=2s&amp;do=time-out-S3@20ms</p>', '#/task/1?at=2s&do=time-out-S3@20ms'],
  ['#/task/1?do=time-out-S3@20msThanks', '#/task/1?do=time-out-S3@20ms'],
])('removes what touches the link in %s', (cell, link) => {
  expect(parseClassList(`Ada,${cell}`).rows[0]?.links).toEqual([link]);
});

it('joins a link that is wrapped anywhere, and keeps the numbers of the lines', () => {
  for (let cut = LAB.indexOf('v4') + 1; cut < LAB.length; cut++) {
    const { rows } = parseClassList(`Ada ${LAB.slice(0, cut)}\n${LAB.slice(cut)}\nBo`);
    expect(rows, `cut at ${cut}`).toMatchObject([
      { line: 1, links: [LAB] },
      { line: 3, label: 'Bo' },
    ]);
  }
});

it('keeps a student below a link that is cut off', () => {
  expect(read(`Ada ${LAB.slice(0, 40)}\nBo\nCy ${LAB}`).map(([label]) => label)).toEqual(['Ada', 'Bo', 'Cy']);
});

it.each([
  ['with blank lines', `Ada\n${LAB}\n\nCy\n\nBo\n${TASK}\n`, [['Ada', LAB], ['Cy'], ['Bo', TASK]]],
  [
    'without',
    `Ada\n${LAB}\nBo\n${TASK}`,
    [
      ['Ada', LAB],
      ['Bo', TASK],
    ],
  ],
  ['also if the last student has none', `Ada\n${LAB}\nBo\n${TASK}\nCy`, [['Ada', LAB], ['Bo', TASK], ['Cy']]],
  ['unless they may stand below', `Lab\n${LAB}\nAda\n${TASK}\nBo`, [['Lab'], ['', LAB], ['Ada'], ['', TASK], ['Bo']]],
  ['unless it is a title', `Lab\n${LAB}\n${TASK}`, [['Lab'], ['', LAB], ['', TASK]]],
])('gives a link the name above it, %s', (_, text, rows) => {
  expect(read(text)).toEqual(rows);
});
