import { Button } from '#page/controls/button.tsx';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { CodeExercise } from '#page/store/types.ts';
import { getSolution, listChangedFunctions } from '../model/solution.ts';
import { LAST_STEP } from '../model/step-numbers.ts';
import { BUILD_STEPS } from '../model/steps.ts';
import { useDueStep } from '../state/progress.ts';
import { openStep, replaceLabProgram } from '../state/session.ts';
import { getBuildTexts } from '../texts/index.ts';

interface StepMenuProps {
  readonly exercise: CodeExercise;
  readonly passedStep: number;
}

/** The progress bar, which opens the list of steps. */
export function StepMenu({ exercise, passedStep }: StepMenuProps) {
  const { step, isReceived } = exercise;
  const { build } = useFeatureTexts(getBuildTexts);
  const ownDueStep = useDueStep();
  const dueStep = isReceived ? (exercise.dueStep ?? LAST_STEP) : ownDueStep;
  const stepCount = step > dueStep || (isReceived && passedStep > dueStep) ? LAST_STEP : dueStep;
  const label = build.stepList(step, stepCount);

  const bar = BUILD_STEPS.slice(0, stepCount).map(({ name }, index) => (
    <i key={name} data-current={index + 1 === step || undefined} data-passed={index < passedStep || undefined} />
  ));

  return (
    <PopoverMenu
      label={label}
      width={360}
      button={{ className: 'build-progress', 'aria-label': label, title: label, children: bar }}
    >
      {BUILD_STEPS.map(({ name }, index) => (
        <Button
          key={name}
          aria-current={index + 1 === step && 'step'}
          onClick={() => void openStep(index + 1, isReceived)}
        >
          {build.heading(index + 1, build.steps[name].title)} {index < passedStep && <small>{build.passed}</small>}
          {index >= passedStep && index >= dueStep && <small>{build.notDue}</small>}
        </Button>
      ))}
      {!isReceived && (
        <Button onClick={() => void replaceLabProgram(getSolution(step - 1), step)}>
          {step === 1 ? build.startOver : build.startFrom(step - 1)}
        </Button>
      )}
    </PopoverMenu>
  );
}

export function SolutionMenu({ step }: { readonly step: number }) {
  const { build } = useFeatureTexts(getBuildTexts);

  return (
    <PopoverMenu label={build.solution} width={640} button={{ children: build.solution }}>
      <p>{build.aboutSolution}</p>
      <pre className="build-solution">
        {listChangedFunctions(step).map(({ id, text, step: addedIn }) =>
          addedIn === step && text !== '' ? <ins key={id}>{text}</ins> : <span key={id}>{text}</span>,
        )}
      </pre>
      <Button onClick={() => void replaceLabProgram(getSolution(step), step)}>{build.useSolution}</Button>
    </PopoverMenu>
  );
}
