import { describe, expect, test } from 'vitest';
import { at } from '#base/assert.ts';
import { listSequenceMessages } from '#features/export/formats/sequence.ts';
import { listNotes } from '#story/facts/notes.ts';
import { listStoryRows } from '#story/rows.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { drawScriptWithReasons, formatScript } from '../../../../languages/driver/agreement/scripts.ts';
import { sampleSeeds } from '../../../../level.ts';
import { runTimeline } from '../../../../run-timeline.ts';
import { playRandomRun } from '../../../../story/random-runs.ts';
import { playScriptForStory } from '../../../../story/samples.ts';
import { History } from '../history.ts';
import { generateRandomRun } from '../random-run.ts';
import { findUndrawnCauses } from './cause-checks.ts';
import { findStoryProblems, type ToldRow } from './check-story.ts';
import { isTrueNote } from './note-checks.ts';
import { tell } from './tell.ts';

const replay = ({ spec, steps }: Timeline): History => new History(spec).advanceTo(steps);

/** Checks the story, and the messages of an exported sequence diagram. */
function findProblems(timeline: Timeline, history = replay(timeline)): string[] {
  const drawn = listSequenceMessages(timeline, 0, timeline.steps).map(({ envelope }) => envelope);
  return [...findStoryProblems(tell(timeline), history), ...findUndrawnCauses(drawn, history)];
}

// In the first pinned script, a leader grants a vote and refuses the candidate's forwarded read in one step.
test.each(sampleSeeds([5001, 5002], 120))('the story of a script is true and leaves out no cause, seed %i', (seed) => {
  const { timeline } = playScriptForStory(formatScript(drawScriptWithReasons(seed), []));
  expect(findProblems(timeline)).toEqual([]);
});

test.each(sampleSeeds([4, 7], 16))('facts and marks are true and in order under all faults, seed %i', (seed) => {
  const timeline = playRandomRun(seed);
  expect(findProblems(timeline)).toEqual([]);
});

/** A note replays its step, so those of a long story are sampled. */
const MAX_ROWS = 60;

// In the second pinned run, a custom rule restores the answer that a broken rule has changed.
test.each(sampleSeeds([3, 90233], 20))('facts, marks and notes are true under wrong rules, seed %i', (seed) => {
  const { scenario, momentsMs } = generateRandomRun(seed);
  const timeline = runTimeline(scenario, { atUs: Math.max(...momentsMs) * 1000 });
  const history = replay(timeline);
  expect(findProblems(timeline, history)).toEqual([]);

  const rows = listStoryRows(timeline, 1, timeline.steps);
  const stride = Math.ceil(rows.length / MAX_ROWS);
  const notes = rows.filter((_, index) => index % stride === 0).flatMap(({ steps }) => listNotes(steps, timeline));
  const wrong = notes.filter((note) => !isTrueNote(note, at(history.steps, note.step.step - 1), timeline, history));
  expect(wrong.map(({ kind, step }) => `${kind} at ${step.step}`)).toEqual([]);
});

describe('the checker notices', () => {
  const actions = [{ at: 100, do: 'submit', client: 'C1', server: 'S1', command: 'set x 7' }];
  const timeline = runTimeline(
    { raftlight: 1, servers: 3, timers: { scriptMs: { S1: [10] } }, actions },
    { atUs: 200_000 },
  );

  test.each<[string, string, (row: ToldRow) => Partial<ToldRow>]>([
    [
      'a wrong term',
      'wins is false',
      ({ facts }) => ({ facts: facts.map((fact) => (fact.kind === 'wins' ? { ...fact, term: 2 } : fact)) }),
    ],
    [
      'a swapped pair of facts',
      'is out of order',
      ({ facts }) => ({ facts: [...facts.slice(0, 2).reverse(), ...facts.slice(2)] }),
    ],
    [
      'an early lock',
      'a lock is early',
      ({ logs }) => ({ logs: logs.map((log) => ({ ...log, lock: { index: 1, isWrong: false } })) }),
    ],
    ['a missing request', 'lacks its cause', ({ facts }) => ({ facts: facts.filter(({ kind }) => kind !== 'stores') })],
    ['a missing commit', 'is untold', ({ facts }) => ({ facts: facts.filter(({ kind }) => kind !== 'commits') })],
  ])('%s', (_, problem, plant) => {
    const rows = tell(timeline);
    const history = replay(timeline);
    expect(findStoryProblems(rows, history)).toEqual([]);
    expect(
      findStoryProblems(
        rows.map((row) => ({ ...row, ...plant(row) })),
        history,
      ).join(),
    ).toContain(problem);
  });
});
