import { msToUs } from '#base/time.ts';
import { parseAddress, parseMessageRef } from '#engine/cluster/names.ts';
import { pickFlags } from '#raft/switches.ts';
import { editsFromJson } from '../json/action-json.ts';
import type { JsonPath, ProblemCollector } from '../problem.ts';
import { scenarioSchema } from '../schema/schema.ts';
import { visitHostReferences } from '../schema/schema-walk.ts';
import type { EmphasisJson, FigureJson } from '../types.ts';
import {
  clientCount,
  finalServerCount,
  isClaimChoice,
  isSmallProtocol,
  type LinkJson,
  type Scenario,
  type ScheduledActionJson,
  type StopJson,
  serverCount,
  type TriggerJson,
} from '../types.ts';
import { checkInitialMessage, checkInitialServers } from './check-initial-state.ts';
import { checkCustomRules } from './check-rules.ts';
import { checkPredicate } from './predicate-check.ts';
import { findOutOfRangeNumbers } from './protocol-numbers.ts';

/**
 * Checks that everything a scenario refers to exists and that its parts are consistent. Its shape must already be
 * valid.
 */
export function checkReferences(scenario: Scenario, problems: ProblemCollector): void {
  const known = new KnownNames(scenario, problems);
  checkInitialServers(scenario, known.voters, problems);
  visitHostReferences(scenarioSchema, scenario, [], (name, path) => {
    // A message name contains its sender and receiver: S1>S2#5.
    for (const end of name.split(/[>#]/).slice(0, 2)) known.check(end, path);
  });
  scenario.messages?.forEach((message, index) => {
    checkInitialMessage(message, ['messages', index], problems);
  });

  checkNoDuplicates(scenario.configuration ?? [], ['configuration'], problems);
  checkNoDuplicates(
    (scenario.broken ?? []).map((name) => `"${name}"`),
    ['broken'],
    problems,
  );
  checkCustomRules(scenario, problems);
  checkNetwork(scenario, problems);
  checkJoins(scenario, problems);

  scenario.actions?.forEach((action, index) => {
    checkTrigger(action, ['actions', index], known, problems);
    checkRepeat(action, ['actions', index], problems);
    checkAction(action, ['actions', index], known, problems);
  });
  checkStops(scenario, known, problems);
  checkProtocol(scenario, problems);
}

/**
 * Checks that a small protocol has no clients, no Raft orders and no number with which it cannot run, and that `act` is
 * used only in small protocols.
 */
function checkProtocol(scenario: Scenario, problems: ProblemCollector): void {
  const { lesson } = scenario;
  scenario.actions?.forEach((action, index) => {
    if ((action.do === 'act') !== isSmallProtocol(scenario) && PROTOCOL_SPECIFIC_ACTIONS.includes(action.do)) {
      const found = lesson === undefined ? 'Raft' : `"${lesson.protocol}"`;
      problems.add(['actions', index, 'do'], `"${action.do}" does not apply to these servers: they run ${found}`);
    }
  });
  if (isSmallProtocol(scenario) && clientCount(scenario) > 0) {
    problems.add(['clients'], 'a lesson has no clients: expected 0');
  }
  for (const { path, message, isFatal } of findOutOfRangeNumbers(scenario)) {
    if (isFatal) problems.add(path, message);
  }
}

/** The actions that change the cluster's membership. */
export const MEMBERSHIP_ACTION_NAMES: readonly string[] = [
  'addServer',
  'removeServer',
  'addLearner',
  'promote',
  'demote',
  'changeConfiguration',
];

/** The actions that only make sense for a particular protocol, as opposed to faults that can hit any host. */
const PROTOCOL_SPECIFIC_ACTIONS: readonly string[] = [
  'act',
  'decide',
  'submit',
  'retry',
  'timeOut',
  'snapshot',
  'transfer',
  'join',
  ...MEMBERSHIP_ACTION_NAMES,
];

/** Checks that joining servers are numbered consecutively and that each joins once. */
function checkJoins(scenario: Scenario, problems: ProblemCollector): void {
  let next = serverCount(scenario) + 1;
  scenario.actions?.forEach((action, index) => {
    if (action.do !== 'join') return;
    if (action.server !== `S${next}`) {
      problems.add(['actions', index, 'server'], `expected "S${next}", the next server, found "${action.server}"`);
    }
    next++;
  });
}

/** The servers and clients of a scenario. Reports references to any others. */
class KnownNames {
  readonly servers: number;
  readonly voters: readonly string[];
  /** Includes the servers that join later, which actions and stops may refer to. */
  private readonly finalServerCount: number;
  private readonly clients: number;
  private readonly problems: ProblemCollector;

  constructor(scenario: Scenario, problems: ProblemCollector) {
    this.servers = serverCount(scenario);
    this.voters = scenario.configuration ?? Array.from({ length: this.servers }, (_, index) => `S${index + 1}`);
    this.finalServerCount = finalServerCount(scenario);
    this.clients = clientCount(scenario);
    this.problems = problems;
  }

  check(name: string | undefined, path: JsonPath): void {
    if (name === undefined || parseAddress(name) === null) return;
    const number = Number(name.slice(1));
    const isDuringRun = path[0] === 'actions' || path[0] === 'beats';
    const servers = isDuringRun ? this.finalServerCount : this.servers;
    if (name.startsWith('S') && number > servers) {
      const all = servers === 1 ? 'only S1' : `S1 to S${servers}`;
      this.problems.add(path, `there is no server ${name}; this scenario has ${all}`);
    }
    if (name.startsWith('C') && number > this.clients) {
      const names = this.clients === 1 ? 'only C1' : `C1 to C${this.clients}`;
      const all = this.clients === 0 ? 'no clients' : names;
      this.problems.add(path, `there is no client ${name}; this scenario has ${all}`);
    }
  }
}

function checkNetwork(scenario: Scenario, problems: ProblemCollector): void {
  const seen = new Set<string>();
  scenario.network?.links?.forEach((link, index) => {
    const path = ['network', 'links', index];
    checkEnds(link, path, problems);
    const name = `${link.from}>${link.to}`;
    if (seen.has(name)) problems.add(path, `the link from ${link.from} to ${link.to} is defined twice`);
    seen.add(name);
  });
}

function checkEnds(link: Pick<LinkJson, 'from' | 'to'>, path: JsonPath, problems: ProblemCollector): void {
  if (link.from === link.to)
    problems.add([...path, 'to'], `a link must connect two different hosts, not ${link.from} to itself`);
  else if (link.from.startsWith('C') && link.to.startsWith('C')) {
    problems.add([...path, 'to'], 'there is no link between two clients');
  }
}

function checkTrigger(trigger: TriggerJson, path: JsonPath, known: KnownNames, problems: ProblemCollector): void {
  const given = [trigger.at, trigger.afterStep, trigger.when].filter((value) => value !== undefined).length;
  if (given !== 1) {
    const found = given === 0 ? 'none' : given;
    problems.add(path, `expected exactly one of "at", "afterStep" and "when" to say when this happens, found ${found}`);
  }
  if (trigger.when !== undefined) checkPredicate(trigger.when, [...path, 'when'], known, problems);
}

const MAX_REPEATS = 100_000;

/** Checks the `at`, `every` and `until` of a repeating action. */
function checkRepeat({ at, every, until }: ScheduledActionJson, path: JsonPath, problems: ProblemCollector): void {
  if (every === undefined && until === undefined) return;
  if (at === undefined || every === undefined || until === undefined) {
    problems.add(path, 'a repeated action needs "at", "every" and "until"');
  } else if (until < at) problems.add([...path, 'until'], `expected a time after ${at}, found ${until}`);
  else if ((until - at) / every > MAX_REPEATS) {
    problems.add([...path, 'every'], `this would repeat the action more than ${MAX_REPEATS} times`);
  }
}

function checkDecide(
  action: Extract<ScheduledActionJson, { do: 'decide' }>,
  path: JsonPath,
  problems: ProblemCollector,
): void {
  const namesRule = action.server !== undefined && action.rule !== undefined;
  const isValid = action.message === undefined ? namesRule : (action.server ?? action.rule) === undefined;
  if (!isValid) problems.add(path, 'expected either "message", or both "server" and "rule"');
  else if (!namesRule && action.lasting === true)
    problems.add([...path, 'lasting'], 'a message is answered once; name "server" and "rule" instead');
}

/** Checks the constraints on an action that its schema cannot express. */
function checkAction(action: ScheduledActionJson, path: JsonPath, known: KnownNames, problems: ProblemCollector): void {
  switch (action.do) {
    case 'cut':
    case 'heal':
    case 'setLink':
      return checkEnds(action, path, problems);
    case 'partition':
      return checkGroups(action.groups, [...path, 'groups'], known, problems);
    case 'changeConfiguration':
      return checkNoDuplicates(action.voters, [...path, 'voters'], problems);
    case 'decide':
      return checkDecide(action, path, problems);
    case 'setClock':
      if (action.ratePpm === undefined && action.jumpMs === undefined) {
        problems.add(path, 'expected "ratePpm", "jumpMs" or both to say what happens to the clock');
      }
      return;
    case 'setDisk':
      if (action.hangs === true && action.writeMs !== undefined) {
        problems.add([...path, 'hangs'], 'a hanging disk never completes a write; remove "writeMs" or "hangs"');
      }
      return;
    case 'setSwitches':
      if (Object.keys(pickFlags(action)).length > 0) return;
      problems.add(path, `expected at least one switch that is on or off, such as "checkQuorum": true`);
      return;
    case 'submit':
      if (action.read !== undefined && !action.command.trim().startsWith('get')) {
        problems.add([...path, 'read'], `"${action.command}" is not a read: only a "get" can bypass the log`);
      }
      return;
    case 'edit':
      checkNoDuplicates(action.votes ?? [], [...path, 'votes'], problems);
      if (editsFromJson(action).length > 0) return;
      problems.add(path, `expected at least one value to set, such as "currentTerm" or "nextIndex": { "S2": 1 }`);
      return;
    default:
  }
}

function checkNoDuplicates(names: readonly string[], path: JsonPath, problems: ProblemCollector): void {
  names.forEach((name, index) => {
    if (names.indexOf(name) < index) problems.add([...path, index], `${name} is listed twice`);
  });
}

function checkGroups(
  groups: readonly (readonly string[])[],
  path: JsonPath,
  known: KnownNames,
  problems: ProblemCollector,
): void {
  const seen = new Set<string>();
  groups.forEach((group, index) => {
    group.forEach((name, position) => {
      if (seen.has(name))
        problems.add([...path, index, position], `${name} appears twice; a server must be in exactly one group`);
      seen.add(name);
    });
  });
  const missing: string[] = [];
  for (let id = 1; id <= known.servers; id++) if (!seen.has(`S${id}`)) missing.push(`S${id}`);
  if (missing.length > 0) problems.add(path, `every server must be in a group; ${missing.join(', ')} is in none`);
}

function checkStops(scenario: Scenario, known: KnownNames, problems: ProblemCollector): void {
  let previousUs = 0;
  scenario.beats?.forEach((stop, index) => {
    const path = ['beats', index];
    checkTrigger(stop, path, known, problems);
    if (stop.reveal !== undefined) checkTrigger(stop.reveal, [...path, 'reveal'], known, problems);
    for (const member of ['focus', 'answerFocus'] as const)
      checkEmphasis(stop[member] ?? {}, [...path, member], known, problems);
    checkQuestion(stop, path, problems);
    checkFocus(stop, path, known, problems);
    checkFigure(stop, path, known, problems);
    if (stop.figure !== undefined && isSmallProtocol(scenario))
      problems.add([...path, 'figure'], 'a figure shows Raft servers; remove it from this small protocol');
    if (stop.at === undefined) return;
    const atUs = msToUs(stop.at) ?? 0;
    if (atUs < previousUs) problems.add([...path, 'at'], 'beats must be in chronological order');
    previousUs = atUs;
  });
}

function checkQuestion(stop: StopJson, path: JsonPath, problems: ProblemCollector): void {
  const { choices, answer, tap } = stop;
  if (stop.question === undefined) {
    for (const member of ['choices', 'answer', 'tap', 'reveal', 'because', 'answerFocus'] as const) {
      if (stop[member] !== undefined) problems.add([...path, member], 'this needs a "question"');
    }
  }

  const count = choices?.length ?? 0;
  if (answer !== undefined && answer >= count) {
    problems.add([...path, 'answer'], `expected the zero-based index of a choice; there are ${count} choices`);
  }

  const claims = (choices ?? []).filter(isClaimChoice).length;
  if (claims > 0 && claims < count) {
    problems.add([...path, 'choices'], 'either every choice has "says" and "holds", or none does');
  }
  if (claims > 0 && answer !== undefined) {
    problems.add([...path, 'answer'], 'the run decides which choice holds; remove "answer"');
  }

  if (tap !== undefined && choices !== undefined) {
    problems.add([...path, 'tap'], 'a question is answered by "choices" or on the picture by "tap", not by both');
  }
}

function checkEmphasis(
  { event, tally = {}, ranges = [] }: EmphasisJson,
  path: JsonPath,
  known: KnownNames,
  problems: ProblemCollector,
): void {
  if (event !== undefined) checkTrigger(event, [...path, 'event'], known, problems);

  for (const [position, { first, last }] of ranges.entries()) {
    if (last < first) problems.add([...path, 'ranges', position, 'last'], `expected an index of at least ${first}`);
  }

  const { index, candidate, possible = [], term } = tally;
  const hasSeveralElections = term !== undefined || possible.length > 1;
  if ([candidate, possible[0], term].filter((member) => member !== undefined).length > 1)
    problems.add([...path, 'tally'], 'expected only one of "candidate", "possible" and "term"');
  else if (index !== undefined && hasSeveralElections)
    problems.add([...path, 'tally', 'index'], 'copies are paired with the election of one server; remove "index"');
}

/** The members of a figure, and of a panel's focus, that only one view can show. */
const FIGURE_MEMBER_VIEWS: Readonly<Partial<Record<string, FigureJson['view']>>> = {
  columns: 'logs',
  cells: 'logs',
  entries: 'logs',
  servers: 'logs',
  compare: 'logs',
  ranges: 'logs',
  event: 'cluster',
  majorities: 'cluster',
};

function checkFigure(stop: StopJson, stopPath: JsonPath, known: KnownNames, problems: ProblemCollector): void {
  const { figure, question } = stop;
  if (figure === undefined) return;

  const path = [...stopPath, 'figure'];
  if (question !== undefined)
    problems.add(path, 'a stop has a "figure" or a "question", not both; add a second stop at the same moment');

  const checkView = (members: object, at: JsonPath): void => {
    for (const member of Object.keys(members)) {
      const view = FIGURE_MEMBER_VIEWS[member] ?? figure.view;
      if (view !== figure.view) problems.add([...at, member], `this needs a figure with "view": "${view}"`);
    }
  };
  checkView(figure, path);

  for (const [index, frame] of figure.frames.entries()) {
    const { focus = {} } = frame;
    const framePath = [...path, 'frames', index];
    checkTrigger(frame, framePath, known, problems);
    checkEmphasis(focus, [...framePath, 'focus'], known, problems);
    checkView(focus, [...framePath, 'focus']);
  }
}

function checkFocus({ focus }: StopJson, path: JsonPath, known: KnownNames, problems: ProblemCollector): void {
  const light = focus?.light;
  if (typeof light !== 'string') return;
  const at = [...path, 'focus', 'light'];
  const message = parseMessageRef(light);
  if (message === null && parseAddress(light) === null) {
    problems.add(at, `expected a server, a client or a message such as "S1>S2#5", found "${light}"`);
  }
  for (const name of message === null ? [light] : light.split(/[>#]/).slice(0, 2)) known.check(name, at);
}
