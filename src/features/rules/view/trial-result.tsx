import { useMemo, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import type { RuleInputs } from '#engine/custom-rules/definitions.ts';
import { compareScriptRuns, compareTimedRuns } from '#features/find-run/describe/compared-runs.ts';
import { explainCounterexample } from '#features/find-run/describe/scripted-counterexample.ts';
import { RULE_SEARCH_EVENTS, type RuleVerdict } from '#features/find-run/model/rule-verdict.ts';
import { CounterexampleView } from '#features/find-run/view/counterexample-view.tsx';
import { Button } from '#page/controls/button.tsx';
import { VerdictRow } from '#page/controls/verdict-row.tsx';
import { scrollIntoSight } from '#page/input/scrolling.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { useFollowUp } from '#page/scene/follow-up.ts';
import { openShare } from '#page/sharing/open-share.ts';
import { useAppState } from '#page/store/hooks.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { formatChoiceLabel } from '#scenario/choice-labels.ts';
import { describeEvidence, describeVerdict } from '../describe.ts';
import { EXERCISES, isClauseMissing } from '../model/exercises.ts';
import {
  debugCounterexample,
  editCounterexample,
  openExercise,
  playCounterexample,
  revealVerdict,
  searchOn,
  showFullEditor,
  stopTrial,
  withTitle,
} from '../state/editor.ts';
import type { RuleEditorState, RuleTrial } from '../state/editor-store.ts';
import { getSettledVerdict, getShownCounterexample, getShownRows } from '../state/trial.ts';
import { getRuleTexts } from '../texts/index.ts';

interface Props {
  readonly editor: RuleEditorState;
  readonly trial: RuleTrial;
  /** The values with which the rule went wrong in the counterexample. */
  readonly wrong: RuleInputs | null;
}

/** The progress of the search, its verdict, and the story of its counterexample. */
export function TrialResult({ editor, trial, wrong }: Props) {
  const texts = useFeatureTexts(getRuleTexts);
  const { rules } = texts;
  const verdict = getSettledVerdict(trial);
  const shown = getShownCounterexample(trial);
  const servers = shown?.timeline.spec.servers;
  if (trial.prediction === 'open') return <Prediction trial={trial} />;

  return (
    <>
      <div className="rule-result" data-verdict={verdict?.kind}>
        <VerdictRow
          tone={verdict !== null && 'step' in verdict ? 'failed' : 'neutral'}
          title={verdict === null ? undefined : describeVerdict(verdict, texts, trial.script)}
        >
          {verdict !== null && (
            <>
              {describeEvidence(verdict, trial, texts)}
              {wrong !== null && isClauseMissing(editor.name, trial.source, wrong) && ` ${rules.missing}`}
              {servers !== undefined && trial.prediction === null && ` ${rules.clusterSize(servers)}`}
              {editor.source !== trial.source && ` ${rules.edited}`}
            </>
          )}
        </VerdictRow>
        {(trial.progress === 'running' || trial.progress === 'writing') && <Progress trial={trial} />}
        {verdict !== null && (
          <div className="rule-buttons">
            <NextSteps editor={editor} verdict={verdict} />
            {shown !== null && trial.prediction === null && (
              <FeatureSlot
                at="counterexample"
                className="button"
                getScenario={() => withTitle(shown.counterexample.scenario)}
              />
            )}
          </div>
        )}
      </div>
      {editor.layout === 'full' && <Stories trial={trial} />}
    </>
  );
}

function Progress({ trial: { verdict, events, seed, progress } }: Pick<Props, 'trial'>) {
  const { rules } = useFeatureTexts(getRuleTexts);
  const kind = verdict?.kind === 'unsafe' || verdict?.kind === 'stuck' ? verdict.kind : null;
  const share = kind === null && seed === 1 && { value: events, max: RULE_SEARCH_EVENTS };
  return (
    <p className="rule-progress">
      <progress aria-label={rules.searching} {...share} />
      {kind === null ? rules.searching : rules.searchingOn[kind]} {progress === 'running' && <StopButton />}
    </p>
  );
}

/**
 * The height at which a presented story is laid out before it is zoomed. Its smallest text has 12 px, and must have 3 %
 * of the height.
 */
const PROJECTOR_LAYOUT_HEIGHT = 400;
/** On an upright screen, the width limits the zoom instead. */
const MIN_LAYOUT_WIDTH = 390;

function subscribeToResize(onResize: () => void): () => void {
  addEventListener('resize', onResize);
  return () => removeEventListener('resize', onResize);
}

const getProjectorZoom = (): number => Math.min(innerHeight / PROJECTOR_LAYOUT_HEIGHT, innerWidth / MIN_LAYOUT_WIDTH);

function Stories({ trial }: Pick<Props, 'trial'>) {
  const isPresenting = useAppState(({ linkOptions }) => linkOptions.mode === 'presentation');
  const projectorZoom = useSyncExternalStore(subscribeToResize, getProjectorZoom);
  const texts = useFeatureTexts(getRuleTexts);
  const shown = getShownCounterexample(trial);
  const runs = useMemo(() => {
    if (shown === null) return null;
    if (shown.script === null) return compareTimedRuns(shown.counterexample.scenario, shown.stories, texts);
    return compareScriptRuns(shown.script, explainCounterexample(shown.script, texts).lines, texts);
  }, [shown, texts]);
  if (shown === null || runs === null) return null;

  const isLecture = trial.prediction !== null;
  const { first, showsOnlyHarm = false } = isLecture ? getShownRows(shown, trial.offset) : { first: 0 };
  return (
    <CounterexampleView
      runs={runs}
      first={first}
      showsOnlyHarm={showsOnlyHarm}
      zoom={isPresenting ? projectorZoom : 1}
      isAlwaysCompared={isLecture}
    />
  );
}

/** Asks the class in a lecture to predict the verdict before it is shown. */
function Prediction({ trial }: Pick<Props, 'trial'>) {
  const { rules } = useFeatureTexts(getRuleTexts);
  const isSettled = getSettledVerdict(trial) !== null;

  return (
    <div className="rule-prediction">
      <p role="status">
        <b>{rules.predict}</b>
      </p>
      <FeatureSlot at="answers">
        <div className="answers">
          {rules.predictions.map((option, index) => (
            <div key={option} className="button answer">
              <b>{formatChoiceLabel('letters', index)}</b> {option}
            </div>
          ))}
        </div>
      </FeatureSlot>
      <div className="rule-buttons">
        <Button variant="primary" disabled={!isSettled} onClick={revealVerdict}>
          {isSettled ? rules.reveal : rules.searching}
        </Button>
        {!isSettled && trial.progress === 'running' && <StopButton />}
      </div>
    </div>
  );
}

function StopButton() {
  return (
    <Button variant="quiet" onClick={stopTrial}>
      {useFeatureTexts(getRuleTexts).rules.stop}
    </Button>
  );
}

type Step = readonly [label: string, onClick: () => void];

/** Plays the counterexample and scrolls to the picture, which on a narrow screen is below the editor. */
function playInView(): void {
  flushSync(playCounterexample);
  scrollIntoSight(document.querySelector('.rule-pane.side-pane ~ .live'), 'start');
}

/** The buttons that lead on from a verdict. Only a rule that is the same as Raft's is a solution. */
function NextSteps({ editor, verdict }: Pick<Props, 'editor'> & { readonly verdict: RuleVerdict }) {
  const { rules, story } = useFeatureTexts(getRuleTexts);
  const isLecture = useAppState(isPresentationMode);
  const isInCourse = useFollowUp() !== null;
  const next = editor.isExercise && !isInCourse ? EXERCISES[EXERCISES.indexOf(editor.name) + 1] : undefined;

  const steps: Step[] = [];
  if ('step' in verdict) {
    if (editor.layout === 'side') steps.push([rules.showStory, showFullEditor]);
    steps.push([rules.play, playInView]);
    if (!isLecture && editor.trial?.script) steps.push([story.counterexample.openScript, editCounterexample]);
    if (!isLecture) steps.push([rules.debug, debugCounterexample]);
  } else {
    const isSolved = verdict.kind === 'sameAsRaft';
    if (!isSolved) steps.push([rules.searchOn, searchOn]);
    if (next !== undefined) steps.push([isSolved ? rules.next : rules.skip, () => openExercise(next)]);
    if (isSolved && editor.isExercise) steps.push([rules.share, openShare]);
  }

  return steps.map(([label, onClick]) => (
    <Button key={label} variant="secondary" onClick={onClick}>
      {label}
    </Button>
  ));
}
