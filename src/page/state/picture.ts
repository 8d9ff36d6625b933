import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { PictureName, Scenario } from '../../run/scenario/types.ts';
import { useApp } from './hooks.ts';
import { openPanel } from './panels.ts';

interface Chosen {
  readonly scenario: Scenario | null;
  readonly picture: PictureName;
}

/** Which picture somebody chose for a scenario, as with stamps: a scenario only says what to begin with. */
const chosen = createStore<Chosen>()(() => ({ scenario: null, picture: 'none' }));

export function choosePicture(scenario: Scenario, picture: PictureName): void {
  chosen.setState({ scenario, picture });
  openPanel(picture === 'none' ? 'logs' : 'picture');
}

export function pictureOf(scenario: Scenario): PictureName {
  // They speak of Raft's elections and terms.
  if (scenario.lesson !== undefined) return 'none';
  const { scenario: of, picture } = chosen.getState();
  return of === scenario ? picture : (scenario.view?.picture ?? 'none');
}

/** What stands where the logs are; `none` for the logs themselves. */
export function usePicture(): PictureName {
  const scenario = useApp((state) => state.scenario);
  useStore(chosen);
  return pictureOf(scenario);
}
