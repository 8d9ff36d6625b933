import { joinLines } from '#base/escape-controls.ts';
import { omit } from '#base/omit.ts';
import { runToCompletion } from '#base/work.ts';
import { type CliIo, ExitCode, printResult } from '#package/cli/io.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getHostLabel, type Scenario } from '#scenario/types.ts';
import { buildStory } from '#story/story.ts';
import { describeCodeAtStart } from '#texts/describe/story/differences.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { Timeline } from '#timeline/timeline.ts';
import { describeFinding } from '../describe/code-finding.ts';
import { type CodeFinding, isAtLeast } from '../model/code/finding.ts';
import type { CodeTestResult } from '../model/code/run-test.ts';
import { searchCode } from '../model/code/search-code.ts';
import { simplifyFinding } from '../model/code/simplify.ts';
import { tryStoredRuns } from '../model/code/stored-runs.ts';
import type { CodeSubject } from '../model/code/subject.ts';
import { englishTexts as en } from '../texts/english.ts';
import { type JudgeOptions, saveFoundRun, searchWithin } from './judge.ts';

const words = en.codeVerdict;

/** Runs `raftlight search` for a scenario with edited code, and prints the verdict that the page would show. */
export function runJudgeCodeCommand(
  ownRun: Scenario,
  subject: CodeSubject,
  options: JudgeOptions,
  io: CliIo,
): ExitCode {
  const { seed, seconds, out, json } = options;
  const { tests, finding: known } = runToCompletion(tryStoredRuns(subject, { ownRun }));
  const { events, timedOut, finding: found } = searchWithin(searchCode({ subject, seed, known }), seconds, io);
  const finding = found === null || found === known ? known : runToCompletion(simplifyFinding(found));
  if (!saveFoundRun(finding?.scenario, out, io)) return ExitCode.badInput;

  const verdict = finding?.kind ?? 'nothingFound';
  const sentence = finding === null ? words.tried(tests.length, events) : describeFinding(finding, en);
  const text = [`${words.kinds[verdict].toUpperCase()}. ${sentence}`];
  if (finding !== null) text.push(...formatStory(finding));
  text.push(...formatTests(tests));
  if (timedOut) text.push(`Time ran out after ${seconds} s. To finish the search, increase --seconds.`);

  const report = {
    verdict,
    tried: { events, timedOut },
    ...(finding && omit(finding, 'kind')),
    tests: tests.map((test) => ({ name: test.name, result: test.finding?.kind ?? 'passed' })),
    text,
    script: finding?.scenario.script?.text ?? null,
  };
  printResult(json ? JSON.stringify(report, null, 2) : joinLines(text), [out], io);
  return isAtLeast(finding, 'stuck') ? ExitCode.unsafe : ExitCode.ok;
}

/** A flood has thousands of events that say the same. */
const MAX_TOLD_STEPS = 500;

function formatStory({ kind, scenario, step }: CodeFinding): string[] {
  const lastStep = kind === 'stuck' || kind === 'slower' ? Math.min(step, MAX_TOLD_STEPS) : step;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: lastStep });

  const context = { timeline, texts: en, name: (address: number) => getHostLabel(scenario, address) };
  const story = formatTranscript(buildStory(timeline, { firstStep: 1, lastStep }), context);
  return [...describeCodeAtStart(context), ...story].map((line) => `  ${line}`);
}

function formatTests(tests: readonly CodeTestResult[]): string[] {
  const passed = tests.filter(({ finding }) => !isAtLeast(finding, 'stuck'));
  const findings = tests.flatMap(({ finding }) => finding ?? []);
  return [
    `${words.passed(passed.length, tests.length)}.`,
    ...findings.map((finding) => `  ${finding.kind.padEnd(8)}${describeFinding(finding, en)}`),
  ];
}
