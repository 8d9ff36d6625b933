import type { LineParts, RunStop } from '#analysis/questions/answer.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { AttachedScript } from '#engine/cluster/types.ts';
import { isAction } from '#languages/driver/model/procedures/actions.ts';
import { explainWhoCanWin } from '#languages/driver/model/procedures/winners.ts';
import { listPresentWinners, type Remark } from '#languages/driver/model/remarks.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import { fillTemplate } from '#texts/template.ts';
import { type NarrationLine, splitLines } from '../model/source-lines.ts';
import { isAnsweredByVerdicts } from '../model/verdict-questions.ts';
import { formatCheckAsQuestion } from '../model/writing/format-question.ts';
import type { ScriptTexts } from '../texts/types.ts';
import { type DescribedLine, type DescribedScript, describeRemark } from './script.ts';

/**
 * Turns the lines of a script into the stops of a scene. They are derived when it is shown, and never stored.
 *
 *     say: A is elected.   the headline of stop 1, in place of the next line
 *     A wins               stop 1, after the line's last step
 *     note: Ask the room.  a speaker's note on stop 2
 *     can B win?           stop 2, a question whose key and explanation are the line's verdict
 */

/** The texts of a stop are keyed by language, with English as the fallback. These are in the reader's language. */
const toText = (text: string) => ({ en: text });

export function listScriptStops(script: DescribedScript, texts: ScriptTexts): RunStop[] {
  const { narration, reachability, names } = script.compiled;
  const hasOnlyLogs = script.lines.length === 0 && reachability !== null;
  const { broken = [], rules, code } = script.scenario;
  const isRaft = broken.length === 0 && rules === undefined && code === undefined;

  const stops: RunStop[] = [];
  let previous = { line: 0, lastStep: 0 };

  for (const played of script.lines) {
    const before = narration.filter(({ line }) => line > previous.line && line < played.line);
    // What is committed does not tell who wins, but the table of verdicts does.
    const hidesNothing = played.question === 'canWin' && !isAnsweredByVerdicts(script.compiled, played.line);
    const createStop = (said: string | null): RunStop => ({
      ...createLineStop(played, splitLine(played, said, names), script, texts),
      ...(hidesNothing && { focus: { hides: 'nothing' } }),
      ...(hidesNothing && isRaft && focusOnElection(played)),
    });

    stops.push(...narrate(before, previous.lastStep, createStop));
    previous = played;
  }

  if (hasOnlyLogs) stops.push(createLogsStop(script, texts));
  // What follows a refused line belongs to lines that are not played.
  if (script.lines.at(-1)?.status === 'refused') return stops;

  const trailing = narration.filter(({ line }) => line > previous.line);
  stops.push(...narrate(trailing, previous.lastStep, null));

  // Notes at the very end have no stop after them, so they go to the last one.
  const lastSaid = trailing.findLastIndex(({ kind }) => kind === 'say');
  const last = stops.pop();
  return last === undefined ? [] : [...stops, withNotes(last, trailing.slice(lastSaid + 1))];
}

/**
 * The answer to "can A win?" shows the votes that A would get with all servers back. That is left out where it could
 * contradict the answer, which is about things as they stand.
 */
function focusOnElection({ clauses, remarks, answer }: DescribedLine): Pick<RunStop, 'answerFocus'> {
  const [asked, ...others] = clauses.flatMap(({ instructions }) => instructions);
  if (asked?.kind !== 'canWin' || others.length > 0) return {};

  const hasRemark = (key: Remark['key']): boolean => remarks.some((remark) => remark.key === key);
  const isPlainWin = answer === 'yes' && hasRemark('canWin');
  const isPlainDefeat = hasRemark('cannotWin') && !hasRemark('canWinLater');
  return isPlainWin || isPlainDefeat ? { answerFocus: { tally: { possible: [formatAddress(asked.server)] } } } : {};
}

/** Lists the stops of a stored script from one of its lines on, without verdicts: those would be about another run. */
export function listOutdatedStops(stored: AttachedScript, firstLine: number, texts: ScriptTexts): RunStop[] {
  const { lines, narration } = splitLines(stored.text);
  const stops: RunStop[] = [];
  let previous = stored.lines.findLast(({ line }) => line < firstLine) ?? { line: 0, lastStep: 0 };

  for (const { line, lastStep } of stored.lines.filter((each) => each.line >= firstLine)) {
    const before = narration.filter((each) => each.line > previous.line && each.line < line);
    const written = lines.find((each) => each.line === line)?.text ?? '';
    const outcome = texts.scriptTexts.stops.outdated;
    stops.push(
      ...narrate(before, previous.lastStep, (said) => ({
        afterStep: lastStep,
        line,
        text: toText(said ?? written),
        outcome,
      })),
    );
    previous = { line, lastStep };
  }

  const trailing = narration.filter(({ line }) => line > previous.line);
  return [...stops, ...narrate(trailing, previous.lastStep, null)];
}

/**
 * The last `say:` before a line replaces its headline, and any other is a stop of its own at `step`. A note belongs to
 * the next stop that follows it, but between a `say:` and its line it belongs to that line.
 */
function narrate(
  narration: readonly NarrationLine[],
  step: number,
  createStop: ((said: string | null) => RunStop) | null,
): RunStop[] {
  const headline = createStop === null ? undefined : narration.findLast(({ kind }) => kind === 'say');
  const stops: RunStop[] = [];
  const notes: NarrationLine[] = [];

  for (const each of narration) {
    if (each.kind === 'note') notes.push(each);
    else if (each !== headline)
      stops.push(withNotes({ afterStep: step, line: each.line, text: toText(each.text) }, notes.splice(0)));
  }

  if (createStop !== null) stops.push(withNotes(createStop(headline?.text ?? null), notes));
  return stops;
}

function withNotes(stop: RunStop, notes: readonly NarrationLine[]): RunStop {
  if (notes.length === 0) return stop;
  const all = [stop.notes?.en ?? '', ...notes.map(({ text }) => text)];
  return { ...stop, notes: toText(all.join(' ').trim()) };
}

const QUESTION_OPENING = /^(?:who|what|which|is|are|was|were|can|could|will|would|does|do|did|show)(?:['’]s)? /i;

function splitLine(played: DescribedLine, said: string | null, names: readonly string[]): LineParts {
  const { text, clauses, status } = played;
  const stated = clauses.filter(({ mood }) => mood === 'statement').flatMap(({ instructions }) => instructions);
  const asked = clauses.filter(({ mood }) => mood !== 'statement').flatMap(({ instructions }) => instructions);
  const parts: LineParts = {
    action: stated.some(isAction) ? capitalize(text, names) : '',
    said: said ?? '',
    question: '',
    asked,
    future: findAskedFuture(played),
    letsTimePass: stated.some(({ kind }) => kind === 'settle'),
  };
  if (status !== 'answered') return parts;

  // "x=1 is not committed?" is answered like "Is x=1 committed?", so only that wording fits the key.
  const isCheck = played.question !== null && played.answer !== null && !QUESTION_OPENING.test(text);
  const reworded = isCheck ? formatCheckAsQuestion(asked, names) : null;
  return { ...parts, question: reworded ?? capitalize(text, names) };
}

function findAskedFuture({ remarks, question, clauses }: DescribedLine): LineParts['future'] {
  if (remarks.some(({ key }) => key === 'fate' || key === 'safeEntries')) return 'any';

  const isTrial = question === 'canWin' || question === 'whoCanWin' || clauses[0]?.mood === 'trial';
  return isTrial ? 'sameFaults' : null;
}

/** A server's name and a command such as x=1 keep their spelling. */
function capitalize(line: string, names: readonly string[]): string {
  const word = /^[a-z]+(?=[ ,:'’]|$)/.exec(line)?.[0];
  const isOrdinary = word !== undefined && !names.includes(word) && !/^\w+ *=/.test(line);
  return isOrdinary ? line.charAt(0).toUpperCase() + line.slice(1) : line;
}

function createLineStop(played: DescribedLine, parts: LineParts, script: DescribedScript, texts: ScriptTexts): RunStop {
  const { names } = script.compiled;
  const { line, lastStep: afterStep, status, verdict } = played;
  if (status === 'answered') return createQuestionStop(played, parts, texts);

  // A check that fails can be a task, which its `say:` sets. Under edited code, that text is about another run.
  const isTask = status === 'refused' && parts.action === '' && parts.said !== '' && script.scenario.code === undefined;
  if (isTask) {
    const outcome = describeRefusedLine(played, names, texts) + texts.fullStop + texts.betweenSentences + verdict;
    return { afterStep, line, text: toText(parts.said), outcome, parts };
  }

  const outcome = status === 'tried' ? describeFailedAttempt(played, names, texts) : verdict;
  const headline = status === 'refused' ? describeRefusedLine(played, names, texts) : parts.said || played.text;
  return { afterStep, line, text: toText(headline), outcome, isAttempt: status !== 'done', parts };
}

/** A refused line and its `say:` state something that has not happened, so neither can be the headline. */
function describeRefusedLine(played: DescribedLine, names: readonly string[], texts: ScriptTexts): string {
  const { stops } = texts.scriptTexts;
  const server = findPlainCandidate(played, names);
  return server === undefined
    ? fillTemplate(stops.lineFails, { line: played.text })
    : fillTemplate(stops.notElected, { server });
}

/** Raft lets any voter try to become leader, so it is the outcome that fails and not the attempt that is forbidden. */
function describeFailedAttempt(played: DescribedLine, names: readonly string[], texts: ScriptTexts): string {
  const { stops } = texts.scriptTexts;
  const { verdict: reason, remarks } = played;
  const server = findPlainCandidate(played, names);
  const lacksVotes = remarks.some(({ key }) => key === 'tooFewVotes');
  return server !== undefined && lacksVotes
    ? fillTemplate(stops.attemptLoses, { server, reason })
    : fillTemplate(stops.attemptFails, { reason });
}

/** Returns A for "A wins". With a term, voters or further steps, a line can fail although its server wins. */
function findPlainCandidate({ clauses }: DescribedLine, names: readonly string[]): string | undefined {
  const [first, ...rest] = clauses.flatMap(({ instructions }) => instructions);
  const isPlainElection =
    first?.kind === 'elect' && first.term === null && first.others.length === 0 && rest.length === 0;
  return isPlainElection ? names[first.server - 1] : undefined;
}

function createQuestionStop(played: DescribedLine, parts: LineParts, texts: ScriptTexts): RunStop {
  const { said, question, action } = parts;
  const form = createAnswerForm(played, texts);
  // The safe entries are a prefix of the log, so the form takes a single index.
  const withInstruction = (asked: string): string =>
    form.key?.kind === 'index' ? fillTemplate(texts.scriptTexts.stops.chooseLastSafe, { question: asked }) : asked;

  // The line stays above the author's words, unless they ask its question themselves.
  const unsaidAction = action === question ? '' : action;
  const unaskedQuestion = /[?？]$/.test(said) ? '' : question;
  return {
    afterStep: played.lastStep,
    line: played.line,
    text: toText(said === '' ? unsaidAction : unaskedQuestion),
    question: toText(withInstruction(said || question)),
    because: toText(played.verdict),
    parts: { ...parts, question: withInstruction(question) },
    ...form,
  };
}

/** Logs alone are a question. */
function createLogsStop({ compiled, scenario }: DescribedScript, texts: ScriptTexts): RunStop {
  const remarks = explainWhoCanWin(compiled.forkDriver());
  const context = { name: getNamerAt(scenario, scenarioToSpec(scenario), 0), texts };
  const because = remarks.map((remark) => describeRemark(remark, context)).join(texts.betweenSentences);

  return {
    afterStep: 0,
    line: compiled.setup.at(-1)?.line ?? 0,
    text: toText(''),
    question: toText(texts.scriptTexts.stops.whoCanWin),
    because: toText(because),
    parts: {
      action: '',
      said: '',
      question: texts.scriptTexts.stops.whoCanWin,
      asked: [{ kind: 'whoCanWin' }],
      future: 'sameFaults',
      letsTimePass: false,
    },
    ...createWinnersForm(remarks),
  };
}

type AnswerForm = Pick<RunStop, 'choices' | 'tap' | 'key'>;

const FATES = ['safe', 'open', 'doomed', 'lost'] as const;

/** A question whose answer is unknown, depends on something or is no choice gets no form, and so no key. */
function createAnswerForm({ remarks, answer, question }: DescribedLine, texts: ScriptTexts): AnswerForm {
  const { stops } = texts.scriptTexts;
  const offer = (choices: readonly string[], right: number): AnswerForm =>
    right < 0 ? {} : { choices: choices.map(toText), key: { kind: 'choice', right, holding: 1 } };

  if (question === 'whoCanWin') return createWinnersForm(remarks);

  const table = remarks.find((remark) => remark.key === 'safeEntries')?.table;
  if (question === 'listSafe' && table !== undefined) {
    const isDecided = table.rows.every(({ cells }) => cells.every(({ verdict }) => verdict !== 'unknown'));
    return isDecided ? { tap: { index: '' }, key: { kind: 'index', index: table.safeIndex } } : {};
  }

  const [fate, ...moreFates] = remarks.filter((remark) => remark.key === 'fate');
  if (question === null || moreFates.length > 0) return {};
  if (fate === undefined) return offer([stops.yes, stops.no], ['yes', 'no'].indexOf(answer ?? ''));

  const choices = FATES.map((each) => stops.fates[each]);
  const { verdict } = fate.fate;
  return verdict === 'unknown' ? {} : offer(choices, FATES.indexOf(verdict));
}

function createWinnersForm(remarks: readonly Remark[]): AnswerForm {
  const servers = listPresentWinners(remarks);
  return servers === null ? {} : { tap: { servers: '' }, key: { kind: 'servers', servers } };
}
