import type { InvariantName } from '#engine/safety/invariants.ts';
import { listQuestionParseErrors, parseQuestionOfStop } from '#scenario/question.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { evaluateQuestion } from './answer.ts';
import { listUnreachedFrames, locateStops, type UnreachedFrame } from './locate-stops.ts';

/** A problem that makes a scene unfit to be shown. */
export type SceneProblem =
  /** An action had no effect, with its step and the reason. */
  | { readonly kind: 'ignoredAction'; readonly step: number; readonly action: string; readonly reason: string }
  | { readonly kind: 'unreached'; readonly stopIndex: number }
  | { readonly kind: 'momentLost'; readonly stopIndex: number }
  | ({ readonly kind: 'unreachedFrame' } & UnreachedFrame)
  | { readonly kind: 'undecided'; readonly stopIndex: number; readonly holding: number }
  | { readonly kind: 'unreadable'; readonly stopIndex: number; readonly member: string }
  | { readonly kind: 'silent'; readonly stopIndex: number }
  | { readonly kind: 'broken'; readonly step: number; readonly invariant: InvariantName }
  | { readonly kind: 'noStops' }
  | { readonly kind: 'noTitle' };

/** How far a scene is simulated for validation. */
const MAX_STEPS = 20_000;
const MAX_TIME_US = 60_000_000;

/** Simulates a scene to its end and lists what is missing or impossible. `timeline` must be a run of `scenario`. */
export function validateScene(timeline: Timeline, scenario: Scenario): SceneProblem[] {
  const stops = getStops(scenario);
  const { title = '', broken = [] } = scenario;
  timeline.extendTo({ atUs: MAX_TIME_US, steps: MAX_STEPS });

  const found: SceneProblem[] = [];
  if (title === '') found.push({ kind: 'noTitle' });
  if (stops.length === 0) found.push({ kind: 'noStops' });
  found.push(...findIgnoredActions(timeline));
  const [violation] = timeline.violations;
  if (broken.length === 0 && violation !== undefined) {
    found.push({ kind: 'broken', step: violation.step, invariant: violation.invariant });
  }

  const { servers } = timeline.spec;
  const unreadable = listQuestionParseErrors(scenario, servers);
  found.push(...unreadable.map(({ stopIndex, member }) => ({ kind: 'unreadable' as const, stopIndex, member })));

  const positions = locateStops(timeline, stops);
  stops.forEach((json, stopIndex) => {
    const { asked, decided } = positions[stopIndex] ?? {};
    if (json.text.en.trim() === '' && json.question === undefined) found.push({ kind: 'silent', stopIndex });
    if (json.momentLost === true) found.push({ kind: 'momentLost', stopIndex });
    if (asked === undefined || decided === undefined) found.push({ kind: 'unreached', stopIndex });
    else if (!unreadable.some((problem) => problem.stopIndex === stopIndex)) {
      const question = parseQuestionOfStop(json, servers);
      const answer = question === null ? null : evaluateQuestion(timeline, question, asked.step, decided.step);
      if (answer?.kind === 'choice' && answer.right === null)
        found.push({ kind: 'undecided', stopIndex, holding: answer.holding });
    }
  });

  for (const frame of listUnreachedFrames(timeline, stops)) found.push({ kind: 'unreachedFrame', ...frame });
  return found;
}

function findIgnoredActions(timeline: Timeline): SceneProblem[] {
  const found: SceneProblem[] = [];
  for (const { step } of timeline.appliedActions) {
    for (const { fact } of timeline.eventsOf(step)) {
      if (fact.type === 'ActionIgnored')
        found.push({ kind: 'ignoredAction', step, action: fact.action, reason: fact.reason });
    }
  }
  return found;
}
