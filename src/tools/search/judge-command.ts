import { joinLines } from '../../base/escape-controls.ts';
import { formatAddress } from '../../engine/cluster/names.ts';
import { type CliIo, ExitCode, printDiagnostics, printResult, writeOutputFile } from '../../package/cli/io.ts';
import { formatUnusedMembers, listUnusedMembers } from '../../package/cli/source.ts';
import { formatScenario } from '../../run/scenario/format.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import { MAX_COMPARED_NUMBER, MAX_COMPARED_SERVERS } from '../../run/search/rule-difference.ts';
import {
  findFirstDeviation,
  isGuaranteeViolation,
  judgeRules,
  type RuleCounterexample,
  type RuleSearchProgress,
  type RuleSources,
  SEARCHED_CLUSTER_SIZES,
} from '../../run/search/rule-verdict.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import { describeDecisiveEvent } from './describe.ts';
import { describeNarratedStep, narrateSteps } from './narration.ts';
import { findOwnViolation, MAX_LISTED_EVENTS, OWN_RUN } from './own-run.ts';
import { englishTexts as en } from './texts/english.ts';

interface JudgeOptions {
  readonly seconds: number;
  readonly seed: number;
  readonly out: string | null;
  readonly json: boolean;
}

/**
 * Runs `raftlight search` for a scenario with custom rules, and prints one of the four verdicts. If the scenario has more
 * than rules, its own run is tried first.
 */
export function runJudgeCommand(scenario: Scenario, { seconds, seed, out, json }: JudgeOptions, io: CliIo): ExitCode {
  const { rules = {}, servers } = scenario;
  const isSearchedSize = SEARCHED_CLUSTER_SIZES.some((size) => size === servers);
  const unused = listUnusedMembers(scenario, { raftlight: 1, servers: isSearchedSize ? servers : 3, rules });
  const violation = unused.length === 0 ? undefined : findOwnViolation(scenario, isGuaranteeViolation, io);
  const result: RuleSearchProgress =
    violation === undefined
      ? judgeWithin(rules, seed, seconds, io)
      : { events: violation.step, verdict: { kind: 'unsafe', violation, scenario, step: violation.step } };
  const { verdict } = result;
  const found = 'step' in verdict ? verdict : null;
  if (found !== null && out !== null && !writeOutputFile(formatScenario(found.scenario), out, io))
    return ExitCode.badInput;
  if (found === null && out !== null) printDiagnostics([`no run was found, so -o ${out} is not written`], io, 'note');
  const lines = [
    ...describeVerdict(result),
    ...(found === null ? [] : listEvents(found, violation === undefined ? Infinity : MAX_LISTED_EVENTS)),
    ...(violation === undefined ? [] : [OWN_RUN]),
    ...formatUnusedMembers(
      'search',
      unused,
      'It tries the rules in new clusters of basic Raft; with --at 0s it starts from yours.',
    ),
  ];
  const { kind, ...details } = verdict;
  const report = { verdict: kind, tried: { events: result.events }, ...details, unused, text: lines };
  printResult(json ? JSON.stringify(report, null, 2) : joinLines(lines), [out], io);
  return found === null ? ExitCode.ok : ExitCode.unsafe;
}

function judgeWithin(rules: RuleSources, seed: number, seconds: number, io: CliIo): RuleSearchProgress {
  const startMs = performance.now();
  const search = judgeRules(rules, seed);
  for (let next = search.next(); ; next = search.next()) {
    if (next.done === true) return next.value;
    const spent = (performance.now() - startMs) / 1000;
    if (spent >= seconds) return next.value();
    io.progress?.(en.findRun.searching(next.value().events, Math.floor(spent)));
  }
}

const formatValues = (values: object): string =>
  Object.entries(values)
    .map(([name, value]) => `${name} = ${String(value ?? 'none')}`)
    .join(', ');

function describeVerdict({ verdict, events }: RuleSearchProgress): string[] {
  switch (verdict.kind) {
    case 'unsafe':
      return [`UNSAFE after ${verdict.step} events: ${en.findingOf(verdict.violation, formatAddress)}`];
    case 'stuck':
      return [
        `STUCK, where Raft recovers: ${describeDecisiveEvent({ kind: 'anyRule' }, { broken: [], harm: verdict.harm }, formatAddress, en)}`,
      ];
    case 'sameAsRaft':
      return [
        `THE SAME AS RAFT for all terms and indexes up to ${MAX_COMPARED_NUMBER}, and up to ${MAX_COMPARED_SERVERS} servers.`,
      ];
    case 'nothingFound': {
      const { rule, inputs, answer, raft } = verdict.difference;
      return [
        `NOTHING FOUND in ${events.toLocaleString('en')} events on three, four and five servers of basic Raft. That is no proof.`,
        `It is not Raft: for ${formatValues(inputs)}, the rule "${rule}" gives ${String(answer)}, and Raft's gives ${String(raft)}.`,
      ];
    }
  }
}

function listEvents(found: RuleCounterexample, maxEvents: number): string[] {
  const { scenario, step } = found;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: step });
  const events = narrateSteps(timeline, step, Math.min(step, maxEvents)).map(
    (narrated) =>
      `  ${String(narrated.step).padStart(String(step).length)}  ${describeNarratedStep(narrated, formatAddress, en)}`,
  );
  const deviation = findFirstDeviation(found);
  if (deviation === null || deviation.custom === null) return events;
  const { name, inputs } = deviation.custom;
  const where = `At event ${deviation.step}, ${formatAddress(deviation.server)} decides by the rule "${name}" where Raft would differ`;
  return [...events, `${where}: ${formatValues(inputs)}.`];
}
