import { groupBy } from '#base/arrays.ts';
import { createClient } from '#engine/cluster/client.ts';
import {
  type ClusterAction,
  type ClusterPlacedAction,
  isClientOrder,
  TIMER_NAMES,
  type World,
} from '#engine/cluster/types.ts';
import { createHost, insertHostIntoMatrix } from '#engine/simulation/join.ts';
import { getActionPlan, listTakenActionsUnexpanded } from '#engine/simulation/plan.ts';
import { type Address, CLIENT_ADDRESS_BASE, type NetworkLink } from '#engine/simulation/types.ts';
import { INITIAL_PLAN_PROGRESS } from '#engine/simulation/world.ts';
import { rangeFromJson } from '#scenario/json/units.ts';
import { SCENARIO_DEFAULTS } from '#scenario/schema/published.ts';
import type { TrialStartState } from './trial-start.ts';

/**
 * An experiment asks what happens if things stay as they are. A later fault cannot explain the present, and a later
 * repair would hide its cause, so a steady state keeps only the scripted actions that go on already. None of its actions
 * has been taken, so its list can be edited freely.
 */

export function isClientCommand(action: ClusterAction): boolean {
  return action.do === 'tell' && isClientOrder(action.order);
}

/** Actions of one family do the same thing, perhaps to different hosts. */
export function getActionFamily(action: ClusterAction): string {
  if (action.do !== 'tell') return action.do;
  return isClientOrder(action.order) ? 'submit' : action.order.type;
}

/** Returns the steady state of a moment. Repetitions that are under way continue until `untilUs`. */
export function toSteadyState({ spec, world }: TrialStartState, untilUs: number): TrialStartState {
  const taken = listTakenActionsUnexpanded(getActionPlan(spec.actions), world.actionsDone);
  const upcoming = listUpcomingActions({ spec, world }, untilUs);
  const listEarlier = (later: ClusterAction): ClusterPlacedAction[] =>
    taken.filter(({ action }) => getActionFamily(action) === getActionFamily(later));

  const hasRecurringFault = groupRecurringFaults(upcoming).some((later) => {
    const earlier = listEarlier(later[0].action);
    return later.some(isRepeating) ? earlier.length > 0 : countTriggers(earlier) >= MIN_RECURRENCES - 1;
  });
  const goesOn = (action: ClusterAction): boolean =>
    isClientCommand(action) || (hasRecurringFault && (!isFault(action) || listEarlier(action).length > 0));

  const actions = upcoming.filter(({ action }) => goesOn(action));
  return { spec: { ...spec, actions }, world: { ...world, actionsDone: INITIAL_PLAN_PROGRESS } };
}

type ActionGroup = readonly [ClusterPlacedAction, ...ClusterPlacedAction[]];

/** Actions that undo a fault. They recur with it, and are no fault themselves. */
const REPAIRING: readonly ClusterAction['do'][] = ['restart', 'resume', 'heal', 'healAll', 'release', 'unfreezeTimer'];

/** Whether an action is neither a command nor a repair. */
export function isFault(action: ClusterAction): boolean {
  return !isClientCommand(action) && !REPAIRING.includes(action.do);
}

/** Fewer single actions than this tell a story, and are no pattern. */
const MIN_RECURRENCES = 3;

/** Returns the families of actions, other than commands and repairs, that come again and again. */
export function groupRecurringFaults(actions: readonly ClusterPlacedAction[]): ActionGroup[] {
  const faults = actions.filter(({ action }) => isFault(action));
  return groupBy(faults, ({ action }) => getActionFamily(action)).filter(
    (group) => group.some(isRepeating) || countTriggers(group) >= MIN_RECURRENCES,
  );
}

function isRepeating({ place }: ClusterPlacedAction): boolean {
  return 'atUs' in place && place.repeat !== undefined;
}

function countTriggers(actions: readonly ClusterPlacedAction[]): number {
  return new Set(actions.map(({ place }) => JSON.stringify(place))).size;
}

/** Lists what the plan still has to do until `untilUs`, with triggers that count from this moment. */
function listUpcomingActions({ spec, world }: TrialStartState, untilUs: number): ClusterPlacedAction[] {
  const { byTime, byStep, byEvent } = getActionPlan(spec.actions);
  const { actionsDone: done, nowUs } = world;
  const upcoming: ClusterPlacedAction[] = byStep.slice(done.byStep);

  const continued = new Set<ClusterPlacedAction>();
  for (const { place, action, repeated } of byTime.slice(done.byTime)) {
    if (place.atUs > untilUs) break;
    const repeat = repeated?.place.repeat;
    if (repeated === undefined || repeat === undefined) upcoming.push({ place, action });
    else if (!continued.has(repeated)) {
      continued.add(repeated);
      upcoming.push({ place: { atUs: place.atUs, repeat: { everyUs: repeat.everyUs, untilUs } }, action });
    }
  }
  upcoming.push(
    ...spec.actions.flatMap((placed) => (continued.has(placed) ? [] : resumeIfJustEnded(placed, nowUs, untilUs))),
  );

  for (const [index, { place, action }] of byEvent.entries()) {
    const nth = place.when.nth - (done.matches[index] ?? 0);
    if (done.ready.includes(index)) upcoming.push({ place: { atUs: nowUs }, action });
    else if (done.taken[index] !== true) upcoming.push({ place: { when: { ...place.when, nth } }, action });
  }
  return upcoming;
}

/** A repetition has not visibly ended until its next occurrence fails to come. */
function resumeIfJustEnded(
  { place, action, off }: ClusterPlacedAction,
  nowUs: number,
  untilUs: number,
): ClusterPlacedAction[] {
  if (!('atUs' in place) || place.repeat === undefined || off === true) return [];
  const { everyUs } = place.repeat;
  const lastUs = place.repeat.untilUs - ((place.repeat.untilUs - place.atUs) % everyUs);
  const hasJustEnded = place.atUs < lastUs && lastUs <= nowUs && nowUs < lastUs + everyUs;
  return hasJustEnded ? [{ place: { atUs: lastUs + everyUs, repeat: { everyUs, untilUs } }, action }] : [];
}

/** Edits the actions of a steady state. */
export function withActions(
  { spec, world }: TrialStartState,
  actions: readonly ClusterPlacedAction[],
): TrialStartState {
  return { spec: { ...spec, actions }, world };
}

/** Returns a steady state that begins with these actions. */
export function withImmediateActions(start: TrialStartState, actions: readonly ClusterAction[]): TrialStartState {
  const placed = actions.map((action) => ({ place: { afterStep: start.world.step }, action }));
  return withActions(start, [...start.spec.actions, ...placed]);
}

/** A link with the default latency and no faults. */
export const DEFAULT_LINK: NetworkLink = {
  ...rangeFromJson(SCENARIO_DEFAULTS.latencyMs),
  lossPpm: 0,
  duplicatePpm: 0,
  cut: false,
  scriptedUs: [],
};

/** Adds a client whose links have no faults. It is the last host, so all other hosts keep their table positions. */
export function withExtraClient({ spec, world }: TrialStartState): TrialStartState & { readonly client: Address } {
  const client = CLIENT_ADDRESS_BASE + spec.clients + 1;
  const count = world.hosts.length;
  const perTimer = <T>(value: T): T[] => TIMER_NAMES.map(() => value);
  const wider: World = {
    ...world,
    hosts: [...world.hosts, createHost(client, createClient(client), null, true, perTimer(false))],
    links: insertHostIntoMatrix(world.links, count, count, DEFAULT_LINK),
    sentCounts: insertHostIntoMatrix(world.sentCounts, count, count, 0),
    writeCounts: [...world.writeCounts, 0],
    timerDueUs: [...world.timerDueUs, ...perTimer(Infinity)],
    timerParkedUs: [...world.timerParkedUs, ...perTimer(-1)],
    timerDraws: [...world.timerDraws, ...perTimer(0)],
    timerSetStep: [...world.timerSetStep, ...perTimer(0)],
    timerSetI: [...world.timerSetI, ...perTimer(-1)],
  };
  return { spec: { ...spec, clients: spec.clients + 1 }, world: wider, client };
}
