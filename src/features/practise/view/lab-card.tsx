import '#page/styles/controls.css';
import '#page/styles/dialogs.css';
import './practise.css';
import { useState } from 'react';
import { at } from '#base/assert.ts';
import { type BrokenRuleName, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { Button } from '#page/controls/button.tsx';
import { SelectField } from '#page/controls/fields.tsx';
import { showRuleInCode, toggleDebugger } from '#page/layout/panes.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import { openTool } from '#page/scene/tools.ts';
import { useAppState } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore, capturePlace, changePlace } from '#page/store/store.ts';
import { restorePlace, serializePlace } from '#page/store/stored-place.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { AppState } from '#page/store/types.ts';
import type { Scenario } from '#scenario/types.ts';
import { findFirstManualEditStep } from '#timeline/editing/edit.ts';
import {
  createFailingLabScenario,
  createLabScenario,
  findLabBrokenRule,
  isBrokenRuleGuessCorrect,
  LAB_BROKEN_RULES,
  type LabBrokenRule,
  type LabOutcome,
} from '../model/lab.ts';
import { labRulesFoundByUser } from '../state/found-rules.ts';
import { getPractiseTexts } from '../texts/index.ts';

/** The rules to choose from, sorted alphabetically, because the lab's own order would give away the first answer. */
const CHOICES = LAB_BROKEN_RULES.toSorted();

/** The card of a lab exercise, in which one Raft rule is broken and the user finds out which. */
export default function LabCard() {
  const { lab } = useFeatureTexts(getPractiseTexts);
  const isSecret = useAppState(({ scenario }) => scenario.secret === true);
  const end = useAppState(({ source }) => (source.kind === 'lab' ? source.end : null));
  return (
    <aside style={{ minWidth: 0 }} aria-label={lab.title}>
      <div role="status">{!isSecret && end !== null && <RevealedRule end={end} />}</div>
      {isSecret && <GuessForm />}
    </aside>
  );
}

function GuessForm() {
  const { lab, brokenRules } = useFeatureTexts(getPractiseTexts);
  const [guess, setGuess] = useState<BrokenRuleName>('alwaysTruncate');
  // Hints exist only for the lab's own cluster.
  const rule = useAppState(({ scenario, source }) => (source.kind === 'lab' ? findLabBrokenRule(scenario) : undefined));
  const [wrong, setWrong] = useState<BrokenRuleName | null>(null);
  const isBroken = useAppState(hasViolation);
  const isDebuggerOpen = useLayout().isDebugging;

  const commit = (): void => {
    if (isBrokenRuleGuessCorrect(appStore.getState().scenario, guess)) revealBrokenRule(isBroken ? 'found' : 'guessed');
    else setWrong(guess);
  };

  return (
    <>
      <p className="window-note lab-about">{lab.about}</p>
      <p>
        <b>{isBroken ? lab.findCause : rule === undefined ? lab.tryAnything : lab.toTry[rule]}</b>
      </p>
      <SelectField
        label={lab.guess}
        value={guess}
        options={CHOICES.map((value) => ({ value, label: brokenRules[value] }))}
        onChange={(value) => setGuess(LAB_BROKEN_RULES.find((name) => name === value) ?? guess)}
      />
      <p role="status">{wrong !== null && lab.wrong(brokenRules[wrong])}</p>
      <div className="live-buttons lab-buttons">
        <Button variant="primary" onClick={commit}>
          {lab.commit}
        </Button>
        {isBroken && !isDebuggerOpen && (
          <Button variant="secondary" onClick={toggleDebugger}>
            {lab.debug}
          </Button>
        )}
        <Button variant="secondary" onClick={() => giveUp()}>
          {lab.giveUp}
        </Button>
      </div>
    </>
  );
}

function RevealedRule({ end }: { readonly end: LabOutcome }) {
  const { lab, brokenRules, ruleTitle } = useFeatureTexts(getPractiseTexts);
  const broken = useAppState(({ scenario }) => scenario.broken) ?? [];
  const [first] = broken;
  const rule = useAppState(({ scenario }) => findLabBrokenRule(scenario));
  // Every lab rule has an explanation, but a custom scenario can break other rules.
  const instead: Record<LabBrokenRule, string> & Partial<Record<BrokenRuleName, string>> = lab.instead;

  return (
    <>
      <h2>{lab.ends[end]}</h2>
      {broken.map((name) => (
        <div key={name}>
          <p className="window-note">{lab.here(ruleTitle(getBrokenRule(name).breaks), brokenRules[name])}</p>
          {instead[name] !== undefined && <p className="window-note">{lab.raft(instead[name])}</p>}
        </div>
      ))}
      <div className="live-buttons">
        {first !== undefined && (
          <Button variant="secondary" onClick={() => showRuleInCode(getBrokenRule(first).breaks)}>
            {lab.rule}
          </Button>
        )}
        {rule !== undefined && end !== 'found' && (
          <Button variant="secondary" onClick={() => playFailingRun(rule, end)}>
            {lab.watch}
          </Button>
        )}
        <Button variant="primary" onClick={() => openNextLabExercise(rule)}>
          {lab.next}
        </Button>
      </div>
    </>
  );
}

/**
 * Opens the exercise for the next rule that the user has not identified. A rule that was just revealed comes up again
 * last.
 */
export function openNextLabExercise(after?: LabBrokenRule): void {
  const from = after === undefined ? 0 : LAB_BROKEN_RULES.indexOf(after) + 1;
  const rotated = [...LAB_BROKEN_RULES.slice(from), ...LAB_BROKEN_RULES.slice(0, from)];
  const rule = rotated.find((candidate) => !labRulesFoundByUser.get().includes(candidate)) ?? at(rotated, 0);
  const scenario = { ...createLabScenario(getPractiseTexts('en').lab.title, rule), secret: true };
  openTool('exercise', { scenario, source: { kind: 'lab', end: null } });
}

/** Plays the run that violates an invariant. Playback stops at the violation by itself. */
function playFailingRun(rule: LabBrokenRule, end: LabOutcome): void {
  const scenario = createFailingLabScenario(getPractiseTexts('en').lab.title, rule);
  openTool('result', { scenario, source: { kind: 'lab', end } });
  appStore.getState().play();
}

function giveUp(): void {
  const rule = findLabBrokenRule(appStore.getState().scenario);
  if (rule === undefined) revealBrokenRule('gaveUp');
  else playFailingRun(rule, 'gaveUp');
}

/** Whether an invariant has been violated up to the current step, without any manual state edits. */
function hasViolation(state: AppState): boolean {
  const { step } = state.cursor;
  const timeline = currentTimeline(state);
  return (
    timeline.violations.some((violation) => violation.step <= step) && findFirstManualEditStep(timeline, step) === null
  );
}

/**
 * Reveals which rule is broken. It reopens the place without the scenario's `secret` flag, so that the rule also
 * shows in past events.
 */
function revealBrokenRule(end: LabOutcome): void {
  const state = appStore.getState();
  const { secret: _, ...scenario }: Scenario = state.scenario;
  const place = restorePlace(serializePlace({ ...capturePlace(), scenario, source: { kind: 'lab', end } }));
  if (place !== null) changePlace({ place, cause: 'navigation', history: 'skip' });
  const rule = findLabBrokenRule(scenario);
  if (rule !== undefined && end !== 'gaveUp') labRulesFoundByUser.update((found) => [...new Set([...found, rule])]);
}
