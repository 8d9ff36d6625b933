import { joinLines } from '#base/escape-controls.ts';
import { type Job, runToCompletion } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { isGuaranteeViolation } from '#languages/driver/model/guarantees.ts';
import { type CliIo, ExitCode, printDiagnostics, printResult } from '#package/cli/io.ts';
import { writeOutput } from '#package/cli/output.ts';
import { formatUnusedMembers, listUnusedMembers } from '#package/cli/source.ts';
import { formatScenario } from '#scenario/format.ts';
import type { Scenario } from '#scenario/types.ts';
import type { RuleSources } from '#story/custom-rules.ts';
import { formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { describeViolationDetails } from '#texts/describe/violations.ts';
import { formatCounterexample } from '../describe/counterexample-transcript.ts';
import { formatScriptedCounterexample } from '../describe/scripted-counterexample.ts';
import { describeFoundScript } from '../describe/search.ts';
import type { ScriptedCounterexample } from '../model/counterexample-script.ts';
import { tellCounterexample } from '../model/counterexample-stories.ts';
import { playCounterexample } from '../model/played-counterexample.ts';
import { MAX_COMPARED_NUMBER, MAX_COMPARED_SERVERS } from '../model/rule-difference.ts';
import {
  judgeRules,
  RULE_SEARCH_EVENTS,
  type RuleSearchProgress,
  type RuleVerdict,
  SEARCHED_CLUSTER_SIZES,
} from '../model/rule-verdict.ts';
import { tryStoredScripts } from '../model/stored-scripts.ts';
import { writeVerdictScript } from '../model/verdict-script.ts';
import { findOwnViolation, OWN_RUN } from '../own-run.ts';
import { englishTexts as en } from '../texts/english.ts';

export interface JudgeOptions {
  readonly seconds: number;
  readonly seed: number;
  /** Whether custom rules are tried on the scenes and figures first. */
  readonly triesStoredScripts: boolean;
  /** The path to which the found run is saved. */
  readonly out: string | null;
  readonly json: boolean;
}

interface Judgement extends RuleSearchProgress {
  readonly timedOut: boolean;
}

/**
 * Runs `raftlight search` for a scenario with custom rules, and prints one of the four verdicts. If the scenario has more
 * than rules, its own run is tried first.
 */
export function runJudgeCommand(scenario: Scenario, options: JudgeOptions, io: CliIo): ExitCode {
  const { out, json } = options;
  const { rules = {}, servers } = scenario;
  const isSearchedSize = SEARCHED_CLUSTER_SIZES.some((size) => size === servers);
  const unused = listUnusedMembers(scenario, { raftlight: 1, servers: isSearchedSize ? servers : 3, rules });

  const violation = unused.length === 0 ? undefined : findOwnViolation(scenario, isGuaranteeViolation, io);
  const result: Judgement =
    violation === undefined
      ? judgeWithin(rules, options, io)
      : {
          events: violation.step,
          timedOut: false,
          verdict: { kind: 'unsafe', violation, scenario, step: violation.step },
        };

  const { verdict } = result;
  const found = 'step' in verdict ? verdict : null;
  saveFoundRun(found?.scenario, out, io);

  const timed = [...describeVerdict(result, options), ...formatTimedRun(verdict)];
  const script = violation === undefined ? runToCompletion(writeVerdictScript(verdict)) : null;

  const whyUnused = 'It tries the rules in new clusters of basic Raft; with --at 0s it starts from yours.';
  const notes = formatUnusedMembers('search', unused, whyUnused);
  const ending = violation === undefined ? notes : [OWN_RUN, ...notes];

  const report = {
    verdict: verdict.kind,
    tried: { events: result.events, timedOut: result.timedOut },
    ...listDetails(verdict),
    unused,
    text: [...timed, ...ending],
    script: script?.text ?? null,
  };
  const account = script === null ? timed : formatScript(script, verdict);
  const lines = [...account, ...ending];
  printResult(json ? JSON.stringify(report, null, 2) : joinLines(lines), [out], io);
  return found === null ? ExitCode.ok : ExitCode.unsafe;
}

/** Writes the file of `-o`, if one is asked for. */
export function saveFoundRun(found: Scenario | undefined, out: string | null, io: CliIo): void {
  if (out === null) return;
  if (found === undefined) printDiagnostics([`no run was found, so -o ${out} is not written`], io, 'note');
  else writeOutput('-o', out, formatScenario(found), io);
}

/** Returns the members that a verdict adds to the JSON report. A stored script appears there as `script`. */
function listDetails(verdict: RuleVerdict): object {
  return 'step' in verdict ? omit(verdict, 'kind', 'stored') : omit(verdict, 'kind');
}

function formatTimedRun(verdict: RuleVerdict): string[] {
  if (!('step' in verdict)) return [];
  const { rules } = verdict.scenario;
  return formatCounterexample(tellCounterexample(verdict), { name: formatAddress, texts: en, rules });
}

function formatScript(script: ScriptedCounterexample, verdict: RuleVerdict): string[] {
  const played = runToCompletion(playCounterexample(script));
  const head = verdict.kind === 'stuck' ? describeStall(verdict) : `UNSAFE. ${describeFoundScript(script, false, en)}`;
  return [head, ...formatScriptedCounterexample(played, en)];
}

function judgeWithin(rules: RuleSources, { seed, seconds, triesStoredScripts }: JudgeOptions, io: CliIo): Judgement {
  const known = triesStoredScripts ? runToCompletion(tryStoredScripts(rules)) : null;
  return searchWithin(judgeRules(rules, { seed, known }), seconds, io);
}

/** Runs a search to its end or until time is up, and returns how far it has got. */
function searchWithin<Progress extends { readonly events: number }>(
  search: Job<Progress, () => Progress>,
  seconds: number,
  io: CliIo,
): Progress & { readonly timedOut: boolean } {
  const startMs = performance.now();
  for (let next = search.next(); ; next = search.next()) {
    if (next.done === true) return { ...next.value, timedOut: false };
    const spent = (performance.now() - startMs) / 1000;
    if (spent >= seconds) return { ...next.value(), timedOut: true };
    io.progress?.(en.findRun.searching(next.value().events, Math.floor(spent)));
  }
}

const formatValues = (values: object): string =>
  Object.entries(values)
    .map(([name, value]) => `${name} = ${String(value ?? 'none')}`)
    .join(', ');

function describeStall({ harm, crashed }: Extract<RuleVerdict, { readonly kind: 'stuck' }>): string {
  const list = (servers: readonly number[]): string => formatListWithAnd(servers.map(formatAddress), en);
  const when =
    crashed.length === 0
      ? 'although all servers are running'
      : `while ${list(crashed)} ${crashed.length === 1 ? 'is' : 'are'} down`;
  const what =
    harm.kind === 'leftOut'
      ? `the cluster leaves ${list(harm.servers)} behind for good`
      : 'nothing is committed any more';
  return `STUCK ${when}: ${what}. Raft recovers.`;
}

function describeVerdict({ verdict, events, timedOut }: Judgement, { seconds, seed }: JudgeOptions): string[] {
  switch (verdict.kind) {
    case 'unsafe':
      return [`UNSAFE after ${verdict.step} events: ${describeViolationDetails(verdict.violation, formatAddress, en)}`];
    case 'stuck':
      return [describeStall(verdict)];
    case 'sameAsRaft':
      return [
        `THE SAME AS RAFT for all terms and indexes up to ${MAX_COMPARED_NUMBER}, and up to ${MAX_COMPARED_SERVERS} servers.`,
      ];
    case 'nothingFound': {
      const { rule, inputs, answer, raft } = verdict.difference;
      return [
        `NOTHING FOUND in ${events.toLocaleString('en')} events on three, four and five servers of basic Raft. That is not a proof.`,
        `It is not Raft: for ${formatValues(inputs)}, the rule "${rule}" gives ${String(answer)}, and Raft's gives ${String(raft)}.`,
        timedOut
          ? `Time ran out after ${seconds} s, before the search had tried its ${RULE_SEARCH_EVENTS.toLocaleString('en')} events. To continue, increase --seconds.`
          : `The search has reached its event limit. To try other runs, use --seed ${seed + 1}.`,
      ];
    }
  }
}
