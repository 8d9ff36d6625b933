import { editDistance, isWithinEdits } from '#base/closest-name.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { listAddedServers, listAskedServers } from './added-servers.ts';
import { castExample, castServers } from './example-cast.ts';
import { type PartialMatch, readClauses } from './grammar/clauses.ts';
import { LINES } from './grammar/lines.ts';
import { qualifyClauses } from './grammar/qualifiers.ts';
import { listStems, MAX_COUNT, type Token, tokenize } from './grammar/tokens.ts';
import { VARIABLES } from './grammar/variables.ts';
import { findServer, isKeyword } from './grammar/vocabulary.ts';
import { type ProblemKey, ScriptError } from './problems.ts';
import type { SourceLine } from './source-line.ts';

/**
 * Explains a line that has no reading. Only a misspelt word is corrected, because any other change could change the
 * meaning. Otherwise the error says how such a line is written.
 */

/** What people often write, and scripts do not have or spell otherwise. A line gets the first advice for which it has a word of each group. */
const ADVICE: readonly (readonly [ProblemKey, ...string[]])[] = [
  ['howToForce', 'anyway'],
  ['forgetsVote', 'forget lose', 'vote votedfor'],
  ['howToLoseDisk', 'wipe amnesia'],
  ['howToLoseDisk', 'lose loss empty blank new without', 'disk data'],
  ['howToPause', 'pause resume freeze frozen hang'],
  ['noTime', 'wait sleep second ms'],
  ['noTime', 'time', 'pass'],
  ['howToDeliverCopy', 'duplicate copy', 'arrive deliver'],
  ['howToRetry', 'retry resend session'],
  ['whichReply', 'commit set', 'reply response answer ack', 'lost dropped delayed'],
  ['noReach', "cannot can't longer", 'reach contact talk'],
  ['whichOrder', 'before after while until when'],
  ['noOnly', 'both'],
  ['howToHandOver', 'transfer hand', 'leadership over'],
  ['howToAddLearner', 'learner promote'],
  ['noMajority', 'majority minority quorum'],
  ['noCount', 'twice repeatedly several'],
  ['noCount', 'keep', 'timing campaigning sending restarting'],
  ['howToAnswerClient', 'replies replied responds responded answers answered acknowledges acks', 'client c1'],
  ['howToAskIfApplicable', 'apply applied execute', 'can could may might'],
  ['howToAskApplied', 'apply applied execute', 'has have did does ?'],
  ['howToAskCommitIndex', 'know knew learn learnt aware', 'commit committed'],
  ['noState', 'apply know learn overwrite truncate'],
  ['howToAskIfAccepted', 'reject refuse accept', 'it rpc appendentries heartbeat message', '?'],
  ['howToNameEntry', '<', '>', ','],
];
const NEGATIONS = ['not', 'never', 'cannot', 'without'];
const QUESTION_WORDS = [
  'who',
  'what',
  'which',
  'why',
  'how',
  'is',
  'are',
  'does',
  'do',
  'did',
  'can',
  'could',
  'will',
  'would',
];

const listWords = (text: string): string[] => text.match(/[a-z]{3,}/g) ?? [];
const EXAMPLE_WORDS = [...new Set(Object.values(LINES).flatMap(({ examples }) => examples.flatMap(listWords)))];

interface Progress {
  readonly furthest: number;
  readonly bestMatches: readonly PartialMatch[];
}

export function explainUnreadLine(source: SourceLine, progress: Progress, names: readonly string[]): ScriptError {
  const { tokens } = tokenize(source);
  const token = tokens[progress.furthest];

  if (token !== undefined && /^\d+$/.test(token.word) && Number(token.word) > LIMITS.term)
    return new ScriptError({ key: 'numberTooLarge', found: token.text, expected: LIMITS.term }, token.column);

  const countsEntries = /^(?:more|new|entr|command)/.test(tokens[progress.furthest + 1]?.word ?? '');
  if (token !== undefined && countsEntries && Number(token.word) > MAX_COUNT)
    return new ScriptError({ key: 'tooManyEntries', found: token.text, expected: MAX_COUNT }, token.column);

  if (changesSeveralMembers(source.text, names)) return new ScriptError({ key: 'oneMemberPerLine' });

  const membersLine = toMembersLine(source.text, names);
  if (membersLine !== null) return new ScriptError({ key: 'howToReplace', expected: membersLine });

  const aboutFuture = explainForecast(source, names);
  if (aboutFuture !== null) return aboutFuture;

  // The mistake can precede the token at which parsing failed, because an unknown word can parse as an entry's name.
  // It can also follow it: in "A's trem is 2", parsing fails at "A's".
  // In "C and D crash", it fails at "and".
  const listed = tokens.findIndex(
    ({ word }, position) => position >= progress.furthest && word !== 'and' && word !== ',',
  );
  const lastSuspect = Math.max(listed, progress.furthest + Number(isPossessive(token, names)));
  const suspects = tokens
    .slice(Math.max(0, progress.furthest - 2), lastSuspect + 1)
    .filter((suspect) => !isPossessive(suspect, names))
    .filter(({ word }) => !isKeyword(word) && findServer(names, word) === null);
  const misnamed = findUnknownServer(source, suspects, progress.furthest, names);
  if (misnamed !== null && /^[A-Z]\d?$/.test(misnamed.text)) return blameServer(source, misnamed, names);

  const advice = findAdvice(tokens);
  if (advice !== null) return new ScriptError({ key: advice.key, found: advice.cue.text }, advice.cue.column);

  for (const suspect of suspects) {
    const nearest = correctTypo(source, suspect, [...EXAMPLE_WORDS, ...VARIABLES], names);
    if (nearest !== null) return new ScriptError({ key: 'unknownWord', found: suspect.text, nearest }, suspect.column);
  }
  if (misnamed !== null) return blameServer(source, misnamed, names);
  if (token !== undefined && /^\P{L}*\p{L}.*=./u.test(token.text) && /[^\0-\x7f−←]|\w{33}/.test(token.text))
    return new ScriptError({ key: 'badCommand', found: token.text }, token.column);

  return showSimilarLine(source, tokens, progress, names);
}

/** Captures the second server of "A adds D and E", or the first of "B and C leave". */
const MEMBER_LISTS = [
  /\b(?:add|remove|promote)(?:s|d|ed)? +[\w-]+(?:,? +and|,| +&) +([\w-]+)(?= *(?:$|[,.?]|(?:and|as|to|from)\b))/i,
  /^([\w-]+)(?:(?:,? +and|,| +&) +[\w-]+)+ +(?:join|leave|are +(?:added|removed))\b/i,
];

/**
 * Whether a line adds or removes several members. It seems to name an unknown server, but declaring that server would
 * make it a member from the start.
 */
function changesSeveralMembers(text: string, names: readonly string[]): boolean {
  return MEMBER_LISTS.some((pattern) => {
    const [, name = ''] = pattern.exec(text) ?? [];
    return findServer(names, name) !== null || /^[A-Z]|\d$/.test(name);
  });
}

/** Turns "A replaces C with D" into "A changes the members to A B D". Null for any other line. */
function toMembersLine(text: string, names: readonly string[]): string | null {
  const pattern = /^(.*?)\b(?:replace[sd]?|swaps?) +(?:server +)?([\w-]+) +(?:with|by|for) +(?:server +)?([\w-]+)\.?$/i;
  const [, subject = '', old = '', added = ''] = pattern.exec(text) ?? [];
  const removed = findServer(names, old);
  if (removed === null) return null;

  const voters = new Set([...names.filter((_, index) => index + 1 !== removed), added]);
  return `${subject.trim() || 'the leader'} changes the members to ${[...voters].join(' ')}`;
}

/** Names the nearest question that works, for one with "will" that does not. */
function explainForecast(source: SourceLine, names: readonly string[]): ScriptError | null {
  const forecast = source.text.replace(/^((?:will|would) .*) still\b/i, '$1');
  if (forecast !== source.text && isReadable(forecast, names))
    return new ScriptError({ key: 'unknownWord', found: 'still', nearest: forecast });

  const present = toPresentTense(source.text, names);
  return present === null ? null : new ScriptError({ key: 'noForecast', expected: present });
}

/** Turns "will B have x=1?" into "does B have x=1?". Null unless the result is a question that scripts have. */
function toPresentTense(text: string, names: readonly string[]): string | null {
  const timeless = text.replace(/ (?:eventually|ever|later)\b/gi, '');
  const candidates = [
    timeless.replace(/^(?:will|would) (.+?) be /i, 'is $1 '),
    timeless.replace(/^(?:will|would) (?=.* and .* have )/i, 'do '),
    timeless.replace(/^(?:will|would) /i, 'does '),
    timeless.replace(/^what (?:will|would) (.*?)\bbe\b/i, (_, subject: string) => `what is ${subject}`.trimEnd()),
    timeless.replace(/^who (?:will|would) have /i, 'who has '),
  ];
  return candidates.find((candidate) => candidate !== timeless && isReadable(candidate, names)) ?? null;
}

function showSimilarLine(
  source: SourceLine,
  tokens: readonly Token[],
  { furthest, bestMatches }: Progress,
  names: readonly string[],
): ScriptError {
  const example = findOpenQuestion(tokens) ?? findSimilarExample(tokens, bestMatches);
  const expects = isQuestion(tokens) ? 'question' : 'step';
  // The example replaces the line, so it cannot rely on a server that only this line introduces.
  const added = [...listAddedServers(source.text), ...listAskedServers(source.text)];
  const known = names.filter((name) => !added.includes(name));
  const hint =
    example === null ? ({ expects } as const) : { similar: castExample(example, castServers(source.text, known)) };

  // In "A appends x and naps", "naps" passes for the entry that a clause is about.
  const last = tokens.at(-1);
  const isStray =
    last !== undefined && /^[a-z]{3,}$/.test(last.text) && bestMatches.every(({ start }) => tokens[start] === last);
  const token = tokens[furthest] ?? (isStray ? last : undefined);

  if (token === undefined || (token === last && token.word === '?'))
    return new ScriptError({ key: 'incomplete', ...hint }, source.column + source.text.length);

  const next = tokens[furthest + 1];
  const hasNoun = isPossessive(token, names) && next !== undefined && /^\p{L}/u.test(next.text);
  const found = hasNoun ? `${token.text} ${next.text}` : token.text;
  return new ScriptError({ key: 'unknownWord', found, ...hint }, token.column);
}

/** Returns whether a token is the possessive of a server's name. The tokenizer strips `'s` only before a known noun, or after "what is". */
function isPossessive(token: Token | undefined, names: readonly string[]): boolean {
  return token?.word.endsWith("'s") === true && findServer(names, token.word.slice(0, -2)) !== null;
}

export function isQuestion(tokens: readonly Token[]): boolean {
  return QUESTION_WORDS.includes(tokens[0]?.word ?? '') || tokens.some(({ word }) => word === '?');
}

function findAdvice(tokens: readonly Token[]): { key: ProblemKey; cue: Token } | null {
  const spellings = tokens.map(({ stems, word }) => [...stems, word.replace(/^\d+m?s$/, 'ms')]);
  const findCue = (group: string): Token | undefined => {
    const cues = group.split(' ');
    return tokens[spellings.findIndex((stems) => stems.some((stem) => cues.includes(stem)))];
  };

  for (const [key, ...groups] of ADVICE) {
    const [cue, ...others] = groups.map(findCue);
    if (cue !== undefined && !others.includes(undefined)) return { key, cue };
  }

  const negation = tokens.find(({ word }) => NEGATIONS.includes(word) || word.endsWith("n't"));
  return negation === undefined || isQuestion(tokens) ? null : { key: 'noNegation', cue: negation };
}

function replaceToken(source: SourceLine, { column, text }: Token, word: string): string {
  const offset = column - source.column;
  return source.text.slice(0, offset) + word + source.text.slice(offset + text.length);
}

function isReadable(text: string, names: readonly string[]): boolean {
  const line = tokenize({ text, column: 1 });
  const [reading, ...others] = readClauses(line.tokens, names).readings;
  if (reading === undefined || others.length > 0) return false;

  try {
    qualifyClauses(reading, line);
    return true;
  } catch (error) {
    if (error instanceof ScriptError) return false;
    throw error;
  }
}

/**
 * Whether a word is a slip of the fingers for another. Such a slip keeps the first letter, which rules out opposites
 * such as "unisolated".
 */
function isTypo(written: string, meant: string): boolean {
  if (written.length < 4 || written[0] !== meant[0]) return false;

  const sortLetters = (word: string): string => word.split('').sort().join('');
  const maxDistance = written.length > 6 || sortLetters(written) === sortLetters(meant) ? 2 : 1;
  return isWithinEdits(written, meant, maxDistance);
}

function correctTypo(
  source: SourceLine,
  suspect: Token,
  words: readonly string[],
  names: readonly string[],
): string | null {
  const distance = (word: string): number => editDistance(suspect.word, word.toLowerCase());
  const similar = words
    .filter((word) => isTypo(suspect.word, word.toLowerCase()))
    .sort((a, b) => distance(a) - distance(b));
  return similar.map((word) => replaceToken(source, suspect, word)).find((text) => isReadable(text, names)) ?? null;
}

/** Returns a word that looks like a name, and in whose place a server would be understood. */
function findUnknownServer(
  source: SourceLine,
  suspects: readonly Token[],
  furthest: number,
  names: readonly string[],
): Token | null {
  // In "A replicates to B and G", parsing gets to the end, because G could begin a clause about an entry.
  const getsFurther = (text: string, suspect: Token): boolean =>
    readClauses(tokenize({ text, column: 1 }).tokens, names).furthest > furthest ||
    (/^[A-Z]/.test(suspect.text) && isReadable(text, names));
  const looksLikeName = ({ text, word }: Token): boolean =>
    /^(?:[^\P{L}a-z]|[a-z]$|[a-z-]+\d)[^=]*$/u.test(text) || names.some((name) => isTypo(word, name.toLowerCase()));

  const fits = (suspect: Token): boolean =>
    names.some((name) => getsFurther(replaceToken(source, suspect, name), suspect));
  return suspects.find((suspect) => looksLikeName(suspect) && fits(suspect)) ?? null;
}

/**
 * Returns the error for an unknown server, with a correction if its name is misspelt. "Alcie" is Alice, but "node4" is
 * not a misspelt "node1".
 */
function blameServer(source: SourceLine, suspect: Token, names: readonly string[]): ScriptError {
  const similar = names.filter((name) => isTypo(suspect.word, name.toLowerCase()));
  const isMisspelt = similar.length === 1 && !/\d/.test(suspect.word);
  const nearest = isMisspelt ? correctTypo(source, suspect, similar, names) : null;
  return new ScriptError(
    { key: 'unknownServer', found: suspect.text, expected: names.join(' '), nearest },
    suspect.column,
  );
}

/** Returns an example of the kind of line that was being read, if the line has its verb or is all but complete. */
function findSimilarExample(tokens: readonly Token[], matches: readonly PartialMatch[]): string | null {
  let best: { example: string; score: number } | null = null;

  for (const { kind, start, end, isComplete } of matches) {
    const stems = tokens.slice(start, end).flatMap((token) => token.stems);
    for (const example of LINES[kind].examples) {
      if (example.endsWith('?') !== isQuestion(tokens)) continue;

      const content = listWords(example).filter((word) => word !== 'the' && !QUESTION_WORDS.includes(word));
      const shared = content.filter((word) => listStems(word).some((stem) => stems.includes(stem))).length;
      const score = shared + Number(isComplete);
      if (score > (best?.score ?? 0)) best = { example, score };
    }
  }
  return best?.example ?? null;
}

/**
 * Finds an example question that ends in the same topic. "What is safe?" begins like no line about safety, but it ends
 * like "which entries are safe?".
 */
function findOpenQuestion(tokens: readonly Token[]): string | null {
  const line = tokens.map(({ word }) => word).join(' ');
  const topic = /^wh\w+(?:'s| is| are) (\w+)(?: \?)?$/.exec(line)?.[1];
  if (topic === undefined) return null;

  const examples = Object.values(LINES).flatMap((definition) => definition.examples);
  return examples.find((example) => /^wh(?:o|ich) /.test(example) && example.endsWith(` ${topic}?`)) ?? null;
}
