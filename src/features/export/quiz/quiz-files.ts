import { type CsvSeparator, formatCsv } from '#base/csv.ts';
import { formatChoiceLabel } from '#scenario/choice-labels.ts';
import type { Premise, QuizItem, QuizServerOption } from './quiz-item.ts';

/** Localized labels that the export adds to the scene's own texts. */
export interface GiftExportLabels {
  /** The text of the link to the moment of a question. */
  readonly moment: string;
  /** Instructions for answering with a log index. */
  readonly typeIndex: string;
}

/**
 * Exports questions in Moodle's GIFT format (https://docs.moodle.org/en/GIFT_format), which other course systems also
 * read: one block per question, separated by blank lines. Moodle renders questions as HTML, so texts are escaped twice.
 */
export function quizToGift(title: string, items: readonly QuizItem[], labels: GiftExportLabels): string {
  const name = title.replace(/\s+/g, ' ');
  const blocks = items.map((item, index) => {
    const lines = [...formatAnswers(item), ...formatFeedback(item, labels)].map((line) => `\t${line}\n`);
    const opening = item.key?.kind === 'index' ? '{#' : '{';
    return `::${text(`${name} ${index + 1}`)}::[html]${formatStem(item, labels)} ${opening}\n${lines.join('')}}`;
  });
  return `${[`$CATEGORY: ${formatCategory(name)}`, ...blocks].join('\n\n')}\n`;
}

function formatStem({ premises, caveat, question, choices, key, link }: QuizItem, labels: GiftExportLabels): string {
  const parts = [strong(question)];
  if (key?.kind === 'index') parts.push(text(labels.typeIndex));
  if (caveat !== null) parts.push(text(caveat), anchor(link, labels.moment));
  // Moodle rejects multiple choice without a correct option, so export it as an essay question.
  if (key === null) parts.push(...choices.map(text));

  return [...premises.map(premiseToHtml), ...parts.map(paragraph)].join('');
}

/**
 * Where Moodle cleans HTML, it uses HTML Purifier for XHTML 1.0 Transitional. That removes SVG, style sheets and
 * `data:` images, and keeps lists, tables and simple inline styles.
 */
const TABLE_STYLE = escapeGift('style="border-collapse:collapse;margin-bottom:1em;"');
const CELL_STYLE = escapeGift('style="border:1px solid #888;padding:2px 8px;"');

function premiseToHtml(premise: Premise): string {
  const introduction = paragraph(text(premise.text));
  if (premise.kind === 'paragraph') return introduction;

  if (premise.kind === 'table') {
    const rows = [tableRow('th', premise.head), ...premise.rows.map((cells) => tableRow('td', cells))];
    return `${introduction}<table ${TABLE_STYLE}>${rows.join('')}</table>`;
  }

  const tag = premise.kind === 'steps' ? 'ol' : 'ul';
  const items = premise.items.map((item) => `<li>${text(item)}</li>`);
  return `${introduction}<${tag}>${items.join('')}</${tag}>`;
}

function tableRow(tag: 'th' | 'td', cells: readonly string[]): string {
  return `<tr>${cells.map((cell) => `<${tag} ${CELL_STYLE}>${text(cell)}</${tag}>`).join('')}</tr>`;
}

function paragraph(html: string): string {
  return html === '' ? '' : `<p>${html}</p>`;
}

function formatAnswers({ choices, key }: QuizItem): readonly string[] {
  if (key === null) return [];
  switch (key.kind) {
    case 'choice':
      // Moodle would drop an empty choice.
      return choices.map((choice, index) => `${index === key.right ? '=' : '~'}${text(choice) || '&nbsp;'}`);
    case 'index':
      // Include a tolerance, because Moodle ignores an answer that is just 0.
      return [`=${key.index}:0`];
    case 'servers':
      return formatWeightedOptions(key.options);
  }
}

/**
 * Splits full marks among the correct options, to the five decimals that Moodle requires. A wrong option costs 100 %.
 */
function formatWeightedOptions(options: readonly QuizServerOption[]): readonly string[] {
  const percent = Number((100 / options.filter(({ isRight }) => isRight).length).toFixed(5));
  return options.map(({ name, isRight }) => `~%${isRight ? percent : -100}%${text(name)}`);
}

/** The run reveals the answer, so the link of a question that stands alone comes only with the feedback. */
function formatFeedback({ because, caveat, link }: QuizItem, { moment }: GiftExportLabels): readonly string[] {
  const parts = [text(because), caveat === null ? anchor(link, moment) : ''].filter((part) => part !== '');
  return parts.length === 0 ? [] : [`####${parts.join(' ')}`];
}

function strong(value: string): string {
  return value === '' ? '' : `<b>${text(value)}</b>`;
}

function anchor(link: string, label: string): string {
  return link === '' ? '' : `<a href${escapeGift(`="${escapeHtml(link)}"`)}>${text(label)}</a>`;
}

/** Escapes text for a question's HTML. A leading square bracket or percent sign would be interpreted by GIFT. */
function text(value: string): string {
  return escapeGift(escapeHtml(value).replace(/^[[%]/, (sign) => `&#${sign.charCodeAt(0)};`));
}

function escapeHtml(value: string): string {
  return value
    .trim()
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replace(/\s*\n\s*/g, '<br>');
}

/** Escapes GIFT's special characters. */
function escapeGift(value: string): string {
  return value.replace(/[\\~=#{}:]/g, '\\$&');
}

/** Builds the category path. Only backslash and slash are special there, and are escaped by doubling. */
function formatCategory(title: string): string {
  const name = escapeHtml(title).replaceAll('\\', '\\\\').replaceAll('/', '//').replace(/^\//, ' /');
  return name === '' ? 'Raftlight' : `Raftlight/${name}`;
}

/** Exports questions as CSV (RFC 4180): one row per question, with enough columns for the one with the most choices. */
export function quizToCsv(head: readonly string[], items: readonly QuizItem[], separator: CsvSeparator = ','): string {
  const maxChoices = Math.max(0, ...items.map(({ choices }) => choices.length));
  const labels = items.every(({ choiceLabels }) => choiceLabels === 'numbers') ? 'numbers' : 'letters';
  const columns = Array.from({ length: maxChoices }, (_, index) => formatChoiceLabel(labels, index));
  const rows = items.map(({ premises, caveat, question, choices, right, because, link }) => [
    [...premises.flatMap(premiseToLines), caveat ?? ''].join('\n').trimEnd(),
    question,
    ...columns.map((_, index) => choices[index] ?? ''),
    right ?? '',
    because,
    link,
  ]);
  const [first = '', second = '', ...rest] = head;
  const lines = [[first, second, ...columns, ...rest], ...rows];
  return formatCsv(
    lines.map((row) => row.map(keepAsText)),
    separator,
  );
}

function premiseToLines(premise: Premise): readonly string[] {
  switch (premise.kind) {
    case 'paragraph':
      return [premise.text];
    case 'steps':
      return [premise.text, ...premise.items.map((step, index) => `${index + 1}. ${step}`)];
    case 'list':
      return [premise.text, ...premise.items.map((item) => `• ${item}`)];
    case 'table':
      return [premise.text, ...[premise.head, ...premise.rows].map((cells) => cells.join(' | '))];
  }
}

/** A spreadsheet would read an answer such as 2/3 as a date, and +1 as a number, unless it begins with an apostrophe. */
function keepAsText(value: string): string {
  return /^(?:\d+(?:[-/:]\d+)+$|[-+]\d)/.test(value) ? `'${value}` : value;
}
