import { checkCode } from '#scenario/checks/check-code.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { ScheduledActionJson } from '#scenario/types.ts';
import { validateScenario } from '#scenario/validate.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { shareActions } from '#timeline/editing/lapsed-actions.ts';
import { Timeline } from '#timeline/timeline.ts';
import { serializeActions } from './branches/scenario-actions.ts';
import { type StoredQueries, serializeQueries } from './breakpoints/debug-queries.ts';
import { loadQueryParser, queryParser } from './breakpoints/load-query-parser.ts';
import { pickFields } from './fields.ts';
import { EMPTY_PLACE, PLACE_FIELDS } from './place.ts';
import { appStore } from './store.ts';
import type { Branch, Place, WayBack } from './types.ts';

/** A place as plain data, for the history and for the other window of a presentation. */

/** The fields that hold timelines or functions. All others are stored as they are. */
type LiveField = 'branches' | 'wayBack' | 'linkedQueries';

/**
 * A place in the form in which the history stores it. A field that is missing has its initial value, so a new field
 * needs no migration.
 */
export interface StoredPlace extends Partial<Omit<Place, LiveField | 'linkOptions'>> {
  /** `linkOptions`, under the name that stored entries have. */
  readonly view?: Place['linkOptions'];
  readonly scenario: Place['scenario'];
  readonly branches: readonly StoredBranch[];
  readonly wayBack?: StoredWayBack | undefined;
  readonly linkedQueries?: StoredQueries | undefined;
  /** For a recorded run: the URL hash that prompts for its recording. */
  readonly recorded?: string | undefined;
}

export interface StoredBranch extends Omit<Branch, 'timeline'> {
  /** Omitted if equal to the scenario's actions, because the history is slow to clone thousands of them. */
  readonly actions?: readonly ScheduledActionJson[];
}

export interface StoredWayBack extends Omit<WayBack, 'place'> {
  readonly place: StoredPlace;
}

function isSameAction(a: Record<string, unknown>, b: Record<string, unknown> = {}): boolean {
  for (const key in a) if (a[key] !== b[key] && JSON.stringify(a[key]) !== JSON.stringify(b[key])) return false;
  for (const key in b) if (!(key in a)) return false;
  return true;
}

/** A recorded run cannot be stored in the history, so the latest one is kept here for back and forward. */
const recordedRuns = pageState<{ latest: Place | null }>(() => ({ latest: null }));

function findRecordedTimeline({ source }: StoredPlace): Timeline | undefined {
  const { latest } = recordedRuns();
  return JSON.stringify(latest?.source) === JSON.stringify(source) ? latest?.branches[0]?.timeline : undefined;
}

function serializeBranches({ scenario, branches }: Place): StoredBranch[] {
  return branches.map(({ timeline, ...branch }) => {
    const actions = serializeActions(timeline.spec);
    const matchesScenario =
      actions.length > 0 &&
      actions.length === scenario.actions?.length &&
      scenario.actions.every((written, index) => isSameAction(written, actions[index]));
    return matchesScenario ? branch : { ...branch, actions };
  });
}

export function serializePlace(place: Place): StoredPlace {
  const { linkOptions, ...fields } = place;
  const { branches, cursor, wayBack, linkedQueries } = fields;
  const recorded = branches[0]?.timeline.spec.recorded?.hashAt(cursor.step);
  if (recorded !== undefined) recordedRuns().latest = place;

  const hasQueries = linkedQueries.breakpoints.length + linkedQueries.watches.length > 0;
  return {
    ...fields,
    view: linkOptions,
    branches: serializeBranches(place),
    wayBack: wayBack === null ? undefined : { ...wayBack, place: serializePlace(wayBack.place) },
    linkedQueries: hasQueries ? serializeQueries(linkedQueries) : undefined,
    recorded,
  };
}

/** Loads the small protocols, the interpreter and the parser that a place needs. Await this before `restorePlace`. */
export async function loadPlaceDependencies({
  scenario,
  branches,
  wayBack,
  linkedQueries,
}: StoredPlace): Promise<void> {
  await loadProtocol(scenario);
  for (const { setup } of branches) if (setup !== undefined) await loadProtocol(setup.scenario);
  if (linkedQueries !== undefined) await loadQueryParser();
  if (wayBack !== undefined) await loadPlaceDependencies(wayBack.place);
}

function restoreBranches(stored: StoredPlace): Branch[] | null {
  const branches: Branch[] = [];
  const record = findRecordedTimeline(stored);
  if (stored.recorded !== undefined && !record) return null;

  for (const { actions = stored.scenario.actions, ...branch } of stored.branches) {
    const own = branch.id === stored.branchId ? stored : (branch.setup ?? stored);
    const parsed = checkCode(validateScenario({ ...own.scenario, actions }));
    if (!parsed.ok) return null;

    const parent = branches.find(({ id }) => id === branch.parent);
    const spec = shareActions(scenarioToSpec(parsed.value), parent?.timeline.spec.actions ?? []);
    const recorded = record && (branch.parent === null ? record : record.branchWithActionList(0, spec.actions));
    branches.push({ ...branch, timeline: recorded ?? Timeline.of(spec) });
  }
  return branches.length === 0 ? null : branches;
}

function restoreWayBack(stored: StoredWayBack | undefined): WayBack | null {
  const place = stored === undefined ? null : restorePlace(stored.place);
  return stored === undefined || place === null ? null : { ...stored, place };
}

function withLiveFields(stored: StoredPlace, { branches, wayBack, linkedQueries }: Pick<Place, LiveField>): Place {
  const linkOptions = stored.view ?? {};
  return pickFields({ ...EMPTY_PLACE, ...stored, linkOptions, branches, wayBack, linkedQueries }, PLACE_FIELDS);
}

/** Returns null if the run is invalid, or if its recording is gone. Branches are replayed when they are visited. */
export function restorePlace(stored: StoredPlace): Place | null {
  const branches = restoreBranches(stored);
  if (branches === null) return null;

  const place = withLiveFields(stored, { ...EMPTY_PLACE, branches, wayBack: restoreWayBack(stored.wayBack) });
  if (stored.linkedQueries === undefined) return place;

  const { queries } = queryParser.get().parseQueries(stored.linkedQueries, { ...appStore.getState(), ...place });
  return { ...place, linkedQueries: queries };
}

function getRunKey({ runId, scenario, source, branches, branchId, wayBack }: StoredPlace): string {
  const runs = branches.map(({ id, name, actions }) => [id, name, actions]);
  return JSON.stringify([runId, scenario, source, runs, branchId, wayBack?.reason]);
}

/** Like `restorePlace`, but keeps the simulated timelines of `open`. Returns null unless both have the same runs. */
export function restorePlaceInRun(stored: StoredPlace, open: Place): Place | null {
  if (getRunKey(stored) !== getRunKey(serializePlace(open))) return null;
  return { ...withLiveFields(stored, open), scenario: open.scenario, source: open.source };
}
