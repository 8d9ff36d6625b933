import { crc32 } from 'node:zlib';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, it, vi } from 'vitest';
import { runToCompletionAsync } from '#base/job.ts';
import type { InputFile } from '#features/grading/model/files.ts';
import { GRADING_LIMITS } from '#features/grading/model/limits.ts';
import { readSubmissions } from '#features/grading/model/submissions.ts';

const LINK = 'https://example.org/#/task/new-leader?do=time-out-S3@20ms';
const PROGRAM = 'on start():\n  pass\n';

type Contents = Record<string, string | Uint8Array>;

const toBytes = (content: string | Uint8Array) => (typeof content === 'string' ? strToU8(content) : content);
const zip = (contents: Contents) =>
  zipSync(Object.fromEntries(Object.entries(contents).map(([name, content]) => [name, toBytes(content)])));

function toFiles(contents: Contents): InputFile[] {
  return Object.entries(contents).map(([path, content]) => {
    const bytes = toBytes(content);
    return { path, size: bytes.length, isNested: path.includes('/'), read: () => bytes };
  });
}

const read = (files: readonly InputFile[], isCanvas = false) => runToCompletionAsync(readSubmissions(files, isCanvas));

async function listKinds(contents: Contents, isCanvas = false): Promise<string[]> {
  const result = await read(toFiles(contents), isCanvas);
  if (!result.ok) return [result.error.kind];
  return result.value.submissions.map(({ name, items }) => `${name}: ${items.map(({ kind }) => kind).join(' ')}`);
}

const inFolder = (contents: Contents): Contents =>
  Object.fromEntries(Object.entries(contents).map(([name, content]) => [`class/${name}`, content]));

describe.each([
  ['a folder', inFolder],
  ['a ZIP', (contents: Contents) => ({ 'class.zip': zip(contents) })],
])('%s', (_, pack) => {
  it('has a submission for each file, whatever it is', async () => {
    const contents = {
      'ada.py': PROGRAM,
      'bo.raftlight.json': '{}',
      'cy.txt': `Hello,\n${LINK} ${LINK}&at=1s\nCy`,
      'dee.pdf': '%PDF-1.7',
      'eve.docx': zip({ '[Content_Types].xml': '' }),
      'fay.txt': PROGRAM,
    };
    expect(await listKinds(pack(contents))).toEqual([
      'ada: program',
      'bo: scenario',
      'cy: link link',
      'dee: unknownKind',
      'eve: officeDocument',
      'fay: program',
    ]);
  });

  it('is read by the names of Canvas only if the lecturer says so', async () => {
    const contents = {
      'lovelaceada_17_link.html': `<html><meta content="0; url=${LINK}" /><a href="${LINK}">Open</a></html>`,
      'lihua_LATE_18_905_raft.py': PROGRAM,
      'lihua_LATE_18_906_report.pdf': '%PDF-1.7',
      'lihua_19_907_work.zip': zip({ 'src/raft.py': PROGRAM }),
    };
    expect(await listKinds(pack(contents))).toHaveLength(4);
    expect(await read(toFiles(pack(contents)))).toMatchObject({ value: { layout: 'files', canvasDoubt: 'possible' } });
    expect(await listKinds(pack(contents), true)).toEqual([
      'lovelaceada: link',
      'lihua: program unknownKind',
      'lihua: program',
    ]);
  });

  it('is read by the names of Moodle', async () => {
    const contents = {
      'Ada Lovelace_17_assignsubmission_file/raft.py': PROGRAM,
      'Ada Lovelace_17_assignsubmission_onlinetext/onlinetext.html': `<p>${LINK}</p>`,
      '李华_18_assignsubmission_file_raft.py': PROGRAM,
    };
    expect(await listKinds(pack(contents))).toEqual(['Ada Lovelace: program link', '李华: program']);
  });

  it.each([
    [
      ['ada/raft.py', 'bo/raft.py'],
      ['ada', 'bo'],
    ],
    [
      ['monday/ada.py', 'monday/bo.py', 'friday/cy.py'],
      ['monday/ada', 'monday/bo', 'friday/cy'],
    ],
    [
      ['lab_3_1001_raft.py', 'lab_3_1002_raft.py'],
      ['lab_3_1001_raft', 'lab_3_1002_raft'],
    ],
  ])('keeps the students of %j apart', async (paths, names) => {
    const contents = Object.fromEntries(paths.map((path) => [path, PROGRAM]));
    expect(await listKinds(pack(contents))).toEqual(names.map((name) => `${name}: program`));
  });

  it.each([
    [
      ['j.doe/raft.py', 'j.roe/raft.py'],
      ['j.doe', 'j.roe'],
    ],
    [
      ['mon_1_11_a.py', 'mon_1_12_b.py', 'tue_2_13_c.py', 'tue_2_14_d.py'],
      ['mon_1_11_a', 'mon_1_12_b', 'tue_2_13_c', 'tue_2_14_d'],
    ],
    [
      ['ada/hw_1_2_a.py', 'bo/lab_3_4_b.py'],
      ['ada/hw_1_2_a', 'bo/lab_3_4_b'],
    ],
    [
      ['Team A_5_assignsubmission_file/a.py', 'Default group_assignsubmission_file/a.py'],
      ['Team A', 'Default group'],
    ],
    [
      ['Ada_17_assignsubmission_file_/a.py', 'Bo_18_assignsubmission_file_/a.py', 'late.py'],
      ['Ada', 'Bo', 'late'],
    ],
  ])('names the students of %j', async (paths, names) => {
    const contents = Object.fromEntries(paths.map((path) => [path, PROGRAM]));
    expect(await listKinds(pack(contents))).toEqual(names.map((name) => `${name}: program`));
  });

  it('reads the only student of an export as a student, and not as a list', async () => {
    const contents = { 'Ada_17_assignsubmission_file/link.txt': `Dear Prof,\n${LINK}\nThanks` };
    expect(await listKinds(pack(contents))).toEqual(['Ada: link']);
  });

  it('gives each line of a text with several links a row, and says so', async () => {
    expect(await read(toFiles(pack({ 'ada.py': PROGRAM, 'late.txt': `Bo ${LINK}\nCy ${LINK}` })))).toMatchObject({
      value: {
        submissions: [{ name: 'Bo', row: { origin: 'late' } }, { name: 'Cy' }, { name: 'ada' }],
        doubtfulLists: [expect.any(String)],
      },
    });
  });

  it('skips a report in a student’s own folder, but not in a section’s', async () => {
    const own = { 'ann/raft.py': PROGRAM, 'bob/raft.py': PROGRAM, 'bob/report.pdf': '%PDF' };
    expect(await read(toFiles(pack(own)))).toMatchObject({
      value: { submissions: [{ name: 'ann' }, { name: 'bob' }], attachments: [expect.stringContaining('report.pdf')] },
    });
    expect(await listKinds(pack({ 'mon/ann.py': PROGRAM, 'mon/bob.pdf': '%PDF', 'tue/cy.py': PROGRAM }))).toHaveLength(
      3,
    );
  });

  it.each([
    [
      'Ada_17_assignsubmission_onlinetext/onlinetext.html',
      '<body><p>on start():</p>\n<p>&nbsp; x = 1 &lt; 2</p></body>',
    ],
    [
      'ada_17_text.html',
      '<title>Lab: Ada</title>\n<h1>Lab: Ada</h1>\n<div>\n  <pre>on start():\n  x = 1 &lt; 2</pre>\n</div>',
    ],
    [
      'Lab_ada_attempt_2027-01-03-10-00-00.txt',
      'Name: Ada (ada)\n\nSubmission Field:\n<p>on start():<br>&#160; x = 1 &#x3c; 2</p>\n\nComments:\nHi',
    ],
  ])('finds the program that is pasted into %s', async (path, text) => {
    expect(await read(toFiles(pack({ [path]: text })))).toMatchObject({
      value: {
        submissions: [
          { items: [{ kind: 'program', text: expect.stringMatching(/^on start\(\):\n {2}x = 1 < 2\s*$/) as string }] },
        ],
      },
    });
  });

  it('skips only system files, and lists them', async () => {
    const result = await read(toFiles(pack({ 'ada.py': PROGRAM, '.DS_Store': '', '__MACOSX/._ada.py': '' })));
    expect(result).toMatchObject({
      value: { submissions: [{ name: 'ada' }], skipped: [{ line: null }, { line: null }] },
    });
  });
});

it.each([
  ['ada.txt', `${LINK}\n`, ['ada: link']],
  ['ada.csv', LINK, ['ada: link']],
  ['ada.txt', `Hi Professor,\n\nhere is my homework:\n${LINK}\n\nThanks,\nAda`, ['ada: link']],
  ['ada.txt', `Link:\n${LINK}\nThanks`, ['ada: link']],
  ['ada.txt', `My homework: ${LINK}`, ['ada: link']],
  ['ada.html', `<p>Hi,</p><p><a href="${LINK}">here</a></p><p>Ada</p>`, ['ada: link']],
  ['ada.txt', `Hi,\n${PROGRAM}Thanks`, ['ada: program']],
  ['ada.txt', `# See ${LINK}\n${PROGRAM}`, ['ada: program']],
  ['ada.py', PROGRAM, ['ada: program']],
  ['ada.raftlight.json', '{}', ['ada: scenario']],
  ['late.txt', `${LINK}\n${LINK}`, ['late:1: link', 'late:2: link']],
  ['late.txt', `Bo ${LINK}\nCy ${LINK}`, ['Bo: link', 'Cy: link']],
  ['one.txt', `Ann ${LINK}`, ['Ann: link']],
  ['one.txt', `Ann Best\n${LINK}`, ['Ann Best: link']],
  ['late.txt', `Name Link\nBo ${LINK}\nCy`, ['Bo: link', 'Cy: ']],
  ['late.csv', `Name,Link\nBo,${LINK}\n,${LINK}`, ['Bo: link', 'late:3: link']],
])('gives %s with %j the same rows alone, in a folder and in a ZIP', async (path, text, rows) => {
  const among = { [path]: text, 'zoe.py': PROGRAM };

  for (const alone of [{ [path]: text }, inFolder({ [path]: text }), { 'class.zip': zip({ [path]: text }) }])
    expect(await listKinds(alone)).toEqual(rows);
  for (const contents of [among, inFolder(among), { 'class.zip': zip(among) }])
    expect(await listKinds(contents)).toEqual([...rows, 'zoe: program']);
});

it.each(['ada/raft.py', 'home/ada/raft.py'])('names the only program %s after its folder', async (path) => {
  expect(await listKinds({ [path]: PROGRAM })).toEqual(['ada: program']);
});

it('says so if the names above the links may also stand below them', async () => {
  const files = toFiles({ 'a.txt': `Ada\n${LINK}\nBo\n${LINK}\nCy` });
  expect(await read(files)).toMatchObject({ value: { doubtfulPairings: ['a.txt'] } });
});

it.each([
  [LINK, [], []],
  [`Ada ${LINK}\nBo`, [], []],
  [`Here is my link: ${LINK}\nBo`, ['a.txt'], []],
  [`Ada ${LINK}\nBo ${LINK}`, [], ['a.txt']],
  [`Name Link\nAda ${LINK}\nBo ${LINK}`, [], []],
])('says whether %j could be either a list or one student’s text', async (text, doubtfulTexts, doubtfulLists) => {
  expect(await read(toFiles({ 'a.txt': text }))).toMatchObject({ value: { doubtfulTexts, doubtfulLists } });
});

it.each([
  ['gil.html', `<p>Hi,</p><pre>${PROGRAM}# end</pre><p>Thanks, Gil</p>`, `${PROGRAM}# end`, 'Thanks, Gil'],
  ['gil.txt', `Dear Prof,\n\n${PROGRAM}\nBest (and sorry),\n  Gil`, PROGRAM, 'Best (and sorry),'],
  ['gil.txt', `${PROGRAM}persist()`, `${PROGRAM}persist()`, null],
])('leaves out the prose around the program in %s, but no code', async (path, written, text, signOff) => {
  expect(await read(toFiles({ [path]: written }))).toMatchObject({
    value: { submissions: [{ items: [{ kind: 'program', text, signOff }] }] },
  });
});

it('reads several lists and files together', async () => {
  const contents = { 'a.csv': `Ada,${LINK}\nBo,`, 'b.txt': `Cy ${LINK}\nDee ${LINK}`, 'eve.txt': `Hello\n${LINK}` };
  expect(await listKinds(contents)).toEqual(['Ada: link', 'Bo: ', 'Cy: link', 'Dee: link', 'eve: link']);
});

it('loses only the damaged file of an archive', async () => {
  const archive = zip({ 'ada.py': PROGRAM, 'bo.py': PROGRAM.repeat(20), 'cy.py': PROGRAM });
  const start = Buffer.from(archive).indexOf('bo.py') + 'bo.py'.length;
  archive.fill(0xff, start, start + 4);

  expect(await listKinds({ 'class.zip': archive })).toEqual(['ada: program', 'bo: unreadable', 'cy: program']);
});

describe('an archive', () => {
  /** Stores the files without compression, and replaces bytes everywhere. */
  function patch(contents: Record<string, string>, before: string, after: string): Contents {
    const stored = zipSync(Object.fromEntries(Object.entries(contents).map(([name, text]) => [name, strToU8(text)])), {
      level: 0,
    });
    return { 'class.zip': Buffer.from(Buffer.from(stored).toString('latin1').replaceAll(before, after), 'latin1') };
  }

  it('gives no score to a file whose checksum is wrong', async () => {
    const contents = patch({ 'ada.py': `${PROGRAM}# intact`, 'bo.py': PROGRAM }, 'intact', 'broken');
    expect(await listKinds(contents)).toEqual(['ada: unreadable', 'bo: program']);
  });

  it.each([
    ['M\x81ller', 'Müller', true],
    ['Jos\xc3\xa9e', 'Josée', false],
    ['Muller', 'Muller', false],
  ])('has the name %j without a stated encoding', async (bytes, name, isNoted) => {
    const result = await read(toFiles(patch({ 'xxxxxx.py': PROGRAM }, 'xxxxxx', bytes)));
    const guessedNames = isNoted ? [`class.zip/${name}.py`] : [];
    expect(result).toMatchObject({ value: { submissions: [{ name }], guessedNames } });
  });

  it('takes a name from its Unicode Path field', async () => {
    const field = Buffer.concat([Buffer.alloc(5, 1), Buffer.from('Łucja.py')]);
    field.writeUInt32LE(crc32('_ucja.py'), 1);
    const archive = zipSync({ '_ucja.py': [strToU8(PROGRAM), { extra: { 28789: field } }] });
    expect(await listKinds({ 'class.zip': archive })).toEqual(['Łucja: program']);
  });

  it('keeps both files of one name', async () => {
    expect(await read(toFiles(patch({ 'one.py': '# 1', 'two.py': '# 2' }, 'two.py', 'one.py')))).toMatchObject({
      value: { submissions: [{ items: [{ text: '# 1' }] }, { items: [{ text: '# 2' }] }] },
    });
  });

  it.each([
    ['Ada_1_assignsubmission_file', 'Eve_2_assignsubmission_file'],
    ['Ada', 'Eve'],
  ])('has a row for the empty folder beside %s', async (ada, eve) => {
    const contents = { [`${ada}/`]: '', [`${ada}/raft.py`]: PROGRAM, [`${eve}/`]: '', [`${eve}/.DS_Store`]: '' };
    expect(await listKinds({ 'class.zip': zip(contents) })).toEqual([
      expect.stringMatching(/^Ada.*: program$/),
      'Eve: emptyFolder',
    ]);
  });
});

it.each([
  ['list.html', `Ann ${LINK}<br>\nBob ${LINK}<br>\n`],
  ['list.html', `<ul><li><a href="${LINK}">Ann</a><li><a href="${LINK}">Bob</a></ul>`],
  ['cs_101_2027_list.txt', `Ann ${LINK}\nBob ${LINK}`],
])('reads %s as a list', async (path, text) => {
  expect(await listKinds({ [path]: text })).toEqual(['Ann: link', 'Bob: link']);
});

it('shortens a huge name', async () => {
  const [row = ''] = await listKinds({ 'class.csv': `${'名'.repeat(5000)},${LINK}` });
  expect(row).toBe(`${'名'.repeat(59)}…: link`);
});

it('reads Windows-1252, and says so', async () => {
  const bytes = Uint8Array.from([0x8a, 0x92, ...strToU8(`;${LINK}`)]);
  expect(await read(toFiles({ 'class.csv': bytes }))).toMatchObject({
    value: { submissions: [{ name: 'Š’' }], guessedEncodings: [{ encoding: 'Windows-1252' }] },
  });
});

describe('the limits', () => {
  const createFile = (path: string, size: number) => ({
    path,
    size,
    isNested: true,
    read: vi.fn(() => strToU8(PROGRAM)),
  });

  it.each([
    ['tooManyBytes', [createFile('a.zip', GRADING_LIMITS.totalBytes + 1)]],
    ['tooLarge', [createFile('a.csv', GRADING_LIMITS.fileBytes + 1)]],
    ['tooManyRows', Array<InputFile>(GRADING_LIMITS.rows + 1).fill(createFile('a.py', 1))],
  ])('refuse with %s before a file is read', async (kind, files) => {
    expect(await read(files)).toMatchObject({ error: { kind } });
    expect(files[0]?.read).not.toHaveBeenCalled();
  });

  it('refuse a list with too many rows', async () => {
    const text = `Ada,${LINK}\n${'Bo,\n'.repeat(GRADING_LIMITS.rows)}`;
    expect(await listKinds({ 'class.csv': text })).toEqual(['tooManyRows']);
  });

  it('refuse an archive by the sizes in its directory', async () => {
    const archive = Buffer.from(zipSync({ 'ada.py': strToU8(PROGRAM) }, { level: 0 }));
    const UNCOMPRESSED_SIZE_OFFSET = 24;
    archive.writeUInt32LE(GRADING_LIMITS.totalBytes + 1, archive.indexOf('PK\x01\x02') + UNCOMPRESSED_SIZE_OFFSET);

    expect(await listKinds({ 'class.zip': archive })).toEqual(['unpacksTooLarge']);
  });
});
