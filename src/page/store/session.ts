import { isDeepEqual } from '#base/deep-equal.ts';
import { checkCode } from '#scenario/checks/check-code.ts';
import { fromStoredMode, type LinkViewOptions, toStoredView } from '#scenario/links/scene-link.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, ScheduledActionJson, StopJson } from '#scenario/types.ts';
import { validateScenario } from '#scenario/validate.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { shareActions } from '#timeline/editing/lapsed-actions.ts';
import { Timeline } from '#timeline/timeline.ts';
import { serializeActions } from './branches/scenario-actions.ts';
import type { AppState, Branch, GuessesByStop, RestoredSession, RunCursor, ScenarioOrigin } from './types.ts';

/** The plain data stored in a history entry: everything that reload, back and forward must preserve. */
export interface SerializedSession {
  readonly session: 1;
  readonly scenario: Scenario;
  readonly source: ScenarioOrigin;
  readonly view?: LinkViewOptions;
  readonly branches: readonly SessionBranch[];
  readonly branchId: number;
  readonly besideId?: number;
  readonly cursor: RunCursor;
  readonly firstVisit: boolean;
  readonly guesses?: GuessesByStop;
  /** Omitted if equal to `guesses`. */
  readonly firstGuesses?: GuessesByStop;
  /** The `dismissedStop` of the app state. */
  readonly told?: number;
  readonly scriptDraft?: string | undefined;
  readonly chosenLine?: AppState['chosenLine'] | undefined;
  readonly notes?: AppState['notes'];
  /** For a recorded run: the URL hash that prompts for its recording. */
  readonly recorded?: string;
}

interface SessionBranch extends Omit<Branch, 'timeline' | 'stops'> {
  /** The branch's `stops`. */
  readonly beats?: readonly StopJson[];
  /** Omitted if equal to the scenario's actions, because the history is slow to clone thousands of them. */
  readonly actions?: readonly ScheduledActionJson[];
}

type WithRenamedKey<T, From, To extends string> = { [K in keyof T as K extends From ? To : K]: T[K] };

/** Returns a copy in which one key has another name. The keys keep their order. */
function renameKey<T extends object, From extends keyof T, To extends string>(object: T, from: From, to: To) {
  const entries = Object.entries(object).map(([key, value]: [string, unknown]) => [key === from ? to : key, value]);
  return Object.fromEntries(entries) as WithRenamedKey<T, From, To>;
}

function isSameAction(a: Record<string, unknown>, b: Record<string, unknown> = {}): boolean {
  for (const key in a) if (a[key] !== b[key] && JSON.stringify(a[key]) !== JSON.stringify(b[key])) return false;
  for (const key in b) if (!(key in a)) return false;
  return true;
}

/** A recorded run cannot be stored in the history, so the latest one is kept here for back and forward. */
const recordedRuns = pageState<{ latest: Pick<AppState, 'source' | 'branches'> | null }>(() => ({ latest: null }));

function findRecordedTimeline({ source }: SerializedSession): Timeline | undefined {
  return JSON.stringify(recordedRuns().latest?.source) === JSON.stringify(source)
    ? recordedRuns().latest?.branches[0]?.timeline
    : undefined;
}

export function serializeSession(state: AppState, cursor: RunCursor): SerializedSession {
  const { scenario, source, branchId, besideId, firstVisit, guesses, firstGuesses, dismissedStop } = state;
  const view = toStoredView(state.view);

  const branches = state.branches.map(({ timeline, ...branch }) => {
    const actions = serializeActions(timeline.spec);
    const matchesScenario =
      actions.length > 0 &&
      actions.length === scenario.actions?.length &&
      scenario.actions.every((written, index) => isSameAction(written, actions[index]));
    const stored = renameKey(branch, 'stops', 'beats');
    return matchesScenario ? stored : { ...stored, actions };
  });

  const recorded = state.branches[0]?.timeline.spec.recorded?.hashAt(cursor.step);
  if (recorded !== undefined) recordedRuns().latest = state;
  const optional = {
    scriptDraft: state.scriptDraft ?? undefined,
    chosenLine: state.chosenLine ?? undefined,
    ...(state.notes.length > 0 && { notes: state.notes }),
    ...(besideId !== null && { besideId }),
    ...(!isDeepEqual(firstGuesses, guesses) && { firstGuesses }),
    ...(dismissedStop !== null && { told: dismissedStop }),
    ...(recorded !== undefined && { recorded }),
  };
  return { session: 1, scenario, source, view, branches, branchId, cursor, firstVisit, guesses, ...optional };
}

/** Loads the small protocol or the interpreter that a session may need. Await this before `restoreSession`. */
export async function loadSessionDependencies(stored: unknown): Promise<void> {
  const { scenario, branches = [] } = (stored ?? {}) as Partial<SerializedSession>;
  if (scenario !== undefined) await loadProtocol(scenario);
  for (const { setup } of branches) if (setup !== undefined) await loadProtocol(setup.scenario);
}

function restoreBranches(session: SerializedSession): Branch[] | null {
  const branches: Branch[] = [];
  const record = findRecordedTimeline(session);
  if (session.recorded !== undefined && !record) return null;
  for (const { actions = session.scenario.actions, ...branch } of session.branches) {
    const own = branch.id === session.branchId ? session : (branch.setup ?? session);
    const parsed = checkCode(validateScenario({ ...own.scenario, actions }));
    if (!parsed.ok) return null;
    const parent = branches.find(({ id }) => id === branch.parent);
    const spec = shareActions(scenarioToSpec(parsed.value), parent?.timeline.spec.actions ?? []);
    const recorded = record && (branch.parent === null ? record : record.branchWithActionList(0, spec.actions));
    // Switching to a branch with another source object would close the panes.
    const { setup } = branch;
    const shared = setup &&
      isDeepEqual(setup.source, session.source) && { setup: { ...setup, source: session.source } };
    branches.push({ ...renameKey(branch, 'beats', 'stops'), ...shared, timeline: recorded ?? Timeline.of(spec) });
  }
  return branches.length === 0 ? null : branches;
}

/** Rebuilds the state from a stored session, or returns null if it is invalid. Branches are replayed when visited. */
export function restoreSession(stored: unknown): RestoredSession | null {
  if (typeof stored !== 'object' || stored === null || (stored as Partial<SerializedSession>).session !== 1)
    return null;
  const session = stored as SerializedSession;
  const branches = restoreBranches(session);
  if (branches === null) return null;
  const {
    scenario,
    source,
    view: storedView = {},
    branchId,
    cursor,
    firstVisit,
    guesses = {},
    firstGuesses = guesses,
    told: dismissedStop = null,
    besideId = null,
    scriptDraft = null,
    chosenLine = null,
    notes = [],
  } = session;
  const view = storedView.mode === undefined ? storedView : { ...storedView, mode: fromStoredMode(storedView.mode) };

  return {
    scenario,
    source,
    view,
    branches,
    branchId,
    besideId,
    cursor,
    firstVisit,
    guesses,
    firstGuesses,
    dismissedStop,
    scriptDraft,
    chosenLine,
    notes,
  };
}
