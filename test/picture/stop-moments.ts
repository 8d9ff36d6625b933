import { findHiddenValues, NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { readScript } from '#languages/script/describe/script.ts';
import { listScriptStops } from '#languages/script/describe/script-stops.ts';
import { en } from '#languages/script/texts/english.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, type Scenario, type StopJson } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';

interface StopMoment {
  readonly title: string;
  readonly stop: StopJson;
  readonly isAnswer: boolean;
  readonly input: FigureInput;
}

/** Lists a scene's stops and answers as a reader who steps to them sees them. Figures are left out. */
export function listStopMoments(scenario: Scenario): StopMoment[] {
  const script = scenario.script && readScript(scenario.script.text, en);
  const stops = script?.ok === true ? listScriptStops(script.value, en) : getStops(scenario);
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const positions = simulateToLastStop(timeline, stops);

  return stops.flatMap((stop, index): StopMoment[] => {
    const { asked, decided } = positions[index] ?? {};
    if (asked === undefined || decided === undefined || stop.figure !== undefined) return [];

    const hidden = stop.question === undefined ? NOTHING_HIDDEN : findHiddenValues(stop, timeline.worldAt(asked.step));
    const input = { ...createFigureInput(scenario, timeline, asked, 0, en), hidden };
    const atStop = {
      title: `stop ${index + 1}`,
      stop,
      isAnswer: false,
      input: { ...input, topic: { kind: 'stop', stop } as const },
    };
    if (stop.question === undefined) return [atStop];

    const answer = {
      ...createFigureInput(scenario, timeline, decided, 0, en),
      topic: { kind: 'answer', stop } as const,
    };
    return [atStop, { title: `answer ${index + 1}`, stop, isAnswer: true, input: answer }];
  });
}
