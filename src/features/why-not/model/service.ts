import type { Job } from '#base/job.ts';
import {
  type ClusterAction,
  type ClusterPlacedAction,
  type FinishedOperation,
  isClientOrder,
  type World,
} from '#engine/cluster/types.ts';
import { getActionPlan } from '#engine/simulation/plan.ts';
import { type Address, LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import { rangeFromJson } from '#scenario/json/units.ts';
import { SCENARIO_DEFAULTS } from '#scenario/schema/published.ts';
import { type ObservedCommand, RunObservation } from './run-observation.ts';
import { withActions, withExtraClient } from './steady-state.ts';
import type { TrialStartState } from './trial-start.ts';

/** A cluster is as healthy as its answers to clients. The periods here are in units of about one election timeout. */

/** Commands of the first units do not count, so that an ordinary election is no outage. */
const GRACE_UNITS = 3;
/** Commands count until here. */
export const WATCHED_UNITS = 20;
/** A command fails unless it succeeds this soon. */
const PATIENCE_UNITS = 5;
export const TRIAL_UNITS = WATCHED_UNITS + PATIENCE_UNITS;

/** The unit under the default settings. */
export const DEFAULT_UNIT_US = rangeFromJson(SCENARIO_DEFAULTS.electionTimeoutMs).highUs;
/**
 * The longest time without a leader that is ordinary. Default Raft gets over the loss of a leader in this time, even
 * with a split vote.
 */
export const MAX_ORDINARY_DOWNTIME_US = 2 * DEFAULT_UNIT_US;
/** The wait from which a command counts as slow. Default Raft answers sooner, even across an election. */
export const LONG_WAIT_US = GRACE_UNITS * DEFAULT_UNIT_US;

/** The interval between probes. It is no round number, so that the probes do not keep step with a periodic fault. */
export const PROBE_INTERVAL_UNITS = 0.37;
/** With fewer writes than this, a scenario's own commands say too little. */
const MIN_COMMANDS = 5;

/** What clients get in a trial run. */
export interface ServiceReport {
  readonly sent: number;
  readonly failed: number;
  /** How often a leader lost its role without an action. */
  readonly depositions: number;
  /** From 0 to 1: the share of failures for the client that is served worst, plus a penalty for each deposition. */
  readonly outageSeverity: number;
  /** Whether the trial hit its step limit before any command could be judged. */
  readonly isCutShort: boolean;
  readonly observation: RunObservation;
}

/**
 * What each deposition adds to the severity. Three in one trial are an outage, even if retries hide them from the
 * clients.
 */
const SEVERITY_PER_DEPOSITION = 0.05;
export const MIN_OUTAGE_SEVERITY = 0.15;

/** Plays a steady state and reports what its clients get. Without enough writes, an extra client sends probes. */
export function* measureService(steady: TrialStartState, unitUs: number, mayProbe = true): Job<ServiceReport> {
  const { nowUs } = steady.world;
  const observation = yield* RunObservation.observe(
    mayProbe ? withProbes(steady, unitUs) : steady,
    TRIAL_UNITS * unitUs,
  );

  const patienceUs = PATIENCE_UNITS * unitUs;
  // A trial that hits its step limit ends early, and only the commands that had their time by then can be judged.
  const lastUs = Math.min(nowUs + WATCHED_UNITS * unitUs, observation.endUs - patienceUs);
  const judged = judgeCommands(observation, patienceUs).filter(
    ({ atUs }) => atUs >= nowUs + GRACE_UNITS * unitUs && atUs <= lastUs,
  );
  const failures = judged.filter(({ isServed }) => !isServed);
  const depositions = observation.tenures.filter(
    ({ end }) => end?.isByAction === false && end.leftAtIndex === null,
  ).length;

  return {
    sent: judged.length,
    failed: failures.length,
    depositions,
    outageSeverity: Math.min(1, getWorstFailureShare(judged, failures) + SEVERITY_PER_DEPOSITION * depositions),
    isCutShort: lastUs < nowUs + (GRACE_UNITS + 1) * unitUs,
    observation,
  };
}

export interface JudgedCommand extends ObservedCommand {
  readonly isServed: boolean;
}

/** Marks each command as served if it succeeds within `patienceUs`. */
export function judgeCommands({ world, start, commands }: RunObservation, patienceUs: number): JudgedCommand[] {
  const endings = indexEndings(world, start.world.nowUs);
  return commands.map((command) => {
    const ending = endings.get(`${command.client} ${command.request}`);
    return { ...command, isServed: ending?.outcome === 'ok' && ending.finishedAtUs <= command.atUs + patienceUs };
  });
}

/** Reads and writes of each client count separately, so that served ones do not hide starving ones. */
function getWorstFailureShare(all: readonly ObservedCommand[], failures: readonly ObservedCommand[]): number {
  const count = (commands: readonly ObservedCommand[]): Map<string, number> => {
    const counts = new Map<string, number>();
    for (const { client, isRead } of commands)
      counts.set(`${client} ${isRead}`, (counts.get(`${client} ${isRead}`) ?? 0) + 1);
    return counts;
  };
  const sent = count(all);
  return Math.max(
    0,
    ...[...count(failures)].map(([key, failed]) => failed / Math.max(MIN_COMMANDS, sent.get(key) ?? 0)),
  );
}

function indexEndings({ hosts }: World, sinceUs: number): Map<string, FinishedOperation> {
  const endings = new Map<string, FinishedOperation>();
  for (const { address, ending } of listEndingsSince(hosts, sinceUs))
    endings.set(`${address} ${ending.request}`, ending);
  return endings;
}

/** Lists the requests that have ended since a time, the newest of each client first. */
export function listEndingsSince(
  hosts: World['hosts'],
  sinceUs: number,
): { readonly address: Address; readonly ending: FinishedOperation }[] {
  const endings: { address: Address; ending: FinishedOperation }[] = [];
  for (const { address, state } of hosts) {
    if (state.kind !== 'client') continue;
    for (let index = state.finished.length - 1; index >= 0; index--) {
      const ending = state.finished.get(index);
      if (ending === undefined || ending.finishedAtUs < sinceUs) break;
      endings.push({ address, ending });
    }
  }
  return endings;
}

export function isWrite(action: ClusterAction): boolean {
  return action.do === 'tell' && isClientOrder(action.order) && action.order.operation.kind !== 'get';
}

/** Whether a trial judges enough of these commands. */
export function hasEnoughCommands(
  { spec, world: { nowUs } }: TrialStartState,
  unitUs: number,
  matches: (action: ClusterAction) => boolean,
): boolean {
  const judged = getActionPlan(spec.actions).byTime.filter(
    ({ place: { atUs }, action }) =>
      atUs >= nowUs + GRACE_UNITS * unitUs && atUs <= nowUs + WATCHED_UNITS * unitUs && matches(action),
  );
  return judged.length >= MIN_COMMANDS;
}

export function withProbes(steady: TrialStartState, unitUs: number): TrialStartState {
  if (hasEnoughCommands(steady, unitUs, isWrite)) return steady;
  return withProbeClient(steady, (action) => repeatAsProbe(action, steady.world.nowUs, unitUs));
}

/** Adds a client that sends a write to the leader whenever `schedule` says. */
export function withProbeClient(
  steady: TrialStartState,
  schedule: (action: ClusterAction) => ClusterPlacedAction,
): TrialStartState & { readonly client: Address } {
  const { client, ...wider } = withExtraClient(steady);
  const order = { operation: { kind: 'set', key: 'probe', value: 1 }, server: LEADER_PLACEHOLDER } as const;
  return { ...withActions(wider, [...steady.spec.actions, schedule({ do: 'tell', address: client, order })]), client };
}

/** Repeats a command at the rate of probes until the end of a trial. */
export function repeatAsProbe(
  action: ClusterPlacedAction['action'],
  nowUs: number,
  unitUs: number,
): ClusterPlacedAction {
  const everyUs = Math.round(PROBE_INTERVAL_UNITS * unitUs);
  return { place: { atUs: nowUs + everyUs, repeat: { everyUs, untilUs: nowUs + TRIAL_UNITS * unitUs } }, action };
}
