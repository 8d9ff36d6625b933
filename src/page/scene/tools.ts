import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getCodeExercise } from '../store/current-run.ts';
import { appStore, currentTimeline, ignoreSavedDebugger, isPresentationMode } from '../store/store.ts';
import type { ScenarioOrigin } from '../store/types.ts';
import { endFirstVisit, leavePlaylist } from '../store/view/page-actions.ts';
import { closeRoute } from '../store/view/route.ts';
import { isFirstRunUnchanged } from './first-run.ts';
import { exitPresentationMode } from './presenting.ts';

/**
 * `run` is the open run with its settings, broken rules and edited code. Two runs that the user has not set up count
 * separately: `demo`, which plays on the first screen, and `labRun`, which has the lab's unfinished code.
 */
type Inheritable = 'run' | 'demo' | 'labRun' | 'panes' | 'presentation' | 'playlist';

/** What each tool takes from the page that it is opened in. It takes nothing else. */
const INHERITANCE = {
  scriptEditor: ['run', 'demo', 'panes', 'presentation', 'playlist'],
  /** The exam checker, an example, or a script from *Your work* or from a counterexample. */
  otherScript: ['presentation', 'playlist'],
  codeEditor: ['run', 'demo', 'panes', 'playlist'],
  sceneEditor: ['run', 'panes', 'playlist'],
  /** The scene editor, opened for a stop or a question at this very moment. */
  stopEditor: ['run', 'demo', 'labRun', 'panes', 'playlist'],
  /** The search and the experiments, which name the run that they use beside their results. */
  analysis: ['run', 'demo', 'panes', 'presentation', 'playlist'],
  lab: [],
  /** A task, a question or the exercise about a rule. */
  exercise: ['presentation', 'playlist'],
  /** A run that another tool has produced, such as a counterexample or a real cluster's trace. */
  result: ['panes', 'presentation', 'playlist'],
} as const satisfies Record<string, readonly Inheritable[]>;

export type Tool = keyof typeof INHERITANCE;

function inherits(tool: Tool, part: Inheritable): boolean {
  const parts: readonly Inheritable[] = INHERITANCE[tool];
  return parts.includes(part);
}

export function inheritsOpenRun(tool: Tool): boolean {
  const state = appStore.getState();
  if (getCodeExercise(state) !== undefined) return inherits(tool, 'labRun');

  const isDemo = state.firstVisit && isFirstRunUnchanged(currentTimeline(state));
  return inherits(tool, isDemo ? 'demo' : 'run');
}

export function getInheritedScenario(tool: Tool): Scenario {
  return inheritsOpenRun(tool) ? appStore.getState().scenario : defaultScenario;
}

interface ToolRun {
  readonly scenario: Scenario;
  readonly source: ScenarioOrigin;
  readonly timeline?: Timeline;
}

/**
 * The one transition into a tool, which leaves behind what the tool does not inherit. A tool may bring its own run. One
 * that works on the open run, but may not inherit it, gets a new cluster. Undo and Back return to the earlier run.
 */
export function openTool(tool: Tool, run?: ToolRun): void {
  const state = appStore.getState();
  const needsCluster = inherits(tool, 'run') && !inheritsOpenRun(tool);

  if (!inherits(tool, 'presentation') && isPresentationMode(state)) exitPresentationMode();
  if (!inherits(tool, 'playlist')) leavePlaylist();
  if (!inherits(tool, 'panes')) ignoreSavedDebugger();

  if (run !== undefined) state.openScenario(run.scenario, run.source, run.timeline);
  else if (needsCluster) state.openScenario(defaultScenario, { kind: 'custom' });
  endFirstVisit();
  closeRoute();
}
