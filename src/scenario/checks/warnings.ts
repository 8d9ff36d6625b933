import { getFactFieldOptions } from '#engine/cluster/fact-fields.ts';
import { SWITCHES, type SwitchName } from '#raft/switches.ts';
import { type JsonPath, ProblemCollector, type ScenarioProblem } from '../problem.ts';
import { formatDidYouMean } from '../schema/schema-builders.ts';
import type { Scenario, ScheduledActionJson, TriggerJson } from '../types.ts';
import { findRuleWarnings } from './check-rules.ts';
import { MEMBERSHIP_ACTION_NAMES } from './references.ts';

/**
 * Returns warnings about parts of a scenario that are valid but can never take effect. They do not change the run, so
 * they are not errors, but the author probably expected something else.
 *
 * `--strict` fails on a warning, so a new one breaks files that used to pass. New checks belong in notes.ts, unless the
 * run contradicts what the file says.
 */
export function findScenarioWarnings(scenario: Scenario): readonly ScenarioProblem[] {
  const problems = new ProblemCollector();
  const { actions = [], beats: stops = [] } = scenario;
  const prerequisites = new ActionPrerequisites(scenario);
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
    for (const [position, frame] of stop.figure?.frames.entries() ?? [])
      checkWhen(frame, ['beats', index, 'figure', 'frames', position], scenario, problems);
    for (const member of ['focus', 'answerFocus'] as const) {
      const event = stop[member]?.event;
      if (event !== undefined) checkWhen(event, ['beats', index, member, 'event'], scenario, problems);
    }
  });
  return [...findRuleWarnings(scenario), ...problems.list];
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

/** Returns why every server would refuse this action, or null. */
function findRefusalReason(action: ScheduledActionJson, scenario: Scenario): string | null {
  if (MEMBERSHIP_ACTION_NAMES.includes(action.do) && !isOn(scenario, 'membership')) {
    return 'the servers reject this because raft.membership is off; expected "single" or "joint"';
  }
  if (action.do === 'transfer' && !isOn(scenario, 'leadershipTransfer')) {
    return 'the servers reject this because raft.leadershipTransfer is off';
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
