import type { RunStop } from '#analysis/questions/answer.ts';
import { findHiddenValues, type HiddenValues, NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { createWeakCache, weakMemoize } from '#base/memoize.ts';
import { parseAddressOrThrow, parseMessageRef } from '#engine/cluster/names.ts';
import type { Address, MessageRef } from '#engine/simulation/types.ts';
import type { FocusJson, TableColumn, TranslatedTextJson } from '#scenario/types.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { getLastReachedStop, getRunStops, getStopAtCursor } from '../store/scene/scene-stops.ts';
import type { AppState } from '../store/types.ts';
import { findOpenQuestion, getDisplayedQuestion } from './quiz.ts';
import { withoutWhatIf } from './survey.ts';

/** What a stop is about. An empty list dims nothing of its kind. */
export interface StopFocus {
  readonly servers: readonly Address[];
  /** Without a term, an item stands for every entry at its index. */
  readonly entries: NonNullable<FocusJson['entries']>;
  readonly messages: readonly MessageRef[];
  readonly majorities: readonly { readonly servers: readonly Address[]; readonly label: TranslatedTextJson }[];
}

const NO_FOCUS: StopFocus = { servers: [], entries: [], messages: [], majorities: [] };

export const parseFocus = weakMemoize(
  ({ servers = [], entries = [], messages = [], majorities = [] }: FocusJson): StopFocus => ({
    servers: servers.map(parseAddressOrThrow),
    entries,
    messages: messages.flatMap((name) => parseMessageRef(name) ?? []),
    majorities: majorities.map(({ servers, label }) => ({ servers: servers.map(parseAddressOrThrow), label })),
  }),
);

/** Returns the focus of the answer or stop at the cursor, as a stable object. Empty between stops and during playback. */
export function getStopFocus(state: AppState): StopFocus {
  const question = getDisplayedQuestion(state);
  const answerFocus = question?.stage === 'resolved' ? question.json.answerFocus : undefined;
  const focus = answerFocus ?? getStopAtCursor(state)?.focus;
  return focus === undefined ? NO_FOCUS : parseFocus(focus);
}

const cacheHidden = createWeakCache<RunStop, HiddenValues>();

/** Returns what the page hides because it would give away the open question, as a stable object. */
export function getHiddenValues(state: AppState): HiddenValues {
  const stop = getRunStops(state)[findOpenQuestion(state) ?? -1];
  if (stop === undefined) return NOTHING_HIDDEN;

  const world = getWorldAtCursor(state);
  return cacheHidden(stop, [world.hosts.length], () => findHiddenValues(stop, world));
}

/** Returns where the scene wants the server table. Like columns and cells, a stop's choice lasts until the next stop. */
export function getTablePlacement(state: AppState): NonNullable<FocusJson['table']> {
  return getLastReachedStop(state)?.focus?.table ?? state.scenario.view?.table ?? 'beside';
}

export function listSceneColumns(state: AppState): readonly TableColumn[] {
  return [...(state.scenario.view?.columns ?? []), ...(getLastReachedStop(state)?.focus?.columns ?? [])];
}

export function areCellsNeutral(state: AppState): boolean {
  return (getLastReachedStop(state)?.focus?.cells ?? state.scenario.view?.cells) === 'neutral';
}

/** Returns the view that the scene requests. Before the first stop, that stop's view applies, to avoid a layout shift. */
export function getRequestedView(state: AppState): FocusJson['view'] {
  // An answer can fall on a later stop, whose view would hide the entries that the answer outlines.
  const question = getDisplayedQuestion(state);
  if (question?.stage === 'resolved' && question.json.answerFocus?.ranges !== undefined)
    return question.json.focus?.view;

  const stop = getLastReachedStop(state);
  if (stop !== null) return stop.focus?.view;

  const scene = withoutWhatIf(state);
  const firstView = getRunStops(scene)[0]?.focus?.view;
  const isWhatIf = scene !== state;
  // A what-if inherits the view only if it is the space-time diagram, which shows how the timing differs.
  return isWhatIf && firstView !== 'spacetime' ? undefined : firstView;
}
