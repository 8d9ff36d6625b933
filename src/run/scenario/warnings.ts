import { SWITCHES, type SwitchName } from '../../raft/switches.ts';
import { findRuleWarnings } from './check-rules.ts';
import { getFactFieldOptions } from './facts.ts';
import { type JsonPath, ProblemCollector, type ScenarioProblem } from './problem.ts';
import { MEMBERSHIP_ACTION_NAMES } from './references.ts';
import { formatDidYouMean } from './schema-builders.ts';
import type { Scenario, ScheduledActionJson, TriggerJson } from './types.ts';

/**
 * Returns warnings about parts of a scenario that are valid but can never take effect. They do not change the run, so
 * they are not errors, but the author probably expected something else.
 */
export function findScenarioWarnings(scenario: Scenario): readonly ScenarioProblem[] {
  const problems = new ProblemCollector();
  const { actions = [], beats: stops = [] } = scenario;
  const prerequisites = new ActionPrerequisites(scenario);
  checkLessonMembers(scenario, problems);
  checkDependentSwitches(scenario, problems);
  actions.forEach((action, index) => {
    const path = ['actions', index];
    checkWhen(action, path, scenario, problems);
    const reason =
      action.off === true ? null : (findRefusalReason(action, scenario) ?? prerequisites.describeMissing(action));
    if (reason !== null) problems.add(path, reason);
  });
  stops.forEach((stop, index) => {
    checkWhen(stop, ['beats', index], scenario, problems);
    if (stop.reveal !== undefined) checkWhen(stop.reveal, ['beats', index, 'reveal'], scenario, problems);
  });
  return [...findRuleWarnings(scenario), ...problems.list];
}

const ONLY_FOR_RAFT = 'this is not used, because the servers run a small protocol instead of Raft';

function checkLessonMembers(scenario: Scenario, problems: ProblemCollector): void {
  const { lesson, servers, timers } = scenario;
  if (lesson === undefined) return;
  for (const name of ['configuration', 'raft', 'broken', 'messages'] as const)
    if (Object.keys(scenario[name] ?? {}).length > 0) problems.add([name], ONLY_FOR_RAFT);
  if (Object.keys(timers?.scriptMs ?? {}).length > 0) problems.add(['timers', 'scriptMs'], ONLY_FOR_RAFT);
  if (typeof servers === 'number') return;
  for (const [index, { state = {}, raft = {} }] of servers.entries()) {
    const isAboutRaft = Object.keys({ ...state, ...raft }).some((name) => name !== 'down');
    if (isAboutRaft)
      problems.add(['servers', index], `only "id", "label" and "down" count; otherwise ${ONLY_FOR_RAFT}`);
  }
}

/** The numeric switches that only tune a feature, with the switch that turns it on. */
const FEATURE_BY_SWITCH = [
  ['maxInFlight', 'pipelining'],
  ['catchUpRounds', 'membership'],
  ['snapshotFactor', 'snapshotEntries'],
  ['sessionLimit', 'sessions'],
  ['sessionTimeoutMs', 'sessions'],
] as const satisfies readonly (readonly [SwitchName, SwitchName])[];

function checkDependentSwitches(scenario: Scenario, problems: ProblemCollector): void {
  const { lesson, actions = [] } = scenario;
  if (lesson !== undefined) return;
  for (const [name, feature] of FEATURE_BY_SWITCH) {
    const isSetLater = actions.some((action) => action.do === 'setSwitches' && feature in action);
    if (isOn(scenario, name) && !isOn(scenario, feature) && !isSetLater)
      problems.add(['raft', name], `this is not used, because raft.${feature} is off`);
  }
}

/** The events that can only occur if a particular switch is on. */
const REQUIRED_SWITCH_BY_EVENT: { readonly [type: string]: SwitchName } = {
  PreVoteDecided: 'preVote',
  PreVoteCounted: 'preVote',
  CandidateIgnored: 'stickiness',
  VoteWithheld: 'catchUpBeforeVote',
  LogRegained: 'catchUpBeforeVote',
  FollowerLostLog: 'catchUpBeforeVote',
  TransferStarted: 'leadershipTransfer',
  TransferDone: 'leadershipTransfer',
  TransferAborted: 'leadershipTransfer',
  CatchUpStarted: 'catchUpRounds',
  CatchUpRoundEnded: 'catchUpRounds',
  SessionOpened: 'sessions',
  SessionGranted: 'sessions',
  SessionExpired: 'sessions',
};

function checkWhen({ when }: TriggerJson, path: JsonPath, scenario: Scenario, problems: ProblemCollector): void {
  if (when === undefined) return;
  const needed = REQUIRED_SWITCH_BY_EVENT[when.type];
  if (needed !== undefined && !isOn(scenario, needed)) {
    problems.add([...path, 'when', 'type'], `this event never happens, because raft.${needed} is off`);
  }
  for (const [field, value] of Object.entries(when)) {
    const options = getFactFieldOptions(when.type, field);
    if (typeof value !== 'string' || options.length === 0 || options.includes(value)) continue;
    const expected = options.map((option) => JSON.stringify(option)).join(', ');
    const message = `this is never ${JSON.stringify(value)}; it can be ${expected}${formatDidYouMean(value, options)}`;
    problems.add([...path, 'when', field], message);
  }
}

/** Returns whether the cluster or one of its servers starts with this switch changed from its default. */
export function isOn({ raft = {}, servers }: Scenario, name: SwitchName): boolean {
  const isSet = (own: object = {}): boolean => {
    const value = (own as { readonly [name: string]: unknown })[name];
    return value !== undefined && value !== SWITCHES[name].absent;
  };
  return isSet(raft) || (typeof servers !== 'number' && servers.some((server) => isSet(server.raft)));
}

/** Returns why the action is refused or changes nothing in any run, or null. */
function findRefusalReason(action: ScheduledActionJson, scenario: Scenario): string | null {
  if (scenario.lesson !== undefined && (action.do === 'edit' || action.do === 'setSwitches')) return ONLY_FOR_RAFT;
  if (
    action.do === 'setLink' &&
    (action.latencyMs ?? action.lossPercent ?? action.duplicatePercent ?? action.scriptMs) === undefined
  ) {
    return 'this changes nothing; expected "latencyMs", "lossPercent", "duplicatePercent" or "scriptMs"';
  }
  if (MEMBERSHIP_ACTION_NAMES.includes(action.do) && !isOn(scenario, 'membership')) {
    return 'the servers refuse this, because raft.membership is off; expected "single" or "joint"';
  }
  if (action.do === 'transfer' && !isOn(scenario, 'leadershipTransfer')) {
    return 'the servers refuse this, because raft.leadershipTransfer is off';
  }
  return null;
}

/** For each action that undoes another, the actions of which one must happen first for it to have an effect. */
const PREREQUISITE_ACTIONS: { readonly [undoing: string]: readonly string[] } = {
  restart: ['crash', 'wipe'],
  resume: ['pause'],
  unfreezeTimer: ['freezeTimer'],
};

/** Checks whether an action's prerequisite is met by another action or by the initial state. */
class ActionPrerequisites {
  private readonly all: ReadonlySet<string>;
  private readonly scenario: Scenario;

  constructor(scenario: Scenario) {
    this.scenario = scenario;
    this.all = new Set(
      (scenario.actions ?? []).flatMap((action) => ('server' in action ? [`${action.do} ${action.server}`] : [])),
    );
  }

  describeMissing(action: ScheduledActionJson): string | null {
    const before = PREREQUISITE_ACTIONS[action.do];
    if (before === undefined || !('server' in action)) return null;
    const { server } = action;
    const isDone = (what: string): boolean => this.all.has(`${what} ${server}`) || this.all.has(`${what} leader`);
    if (server === 'leader' || before.some(isDone) || this.holdsInitially(action.do, server)) return null;
    return `this does nothing, because no action does "${before[0]}" to ${server}`;
  }

  private holdsInitially(undoing: string, server: string): boolean {
    const { servers, timers } = this.scenario;
    if (undoing === 'unfreezeTimer') return timers?.frozen === true;
    return typeof servers !== 'number' && servers.some(({ id, state }) => id === server && state?.down === true);
  }
}
