import { setImmediate } from 'node:timers/promises';
import { listUnreachedFrames } from '#analysis/questions/locate-stops.ts';
import type { Json } from '#base/canonical.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { joinLines } from '#base/escape-controls.ts';
import { formatFixedMs } from '#base/time.ts';
import type { DecideOrder } from '#engine/broken-rules/forced-answer.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatOperation } from '#engine/cluster/command-text.ts';
import { encodeWorld, stateHash } from '#engine/cluster/encode.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { canFailAtRunTime } from '#engine/cluster/run-traits.ts';
import {
  type ClusterAction,
  type ClusterHost,
  type ClusterOrder,
  type ClusterRun,
  type ClusterSpec,
  isDecideOrder,
  type TraceEvent,
  type World,
} from '#engine/cluster/types.ts';
import type { RepeatedCommand } from '#engine/safety/facts/settings.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { countRepeatedCommands } from '#engine/safety/outcomes/repeated-commands.ts';
import type { DescribedLine } from '#languages/script/describe/script.ts';
import { formatOnOneLine } from '#scenario/conditions/tokens.ts';
import { scheduledActionsFromJson, triggerFromJson } from '#scenario/json/action-json.ts';
import { clientsToJson, messagesToJson, processesToJson, serversToJson } from '#scenario/json/state-json.ts';
import { SCENARIO_DEFAULTS } from '#scenario/schema/published.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getHostLabel, getStops, isSmallProtocol, type Scenario } from '#scenario/types.ts';
import type { ClientCall } from '#story/commands/calls.ts';
import { type AllowedHarms, listAllowedHarms } from '#story/commands/harms.ts';
import { listCalls, listRequestOutcomes } from '#story/commands/outcome.ts';
import { sortViolations } from '#story/consequence.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { describeRepeatedCommand, describeViolationDetails } from '#texts/describe/violations.ts';
import { en as texts } from '#texts/en/index.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import type { HostNamer } from '#texts/types.ts';
import { isActionRefusal } from '#timeline/changes.ts';
import { isOverruledDecision } from '#timeline/editing/edit.ts';
import { findLastScriptedStep, isScriptScaffolding } from '#timeline/source-map.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { type CodeFailure, formatCodeFailure, listCodeFailures } from './code-failures.ts';
import { CODE_OPTION_HELP } from './code-option.ts';
import { type CliIo, ExitCode, extendWithProgress, printResult, showRunProgress } from './io.ts';
import { DEFAULT_UNTIL_US } from './link-argument.ts';
import { openRecorders } from './recorders.ts';
import { findScriptLimit, formatScript, listPlayedLines, playedLineToJson, printOtherVerdicts } from './script.ts';
import { formatClusterOutline, formatClusterState } from './state.ts';
import { getFileArgument, parseArguments, parseTimeOption, type Subcommand, UsageError } from './subcommand.ts';
import { formatUncheckedAnswers } from './unchecked-answers.ts';
import { formatViolation } from './violations.ts';

interface RunArguments {
  /** Infinity when only --steps limits the run. */
  readonly untilUs: number;
  readonly steps: number;
  readonly trace: string | null;
  readonly shiviz: string | null;
  readonly state: boolean;
  readonly json: boolean;
  /** Whether an action that could not be applied counts as an error. */
  readonly strict: boolean;
}

export const runSubcommand: Subcommand = {
  name: 'run',
  help: `raftlight run FILE                     plays a scenario and reports how it ended; for a script, prints each line's verdict
    --until 5s       plays until this virtual time, such as 5s, 1.5s or 500ms
    --steps N        plays until event N
    --state          prints every server, the outcome of every request, and every message in flight
    --trace OUT      writes every event as a line of JSON; use - for standard output
    --shiviz OUT     writes the run as a log for ShiViz, with a vector clock for each event
    ${CODE_OPTION_HELP}
    --json           prints one JSON object instead of text`,
  parse: (argv, note) => {
    const { values, positionals } = parseArguments(
      argv,
      {
        until: { type: 'string' },
        steps: { type: 'string' },
        trace: { type: 'string' },
        shiviz: { type: 'string' },
        state: { type: 'boolean' },
        code: { type: 'string' },
        json: { type: 'boolean' },
        strict: { type: 'boolean' },
      },
      note,
    );

    const file = getFileArgument(positionals);
    const untilUs = parseTimeOption('--until', values.until, values.steps === undefined ? DEFAULT_UNTIL_US : Infinity);
    const { steps, trace = null, shiviz = null, state = false, json = false, strict = false } = values;
    if (steps !== undefined && !/^\d{1,9}$/.test(steps)) {
      throw new UsageError(`--steps: expected a whole number up to 999999999, found "${steps}"`);
    }
    if (trace === '-' && shiviz === '-')
      throw new UsageError('only one of --trace and --shiviz can be -, the standard output');

    const hasLimit = values.until !== undefined || steps !== undefined;
    const usesOutput = json || trace === '-' || shiviz === '-';
    const printsAllVerdicts = !usesOutput && !hasLimit && values.code === undefined;
    const args = { untilUs, steps: Number(steps ?? Infinity), trace, shiviz, state, json, strict };
    return {
      file,
      strict,
      codeFile: values.code,
      listOutputs: () => [
        { option: '--trace', path: trace },
        { option: '--shiviz', path: shiviz },
      ],
      linkParts: hasLimit ? [] : ['moment'],
      onInvalidScript: printsAllVerdicts ? printOtherVerdicts : undefined,
      execute: (io, scenario, link) => {
        const moment = link?.moment ?? { atUs: 0, steps: 0 };
        const end = hasLimit ? null : findScriptLimit(scenario, null);
        const limit = end ?? { atUs: untilUs, steps: args.steps };
        return executeRun(
          scenario,
          { ...args, untilUs: Math.max(limit.atUs, moment.atUs), steps: Math.max(limit.steps, moment.steps) },
          io,
        );
      },
    };
  },
};

const STEPS_PER_TURN = 1024;

/** Simulates a scenario up to a time or step, checking all invariants. */
async function executeRun(scenario: Scenario, args: RunArguments, io: CliIo): Promise<ExitCode> {
  const spec = scenarioToSpec(scenario);
  const recorders = openRecorders(args.trace, args.shiviz, io);

  const run = openClusterRun(spec, null, recorders.length > 0 || canFailAtRunTime(spec));
  const codeFailures = listCodeFailures(spec, run);
  const monitor = createInvariantMonitor(spec, run.world());
  const violations: Violation[] = [...monitor.atStart];
  for (const recorder of recorders) recorder.write(run);
  const actions = new ActionTracker(scenario, spec, run);

  while (run.step < args.steps) {
    actions.beforeStep(run);
    if (!run.advance(args.untilUs)) break;
    showRunProgress(io, run.step, run.nowUs, args.untilUs);
    actions.afterStep(run);
    for (const recorder of recorders) recorder.write(run);
    violations.push(...monitor.observe(run));
    if (canFailAtRunTime(spec)) codeFailures.push(...listCodeFailures(spec, run));

    // An open output handles Ctrl+C itself, and a signal's listener runs only between turns of the event loop.
    if (recorders.length > 0 && run.step % STEPS_PER_TURN === 0) await setImmediate();
  }
  for (const recorder of recorders) recorder.close();

  const world = run.world();
  const { broken } = spec;
  const found: RunFindings = {
    violations,
    harms: listAllowedHarms(monitor, world),
    uncheckedAnswers: monitor.uncheckedAnswers,
    broken,
    codeFailures,
    interventions: actions.interventions,
    name: getNamerAt(scenario, spec, Math.min(run.step, findLastScriptedStep(spec))),
  };
  const played = listPlayedLines(scenario, run.step, io);
  const lines = played?.lines;
  const undone: UnfinishedItems = {
    undone: actions.listRefusals(lines),
    unreachedActions: actions.listUnreached(),
    unusedDecisions: actions.listUnusedDecisions(),
    ...findUnreachedMoments(scenario, { atUs: run.nowUs, steps: run.step }, io),
  };

  let stateLines: string[] = [];
  if (args.state) stateLines = args.json ? [] : formatState(scenario, world, io);
  // A script's own lines say how it ended.
  else if (played === undefined) stateLines = formatOutline(scenario, world, found);

  const output = args.json
    ? JSON.stringify(
        { ...buildJsonReport(scenario, world, found), ...undone, script: lines?.map(playedLineToJson) },
        null,
        2,
      )
    : joinLines(
        [
          played === undefined ? (scenario.title ?? []) : formatScript(played.script, played.lines),
          formatUnfinished(undone),
          formatReport(scenario, world, found, stateLines),
        ].flat(),
      );
  printResult(output, [args.trace, args.shiviz], io);

  if (violations.length + codeFailures.length > 0) return ExitCode.unsafe;
  if (isRefused(lines)) return ExitCode.refused;
  const isIncomplete = undone.undone.length + undone.unreachedStops.length > 0 || undone.unreachedFrames !== undefined;
  return args.strict && isIncomplete ? ExitCode.undone : ExitCode.ok;
}

/**
 * Formats the cluster's state. If there are requests, it builds a timeline to read their outcomes from, which a plain
 * run does without.
 */
function formatState(scenario: Scenario, world: World, io: CliIo): string[] {
  if (listCalls(world).length === 0) return formatClusterState(scenario, world, []);

  const timeline = Timeline.of(scenarioToSpec(scenario));
  extendWithProgress(timeline, { atUs: world.nowUs, steps: world.step }, io);
  // A timeline has a size limit. Beyond it, only the clients' side is known.
  const requests = timeline.steps === world.step ? listRequestOutcomes(timeline, world.step) : listCalls(world);
  return formatClusterState(scenario, world, requests);
}

/** Formats the servers in brief, and says so if there is no violation to list below them. */
function formatOutline(scenario: Scenario, world: World, { violations, codeFailures }: RunFindings): string[] {
  const isSafe = violations.length + codeFailures.length === 0;
  return [...formatClusterOutline(scenario, world), ...(isSafe ? ['No safety rule was violated.'] : [])];
}

function isRefused(lines: readonly DescribedLine[] = []): boolean {
  return lines.at(-1)?.status === 'refused';
}

interface UnfinishedItems {
  readonly undone: readonly string[];
  /** Indexes in the scenario's `actions`. */
  readonly unreachedActions: readonly number[];
  /** Those of the `decide` actions that were given, and changed no decision. */
  readonly unusedDecisions: readonly number[];
  /** Stops and panels are numbered from 1. */
  readonly unreachedStops: readonly number[];
  readonly unreachedFrames?: readonly { readonly stop: number; readonly frame: number }[];
}

function formatUnfinished({
  undone,
  unreachedActions,
  unusedDecisions,
  unreachedStops: stops,
  unreachedFrames = [],
}: UnfinishedItems): string[] {
  const [first, ...later] = unreachedActions;
  const more = later.length === 0 ? '' : ` and ${later.length} more`;
  return [
    ...undone.map((sentence) => `NOT DONE ${sentence}`),
    ...(first === undefined ? [] : [`NOT REACHED the run does not reach actions[${first}]${more}`]),
    ...unusedDecisions.map((index) => `NOT REACHED the run does not reach a decision that actions[${index}] changes`),
    ...stops.map((stop) => `NOT REACHED the run does not reach stop ${stop}`),
    ...unreachedFrames.map(({ stop, frame }) => `NOT REACHED the run does not reach frame ${frame} by stop ${stop}`),
  ];
}

interface RunFindings {
  readonly violations: readonly Violation[];
  readonly harms: AllowedHarms;
  readonly uncheckedAnswers: readonly number[];
  readonly broken: readonly string[];
  readonly codeFailures: readonly CodeFailure[];
  readonly interventions: readonly Intervention[];
  readonly name: HostNamer;
}

/** A decision that was forced against its rule, or a value that was set by hand. */
interface Intervention {
  readonly event: TraceEvent;
  /** Includes the event's number and time. */
  readonly message: string;
}

function buildJsonReport(
  scenario: Scenario,
  world: World,
  { violations, harms, uncheckedAnswers, broken, codeFailures, interventions }: RunFindings,
): { readonly [member: string]: Json | undefined } {
  const withNames = ({ otherStep: _, clause: __, cause: ___, ...violation }: Violation): Json => {
    return { ...violation, servers: violation.servers.map((id) => `S${id}`) };
  };

  // JSON.stringify omits the members that are undefined.
  return {
    title: scenario.title,
    seed: scenario.seed ?? SCENARIO_DEFAULTS.seed,
    step: world.step,
    atUs: world.nowUs,
    broken,
    rules: scenario.rules,
    code: scenario.code,
    codeFailures: canFailAtRunTime(scenario) ? codeFailures.map((failure) => ({ ...failure })) : undefined,
    interventions: interventions.map(({ message }) => message),
    violations: violations.map(withNames),
    staleReads: harms.staleReads.map(withNames),
    repeatedCommands: harms.repeats.map((repeat) => ({
      ...repeat,
      client: formatAddress(repeat.client),
      operation: formatOperation(repeat.operation),
      server: formatAddress(repeat.server),
    })),
    uncheckedAnswers: uncheckedAnswers.length > 0 ? uncheckedAnswers : undefined,
    servers: serversToJson(world),
    processes: isSmallProtocol(scenario) ? processesToJson(world) : undefined,
    clients: clientsToJson(world),
    messages: messagesToJson(world),
    stateHash: stateHash(world),
    encoding: encodeWorld(world),
  };
}

function formatReport(
  scenario: Scenario,
  world: World,
  { violations, harms, uncheckedAnswers, broken, codeFailures, interventions, name }: RunFindings,
  stateLines: readonly string[],
): string[] {
  const seed = scenario.seed ?? SCENARIO_DEFAULTS.seed;
  const lines: string[] = [];

  if (scenario.code !== undefined) lines.push('NOT RAFT: edited code');
  if (broken.length > 0) lines.push(`NOT RAFT: broken on purpose: ${broken.join(', ')}`);
  for (const [rule, source] of Object.entries(scenario.rules ?? {})) {
    lines.push(`NOT RAFT: custom rule ${rule}: ${formatOnOneLine(source)}`);
  }
  const spec = scenarioToSpec(scenario);
  const shown = interventions.filter(({ event }) => !isScriptScaffolding(spec, event.step));
  for (const intervention of shown) lines.push(`NOT RAFT: ${formatIntervention(intervention, name)}`);
  // A request that is accepted in spite of its old term leaves no event that names the decision.
  if (shown.length === 0 && interventions.length > 0) lines.push('NOT RAFT: a line with "anyway" overrules Raft');

  for (const line of stateLines) lines.push(line);
  for (const violation of sortViolations(violations)) lines.push(formatViolation(violation, name));
  for (const failure of codeFailures) lines.push(formatCodeFailure(failure, scenario));
  if (uncheckedAnswers.length > 0) lines.push(formatUncheckedAnswers(uncheckedAnswers));

  // A script specifies no times, so the virtual time would mean nothing to its author.
  const isScripted = spec.script !== undefined && world.step <= findLastScriptedStep(spec);
  const summary = [`seed ${seed}`, `step ${world.step}`];
  if (!isScripted) summary.push(`${formatFixedMs(world.nowUs)} ms`);
  summary.push(`stateHash ${stateHash(world)}`);

  return [
    ...lines,
    ...formatStaleReads(harms.staleReads, name),
    ...formatRepeatedCommands(harms.repeats, name),
    ...formatFalseFailures(harms.falseFailures, name),
    summary.join(', '),
  ];
}

function formatIntervention({ event, message }: Intervention, name: HostNamer): string {
  const line = name.script?.findLine(event.step) ?? null;
  return line === null ? message : `line ${line}: ${describeEvent(event, name, texts, null).sentence}`;
}

/** Describes the first stale read that the settings permit, and counts the others. */
function formatStaleReads([first, ...others]: readonly Violation[], name: HostNamer): string[] {
  if (first?.allowedBy === undefined) return [];
  const more = others.length === 0 ? '' : ` Further stale answers: ${others.length}.`;
  return [
    `One answer was stale. ${describeViolationDetails(first, name, texts)} ${texts.allowances[first.allowedBy]}${more}`,
  ];
}

/** Counts the commands that ran twice, as the settings permit, and describes the first. */
function formatRepeatedCommands(repeats: readonly RepeatedCommand[], name: HostNamer): string[] {
  const [first] = repeats;
  if (first === undefined) return [];
  return [
    `${texts.narration.repeatedCommands(countRepeatedCommands(repeats))}. ${describeRepeatedCommand(first, name, texts)}`,
  ];
}

/** Counts the commands that ran although their clients were told that they had failed, and names the first. */
function formatFalseFailures(calls: readonly ClientCall[], name: HostNamer): string[] {
  const [first] = calls;
  if (first === undefined) return [];
  const command = formatOperation(first.operation);
  return [
    `${texts.narration.falseFailures(calls.length)}. ${name(first.client)} was told that “${command}” had failed.`,
  ];
}

function isManualChange({ fact }: TraceEvent): boolean {
  return fact.type === 'EditedByHand' || (fact.type === 'OrderGiven' && isDecideOrder(fact.order as ClusterOrder));
}

/** Collects the actions that could not be applied, or that depart from Raft. Call `beforeStep` and `afterStep` around each step. */
class ActionTracker {
  /** One message per refused action, with its step and time. */
  private readonly refusals: { readonly step: number; readonly message: string }[] = [];
  readonly interventions: Intervention[] = [];
  private readonly name: (address: number) => string;
  /** True if every step is explained anyway. Otherwise only the steps with an action are. */
  private readonly explains: boolean;

  /** The actions that have not been applied yet, each with its index in the scenario. */
  private readonly unreached = new Map<ClusterAction, number>();
  /** The `decide` orders that a server has been given and has not used, each with the index of its action. */
  private readonly unused = new Map<ClusterOrder, number>();

  constructor(scenario: Scenario, { actions }: ClusterSpec, run: ClusterRun) {
    const indexes = (scenario.actions ?? []).flatMap((json, index) => scheduledActionsFromJson(json).map(() => index));
    for (const [position, { action, off }] of actions.entries())
      if (off !== true) this.unreached.set(action, indexes[position] ?? 0);
    this.name = (address) => getHostLabel(scenario, address);
    this.explains = run.explaining;
  }

  /** Leaves out those that the verdict of a line explains. */
  listRefusals(lines: readonly { readonly lastStep: number }[] = []): string[] {
    const lastVerdictStep = lines.at(-1)?.lastStep ?? 0;
    return this.refusals.filter(({ step }) => step > lastVerdictStep).map(({ message }) => message);
  }

  listUnreached(): number[] {
    return [...new Set(this.unreached.values())];
  }

  listUnusedDecisions(): number[] {
    return [...this.unused.values()];
  }

  beforeStep(run: ClusterRun): void {
    run.explaining = this.explains || run.nextAction() !== null;
  }

  afterStep({ record, events }: ClusterRun): void {
    // A crash also empties the pending orders, without using them.
    if (this.unused.size > 0 && record.after?.up === true)
      for (const order of listForced(record.before))
        if (!listForced(record.after).includes(order)) this.unused.delete(order);

    if (record.action === null) return;
    const index = this.unreached.get(record.action);
    const order = record.action.do === 'tell' ? record.action.order : null;
    // A lasting order is never used up, so its state does not tell whether it has changed a decision.
    const pending = listForced(record.after).find((other) => other === order && other.isLasting !== true);
    if (index !== undefined && pending !== undefined) this.unused.set(pending, index);
    this.unreached.delete(record.action);

    for (const event of events) {
      const isIntervention = isOverruledDecision(event) || isManualChange(event);
      if (!isIntervention && !isActionRefusal(event)) continue;
      const { sentence } = describeEvent(event, this.name, texts, null);
      const message = `event ${record.step}, ${formatFixedMs(record.atUs)} ms: ${sentence}`;
      if (isIntervention) this.interventions.push({ event, message });
      else this.refusals.push({ step: record.step, message });
    }
  }
}

function listForced(host: ClusterHost | null): readonly DecideOrder[] {
  return host?.state.kind === 'server' ? (host.state.forced ?? []) : [];
}

/** Finds the scene's stops, and the panels of their figures, that the run does not reach within the limit. */
function findUnreachedMoments(
  scenario: Scenario,
  until: { readonly atUs: number; readonly steps: number },
  io: CliIo,
): Pick<UnfinishedItems, 'unreachedStops' | 'unreachedFrames'> {
  const stops = getStops(scenario);
  if (stops.length === 0) return { unreachedStops: [] };

  const timeline = Timeline.of(scenarioToSpec(scenario));
  extendWithProgress(timeline, until, io);
  const triggers = stops.map(triggerFromJson);
  const reached = new Set(new StopFinder(timeline, triggers).all().map(({ stopIndex }) => stopIndex));

  // A figure at the moment of the previous stop is no further moment that the run could miss.
  const isFigureAtPreviousStop = (stopIndex: number): boolean =>
    stops[stopIndex]?.figure !== undefined && isDeepEqual(triggers[stopIndex], triggers[stopIndex - 1]);
  const unreachedStops = stops.flatMap((_, stopIndex) =>
    reached.has(stopIndex) || isFigureAtPreviousStop(stopIndex) ? [] : stopIndex + 1,
  );

  const unreachedFrames = listUnreachedFrames(timeline, stops).map(({ stopIndex, frameIndex }) => ({
    stop: stopIndex + 1,
    frame: frameIndex + 1,
  }));
  return { unreachedStops, ...(unreachedFrames.length > 0 && { unreachedFrames }) };
}
