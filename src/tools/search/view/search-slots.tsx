import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { RECOVERY_LIMIT_IN_TIMEOUTS } from '../../../engine/safety/healing.ts';
import { Button } from '../../../page/shared/button.tsx';
import { useCurrentTimeline } from '../../../page/state/hooks.ts';
import { appStore, currentTimeline } from '../../../page/state/store.ts';
import { useToolTexts } from '../../../page/state/text.ts';
import type { ToolSlotProps } from '../../../page/state/tool.ts';
import type { AppState } from '../../../page/state/types.ts';
import type { SearchGoal } from '../../../run/query/goal.ts';
import type { ClientVisibleHarm } from '../../../run/search/moves.ts';
import { findDecisiveStep, getRolloutHitRate } from '../../../run/search/outcome-probability.ts';
import type { StepRolloutCounts } from '../../../run/search/search.ts';
import type { Timeline } from '../../../run/timeline/timeline.ts';
import type { BackgroundJobHandle } from '../../../runner/background-job.ts';
import { fillTemplate } from '../../../texts/text.ts';
import { describeProbabilityJump } from '../describe.ts';
import { createSearchTask, openSearchPage, startSearchWorker } from '../state/search-store.ts';
import { getSearchTexts, type SearchTexts } from '../texts/index.ts';

/** The state of the analysis that finds the event at which a run's outcome was decided. */
interface DecisiveStepAnalysis {
  readonly timeline: Timeline;
  /** The step that violated the invariant. */
  readonly step: number;
  readonly chances: readonly StepRolloutCounts[];
  readonly isOver: boolean;
}

const analysisStore = createStore<{ readonly now: DecisiveStepAnalysis | null }>()(() => ({ now: null }));

let runningAnalysis: BackgroundJobHandle | null = null;

/** Returns the current analysis if it belongs to this timeline, otherwise null. */
function useAnalysis(timeline: Timeline): DecisiveStepAnalysis | null {
  return useStore(analysisStore, ({ now }) => (now?.timeline === timeline ? now : null));
}

/** Starts simulating random rollouts from each step before this one, replacing any earlier analysis. */
function startAnalysis(state: AppState, goal: SearchGoal, step: number): void {
  stopDecisiveStepAnalysis();
  const timeline = currentTimeline(state);
  const initial: DecisiveStepAnalysis = { timeline, step, chances: [], isOver: false };
  analysisStore.setState({ now: initial });
  runningAnalysis = startSearchWorker(
    { ...createSearchTask(state, goal, null), step, way: 'chances' },
    ({ chances = [], isComplete }) => {
      analysisStore.setState({ now: { ...initial, chances, isOver: isComplete } });
      if (isComplete) stopDecisiveStepAnalysis();
    },
  );
}

/** Stops the analysis and keeps its results so far. */
export function stopDecisiveStepAnalysis(): void {
  runningAnalysis?.stop();
}

/** A button next to a violation that finds the event that made it likely, and then jumps to that event. */
export function FindDecisiveStepButton({ timeline, rule, step }: ToolSlotProps['violation']) {
  const text = useToolTexts(getSearchTexts);
  const { findRun: messages } = text;
  const analysis = useAnalysis(timeline);
  const isAsked = analysis?.step === step;
  const decision = isAsked ? findDecisiveStep(analysis.chances) : null;
  if (timeline.spec.recorded !== undefined) return null;
  return (
    <Button
      className="quiet"
      aria-busy={isAsked && !analysis.isOver}
      title={decision === null ? messages.decidedAbout : describeProbabilityJump(decision, rule, text)}
      onClick={() => {
        const state = appStore.getState();
        if (decision === null) startAnalysis(state, { kind: 'rule', rule }, step);
        else state.seekStep(decision.after.step);
      }}
    >
      {decision === null ? messages.whenDecided : fillTemplate(messages.decidedAt, { step: decision.after.step })}
    </Button>
  );
}

/** At the decisive event, shows how much it raised the probability of the violation. */
export function DecisiveStepNote({ timeline, step }: ToolSlotProps['sentence']) {
  const text = useToolTexts(getSearchTexts);
  const analysis = useAnalysis(timeline);
  const decision = analysis === null ? null : findDecisiveStep(analysis.chances);
  const violation = timeline.violations.find((other) => other.step === analysis?.step);
  if (decision?.after.step !== step || violation === undefined) return null;
  return <small>{describeProbabilityJump(decision, violation.invariant, text)}</small>;
}

/**
 * Draws the probability of the violation after each event as a step chart over the timeline, from 0 at `base` to 1 at
 * the top.
 */
export function ViolationProbabilityStrip({ timeline, span, width, base }: ToolSlotProps['timeline']) {
  const chances = useAnalysis(timeline)?.chances ?? [];
  const [first] = chances;
  if (first === undefined) return null;
  const toX = (step: number): number => Math.round((timeline.index.atUs(step) / span) * width * 10) / 10;
  const line = chances
    .map((chance) => `H${toX(chance.step)}V${Math.round(base * (1 - getRolloutHitRate(chance)) * 10) / 10}`)
    .join('');
  return (
    <path
      fill="var(--violation)"
      fillOpacity={0.25}
      stroke="var(--violation)"
      d={`M${toX(first.step)} ${base}${line}V${base}Z`}
    />
  );
}

/** A button next to a rule or property that searches for a matching run. `what` names the rule for screen readers. */
export function FindRunButton({ goal, breaking, what, isShort = false }: ToolSlotProps['rule']) {
  const { findRun: messages } = useToolTexts(getSearchTexts);
  const { label, named } = getButtonLabels(goal, messages);
  if (useCurrentTimeline().spec.recorded !== undefined && breaking === undefined) return null;
  return (
    <Button className="quiet" aria-label={named(what)} onClick={() => openSearchPage({ aim: goal, breaking })}>
      {isShort ? messages.buttonShort : label}
    </Button>
  );
}

/** Picks the label: find the harm of a broken rule, find an example of a "sometimes" property, or find a violation. */
function getButtonLabels({ kind }: SearchGoal, messages: SearchTexts['findRun']) {
  if (kind === 'anyRule') return { label: messages.buttonHarm, named: messages.buttonHarmFor };
  if (kind === 'sometimes') return { label: messages.buttonShow, named: messages.buttonShowFor };
  return { label: messages.button, named: messages.buttonFor };
}

/** The decisive event of the run that the last search found. */
interface UpcomingFoundEvent {
  readonly harm: ClientVisibleHarm | undefined;
  readonly timeline: Timeline;
  readonly step: number;
}

const upcomingEventStore = createStore<{ readonly last: UpcomingFoundEvent | null }>()(() => ({ last: null }));

export function setUpcomingFoundEvent(last: UpcomingFoundEvent): void {
  upcomingEventStore.setState({ last });
}

/**
 * A button shown just before the found run's decisive event, which plays that event. A stop describes what it will do.
 */
export function ShowFoundEventButton({ timeline, step }: ToolSlotProps['event']) {
  const { findRun: messages } = useToolTexts(getSearchTexts);
  const { last } = useStore(upcomingEventStore);
  if (last?.timeline !== timeline || last.step !== step + 1) return null;
  const kind = last.harm?.kind;
  const isPermanent = kind === 'standstill' || kind === 'leftOut';
  const show = (): void => {
    const { stepForward, seekTime } = appStore.getState();
    // A single event cannot show a stall, so skip ahead in time.
    if (isPermanent)
      seekTime(timeline.index.atUs(last.step) + RECOVERY_LIMIT_IN_TIMEOUTS * timeline.spec.electionTimeout.highUs);
    else stepForward();
  };
  return (
    <Button
      className="quiet"
      // Take the focus: the search page has just closed, and this is the button that the user will press next.
      ref={(button) => button?.focus()}
      onClick={show}
    >
      {isPermanent ? messages.showLasting[kind] : messages.showEvent}
    </Button>
  );
}
