import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { getSpanStartUs } from '#features/export/formats/picture.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import { Timeline } from '#timeline/timeline.ts';

/** Thirty moments of library scenes that cover different things to draw, each as a scene id and a time in ms. */
export const SAMPLE_SCENE_MOMENTS = [
  ['first-election', 160],
  ['first-election', 172],
  ['first-election', 420],
  ['figure-3-8', 130],
  ['figure-3-8', 300],
  ['figure-3-3', 100],
  ['figure-3-4', 300],
  ['figure-3-6', 250],
  ['figure-4-3', 700],
  ['figure-4-5', 600],
  ['split-vote', 200],
  ['split-brain', 900],
  ['repairing-logs', 300],
  ['repairing-logs', 900],
  ['snapshot', 2500],
  ['state-transfer', 1200],
  ['joint-consensus', 800],
  ['one-at-a-time', 1500],
  ['leader-leaves', 900],
  ['transfer', 700],
  ['lease', 600],
  ['stale-read', 800],
  ['slow-disk', 500],
  ['frozen-leader', 900],
  ['pipelining', 600],
  ['growing-log', 4000],
  ['ring', 400],
  ['bully', 300],
  ['vector-clocks', 200],
  ['global-state', 200],
] as const;

/** Returns the figure input for a scenario at a time. The run is simulated `furtherUs` beyond it, as on the page. */
export function createFigureInputAt(scenario: Scenario, atMs: number, furtherUs = 0): FigureInput {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const atUs = atMs * 1000;
  timeline.extendTo({ atUs });
  const step = timeline.steps;
  timeline.extendTo({ atUs: atUs + furtherUs });
  return createFigureInput(scenario, timeline, { step, atUs }, getSpanStartUs(atUs), en);
}

export async function loadTestScene(id: string, variant: string | null = null): Promise<Scenario> {
  const opened = await loadSceneScenario(id, variant);
  if (!opened.ok) throw new Error(opened.error.map(({ message }) => message).join());
  if (opened.value.lesson !== undefined) await loadProtocolTexts('en');
  return opened.value;
}

/** Returns a cluster whose servers all start an election at the same time. */
export function allTimeOutAt(atMs: number, servers: number): Scenario {
  const timeouts = Array.from({ length: servers }, (_, index) => [`S${index + 1}`, [atMs]] as const);
  return { ...defaultScenario, servers, timers: { scriptMs: Object.fromEntries(timeouts) } };
}

/** What a question hides by default. */
export const HIDDEN_BY_QUESTION = { ...NOTHING_HIDDEN, outcomes: true, commitment: true };
