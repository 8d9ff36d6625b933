import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { LogicalClockKind, PictureName, Scenario } from '../../run/scenario/types.ts';
import { useAppState } from '../store/hooks.ts';
import { openPanel } from '../store/panels.ts';

/** Creates a display option whose default comes from the scenario and which the user can override. */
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

/** Which logical timestamps are shown on the events of the space-time diagram. */
const stamps = createViewOption<LogicalClockKind>(({ view }) => view?.stamps ?? 'none');
export const { of: getTimestampMode, useChosen: useTimestampMode, choose: setTimestampMode } = stamps;

/** The scene-specific diagram. Lessons have none, because these diagrams are about Raft's elections and terms. */
const pictures = createViewOption<PictureName>(({ view, lesson }) =>
  lesson === undefined ? (view?.picture ?? 'none') : 'none',
);
export const { of: getSceneDiagram, useChosen: useSceneDiagram } = pictures;

export function setSceneDiagram(scenario: Scenario, picture: PictureName): void {
  if (scenario.lesson === undefined) pictures.choose(scenario, picture);
  openPanel(picture === 'none' ? 'logs' : 'picture');
}

export interface SceneDiagramProps {
  /** True while a question is open, in which case anything that gives away its answer is hidden. */
  readonly isAsking: boolean;
}
