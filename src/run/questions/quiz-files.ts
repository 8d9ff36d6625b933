import type { QuizAnswerKey, QuizItem, QuizServerOption } from './answer.ts';

/** What the page says beside the texts of the scene. */
export interface GiftExportLabels {
  /** Of the link to the moment at which something is asked. */
  readonly moment: string;
  /** How an index is answered. */
  readonly typeIndex: string;
}

/**
 * In Moodle's GIFT format (https://docs.moodle.org/en/GIFT_format), which other course systems read, too: one block a
 * question, with an empty line between two. Moodle runs the HTML of questions, so that all texts are escaped twice.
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

function formatStem({ text: situation, question, choices, key, link }: QuizItem, labels: GiftExportLabels): string {
  const parts = [text(situation), strong(question)];
  if (key?.kind === 'index') parts.push(text(labels.typeIndex));
  if (needsPicture(key)) parts.push(anchor(link, labels.moment));
  // Without a right choice Moodle would refuse a question with choices: it is one to write about.
  if (key === null) parts.push(...choices.map(text));
  return parts
    .filter((part) => part !== '')
    .map((part) => `<p>${part}</p>`)
    .join('');
}

function formatAnswers({ choices, key }: QuizItem): readonly string[] {
  if (key === null) return [];
  switch (key.kind) {
    case 'choice':
      // Moodle would leave an empty one out.
      return choices.map((choice, index) => `${index === key.right ? '=' : '~'}${text(choice) || '&nbsp;'}`);
    case 'index':
      // With a margin of error: Moodle does not see an answer that is only a 0.
      return [`=${key.index}:0`];
    case 'servers':
      return formatWeightedOptions(key.options);
  }
}

/** The right ones make the whole mark together, in the five places that Moodle wants; a wrong one takes all of it. */
function formatWeightedOptions(options: readonly QuizServerOption[]): readonly string[] {
  const percent = Number((100 / options.filter(({ isRight }) => isRight).length).toFixed(5));
  return options.map(({ name, isRight }) => `~%${isRight ? percent : -100}%${text(name)}`);
}

/** Such a question links to the moment itself. The others do so only after the answer, which the run would give away. */
function needsPicture(key: QuizAnswerKey | null): boolean {
  return key?.kind === 'index' || key?.kind === 'servers';
}

function formatFeedback({ because, key, link }: QuizItem, { moment }: GiftExportLabels): readonly string[] {
  const parts = [text(because), needsPicture(key) ? '' : anchor(link, moment)].filter((part) => part !== '');
  return parts.length === 0 ? [] : [`####${parts.join(' ')}`];
}

function strong(value: string): string {
  return value === '' ? '' : `<b>${text(value)}</b>`;
}

function anchor(link: string, label: string): string {
  return link === '' ? '' : `<a href${escapeGift(`="${escapeHtml(link)}"`)}>${text(label)}</a>`;
}

/** A text that stays text in the HTML of a question. A square bracket or percent sign at its start would mean something. */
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

/** The characters with a meaning in GIFT. */
function escapeGift(value: string): string {
  return value.replace(/[\\~=#{}:]/g, '\\$&');
}

/** The path of a category, where only the backslash and the slash have a meaning: two stand for one of the name. */
function formatCategory(title: string): string {
  const name = escapeHtml(title).replaceAll('\\', '\\\\').replaceAll('/', '//').replace(/^\//, ' /');
  return name === '' ? 'Raftlight' : `Raftlight/${name}`;
}

/** Without it Excel reads UTF-8 as if it were the encoding of the system. */
const BYTE_ORDER_MARK = '\uFEFF';

/** As a table, RFC 4180: one line a question, as many columns as the question with the most choices needs. */
export function quizToCsv(head: readonly string[], items: readonly QuizItem[], separator: ',' | ';' = ','): string {
  const maxChoices = Math.max(0, ...items.map(({ choices }) => choices.length));
  const letters = Array.from({ length: maxChoices }, (_, index) => String.fromCharCode(65 + index));
  const rows = items.map(({ text, question, choices, right, because, link }) => [
    text,
    question,
    ...letters.map((_, index) => choices[index] ?? ''),
    right ?? '',
    because,
    link,
  ]);
  const [first = '', second = '', ...rest] = head;
  const lines = [[first, second, ...letters, ...rest], ...rows].map(
    (row) => `${row.map(escapeCell).join(separator)}\r\n`,
  );
  return BYTE_ORDER_MARK + lines.join('');
}

/** Formulas, in Japanese and Chinese systems also those of full width, and numbers that a spreadsheet takes for a date. */
const NOT_READ_AS_TEXT = /^\s*[=+\-@＝＋－＠]|^\d+(?:[-/:]\d+)+$/;

/** After an apostrophe a spreadsheet takes everything as text. */
function escapeCell(value: string): string {
  const safe = NOT_READ_AS_TEXT.test(value) ? `'${value}` : value;
  return /[",;\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
