import { clamp } from '#base/clamp.ts';
import type { Job } from '#base/job.ts';
import type { ClusterPlacedAction } from '#engine/cluster/types.ts';
import { INITIAL_PLAN_PROGRESS } from '#engine/simulation/world.ts';
import { type ExperimentSetup, replayUntil } from './experiment.ts';
import {
  type Factor,
  type Intervention,
  listLeftOutActions,
  listPastActions,
  listSwitchesToTurnOn,
  listUndoings,
} from './factors.ts';
import type { Checkpoint, RunHistory } from './history.ts';
import { RunObservation } from './run-observation.ts';
import {
  DEFAULT_UNIT_US,
  type JudgedCommand,
  judgeCommands,
  LONG_WAIT_US,
  MAX_ORDINARY_DOWNTIME_US,
  withProbeClient,
} from './service.ts';
import { toSteadyState } from './steady-state.ts';
import type { TrialStartState } from './trial-start.ts';
import type { UnservedCommands } from './unserved.ts';

/**
 * An outage that ends by itself leaves too little to undo at the moment of the question. So these experiments start
 * before its onset, and play the actions since then again. Their yardstick is the timing of default Raft.
 */

export interface OnsetEvidence {
  readonly now: TrialStartState;
  readonly history: RunHistory;
  /** The outage is expected to be over by then. */
  readonly untilUs: number;
  /** Whether trials from the moment of the question have shown an outage. */
  readonly isLasting: boolean;
}

/** The least severity with which a trial counts as having the same outage. */
export const MIN_REPRODUCED_SEVERITY = 0.5;

const PROBE_INTERVAL_US = DEFAULT_UNIT_US / 4;

/** Whether a write that is sent to the leader at this moment succeeds soon. */
export function* isServing(start: TrialStartState): Job<boolean> {
  const { commands } = yield* probe(start, start.world.nowUs);
  return commands.every(({ isServed }) => isServed);
}

/** Sets up an experiment on how long the cluster takes no writes. Null if that is an ordinary time. */
export function* setUpDowntimeExperiment(evidence: OnsetEvidence): Job<ExperimentSetup | null> {
  const { now, history, untilUs, isLasting } = evidence;
  let onset: Checkpoint | undefined;
  for (onset of history.checkpoints) if (yield* isServing(resumeAt(onset, evidence))) break;
  if (onset === undefined) return null;

  const { commands } = yield* probe(resumeAt(onset, evidence), untilUs);
  // Probes change the timing, so this outage may end a little earlier than the real one.
  const inside = commands.findLastIndex(
    ({ atUs, isServed }) => !isServed && atUs <= now.world.nowUs + PROBE_INTERVAL_US,
  );
  const first = commands[commands.findLastIndex(({ isServed }, index) => isServed && index < inside) + 1];
  // A cluster that is always slower than default Raft, but keeps to its own timeouts, has no outage.
  const end =
    commands.find(({ isServed }, index) => isServed && index > inside) ?? (isLasting ? commands.at(-1) : undefined);
  if (inside < 0 || first === undefined || end === undefined) return null;

  const downtimeUs = end.atUs - first.atUs;
  if (downtimeUs <= MAX_ORDINARY_DOWNTIME_US) return null;

  return setUpFrom(onset, evidence, function* (start) {
    const trial = yield* probe(start, Math.min(untilUs, end.atUs + downtimeUs / 2));
    const failed = trial.commands.filter(({ atUs, isServed }) => !isServed && atUs >= first.atUs).length;
    // The time of one ordinary election is no trouble.
    const share = (failed * PROBE_INTERVAL_US - DEFAULT_UNIT_US) / (downtimeUs - DEFAULT_UNIT_US);
    return { outageSeverity: trial.isCutShort ? 1 : clamp(share, 0, 1), events: trial.events };
  });
}

/** Sets up an experiment on whether the very commands that were not served succeed. */
export function setUpCommandExperiment(
  evidence: OnsetEvidence,
  { action, sinceUs }: UnservedCommands,
): ExperimentSetup | null {
  const { nowUs } = evidence.now.world;
  const onset = evidence.history.checkpoints.find(({ atUs }) => atUs < Math.max(0, sinceUs - LONG_WAIT_US));
  if (onset === undefined || action.do !== 'tell' || !('operation' in action.order)) return null;
  const isRead = action.order.operation.kind === 'get';
  const isAsked = (command: JudgedCommand): boolean =>
    command.client === action.address && command.isRead === isRead && command.atUs >= sinceUs && command.atUs <= nowUs;
  return setUpFrom(onset, evidence, function* (start) {
    const { commands, events, isCutShort } = yield* playUntil(start, nowUs);
    const asked = commands.filter(isAsked);
    const failed = asked.filter(({ isServed }) => !isServed).length;
    return { outageSeverity: isCutShort || asked.length === 0 ? 1 : failed / asked.length, events };
  });
}

/** What is said of these factors holds for the whole run. Any other one is worded as being in force. */
const WHOLE_RUN_FACTORS: readonly Factor['kind'][] = ['scriptedTimeouts', 'recurring', 'load', 'clientTarget'];

function setUpFrom(latest: Checkpoint, evidence: OnsetEvidence, measure: ExperimentSetup['measure']): ExperimentSetup {
  const { now, history } = evidence;
  const inForce = listUndoings(toSteadyState(now, now.world.nowUs), DEFAULT_UNIT_US).map(({ factor }) =>
    JSON.stringify(factor),
  );
  const isCurrent = ({ factor }: Intervention): boolean =>
    WHOLE_RUN_FACTORS.includes(factor.kind) || inForce.includes(JSON.stringify(factor));

  // A fault that is over is named by the action that began it, so the trials have to start before that action.
  const isBeforePastFaults = ({ atUs, world }: Checkpoint): boolean =>
    atUs <= latest.atUs && listUndoings(withNewPlan({ spec: now.spec, world }, []), DEFAULT_UNIT_US).every(isCurrent);
  const onset = history.checkpoints.find(isBeforePastFaults) ?? latest;

  const steady = resumeAt(onset, evidence);
  const undoings = listUndoings(steady, DEFAULT_UNIT_US).filter(isCurrent);
  const replay: ExperimentSetup['replay'] = (rewrite) =>
    replayUntil(rewrite(now.spec), onset.atUs, (start) => withNewPlan(start, steady.spec.actions));
  return {
    steady,
    onsetUs: Math.max(0, onset.atUs),
    measure,
    undoings: [...listLeftOutActions(steady, now.world.nowUs), ...undoings],
    nudges: [],
    lastResorts: listSwitchesToTurnOn(steady),
    pastActions: listPastActions({ spec: now.spec, world: onset.world }),
    replay: now.spec.script === undefined ? replay : null,
  };
}

/** Returns an earlier state with the actions from then to the question, at their times, and the steady ones after it. */
function resumeAt({ world }: Checkpoint, { now, history, untilUs }: OnsetEvidence): TrialStartState {
  const since = history.actions
    .filter(({ step }) => step > world.step)
    .map(({ atUs, action }) => ({ place: { atUs }, action }));
  const later = toSteadyState(now, untilUs).spec.actions.filter(({ place }) => 'atUs' in place);
  return withNewPlan({ spec: now.spec, world }, [...since, ...later]);
}

function withNewPlan({ spec, world }: TrialStartState, actions: readonly ClusterPlacedAction[]): TrialStartState {
  return { spec: { ...spec, actions }, world: { ...world, actionsDone: INITIAL_PLAN_PROGRESS } };
}

interface PlayedCommands {
  readonly commands: readonly JudgedCommand[];
  readonly events: number;
  readonly isCutShort: boolean;
}

/** Plays on until the commands up to `lastUs` have had their time. */
function* playUntil(start: TrialStartState, lastUs: number): Job<PlayedCommands> {
  const endUs = Math.ceil(lastUs) + LONG_WAIT_US;
  const observation = yield* RunObservation.observe(start, endUs - start.world.nowUs);
  const { events } = observation;
  return { commands: judgeCommands(observation, LONG_WAIT_US), events, isCutShort: observation.endUs < endUs };
}

/** Returns what becomes of probes that are sent from now until `lastUs`. */
function* probe(start: TrialStartState, lastUs: number): Job<PlayedCommands> {
  const place = { atUs: start.world.nowUs, repeat: { everyUs: PROBE_INTERVAL_US, untilUs: lastUs } };
  const { client, ...probed } = withProbeClient(start, (action) => ({ place, action }));
  const played = yield* playUntil(probed, lastUs);
  return { ...played, commands: played.commands.filter((command) => command.client === client) };
}
