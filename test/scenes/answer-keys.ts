import { SCENES } from 'virtual:scenes';
import { type CorrectAnswer, evaluateQuestion } from '#analysis/questions/answer.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { parseQuestionOfStop } from '#scenario/question.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getChoiceText, type Scenario } from '#scenario/types.ts';
import { type SceneStop, StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';

/** A question of a scene: where it is asked, where it is decided, and the answer that the engine computes. */
export interface AnswerKey {
  readonly stopIndex: number;
  readonly asked: SceneStop;
  readonly decided: SceneStop;
  readonly answer: CorrectAnswer | null;
}

/** Every scene of the library and every variant, with a name such as `old-term-trap/d2`. */
export const ALL_SCENES = SCENES.flatMap(({ id, variants = [] }) => [
  { name: id, id, variant: null },
  ...variants.map((variant) => ({ name: `${id}/${variant}`, id, variant })),
]);

/**
 * Returns the correct answer to one question, or null if it is not decided by `untilUs`. Simulates only as far as
 * needed.
 */
export function computeAnswer(scenario: Scenario, stopIndex: number, untilUs: number): CorrectAnswer | null {
  const json = scenario.beats?.[stopIndex];
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const question = json === undefined ? null : parseQuestionOfStop(json, timeline.spec.servers);
  if (json === undefined || question === null) return null;
  const asked = new StopFinder(timeline, [triggerFromJson(json)]);
  const decided = new StopFinder(timeline, [triggerFromJson(json.reveal ?? json)]);
  for (;;) {
    const from = asked.all()[0];
    const to = decided.all()[0];
    if (from !== undefined && to !== undefined) return evaluateQuestion(timeline, question, from.step, to.step);
    if (timeline.extendTo({ atUs: untilUs, maxSteps: STEPS_PER_BATCH }) === 0) return null;
  }
}

const STEPS_PER_BATCH = 64;

/** Formats the answer in the scene's own wording. */
export function formatAnswerKey({ beats: stops = [] }: Scenario, { stopIndex, answer }: AnswerKey): string {
  if (answer === null) return 'open';
  if (answer.kind === 'index') return `index ${answer.index}`;
  if (answer.kind === 'servers') return answer.servers.map((server) => `S${server}`).join(' ');
  const choice = answer.right === null ? undefined : stops[stopIndex]?.choices?.[answer.right];
  return choice === undefined ? 'undecided' : getChoiceText(choice).en;
}

const cache = new WeakMap<Scenario, readonly AnswerKey[]>();

/**
 * Returns the answers to all questions of a scene, in order. Simulates only as far as needed, and at most up to `atUs`.
 */
export function getAnswerKeys(scenario: Scenario, atUs = 10_000_000): readonly AnswerKey[] {
  const keys = cache.get(scenario) ?? findKeys(scenario, atUs);
  cache.set(scenario, keys);
  return keys;
}

function findKeys(scenario: Scenario, atUs: number): AnswerKey[] {
  const stops = scenario.beats ?? [];
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const asked = new StopFinder(timeline, stops.map(triggerFromJson));
  const decided = new StopFinder(
    timeline,
    stops.map((stop) => triggerFromJson(stop.reveal ?? stop)),
  );
  const isFound = (finder: StopFinder): boolean => finder.all().length === stops.length;
  while (timeline.extendTo({ atUs, maxSteps: STEPS_PER_BATCH }) > 0 && !(isFound(asked) && isFound(decided)));
  return stops.flatMap((json, stopIndex) => {
    const question = parseQuestionOfStop(json, timeline.spec.servers);
    const from = asked.all().find((stop) => stop.stopIndex === stopIndex);
    const to = decided.all().find((stop) => stop.stopIndex === stopIndex);
    if (question === null || from === undefined || to === undefined) return [];
    return [{ stopIndex, asked: from, decided: to, answer: evaluateQuestion(timeline, question, from.step, to.step) }];
  });
}
