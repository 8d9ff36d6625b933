import { weakMemoize } from '../../base/memoize.ts';
import { scheduledActionToJson } from '../../run/scenario/action-json.ts';
import { loadLesson } from '../../run/scenario/lessons.ts';
import { parseScenario } from '../../run/scenario/parse.ts';
import type { LinkViewOptions } from '../../run/scenario/scene-link.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import type { Scenario, ScheduledActionJson } from '../../run/scenario/types.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import type { AppState, Branch, GuessesByStop, RestoredSession, RunCursor, ScenarioOrigin } from './types.ts';

/** All that a reload, or going back and forward, must not lose: plain data, kept with the browser's history entry. */
export interface SerializedSession {
  readonly session: 1;
  readonly scenario: Scenario;
  readonly source: ScenarioOrigin;
  readonly view?: LinkViewOptions;
  readonly branches: readonly SessionBranch[];
  readonly branchId: number;
  readonly cursor: RunCursor;
  readonly firstVisit: boolean;
  readonly guesses?: GuessesByStop;
  readonly told?: number;
  /** Of a recorded run: the address that asks for its record. */
  readonly recorded?: string;
}

interface SessionBranch extends Omit<Branch, 'timeline'> {
  /** Left out where they are those of the scenario: the history takes long to copy thousands. */
  readonly actions?: readonly ScheduledActionJson[];
}

const serializeActions = weakMemoize(({ actions }: Timeline['spec']) => actions.map(scheduledActionToJson));

function isSameAction(one: Record<string, unknown>, other: Record<string, unknown> = {}): boolean {
  for (const key in one)
    if (one[key] !== other[key] && JSON.stringify(one[key]) !== JSON.stringify(other[key])) return false;
  for (const key in other) if (!(key in one)) return false;
  return true;
}

/** The scenario of a branch: what a file or a link of it carries. */
export function toScenarioWithActions(scenario: Scenario, timeline: Timeline): Scenario {
  const { actions: _, ...rest } = scenario;
  const actions = serializeActions(timeline.spec);
  return actions.length === 0 ? rest : { ...rest, actions };
}

/** The history cannot hold a recorded run. The last one stays here, for going back and forward. */
let lastRecorded: Pick<AppState, 'source' | 'branches'> | null = null;

function findRecordedTimeline({ source }: SerializedSession): Timeline | undefined {
  return JSON.stringify(lastRecorded?.source) === JSON.stringify(source)
    ? lastRecorded?.branches[0]?.timeline
    : undefined;
}

export function serializeSession(state: AppState, cursor: RunCursor): SerializedSession {
  const { scenario, source, view, branchId, firstVisit, guesses, told } = state;
  const branches = state.branches.map(({ timeline, ...branch }) => {
    const actions = serializeActions(timeline.spec);
    const matchesScenario =
      actions.length > 0 &&
      actions.length === scenario.actions?.length &&
      scenario.actions.every((written, nth) => isSameAction(written, actions[nth]));
    return matchesScenario ? branch : { ...branch, actions };
  });
  const recorded = state.branches[0]?.timeline.spec.recorded?.hashAt(cursor.step);
  if (recorded !== undefined) lastRecorded = state;
  const optional = { ...(told !== null && { told }), ...(recorded !== undefined && { recorded }) };
  return { session: 1, scenario, source, view, branches, branchId, cursor, firstVisit, guesses, ...optional };
}

/** To be waited for before a session is restored that may be one of a lesson. */
export async function loadSessionDependencies(stored: unknown): Promise<void> {
  const { scenario } = (stored ?? {}) as Partial<SerializedSession>;
  if (scenario !== undefined) await loadLesson(scenario);
}

/** The state that a session was made of; null when it is not one (any more). Branches are played again when visited. */
export function restoreSession(stored: unknown): RestoredSession | null {
  if (typeof stored !== 'object' || stored === null || (stored as Partial<SerializedSession>).session !== 1)
    return null;
  const session = stored as SerializedSession;
  const branches: Branch[] = [];
  const record = findRecordedTimeline(session);
  if (session.recorded !== undefined && !record) return null;
  for (const { actions = session.scenario.actions, ...branch } of session.branches) {
    const parsed = parseScenario({ ...session.scenario, actions });
    if (!parsed.ok) return null;
    const spec = scenarioToSpec(parsed.value);
    const recorded = record && (branch.parent === null ? record : record.branchWithActionList(0, spec.actions));
    branches.push({ ...branch, timeline: recorded ?? Timeline.of(spec) });
  }
  const { scenario, source, view = {}, branchId, cursor, firstVisit, guesses = {}, told = null } = session;
  if (branches.length === 0) return null;
  return { scenario, source, view, branches, branchId, cursor, firstVisit, guesses, told };
}
