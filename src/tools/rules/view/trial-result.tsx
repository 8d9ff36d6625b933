import { useMemo } from 'react';
import { formatAddress } from '../../../engine/cluster/names.ts';
import { appStore, openDialog, useAppState, useToolTexts } from '../../../page/api/state.ts';
import { Button } from '../../../page/api/ui.ts';
import { scenarioToSpec } from '../../../run/scenario/spec.ts';
import { RULE_SEARCH_EVENTS, type RuleCounterexample } from '../../../run/search/rule-verdict.ts';
import { Timeline } from '../../../run/timeline/timeline.ts';
import { pickPrincipalEvent } from '../../../texts/principal.ts';
import { describeCoverage, describeDeviation, describeVerdict } from '../describe.ts';
import { EXERCISES } from '../model/exercises.ts';
import { openExercise, revealVerdict, showRaftBeside, stopTrial } from '../state/editor.ts';
import type { RuleEditorState, RuleTrial } from '../state/editor-store.ts';
import { getRuleTexts } from '../texts/index.ts';

interface Props {
  readonly editor: RuleEditorState;
  readonly trial: RuleTrial;
}

/** The progress of the search, its verdict, and the events of its counterexample. */
export function TrialResult({ editor, trial }: Props) {
  const texts = useToolTexts(getRuleTexts);
  const { rules } = texts;
  const { verdict, isRunning, isWithheld, events } = trial;
  const found = verdict !== null && 'step' in verdict ? verdict : null;
  const isSettled = verdict !== null && (found !== null || !isRunning);
  if (isWithheld) return <Prediction isSettled={isSettled} isRunning={isRunning} />;
  return (
    <section className="rule-result" data-verdict={isSettled ? verdict.kind : undefined}>
      <p role="status">
        {isSettled && (
          <>
            <b>{describeVerdict(verdict, texts)}</b> {describeCoverage(verdict, events, texts)}
            {editor.source !== trial.source && ` ${rules.edited}`}
          </>
        )}
      </p>
      {isRunning && (
        <p className="rule-progress">
          <progress aria-label={rules.searching} {...(found === null && { value: events, max: RULE_SEARCH_EVENTS })} />
          {found === null ? rules.searching : rules.shortening} <StopButton />
        </p>
      )}
      {found !== null && <Events editor={editor} trial={trial} found={found} />}
      {isSettled && <NextSteps editor={editor} hasCounterexample={found !== null} />}
    </section>
  );
}

/** In the room, the class predicts the verdict before it is shown. */
function Prediction({ isSettled, isRunning }: Record<'isSettled' | 'isRunning', boolean>) {
  const { rules } = useToolTexts(getRuleTexts);
  return (
    <section className="rule-result">
      <p role="status">{rules.predict}</p>
      <Button className="way primary" disabled={!isSettled} onClick={revealVerdict}>
        {isSettled ? rules.reveal : rules.searching}
      </Button>
      {isRunning && !isSettled && <StopButton />}
    </section>
  );
}

function StopButton() {
  return (
    <Button className="quiet" onClick={stopTrial}>
      {useToolTexts(getRuleTexts).rules.stop}
    </Button>
  );
}

function NextSteps({ editor, hasCounterexample }: Pick<Props, 'editor'> & { readonly hasCounterexample: boolean }) {
  const { rules } = useToolTexts(getRuleTexts);
  const canCompare = useAppState(({ source, branches }) => source.kind === 'rule' && branches.length === 1);
  const next = EXERCISES[EXERCISES.indexOf(editor.name) + 1];
  if (hasCounterexample)
    return (
      canCompare && (
        <Button className="way" onClick={showRaftBeside}>
          {rules.beside}
        </Button>
      )
    );
  return (
    editor.isExercise && (
      <div className="rule-buttons">
        {next !== undefined && (
          <Button className="way" onClick={() => openExercise(next)}>
            {rules.next}
          </Button>
        )}
        <Button className="way" onClick={() => openDialog({ kind: 'share' })}>
          {rules.share}
        </Button>
      </div>
    )
  );
}

/** A run that has not been shortened yet can have hundreds of events. */
const MAX_LISTED_EVENTS = 40;

function Events({ editor, trial: { deviation }, found }: Props & { readonly found: RuleCounterexample }) {
  const texts = useToolTexts(getRuleTexts);
  const current = useAppState(({ cursor }) => cursor.step);
  const rows = useMemo(() => {
    const timeline = Timeline.of(scenarioToSpec(found.scenario));
    const last = Math.max(found.step, deviation?.step ?? 0);
    timeline.extendTo({ steps: last });
    const first = Math.max(1, last - MAX_LISTED_EVENTS + 1);
    return Array.from({ length: last - first + 1 }, (_, nth) => {
      const event = pickPrincipalEvent(timeline.eventsOf(first + nth));
      return { step: first + nth, title: event === null ? '' : texts.describe(event, formatAddress).title };
    });
  }, [found, deviation, texts]);
  return (
    <ol className="rule-events" aria-label={texts.rules.events}>
      {rows.map(({ step, title }) => (
        <li key={step} value={step} className={step === deviation?.step ? 'deviates' : undefined}>
          <Button aria-current={step === current} onClick={() => appStore.getState().seekStep(step)}>
            {step === deviation?.step ? describeDeviation(editor.name, deviation, texts) : title}
          </Button>
        </li>
      ))}
    </ol>
  );
}
