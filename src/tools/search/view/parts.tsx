import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { RECOVERY_LIMIT_IN_TIMEOUTS } from '../../../engine/safety/healing.ts';
import type { BackgroundJobHandle } from '../../../page/shared/background-job.ts';
import { Button } from '../../../page/shared/button.tsx';
import { appStore, useCurrentTimeline } from '../../../page/state/hooks.ts';
import { currentTimeline } from '../../../page/state/store.ts';
import { useText } from '../../../page/state/text.ts';
import type { ToolSlotProps } from '../../../page/state/tool.ts';
import type { AppState } from '../../../page/state/types.ts';
import type { SearchGoal } from '../../../run/query/goal.ts';
import type { Timeline } from '../../../run/timeline/timeline.ts';
import type { Messages } from '../../../texts/index.ts';
import { fillTemplate } from '../../../texts/text.ts';
import { decisionIn, shareOf } from '../model/chances.ts';
import type { Harm } from '../model/moves.ts';
import type { Chance } from '../model/search.ts';
import { decisionText } from '../say.ts';
import { openSearch, startSearch, taskFor } from '../state/searching.ts';

/** The question at which event of a run its end was decided. */
interface Deciding {
  readonly timeline: Timeline;
  /** The event that broke the rule. */
  readonly step: number;
  readonly chances: readonly Chance[];
  readonly isOver: boolean;
}

const deciding = createStore<{ readonly now: Deciding | null }>()(() => ({ now: null }));

let work: BackgroundJobHandle | null = null;

/** What is known for this run by now. */
function useDeciding(timeline: Timeline): Deciding | null {
  return useStore(deciding, ({ now }) => (now?.timeline === timeline ? now : null));
}

/** Plays random futures from each event before this one. What came of an earlier question is forgotten. */
function beginDeciding(state: AppState, goal: SearchGoal, step: number): void {
  stopDeciding();
  const timeline = currentTimeline(state);
  const asked: Deciding = { timeline, step, chances: [], isOver: false };
  deciding.setState({ now: asked });
  work = startSearch({ ...taskFor(state, goal, null), step, way: 'chances' }, ({ chances = [], isComplete }) => {
    deciding.setState({ now: { ...asked, chances, isOver: isComplete } });
    if (isComplete) stopDeciding();
  });
}

/** What is known by now stays. */
export function stopDeciding(): void {
  work?.stop();
}

/** Beside a safety rule that has fallen: asks since when that could hardly be avoided, and leads to that event. */
export function DecisionButton({ timeline, rule, step }: ToolSlotProps['violation']) {
  const text = useText();
  const { findRun: words } = text;
  const now = useDeciding(timeline);
  const isAsked = now?.step === step;
  const decision = isAsked ? decisionIn(now.chances) : null;
  if (timeline.spec.recorded !== undefined) return null;
  return (
    <Button
      className="quiet"
      aria-busy={isAsked && !now.isOver}
      title={decision === null ? words.decidedAbout : decisionText(decision, rule, text)}
      onClick={() => {
        const state = appStore.getState();
        if (decision === null) beginDeciding(state, { kind: 'rule', rule }, step);
        else state.seekStep(decision.after.step);
      }}
    >
      {decision === null ? words.whenDecided : fillTemplate(words.decidedAt, { step: decision.after.step })}
    </Button>
  );
}

/** At the event that decided that a safety rule would fall: how much more likely it has made this. */
export function DecisionNote({ timeline, step }: ToolSlotProps['sentence']) {
  const text = useText();
  const now = useDeciding(timeline);
  const decision = now === null ? null : decisionIn(now.chances);
  const violation = timeline.violations.find((other) => other.step === now?.step);
  if (decision?.after.step !== step || violation === undefined) return null;
  return <small>{decisionText(decision, violation.invariant, text)}</small>;
}

/** How many of the random futures after each event break the rule, as a step line over the run. 0 is at `base`, 1 at the top. */
export function ChancesStrip({ timeline, span, width, base }: ToolSlotProps['timeline']) {
  const chances = useDeciding(timeline)?.chances ?? [];
  const [first] = chances;
  if (first === undefined) return null;
  const xOf = (step: number): number => Math.round((timeline.index.atUs(step) / span) * width * 10) / 10;
  const line = chances
    .map((chance) => `H${xOf(chance.step)}V${Math.round(base * (1 - shareOf(chance)) * 10) / 10}`)
    .join('');
  return (
    <path
      fill="var(--violation)"
      fillOpacity={0.25}
      stroke="var(--violation)"
      d={`M${xOf(first.step)} ${base}${line}V${base}Z`}
    />
  );
}

/** Stands beside a rule or a property. `what`: its name, for those who hear the button alone. */
export function FindRunButton({ goal, breaking, what, isShort = false }: ToolSlotProps['rule']) {
  const { findRun: words } = useText();
  const { label, named } = wordsFor(goal, words);
  if (useCurrentTimeline().spec.recorded !== undefined && breaking === undefined) return null;
  return (
    <Button className="quiet" aria-label={named(what)} onClick={() => openSearch({ aim: goal, breaking })}>
      {isShort ? words.buttonShort : label}
    </Button>
  );
}

/** A rule that is broken on purpose is broken already, and a property that says “sometimes” is to be shown. */
function wordsFor({ kind }: SearchGoal, words: Messages['findRun']) {
  if (kind === 'anyRule') return { label: words.buttonHarm, named: words.buttonHarmFor };
  if (kind === 'sometimes') return { label: words.buttonShow, named: words.buttonShowFor };
  return { label: words.button, named: words.buttonFor };
}

/** The event that the last search was for, in the run that it found. */
interface Announced {
  readonly harm: Harm | undefined;
  readonly timeline: Timeline;
  readonly step: number;
}

const announced = createStore<{ readonly last: Announced | null }>()(() => ({ last: null }));

export function announce(last: Announced): void {
  announced.setState({ last });
}

/** The way to this event, right before it. A stop of the run says what it will do. */
export function AnnouncedEvent({ timeline, step }: ToolSlotProps['event']) {
  const { findRun: words } = useText();
  const { last } = useStore(announced);
  if (last?.timeline !== timeline || last.step !== step + 1) return null;
  const kind = last.harm?.kind;
  const lasts = kind === 'standstill' || kind === 'leftOut';
  const show = (): void => {
    const { stepForward, seekTime } = appStore.getState();
    // A single event does not show that nothing happens after it.
    if (lasts)
      seekTime(timeline.index.atUs(last.step) + RECOVERY_LIMIT_IN_TIMEOUTS * timeline.spec.electionTimeout.highUs);
    else stepForward();
  };
  return (
    <Button
      className="quiet"
      // The page with the search is gone, and this is what its user wants to press next.
      ref={(button) => button?.focus()}
      onClick={show}
    >
      {lasts ? words.showLasting[kind] : words.showEvent}
    </Button>
  );
}
