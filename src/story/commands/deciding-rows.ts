import type { Job } from '#base/job.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getConsequence } from '../facts/importance.ts';
import type { StoryFact } from '../facts/types.ts';
import { type CommandHistory, type CommandRow, traceCommand } from './history.ts';
import type { RequestOutcome } from './outcome.ts';

const MAX_DECIDING_ROWS = 6;

/** What a line contributes to an outcome, the most important first. Of each part, one line is told. */
const PARTS = [
  'removal',
  'answer',
  'effect',
  'skip',
  'repeat',
  'shortfall',
  'fault',
  'retry',
  'election',
  'append',
  'refusal',
  'sending',
  'rivalCommit',
  'stepDown',
] as const;
type Part = (typeof PARTS)[number];

/** The parts that begin a chain of events, so that the first of equally weighty lines counts. Of the others it is the last. */
const OPENING_PARTS: readonly Part[] = ['fault', 'append', 'sending'];

function findPart(fact: StoryFact, { runSteps, entry, fact: outcome }: RequestOutcome): Part | null {
  const [{ step }] = fact.steps;
  if ('step' in outcome && outcome.step === step) return 'removal';

  switch (fact.kind) {
    case 'finishes':
    case 'cannotSend':
      return 'answer';
    case 'servesRead':
      return 'effect';
    case 'commits':
      return runSteps.includes(step) || outcome.kind === 'skipped' ? 'effect' : 'rivalCommit';
    case 'event':
      return 'skip';
    case 'appends':
      return fact.isRepeat ? 'repeat' : 'append';
    case 'sends':
      return fact.isRetry ? 'retry' : 'sending';
    case 'tooFewCopies':
    case 'withholdsCommit':
      // The count of a later entry is another request's.
      return runSteps.length === 0 && fact.entries.first <= (entry?.index ?? 0) ? 'shortfall' : null;
    case 'hostFault':
    case 'partition':
    case 'links':
    case 'replyLost':
    case 'lost':
    case 'duplicated':
      return 'fault';
    case 'wins':
      return 'election';
    case 'turnsAway':
      return 'refusal';
    case 'stepsDown':
      return 'stepDown';
    default:
      return null;
  }
}

/** Reduces a history to the few lines that decided its outcome. A stale read also gets the answer that it missed. */
export function* listDecidingRows(timeline: Timeline, { rows, outcome }: CommandHistory): Job<CommandRow[]> {
  const chosen = new Set(rows.filter(({ decision }) => decision !== undefined));
  // A command that ran twice shows each run.
  if (outcome.harm?.kind === 'ranTwice')
    for (const row of rows) if (outcome.runSteps.includes(row.step)) chosen.add(row);

  const missed = outcome.harm?.kind === 'stale' ? outcome.harm.missed : null;
  if (missed !== null && missed.finished !== null) {
    const history = yield* traceCommand(timeline, missed, missed.finished.finishedStep);
    const answer = history?.rows.at(-1);
    if (answer !== undefined) chosen.add(answer);
  }

  for (const part of PARTS) {
    const facts = rows.flatMap((row) => row.facts).filter((fact) => findPart(fact, outcome) === part);
    const preferred = OPENING_PARTS.includes(part) ? facts : facts.toReversed();
    const [lead] = preferred.toSorted((a, b) => getConsequence(b) - getConsequence(a));
    const row = lead && rows.find((other) => other.facts.includes(lead));
    if (row !== undefined && chosen.size < MAX_DECIDING_ROWS) chosen.add(row);
  }
  return [...chosen].sort((a, b) => a.step - b.step);
}

/** Returns the step in which a server answered a read from its own state, or undefined if none has. */
export function findServingStep({ rows }: CommandHistory): number | undefined {
  return rows.findLast(({ facts }) => facts.some(({ kind }) => kind === 'servesRead'))?.step;
}
