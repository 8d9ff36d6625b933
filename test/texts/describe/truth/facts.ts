import { FACTLESS_MESSAGES } from './factless.ts';
import { parseHosts, type Reading, readMessage, type Values, type Words } from './reading.ts';

/**
 * Compares what a text states with the run. Each check belongs to a message and gets the values that the text shows. The
 * checks share no code with what chooses the messages and their values.
 */

export interface FactCheck {
  /** How many facts were recognised. */
  readonly checked: number;
  readonly wrong: readonly string[];
  /** The sentences that no check covers, or that have a number or a host outside every checked message. */
  readonly unchecked: readonly string[];
}

/** A fact that each of these messages states. A message may state several. */
export interface MessageFact<Truth> {
  readonly messages: readonly string[];
  readonly isTrue: (truth: Truth, reading: Reading) => boolean;
}

export function fact<Truth, const Message extends string>(
  messages: Message | readonly Message[],
  isTrue: (truth: Truth, values: NoInfer<Values<Message>>, words: NoInfer<Words<Message>>) => boolean | undefined,
): MessageFact<Truth> {
  return {
    messages: typeof messages === 'string' ? [messages] : messages,
    isTrue: (truth, { values, words }) => isTrue(truth, values as Values<Message>, words as Words<Message>) === true,
  };
}

/** A fact about each host in the placeholder `names`. */
export function factAboutEach<Truth, const Message extends string>(
  messages: Message | readonly Message[],
  isTrue: (truth: Truth, id: number, values: Values<Message>) => boolean | undefined,
): MessageFact<Truth> {
  return fact(messages, (truth: Truth, values, words) => {
    const ids = parseHosts((words as Words<string>)['names'] ?? '');
    return ids.length > 0 && ids.every((id) => isTrue(truth, id, values) === true);
  });
}

/** Returns, for each character of a text, whether one of the readings covers it. */
function markCovered(text: string, readings: readonly Reading[]): boolean[] {
  const isCovered = new Array<boolean>(text.length).fill(false);
  for (const { text: found, start, words } of readings) {
    // Absences are messages of their own, and need their own checks.
    const absences = words['absences'] ?? '';
    const gap = start + found.lastIndexOf(absences);
    isCovered.fill(true, start, gap).fill(true, gap + absences.length, start + found.length);
  }
  return isCovered;
}

function listUnchecked(text: string, readings: readonly Reading[]): string[] {
  const factless = FACTLESS_MESSAGES.flatMap((message) => readMessage(message, text));
  const isCovered = markCovered(text, [...readings, ...factless]);
  return [...text.matchAll(/\S.*?(?:\.(?= )|$)/g)].flatMap(({ 0: sentence, index: start }) => {
    const isChecked =
      isCovered.slice(start, start + sentence.length - 1).includes(true) &&
      [...sentence.matchAll(/\d/g)].every(({ index }) => isCovered[start + index]);
    return isChecked ? [] : sentence;
  });
}

export function checkFacts<Truth>(text: string, truth: Truth, facts: readonly MessageFact<Truth>[]): FactCheck {
  const results = facts.flatMap(({ messages, isTrue }) =>
    messages
      .flatMap((message) => readMessage(message, text))
      .map((reading) => ({ reading, holds: isTrue(truth, reading) })),
  );
  const wrong = results.filter(({ holds }) => !holds).map(({ reading }) => reading.text);
  const readings = results.map(({ reading }) => reading);
  return { checked: results.length, wrong, unchecked: listUnchecked(text, readings) };
}

/** Splits a text into sentences, but keeps those of one message together. */
export function splitStatements(text: string, facts: readonly Pick<MessageFact<never>, 'messages'>[]): string[] {
  const readings = facts.flatMap(({ messages }) => messages.flatMap((message) => readMessage(message, text)));
  const isInside = (index: number): boolean =>
    readings.some(({ text: found, start }) => start < index && index < start + found.length);
  const spaces = [...text.matchAll(/(?<=\.) /g)].map(({ index }) => index).filter((index) => !isInside(index));
  return [-1, ...spaces].map((space, position) => text.slice(space + 1, spaces[position]));
}

/** Adds up checks. `place` is put before each sentence that is reported. */
export function mergeChecks(checks: readonly FactCheck[], place = ''): FactCheck {
  return {
    checked: checks.reduce((sum, { checked }) => sum + checked, 0),
    wrong: checks.flatMap(({ wrong }) => wrong.map((fact) => place + fact)),
    unchecked: checks.flatMap(({ unchecked }) => unchecked.map((sentence) => place + sentence)),
  };
}
