import { at } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { parseAddress } from '#engine/cluster/names.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterSpec } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { checkCode } from '#scenario/checks/check-code.ts';
import { scheduledActionsFromJson, scheduledActionToJson } from '#scenario/json/action-json.ts';
import type { ScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { clientCount, type Scenario, serverCount } from '#scenario/types.ts';
import { validateScenario } from '#scenario/validate.ts';
import { Timeline } from '../timeline.ts';
import { anchorToTime, isSameStep } from './edit.ts';

/** A run with other settings or rules, and the same actions. */
export interface Variant {
  readonly scenario: Scenario;
  readonly timeline: Timeline;
  /** The actions that the new scenario cannot have, such as one that names a server that it lacks. */
  readonly leftOut: readonly ClusterAction[];
  /** The servers and clients that are gone, and whose settings have been left out. */
  readonly settingsLeftOut?: readonly Address[];
  /** Whether new servers have been put on the largest side of a partition. */
  readonly hasWidenedPartition?: boolean;
}

/** The actions as the user placed them, and the run in which their step numbers have their meaning. */
interface Origin {
  readonly timeline: Timeline;
  readonly actions: readonly ClusterPlacedAction[];
}

/**
 * The origin of each variant. A variant of a variant starts from the same origin, so that changing a setting back
 * restores the actions that were left out or re-anchored. Acting in a variant makes a new spec, which is its own
 * origin.
 */
const origins = new WeakMap<ClusterSpec, Origin>();

/** An action placed by a step that is further ahead than this keeps its step number. */
const MAX_LOOKAHEAD_STEPS = 20_000;

/**
 * Returns the run that `change` makes of a scenario. `change` gets the scenario with the run's actions, and may add and
 * remove some. Actions keep their time. The stops and the description are dropped, because they tell of the old run.
 */
export function createVariant(
  scenario: Scenario,
  timeline: Timeline,
  change: (scenario: Scenario) => Scenario,
): Result<Variant, readonly ScenarioProblem[]> {
  const own = new Map(timeline.spec.actions.map((placed) => [scheduledActionToJson(placed), placed.action]));
  const { actions: written = [], ...changed } = change({ ...scenario, actions: [...own.keys()] });
  const kept = new Set(written);
  const removed = new Set([...own].filter(([json]) => !kept.has(json)).map(([, action]) => action));
  const added = written.filter((json) => !own.has(json));
  const { settings, settingsLeftOut } = withoutSettingsOfMissingHosts(withoutNarration(changed, scenario));
  const checked = checkCode(validateScenario({ ...settings, actions: added }));
  if (!checked.ok) return checked;

  const origin = origins.get(timeline.spec) ?? { timeline, actions: timeline.spec.actions };
  const wanted = [
    ...added.flatMap(scheduledActionsFromJson),
    ...origin.actions.filter(({ action }) => !removed.has(action)),
  ];
  const widened = wanted.map((placed) => widenPartition(placed, serverCount(settings)));
  const adapted = narrowPartitions(settings, widened);
  const fitting = selectFittingActions(settings, adapted);
  if (!fitting.ok) return fitting;
  const spec = { ...scenarioToSpec(checked.value), actions: fitting.value };
  const actions = keepTimes(origin.timeline, spec);
  const variant = Timeline.of({ ...spec, actions });
  origins.set(variant.spec, { timeline: origin.timeline, actions: wanted });
  const fits = new Set(fitting.value);
  const { actions: _, ...parsed } = checked.value;
  return ok({
    scenario: actions.length === 0 ? parsed : { ...parsed, actions: actions.map(scheduledActionToJson) },
    timeline: variant,
    // A steering command may well do without a server. If it does not, it lapses as a whole.
    leftOut: wanted
      .filter((placed, index) => !fits.has(at(adapted, index)) && placed.partOf === undefined)
      .map(({ action }) => action),
    settingsLeftOut,
    hasWidenedPartition: widened.some((placed, index) => placed !== wanted[index] && fits.has(at(adapted, index))),
  });
}

/**
 * Removes a scenario's stops and description. The title goes too if it heads a narration or if the rules change, since
 * it often names a broken rule.
 */
function withoutNarration({ beats: stops, about: _, title, ...rest }: Scenario, before: Scenario): Scenario {
  const rulesOf = ({ broken = [], rules = {}, code }: Scenario): string => JSON.stringify([broken, rules, code]);
  const isOutdated = title === before.title && (stops !== undefined || rulesOf(rest) !== rulesOf(before));
  return title === undefined || isOutdated ? rest : { title, ...rest };
}

/** Leaves out the timeouts, disks, clocks, links and starting messages of the hosts that the scenario lacks. */
function withoutSettingsOfMissingHosts(scenario: Scenario): { settings: Scenario; settingsLeftOut: Address[] } {
  const missing = new Set<Address>();
  const exists = (name: string): boolean => {
    const count = name.startsWith('C') ? clientCount(scenario) : serverCount(scenario);
    const address = parseAddress(name);
    if (address === null || Number(name.slice(1)) <= count) return true;
    missing.add(address);
    return false;
  };
  const hasBothEnds = ({ from, to }: { readonly from: string; readonly to: string }): boolean =>
    exists(from) && exists(to);
  const filterByHost = <T>(byHost: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(byHost).filter(([name]) => exists(name)));

  const { timers, disks, clocks, network, messages } = scenario;
  const settings: Scenario = {
    ...scenario,
    ...(timers?.scriptMs && { timers: { ...timers, scriptMs: filterByHost(timers.scriptMs) } }),
    ...(disks?.servers && { disks: { ...disks, servers: filterByHost(disks.servers) } }),
    ...(clocks && { clocks: filterByHost(clocks) }),
    ...(network?.links && { network: { ...network, links: network.links.filter(hasBothEnds) } }),
    ...(messages && { messages: messages.filter(hasBothEnds) }),
  };
  return { settings, settingsLeftOut: [...missing].sort((a, b) => a - b) };
}

/** Adds a larger cluster's new servers to the largest side of a partition, so that a majority stays one. */
function widenPartition(placed: ClusterPlacedAction, count: number): ClusterPlacedAction {
  const { action } = placed;
  if (action.do !== 'partition') return placed;

  const named = action.groups.flat();
  const newServers = Array.from({ length: count }, (_, index) => index + 1).filter((id) => !named.includes(id));
  if (newServers.length === 0) return placed;

  const largest = action.groups.toSorted((a, b) => a.length - b.length).at(-1);
  const groups = action.groups.map((group) => (group === largest ? [...group, ...newServers] : group));
  return { ...placed, action: { ...action, groups } };
}

/** Restricts each partition to the servers that remain in a smaller cluster, if it still separates any. */
function narrowPartitions(settings: Scenario, actions: readonly ClusterPlacedAction[]): ClusterPlacedAction[] {
  // Servers join in the order of their numbers, so none can join after a gap.
  const joining = new Set(actions.flatMap(({ action }) => (action.do === 'join' ? action.server : [])));
  let lastServer = serverCount(settings);
  while (joining.has(lastServer + 1)) lastServer++;
  const remains = (server: number): boolean => server <= lastServer;

  return actions.map((placed) => {
    const { action } = placed;
    if (action.do !== 'partition' || action.groups.flat().every(remains)) return placed;

    const groups = action.groups.map((group) => group.filter(remains)).filter((group) => group.length > 0);
    return groups.length > 1 ? { ...placed, action: { ...action, groups } } : placed;
  });
}

/**
 * Leaves out the actions that are invalid under the settings. Validation reports a limited number of problems, and
 * leaving out a `join` causes more, so this repeats.
 */
function selectFittingActions(
  settings: Scenario,
  actions: readonly ClusterPlacedAction[],
): Result<readonly ClusterPlacedAction[], readonly ScenarioProblem[]> {
  for (let fitting = actions; ;) {
    const parsed = checkCode(validateScenario({ ...settings, actions: fitting.map(scheduledActionToJson) }));
    if (parsed.ok) return ok(fitting);
    const refused = new Set(parsed.error.map(({ path }) => Number(/^actions\[(\d+)\]/.exec(path)?.[1])));
    if (refused.has(Number.NaN)) return fail(parsed.error);
    fitting = fitting.filter((_, index) => !refused.has(index));
  }
}

/**
 * Places the actions in a changed run so that they keep their times. An action placed by step stays so while both runs
 * take the same steps, which keeps its time exactly. After that, the step number means another moment, and the action
 * is anchored to its original time.
 */
function keepTimes(original: Timeline, spec: ClusterSpec): readonly ClusterPlacedAction[] {
  const stepOf = ({ place }: ClusterPlacedAction): number => ('afterStep' in place ? place.afterStep : -1);
  const byStep = spec.actions.filter((placed) => stepOf(placed) >= 0).sort((a, b) => stepOf(a) - stepOf(b));
  const last = byStep.at(-1);
  if (last === undefined) return spec.actions;
  original.extendTo({ steps: stepOf(last) + 1, maxSteps: MAX_LOOKAHEAD_STEPS });
  const probe = Timeline.of(spec);
  const end = Math.min(stepOf(last), original.steps);
  let shared = 0;
  while (shared < end && probe.extendTo({ maxSteps: 1 }) === 1 && isSameStep(original, probe, shared + 1)) shared++;
  // Actions at the same time run in list order, so the list must have them in the order of their steps.
  let next = 0;
  return spec.actions.map((placed) =>
    stepOf(placed) < 0 ? placed : anchorToTime(original, byStep[next++] ?? placed, shared),
  );
}
