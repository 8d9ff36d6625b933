import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { isUpdatingSnapshots } from '../snapshot-mode.ts';
import { ALL_SCENES, type AnswerKey, computeAnswer, getAnswerKeys } from './answer-keys.ts';
import { varyEditedEntries, varyInitialLogs, varyLogsAfterStep, varySubmittedCommands } from './log-changes.ts';
import { loadScene } from './support.ts';

/** The extra time that a modified run gets to reach the point where the question is decided. */
const AFTERWARDS_US = 2_000_000;

/**
 * Questions whose answer no single log cell changes, grouped by what it depends on instead. New questions should not be
 * added here.
 */
const INDEPENDENT: { readonly [reason: string]: readonly string[] } = {
  'terms alone': ['term-is-a-clock 1', 'term-is-a-clock 3', 'refused-by-term/off 1', 'newer-term-first/off 0'],
  'whose timer runs out when; the logs are empty': [
    'first-election 1',
    ...['split-vote-of-four/off 2', 'figure-9-4 0', 'figure-9-4/split 0'],
    ...['', '/t30', '/t15', '/wan', '/wan-slow'].map((variant) => `election-timeout${variant} 0`),
  ],
  'votes that are given, or forgotten': [
    'split-vote-of-four 4',
    'shared-voter 1',
    'one-vote-per-term/off 6',
    'lost-disk 1',
    'lost-disk/off 1',
  ],
  'which changes of role there are at all': ['figure-3-3 8'],
  'who reaches whom': ['connected-majority 0', 'connected-majority 3', 'frozen-leader 1'],
  'what a leader that steps down says, or whom a client can ask': ['two-leaders 6', 'run-once/no-retry 1'],
  'how many vote before and after': ['figure-4-3 0', 'leader-leaves/again 0', 'one-at-a-time/off 3'],
  'clocks and leases': ['stale-read/lease 2', 'lease 1', 'fast-clocks 1'],
  'how long disks, messages and rounds take': [
    ...['slow-leader', 'vote', 'one-by-one'].map((variant) => `disk-and-network/${variant} 0`),
    ...['pipelining/one-at-a-time 0', 'pipelining/batch 0', 'pipelining/lost 1'],
    ...['figure-4-5 1', 'slow-disk 0'],
  ],
  'what a snapshot covers, which is more than one cell': ['snapshot 3'],
  'which sessions a machine keeps': ['forgotten-session 1'],
};

interface Asked {
  readonly name: string;
  readonly scenario: Scenario;
  readonly key: AnswerKey;
}

const scenes = await Promise.all(
  ALL_SCENES.map(async ({ name, id, variant }) => ({ scene: name, scenario: await loadScene(id, variant) })),
);
/** Every question that has a correct answer, except in small protocols, whose processes have no logs. */
const QUESTIONS: readonly Asked[] = scenes
  .filter(({ scenario }) => scenario.lesson === undefined)
  .flatMap(({ scene, scenario }) =>
    getAnswerKeys(scenario)
      .filter(({ answer }) => answer !== null)
      .map((key) => ({ name: `${scene} ${key.stopIndex}`, scenario, key })),
  );
const NAMES = QUESTIONS.map(({ name }) => name);
const EXCUSED = Object.values(INDEPENDENT).flat();

/** Returns the steps at which to try edits: right before and after the question's event, and at the earlier stops. */
function candidateSteps({ scenario, key }: Asked): number[] {
  const { beats: stopsJson = [] } = scenario;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: key.asked.step });
  const stops = new StopFinder(timeline, stopsJson.map(triggerFromJson)).all();
  const earlier = stops.map(({ step }) => step).filter((step) => step < key.asked.step);
  const before = stopsJson[key.stopIndex]?.at === undefined ? [Math.max(0, key.asked.step - 1)] : [];
  return [...new Set([...before, key.asked.step, ...earlier.reverse(), 0])];
}

function* changed(asked: Asked): Generator<Scenario> {
  for (const step of candidateSteps(asked)) yield* varyLogsAfterStep(asked.scenario, step);
  yield* varySubmittedCommands(asked.scenario);
  yield* varyEditedEntries(asked.scenario);
  yield* varyInitialLogs(asked.scenario);
}

/**
 * For each question, the index of the last change found to alter its answer, which is tried first.
 * `npm run test:update` rewrites the file.
 */
const FILE = new URL('./log-cells.json', import.meta.url);
const FOUND = JSON.parse(readFileSync(FILE, 'utf8')) as { [question: string]: number };

/**
 * Returns the index of a change after which a different choice, or none, is correct. Null if there is no such change.
 */
function decidingChange(asked: Asked): number | null {
  const { stopIndex, answer, decided } = asked.key;
  const here = JSON.stringify(answer);
  const isOther = (other: Scenario): boolean => {
    const found = computeAnswer(other, stopIndex, decided.atUs + AFTERWARDS_US);
    return found !== null && JSON.stringify(found) !== here;
  };
  const known = FOUND[asked.name];
  for (const places of [[known], null]) {
    let place = 0;
    for (const other of changed(asked)) {
      if ((places === null || places.includes(place)) && isOther(other)) return place;
      place++;
    }
  }
  return null;
}

/** The logs are shown so that students read them. If no cell mattered, the question would not be about the logs. */
describe('the answer to a question', () => {
  it.each(QUESTIONS.filter(({ name }) => !EXCUSED.includes(name)))(
    '$name changes with some single log cell',
    (asked) => {
      const place = decidingChange(asked);
      expect(place).not.toBeNull();
      FOUND[asked.name] = place ?? 0;
    },
  );

  it('is exempt from that check only by an explicit entry for an existing question', () => {
    expect(EXCUSED.filter((name) => !NAMES.includes(name))).toEqual([]);
    expect(new Set(EXCUSED).size).toBe(EXCUSED.length);
  });
});

afterAll(() => {
  if (!isUpdatingSnapshots()) return;
  const places = NAMES.flatMap((name) => (name in FOUND ? [[name, FOUND[name]]] : []));
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(places), null, 2)}\n`);
});
