import { withoutPlaylist, withoutSavedDebugger } from './place.ts';
import type { AppState, Place } from './types.ts';

/**
 * `run` is the open run with its settings, broken rules and edited code. Two runs that the user has not set up count
 * separately: `demo`, which plays on the first screen, and `labRun`, which has the lab's unfinished code.
 */
type Inheritable = 'run' | 'demo' | 'labRun' | 'panes' | 'presentation' | 'playlist';

/** What each tool takes from the place that it is opened in. It takes nothing else. */
const INHERITANCE = {
  /** A scene, a file or a new cluster. */
  scene: ['panes', 'presentation', 'playlist'],
  scriptEditor: ['run', 'demo', 'panes', 'presentation', 'playlist'],
  /** The exam checker, an example, or a script from *Your work* or from a counterexample. */
  otherScript: ['presentation', 'playlist'],
  codeEditor: ['run', 'demo', 'panes', 'playlist'],
  sceneEditor: ['run', 'panes'],
  /** The scene editor, opened for a stop or a question at this very moment. */
  stopEditor: ['run', 'demo', 'labRun', 'panes'],
  /** The search and the experiments, which name the run that they use beside their results. */
  analysis: ['run', 'demo', 'panes', 'presentation', 'playlist'],
  lab: [],
  /** A link's options replace those of the page before it inherits them. Its panes are the sender's. */
  link: ['presentation', 'playlist'],
  /** A task, a question or the exercise about a rule. */
  exercise: ['presentation', 'playlist'],
  /** A run that another tool has produced, such as a counterexample or a real cluster's trace. */
  result: ['panes', 'presentation', 'playlist'],
} as const satisfies Record<string, readonly Inheritable[]>;

export type Tool = keyof typeof INHERITANCE;

export function inherits(tool: Tool, part: Inheritable): boolean {
  const parts: readonly Inheritable[] = INHERITANCE[tool];
  return parts.includes(part);
}

/** Returns the fields with which a tool's fresh place starts. */
export function getInheritedFields(state: AppState, tool: Tool): Partial<Place> {
  const linkOptions = inherits(tool, 'playlist') ? state.linkOptions : withoutPlaylist(state.linkOptions);
  if (!inherits(tool, 'panes')) return { linkOptions, panes: withoutSavedDebugger(state) };

  // A link without the debugger stays without it in the scenes that follow, until the user chooses panes.
  const staysPlain = !state.firstVisit && state.panes?.isDebuggerOpen === false;
  const { columns, everyEvent, isEditingCode } = state;
  return { linkOptions, panes: staysPlain ? withoutSavedDebugger(state) : null, columns, everyEvent, isEditingCode };
}
