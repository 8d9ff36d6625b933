import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { LogicalClockKind, PictureName, Scenario } from '../../run/scenario/types.ts';
import { useApp } from './hooks.ts';
import { openPanel } from './panels.ts';

/** A way to look at a scenario. The scenario only says what to begin with, and whoever looks may choose another. */
function choice<T>(first: (scenario: Scenario) => T) {
  const chosen = createStore<{ readonly scenario: Scenario; readonly value: T } | null>()(() => null);
  const of = (scenario: Scenario, now = chosen.getState()): T =>
    now?.scenario === scenario ? now.value : first(scenario);
  const useChosen = (): T => {
    const now = useStore(chosen);
    return useApp(({ scenario }) => of(scenario, now));
  };
  return { of, useChosen, choose: (scenario: Scenario, value: T) => chosen.setState({ scenario, value }, true) };
}

/** What stands on the events of the space-time diagram. */
const stamps = choice<LogicalClockKind>(({ view }) => view?.stamps ?? 'none');
export const { of: stampsOf, useChosen: useStamps, choose: chooseStamps } = stamps;

/** The picture that a scene brings. Small protocols have none, as these pictures speak of Raft's elections and terms. */
const pictures = choice<PictureName>(({ view, lesson }) => (lesson === undefined ? (view?.picture ?? 'none') : 'none'));
export const { of: pictureOf, useChosen: usePicture } = pictures;

export function choosePicture(scenario: Scenario, picture: PictureName): void {
  if (scenario.lesson === undefined) pictures.choose(scenario, picture);
  openPanel(picture === 'none' ? 'logs' : 'picture');
}
