import type { Violation } from '#engine/safety/invariants.ts';
import { isClient } from '#engine/simulation/types.ts';
import { describeRemark } from '#languages/script/describe/script.ts';
import type { ScriptTextContext, ScriptTexts } from '#languages/script/texts/types.ts';
import { listNotes, type StoryNote } from '#story/facts/notes.ts';
import { listRowFacts } from '#story/facts/row-facts.ts';
import { isRefusal } from '#story/reasons.ts';
import type { StoryRow } from '#story/rows.ts';
import { getReceived, type StoryStep, winsElection } from '#story/story-step.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { describeNotes, describeViolations } from '#texts/describe/story/notes.ts';
import { describeFacts } from '#texts/describe/story/story.ts';
import { formatLog } from '#texts/describe/story/transcript.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import { fillTemplate } from '#texts/template.ts';
import {
  type ComparedScript,
  findLastRaftLine,
  listRowsOfLine,
  needsRetry,
  type PlayedCounterexample,
  type ScriptRun,
} from '../model/played-counterexample.ts';
import type { ServerDifference } from '../model/raft-difference.ts';

/** Says how a line goes against Raft, for the first time or again, or what harm it does. */
interface LineMark {
  readonly kind: 'cause' | 'repeat' | 'harm';
  readonly text: string;
}

export interface ExplainedLine {
  readonly line: number;
  readonly text: string;
  /** The answer to a question or a read. Empty for other lines. */
  readonly answer: string;
  readonly marks: readonly LineMark[];
}

interface ExplainedCounterexample {
  readonly lines: readonly ExplainedLine[];
  /** What Raft does in the first line after which the runs differ. */
  readonly raft: { readonly line: number; readonly heading: string; readonly text: string } | null;
}

/** Explains a script that was found, with marks that are derived from its run. */
export function explainCounterexample(played: PlayedCounterexample, texts: ScriptTexts): ExplainedCounterexample {
  const { own, harm, harmLine } = played;
  const context = createContext(own, texts);

  const lines = explainLines(played, texts, (line) => {
    const rows = listRowsOfLine(own, line);
    const marks = describeDeviation(played, rows, context);
    if (line === harmLine && harm !== null) marks.push({ kind: 'harm', text: describeHarm(harm, rows, context) });
    return marks;
  });
  return { lines, raft: describeRaft(played, texts) };
}

/** Gives each line of a script its answer and its marks. */
export function explainLines(
  compared: ComparedScript,
  texts: ScriptTexts,
  listMarks: (line: number) => readonly LineMark[],
): ExplainedLine[] {
  const { own } = compared;
  const context = createContext(own, texts);
  const lines = compared.text.split('\n').map((text, index): ExplainedLine => {
    const line = index + 1;
    // A check that holds would only repeat itself.
    const isCheck =
      listRowsOfLine(own, line).length === 0 &&
      own.script.lines.some((other) => other.line === line && other.status === 'done');
    return { line, text, answer: isCheck ? '' : describeVerdict(own, line, context), marks: listMarks(line) };
  });
  return lines.filter(({ text }) => text.trim() !== '');
}

function createContext(
  { script: { scenario }, timeline }: ScriptRun,
  texts: ScriptTexts,
): StoryTextContext & ScriptTextContext {
  return { timeline, name: getNamerAt(scenario, timeline.spec, 0), texts, rules: scenario.rules };
}

function join(sentences: readonly string[], { texts }: StoryTextContext): string {
  return [...new Set(sentences)].filter((sentence) => sentence !== '').join(texts.betweenSentences);
}

function describeVerdict({ script }: ScriptRun, line: number, context: StoryTextContext & ScriptTextContext): string {
  const remarks = script.lines.find((played) => played.line === line)?.remarks ?? [];
  // The story beside the verdict already tells of a discarded log and of the broken rule. Advice is for the editor.
  const untold = remarks.filter(({ key }) => key !== 'discardsLog' && key !== 'brokenRule' && key !== 'advice');
  return join(
    untold.map((remark) => describeRemark(remark, context)),
    context,
  );
}

function listRowNotes({ steps }: StoryRow, { timeline, rules }: StoryTextContext): StoryNote[] {
  return listNotes(steps, timeline, rules);
}

/** Tells the facts of a row that have a step of interest. */
function describeSteps(row: StoryRow, isTold: (step: StoryStep) => boolean, context: StoryTextContext): string[] {
  const facts = listRowFacts(row, context.timeline).filter(({ steps }) => steps.some(isTold));
  return describeFacts(facts, context);
}

/** A line does not say all that it causes, such as a commit, so the first deviation is told before Raft's objection. */
function describeDeviation(
  played: PlayedCounterexample,
  rows: readonly StoryRow[],
  context: StoryTextContext,
): LineMark[] {
  const isDeciding = ({ step }: StoryStep): boolean => step === played.decidingStep;
  const deciding = rows.find(({ steps }) => steps.some(isDeciding));
  const row = deciding ?? rows.find(({ steps }) => steps.some(({ differsFromEngine }) => differsFromEngine));
  if (row === undefined) return [];

  const notes = listRowNotes(row, context).filter(({ kind }) => kind !== 'violation' && kind !== 'losesCommitted');
  const sentences = [...describeSteps(row, isDeciding, context), ...describeNotes(notes, context)];
  return [{ kind: row === deciding ? 'cause' : 'repeat', text: join(sentences, context) }];
}

/** A note on a lost entry names its command, where the violation knows only its index. */
function describeHarm(harm: Violation, rows: readonly StoryRow[], context: StoryTextContext): string {
  const losses = rows.flatMap((row) => listRowNotes(row, context)).filter(({ kind }) => kind === 'losesCommitted');
  const isLoss = harm.invariant === 'committedStays' && losses.length > 0;
  return join(isLoss ? describeNotes(losses, context) : describeViolations([harm], context), context);
}

function describeRaft({ comparison }: ComparedScript, texts: ScriptTexts): ExplainedCounterexample['raft'] {
  if (comparison === null) return null;
  const { line, raft, server, reply } = comparison;
  const context = createContext(raft, texts);
  const { counterexample } = texts.story;

  const sentences = listRowsOfLine(raft, line).flatMap((row) => describeSteps(row, isServerStep, context));
  const last = raft.script.lines.at(-1);
  if (last === undefined || last.line < line) sentences.push(fillTemplate(counterexample.impossible, { line }));
  else if (last.status !== 'refused' || last.line > line) {
    sentences.push(describeVerdict(raft, line, context));
    if (server !== null) sentences.push(describeDifference(server, context));
    if (reply !== null) sentences.push(counterexample.replies[reply]);
  }
  if (last?.status === 'refused')
    sentences.push(fillTemplate(counterexample.impossible, last), describeVerdict(raft, last.line, context));

  return { line, heading: fillTemplate(counterexample.differs, { line }), text: join(sentences, context) };
}

/** Says how the lines end under Raft. Empty if only the labels on the lanes differ. */
export function describeRaftEnding({ own, comparison }: ComparedScript, texts: ScriptTexts): string {
  if (comparison === null) return '';
  const { raft, server, reply } = comparison;
  const context = createContext(raft, texts);
  const line = findLastRaftLine(own, raft);
  const last = raft.script.lines.find((played) => played.line === line);

  const isRefusedVote = (step: StoryStep): boolean =>
    isRefusal(step) && getReceived(step)?.message.type === 'RequestVoteRequest';
  const election = listRowsOfLine(raft, line).flatMap((row) =>
    describeSteps(row, (step) => isRefusedVote(step) || winsElection(step), context),
  );
  if (election.length > 0 && (last?.status !== 'done' || needsRetry(own, raft, line))) return join(election, context);

  const verdict = describeVerdict(raft, line, context);
  const isNew = verdict !== '' && verdict !== describeVerdict(own, line, context);
  if (isNew && last?.remarks.every(({ key }) => key !== 'isFalse')) return verdict;

  const { after, replies } = texts.story.counterexample;
  const differing = own.script.lines.find((played) => played.line === comparison.line)?.text ?? '';
  if (server !== null) return fillTemplate(after, { line: differing, difference: describeDifference(server, context) });
  return reply === null ? '' : fillTemplate(after, { line: differing, difference: replies[reply] });
}

function isServerStep({ host }: StoryStep): boolean {
  return host === null || !isClient(host);
}

function describeDifference({ field, own, raft }: ServerDifference, { name, texts }: StoryTextContext): string {
  const { differences } = texts.story.counterexample;
  const format = (server: ServerDifference['own']): string | number => {
    if (field === 'log') return formatLog(server.log, texts, name);
    if (field === 'role') return texts.common.roles[server.role];
    if (field === 'commitIndex' || field === 'currentTerm') return server[field];
    const other = server[field];
    return other === null ? 'none' : name(other);
  };
  return fillTemplate(differences[field], { who: name(own.id), own: format(own), raft: format(raft) });
}

/** Returns a counterexample as numbered lines with comments, which can be run as they are, and Raft's answer to it. */
export function formatScriptedCounterexample(played: PlayedCounterexample, texts: ScriptTexts): string[] {
  const { lines, raft } = explainCounterexample(played, texts);
  const { counterexample } = texts.story;
  const width = String(lines.at(-1)?.line).length + 3;

  const formatted = lines.flatMap(({ line, text, answer, marks }) => {
    const comments = [answer, ...marks.map((mark) => `${counterexample.marks[mark.kind]} ${mark.text}`)];
    return [
      `${`${line}.`.padStart(width)} ${text}`,
      ...comments.filter((comment) => comment !== '').map((comment) => `${' '.repeat(width)}   # ${comment}`),
    ];
  });
  return raft === null ? formatted : [...formatted, raft.heading, `  ${raft.text}`];
}
