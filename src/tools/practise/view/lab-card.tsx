import { Button } from '../../../page/shared/button.tsx';
import '../../../page/windows/controls.css';
import '../../../page/windows/dialogs.css';
import { useEffect, useState } from 'react';
import { at } from '../../../base/assert.ts';
import { type BrokenRuleName, getBrokenRule } from '../../../engine/broken-rules/broken-rules.ts';
import { appStore, useAppState } from '../../../page/state/hooks.ts';
import { showRuleInSummary } from '../../../page/state/panels.ts';
import { persistedValue } from '../../../page/state/persisted.ts';
import { restoreSession, serializeSession } from '../../../page/state/session.ts';
import { type App, currentTimeline } from '../../../page/state/store.ts';
import { useText } from '../../../page/state/text.ts';
import type { AppState } from '../../../page/state/types.ts';
import { SelectField } from '../../../page/windows/fields.tsx';
import type { Scenario } from '../../../run/scenario/types.ts';
import { findFirstManualEditStep } from '../../../run/timeline/edit.ts';
import { getMessages } from '../../../texts/index.ts';
import {
  failingScenario,
  isFound,
  LAB_RULES,
  type LabEnd,
  type LabRule,
  labRuleOf,
  labScenario,
} from '../model/lab.ts';

/** The rules that the person has found. */
export const foundRules = persistedValue<readonly LabRule[]>(
  'lab',
  (text) => LAB_RULES.filter((rule) => text?.split(',').includes(rule) === true),
  String,
);

/** In another order than that of the lab, which would give the first one away. */
const CHOICES = LAB_RULES.toSorted();

/** One rule of Raft is broken, and the user finds out which. */
export default function LabCard() {
  const { lab } = useText();
  const isSecret = useAppState(({ scenario }) => scenario.secret === true);
  const end = useAppState(({ source }) => (source.kind === 'lab' ? source.end : null));
  return (
    <aside style={{ minWidth: 0 }} aria-label={lab.title}>
      <div role="status">{!isSecret && end !== null && <Told end={end} />}</div>
      {isSecret && <Guessing />}
    </aside>
  );
}

function Guessing() {
  const { lab, brokenRules } = useText();
  const [guess, setGuess] = useState<BrokenRuleName>('alwaysTruncate');
  // What to try is known only for the cluster of the lab.
  const rule = useAppState(({ scenario, source }) => (source.kind === 'lab' ? labRuleOf(scenario) : undefined));
  const [wrong, setWrong] = useState<BrokenRuleName | null>(null);
  const isBroken = useAppState(hasFallen);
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
      <p>
        <b>{rule === undefined ? lab.tryAnything : lab.toTry[rule]}</b>
      </p>
      <SelectField
        label={lab.guess}
        value={guess}
        options={CHOICES.map((value) => ({ value, label: brokenRules[value] }))}
        onChange={(value) => setGuess(LAB_RULES.find((name) => name === value) ?? guess)}
      />
      <p role="status">{wrong !== null && lab.wrong(brokenRules[wrong])}</p>
      <div className="ways">
        <Button className="way primary" onClick={commit}>
          {lab.commit}
        </Button>
        <Button className="way" onClick={() => giveUp(appStore)}>
          {lab.giveUp}
        </Button>
      </div>
    </>
  );
}

function Told({ end }: { readonly end: LabEnd }) {
  const { lab, brokenRules, ruleTitle } = useText();
  const broken = useAppState(({ scenario }) => scenario.broken) ?? [];
  const [first] = broken;
  const rule = useAppState(({ scenario }) => labRuleOf(scenario));
  // Each rule that the lab breaks has its sentence; a scenario that somebody wrote can break others.
  const instead: Record<LabRule, string> & Partial<Record<BrokenRuleName, string>> = lab.instead;
  return (
    <>
      <h2>{lab.ends[end]}</h2>
      {broken.map((name) => (
        <div key={name}>
          <p className="window-note">{lab.here(ruleTitle(getBrokenRule(name).breaks), brokenRules[name])}</p>
          {instead[name] !== undefined && <p className="window-note">{lab.raft(instead[name])}</p>}
        </div>
      ))}
      <div className="ways">
        {first !== undefined && (
          <Button className="way" onClick={() => showRuleInSummary(getBrokenRule(first).breaks)}>
            {lab.rule}
          </Button>
        )}
        {rule !== undefined && end !== 'found' && (
          <Button className="way" onClick={() => showFailing(appStore, rule, end)}>
            {lab.watch}
          </Button>
        )}
        <Button className="way primary" onClick={() => openLab(appStore, rule)}>
          {lab.next}
        </Button>
      </div>
    </>
  );
}

/** Breaks the next rule that the person has not found. One that was just told comes again after all the others. */
export function openLab(app: App, after?: LabRule): void {
  const from = after === undefined ? 0 : LAB_RULES.indexOf(after) + 1;
  const inTurn = [...LAB_RULES.slice(from), ...LAB_RULES.slice(0, from)];
  const rule = inTurn.find((one) => !foundRules.get().includes(one)) ?? at(inTurn, 0);
  const scenario = { ...labScenario(getMessages('en').lab.title, rule), secret: true };
  app.getState().openScenario(scenario, { kind: 'lab', end: null });
}

/** Play stops by itself where the safety rule falls. */
function showFailing(app: App, rule: LabRule, end: LabEnd): void {
  app.getState().openScenario(failingScenario(getMessages('en').lab.title, rule), { kind: 'lab', end });
  app.getState().play();
}

function giveUp(app: App): void {
  const rule = labRuleOf(app.getState().scenario);
  if (rule === undefined) tellSecret(app, 'gaveUp');
  else showFailing(app, rule, 'gaveUp');
}

/** Whether a safety rule has fallen up to the moment on show, without a value that was set by hand. */
function hasFallen(state: AppState): boolean {
  const { step } = state.cursor;
  const timeline = currentTimeline(state);
  return (
    timeline.violations.some((violation) => violation.step <= step) && findFirstManualEditStep(timeline, step) === null
  );
}

/** From here on the page says which rule is broken, also of what has happened before. */
function tellSecret(app: App, end: LabEnd): void {
  const state = app.getState();
  const { secret: _, ...scenario }: Scenario = state.scenario;
  const told = restoreSession(
    serializeSession({ ...state, scenario, source: { kind: 'lab', end } }, app.playhead.settle()),
  );
  if (told !== null) state.openSession(told);
  const rule = labRuleOf(scenario);
  if (rule !== undefined && end !== 'gaveUp') foundRules.update((found) => [...new Set([...found, rule])]);
}
