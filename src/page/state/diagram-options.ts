import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { LogicalClockKind, PictureName, Scenario } from '../../run/scenario/types.ts';
import { useAppState } from './hooks.ts';
import { openPanel } from './panels.ts';

/** A way to look at a scenario. The scenario only says what to begin with, and whoever looks may choose another. */
function createViewOption<T>(getDefault: (scenario: Scenario) => T) {
  const chosen = createStore<{ readonly scenario: Scenario; readonly value: T } | null>()(() => null);
  const of = (scenario: Scenario, override = chosen.getState()): T =>
    override?.scenario === scenario ? override.value : getDefault(scenario);
  const useChosen = (): T => {
    const override = useStore(chosen);
    return useAppState(({ scenario }) => of(scenario, override));
  };
  return { of, useChosen, choose: (scenario: Scenario, value: T) => chosen.setState({ scenario, value }, true) };
}

/** What stands on the events of the space-time diagram. */
const stamps = createViewOption<LogicalClockKind>(({ view }) => view?.stamps ?? 'none');
export const { of: getTimestampMode, useChosen: useTimestampMode, choose: setTimestampMode } = stamps;

/** The picture that a scene brings. Small protocols have none, as these pictures speak of Raft's elections and terms. */
const pictures = createViewOption<PictureName>(({ view, lesson }) =>
  lesson === undefined ? (view?.picture ?? 'none') : 'none',
);
export const { of: getSceneDiagram, useChosen: useSceneDiagram } = pictures;

export function setSceneDiagram(scenario: Scenario, picture: PictureName): void {
  if (scenario.lesson === undefined) pictures.choose(scenario, picture);
  openPanel(picture === 'none' ? 'logs' : 'picture');
}
