/** A question as Moodle stores it after importing a GIFT file. Its texts are HTML. */
export interface MoodleQuestion {
  readonly name: string;
  readonly kind: 'choice' | 'several' | 'number' | 'essay';
  readonly stem: string;
  /** The choices, or the correct number, each with its fraction of the grade. */
  readonly answers: readonly { readonly html: string; readonly share: number }[];
  readonly feedback: string;
}

/** The grade fractions that Moodle accepts. */
const SHARES = [1, 9 / 10, 5 / 6, 4 / 5, 3 / 4, 7 / 10, 2 / 3, 3 / 5, 1 / 2, 2 / 5, 1 / 3, 3 / 10, 1 / 4, 1 / 5, 1 / 6]
  .concat([1 / 7, 1 / 8, 1 / 9, 1 / 10, 1 / 20, 0])
  .flatMap((share) => [share, -share]);

/**
 * Parses GIFT like Moodle's own importer, including its quirks: an empty line or a lone 0 separates two questions, a
 * line that starts with two slashes is skipped, and a first answer that is just 0 is overlooked. Throws if Moodle would
 * reject the file.
 */
export function importGift(file: string): { readonly category: string; readonly questions: readonly MoodleQuestion[] } {
  const blocks: string[][] = [[]];
  for (const line of file.split('\n').map((written) => written.trim())) {
    if (line === '' || line === '0') blocks.push([]);
    else blocks.at(-1)?.push(line.startsWith('//') ? ' ' : line);
  }
  const texts = blocks.map((lines) => maskEscapes(lines.join('\n').trim())).filter((text) => text !== '');
  const category = /^\$CATEGORY:(.*)$/s.exec(texts[0] ?? '')?.[1]?.trim() ?? '';
  return { category, questions: texts.slice(1).map(readQuestion) };
}

const MARKS = ':#={}~';

/** Replaces escaped characters with private-use placeholders, so that the parser does not match them. */
function maskEscapes(text: string): string {
  return text.replace(/\\([\\:#={}~n])/g, (_, sign: string) =>
    sign === '\\' ? '\\' : sign === 'n' ? '\uE00A' : String.fromCharCode(0xe010 + MARKS.indexOf(sign)),
  );
}

function unmaskEscapes(text: string): string {
  return text
    .replace(/[\uE010-\uE015]/g, (sign) => MARKS.charAt(sign.charCodeAt(0) - 0xe010))
    .replaceAll('\uE00A', '\n')
    .trim();
}

function readQuestion(text: string): MoodleQuestion {
  const parts = /^::(.*?)::\s*\[html\]([^{}]*)\{([^{}]*)\}$/s.exec(text);
  if (parts === null) throw new Error(`Moodle finds no name, text and answers in ${text}`);
  const [, name = '', stem = '', inBraces = ''] = parts;
  const feedbackAt = inBraces.lastIndexOf('####');
  const written = (feedbackAt < 0 ? inBraces : inBraces.slice(0, feedbackAt)).trim();
  const feedback = feedbackAt < 0 ? '' : unmaskEscapes(inBraces.slice(feedbackAt + 4));
  return { name: unmaskEscapes(name), stem: unmaskEscapes(stem), feedback, ...readAnswers(written) };
}

function readAnswers(written: string): Pick<MoodleQuestion, 'kind' | 'answers'> {
  if (written === '') return { kind: 'essay', answers: [] };
  if (written.startsWith('#')) {
    const [first = '', ...others] = written.slice(1).split('=');
    const numbers = (['', '0'].includes(first.trim()) ? others : [first, ...others]).map((text) => text.trim());
    if (numbers.length === 0) throw new Error(`Moodle sees no number in ${written}`);
    return { kind: 'number', answers: numbers.map((text) => ({ html: text.replace(/:0$/, ''), share: 1 })) };
  }
  const [first = '', ...others] = written.replaceAll('=', '~=').split('~');
  if (!['', '0'].includes(first.trim()) || others.length < 2) throw new Error(`Moodle wants two answers in ${written}`);
  const answers = others.map((text) => readChoice(text.trim()));
  const kind = written.includes('=') ? 'choice' : 'several';
  const whole = answers.reduce((sum, { share }) => sum + Math.max(0, share), 0);
  if (Math.abs(whole - 1) > 0.005) throw new Error(`Moodle wants the right answers to make 100 %, not ${whole}`);
  return { kind, answers };
}

function readChoice(text: string): MoodleQuestion['answers'][number] {
  const [, right, weight, said = ''] = /^(=)?(?:%(-*\d{1,2}\.?\d*)%)?(.*)$/s.exec(text) ?? [];
  const html = unmaskEscapes(said.split('#', 1)[0] ?? '');
  if (html === '' || html.startsWith('[')) throw new Error(`Moodle does not take ${text} as it is written`);
  const share = right === undefined ? Number(weight ?? 0) / 100 : 1;
  if (!SHARES.some((known) => Math.abs(known - share) < 0.00001)) throw new Error(`Moodle knows no share of ${share}`);
  return { html, share };
}

/** Returns the grade for the choices with these indexes. */
export function computeMoodleGrade({ answers }: MoodleQuestion, ticked: readonly number[]): number {
  const sum = ticked.reduce((mark, index) => mark + (answers[index]?.share ?? 0), 0);
  return Math.min(1, Math.max(0, Number(sum.toFixed(4))));
}
