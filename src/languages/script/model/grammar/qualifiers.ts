import { type Clause, EVERYONE_ELSE, type InstructionKind } from '#analysis/questions/instructions.ts';
import { at } from '#base/assert.ts';
import type { Mutable } from '#base/mutable.ts';
import { LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import type { Line } from '#languages/driver/model/play.ts';
import { changesRun } from '#languages/driver/model/procedures/actions.ts';
import { ScriptError } from '../problems.ts';
import type { MatchedClause } from './clauses.ts';
import type { Adverb, Token, TokenizedLine } from './tokens.ts';

/**
 * Accounts for what stands between and around the words of a spelling: question marks, "but" and the adverbs. Each
 * either keeps the meaning where it stands, becomes part of the instruction, or makes the line an error.
 */

const ALL_ADVERBS: readonly Adverb['kind'][] = ['only', 'first', 'later'];
const SENTENCE_ENDS = ['.', ';', '?'];
const PLURALS = ['messages', 'requests', 'rpcs', 'heartbeats', 'snapshots', 'replies', 'responses', 'acks'];
const TRANSFERS: readonly InstructionKind[] = [
  'replicate',
  'sendSnapshot',
  'heartbeat',
  'commit',
  'requestVotes',
  'replicateAnyway',
  'commitAnyway',
  'handOver',
];

/** Turns the only reading of a line into instructions. Throws a `ScriptError` if they would not mean what the line says. */
export function qualifyClauses(matched: readonly MatchedClause[], line: TokenizedLine): Line {
  const isTrial = ({ captures }: MatchedClause): boolean => captures.mood === 'trial';
  if (matched.some(isTrial) && !matched.every(isTrial)) throw new ScriptError({ key: 'ambiguous' });

  const clauses: Clause[] = [];
  for (const [index, clause] of matched.entries()) {
    const previous = matched[index - 1];
    const opening = line.tokens.slice(previous?.end ?? 0, clause.start);
    const but = opening.find(({ word }) => word === 'but');
    if (but !== undefined && previous !== undefined && mayInterrupt(clause, previous))
      throw new ScriptError({ key: 'whichOrder', found: but.text }, but.column);

    rejectPastTense(clause, line.tokens);

    const isLast = index === matched.length - 1;
    const adverbs = line.adverbs.filter(
      ({ position }) => position > (previous?.end ?? -1) && (isLast || position <= clause.end),
    );
    const place = { followsOther: previous !== undefined || but !== undefined, isLast };
    for (const adverb of adverbs) {
      rejectUnclearOrder(adverb, clause, place);
      rejectForeignAdverb(adverb, clause, line.tokens);
    }

    const captures = {
      ...clause.captures,
      mood: findMood(matched, index, line.tokens),
      isExclusive: adverbs.some((adverb) => restrictsEntries(adverb, clause, line.tokens)),
      isPlural: line.tokens.slice(clause.start, clause.end).some(({ word }) => PLURALS.includes(word)),
    };
    const { mood, isAttempt } = captures;
    const mustFail =
      isAttempt && line.tokens.slice(clause.end, matched[index + 1]?.start).some(({ word }) => word === 'but');
    const instead = clause.form.toQuestion?.(captures);
    const qualified: Mutable<Clause> = {
      instructions: clause.form.toInstructions(captures),
      mood,
      isAttempt,
      mustFail,
      isForecast: asksAboutFuture(clause, line.tokens),
    };
    if (instead !== undefined) qualified.instead = instead;
    for (let count = 0; count < clause.repetitions; count++) clauses.push(qualified);
  }
  return clauses;
}

/** The first word of a trial applies to all its clauses. */
function asksAboutFuture({ captures, start }: MatchedClause, tokens: readonly Token[]): boolean {
  if (captures.mood === 'statement') return false;
  const opening = captures.mood === 'trial' ? tokens.slice(0, 1) : tokens.slice(start, start + 3);
  return opening.some(({ word }) => word === 'will');
}

/** In "A replicates to B, but B is down", the fault may come first. In "…, but A crashes" it cannot. */
function mayInterrupt(fault: MatchedClause, transfer: MatchedClause): boolean {
  // In "to everyone but C times out", C may be left out.
  const { others, subjects, except } = transfer.captures;
  const followsEveryone = others.includes(EVERYONE_ELSE) && except.length === 0 && fault.start === transfer.end + 1;
  if (followsEveryone && fault.captures.subjects.some((server) => !subjects.includes(server))) return true;

  if (!TRANSFERS.includes(transfer.kind)) return false;
  if (fault.kind === 'isolate' || fault.kind === 'cutOneWay' || fault.kind === 'partition') return true;
  if (fault.kind !== 'crash' && fault.kind !== 'pause' && fault.kind !== 'loseDisk') return false;

  const isToAll = others.length === 0 || others.includes(EVERYONE_ELSE);
  const bystanders = [...subjects, ...except, LEADER_PLACEHOLDER];
  return fault.captures.subjects.some((server) => others.includes(server) || (isToAll && !bystanders.includes(server)));
}

/** Roles and terms change, so "A was not leader" is not "A is not leader". */
function rejectPastTense({ kind, captures, start, end }: MatchedClause, tokens: readonly Token[]): void {
  // Released scripts may ask what the commit index "was".
  const isVariable = kind === 'showValue' || (kind === 'showVariable' && captures.variable !== 'commitIndex');
  const verb = tokens.slice(start, end).find(({ word }) => word === 'was' || word === 'were');
  if (verb !== undefined && (isVariable || kind === 'hasRole' || kind === 'hasTerm' || kind === 'whoLeads'))
    throw new ScriptError({ key: 'onlyNow', found: verb.text }, verb.column);
}

/** "First" and "later" must agree with the order in which the clauses are written. */
function rejectUnclearOrder(
  { kind, text, column, position }: Adverb,
  clause: MatchedClause,
  { followsOther, isLast }: { readonly followsOther: boolean; readonly isLast: boolean },
): void {
  const isOutOfOrder = kind === 'first' ? followsOther : kind === 'later' && position === clause.end && !isLast;
  if (isOutOfOrder) throw new ScriptError({ key: 'whichOrder', found: text }, column);
}

function rejectForeignAdverb(
  { kind, text, column, position }: Adverb,
  clause: MatchedClause,
  tokens: readonly Token[],
): void {
  const isLeading = position <= clause.start;
  // "Later, B has x=1" only continues the story, and "was just committed" is about the present.
  if (isLeading && kind !== 'only') return;
  if (text.toLowerCase() === 'just' && tokens[position - 1]?.word === 'was') return;

  // "Can only A commit x=1?" asks about the other servers too.
  const excludesOthers = isLeading && clause.captures.mood === 'trial';
  const allowed = clause.form.adverbs ?? (changesRun(clause.kind) ? ALL_ADVERBS : []);
  if (excludesOthers || !allowed.includes(kind))
    throw new ScriptError({ key: kind === 'only' ? 'noOnly' : 'onlyNow', found: text }, column);
}

/** "Only x=1 to B", "x=1 only" and "only commits x=1" are about the entries, and "x=1 only to B" is not. */
function restrictsEntries({ kind, position }: Adverb, { captures }: MatchedClause, tokens: readonly Token[]): boolean {
  const span = captures.entriesSpan;
  if (kind !== 'only' || span === null) return false;
  if (position === span.start) return true;

  const namesServers = ['to', 'on', 'onto', 'with', 'from'].includes(tokens[span.end]?.word ?? '');
  return !namesServers && span.start > 0 && (position === span.start - 1 || position === span.end);
}

/**
 * A question mark turns a whole sentence into a question, unless its last clause is one anyway, as in "A crashes, who
 * can win?". An instruction has no such question: "A is leader?" must not elect A.
 */
function findMood(matched: readonly MatchedClause[], index: number, tokens: readonly Token[]): Clause['mood'] {
  const { kind, captures, start } = at(matched, index);
  if (captures.mood !== 'statement') return captures.mood;

  const sentenceEnd = tokens.findIndex(({ word }, position) => position > start && SENTENCE_ENDS.includes(word));
  if (tokens[sentenceEnd]?.word !== '?') return 'statement';
  if (matched.findLast(({ end }) => end <= sentenceEnd)?.captures.mood !== 'statement') return 'statement';

  if (changesRun(kind)) throw new ScriptError({ key: 'unknownQuestion' }, at(tokens, start).column);
  return 'question';
}
