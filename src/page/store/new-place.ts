import { buildSpec } from '#scenario/build-spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { getTexts } from '#texts/index.ts';
import type { Texts } from '#texts/texts.ts';
import { Timeline } from '#timeline/timeline.ts';
import { getInheritedFields, type Tool } from './inheritance.ts';
import { EMPTY_PLACE, pickDocument, withoutSavedDebugger } from './place.ts';
import { runAnalysis } from './run-analysis.ts';
import type { AppState, Branch, Place, RunDocument, ScenarioOrigin } from './types.ts';

/** A run that a tool brings. */
export interface ToolRun {
  readonly scenario: Scenario;
  readonly source: ScenarioOrigin;
  readonly timeline?: Timeline | undefined;
  /** What the tool brings into its place, such as a way back. */
  readonly fields?: Partial<Place>;
}

/**
 * Creates a scenario's timeline. The compiler of custom rules loads with the code that opens links and files, and so
 * before any scenario that has some.
 */
export function createTimeline(scenario: Scenario): Timeline {
  return Timeline.of(scenario.rules === undefined ? buildSpec(scenario) : runAnalysis.get().scenarioToSpec(scenario));
}

export function createInitialDocument(
  scenario: Scenario,
  source: ScenarioOrigin,
  { mainBranch }: Texts['shell'],
  timeline = createTimeline(scenario),
): RunDocument {
  const { branchId, cursor } = EMPTY_PLACE;
  const branch: Branch = { id: branchId, name: mainBranch, timeline, parent: null, forkStep: 0, cursor };
  return { ...pickDocument(EMPTY_PLACE), scenario, source, branches: [branch] };
}

/** Returns a fresh place at the start of a run. */
export function createPlace({ scenario, source, timeline, fields }: ToolRun, language: AppState['language']): Place {
  const snapshot = createInitialDocument(scenario, source, getTexts(language).shell, timeline);
  return { ...EMPTY_PLACE, ...snapshot, runId: Math.random(), ...fields };
}

/** Like `createPlace`, with what a tool inherits from the page. */
export function createToolPlace(page: AppState, tool: Tool, run: ToolRun): Place {
  return createPlace({ ...run, fields: { ...getInheritedFields(page, tool), ...run.fields } }, page.language);
}

/**
 * Returns the fields of a first visit. Its first screen shows no debugger, and neither does the run once the user has
 * acted in it.
 */
export function getFirstVisitFields(state: AppState): Partial<Place> {
  return { firstVisit: true, panes: withoutSavedDebugger(state) };
}
