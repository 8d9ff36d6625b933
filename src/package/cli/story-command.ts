import { joinLines } from '#base/escape-controls.ts';
import { runToCompletion } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { formatFixedMs, US_PER_SECOND } from '#base/time.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { getLastActionUs } from '#engine/simulation/plan.ts';
import { describeRunDifferences } from '#languages/script/describe/written-run.ts';
import { writeRun } from '#languages/script/model/transcription/write-run.ts';
import { en } from '#languages/script/texts/english.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { getFirstStepFrom, listStoryHeadings } from '#picture/story/export.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { deviationNotesPort } from '#story/deviations.ts';
import { listStoryRows } from '#story/rows.ts';
import { buildStory } from '#story/story.ts';
import { createRelevanceTest, type StorySubject } from '#story/subject.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { formatLogs, formatTranscript } from '#texts/describe/story/transcript.ts';
import { isActionRefusal } from '#timeline/changes.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import { storyRowToJson } from '../story-rows.ts';
import { FLOOD_MESSAGE } from './code-failures.ts';
import { CODE_OPTION_HELP } from './code-option.ts';
import { type CliIo, ExitCode, extendWithProgress, printDiagnostics } from './io.ts';
import { chooseMoment, DEFAULT_UNTIL_US, type RunLimit } from './link-argument.ts';
import { findScriptLimit, listPlayedLines } from './script.ts';
import { getFileArgument, parseArguments, parseTimeOption, type Subcommand, UsageError } from './subcommand.ts';

interface StoryArguments {
  /** Null plays until a second after the last action, and at least for the default length. */
  readonly until: RunLimit | null;
  readonly fromUs: number;
  readonly about: string | null;
  readonly json: boolean;
}

/** The most steps in a story. It keeps its rows in memory, which takes up to a few kilobytes for each event. */
const MAX_STORY_STEPS = 200_000;

export const storySubcommand: Subcommand = {
  name: 'story',
  help: `raftlight story FILE                   describes what happened in a run, one line per exchange or fault
    --until 5s       ends at this virtual time
    --from 1.5s      begins at this time
    --about violation  collapses rows unrelated to the first violation; or use e68 for an event, 3 for an entry, S1 for a server
    --script         prints the run as a script instead, or exits with 2 if no script has the same outcome
    ${CODE_OPTION_HELP}
    --json           prints every row with its events, as one JSON object`,
  parse: (argv, note) => {
    const { values, positionals } = parseArguments(
      argv,
      {
        until: { type: 'string' },
        from: { type: 'string' },
        about: { type: 'string' },
        script: { type: 'boolean' },
        code: { type: 'string' },
        json: { type: 'boolean' },
        strict: { type: 'boolean' },
      },
      note,
    );

    const untilUs = parseTimeOption('--until', values.until, null);
    const fromUs = parseTimeOption('--from', values.from, 0);
    const { about = null, script = false, json = false, strict = false } = values;
    if (script && (json || about !== null || values.from !== undefined))
      throw new UsageError(
        '--script writes the whole run up to --until; it does not go with --from, --about or --json',
      );

    return {
      file: getFileArgument(positionals),
      strict,
      codeFile: values.code,
      linkParts: untilUs === null ? ['moment'] : [],
      execute: (io, scenario, link) => {
        const until = untilUs === null && !link?.moment ? findScriptLimit(scenario, null) : chooseMoment(untilUs, link);
        const args = { until, fromUs, about, json };
        return script ? printAsScript(scenario, args, io) : executeStory(scenario, args, io);
      },
    };
  },
};

async function executeStory(scenario: Scenario, args: StoryArguments, io: CliIo): Promise<ExitCode> {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const endUs = simulateToEnd(timeline, args, io);
  const input = createFigureInput(scenario, timeline, { step: timeline.steps, atUs: endUs }, args.fromUs, en);
  const firstStep = getFirstStepFrom(input);
  const problem = findWindowProblem(input, firstStep);
  const subject = problem === null ? parseSubject(args.about, input) : fail(problem);
  if (!subject.ok) {
    printDiagnostics([subject.error], io);
    return ExitCode.badInput;
  }
  printDiagnostics(listRefusedActions(input, firstStep), io, 'note');

  const lastLine = listPlayedLines(scenario, timeline.steps, io)?.lines.at(-1);
  if (lastLine?.status === 'refused')
    printDiagnostics(
      [`the script stops at line ${lastLine.line}, which Raft refuses: ${lastLine.verdict}`],
      io,
      'note',
    );

  const context = { timeline, name: input.name, texts: input.texts };
  if (args.json) {
    const isRelevant = subject.value === null ? () => true : createRelevanceTest(timeline, subject.value);
    const rows = listStoryRows(timeline, firstStep, timeline.steps).filter(isRelevant);
    io.out(`${JSON.stringify({ rows: rows.map((row) => storyRowToJson(row, context)) }, null, 2)}\n`);
    return ExitCode.ok;
  }
  await deviationNotesPort.load();
  const story = buildStory(timeline, { firstStep, lastStep: timeline.steps, subject: subject.value });
  const headings = listStoryHeadings(input, story).map(({ text }) => text);
  io.out(`${joinLines([...headings, ...formatTranscript(story, context), ...formatLogs(timeline.steps, context)])}\n`);
  return ExitCode.ok;
}

function printAsScript(scenario: Scenario, args: StoryArguments, io: CliIo): ExitCode {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  simulateToEnd(timeline, args, io);

  const written = runToCompletion(writeRun(scenario, timeline, timeline.steps));
  if (!written.ok) {
    printDiagnostics([en.scriptTexts.unwritable[written.error]], io);
    return ExitCode.badInput;
  }

  io.out(`${written.value.text}\n`);
  printDiagnostics(describeRunDifferences(written.value, en), io, 'note');
  return ExitCode.ok;
}

/** Simulates the run, and returns the time at which its story ends. */
function simulateToEnd(timeline: Timeline, { until, fromUs }: StoryArguments, io: CliIo): number {
  if (until !== null) {
    extendWithProgress(timeline, until, io);
    return until.atUs;
  }

  const endUs = Math.max(DEFAULT_UNTIL_US, getLastActionUs(timeline.spec) + US_PER_SECOND);
  extendWithProgress(timeline, { atUs: Math.min(fromUs - 1, endUs) }, io);
  extendWithProgress(timeline, { atUs: endUs, steps: timeline.steps + MAX_STORY_STEPS - 1 }, io);
  if (timeline.nextAtUs > endUs) return endUs;

  const note = `the story reaches its size limit at ${formatFixedMs(timeline.endUs)} ms; use --from for a later part`;
  printDiagnostics([note], io, 'note');
  return timeline.endUs;
}

/** Describes the actions that had no effect, as `run` does. Not all of them get a row in the story. */
function listRefusedActions({ timeline, name }: FigureInput, firstStep: number): string[] {
  const lines: string[] = [];
  for (const { step } of timeline.appliedActions) {
    if (step < firstStep || findScriptLine(timeline.spec, step) !== null) continue;

    const time = formatFixedMs(timeline.index.atUs(step));
    for (const event of timeline.eventsOf(step).filter(isActionRefusal))
      lines.push(`NOT DONE event ${step}, ${time} ms: ${describeEvent(event, name, en, null).sentence}`);
  }
  return lines;
}

function findWindowProblem({ timeline, fromUs, atUs }: FigureInput, firstStep: number): string | null {
  if (timeline.isFlooded)
    return `${formatFixedMs(timeline.endUs)} ms: ${FLOOD_MESSAGE} Give an earlier time with --until.`;
  if (timeline.isFull)
    return `--until: the run has become too large at ${formatFixedMs(timeline.endUs)} ms; expected an earlier time`;
  if (fromUs > atUs)
    return `--from: expected a time before the end of the story, which is at ${formatFixedMs(atUs)} ms`;
  if (timeline.steps - firstStep < MAX_STORY_STEPS) return null;
  const earliestMs = Math.ceil(timeline.index.atUs(timeline.steps - MAX_STORY_STEPS) / 1000) + 1;
  return `a story covers at most ${MAX_STORY_STEPS.toLocaleString('en')} events; use an earlier --until, or --from ${earliestMs}ms`;
}

function parseSubject(about: string | null, { timeline, name }: FigureInput): Result<StorySubject | null, string> {
  if (about === null) return ok(null);

  const { hosts } = timeline.worldAt(timeline.steps);
  const host = hosts.find(({ address }) => formatAddress(address) === about || name(address) === about);
  if (host !== undefined) return ok({ kind: 'host', address: host.address });

  if (about === 'violation') {
    const step = timeline.violations[0]?.step;
    return step === undefined
      ? fail(`--about: no safety rule is violated up to ${formatFixedMs(timeline.endUs)} ms; use a later --until`)
      : ok({ kind: 'event', step });
  }

  const [, isEvent, digits] = /^(e?)(\d+)$/.exec(about) ?? [];
  if (digits === undefined)
    return fail(
      `--about: expected violation, an event such as e68, an index such as 3, or a name such as S1, found "${about}"`,
    );
  const number = Number(digits);
  if (isEvent === 'e')
    return number <= timeline.steps
      ? ok({ kind: 'event', step: number })
      : fail(`--about: the story ends at event ${timeline.steps}; use a later --until`);

  const lastIndex = Math.max(...hosts.map((server) => getRaftState(server)?.log.lastIndex ?? 0));
  return number >= 1 && number <= lastIndex
    ? ok({ kind: 'entry', index: number })
    : fail(`--about: no server has an entry at index ${number} when the story ends`);
}
