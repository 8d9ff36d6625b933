import { type CsvSeparator, formatCsv } from '#base/csv.ts';
import type { OpenedSubmission } from '../model/attempts.ts';
import { findNameColumn } from '../model/header.ts';
import type { GradingTexts } from '../texts/index.ts';
import type { GradeRow } from './rows.ts';

/** A cell of the input. The key tells columns with the same heading apart. */
interface InputCell {
  readonly key: string;
  readonly heading: string;
  readonly value: string;
}

/**
 * Writes the grades as CSV: the columns of the input, followed by the results. A list keeps its separator if that is a
 * comma or a semicolon, so that the same spreadsheet opens both.
 */
export function formatGradeBook(rows: readonly GradeRow[], usualSeparator: CsvSeparator, texts: GradingTexts): string {
  const headers = rows.map(({ submission }) => getHeader(submission));
  const nameHeadings = headers.map((header) => header?.[findNameColumn(header)]);
  const nameHeading = nameHeadings.find((heading) => heading !== undefined) ?? texts.grading.columns.name;
  // All rows have their names in one column, unless each has them in other columns of its list.
  const addsNames = headers.includes(null) || nameHeadings.some((heading) => heading !== undefined);

  const inputs = rows.map(({ submission }) => listInputCells(submission, nameHeading, addsNames, texts));
  const headings = new Map(inputs.flat().map(({ key, heading }) => [key, heading]));

  const header = [...headings.values(), ...listResultHeadings(texts)];
  const body = rows.map(({ task, score, maxScore, failure, warnings }, index) => {
    const values = new Map(inputs[index]?.map(({ key, value }) => [key, value]));
    const kept = [...headings.keys()].map((key) => values.get(key) ?? '');
    const remarks = warnings.join(texts.betweenSentences);
    return [...kept, task ?? '', String(score ?? ''), String(maxScore ?? ''), failure ?? '', remarks];
  });

  const listSeparator = rows[0]?.submission.row?.separator;
  const separator = listSeparator === ',' || listSeparator === ';' ? listSeparator : usualSeparator;
  return formatCsv([header, ...body], separator);
}

/** Whether `formatGradeBook` has written this text. */
export function isGradeBook(text: string, texts: GradingTexts): boolean {
  return [',', ';'].some((separator) => text.includes(`${listResultHeadings(texts).join(separator)}\r\n`));
}

function listResultHeadings({ grading: { columns } }: GradingTexts): string[] {
  return [columns.task, columns.score, columns.maxScore, columns.failure, columns.warnings];
}

/** Returns the columns that hold the results of an earlier grading, which today's replace. */
function findResultColumns(header: readonly string[], texts: GradingTexts): number[] {
  const headings = listResultHeadings(texts);
  const first = header.findIndex((_, column) =>
    headings.every((heading, offset) => header[column + offset] === heading),
  );
  return first < 0 ? [] : headings.map((_, offset) => first + offset);
}

/** Without a table's header, no column of the input is known to be the name. */
function getHeader({ row }: OpenedSubmission): readonly string[] | null {
  return row?.separator === null ? null : (row?.header ?? null);
}

function listInputCells(
  submission: OpenedSubmission,
  nameHeading: string,
  addsName: boolean,
  texts: GradingTexts,
): InputCell[] {
  const { row, name, id, file } = submission;
  const { columns } = texts.grading;
  const written: [heading: string, value: string][] = [];

  const header = getHeader(submission);
  const nameColumn = findNameColumn(header ?? []);
  if (addsName && nameColumn < 0) written.push([nameHeading, name]);
  if (row === null || row.origin !== null) written.push([columns.file, file]);
  if (id !== null) written.push([columns.id, id]);

  const cells = row?.cells ?? [];
  const replaced = findResultColumns(header ?? [], texts);
  for (let column = 0; column < Math.max(cells.length, header?.length ?? 0); column++) {
    const heading = column === nameColumn ? nameHeading : (header?.[column] ?? columns.numbered(column + 1));
    if (!replaced.includes(column)) written.push([heading, cells[column] ?? '']);
  }

  const counts = new Map<string, number>();
  return written.map(([heading, value]) => {
    const count = (counts.get(heading) ?? 0) + 1;
    counts.set(heading, count);
    return { key: `${count} ${heading}`, heading, value };
  });
}
