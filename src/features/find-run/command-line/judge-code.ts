import { joinLines } from '#base/escape-controls.ts';
import { omit } from '#base/omit.ts';
import { type CliIo, ExitCode, printDiagnostics, printResult } from '#package/cli/io.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getHostLabel, type Scenario } from '#scenario/types.ts';
import { deviationNotesPort } from '#story/deviations.ts';
import { buildStory } from '#story/story.ts';
import { describeCodeAtStart } from '#texts/describe/story/differences.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { Timeline } from '#timeline/timeline.ts';
import {
  describeFinding,
  describeObservedDeviation,
  describePass,
  describeSuggestedSwitches,
  describeWorstFinding,
} from '../describe/code-finding.ts';
import { type CodeFinding, failsAsCluster, isAtLeast } from '../model/code/finding.ts';
import { DETECTED_SWITCHES, listSuggestedSwitches } from '../model/code/implemented-switches.ts';
import {
  isComplete,
  isTooCostly,
  JUDGING_PHASES,
  type Judgement,
  type Judging,
  judgeCode,
} from '../model/code/judge.ts';
import { locateDeviation } from '../model/code/locate-deviation.ts';
import { findMissingName } from '../model/code/missing-name.ts';
import type { ObservedDeviation } from '../model/code/observations.ts';
import { MAX_JUDGING_STEPS } from '../model/code/step-allowance.ts';
import type { CodeSubject } from '../model/code/subject.ts';
import { listCodeTests } from '../model/code/tests.ts';
import { englishTexts as en } from '../texts/english.ts';
import { type JudgeOptions, saveFoundRun } from './judge.ts';

const words = en.codeVerdict;

/** Runs `raftlight search` for a scenario with edited code, and prints the verdict that the page would show. */
export async function runJudgeCodeCommand(
  ownRun: Scenario,
  subject: CodeSubject,
  options: JudgeOptions,
  io: CliIo,
): Promise<ExitCode> {
  const { seed, seconds, out, json } = options;
  const judgement = judgeWithin(judgeCode(subject, seed, ownRun), seconds, io);
  const { phase, exhaustedIn, tests, finding, events } = judgement;
  const { deviations } = judgement.observations;

  if (isTooCostly(judgement)) {
    printDiagnostics(describeFlaw(judgement), io);
    return ExitCode.badInput;
  }

  const missingName = findMissingName(finding);
  if (missingName !== undefined) {
    printDiagnostics([`${words.noVerdict}. ${words.declare(missingName)}`], io);
    return ExitCode.badInput;
  }
  saveFoundRun(finding?.scenario ?? deviations[0]?.scenario, out, io);

  await deviationNotesPort.load();
  const text = formatJudgement(judgement);
  const lastPhase = exhaustedIn ?? phase;
  const unfinished = lastPhase === 'done' ? [] : JUDGING_PHASES.slice(JUDGING_PHASES.indexOf(lastPhase));
  const timedOut = phase !== 'done';
  if (timedOut)
    text.push(`Time ran out after ${seconds} s. ${describeUnfinished(judgement)} To finish, increase --seconds.`);
  else if (exhaustedIn !== undefined)
    text.push(
      `The code has used up its ${MAX_JUDGING_STEPS.toLocaleString('en')} steps. ${describeUnfinished(judgement)}`,
    );

  const report = {
    verdict: finding?.kind ?? 'nothingFound',
    tried: { events, timedOut, unfinished },
    ...(finding && omit(finding, 'kind')),
    cause: finding?.cause ? locateDeviation({ ...finding.cause, scenario: finding.scenario }) : null,
    deviations: deviations.map((deviation) => ({ ...locateDeviation(deviation), scenario: deviation.scenario })),
    tests: tests.map((test) => ({ name: test.name, result: test.finding?.kind ?? 'passed' })),
    suggestedSwitches: listSuggestedSwitches(subject),
    text,
    script: finding?.scenario.script?.text ?? null,
  };
  printResult(json ? JSON.stringify(report, null, 2) : joinLines(text), [out], io);
  return isAtLeast(finding, 'stuck') ? ExitCode.unsafe : ExitCode.ok;
}

const PROGRESS_INTERVAL_MS = 100;

/**
 * Returns what is known when the judging ends or the time is up. The time limit starts after the tests and the stored
 * scripts, so that their verdict is the same on every machine.
 */
function judgeWithin(judging: Judging, seconds: number, io: CliIo): Judgement {
  const startMs = performance.now();
  let deadlineMs: number | undefined;
  let shownMs = -Infinity;

  for (;;) {
    const { done, value: judgement } = judging.next();
    if (done === true) return judgement;

    const nowMs = performance.now();
    if (judgement.phase === 'search' || judgement.phase === 'shortening') {
      deadlineMs ??= nowMs + seconds * 1000;
      if (nowMs >= deadlineMs) return judgement;
    }
    if (nowMs - shownMs < PROGRESS_INTERVAL_MS) continue;

    shownMs = nowMs;
    io.progress?.(describeProgress(judgement, Math.floor((nowMs - startMs) / 1000)));
  }
}

function describeProgress({ phase, subject, tests, events }: Judgement, seconds: number): string {
  if (phase === 'tests') return `Test ${tests.length + 1} of ${listCodeTests(subject).length}, ${seconds} s`;
  return phase === 'scripts' ? `Playing the stored scripts, ${seconds} s` : en.findRun.searching(events, seconds);
}

function describeUnfinished({ phase, exhaustedIn, subject, tests }: Judgement): string {
  const testCount = listCodeTests(subject).length;
  if (exhaustedIn === 'tests')
    return `Left out: ${testCount - tests.length} of ${testCount} tests, the stored scripts and the search.`;
  if (exhaustedIn === 'scripts') return 'Left out: some of the stored scripts, and the search.';
  return phase === 'search' ? 'Left out: the rest of the search.' : 'The run is not shortened.';
}

/** Returns the lines that tell why there is no verdict, the worst finding with its cause, or the forbidden steps. */
export function describeFlaw(judgement: Judgement): string[] {
  const { finding, observations } = judgement;
  if (isTooCostly(judgement)) return [`${words.noVerdict}. ${words.tooCostly(MAX_JUDGING_STEPS)}`];
  if (finding === null) return observations.deviations.map((deviation) => `Forbidden, ${formatDeviation(deviation)}`);

  const { kind, cause, scenario } = finding;
  const lines = [`${words.kinds[kind].toUpperCase()}. ${describeWorstFinding(finding, isComplete(judgement), en)}`];
  if (cause !== null) lines.push(`Cause, ${formatDeviation({ ...cause, scenario })}`);
  return lines;
}

/** Tells the harmless steps that an exercise warns of. */
export function describeWarnings({ observations }: Judgement): string[] {
  return observations.warnings.map(formatDeviation);
}

function formatJudgement(judgement: Judgement): string[] {
  const { finding, observations } = judgement;
  const label = words.kinds[finding?.kind ?? 'nothingFound'].toUpperCase();
  const lines: string[] = [];

  if (finding !== null && finding.kind !== 'slower') {
    lines.push(...describeFlaw(judgement), ...formatStory(finding));
  } else {
    const hasSearched = judgement.events > 0;
    lines.push(`${label}. ${hasSearched ? describePass(judgement, en) : 'No harm so far.'}`);
  }

  if (!failsAsCluster(finding)) {
    for (const deviation of observations.deviations)
      lines.push(`Warning, ${formatDeviation(deviation)}`, ...formatStory(deviation));
  }
  return [...lines, ...formatTests(judgement), ...formatSuggestion(judgement.subject)];
}

function formatSuggestion(subject: CodeSubject): string[] {
  const advice = describeSuggestedSwitches(subject, en);
  if (advice === null) return [];

  const suggested = listSuggestedSwitches(subject);
  const switches = DETECTED_SWITCHES.filter((name) => subject.raft[name] || suggested.includes(name));
  const link = `#/run?${switches.map((name) => `${name}=on`).join('&')}`;
  return [advice, `  raftlight search "${link}" --code FILE`];
}

function formatDeviation(deviation: ObservedDeviation): string {
  const { step, line } = locateDeviation(deviation);
  const place = line === null ? `event ${step}` : `event ${step}, line ${line} of the code`;
  return `${place}: ${describeObservedDeviation(deviation, en)}`;
}

/** A flood has thousands of events that say the same. */
const MAX_TOLD_STEPS = 500;

function formatStory({ kind, scenario, step }: CodeFinding | ObservedDeviation): string[] {
  const lastStep = kind === 'stuck' ? Math.min(step, MAX_TOLD_STEPS) : step;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: lastStep });

  const context = { timeline, texts: en, name: (address: number) => getHostLabel(scenario, address) };
  const story = formatTranscript(buildStory(timeline, { firstStep: 1, lastStep }), context);
  return [...describeCodeAtStart(context), ...story].map((line) => `  ${line}`);
}

function formatTests({ subject, tests }: Judgement): string[] {
  const passed = tests.filter(({ finding }) => !isAtLeast(finding, 'stuck'));
  const failed = tests.filter((test) => !passed.includes(test));

  // Beside a failure, being slower is not worth a line.
  const findings = (failed.length > 0 ? failed : tests).flatMap(({ finding }) => finding ?? []);
  return [`${words.passed(passed.length, listCodeTests(subject).length)}.`, ...findings.flatMap(formatTestFinding)];
}

/** The cause of a failure is told with the verdict, but that of a cost only here. */
function formatTestFinding(finding: CodeFinding): string[] {
  const { kind, cause, scenario } = finding;
  const lines = [`  ${kind.padEnd(8)}${describeFinding(finding, en)}`];
  if (kind === 'slower' && cause !== null) lines.push(`          Cause, ${formatDeviation({ ...cause, scenario })}`);
  return lines;
}
