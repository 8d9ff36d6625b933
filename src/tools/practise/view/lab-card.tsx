import { Button } from '../../../page/shared/button.tsx';
import '../../../page/windows/controls.css';
import '../../../page/windows/dialogs.css';
import { useEffect, useState } from 'react';
import { type BrokenRuleName, brokenRule } from '../../../engine/broken-rules/broken-rules.ts';
import { appStore, useApp } from '../../../page/state/hooks.ts';
import { showRule } from '../../../page/state/panels.ts';
import { restoreSession, sessionOf } from '../../../page/state/session.ts';
import { type App, currentTimeline } from '../../../page/state/store.ts';
import { useText } from '../../../page/state/text.ts';
import type { AppState } from '../../../page/state/types.ts';
import { ChoiceField } from '../../../page/windows/fields.tsx';
import type { Scenario } from '../../../run/scenario/types.ts';
import { editedSince } from '../../../run/timeline/edit.ts';
import { messagesOf } from '../../../texts/index.ts';
import { isFound, LAB_RULES, type LabEnd, type LabRule, labScenario } from '../model/lab.ts';

/** One rule of Raft is broken, and the user finds out which. */
export default function LabCard() {
  const { lab } = useText();
  const isSecret = useApp(({ scenario }) => scenario.secret === true);
  const end = useApp(({ source }) => (source.kind === 'lab' ? source.end : null));
  return (
    <aside style={{ minWidth: 0 }} aria-label={lab.title}>
      <div role="status">{!isSecret && end !== null && <Told end={end} />}</div>
      {isSecret && <Guessing />}
    </aside>
  );
}

function Guessing() {
  const { lab, brokenRules } = useText();
  const [guess, setGuess] = useState<BrokenRuleName>(LAB_RULES[0]);
  const [wrong, setWrong] = useState<BrokenRuleName | null>(null);
  const isBroken = useApp(hasFallen);
  useEffect(() => {
    if (isBroken) tellSecret(appStore, 'found');
  }, [isBroken]);
  const commit = (): void => {
    if (isFound(appStore.getState().scenario, guess)) tellSecret(appStore, 'guessed');
    else setWrong(guess);
  };
  return (
    <>
      <p className="window-note">{lab.about}</p>
      <ChoiceField
        label={lab.guess}
        value={guess}
        options={LAB_RULES.map((value) => ({ value, label: brokenRules[value] }))}
        onChange={(value) => setGuess(LAB_RULES.find((name) => name === value) ?? guess)}
      />
      <p role="status">{wrong !== null && lab.wrong(brokenRules[wrong])}</p>
      <div className="ways">
        <Button className="way primary" onClick={commit}>
          {lab.commit}
        </Button>
        <Button className="way" onClick={() => tellSecret(appStore, 'gaveUp')}>
          {lab.giveUp}
        </Button>
      </div>
    </>
  );
}

function Told({ end }: { readonly end: LabEnd }) {
  const { lab, brokenRules, ruleTitle } = useText();
  const broken = useApp(({ scenario }) => scenario.broken) ?? [];
  const [first] = broken;
  // Each rule that the lab breaks has its sentence; a scenario that somebody wrote can break others.
  const instead: Record<LabRule, string> & Partial<Record<BrokenRuleName, string>> = lab.instead;
  return (
    <>
      <h2>{lab.ends[end]}</h2>
      {broken.map((name) => (
        <div key={name}>
          <p className="window-note">{lab.here(ruleTitle(brokenRule(name).breaks), brokenRules[name])}</p>
          {instead[name] !== undefined && <p className="window-note">{lab.raft(instead[name])}</p>}
        </div>
      ))}
      <div className="ways">
        {first !== undefined && (
          <Button className="way" onClick={() => showRule(brokenRule(first).breaks)}>
            {lab.rule}
          </Button>
        )}
        <Button className="way primary" onClick={() => openLab(appStore)}>
          {lab.next}
        </Button>
      </div>
    </>
  );
}

/** Breaks a rule that nobody has seen chosen. */
export function openLab(app: App): void {
  const scenario = labScenario(messagesOf('en').lab.title, Date.now() % 2 ** 32);
  app.getState().openScenario(scenario, { kind: 'lab', end: null });
}

/** Whether a safety rule has fallen up to the moment on show, without a value that was set by hand. */
function hasFallen(state: AppState): boolean {
  const { step } = state.cursor;
  const timeline = currentTimeline(state);
  return timeline.violations.some((violation) => violation.step <= step) && editedSince(timeline, step) === null;
}

/** From here on the page says which rule is broken, also of what has happened before. */
function tellSecret(app: App, end: LabEnd): void {
  const state = app.getState();
  const { secret: _, ...scenario }: Scenario = state.scenario;
  const told = restoreSession(sessionOf({ ...state, scenario, source: { kind: 'lab', end } }, app.playhead.settle()));
  if (told !== null) state.openSession(told);
}
