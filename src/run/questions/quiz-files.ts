import type { QuizAnswerKey, QuizItem, QuizServerOption } from './answer.ts';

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

function formatStem({ text: situation, question, choices, key, link }: QuizItem, labels: GiftExportLabels): string {
  const parts = [text(situation), strong(question)];
  if (key?.kind === 'index') parts.push(text(labels.typeIndex));
  if (needsPicture(key)) parts.push(anchor(link, labels.moment));
  // Moodle rejects multiple choice without a correct option, so export it as an essay question.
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

/**
 * Returns whether the user must see the run to answer. Such questions carry the link in their text. Others carry it
 * only in the feedback, since the run reveals the answer.
 */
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

/** Without a BOM, Excel reads UTF-8 in the system's encoding. */
const BYTE_ORDER_MARK = '\uFEFF';

/** Exports questions as CSV (RFC 4180): one row per question, with enough columns for the one with the most choices. */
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

/**
 * Matches what a spreadsheet would treat as a formula (including the full-width signs of Japanese and Chinese systems)
 * or a date.
 */
const NOT_READ_AS_TEXT = /^\s*[=+\-@＝＋－＠]|^\d+(?:[-/:]\d+)+$/;

/** A leading apostrophe makes a spreadsheet treat the value as text. */
function escapeCell(value: string): string {
  const safe = NOT_READ_AS_TEXT.test(value) ? `'${value}` : value;
  return /[",;\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
