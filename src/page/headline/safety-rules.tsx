import { type ToggleEvent, useId, useRef, useState } from 'react';
import { createWeakCache } from '#base/memoize.ts';
import type { World } from '#engine/cluster/types.ts';
import { INVARIANTS, type InvariantName, listCheckedInvariants } from '#engine/safety/invariants.ts';
import { countRepeatedCommands } from '#engine/safety/outcomes/repeated-commands.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { type AllowedHarms, listAllowedHarms } from '#story/commands/harms.ts';
import { type Departures, deviationNotesPort } from '#story/deviations.ts';
import { Button } from '../controls/button.tsx';
import { isWorkingOnCode } from '../layout/use-layout.ts';
import { FeatureSlot } from '../loading/feature-slot.tsx';
import { getWorldAtCursor, useAppState, useAppStateShallow } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import type { AppState } from '../store/types.ts';

/** Returns the step at which each invariant was first violated, up to the cursor. */
function findFirstViolationSteps(state: AppState): { readonly [R in InvariantName]?: number } {
  const past = currentTimeline(state).violations.filter(({ step }) => step <= state.cursor.step);
  return Object.fromEntries(past.reverse().map(({ invariant, step }) => [invariant, step]));
}

const cacheHarms = createWeakCache<World, AllowedHarms>();

function getAllowedHarms(state: AppState): AllowedHarms {
  const world = getWorldAtCursor(state);
  return cacheHarms(world, [], () => listAllowedHarms(currentTimeline(state), world));
}

function listUncheckedAnswers(state: AppState): readonly number[] {
  return currentTimeline(state).uncheckedAnswers.filter((step) => step <= state.cursor.step);
}

function getDepartures(state: AppState): Departures | null {
  return deviationNotesPort.peek()?.countDepartures(currentTimeline(state), state.cursor.step) ?? null;
}

/**
 * Whether the page shows a verdict on the invariants. Small protocols have no invariants, and a tick beside the finding
 * about an unsafe recording would contradict it.
 */
function hasVerdict(state: AppState, violationCount: number): boolean {
  // A tick for this one run would seem to contradict the verdict on its code.
  if (violationCount === 0 && isWorkingOnCode(state)) return false;

  const { recorded } = currentTimeline(state).spec;
  if (recorded === undefined) return !isSmallProtocol(state.scenario);
  return recorded.isWhole && (violationCount > 0 || !recorded.isUnsafe);
}

/** Button that shows whether all invariants hold and opens their list. */
export function InvariantStatus() {
  const { narration, invariants, allowances, betweenNames } = useTexts();
  const broken = useAppStateShallow(findFirstViolationSteps);
  const staleReads = useAppStateShallow((state) => getAllowedHarms(state).staleReads);
  const repeats = useAppStateShallow((state) => getAllowedHarms(state).repeats);
  const falseFailureCount = useAppState((state) => getAllowedHarms(state).falseFailures.length);
  const uncheckedAnswers = useAppStateShallow(listUncheckedAnswers);
  const departures = useAppStateShallow(getDepartures);
  const rules = useAppStateShallow((state) => listCheckedInvariants(currentTimeline(state).spec));
  const hasEditedCode = useAppState((state) => currentTimeline(state).spec.code !== undefined);
  const list = useId();
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);

  const count = Object.keys(broken).length;
  const isHidden = useAppState((state) => !hasVerdict(state, count));
  const [stale] = staleReads;
  const [repeat] = repeats;
  const getStatus = (): { readonly label: string; readonly short: string; readonly className: string } => {
    if (count > 0)
      return {
        label: narration.broken(count, rules.length),
        short: narration.brokenShort(count),
        className: 'safety broken',
      };
    // The settings allow these harms, so they break no rule. But a tick beside them would say that all is well.
    const harms: string[] = [];
    if (stale !== undefined) harms.push(narration.staleReads(staleReads.length));
    if (repeat !== undefined) harms.push(narration.repeatedCommands(countRepeatedCommands(repeats)));
    if (falseFailureCount > 0) harms.push(narration.falseFailures(falseFailureCount));
    if (harms[0] !== undefined) return { label: harms.join(betweenNames), short: harms[0], className: 'safety broken' };
    const unchecked = narration.unchecked(uncheckedAnswers.length);
    if (uncheckedAnswers.length > 0) return { label: unchecked, short: unchecked, className: 'safety broken' };
    if (departures !== null && departures.count > 0) {
      const short = narration.departs(departures.count, departures.uncheckedAfter);
      return { label: narration.holdsBut(rules.length, short), short, className: 'safety broken' };
    }
    return { label: narration.holds(rules.length), short: narration.holdsShort, className: 'safety' };
  };
  const { label, short, className } = getStatus();

  const item = (rule: InvariantName) => {
    const allowed = broken[rule] === undefined && stale?.invariant === rule ? stale : undefined;
    const uncheckedStep = rule === 'linearizability' ? uncheckedAnswers[0] : undefined;
    const repeated = rule === 'exactlyOnce' ? repeat : undefined;
    const step = broken[rule] ?? allowed?.step ?? repeated?.step ?? uncheckedStep;
    const { title, statement } = invariants[rule];
    return (
      <li key={rule} className={step === undefined ? undefined : 'broken'}>
        <span>
          <b className="safety-name">{title}</b> {statement} {allowed !== undefined && narration.staleAllowed}{' '}
          {repeated !== undefined && allowances[repeated.allowedBy]}
          {uncheckedStep !== undefined && narration.uncheckedWhy}
        </span>
        {step !== undefined && (
          <Button variant="quiet" popoverTarget={list} onClick={() => appStore.getState().seekStep(step)}>
            {narration.event(step)}
          </Button>
        )}
        {/* A feature loads its code when its slot is rendered. */}
        {isOpen && <FeatureSlot at="rule" goal={{ kind: 'rule', rule }} what={title} isShort />}
      </li>
    );
  };

  const onToggle = ({ newState, currentTarget }: ToggleEvent<HTMLElement>): void => {
    currentTarget.style.setProperty('--button-left', `${button.current?.getBoundingClientRect().left ?? 0}px`);
    setOpen(newState === 'open');
  };

  if (isHidden) return null;

  const firstDeparture = departures?.firstStep ?? null;
  // Client guarantees are the invariants that are checked when a client receives a response.
  const guarantees = rules.filter((rule) => INVARIANTS[rule].checkAnswer !== undefined);
  return (
    <>
      <Button
        ref={button}
        className={className}
        aria-label={label}
        title={hasEditedCode ? narration.fewerRules : undefined}
        popoverTarget={list}
        data-short={short}
      >
        <span>{label}</span>
      </Button>
      <div id={list} popover="auto" role="dialog" aria-label={label} className="safety-list" onBeforeToggle={onToggle}>
        {hasEditedCode && <p>{narration.fewerRules}</p>}
        {departures !== null && (
          <p>
            {narration.departs(departures.count, departures.uncheckedAfter)}
            <br />
            {firstDeparture !== null && (
              <Button variant="quiet" popoverTarget={list} onClick={() => appStore.getState().seekStep(firstDeparture)}>
                {narration.firstDeparture(firstDeparture)}
              </Button>
            )}
          </p>
        )}
        <h2>{narration.guarantees}</h2>
        <ul>
          {repeat !== undefined && item('exactlyOnce')}
          {guarantees.map(item)}
        </ul>
        <h2>{narration.safetyRules}</h2>
        <ul>{rules.filter((rule) => !guarantees.includes(rule)).map(item)}</ul>
      </div>
    </>
  );
}
