import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { vi } from 'vitest';
import type { ClusterAction, FactType } from '#engine/cluster/types.ts';
import { DialogHost } from '#page/shell/dialog-host.tsx';
import PlacePage from '#page/shell/route-page.tsx';
import { notifyFrameListeners } from '#page/store/playback/frame.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore, capturePlace } from '#page/store/store.ts';
import { restorePlace, type StoredPlace, serializePlace } from '#page/store/stored-place.ts';
import type { Place } from '#page/store/types.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { openRoute } from '#page/store/view/route.ts';
import type { DialogRequest, RouteName, Selection } from '#page/store/view/view-types.ts';
import type { Server } from '#raft/server.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';

/** Helpers that read and drive the page's run. React has rendered each change by the time a helper returns. */

export const app = () => appStore.getState();
export const timeline = () => currentTimeline(app());
export const world = () => timeline().worldAt(app().cursor.step);

export function factTypesAt(step: number): FactType[] {
  return timeline()
    .eventsOf(step)
    .map(({ fact }) => fact.type);
}

export const factTypesAtCursor = () => factTypesAt(app().cursor.step);

/** Returns whether each server is up. */
export const serverUpStates = () => world().hosts.flatMap(({ state, up }) => (state.kind === 'server' ? [up] : []));

export function getRaftState(id: number): Server {
  const state = world().hosts[id - 1]?.state;
  if (state?.kind !== 'server') throw new Error(`S${id} is no server`);
  return state.raft;
}

/** Returns the id of the current leader, or 0 if there is none. */
export const currentLeaderId = () => [1, 2, 3, 4, 5].find((id) => getRaftState(id).role === 'leader') ?? 0;

/** Returns the current place as it comes back from the browser's history. */
export function copyPlaceThroughJson(): Place {
  const place = restorePlace(JSON.parse(JSON.stringify(serializePlace(capturePlace()))) as StoredPlace);
  if (place === null) throw new Error('the stored place is invalid');
  return place;
}

/** The page of a test starts with reduced motion. */
export function allowMotion(): void {
  appStore.playhead.reducedMotion = () => false;
}

/** Opens a scenario as the run of a first visit. */
export function openRun(scenario: Scenario): void {
  act(() => app().openScenario(scenario, { kind: 'first' }));
}

/** Opens the default scenario with the given overrides, outside the first-visit tutorial. */
export function openDefaultRun(changes: Partial<Scenario> = {}, atMs = 0): void {
  const raft = { ...defaultScenario.raft, ...changes.raft };
  act(() => {
    app().openScenario({ ...defaultScenario, ...changes, raft }, { kind: 'first' });
    appStore.setState({ firstVisit: false });
  });
  if (atMs > 0) seekToMs(atMs);
}

export async function openSceneAt(id: string, variant: string | null = null, atMs = 0): Promise<Scenario> {
  const scene = await loadSceneScenario(id, variant);
  if (!scene.ok) throw new Error(`no scene ${id} ${variant}`);
  act(() => app().openScenario(scene.value, { kind: 'scene', id, variant }));
  if (atMs > 0) seekToMs(atMs);
  return scene.value;
}

export function seekToMs(atMs: number): void {
  act(() => app().seekTime(atMs * 1000));
}

export function seekStep(step: number): void {
  act(() => {
    app().seekStep(step);
    while (app().progress !== null) appStore.playhead.frame(0);
  });
}

/** Seeks to the first step with an event of the given type. */
export function seekToFirstEvent(type: FactType): void {
  timeline().extendTo({ atUs: 500_000 });
  for (let step = 1; step <= timeline().steps; step++) if (factTypesAt(step).includes(type)) return seekStep(step);
  throw new Error(`no ${type} in the first half second`);
}

export function goToNextStop(count = 1): void {
  for (let index = 0; index < count; index++) act(() => app().jumpToStop(1));
}

export function applyActions(...actions: readonly ClusterAction[]): void {
  act(() => app().applyActions(...actions));
}

export function select(selection: Selection | null): void {
  act(() => app().select(selection));
}

/**
 * Waits for pending imports inside `act`. A lazy component that mounts outside it appears before its effects have run,
 * so a test could use it before it has taken the focus or subscribed to the store. `act` lasts as long as
 * updates keep coming, so do not use this for a page that starts a long computation.
 */
export async function mountLazyComponents(): Promise<void> {
  await act(() => vi.dynamicImportSettled());
}

/** Opens a dialog and returns it once it has rendered. */
export async function renderDialog(request: DialogRequest, name: string | RegExp): Promise<HTMLElement> {
  render(<DialogHost />);
  act(() => openDialog(request));
  await mountLazyComponents();
  return screen.findByRole('dialog', { name });
}

/** Opens a route page and waits for its heading. */
export async function renderRoute(route: RouteName, part = ''): Promise<HTMLElement> {
  act(() => openRoute(route, part));
  const page = within(render(<PlacePage />).container);
  await page.findByRole('heading', { level: 1 });
  return page.getByRole('main');
}

/** Returns the text of the command palette's first result for a query. */
export async function getFirstPaletteResult(query: string): Promise<string> {
  await renderDialog({ kind: 'palette' }, en.palette.title);
  await userEvent.type(screen.getByRole('combobox'), query);
  return screen.getAllByRole('option')[0]?.textContent ?? '';
}

/** Clears a field and types the text into it. */
export async function replaceFieldText(field: HTMLElement, text: string): Promise<void> {
  await userEvent.clear(field);
  await userEvent.type(field, text);
}

/** Runs animation frames until playback stops. */
export function playUntilPaused(): void {
  act(() => {
    for (let index = 0; index < 4000 && app().playing; index++) appStore.playhead.frame(50);
  });
}

/** Draws a frame at a time, without moving the cursor. */
export function drawFrame(displayUs: number, drawn = world()): void {
  act(() => notifyFrameListeners({ timeline: timeline(), world: drawn, displayUs, motion: null }));
}
