import type { SwitchName } from '#raft/switches.ts';
import { ProblemCollector, type ScenarioProblem } from '../problem.ts';
import { parseQuestionParts } from '../question.ts';
import { finalServerCount, getStops, isSmallProtocol, type Scenario } from '../types.ts';
import { findOutOfRangeNumbers } from './protocol-numbers.ts';
import { isOn } from './warnings.ts';

/** Returns notes about members of a scenario that have no effect or make no sense. Unlike warnings, notes do not fail `--strict`. */
export function findScenarioNotes(scenario: Scenario): readonly ScenarioProblem[] {
  const problems = new ProblemCollector();
  checkProtocolMembers(scenario, problems);
  for (const { path, message } of findOutOfRangeNumbers(scenario)) problems.add(path, message);
  checkDependentSwitches(scenario, problems);
  checkActions(scenario, problems);
  checkQuestions(scenario, problems);
  return problems.list;
}

const ONLY_FOR_RAFT = 'this is not used, because the servers run a lesson protocol instead of Raft';

function checkProtocolMembers(scenario: Scenario, problems: ProblemCollector): void {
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
  const { actions = [] } = scenario;
  if (isSmallProtocol(scenario)) return;
  for (const [name, feature] of FEATURE_BY_SWITCH) {
    const isSetLater = actions.some((action) => action.do === 'setSwitches' && feature in action);
    if (isOn(scenario, name) && !isOn(scenario, feature) && !isSetLater)
      problems.add(['raft', name], `this is not used, because raft.${feature} is off`);
  }
}

const EMPTY_SET_LINK = 'this changes nothing; expected "latencyMs", "lossPercent", "duplicatePercent" or "scriptMs"';

function checkActions(scenario: Scenario, problems: ProblemCollector): void {
  const { actions = [] } = scenario;
  for (const [index, action] of actions.entries()) {
    if (action.off === true) continue;

    const needsRaft = action.do === 'edit' || action.do === 'setSwitches';
    if (needsRaft && isSmallProtocol(scenario)) problems.add(['actions', index], ONLY_FOR_RAFT);

    if (action.do === 'setLink') {
      const settings = [action.latencyMs, action.lossPercent, action.duplicatePercent, action.scriptMs];
      if (settings.every((setting) => setting === undefined)) problems.add(['actions', index], EMPTY_SET_LINK);
    }
  }
}

const EVENT_IN_QUESTION =
  '"event" is always none here, because a question is about a state; count events with times(…) or timesInAll(…)';
const COUNTED_VIOLATIONS =
  '"broken" is always false within times(…) and timesInAll(…); use it by itself, which asks whether a rule has been violated so far';

function checkQuestions(scenario: Scenario, problems: ProblemCollector): void {
  const servers = finalServerCount(scenario);
  for (const [index, stop] of getStops(scenario).entries()) {
    for (const { path, parsed } of parseQuestionParts(stop, servers) ?? []) {
      if ('problem' in parsed) continue;
      if (parsed.query.usesEvents) problems.add(['beats', index, ...path], EVENT_IN_QUESTION);
      if (parsed.query.countsViolations) problems.add(['beats', index, ...path], COUNTED_VIOLATIONS);
    }
  }
}
