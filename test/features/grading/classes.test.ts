import * as fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { runToCompletionAsync } from '#base/job.ts';
import { readSubmissions } from '#features/grading/model/submissions.ts';
import { firstSeed, sampleSize } from '../../level.ts';

/** Builds classes in each layout. A score depends only on the work, so each work carries a mark of its own. */

const NAMES = [
  ...['Wei Li', 'Wei Li', 'Ada Lovelace', "O'Brien, Pat", '李华', 'Müller', 'J. Doe', 'J. Roe', 'Anon', 'Late', 'Link'],
  ...['section_1_2026_fall', 'lab_3_1001_raft', 'a_b', 'Student 7', 'x (1)', '=1+1', 'Smith; "Jo"'],
];

const anyClass = fc
  .array(
    fc.record({
      name: fc.constantFrom(...NAMES),
      form: fc.constantFrom('program', 'program', 'scenario', 'link', 'pasted', 'table', 'archive', 'nothing'),
      hasReport: fc.boolean(),
      isLate: fc.boolean(),
    }),
    { minLength: 2, maxLength: 9 },
  )
  .map((students) => students.map((student, index) => ({ ...student, id: 101 + index })));

type Student = (typeof anyClass extends fc.Arbitrary<infer Class> ? Class : never)[number];
type Files = [name: string, content: string | Uint8Array][];

const zip = (files: Files) =>
  zipSync(Object.fromEntries(files.map(([name, data]) => [name, typeof data === 'string' ? strToU8(data) : data])));
const toProgram = (id: number) => `on start():\n  mark${id} = 1\n`;
const toLink = (id: number) => `https://example.org/#/task/mark${id}`;

function listUploads({ id, form, hasReport }: Student): Files {
  const work: Record<Student['form'], Files> = {
    program: [['raft.py', toProgram(id)]],
    scenario: [['build-raft.raftlight.json', JSON.stringify({ code: toProgram(id) })]],
    link: [['link.txt', `Dear Prof,\n${toLink(id)}\nThanks`]],
    pasted: [['text.html', `<h1>Lab</h1><p>on start():</p><p>&nbsp; mark${id} = 1</p>`]],
    table: [['results.csv', `Name,Link\nfirst,${toLink(id)}\nsecond,${toLink(id)}`]],
    archive: [['work.zip', zip([['src/raft.py', toProgram(id)]])]],
    nothing: [],
  };
  return hasReport || form === 'nothing' ? [...work[form], ['report.pdf', '%PDF-1.7']] : work[form];
}

const withPrefix = (student: Student, prefix: (position: number) => string): Files =>
  listUploads(student).map(([name, data], position) => [prefix(position) + name, data]);

const toMoodle = ({ name, id }: Student) => `${name.replaceAll('_', ' ')}_${id}_assignsubmission_file`;
const toCanvas = ({ name }: Student) =>
  name
    .replace(/_(\d+)_/g, '$1')
    .replace(/[^\p{L}\d_]/gu, '')
    .toLowerCase();
const toCanvasFiles = (student: Student, ...parts: string[]) =>
  withPrefix(student, (position) => `${parts.filter(Boolean).join('_')}_${student.id}${position}_`);

const EXPORTS: [string, string, (student: Student) => Files][] = [
  ['Moodle', 'in folders', (student) => withPrefix(student, () => `${toMoodle(student)}/`)],
  ['Moodle', 'without folders', (student) => withPrefix(student, () => `${toMoodle(student)}_`)],
  ['Canvas', 'by name', (each) => toCanvasFiles(each, toCanvas(each), each.isLate ? 'LATE' : '', String(each.id))],
  ['Canvas', 'anonymous', (each) => toCanvasFiles(each, each.isLate ? 'LATE' : '', `anon_aB${each.id}`)],
  [
    'Blackboard',
    'with receipts',
    (student) => {
      const attempt = `Lab_1_s_${student.id}_attempt_2027-01-03-10-00-00`;
      return [
        [`${attempt}.txt`, `Name: ${student.name} (s_${student.id})\n`],
        ...withPrefix(student, () => `${attempt}_`),
      ];
    },
  ],
];

async function read(path: string, bytes: Uint8Array, isCanvas = false) {
  const result = await runToCompletionAsync(
    readSubmissions([{ path, size: bytes.length, isNested: false, read: () => bytes }], isCanvas),
  );
  if (!result.ok) throw new Error(result.error.kind);

  const rows = result.value.submissions.map(({ name, id, items }) => {
    const marks = new Set(items.flatMap((item) => ('text' in item ? (item.text.match(/(?<=mark)\d+/g) ?? []) : [])));
    return { name, id, marks: [...marks].map(Number) };
  });
  return { ...result.value, rows };
}

const getMarks = ({ id, form }: Student) => (form === 'nothing' ? [] : [id]);
const check = (test: (students: Student[]) => Promise<void>) =>
  fc.assert(fc.property(anyClass, test), { seed: firstSeed(), numRuns: sampleSize(40, 2000) });

it.each(EXPORTS)('an export of %s %s has each student once, with their own work', (platform, _, toFiles) =>
  check(async (students) => {
    const { layout, rows } = await read('cs_101_2027_lab.zip', zip(students.flatMap(toFiles)), platform === 'Canvas');

    expect(layout).toBe(platform);
    expect(rows).toMatchObject(
      students.map((student) => ({
        id: expect.stringContaining(String(student.id)) as string,
        marks: getMarks(student),
      })),
    );
  }),
);

const PLAIN_PATHS: [string, (student: Student) => string][] = [
  ['a file each', ({ name, id }) => `s${id} ${name}`],
  ['a folder each', ({ name, id }) => `hw/${name} s${id}/raft`],
  ['folders of sections', ({ name, id }) => `hw/section_${1 + (id % 2)}_2026_fall/s${id} ${name}`],
  ['prefixes of sections', ({ id }) => `${id % 2 === 0 ? 'mon_1' : 'tue_2'}_2026_s${id}`],
  ['one prefix', ({ id }) => `lab_3_${id}_s${id}`],
  ['groups', ({ id }) => `${['tue_1', 'tue_1', 'wed_2', 'thu_3'][id - 101] ?? `fri${id}_${id}`}_${1000 + id}_s${id}`],
  ['dates', ({ id }) => `2026_${11 + (id % 2)}_${id - 90}_s${id}`],
];

it.each(PLAIN_PATHS)('plain files with %s have a row for each student', (_, toPath) =>
  check(async (students) => {
    const files = students.flatMap((student): Files => {
      const report: Files = [[`${toPath(student)}.pdf`, '%PDF-1.7']];
      if (student.form === 'nothing') return report;
      return [[`${toPath(student)}.py`, toProgram(student.id)], ...(student.hasReport ? report : [])];
    });
    const { layout, rows } = await read('class.zip', zip(files));

    expect(layout).toBe('files');
    expect(rows).toMatchObject(
      students.map((student) => ({
        name: expect.stringContaining(`s${student.id}`) as string,
        marks: getMarks(student),
      })),
    );
  }),
);

const toCsvRow = (cells: string[], separator: string) =>
  cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(separator);

it.each([
  ['commas.csv', (cells: string[]) => toCsvRow(cells, ',')],
  ['semicolons.csv', (cells: string[]) => toCsvRow(cells, ';')],
  ['table.html', (cells: string[]) => `<tr>\n<td>${cells.join('</td>\n<td>').replaceAll(',\n', ',<br>')}</td></tr>`],
])('a list in %s has a row for each student', (path, toRow) =>
  check(async ([first, ...others]) => {
    const students = [{ ...(first as Student), form: 'link' as const }, ...others];
    const body = students.map(({ name, id, form, hasReport }) => {
      const text = hasReport ? `Step 1, first: ${toLink(id)} ,\nStep 2, final: ${toLink(id)}` : toLink(id);
      return [name, form === 'nothing' ? '' : text, '-'];
    });
    const { layout, rows } = await read(path, strToU8([['Name', 'Link', 'Grade'], ...body].map(toRow).join('\r\n')));

    expect(layout).toBe('list');
    expect(rows).toMatchObject(students.map((student) => ({ name: student.name, marks: getMarks(student) })));
  }),
);
