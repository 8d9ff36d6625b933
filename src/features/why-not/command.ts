import type { PanelQuestion, WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { joinLines } from '#base/escape-controls.ts';
import { runToCompletion } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { US_PER_SECOND } from '#base/time.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { World } from '#engine/cluster/types.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { describeCondition } from '#languages/driver/describe/why-not.ts';
import { findEntryFateAt } from '#languages/driver/model/entry-fate.ts';
import { type ObservedMoment, rankViolations } from '#languages/driver/model/observed-moment.ts';
import { type AppliedRequest, listAppliedRequests } from '#languages/driver/model/preconditions/applied-request.ts';
import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import { explainWhoCanWin } from '#languages/driver/model/procedures/winners.ts';
import { startDriver } from '#languages/driver/model/start.ts';
import { describeEntryFate } from '#languages/script/describe/entry-fate.ts';
import { describeRemark } from '#languages/script/describe/script.ts';
import { en } from '#languages/script/texts/english.ts';
import { type CliIo, ExitCode, printDiagnostics, showRunProgress } from '#package/cli/io.ts';
import { chooseMoment, type LinkPart, type RunLimit } from '#package/cli/link-argument.ts';
import { findScriptLimit } from '#package/cli/script.ts';
import { getFileArgument, parseArguments, parseTimeOption, type Subcommand } from '#package/cli/subcommand.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { isAboutExistingHosts } from '#scenario/links/link-screen.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { traceCommand } from '#story/commands/history.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { describeCommandOutcome } from '#texts/describe/story/command-history.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import { mergeTexts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';
import { CommitHistory } from '#timeline/commitments.ts';
import { Timeline } from '#timeline/timeline.ts';
import { describeFirstViolation } from './describe/first-violation.ts';
import { describeWhyNotDetails } from './describe/outlook.ts';
import { describePlan } from './describe/plan.ts';
import { describeExperiment, type ExperimentReport } from './describe/repairs.ts';
import { describeWhyNotAnswer } from './describe/why-answer.ts';
import {
  getConditionDisplayState,
  getServersNeededForMajority,
  getVisibleSubconditions,
  sortMissingFirst,
} from './model/display.ts';
import { createFinding, findAskedRequest, type WhyNotFinding } from './model/finding.ts';
import { WhyNotForecast } from './model/forecast.ts';
import { answerWhyNotQuestion, createQuestionForLogIndex } from './model/why-not.ts';
import { messages } from './texts/en/index.ts';

const texts = mergeTexts(en, messages);
const words = texts.whyNot;

interface WhyArguments {
  readonly moment: RunLimit;
  /** A server, a client, a log index or the question of a link. Null asks why there is no leader. */
  readonly about: string | PanelQuestion | null;
  readonly json: boolean;
}

/** One day of virtual time, which takes about ten seconds to simulate. */
const MAX_MOMENT_SECONDS = 86_400;

const ONLY_RAFT =
  '"why" explains only Raft, and this scenario runs a different protocol. Use "raftlight story" to see what happens.';

export const whySubcommand: Subcommand = {
  name: 'why',
  help: `raftlight why FILE --at 2s             explains why the cluster is not working at this time, and what would help
    --about S1       asks why this server is not the leader; use C1 for a client's reply, or 3 for the entry at index 3
    --json           prints one JSON object instead of text`,
  parse: (argv, note) => {
    const { values, positionals } = parseArguments(
      argv,
      {
        at: { type: 'string' },
        about: { type: 'string' },
        json: { type: 'boolean' },
        strict: { type: 'boolean' },
      },
      note,
    );

    const file = getFileArgument(positionals);
    const atUs = parseTimeOption('--at', values.at, null);
    const { about = null, json = false, strict = false } = values;
    // A link's question belongs to the link's moment.
    const asksLink = about === null && atUs === null;
    const linkParts: LinkPart[] = [];
    if (atUs === null) linkParts.push('moment');
    if (asksLink) linkParts.push('question');

    return {
      file,
      strict,
      linkParts,
      execute: (io, scenario, link) => {
        const question = asksLink ? link?.question : null;
        const scriptLimit = atUs === null ? findScriptLimit(scenario, link) : null;
        const moment = scriptLimit ?? chooseMoment(atUs, link);
        return executeWhy(scenario, { moment, about: question ?? about, json }, io);
      },
    };
  },
};

/**
 * Explains why, at a given time, there is no leader, a server is not leader, an entry is uncommitted or a client is
 * waiting.
 */
function executeWhy(scenario: Scenario, args: WhyArguments, io: CliIo): ExitCode {
  if (args.moment.atUs > MAX_MOMENT_SECONDS * US_PER_SECOND) {
    printDiagnostics([`--at: "why" simulates at most one day; expected a time up to ${MAX_MOMENT_SECONDS}s`], io);
    return ExitCode.badInput;
  }

  const { moment, applied } = playToMoment(scenario, args.moment, io);
  const { spec, world } = moment;
  if (isSmallProtocol(scenario)) return printPlainAnswer([ONLY_RAFT], world, args, io);

  const name = getNamerAt(scenario, spec, world.step);
  const question = parseQuestion(args.about, moment, name);
  if (!question.ok) {
    printDiagnostics([question.error], io);
    return ExitCode.badInput;
  }
  const asked = question.value;
  if (asked.kind === 'lose' || asked.kind === 'winners')
    return printPlainAnswer(answerProspect(moment, asked, name), world, args, io);
  if (!hasKnownHandlers(spec)) return printPlainAnswer([words.editedCode], world, args, io);

  const isAsked = ({ client, request }: AppliedRequest): boolean =>
    asked.kind === 'answer' && client === asked.client && request === asked.request;
  const answer = answerWhyNotQuestion(spec, world, asked, applied.find(isAsked));
  const outlook = new WhyNotForecast(spec, world, asked, { writesLines: name.script !== undefined });
  for (const _ of outlook.work) io.progress?.(words.outlook.searching(outlook.experiment?.trials ?? 0));

  const { request, reasons } = explainRequest(moment, asked, name);
  const finding = { ...createFinding(moment, answer, request), outlook, reasons };
  io.out(`${args.json ? formatJson(finding, world, name) : formatText(finding, args.about !== null, name)}\n`);
  return ExitCode.ok;
}

/** Plays without a timeline, which could not hold a long run. */
function playToMoment(
  scenario: Scenario,
  limit: RunLimit,
  io: CliIo,
): { moment: ObservedMoment; applied: AppliedRequest[] } {
  const spec = scenarioToSpec(scenario);
  const run = openClusterRun(spec);
  const commitments = CommitHistory.of(run.world());
  const monitor = createInvariantMonitor(spec, run.world());
  const applied: AppliedRequest[] = [];
  let violations = rankViolations(monitor.atStart);

  while (run.step < limit.steps && run.advance(limit.atUs)) {
    commitments.observe(run.record);
    const found = monitor.observe(run);
    if (found.length > 0) violations = rankViolations([...violations, ...found]);
    applied.push(...listAppliedRequests(run.record));
    showRunProgress(io, run.step, run.nowUs, limit.atUs);
  }

  const world = run.world();
  return { moment: { spec, world, violations, committed: commitments.getActualCommitPoint(spec, world) }, applied };
}

interface ExplainedFinding extends WhyNotFinding {
  /** Why the request that was asked about has ended as it has. The page shows its history instead. */
  readonly reasons: readonly string[];
}

/** Plays the run once more as a timeline, from which a request's outcome is read. One that is too long for that has none. */
function explainRequest(
  { spec, world: { step } }: ObservedMoment,
  question: WhyNotQuestion,
  name: HostNamer,
): Pick<ExplainedFinding, 'request' | 'reasons'> {
  const timeline = Timeline.of(spec);
  if (question.kind === 'answer') timeline.extendTo({ steps: step });

  const request = timeline.steps < step ? null : findAskedRequest(timeline, step, question);
  const hasFailed = request !== null && request.told.kind !== 'waiting' && request.told.kind !== 'result';
  const history = hasFailed ? runToCompletion(traceCommand(timeline, request, step)) : null;
  return { request, reasons: history === null ? [] : describeCommandOutcome(history, { timeline, name, texts }) };
}

function describeAnswer(finding: ExplainedFinding, name: HostNamer): string[] {
  const sentences = describeWhyNotAnswer(finding, { name, texts });
  // A violation comes before the request's outcome.
  return sentences.toSpliced(finding.violations.length > 0 ? 2 : 1, 0, ...finding.reasons);
}

/** Answers whether an entry can be lost, or who can win an election. Only a link can ask these questions. */
function answerProspect(
  moment: ObservedMoment,
  question: Extract<PanelQuestion, { kind: 'lose' | 'winners' }>,
  name: HostNamer,
): string[] {
  const context = { name, texts };
  if (question.kind === 'winners')
    return explainWhoCanWin(startDriver(moment)).map((remark) => describeRemark(remark, context));

  const [violation] = moment.violations;
  const sentences = describeEntryFate(
    runToCompletion(findEntryFateAt(moment, question, violation !== undefined)),
    context,
  );
  return violation === undefined ? sentences : [describeFirstViolation(violation, context), ...sentences];
}

function formatJson(finding: ExplainedFinding, { step, nowUs: atUs }: World, name: HostNamer): string {
  const { causes = [], waiting = null, experiment = null, pastOutage = null } = finding.outlook ?? {};
  const report = describeExperiment(finding, { name, texts });

  const repairs = [];
  for (const { text, actions } of report?.helping ?? []) {
    if (actions === null) continue;
    repairs.push({ text, actions: actions.map((action) => scheduledActionToJson({ place: { atUs }, action })) });
  }

  const plan = finding.outlook?.plan ?? [];
  const planned = plan.flatMap((step) =>
    !('actions' in step)
      ? []
      : step.actions.map((action) => scheduledActionToJson({ place: { atUs: step.atUs }, action })),
  );
  if (repairs.length === 0 && planned.length > 0)
    repairs.push({ text: describePlan(plan, { name, texts }), actions: planned });

  const answer = describeAnswer(finding, name);
  const json = {
    step,
    atUs,
    answer: answer.join(' '),
    details: describeWhyNotDetails(finding, answer, { name, texts }),
    pastOutage: pastOutage && { fromUs: pastOutage.fromUs, untilUs: pastOutage.untilUs },
    cause: causes[0] ?? null,
    causes,
    waiting,
    repairs,
    conditions: finding.conditions.map((condition) => describeWithParts(condition, name)),
    experiment: report && {
      helping: report.helping.map(({ text }) => text),
      tried: report.tried,
      trials: experiment?.trials,
    },
  };
  return JSON.stringify(json, null, 2);
}

/**
 * Prints an answer that has only sentences. Its JSON has the same members as that of `formatJson`, without any
 * findings.
 */
function printPlainAnswer(sentences: readonly string[], world: World, args: WhyArguments, io: CliIo): ExitCode {
  const noFindings = { cause: null, causes: [], waiting: null, repairs: [], conditions: [], experiment: null };
  const json = {
    step: world.step,
    atUs: world.nowUs,
    answer: sentences.join(' '),
    details: [],
    pastOutage: null,
    ...noFindings,
  };
  io.out(`${args.json ? JSON.stringify(json, null, 2) : joinLines(sentences)}\n`);
  return ExitCode.ok;
}

function formatText(finding: ExplainedFinding, listsConditions: boolean, name: HostNamer): string {
  const report = describeExperiment(finding, { name, texts });
  const unmet = sortMissingFirst(finding.conditions).filter(({ holds }) => !holds);
  const conditions = unmet.map((condition) => describeWithParts(condition, name));

  const answer = describeAnswer(finding, name);
  const lines = describeWhyNotDetails(finding, answer, { name, texts });
  if (report !== null) lines.push(...formatReport(report));
  if (listsConditions && conditions.length > 0) lines.push(`${words.conditions}:`, ...formatConditions(conditions));
  return joinLines(lines.length === 0 ? answer : [...answer, '', ...lines]);
}

function formatReport(report: ExperimentReport): string[] {
  const tried = `${report.summary} (--json lists them)`;
  const remedies = report.helping.map(({ text }) => `  ${text}`);
  return remedies.length === 0 ? [tried] : [report.heading, ...remedies, tried];
}

/** A condition with its text and subconditions, as the page lists it. */
interface DescribedCondition {
  readonly state: ReturnType<typeof getConditionDisplayState>;
  readonly text: string;
  readonly parts: readonly DescribedCondition[];
}

function describeWithParts(condition: WhyNotCondition, name: HostNamer): DescribedCondition {
  const chosen = getServersNeededForMajority(condition);
  const enough = chosen.length === 0 ? '' : ` ${words.enough(formatHostList(chosen, { name, texts }))}`;
  const parts = getVisibleSubconditions(condition).map((part) => describeWithParts(part, name));
  return {
    state: getConditionDisplayState(condition),
    text: describeCondition(condition, { name, texts }) + enough,
    parts,
  };
}

/** Formats the conditions that do not hold, as indented lines. The others are left to `--json`. */
function formatConditions(conditions: readonly DescribedCondition[]): string[] {
  return conditions
    .filter(({ state }) => state !== 'holds')
    .flatMap(({ state, text, parts }) => [`${words[state]} ${text}`, ...formatConditions(parts)])
    .map((line) => `  ${line}`);
}

/** Turns `--about` into a question. It names a server or client (by name or label), or the index of an entry. */
function parseQuestion(
  about: WhyArguments['about'],
  moment: ObservedMoment,
  name: (address: number) => string,
): Result<PanelQuestion, string> {
  const { world } = moment;
  if (about === null) return ok({ kind: 'anyLeader' });
  if (typeof about !== 'string')
    return isAboutExistingHosts(about, world.hosts)
      ? ok(about)
      : fail('The question in this link does not apply to its run. Ask with --about.');

  if (/^\d+$/.test(about)) {
    const question = createQuestionForLogIndex(moment, Number(about));
    return question === null ? fail(`--about: no server has an entry at index ${about}`) : ok(question);
  }

  const host = world.hosts.find(({ address }) => formatAddress(address) === about || name(address) === about);
  if (host === undefined)
    return fail(`--about: there is no server, client or entry "${about}"; expected S1, C1 or an index`);
  if (host.state.kind !== 'client') return ok({ kind: 'lead', server: host.address });

  const { pending, queued, finished } = host.state;
  const [waiting = finished.get(finished.length - 1)] = [...pending, ...queued];
  if (waiting === undefined) return fail(`--about: ${about} has not sent any requests by this time`);
  return ok({ kind: 'answer', client: host.address, request: waiting.request });
}
