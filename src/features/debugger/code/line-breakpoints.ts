import type { Address } from '#engine/simulation/types.ts';
import { createLineTrigger } from '#languages/code/page/line-trigger.ts';
import { createBreakpoint } from '#page/store/breakpoints/breakpoints.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';

export function listBreakpointLineIds({ breakpoints }: AppState): string[] {
  return breakpoints.filter(({ isOn }) => isOn).flatMap(({ trigger }) => trigger.stored.line?.id ?? []);
}

export function removeLineBreakpoint(id: string): void {
  const { breakpoints, setBreakpoints } = appStore.getState();
  setBreakpoints(breakpoints.filter(({ trigger }) => trigger.stored.line?.id !== id));
}

/** Sets the line's only breakpoint. Without `servers`, it is for all of them. */
export function setLineBreakpoint(id: string, servers: readonly Address[] = []): void {
  removeLineBreakpoint(id);
  const { breakpoints, setBreakpoints } = appStore.getState();
  setBreakpoints([...breakpoints, createBreakpoint(createLineTrigger({ id, servers }))]);
}

export function toggleLineBreakpoint(id: string): void {
  const state = appStore.getState();
  if (listBreakpointLineIds(state).includes(id)) removeLineBreakpoint(id);
  else setLineBreakpoint(id, state.followedServers);
}
