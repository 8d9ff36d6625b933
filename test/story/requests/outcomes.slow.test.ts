import { inspect, isDeepStrictEqual } from 'node:util';
import { afterAll, expect, it } from 'vitest';
import { countRepeatedCommands } from '#engine/safety/outcomes/repeated-commands.ts';
import { listAllowedHarms } from '#story/commands/harms.ts';
import { listRequestOutcomes, type RequestOutcome } from '#story/commands/outcome.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { firstSeed, HAS_FULL_SAMPLES, sampleSize } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';
import { playLink } from '../link-runs.ts';
import { createRequestScenario, RUN_LENGTH_MS } from './random-runs.ts';
import { ReferenceModel, type Sighting } from './reference.ts';

function getExpectedAnswer({ ending }: Sighting): string {
  if (ending === null) return 'waiting';
  if (ending.outcome === 'unknown') return ending.reason === 'timeout' ? 'noReply' : 'unknown';
  return ending.outcome === 'ok' ? 'result' : 'failed';
}

/** Lists the facts that are true of a request. Whether a majority's copies are a commit shows only later. */
function listPossibleFacts({ operation, ending, isAppended, isApplied, runs, copies }: Sighting): string[] {
  if (operation.kind === 'get' && ending?.outcome === 'ok') return ['read'];
  if (ending?.reason === 'noSession') return ['unsent'];
  if (!isAppended)
    return operation.kind === 'get'
      ? ['unsent', 'unappended', 'unread', 'readHeld', 'readAnswered']
      : ['unsent', 'unappended'];
  if (!isApplied) return copies.size > 0 ? ['stored', 'committed'] : ['overwritten', 'erased'];

  const kept = runs.size > 0 ? 'committed' : 'skipped';
  return copies.size > 0 ? [kept, 'stored'] : [kept, 'overwritten', 'erased'];
}

function listCountedRuns({ runs }: Sighting): number[] {
  const first = [...runs.values()].filter(({ isFirst }) => isFirst);
  return (first.length > 0 ? first : [...runs.values()].slice(0, 1)).map(({ step }) => step);
}

function listPossibleHarms(truth: Sighting, isGone: boolean): (string | undefined)[] {
  const { operation, ending, isApplied, isAnswerWrong } = truth;
  if (operation.kind === 'get') return isAnswerWrong ? ['stale', 'wrong'] : [undefined];
  if (ending?.outcome === 'failed' && isApplied) return ['falseFailure'];
  if (listCountedRuns(truth).length > 1) return ['ranTwice'];
  if (ending?.outcome === 'ok' && isGone) return ['lost'];
  return isAnswerWrong ? ['wrong'] : [undefined];
}

function findFactMismatch(
  { fact, entry }: RequestOutcome,
  truth: Sighting,
  hasSnapshots: boolean,
  isRaft: boolean,
): string | null {
  const isGone = fact.kind === 'overwritten' || fact.kind === 'erased';
  if (!listPossibleFacts(truth).includes(fact.kind)) return 'fact';
  if (isRaft && truth.isApplied && (isGone || fact.kind === 'stored')) return 'commit';
  if (fact.kind === 'committed' && fact.isKnown !== truth.isApplied) return 'knowledge of the commit';
  if (fact.kind === 'committed' && !hasSnapshots && truth.copies.size === 0) return 'copies of the commit';
  if (fact.kind === 'stored' && fact.holders !== truth.copies.get(`${entry?.index}/${entry?.term}`)) return 'holders';
  if (isGone && fact.step !== truth.vanishedStep) return 'step of the erasure';
  if (fact.kind === 'readAnswered' && truth.servedSteps.length === 0) return 'reply';
  return null;
}

/** Returns the first part of an outcome that the reference contradicts, or null. */
function findMismatch(outcome: RequestOutcome, truth: Sighting, hasSnapshots: boolean, isRaft: boolean): string | null {
  const { told, fact, harm, entry, runSteps } = outcome;
  const isGone = fact.kind === 'overwritten' || fact.kind === 'erased';
  if (outcome.sentStep !== truth.sentStep || outcome.client !== truth.client) return 'sending';
  if (told.kind !== getExpectedAnswer(truth)) return 'answer';
  if (told.kind === 'result' && !isDeepStrictEqual(told.result, truth.ending?.result)) return 'result';
  const wrongFact = findFactMismatch(outcome, truth, hasSnapshots, isRaft);
  if (wrongFact !== null) return wrongFact;
  if (!listPossibleHarms(truth, isGone).includes(harm?.kind)) return 'harm';
  if (harm?.kind === 'stale' && (harm.missed?.finished?.finishedStep ?? 0) > truth.sentStep) return 'missed write';

  if (entry === null) return runSteps.every((step) => truth.servedSteps.includes(step)) ? null : 'serving';
  return isDeepStrictEqual(runSteps, listCountedRuns(truth)) ? null : 'runs';
}

const SEEDS = Array.from({ length: sampleSize(2, 300, 12) }, (_, offset) => firstSeed() + offset);
const seen = new Set<string>();

/** The timeline knows its future, and the reference does not. */
function compareWithReference(timeline: Timeline): void {
  const { spec } = timeline;
  const reference = new ReferenceModel(spec);
  const predictions = new Map<string, readonly [RequestOutcome, isCommitted: boolean]>();

  for (let step = 1; step <= timeline.steps; step++) {
    reference.advance();
    const outcomes = listRequestOutcomes(timeline, step);
    const sightings = [...reference.sightings.values()];
    if (outcomes.length !== sightings.length) expect.fail(`step ${step} has ${sightings.length} requests`);

    for (const outcome of outcomes) {
      const { fact, told, harm, entry } = outcome;
      const truth = reference.sightings.get(outcome.operation) ?? expect.fail('an unknown request');
      const mismatch = findMismatch(outcome, truth, spec.raft.snapshotEntries > 0, spec.broken.length === 0);
      if (mismatch !== null)
        expect.fail(
          `${mismatch} at step ${step}: ${inspect({ outcome, truth }, { depth: 3, compact: true, breakLength: 240 })}`,
        );

      const isEarlyCommit = fact.kind === 'committed' && !fact.isKnown;
      if (isEarlyCommit || (fact.kind === 'stored' && fact.isDoomed))
        predictions.set(`${entry?.index}/${entry?.term} ${isEarlyCommit}`, [outcome, isEarlyCommit]);
      seen
        .add(fact.kind)
        .add(told.kind)
        .add(harm?.kind ?? 'result');
    }

    const harms = listAllowedHarms(timeline, timeline.worldAt(step));
    const count = (kind: string): number => outcomes.filter(({ harm }) => harm?.kind === kind).length;
    const counted = [harms.staleReads.length, countRepeatedCommands(harms.repeats), harms.falseFailures.length];
    const shown = [count('stale'), count('ranTwice'), count('falseFailure')];
    const isComparable = timeline.violations.length === 0 && harms.falseFailures.length * harms.repeats.length === 0;
    if (isComparable && counted.join() !== shown.join()) expect(counted, `step ${step}`).toEqual(shown);
  }

  for (const [{ entry, operation }, isCommitted] of predictions.values()) {
    const later = reference.applied.get(entry?.index ?? 0);
    if (later !== undefined && isCommitted) expect(later.kind === 'client' && later.operation).toBe(operation);
    if (!isCommitted) expect(later).not.toBe(entry?.command);
  }
}

it.each(SEEDS)('agrees with the reference on every request at every event of run %i', (seed) => {
  const timeline = runTimeline(createRequestScenario(seed), { atUs: RUN_LENGTH_MS * 1000 });
  expect(listRequestOutcomes(timeline, timeline.steps).length).toBeGreaterThan(3);
  compareWithReference(timeline);
});

it('agrees on a false failure, which random runs do not reach', () => {
  const actions = 'set-x-1@400ms,cut-off-S1@430ms,set-y-2@1000ms,heal@1100ms';
  compareWithReference(playLink(`servers=3&break=failWhenDeposed&do=${actions}`));
  expect(seen).toContain('falseFailure');
});

afterAll(() => {
  if (!HAS_FULL_SAMPLES) return;
  const answers = ['waiting', 'result', 'unknown', 'noReply', 'failed'];
  const writes = ['unsent', 'unappended', 'stored', 'committed', 'skipped', 'overwritten', 'erased'];
  const reads = ['read', 'readHeld', 'readAnswered', 'unread'];
  const harms = ['stale', 'ranTwice', 'lost', 'falseFailure', 'wrong'];
  expect([...seen].sort()).toEqual([...answers, ...writes, ...reads, ...harms].sort());
});
