import { assert } from 'vitest';
import { findSceneEnd, simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { at } from '#base/assert.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { type Box, boxAround, ORIGIN, type Point } from '#picture/layout/point.ts';
import { estimateTextWidth } from '#picture/layout/text-metrics.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { Timeline } from '#timeline/timeline.ts';

export function flatten(marks: readonly FigureMark[]): FigureMark[] {
  return marks.flatMap((mark) => (mark.kind === 'group' ? [mark, ...flatten(mark.marks)] : mark));
}

export function readTexts(marks: readonly FigureMark[]): string[] {
  return flatten(marks).flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
}

/** Returns the boxes that the letters of the centred texts fill. */
export function listTextBoxes(marks: readonly FigureMark[], origin: Point = ORIGIN): (Box & { text: string })[] {
  return marks.flatMap((mark) => {
    if (mark.kind === 'group') return listTextBoxes(mark.marks, { x: origin.x + mark.x, y: origin.y + mark.y });
    if (mark.kind !== 'text' || mark.anchor !== 'middle') return [];

    const half = { width: estimateTextWidth(mark.text, mark.size) / 2, height: 0.36 * mark.size };
    return { ...boxAround({ x: origin.x + mark.x, y: origin.y + mark.y - half.height }, half), text: mark.text };
  });
}

/** Returns the moment of a stop's answer, or the end of the run. */
export function getMoment(scenario: Scenario, stop?: number): FigureInput {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  if (scenario.script !== undefined) {
    timeline.extendTo({ steps: timeline.spec.actions.length });
    const step = stop === undefined ? timeline.steps : at(timeline.spec.script?.lines ?? [], stop - 1).lastStep;
    return createFigureInput(scenario, timeline, { step, atUs: timeline.index.atUs(step) }, 0, en);
  }

  const positions = simulateToLastStop(timeline, getStops(scenario));
  const end = findSceneEnd(stop === undefined ? positions : [at(positions, stop - 1)]);
  return createFigureInput(scenario, timeline, end, 0, en);
}

export async function atStop(name: string, stop: number): Promise<FigureInput> {
  const [id = '', variant = null] = name.split('/');
  const scene = await loadSceneScenario(id, variant);
  assert(scene.ok);
  return getMoment(scene.value, stop);
}

export function afterScript(...lines: string[]): FigureInput {
  const compiled = compileScript(lines.join('\n'));
  assert(compiled.ok);
  return getMoment(compiled.value.scenario);
}
