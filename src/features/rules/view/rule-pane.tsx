import './rules.css';
import { type ReactNode, type SubmitEvent, useId, useMemo, useState } from 'react';
import { CUSTOM_RULES, type CustomRuleName, type RuleInputs } from '#engine/custom-rules/definitions.ts';
import { Button } from '#page/controls/button.tsx';
import { PaneHeader } from '#page/controls/pane-header.tsx';
import { QueryEditor } from '#page/controls/query-editor.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { useFollowUp } from '#page/scene/follow-up.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { useAppState, useAppStateShallow } from '#page/store/hooks.ts';
import { isPresentationMode, isProjectorWindow } from '#page/store/selectors.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { getRuleCompletions, type ParsedRule, parseRule } from '#scenario/conditions/rule.ts';
import { findCustomDeviation } from '#story/custom-rules.ts';
import { relabelHost } from '#texts/host-namer.ts';
import { listDecisionsAt } from '#timeline/decisions.ts';
import { formatInput, formatInputs } from '../describe.ts';
import { EXERCISES, isClauseMissing, listDecidingInputs, NAIVE_RULES } from '../model/exercises.ts';
import {
  applyRuleToRun,
  closeEditor,
  discardEditor,
  openExercise,
  setSource,
  showFullEditor,
  tryRule,
} from '../state/editor.ts';
import { getRuleEditor, type RuleEditorState } from '../state/editor-store.ts';
import { getShownCounterexample } from '../state/trial.ts';
import { getRuleTexts } from '../texts/index.ts';
import { getRuleLabels } from '../texts/labels.ts';
import { TrialResult } from './trial-result.tsx';

/** The editor of a custom rule. While a lecture shows a run, only the ways back remain of it. */
export default function RulePane() {
  const { rules } = useFeatureTexts(getRuleTexts);
  const editor = useAppStateShallow(getRuleEditor);
  const isLecture = useAppState(isPresentationMode);
  const isProjector = useAppState(isProjectorWindow);
  if (editor === undefined) return null;
  if (!isLecture || editor.layout === 'full')
    return <Editor key={editor.name} editor={editor} isProjector={isProjector} />;
  return (
    !isProjector && (
      <div className="rule-bar">
        <Button variant="secondary" onClick={showFullEditor}>
          {rules.backToRule}
        </Button>
        <CloseButton editor={editor} />
      </div>
    )
  );
}

function CloseButton({ editor }: { readonly editor: RuleEditorState }) {
  const { rules } = useFeatureTexts(getRuleTexts);
  return (
    <Button variant={editor.interruptsLecture ? 'secondary' : 'quiet'} onClick={closeEditor}>
      {editor.interruptsLecture ? rules.backToLecture : rules.close}
    </Button>
  );
}

interface AskedRule {
  /** Null for the deciding row of the counterexample. */
  readonly step: number | null;
  readonly inputs: RuleInputs;
}

/** Returns the values with which the rule went wrong in the counterexample, or null. */
function useWrongInputs({ trial }: RuleEditorState): RuleInputs | null {
  const shown = getShownCounterexample(trial);
  return useMemo(() => {
    if (!shown?.deciding) return null;
    const { timeline, deciding, counterexample } = shown;
    return findCustomDeviation(timeline, deciding.step, counterexample.scenario.rules ?? {})?.inputs ?? null;
  }, [shown]);
}

/** Returns the values with which the rule was asked at the event beside the editor, or else where it went wrong. */
function useAskedRule({ name, layout }: RuleEditorState, wrong: RuleInputs | null): AskedRule | null {
  const { timeline, step } = useDisplayedStep();
  const here = useMemo(
    () => listDecisionsAt(timeline, step).findLast(({ custom }) => custom?.name === name)?.custom,
    [timeline, step, name],
  );
  if (here && layout === 'side') return { step, inputs: here.inputs };
  return wrong && { step: null, inputs: wrong };
}

const HELP_TOPICS = ['hint', 'raft'] as const;
type HelpTopic = (typeof HELP_TOPICS)[number];

function Editor({ editor, isProjector }: { readonly editor: RuleEditorState; readonly isProjector: boolean }) {
  const texts = useFeatureTexts(getRuleTexts);
  const { rules } = texts;
  const { name, isExercise, layout, trial } = editor;
  // From an exercise, the code opens in another run, and Back finds the editor again.
  const makeRoomForCode = (): void => {
    if (!isExercise) discardEditor();
  };
  const id = useId();
  const [help, setHelp] = useState<HelpTopic | null>(null);
  const wrong = useWrongInputs(editor);
  const asked = useAskedRule(editor, wrong);

  const hasStory = layout === 'full' && getShownCounterexample(trial) !== null;
  const isLecture = useAppState(isPresentationMode);
  // In a lecture, the story and the prediction need the place of the table.
  const hasTable = !isLecture || (!hasStory && trial?.prediction !== 'open');
  const topics = isExercise ? HELP_TOPICS : [];

  return (
    <aside
      className={`pane rule-pane ${layout === 'full' ? 'rule-full' : 'side-pane'}`}
      aria-label={rules.title}
      data-story={hasStory}
      data-projector={isProjector}
    >
      <EditorHeader editor={editor} fieldId={id} />
      <RuleForm id={id} editor={editor} asked={asked}>
        {topics.map((topic) => (
          <Button
            key={topic}
            variant="quiet"
            aria-expanded={help === topic}
            onClick={() => setHelp(help === topic ? null : topic)}
          >
            {rules[topic]}
          </Button>
        ))}
      </RuleForm>
      <p className="rule-help" role="status">
        {help === 'raft' && <code>{CUSTOM_RULES[name].raft}</code>}
        {help === 'hint' &&
          (wrong === null ? rules.noHint : rules.hintAt(formatInputs(listDecidingInputs(name, wrong), wrong, texts)))}
      </p>
      {trial !== null && <TrialResult editor={editor} trial={trial} wrong={wrong} />}
      {trial === null && <Instructions editor={editor} />}
      {hasTable && <InputTable editor={editor} asked={asked} />}
      {!isLecture && !hasStory && (
        <div className="rule-buttons">
          <FeatureSlot at="ownBug" className="button" rule={CUSTOM_RULES[name].decides} onOpen={makeRoomForCode} />
        </div>
      )}
    </aside>
  );
}

/** Stands in the place of the verdict until the rule has been tried. */
function Instructions({ editor: { name, source, isExercise } }: { readonly editor: RuleEditorState }) {
  const { rules } = useFeatureTexts(getRuleTexts);
  const syntax = CUSTOM_RULES[name].result === 'flag' ? rules.about : rules.aboutNumber;
  if (!isExercise) return <p className="rule-about">{syntax}</p>;

  return (
    <div className="rule-about">
      <h3>{source === NAIVE_RULES[name] ? rules.isWrong : rules.isUntried}</h3>
      <ol>
        {rules.steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <p>{syntax}</p>
    </div>
  );
}

/**
 * Shows the rule's question and the exercise's number. In the course, a button to the next step replaces the number.
 */
function EditorHeader({ editor, fieldId }: { readonly editor: RuleEditorState; readonly fieldId: string }) {
  const { rules } = useFeatureTexts(getRuleTexts);
  const { name, isExercise, trial } = editor;
  const followUp = useFollowUp();
  const courseStep = isExercise ? followUp : null;
  const isNumbered = isExercise && courseStep === null;

  const question = <label htmlFor={fieldId}>{rules.questions[name]}</label>;
  const nextStep = courseStep !== null && (
    <Button
      variant={trial?.verdict?.kind === 'sameAsRaft' ? 'primary' : 'quiet'}
      onClick={() => void courseStep.open()}
    >
      {courseStep.label}
    </Button>
  );

  if (editor.layout === 'side' && !editor.interruptsLecture)
    return (
      <>
        <PaneHeader title={rules.title} onClose={closeEditor}>
          {nextStep}
        </PaneHeader>
        {isNumbered && <ExercisePicker current={name} />}
        <h3 className="rule-question">{question}</h3>
      </>
    );

  return (
    <header>
      {!isExercise && <p>{rules.title}</p>}
      {isNumbered && <ExercisePicker current={name} />}
      <h2 className="rule-question">{question}</h2>
      {nextStep}
      <CloseButton editor={editor} />
    </header>
  );
}

function ExercisePicker({ current }: { readonly current: CustomRuleName }) {
  const { rules } = useFeatureTexts(getRuleTexts);
  const labels = useFeatureTexts(getRuleLabels);
  return (
    <select
      className="rule-picker"
      aria-label={rules.choose}
      value={current}
      onChange={({ target }) => openExercise(EXERCISES[target.selectedIndex])}
    >
      {EXERCISES.map((name, index) => (
        <option key={name} value={name}>
          {rules.exercise(index + 1, EXERCISES.length, labels.rules[name])}
        </option>
      ))}
    </select>
  );
}

/**
 * Returns the clause to mark in the rule's text, or null. In a counterexample the mark reads as blame, so it is only
 * for a clause that decides wrongly on its own.
 */
function findClauseToMark({ name, source }: RuleEditorState, rule: ParsedRule, { step, inputs }: AskedRule) {
  const isOneClauseWrong = !isClauseMissing(name, source, inputs) && rule.listDecidingTests(inputs).length === 1;
  return step !== null || isOneClauseWrong ? rule.findDecidingClause(inputs) : null;
}

interface RuleFormProps extends InputTableProps {
  /** The id of the field. */
  readonly id: string;
  /** Further buttons. */
  readonly children: ReactNode;
}

function RuleForm({ id, editor, asked, children }: RuleFormProps) {
  const { rules } = useFeatureTexts(getRuleTexts);
  const { name, source, isExercise, interruptsLecture } = editor;
  const isRecorded = useAppState((state) => getCurrentRun(state).base === 'recording');
  const parsed = useMemo(() => parseRule(name, source), [name, source]);
  const isSolved = editor.trial?.verdict?.kind === 'sameAsRaft' && editor.trial.source === source;

  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (!parsed.ok) return;
    tryRule();
    // The field would swallow the keys of a clicker.
    if (interruptsLecture) document.getElementById(id)?.blur();
  };

  return (
    <form onSubmit={submit}>
      <div>
        <QueryEditor
          id={id}
          source={source}
          problem={parsed.ok ? null : parsed.error}
          highlight={parsed.ok && asked !== null ? findClauseToMark(editor, parsed.value, asked) : null}
          complete={(text, caret) => getRuleCompletions(name, text, caret)}
          onChange={setSource}
        />
      </div>
      <div className="rule-buttons">
        <Button type="submit" variant={isSolved ? 'secondary' : 'primary'} disabled={!parsed.ok}>
          {rules.tryIt}
        </Button>
        {!isExercise && !isRecorded && (
          <Button variant="secondary" disabled={!parsed.ok} onClick={applyRuleToRun}>
            {rules.useHere}
          </Button>
        )}
        {children}
      </div>
    </form>
  );
}

interface InputTableProps {
  readonly editor: RuleEditorState;
  readonly asked: AskedRule | null;
}

function InputTable({ editor, asked }: InputTableProps) {
  const nameHost = useHostNamer();
  const { rules } = useFeatureTexts(getRuleTexts);
  const { name, source } = editor;
  const parsed = parseRule(name, source);
  const answer = parsed.ok && asked !== null ? parsed.value.evaluate(asked.inputs) : null;
  const hasMark = parsed.ok && asked !== null && findClauseToMark(editor, parsed.value, asked) !== null;
  const meanings: Readonly<Record<string, string>> = rules.inputs;

  return (
    <table className="rule-inputs">
      <caption>
        <b>{rules.canUse}</b> {asked !== null && rules.valuesAt(asked.step, formatInput(answer))}
        {hasMark && <div>{rules.marked}</div>}
      </caption>
      <tbody>
        {Object.keys(CUSTOM_RULES[name].inputs).map((input) => (
          <tr key={input}>
            <th scope="row" translate="no">
              {input}
            </th>
            <td>{meanings[input]}</td>
            <td>{asked !== null && relabelHost(formatInput(asked.inputs[input]), nameHost)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
