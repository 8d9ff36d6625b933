import { expandNumber, isKeyword, isUnreservedWord } from './grammar/vocabulary.ts';

const ADDITION = /\badd(?:s|ed|ing)? +(?:the +)?(?:(?:server|node) +)?["“'‘`]?([\p{L}\p{N}_-]+)["”'’`]?/u.source;
const ADDED_SERVER = new RegExp(
  `${ADDITION}(?= *(?:$|[,.;]|and\\b|then\\b|as +(?:a +)?learner|to +(?:the +)?c))`,
  'giu',
);
const ASKED_SERVER = new RegExp(`${ADDITION} *\\?`, 'giu');
const JOINING_SERVER = /(?<![\p{L}\p{N}_-])([\p{L}\p{N}_-]+) +(?:join(?:s|ed)?|(?:is|was|be|gets) +added)\b/giu;
const NEW_MEMBERS = /\bchange[sd]? +(?:the +)?(?:members|membership|voters|configuration) +to +([^.;?]*)/giu;

/** The list ends at the first word of the language, as in "to A, B and D and crashes". */
function listNewMembers(list: string): string[] {
  const words = list.match(/[\p{L}\p{N}_-]+/gu)?.filter((word) => !/^(?:and|servers?|nodes?)$/i.test(word)) ?? [];
  const end = words.findIndex((word) => isKeyword(word.toLowerCase()) || isUnreservedWord(word.toLowerCase()));
  // S4 has to exist before S5.
  return (end < 0 ? words : words.slice(0, end)).toSorted();
}

/** Lists the names that a line adds to the cluster. It need not be readable otherwise. */
export function listAddedServers(text: string): string[] {
  const matches = [...text.matchAll(ADDED_SERVER), ...text.matchAll(JOINING_SERVER)];
  const members = [...text.matchAll(NEW_MEMBERS)].flatMap(([, list = '']) => listNewMembers(list));
  return [...matches.map(([, written = '']) => written), ...members].map(expandNumber);
}

/** Lists the names that a line ends a question with, as in "can A add D?". */
export function listAskedServers(text: string): string[] {
  return [...text.matchAll(ASKED_SERVER)].map(([, written = '']) => expandNumber(written));
}
