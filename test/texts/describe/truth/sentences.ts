import { groupBy } from '#base/arrays.ts';
import { selectVariant } from '#texts/template.ts';
import { en } from '../../../english.ts';
import { toPatternSource } from '../../../text-patterns.ts';
import { parseHosts } from './reading.ts';

/** Reads a whole text as a sequence of messages, so that no sentence goes unchecked. */

/** One message in a text, with what fills its placeholders. */
export interface Sentence {
  readonly message: string;
  readonly text: string;
  readonly words: Readonly<Record<string, string | undefined>>;
}

/** A message, and the condition under which it is true. */
export type Claim<Truth> = readonly [message: string, holds: (truth: Truth, sentence: Sentence) => boolean];

const HOST_NAMES: ReadonlySet<string> = new Set([
  ...['who', 'candidate', 'candidateId', 'leader', 'voter', 'follower', 'client', 'server', 'sender', 'refuser'],
  ...['winner', 'others', 'receivers', 'votedFor', 'transferTo'],
]);
const HOSTS = '[SC]\\d(?:(?:, | and )[SC]\\d)*';
/** Any text within one sentence. */
const PHRASE = '(?:[^.]|\\.(?=\\S))+?';

const COMMAND = '“[^”]*”|\\d+ commands|\\S+?';
const PATTERNS: Readonly<Record<string, string>> = {
  from: `${HOSTS}|\\d+`,
  to: `${HOSTS}|\\d+`,
  operation: COMMAND,
  problem: '.+',
  message: [...Object.values(en.nouns), COMMAND].join('|'),
};

function compile(message: string): RegExp {
  const seen = new Set<string>();
  const source = toPatternSource(message, (name) => {
    if (seen.has(name)) return `\\k<${name}>`;
    seen.add(name);
    return `(?<${name}>${HOST_NAMES.has(name) ? HOSTS : (PATTERNS[name] ?? PHRASE)})`;
  });
  return new RegExp(`^${source}(?= |$)`);
}

const countFixedLetters = (message: string): number =>
  selectVariant(message, false).replace(/\{\w+:([^|]*)\|[^}]*\}|\{[^}]*\}/g, '$1').length;

/** Returns the number that a placeholder shows: an address, a time in microseconds, or a plain number. */
export function readNumber({ words }: Sentence, name: string): number {
  const text = words[name] ?? '';
  if (/ m?s$/.test(text)) return Math.round(Number.parseFloat(text) * (text.endsWith('ms') ? 1e3 : 1e6));
  return parseHosts(text)[0] ?? Number(text);
}

export const readHosts = ({ words }: Sentence, name: string): number[] => parseHosts(words[name] ?? '');

export class SentenceChecker<Truth> {
  private readonly claims: ReadonlyMap<string, readonly Claim<Truth>[]>;
  /** The most specific message comes first. */
  private readonly patterns: readonly { readonly message: string; readonly pattern: RegExp }[];
  /** The messages that may begin a text, regardless of its numbers. */
  private readonly byShape = new Map<string, typeof this.patterns>();

  /** A message with several claims is true if one of them holds. `factless` messages state nothing about a run. */
  constructor(claims: readonly Claim<Truth>[], factless: readonly string[] = []) {
    const all = [...claims, ...factless.map((message): Claim<Truth> => [message, () => true])];
    this.claims = new Map(groupBy(all, ([message]) => message).map((alike) => [alike[0][0], alike]));
    this.patterns = [...this.claims.keys()]
      .sort((a, b) => countFixedLetters(b) - countFixedLetters(a))
      .map((message) => ({ message, pattern: compile(message) }));
  }

  get messages(): string[] {
    return [...this.claims.keys()];
  }

  /** Splits a text into messages. A sentence that fits none has an empty message. */
  read(text: string): Sentence[] {
    if (text === '') return [];

    const sentence = this.listReadings(text)[0] ?? { message: '', text: text.split(/(?<=\.) /)[0] ?? text, words: {} };
    return [sentence, ...this.read(text.slice(sentence.text.length).trimStart())];
  }

  /** Returns the sentences that are false or have no check. */
  findProblems(sentences: readonly Sentence[], truth: Truth): string[] {
    return sentences.flatMap((sentence) => {
      if (sentence.message === '') return `unchecked: ${sentence.text}`;

      // A row and a card may say different things in the same words.
      const readings = this.listReadings(sentence.text).filter(({ text }) => text === sentence.text);
      const isTrue = readings.some((each) => this.claims.get(each.message)?.some(([, holds]) => holds(truth, each)));
      return isTrue ? [] : `false: ${sentence.text}`;
    });
  }

  private listReadings(text: string): Sentence[] {
    const toShape = (each: string): string => each.replace(/\d+/g, '1');
    const shape = toShape(text);
    const alike =
      this.byShape.get(shape) ??
      this.patterns.filter(({ message, pattern }) => /\d/.test(message) || pattern.test(shape));
    this.byShape.set(shape, alike);

    return alike.flatMap(({ message, pattern }) => {
      const match = pattern.exec(text);
      return match === null ? [] : { message, text: match[0], words: match.groups ?? {} };
    });
  }
}
