import { omit } from '#base/omit.ts';
import { stateHashIncrementally } from '#engine/cluster/encode.ts';
import {
  formatLecture,
  isArranged,
  type Lecture,
  needsListLink,
  type PlaylistItem,
} from '#scenario/library/playlist.ts';
import { formatScriptLink } from '#scenario/links/handwritten-link.ts';
import {
  appendLinkDebug,
  appendLinkMoment,
  appendLinkNotes,
  appendLinkOriginal,
  appendLinkPlaylist,
  appendLinkRuns,
  appendLinkScreen,
  encodeListLink,
  encodeRunLinkIncrementally,
  isLinkTooLong,
} from '#scenario/links/link.ts';
import { formatSceneLink, type LinkViewOptions, type SceneLink } from '#scenario/links/scene-link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { runJob } from '#scheduler/run-job.ts';
import { getActivePlaylist, getOriginalPosition, getPlaylistPosition } from '../scene/playlist.ts';
import { getBranchScenario } from '../store/branches/branching.ts';
import { getComparedBranches } from '../store/branches/comparison.ts';
import { hasOnlyOwnActions, toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import { findOriginalSceneBranch, getCurrentBranch, getCurrentRun } from '../store/current-run.ts';
import { getFeatures } from '../store/feature.ts';
import type { Disclosed } from '../store/link-types.ts';
import { withoutPlaylist } from '../store/place.ts';
import type { Branch, RunCursor, ScenarioOrigin } from '../store/types.ts';
import { getPageBaseUrl } from '../store/view/page-url.ts';
import { loadComparisonLinks, writeParts } from './link-fields.ts';
import type { LinkParts } from './link-parts.ts';

/** Turns what the gate has disclosed (disclosure.ts) into the hash of a link. */

/** Returns the URL hash of a link. Features can supply their own kinds of link. */
export function writeLink(requested: LinkViewOptions, content: Disclosed): Promise<string> {
  const { list } = content.state.linkOptions;
  const view = requested.list === undefined || list === undefined ? requested : { ...requested, list };

  for (const { getLinkHash } of getFeatures()) {
    const hash = getLinkHash?.(view, content) ?? null;
    if (hash !== null) return hash;
  }
  return buildScenarioLinkHash(view, content);
}

/** Builds the hash of a moment as a scene or run link, ignoring any feature-specific link format. */
export async function buildScenarioLinkHash(view: LinkViewOptions, content: Disclosed): Promise<string> {
  const { state } = content;
  const { cursor } = state;
  const { recorded } = getCurrentBranch(state).timeline.spec;
  if (recorded !== undefined) return recorded.hashAt((findOriginalSceneBranch(state)?.cursor ?? cursor).step);

  // Of two runs side by side, the link's own is the first.
  const [branch = getCurrentBranch(state)] = getComparedBranches(state) ?? [];
  const isCurrent = branch.id === state.branchId;
  const position = isCurrent ? cursor : (await loadComparisonLinks()).getCursorIn(state, branch, cursor);
  const parts = await writeParts(content, view);
  const hash = await appendParts(await buildBranchHash(state, branch, position, view), parts);

  // The text of a script is much shorter than the actions that it compiles to.
  const { script } = state.scenario;
  const needsText = isLinkTooLong(getPageBaseUrl().url + hash) && isOnlyScript(content, parts, view);
  return script !== undefined && needsText ? formatScriptLink(script.text, cursor.step, view) : hash;
}

async function appendParts(run: string, { runs, details, notes, debug, original, screen }: LinkParts): Promise<string> {
  let hash = run;
  if (runs !== undefined) hash = await appendLinkRuns(hash, runs, deflateCompression);
  if (details !== undefined) hash = await appendLinkMoment(hash, details, deflateCompression);
  if (notes !== undefined) hash = await appendLinkNotes(hash, notes, deflateCompression);
  if (debug !== undefined) hash = await appendLinkDebug(hash, debug, deflateCompression);
  if (original !== undefined) hash = await appendLinkOriginal(hash, original, deflateCompression);
  if (screen !== undefined) hash = await appendLinkScreen(hash, screen, deflateCompression);
  return hash;
}

/**
 * Whether a link of the script's text is enough. It holds no code, title, notes, breakpoints, second run or playlist.
 */
function isOnlyScript({ state }: Disclosed, parts: LinkParts, view: LinkViewOptions): boolean {
  const { details, notes, debug, screen } = parts;
  const others = [state.scenario.code, details?.title, notes, debug, screen?.beside];
  const isListed = isArranged(getActivePlaylist({ linkOptions: view }));
  return getCurrentRun(state).kind === 'script' && !isListed && others.every((other) => other === undefined);
}

async function buildBranchHash(
  state: Disclosed['state'],
  branch: Branch,
  cursor: RunCursor,
  view: LinkViewOptions,
): Promise<string> {
  const { id, timeline, name, parent, setup } = branch;
  const own = getBranchScenario(state, branch);
  const position = { step: cursor.step, offsetUs: Math.max(0, cursor.atUs - timeline.index.atUs(cursor.step)) };
  const fingerprint = await runJob(stateHashIncrementally(timeline.worldAt(cursor.step)));
  const { source } = id === state.branchId ? state : (setup ?? state);
  const isScene =
    ['scene', 'own', 'slide'].includes(source.kind) && parent === null && hasOnlyOwnActions(own, timeline);
  const atStart = position.step === 0 && position.offsetUs === 0;
  const short = isScene
    ? await buildSceneHash(source, { position: atStart ? null : position, fingerprint, view })
    : null;
  if (short !== null) return short;
  const scenario = toScenarioWithActions(own, timeline);
  const link = { scenario, position, fingerprint, branch: parent === null ? null : name, view };
  const hash = await runJob(encodeRunLinkIncrementally(link, deflateCompression));

  const listed = getOriginalPosition(state, view);
  const keepsList = listed !== null && isArranged(listed.list) && view.mode !== 'embed';
  return keepsList ? appendLinkPlaylist(hash, listed, deflateCompression) : hash;
}

/**
 * Links to an unchanged scene or a slide. An arranged playlist always comes with it, and any other unless it is too long.
 * Null if that needs a run link, as an own scene without its playlist does.
 */
async function buildSceneHash(
  source: ScenarioOrigin,
  link: Pick<SceneLink, 'position' | 'fingerprint' | 'view'>,
): Promise<string | null> {
  const isJson = needsListLink(link.view.list ?? '');
  const listed = isJson ? getPlaylistPosition({ linkOptions: link.view, source }) : null;
  // A variant that is not listed has the position of its scene, which a list link would open instead.
  if (listed !== null && (source.kind !== 'scene' || listed.item.variant === source.variant)) {
    // An embed shows one item.
    const isAlone = link.view.mode === 'embed';
    const shown = isAlone ? { list: [listed.item], index: 0 } : listed;
    const hash = await encodeListLink({ ...shown, ...link }, deflateCompression);
    if (isArranged(shown.list) || !isLinkTooLong(getPageBaseUrl().url + hash)) return hash;
  }

  // The item may have outlasted its playlist.
  const alone = toUnlistedItem(source);
  if (alone !== null) return encodeListLink({ list: [alone], index: 0, ...link }, deflateCompression);

  if (source.kind !== 'scene' || (listed !== null && isArranged(listed.list))) return null;
  const view = isJson ? withoutPlaylist(link.view) : link.view;
  return formatSceneLink({ ...link, scene: source.id, variant: source.variant, view });
}

/** Returns a slide, or a range of a library's scene, as an item. Null for any other run. */
function toUnlistedItem(source: ScenarioOrigin): PlaylistItem | null {
  if (source.kind === 'slide') return { slide: source.slide };
  return source.kind === 'scene' && source.selection !== undefined ? (omit(source, 'kind') as PlaylistItem) : null;
}

/** Returns the hash that opens a disclosed lecture at its first item. */
export async function writeLectureLink(lecture: Lecture, view: LinkViewOptions): Promise<string> {
  const [first] = lecture.list;
  if (first === undefined) throw new Error('an empty lecture has no link');
  const formatted = formatLecture(lecture);
  if (first.slide !== undefined || needsListLink(formatted))
    return encodeListLink({ ...lecture, index: 0, position: null, view }, deflateCompression);
  const listView = { ...view, list: formatted };
  return formatSceneLink({ scene: first.id, variant: first.variant, position: null, view: listView });
}
