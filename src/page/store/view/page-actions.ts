import type { Language } from '#texts/index.ts';
import { type FieldName, readInitialFields } from '../fields.ts';
import { pickPlaylist, withoutPlaylist } from '../place.ts';
import { appStore } from '../store.ts';
import type { AppState } from '../types.ts';
import type { ViewState } from './view.ts';
import type { RouteLocation, Viewport } from './view-types.ts';

/** Actions that concern the whole page: its link, mode, language and size. */

export function enterViewMode(mode: 'presentation' | 'speaker'): void {
  appStore.setState(({ linkOptions }) => ({ linkOptions: { mode, ...pickPlaylist(linkOptions) }, firstVisit: false }));
}

export function leaveViewMode(): void {
  appStore.setState(({ linkOptions }) => ({ linkOptions: pickPlaylist(linkOptions) }));
}

/** Activates a playlist, given as `formatLecture` writes it. */
export function enterPlaylist(list: string, item?: number): void {
  appStore.setState(({ linkOptions }) => ({
    linkOptions: { ...withoutPlaylist(linkOptions), list, ...(item !== undefined && { item }) },
  }));
}

/** Deactivates the playlist and stays on the current scene. */
export function leavePlaylist(): void {
  appStore.setState(({ linkOptions }) => ({ linkOptions: withoutPlaylist(linkOptions) }));
}

export function startOpeningLink(): void {
  appStore.setState({ isOpeningLink: true });
}

export function finishOpeningLink(): void {
  if (appStore.getState().isOpeningLink) appStore.setState({ isOpeningLink: false });
}

/** Applies the options and the language of a link whose run cannot be opened, so that an embed stays an embed. */
export function applyLinkSettings(
  settings: Partial<Pick<AppState, 'linkOptions' | 'language' | 'languageOfLink'>>,
): void {
  appStore.setState(settings);
}

export function followUrlRoute(route: RouteLocation | null): void {
  appStore.setState({ route });
}

export function endFirstVisit(): void {
  appStore.setState({ firstVisit: false });
}

/** Switches the language without saving it as a preference. */
export function showInLanguage(language: Language): void {
  appStore.setState({ language });
}

/** Reads the stored view fields again, after another tab has changed them. */
export function reloadStoredView(): void {
  appStore.setState(readInitialFields('browser'));
}

export function restoreTabFields(fields: Partial<Pick<AppState, FieldName<'tab'>>>): void {
  appStore.setState(fields);
}

export function resizeViewport(viewport: Viewport): void {
  appStore.setState({ viewport });
}

export function setDiscLines(discLines: ViewState['discLines']): void {
  appStore.setState({ discLines });
}

export function setHasRequestRows(hasRequestRows: boolean): void {
  appStore.setState({ hasRequestRows });
}

export function rememberClickedCard(position: ViewState['clickedCard']): void {
  appStore.setState({ clickedCard: position });
}

export function forgetClickedCard(): void {
  appStore.setState({ clickedCard: null });
}

/** Notifies subscribers of a change outside the store, such as a timeline that has grown or a loaded module. */
export function refreshViews(): void {
  appStore.setState(({ revision }) => ({ revision: revision + 1 }));
}
