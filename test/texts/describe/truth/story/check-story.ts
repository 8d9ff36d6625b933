import { at } from '#base/assert.ts';
import type { ShownLog } from '#picture/story/logs.ts';
import type { Arrow } from '#picture/story/row-marks.ts';
import type { StoryFact } from '#story/facts/types.ts';
import type { History } from '../history.ts';
import { isServerStep, type Step, wins } from '../step.ts';
import { findUntoldCauses } from './cause-checks.ts';
import { agrees, findServer, holds, isCommitted, isTrueOfSender } from './evidence.ts';
import { isTrueFact } from './fact-checks.ts';

/** What a row says and draws. */
export interface ToldRow {
  readonly facts: readonly StoryFact[];
  readonly violationSteps: readonly number[];
  /** The step that a click on the row goes to. */
  readonly mainStep: number;
  readonly logs: readonly ShownLog[];
  readonly arrows: readonly Arrow[];
}

const TURNING_POINTS = [
  'wins',
  'stepsDown',
  'commits',
  'erases',
  'hostFault',
  'codeFails',
  'partition',
  'healed',
  'links',
  'edited',
];

const listSteps = ({ steps }: StoryFact): number[] => steps.map(({ step }) => step);
const isAscending = (steps: readonly number[]): boolean =>
  steps.every((step, index) => step >= (steps[index - 1] ?? 0));

/** Returns what is wrong with the story of a whole run. */
export function findStoryProblems(rows: readonly ToldRow[], history: History): string[] {
  const problems = rows.flatMap((row) =>
    findRowProblems(row, history).map((problem) => `row of ${row.mainStep}: ${problem}`),
  );
  if (!isAscending(rows.map(({ mainStep }) => mainStep))) problems.push('the times of the rows go back');

  const turningPoints = rows.flatMap(({ facts, violationSteps }) => {
    const told = facts.filter(({ kind }) => TURNING_POINTS.includes(kind)).flatMap(listSteps);
    return [...told, ...violationSteps].sort((a, b) => a - b);
  });
  if (!isAscending(turningPoints)) problems.push('turning points are out of order');

  for (const step of history.steps.filter(isServerStep)) {
    const { was, is, number } = step;
    const isTurningPoint =
      wins(step) || (was.role === 'leader' && (is.role !== 'leader' || is.commitIndex > was.commitIndex));
    if (isTurningPoint && !turningPoints.includes(number)) problems.push(`turning point ${number} is untold`);
  }
  return [
    ...problems,
    ...findUntoldCauses(
      rows.flatMap(({ facts }) => facts),
      history,
    ),
  ];
}

function findRowProblems({ facts, mainStep, logs, arrows }: ToldRow, history: History): string[] {
  const getStep = (number: number): Step => at(history.steps, number - 1);
  const problems: string[] = [];

  for (const [position, fact] of facts.entries()) {
    const steps = listSteps(fact).map(getStep);
    const isAboutThem = fact.hosts.every((host) => steps.some((step) => involves(step, host)));
    if (!isAboutThem || !steps.every((step) => isTrueFact(fact, step, history))) problems.push(`${fact.kind} is false`);

    // Whatever is told before a turning point must be complete by then.
    const earlier = facts
      .slice(0, position)
      .flatMap((other) => listSteps(other).slice(0, TURNING_POINTS.includes(fact.kind) ? undefined : 1));
    if (earlier.some((step) => step > fact.steps[0].step)) problems.push(`${fact.kind} is out of order`);
  }

  for (const { server, lock } of logs) {
    const now = findServer(getStep(mainStep), server.id);
    const drawn = { log: server.log, first: 1, last: server.log.lastIndex };
    if (now?.log.lastIndex !== drawn.last || !holds(now, drawn)) problems.push(`the log of ${server.id} is wrong`);
    if (lock !== undefined && !isCommitted(history, mainStep, lock.index, server)) problems.push('a lock is early');
  }

  for (const arrow of arrows)
    if (!isTrueArrow(arrow, getStep(arrow.step), history)) problems.push(`arrow ${arrow.step} is wrong`);
  return problems;
}

function involves({ after, facts }: Step, host: number): boolean {
  if (after?.address === host || facts.some(({ type }) => type === 'ActionIgnored')) return true;
  return facts.some(
    (fact) =>
      'envelope' in fact && fact.type !== 'MessageSent' && [fact.envelope.from, fact.envelope.to].includes(host),
  );
}

function isTrueArrow({ from, to, outcome, lateSince }: Arrow, step: Step, history: History): boolean {
  if (outcome === 'lost')
    return step.facts.some(
      (fact) => fact.type === 'MessageLost' && fact.envelope.from === from && fact.envelope.to === to,
    );

  const { received } = step;
  if (received?.from !== from || received.to !== to || (lateSince ?? received.sentStep) !== received.sentStep)
    return false;
  const { type } = received.message;
  if (type === 'AppendEntriesRequest' && lateSince === null && !isTrueOfSender(null, step, history)) return false;
  return !/(Vote|Entries)Request/.test(type) || agrees(step) === (outcome === 'accepted');
}
