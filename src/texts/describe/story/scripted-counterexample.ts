import { isClient } from '../../../engine/simulation/types.ts';
import { listNotes, type StoryNote } from '../../../run/story/facts/notes.ts';
import { listRowFacts } from '../../../run/story/facts/row-facts.ts';
import type { StoryRow } from '../../../run/story/rows.ts';
import type { StoryStep } from '../../../run/story/story-step.ts';
import {
  listRowsOfLine,
  type PlayedCounterexample,
  type ScriptRun,
} from '../../../run/transcription/played-counterexample.ts';
import type { ServerDifference } from '../../../run/transcription/raft-difference.ts';
import { getNamerAt } from '../../host-namer.ts';
import { fillTemplate } from '../../text.ts';
import type { TextTemplates } from '../../texts.ts';
import { describeRemark } from '../script.ts';
import type { StoryTextContext } from './context.ts';
import { describeNotes, describeViolations } from './notes.ts';
import { describeFacts } from './story.ts';
import { formatLog } from './transcript.ts';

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

export interface ExplainedCounterexample {
  readonly lines: readonly ExplainedLine[];
  /** What Raft does in the first line after which the runs differ. */
  readonly raft: { readonly line: number; readonly heading: string; readonly text: string } | null;
}

export function explainCounterexample(played: PlayedCounterexample, texts: TextTemplates): ExplainedCounterexample {
  const { own } = played;
  const context = createContext(own, texts);
  const lines = played.text.split('\n').map((text, index): ExplainedLine => {
    const line = index + 1;
    const rows = listRowsOfLine(own, line);
    // A check that holds would only repeat itself.
    const isCheck =
      rows.length === 0 && own.script.lines.some((other) => other.line === line && other.status === 'done');
    const marks = describeDeviation(played, rows, context);
    if (line === played.harmLine) marks.push({ kind: 'harm', text: describeHarm(played, rows, context) });
    return { line, text, answer: isCheck ? '' : describeVerdict(own, line, context), marks };
  });
  return { lines: lines.filter(({ text }) => text.trim() !== ''), raft: describeRaft(played, texts) };
}

function createContext({ script: { scenario }, timeline }: ScriptRun, texts: TextTemplates): StoryTextContext {
  return { timeline, name: getNamerAt(scenario, timeline.spec, 0), texts, rules: scenario.rules };
}

function join(sentences: readonly string[], { texts }: StoryTextContext): string {
  return [...new Set(sentences)].filter((sentence) => sentence !== '').join(texts.betweenSentences);
}

function describeVerdict({ script }: ScriptRun, line: number, context: StoryTextContext): string {
  const remarks = script.lines.find((played) => played.line === line)?.remarks ?? [];
  return join(
    remarks.map((remark) => describeRemark(remark, context)),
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
  const row = deciding ?? rows.find(({ steps }) => steps.some(({ isDeviation }) => isDeviation));
  if (row === undefined) return [];

  const notes = listRowNotes(row, context).filter(({ kind }) => kind !== 'violation' && kind !== 'losesCommitted');
  const sentences = [...describeSteps(row, isDeciding, context), ...describeNotes(notes, context)];
  return [{ kind: row === deciding ? 'cause' : 'repeat', text: join(sentences, context) }];
}

/** A note on a lost entry names its command, where the violation knows only its index. */
function describeHarm({ harm }: PlayedCounterexample, rows: readonly StoryRow[], context: StoryTextContext): string {
  const losses = rows.flatMap((row) => listRowNotes(row, context)).filter(({ kind }) => kind === 'losesCommitted');
  const isLoss = harm.invariant === 'committedStays' && losses.length > 0;
  return join(isLoss ? describeNotes(losses, context) : describeViolations([harm], context), context);
}

function describeRaft({ comparison }: PlayedCounterexample, texts: TextTemplates): ExplainedCounterexample['raft'] {
  if (comparison === null) return null;
  const { line, raft, server } = comparison;
  const context = createContext(raft, texts);
  const { counterexample } = texts.story;

  const sentences = listRowsOfLine(raft, line).flatMap((row) => describeSteps(row, isServerStep, context));
  const last = raft.script.lines.at(-1);
  if (last === undefined || last.line < line) sentences.push(fillTemplate(counterexample.impossible, { line }));
  else if (last.status !== 'refused' || last.line > line) {
    sentences.push(describeVerdict(raft, line, context));
    if (server !== null) sentences.push(describeDifference(server, context));
  }
  if (last?.status === 'refused')
    sentences.push(fillTemplate(counterexample.impossible, last), describeVerdict(raft, last.line, context));

  return { line, heading: fillTemplate(counterexample.differs, { line }), text: join(sentences, context) };
}

function isServerStep({ host }: StoryStep): boolean {
  return host === null || !isClient(host);
}

function describeDifference({ field, own, raft }: ServerDifference, { name, texts }: StoryTextContext): string {
  const { differences } = texts.story.counterexample;
  const format = (server: ServerDifference['own']): string | number => {
    if (field === 'log') return formatLog(server.log, texts, name);
    if (field === 'role') return texts.common.roles[server.role];
    if (field === 'votedFor') return server.votedFor === null ? 'none' : name(server.votedFor);
    return server[field];
  };
  return fillTemplate(differences[field], { who: name(own.id), own: format(own), raft: format(raft) });
}

/** Returns a counterexample as numbered lines with comments, which can be run as they are, and Raft's answer to it. */
export function formatScriptedCounterexample(played: PlayedCounterexample, texts: TextTemplates): string[] {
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
