import { joinLines } from '#base/escape-controls.ts';
import { fail, ok } from '#base/result.ts';
import { runToCompletion } from '#base/work.ts';
import { describeFlaw } from '#features/find-run/command-line/judge-code.ts';
import { isFlawless, isTooCostly, judgeCode } from '#features/find-run/model/code/judge.ts';
import { type CliIo, ExitCode, printDiagnostics } from '#package/cli/io.ts';
import type { TaskLoader } from '#package/cli/link-argument.ts';
import type { Scenario } from '#scenario/types.ts';
import { BUILD_STEPS, getStepSubject, LAST_STEP, parseStepNumber } from './model/steps.ts';
import { messages } from './texts/en/index.ts';

const EMPTY_CLUSTER: Scenario = { raftlight: 1, servers: 3 };

/** Opens a link to Build Raft for the command line, where `raftlight check` runs the tests of its steps again. */
export const buildTaskLoader: TaskLoader = (link) => {
  const written = link.kind === 'written' && link.request?.kind === 'build' ? link.request.step : link.view.build;
  if (written === undefined) return undefined;

  const step = written === '' ? LAST_STEP : parseStepNumber(written);
  if (step === undefined) return fail(messages.build.noStep(written, LAST_STEP));

  const scenario = link.kind === 'run' ? link.scenario : EMPTY_CLUSTER;
  return ok({
    scenario,
    slips: [],
    takesCode: true,
    check: ({ code }, _, json, io) => checkSteps(code, step, json, io),
  });
};

/** Stops at the first failing step, since every later step includes its tests. */
function checkSteps(code: string | undefined, requiredStep: number, json: boolean, io: CliIo): ExitCode {
  if (code === undefined) {
    printDiagnostics(['this link has no code; pass the link from Share in Build Raft, or add --code FILE'], io);
    return ExitCode.badInput;
  }

  let passedStep = 0;
  let flaw: readonly string[] = [];
  while (passedStep < LAST_STEP && flaw.length === 0) {
    io.progress?.(messages.build.stepList(passedStep + 1, LAST_STEP));
    const judgement = runToCompletion(judgeCode(getStepSubject(passedStep + 1, code)));
    if (isFlawless(judgement)) passedStep++;
    else flaw = describeFlaw(judgement);

    if (isTooCostly(judgement) && passedStep < requiredStep) {
      printDiagnostics(
        flaw.map((line) => `Step ${passedStep + 1}: ${line}`),
        io,
      );
      return ExitCode.badInput;
    }
  }

  const solved = passedStep >= requiredStep;
  const steps = BUILD_STEPS.map(({ name }, index) => ({
    step: index + 1,
    title: messages.build.steps[name].title,
    passed: index < passedStep,
  }));

  const text = [
    `${solved ? 'SOLVED' : 'NOT SOLVED'} Build Raft up to step ${requiredStep}: ${passedStep} of ${LAST_STEP} steps pass`,
  ];
  const failed = steps[passedStep];
  if (failed !== undefined) text.push(`Step ${failed.step} fails: ${failed.title}`, ...flaw.map((line) => `  ${line}`));

  io.out(`${json ? JSON.stringify({ step: requiredStep, solved, steps, text }, null, 2) : joinLines(text)}\n`);
  return solved ? ExitCode.ok : ExitCode.unsolved;
}
