import { afterAll, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { type CommandHistory, traceCommand } from '#story/commands/history.ts';
import { listRowFacts } from '#story/facts/row-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { listStoryRows } from '#story/rows.ts';
import { describeCommandOutcome, describeCommandRow } from '#texts/describe/story/command-history.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { en } from '#texts/en/index.ts';
import { sampleSeeds } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';
import { History, listEntries } from '../../texts/describe/truth/history.ts';
import { isServerStep } from '../../texts/describe/truth/step.ts';
import { listErasedBySnapshot } from '../../texts/describe/truth/story/evidence.ts';
import { isTrueFact } from '../../texts/describe/truth/story/fact-checks.ts';
import { createCommandRun } from '../command-runs.ts';
import { findAmbiguousNames } from './names.ts';
import { findFalseObstacles } from './obstacles.ts';

/** Enough for a history to cross a block of the story. */
const MAX_STEPS = 1200;
/** Histories are asked for at these shares of a run. */
const MOMENTS = [0.25, 0.5, 0.75, 1];

/** Each line must show the time of its event, lead to that event, and come after the line before it. */
function findMisplacedLines({ rows }: CommandHistory, replay: History): string[] {
  const problems: string[] = [];
  let previous = 0;

  for (const { step, facts, decision } of rows) {
    const events = facts.flatMap((fact) =>
      fact.steps.map((each) => ({ fact, event: at(replay.steps, each.step - 1) })),
    );
    const numbers = events.map(({ event }) => event.number);
    if (decision !== undefined) numbers.push(decision.step);

    if (Math.min(...numbers) <= previous) problems.push(`line ${step} is out of order`);
    if (Math.max(...numbers) !== step) problems.push(`line ${step} leads to another event`);
    for (const { fact, event } of events) {
      if (event.atUs !== at(replay.steps, step - 1).atUs) problems.push(`line ${step} has the time of another event`);
      if (!isTrueFact(fact, event, replay)) problems.push(`${fact.kind} does not happen in event ${event.number}`);
    }
    previous = step;
  }
  return problems;
}

/** Until a command is committed, each event that takes one of its entries from a server must have a line. */
function findUntoldRemovals({ command, rows }: CommandHistory, lastStep: number, replay: History): string[] {
  const told = rows.flatMap(({ facts }) => facts.flatMap(({ steps }) => steps.map(({ step }) => step)));
  const problems: string[] = [];

  for (const step of replay.steps.slice(command.sentStep, lastStep).filter(isServerStep)) {
    const { was, is, number } = step;
    if (was.log === is.log && was.commitIndex === is.commitIndex) continue;

    const own = listEntries(was).filter(
      (entry) => entry.command.kind === 'client' && entry.command.operation === command.operation,
    );
    const isInstall = step.received?.message.type === 'InstallSnapshotRequest' && is.log.baseIndex > was.log.baseIndex;
    const erased = isInstall ? listErasedBySnapshot(step, replay) : [];
    const removed = own.filter(
      ({ index, term }) => erased.includes(index) || (index > is.log.baseIndex && is.log.termAt(index) !== term),
    );

    if (removed.length > 0 && !told.includes(number)) problems.push(`the removal in event ${number} is untold`);
    if (own.some((entry) => !removed.includes(entry) && entry.index <= is.commitIndex)) break;
  }
  return problems;
}

function findNameProblems(fact: StoryFact, context: StoryTextContext, replay: History): string[] {
  if (!('entries' in fact)) return [];

  const step = at(replay.steps, at(fact.steps, fact.steps.length - 1).step - 1);
  const sentences = [describeFact(fact, context), describeHeadline(fact, context).main];
  return sentences.flatMap((sentence) =>
    findAmbiguousNames(sentence, step).map((name) => `“${name}” fits two entries in event ${step.number}: ${sentence}`),
  );
}

const seen = new Set<string>();

const SEEDS = sampleSeeds([55], 200);
/** A sample of this size has every case. */
const COVERING_SAMPLE = 100;

it.each(SEEDS)('tells run %i exactly, in its histories and its story', (seed) => {
  const { spec, faultySteps } = createCommandRun(seed);
  const timeline = runTimeline(spec, { steps: Math.min(MAX_STEPS, faultySteps) });
  const replay = new History(spec).advanceTo(timeline.steps);
  const context = { timeline, texts: en, name: formatAddress };

  const facts = listStoryRows(timeline, 1, timeline.steps).flatMap((row) => listRowFacts(row, timeline));
  const problems = facts.flatMap((fact) => findNameProblems(fact, context, replay));
  for (const fact of facts) {
    if (fact.kind === 'erases' && fact.snapshot !== null) seen.add('erased by a snapshot');
    if (fact.kind === 'appends' && /another/.test(describeFact(fact, context))) seen.add('repeated command');
    if (fact.kind === 'appends' && /configuration/.test(describeFact(fact, context))) seen.add('change of members');
  }

  const commands = timeline.appliedActions.filter(({ action }) => action.do === 'tell');
  for (const lastStep of MOMENTS.map((share) => Math.ceil(share * timeline.steps))) {
    for (const { step: sentStep } of commands) {
      const history = runToCompletion(traceCommand(timeline, { sentStep }, lastStep));
      if (history === null) continue;

      const found = [...findMisplacedLines(history, replay), ...findFalseObstacles(history, lastStep, replay)];
      if (spec.broken.length === 0) found.push(...findUntoldRemovals(history, lastStep, replay));
      for (const { facts: own } of history.rows)
        found.push(...own.flatMap((fact) => findNameProblems(fact, context, replay)));
      for (const { kind } of history.obstacles) seen.add(kind);
      if (found.length === 0) continue;

      const lines = history.rows.map((row) => `${row.step} ${describeCommandRow(row, context)}`);
      const told = [...describeCommandOutcome(history, context), ...lines].join('\n');
      problems.push(`after event ${lastStep}: ${found.join('; ')}\n${told}`);
    }
  }
  expect(problems.slice(0, 2)).toEqual([]);
});

afterAll(() => {
  if (SEEDS.length < COVERING_SAMPLE) return;
  const cases = ['erased by a snapshot', 'repeated command', 'change of members'];
  const obstacles = ['noMajority', 'frozen', 'crashed', 'noOwnEntry', 'undelivered', 'replyLost', 'turnedAway'];
  expect([...seen]).toEqual(expect.arrayContaining([...cases, ...obstacles]));
});
