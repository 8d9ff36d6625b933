import { encodeWorld, stateHash } from '#engine/cluster/encode.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { onPageEnd } from '#scheduler/page-lifetime.ts';
import { toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';

/** Read-only API for the browser console that returns plain data about the current moment. */
interface RaftlightConsole {
  /** Returns the cursor's step and its virtual time in microseconds. */
  position: () => { step: number; atUs: number; playing: boolean; branch: number };
  /** The state at the cursor, as docs/reference/traces.md describes it. */
  state: () => unknown;
  stateHash: () => string;
  /** The explained events of a step (default: the cursor's), as docs/reference/traces.md describes them. */
  events: (step?: number) => unknown[];
  /** The scenario of the current branch, actions included, as docs/reference/scenario-format.md describes it. */
  scenario: () => unknown;
}

declare global {
  interface Window {
    raftlight?: RaftlightConsole;
  }
}

export function installConsoleApi(): void {
  const world = () => currentTimeline(appStore.getState()).worldAt(appStore.getState().cursor.step);
  window.raftlight = {
    position: () => {
      const { cursor, playing, branchId } = appStore.getState();
      return { ...cursor, playing, branch: branchId };
    },
    state: () => encodeWorld(world()),
    stateHash: () => stateHash(world()),
    events: (step = appStore.getState().cursor.step) =>
      currentTimeline(appStore.getState()).eventsOf(step).map(traceEventToJson),
    scenario: () => toScenarioWithActions(appStore.getState().scenario, currentTimeline(appStore.getState())),
  };
  onPageEnd(() => Reflect.deleteProperty(window, 'raftlight'));
}
