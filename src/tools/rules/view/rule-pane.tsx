import '../../../page/controls/side-pane.css';
import './rules.css';
import { type SubmitEvent, useId, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { CUSTOM_RULES, type CustomRuleName, type RuleInputs } from '../../../engine/custom-rules/definitions.ts';
import { useAppState, useToolTexts } from '../../../page/api/state.ts';
import { Button, QueryEditor, useDisplayedStep } from '../../../page/api/ui.ts';
import { getRuleCompletions, parseRule } from '../../../run/query/rule.ts';
import { listDecisionsAt } from '../../../run/timeline/decisions.ts';
import { formatInput, formatInputs } from '../describe.ts';
import { EXERCISES, listDecidingInputs } from '../model/exercises.ts';
import { applyRuleToRun, closeEditor, setSource, tryRule } from '../state/editor.ts';
import { type RuleEditorState, ruleEditorStore } from '../state/editor-store.ts';
import { getRuleTexts } from '../texts/index.ts';
import { TrialResult } from './trial-result.tsx';

/** The editor of a custom rule, beside the picture. */
export default function RulePane() {
  const editor = useStore(ruleEditorStore);
  return editor !== null && <Editor key={editor.name} editor={editor} />;
}

interface AskedRule {
  readonly step: number;
  readonly inputs: RuleInputs;
}

/** Returns the values with which the rule was asked at the current event or, failing that, where it first went wrong. */
function useAskedRule({ name, trial }: RuleEditorState): AskedRule | null {
  const { timeline, step } = useDisplayedStep();
  const here = useMemo(
    () => listDecisionsAt(timeline, step).findLast(({ custom }) => custom?.name === name)?.custom,
    [timeline, step, name],
  );
  if (here !== undefined && here !== null) return { step, inputs: here.inputs };
  const deviation = trial?.isWithheld === false ? trial.deviation : null;
  return deviation?.custom ? { step: deviation.step, inputs: deviation.custom.inputs } : null;
}

function Editor({ editor }: { readonly editor: RuleEditorState }) {
  const { rules } = useToolTexts(getRuleTexts);
  const { name, source, isExercise, trial } = editor;
  const id = useId();
  const isRecorded = useAppState(({ branches }) => branches[0]?.timeline.spec.recorded !== undefined);
  const parsed = useMemo(() => parseRule(name, source), [name, source]);
  const asked = useAskedRule(editor);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (parsed.ok) tryRule();
  };
  return (
    <aside className="side-pane rule-pane" aria-label={rules.title}>
      <header>
        <p>{isExercise ? rules.exercise(EXERCISES.indexOf(name) + 1, EXERCISES.length) : rules.title}</p>
        <Button className="quiet" onClick={closeEditor}>
          {rules.close}
        </Button>
      </header>
      <h2>
        <label htmlFor={id}>{rules.questions[name]}</label>
      </h2>
      <p className="rule-about">{CUSTOM_RULES[name].result === 'flag' ? rules.about : rules.aboutNumber}</p>
      <form onSubmit={submit}>
        <QueryEditor
          id={id}
          source={source}
          problem={parsed.ok ? null : parsed.error}
          highlight={parsed.ok && asked !== null ? parsed.value.findDecidingClause(asked.inputs) : null}
          complete={(text, caret) => getRuleCompletions(name, text, caret)}
          onChange={setSource}
        />
        <div className="rule-buttons">
          <button type="submit" className="way primary" disabled={!parsed.ok}>
            {rules.tryIt}
          </button>
          {!isExercise && !isRecorded && (
            <Button className="way" disabled={!parsed.ok} onClick={applyRuleToRun}>
              {rules.useHere}
            </Button>
          )}
          {isExercise && <Help editor={editor} />}
        </div>
      </form>
      {trial !== null && <TrialResult editor={editor} trial={trial} />}
      <InputTable
        name={name}
        asked={asked}
        answer={parsed.ok && asked !== null ? parsed.value.evaluate(asked.inputs) : null}
      />
    </aside>
  );
}

function Help({ editor: { name, trial } }: { readonly editor: RuleEditorState }) {
  const texts = useToolTexts(getRuleTexts);
  const { rules } = texts;
  const [shown, setShown] = useState<'hint' | 'raft' | null>(null);
  const deviation = trial?.deviation ?? null;
  const inputs = deviation?.custom?.inputs;
  const hint =
    deviation === null || inputs === undefined
      ? rules.noHint
      : rules.hintAt(deviation.step, formatInputs(listDecidingInputs(name, inputs), inputs, texts));
  return (
    <>
      {(['hint', 'raft'] as const).map((kind) => (
        <Button
          key={kind}
          className="way"
          aria-expanded={shown === kind}
          onClick={() => setShown(shown === kind ? null : kind)}
        >
          {rules[kind]}
        </Button>
      ))}
      <p className="rule-help" role="status">
        {shown === 'hint' ? hint : shown === 'raft' && <code>{CUSTOM_RULES[name].raft}</code>}
      </p>
    </>
  );
}

interface InputTableProps {
  readonly name: CustomRuleName;
  readonly asked: AskedRule | null;
  readonly answer: RuleInputs[string];
}

function InputTable({ name, asked, answer }: InputTableProps) {
  const { rules } = useToolTexts(getRuleTexts);
  const meanings: Readonly<Record<string, string>> = rules.inputs;
  return (
    <table className="rule-inputs">
      <caption>
        <b>{rules.canUse}</b> {asked !== null && rules.valuesAt(asked.step, formatInput(answer))}
      </caption>
      <tbody>
        {Object.keys(CUSTOM_RULES[name].inputs).map((input) => (
          <tr key={input}>
            <th scope="row">{input}</th>
            <td>{meanings[input]}</td>
            <td>{asked !== null && formatInput(asked.inputs[input])}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
