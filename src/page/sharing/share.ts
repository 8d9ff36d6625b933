import { isArranged, type Lecture, needsListLink } from '#scenario/library/playlist.ts';
import { isLinkTooLarge, isLinkTooLong } from '#scenario/links/link.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { runJob } from '#scheduler/run-job.ts';
import { getActivePlaylist, getPlaylistLinkView } from '../scene/playlist.ts';
import { isShownToOthers } from '../store/current-run.ts';
import type { Disclosed } from '../store/link-types.ts';
import { appStore } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { disclose, discloseLecture, type LinkPurpose } from './disclosure.ts';
import { loadNoteRunLinks } from './link-fields.ts';
import type { StrandedNote } from './link-note-runs.ts';
import { formatRouteLink } from './route-link.ts';
import { writeLectureLink, writeLink } from './write-link.ts';

/** Links to what is on the screen. This reads the store, and hands what the gate discloses to write-link.ts. */

/** Returns the view options that a link preserves by default: a language set by a link, and the playlist. */
function getDefaultLinkView(state: AppState): LinkViewOptions {
  const { language, languageOfLink } = state;
  return { ...(languageOfLink && { language }), ...getPlaylistLinkView(state) };
}

interface LinkOptions {
  /** By default, an embed or a presentation is for students, and any other link for a recipient. */
  readonly purpose?: LinkPurpose;
  /** The notes and the title that the link is about to send, in place of the run's own. */
  readonly sent?: Pick<AppState, 'notes' | 'sharedMoment'> | undefined;
}

function discloseMoment(view: LinkViewOptions, { purpose, sent }: LinkOptions): Promise<Disclosed> {
  const state = { ...appStore.getState(), cursor: appStore.playhead.position(), ...sent };
  return disclose(state, purpose ?? (isShownToOthers({ linkOptions: view }) ? 'students' : 'recipient'));
}

/** Builds the URL hash that opens the current moment with the given view options. */
export async function buildLinkHash(view: LinkViewOptions = getDefaultLinkView(appStore.getState())): Promise<string> {
  return writeLink(view, await discloseMoment(view, {}));
}

/** Returns the URL hash that opens a lecture at its first item. With own scenes, it may be too long for a mail. */
export async function buildLectureHash(
  lecture: Lecture,
  purpose: LinkPurpose,
  view: LinkViewOptions = {},
): Promise<string> {
  return writeLectureLink(await discloseLecture(lecture, purpose), view);
}

export interface ShareUrl {
  readonly url: string;
  /** Some programs would cut the link. */
  readonly tooLong: boolean;
  /** Nobody could open the link. */
  readonly tooLarge?: boolean;
  readonly strandedNotes?: readonly StrandedNote[];
  /** The text of the run's script, as far as the link has it. */
  readonly script?: string | undefined;
}

/**
 * Builds the full URL of what is on the screen and reports whether it is too long to share, in which case a file is
 * needed.
 */
export async function buildShareUrl(
  page: string,
  view: LinkViewOptions = {},
  options: LinkOptions = {},
): Promise<ShareUrl> {
  const state = appStore.getState();
  const toShareUrl = (hash: string): ShareUrl => {
    const url = page.replace(/#.*$/, '') + hash;
    return { url, tooLong: isLinkTooLong(url) };
  };
  if (state.route !== null) return toShareUrl(formatRouteLink(state.route, state.resultLinks.at(-1), view.language));

  const content = await discloseMoment(view, options);
  const hash = await writeLink(
    sharesPlaylist(state, view) ? { ...view, ...getPlaylistLinkView(state) } : view,
    content,
  );
  const tooLarge = await isLinkTooLarge(hash, deflateCompression);
  const hasNotes = content.state.notes.length > 0;
  const strandedNotes = hasNotes ? await runJob((await loadNoteRunLinks()).listStrandedNotes(content, view)) : [];
  return { ...toShareUrl(hash), tooLarge, strandedNotes, script: content.state.scenario.script?.text };
}

/**
 * Whether a link carries the active playlist. An embed shows one scene, and a list with own scenes would carry all of
 * them. Only an arranged list is needed either way.
 */
export function sharesPlaylist(state: AppState, { mode }: LinkViewOptions = {}): boolean {
  return isArranged(getActivePlaylist(state)) || (mode !== 'embed' && !needsListLink(state.linkOptions.list ?? ''));
}
