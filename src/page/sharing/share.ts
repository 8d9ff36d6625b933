import { omit } from '#base/omit.ts';
import { US_PER_MS } from '#base/time.ts';
import type { AsyncWork } from '#base/work.ts';
import { stateHashIncrementally } from '#engine/cluster/encode.ts';
import { formatScenario } from '#scenario/format.ts';
import {
  formatPlaylist,
  isArranged,
  needsListLink,
  type Playlist,
  type PlaylistItem,
  withSelection,
} from '#scenario/library/playlist.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import type {
  HandwrittenLink,
  LinkFeatureRequest,
  LinkMoment,
  LinkParamWarning,
} from '#scenario/links/handwritten-link.ts';
import { formatScriptLink } from '#scenario/links/handwritten-link.ts';
import {
  appendLinkDebug,
  appendLinkMoment,
  appendLinkNotes,
  appendLinkOriginal,
  appendLinkPlaylist,
  appendLinkScreen,
  encodeListLink,
  encodeRunLinkIncrementally,
  getMismatchCause,
  isLinkTooLong,
  type MismatchCause,
  type PageLink,
  parseLinkIncrementally,
  type RunLink,
} from '#scenario/links/link.ts';
import type { LinkProblem } from '#scenario/links/mangled-link.ts';
import { failWithLinkProblem } from '#scenario/links/mangled-link.ts';
import { formatSceneLink, type LinkViewOptions, type SceneLink } from '#scenario/links/scene-link.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { listQuestionParseErrors } from '#scenario/question.ts';
import { finalServerCount, getStops, type Scenario, withStops } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { runWork } from '#scheduler/run-work.ts';
import { getTexts, matchLanguageTag } from '#texts/index.ts';
import { listLanguages } from '#texts/languages.ts';
import { loadTextsForLanguage } from '#texts/protocols/load.ts';
import { resolveLinkVariant } from '#timeline/older-links/former-run.ts';
import { getActivePlaylist, getPlaylistLinkView, getPlaylistPosition, prepareItemStart } from '../scene/playlist.ts';
import { seekToStop } from '../scene/presenting.ts';
import { loadScriptStops } from '../scene/script-stops.ts';
import { scriptReaderPort } from '../script/reader-port.ts';
import { getBranchScenario } from '../store/branches/branching.ts';
import { getComparedBranches } from '../store/branches/comparison.ts';
import { hasOnlyOwnActions, toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import { setQueries } from '../store/breakpoints/debug-queries.ts';
import { loadQueryParser } from '../store/breakpoints/load-query-parser.ts';
import { findOriginalSceneBranch, getCurrentRun, isShownToOthers } from '../store/current-run.ts';
import { getFeatures } from '../store/feature.ts';
import { beginNavigation, type Navigation } from '../store/navigation.ts';
import { selectQueries, withoutPlaylist } from '../store/place.ts';
import { findScriptRefusal } from '../store/ports.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import { getRunStops } from '../store/scene/scene-stops.ts';
import { toItemOrigin } from '../store/scene/stop-selection.ts';
import { appStore, beginLink, currentBranch, waitForSeekToFinish } from '../store/store.ts';
import type { AppState, Branch, Disclosed, RunCursor, ScenarioOrigin } from '../store/types.ts';
import { getPageBaseUrl } from '../store/view/page-url.ts';
import { followServers, showLinkedRemarks } from '../store/view/view-actions.ts';
import { type Audience, disclose, disclosePlaylist } from './disclosure.ts';
import { describeMoment, findTitleAtCursor, showMoment } from './link-moment.ts';
import { branchFromOriginal, describeOriginal, loadOriginal, type OriginalRun } from './link-original.ts';
import { getSharedScreen, putEventBeforeLists, revealPointedMark, showScreen } from './link-screen.ts';
import { formatRouteLink } from './route-link.ts';
import { hideSecretRules, revealsSecretRule } from './secret-rules.ts';

/** The result of opening a link or file. The caller turns it into a notice. */
export type OpenLinkResult =
  | { readonly kind: 'fine' }
  /** The user has opened something else meanwhile, which stays. */
  | { readonly kind: 'superseded' }
  /** The link names nothing to open. */
  | { readonly kind: 'home' }
  | { readonly kind: 'problem'; readonly message: string }
  | { readonly kind: 'badLink'; readonly problem: Exclude<LinkProblem, { readonly kind: 'scenario' }> }
  /** The run is open, but the part of the link about the screen is damaged. */
  | { readonly kind: 'badScreen' }
  /** The run is open, but without these breakpoints and watches of the link. */
  | { readonly kind: 'badQueries'; readonly sources: readonly string[] }
  /** The run is open, but its notes are damaged. */
  | { readonly kind: 'badNotes' }
  /** The what-if is open, but without the run that it has left. */
  | { readonly kind: 'badOriginal' }
  /** The same, because a correction has changed that run. */
  | { readonly kind: 'originalCorrected' }
  /** A handwritten link was opened, ignoring the parts listed in `slips`. */
  | {
      readonly kind: 'written';
      readonly slips: readonly LinkParamWarning[];
      readonly request: LinkFeatureRequest | null;
    }
  /** This version of the engine computes a different state at this step than the version that created the link. */
  | { readonly kind: 'differs'; readonly step: number; readonly cause: MismatchCause };

/** Returns the view options that a link preserves by default: a language set by a link, and the playlist. */
function getDefaultLinkView(state: AppState): LinkViewOptions {
  const { language, languageOfLink } = state;
  return { ...(languageOfLink && { language }), ...getPlaylistLinkView(state) };
}

interface LinkOptions {
  /** By default, a frame or a presentation is for students, and any other link for a recipient. */
  readonly audience?: Audience;
  /** The notes and the title that the link is about to send, in place of the run's own. */
  readonly sent?: Pick<AppState, 'notes' | 'sharedMoment'> | undefined;
}

function discloseMoment(view: LinkViewOptions, { audience, sent }: LinkOptions): Promise<Disclosed> {
  const state = { ...appStore.getState(), cursor: appStore.playhead.position(), ...sent };
  return disclose(state, audience ?? (isShownToOthers({ view }) ? 'students' : 'recipient'));
}

/** Builds the URL hash that opens the current moment with the given view options. */
export async function buildLinkHash(view: LinkViewOptions = getDefaultLinkView(appStore.getState())): Promise<string> {
  return buildDisclosedHash(view, await discloseMoment(view, {}));
}

/** Features can supply their own kinds of link. */
function buildDisclosedHash(requested: LinkViewOptions, content: Disclosed): Promise<string> {
  const { list } = content.state.view;
  const view = requested.list === undefined || list === undefined ? requested : { ...requested, list };

  for (const { getLinkHash } of getFeatures()) {
    const hash = getLinkHash?.(view, content) ?? null;
    if (hash !== null) return hash;
  }
  return buildScenarioLinkHash(view, content);
}

/** Builds the hash of a moment as a scene or run link, ignoring any feature-specific link format. */
export async function buildScenarioLinkHash(view: LinkViewOptions, content: Disclosed): Promise<string> {
  const { state, debug, hasOriginal } = content;
  const { cursor } = state;
  const { recorded } = currentBranch(state).timeline.spec;
  if (recorded !== undefined) return recorded.hashAt((findOriginalSceneBranch(state)?.cursor ?? cursor).step);

  const screen = getSharedScreen(appStore.getState(), view);
  const pair = getComparedBranches(state);
  const first = pair?.[0] ?? currentBranch(state);
  const comparison = pair && (await loadComparisonLinks());
  const moment = await buildBranchHash(state, first, comparison?.getCursorIn(state, first, cursor) ?? cursor, view);
  const named = await appendLinkMoment(moment, describeMoment(state, view.mode === 'embed'), deflateCompression);
  const notes = state.notes.map((note) => omit(note, 'isOwn'));
  const withNotes = await appendLinkNotes(named, notes, deflateCompression);
  const run = debug === undefined ? withNotes : await appendLinkDebug(withNotes, debug, deflateCompression);

  // A comparison has both runs already, and the rule editor opens runs of its own.
  const leadsBack = hasOriginal && pair === null && view.rule === undefined;
  const original = leadsBack ? await runWork(describeOriginal(state)) : null;
  const hash = original === null ? run : await appendLinkOriginal(run, original, deflateCompression);
  const beside = pair && comparison && (await runWork(comparison.describeBeside(state, pair, cursor)));
  const exact = await appendLinkScreen(hash, { ...screen, ...(beside && { beside }) }, deflateCompression);

  // The text of a script is much shorter than the actions that it compiles to, but it holds no code, title, notes or breakpoints.
  const { script, code } = state.scenario;
  const isOnlyScript =
    pair === null &&
    code === undefined &&
    run === named &&
    !isArranged(getActivePlaylist({ view })) &&
    findTitleAtCursor(state) === null &&
    getCurrentRun(state).kind === 'script';
  if (script === undefined || !isOnlyScript || !isLinkTooLong(getPageBaseUrl().url + exact)) return exact;
  return formatScriptLink(script.text, cursor.step, view);
}

function loadComparisonLinks() {
  return loadWithRetry('rest', () => import('./link-beside.ts'));
}

async function buildBranchHash(state: AppState, branch: Branch, cursor: RunCursor, view: LinkViewOptions) {
  const { id, timeline, name, parent, setup } = branch;
  const own = getBranchScenario(state, branch);
  const position = { step: cursor.step, offsetUs: Math.max(0, cursor.atUs - timeline.index.atUs(cursor.step)) };
  const fingerprint = await runWork(stateHashIncrementally(timeline.worldAt(cursor.step)));
  const { source } = id === state.branchId ? state : (setup ?? state);
  const isScene =
    ['scene', 'own', 'slide'].includes(source.kind) && parent === null && hasOnlyOwnActions(own, timeline);
  const atStart = position.step === 0 && position.offsetUs === 0;
  // A scene link has no version, which a comparison with edited code needs.
  const comparesCode = getComparedBranches(state)?.some((each) => each.timeline.spec.code !== undefined) === true;
  const short =
    isScene && !comparesCode
      ? await buildSceneHash(source, { position: atStart ? null : position, fingerprint, view })
      : null;
  if (short !== null) return short;
  const scenario = toScenarioWithActions(own, timeline);
  const link = { scenario, position, fingerprint, branch: parent === null ? null : name, view };
  const hash = await runWork(encodeRunLinkIncrementally(link, deflateCompression));

  const listed = getPlaylistPosition({ view, source: (getCurrentRun(state).original?.setup ?? state).source });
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
  const listed = isJson ? getPlaylistPosition({ view: link.view, source }) : null;
  // A variant that is not listed has the position of its scene, which a list link would open instead.
  if (listed !== null && (source.kind !== 'scene' || listed.item.variant === source.variant)) {
    // A frame shows one item.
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

/** Returns the URL hash that opens a playlist at its first item. With own scenes, it may be too long for a mail. */
export async function buildPlaylistHash(
  whole: Playlist,
  audience: Audience,
  view: LinkViewOptions = {},
): Promise<string> {
  const list = await disclosePlaylist(whole, audience);
  const [first] = list;
  if (first === undefined) throw new Error('an empty playlist has no link');
  const formatted = formatPlaylist(list);
  if (first.slide !== undefined || needsListLink(formatted))
    return encodeListLink({ list, index: 0, position: null, view }, deflateCompression);
  const listView = { ...view, list: formatted };
  return formatSceneLink({ scene: first.id, variant: first.variant, position: null, view: listView });
}

export interface ShareUrl {
  readonly url: string;
  readonly tooLong: boolean;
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
  const hash = await buildDisclosedHash(
    sharesPlaylist(state, view) ? { ...view, ...getPlaylistLinkView(state) } : view,
    content,
  );
  return { ...toShareUrl(hash), script: content.state.scenario.script?.text };
}

/** A frame shows one scene, and a list with own scenes would carry all of them. Only an arranged list is needed either way. */
export function sharesPlaylist(state: AppState, { mode }: LinkViewOptions = {}): boolean {
  return isArranged(getActivePlaylist(state)) || (mode !== 'embed' && !needsListLink(state.view.list ?? ''));
}

/** Opens a URL hash. If the link is invalid, the page is left unchanged. */
export async function openUrlHash(hash: string, navigation = beginNavigation()): Promise<OpenLinkResult> {
  const result = await runWork(parseAndOpenLink(hash, navigation));
  return navigation.isSuperseded() ? SUPERSEDED : result;
}

export const SUPERSEDED = { kind: 'superseded' } as const;

export function refuseScript(): OpenLinkResult | null {
  const message = findScriptRefusal(appStore.getState().language);
  return message === null ? null : { kind: 'problem', message };
}

async function* parseAndOpenLink(hash: string, navigation: Navigation): AsyncWork<OpenLinkResult> {
  const read =
    (await appStore.playhead.runAsyncTask(parseLinkIncrementally(hash, deflateCompression))) ??
    failWithLinkProblem('stopped');
  // Yield between parsing, opening and hashing, since each is slow for a large scenario.
  yield;
  if (navigation.isSuperseded()) return SUPERSEDED;
  if (read.ok) {
    const link = hideSecretRules(read.value, getTexts(appStore.getState().language).shell.branchName);
    const opened = await openLinkDebug(link.debug, yield* openLink(link, navigation), navigation);
    const shown = yield* openLinkScreen(link, opened, navigation);
    return navigation.isSuperseded() ? SUPERSEDED : yield* openLinkMoment(link, openLinkNotes(link, shown), navigation);
  }
  const problem = read.error;
  return problem.kind === 'scenario' ? { kind: 'problem', message: problem.message } : { kind: 'badLink', problem };
}

/** Whether the link's run is on the screen, perhaps without some other part of the link. */
export function isRunOpen({ kind }: OpenLinkResult): boolean {
  return [
    'fine',
    'differs',
    'written',
    'badScreen',
    'badNotes',
    'badOriginal',
    'originalCorrected',
    'badQueries',
  ].includes(kind);
}

function openLinkNotes(link: PageLink, opened: OpenLinkResult): OpenLinkResult {
  const { notes } = link;
  if (notes === undefined || !isRunOpen(opened)) return opened;
  if (notes === 'damaged') return opened.kind === 'differs' ? opened : { kind: 'badNotes' };

  showLinkedRemarks({ notes });
  return opened;
}

async function* openLinkMoment(
  { details = {}, notes }: PageLink,
  opened: OpenLinkResult,
  navigation: Navigation,
): AsyncWork<OpenLinkResult> {
  if (!isRunOpen(opened)) return opened;
  if (details === 'damaged') return opened.kind === 'fine' ? { kind: 'badScreen' } : opened;
  if (notes === undefined && Object.keys(details).length === 0) return opened;

  await waitForSeekToFinish();
  if (navigation.isSuperseded()) return SUPERSEDED;

  revealPointedMark();
  for (const _ of showMoment(details)) yield;
  return opened;
}

async function openLinkDebug(
  debug: PageLink['debug'],
  opened: OpenLinkResult,
  navigation: Navigation,
): Promise<OpenLinkResult> {
  if (debug === undefined || !isRunOpen(opened)) return opened;
  if (debug === 'damaged') return { kind: 'badScreen' };

  const { parseQueries } = await loadQueryParser();
  if (navigation.isSuperseded()) return SUPERSEDED;

  const state = appStore.getState();
  const { queries, invalid: sources } = parseQueries(debug, state);
  followServers(debug.follow);
  setQueries(selectQueries(state, 'own'), queries);
  return sources.length > 0 && opened.kind !== 'differs' ? { kind: 'badQueries', sources } : opened;
}

/** Shows what a link says about the screen, once its run is open. */
async function* openLinkScreen(
  link: PageLink,
  opened: OpenLinkResult,
  navigation: Navigation,
): AsyncWork<OpenLinkResult> {
  const { screen } = link;
  if (screen === undefined || !isRunOpen(opened)) return opened;
  if (screen === 'damaged') return { kind: 'badScreen' };

  const comparison = screen.beside && (await loadComparisonLinks());
  await waitForSeekToFinish();
  if (navigation.isSuperseded()) return SUPERSEDED;

  const beside = screen.beside && comparison ? yield* comparison.openBeside(screen.beside) : 'fine';
  const isValid = showScreen(screen);
  putEventBeforeLists();

  if (!isValid || beside === 'damaged') return { kind: 'badScreen' };
  if (screen.beside === undefined || beside === 'fine') return opened;
  return { kind: 'differs', step: screen.beside.step, cause: getMismatchCause(link) };
}

/** Switches to the requested language if it is supported, once its texts have loaded. */
export async function applyLinkLanguage(tag = ''): Promise<void> {
  const requested = matchLanguageTag(tag);
  const { language } = appStore.getState();
  if (requested !== null && requested !== language) await loadTextsForLanguage(requested);
  if (requested !== null) appStore.getState().setLanguageFromLink(requested);
}

async function* openLink(link: PageLink, navigation: Navigation): AsyncWork<OpenLinkResult> {
  if (link.kind === 'home') return link;
  await applyLinkLanguage(link.view.language);
  if (navigation.isSuperseded()) return SUPERSEDED;

  beginLink(link.view);
  if (link.kind === 'written') return yield* openHandwrittenLink(link, navigation);
  if (link.kind === 'scene') {
    const variant = await resolveLinkVariant(link);
    const scene = await loadSceneScenario(link.scene, variant);
    if (!scene.ok) return { kind: 'problem', message: scene.error.map(formatScenarioProblem).join(' ') };
    const refusal = scene.value.script && refuseScript();
    if (refusal) return refusal;

    const item = withSelection({ id: link.scene, variant }, getLinkedItem(link)?.selection ?? {});
    const showStart = await prepareItemStart(item, scene.value);
    if (!navigation.open(scene.value, toItemOrigin(item))) return SUPERSEDED;
    showStart?.();
    if (link.position === null) return { kind: 'fine' };
    appStore.getState().openAt(link.position.step, link.position.offsetUs);
    return yield* verifyFingerprint(link.position.step, link.fingerprint ?? '', getMismatchCause(link));
  }
  return yield* openRunLink(link, navigation);
}

/** Returns the playlist's item that a link opens, or that its what-if returns to. */
function getLinkedItem({ view }: SceneLink | RunLink): PlaylistItem | undefined {
  return getActivePlaylist({ view })[view.item ?? -1];
}

function getOrigin({ scenario, screen, details }: Extract<PageLink, RunLink>): ScenarioOrigin {
  const showsEditedCode = scenario.code !== undefined && screen !== 'damaged' && screen?.panes?.isOpen === true;
  const isDebugged = showsEditedCode || (details !== 'damaged' && details?.hasNoStops === true);
  return { kind: 'link', ...(isDebugged && { isDebugged }) };
}

async function* openRunLink(link: RunLink, navigation: Navigation): AsyncWork<OpenLinkResult> {
  const refusal = link.scenario.script && refuseScript();
  if (refusal) return refusal;

  const problem = yield* validateQuestions(link.scenario);
  if (problem !== null) return { kind: 'problem', message: problem };

  const loaded = yield* loadValidOriginal(link);
  const shown = typeof loaded === 'string' || revealsSecretRule(loaded.scenario, link.scenario) ? null : loaded;
  // Both versions of an edited script are shown as the sender saw them.
  const isOtherText = shown !== null && shown.scenario.script?.text !== link.scenario.script?.text;
  const original = isOtherText && shown.source.kind === 'link' ? { ...shown, source: getOrigin(link) } : shown;
  if (!(await showLinkedRun(link, original, navigation))) return SUPERSEDED;

  const { step } = link.position;
  const cause = getMismatchCause(link);
  const result = yield* verifyFingerprint(step, link.fingerprint, cause);
  if (result.kind !== 'fine') return result;
  if (link.choicesDiffer === true) return { kind: 'differs', step, cause };
  if (loaded === 'differs' && cause === 'correction') return { kind: 'originalCorrected' };
  return loaded === 'differs' || loaded === 'damaged' ? { kind: 'badOriginal' } : result;
}

/** Opens the run at its moment, as a what-if if it has an original. Returns false if the navigation is superseded. */
async function showLinkedRun(link: RunLink, original: OriginalRun | null, navigation: Navigation): Promise<boolean> {
  const scenario = original?.scenario ?? link.scenario;
  const item = link.isListed === true || original !== null ? getLinkedItem(link) : undefined;
  const source = item === undefined ? (original?.source ?? getOrigin(link)) : toItemOrigin(item);
  const showStart = item && (await prepareItemStart(item, scenario));
  if (!navigation.open(scenario, source)) return false;

  if (original !== null) branchFromOriginal({ ...original, source }, link);
  else if (link.branch !== null) appStore.getState().renameBranch(1, link.branch, true);
  const { step, offsetUs } = link.position;
  appStore.getState().openAt(step, offsetUs);
  if (original === null) showStart?.();
  return true;
}

async function* loadValidOriginal({
  scenario,
  original,
}: RunLink): AsyncWork<OriginalRun | 'none' | 'damaged' | 'differs'> {
  if (original === undefined) return 'none';
  if (original === 'damaged') return original;

  const loaded = (await appStore.playhead.runAsyncTask(loadOriginal(scenario, original))) ?? 'damaged';
  if (typeof loaded === 'string') return loaded;
  return (yield* validateQuestions(loaded.scenario)) === null ? loaded : 'damaged';
}

async function* openHandwrittenLink(
  { opens, script, moment, request, view, slips: parsed }: HandwrittenLink,
  navigation: Navigation,
): AsyncWork<OpenLinkResult> {
  const slips = [...parsed];
  if (view.language !== undefined && matchLanguageTag(view.language) === null)
    slips.push({ kind: 'oneOf', written: `language=${view.language}`, known: listLanguages() });
  const opened = { kind: 'written', slips, request } as const;
  if (script !== undefined) {
    const refusal = refuseScript();
    if (refusal) return refusal;

    // The caller retries a link whose files fail to load.
    const { openScript } = await scriptReaderPort.load();
    const result = await openScript(script, { kind: 'link' }, navigation);
    if (result.kind !== 'fine') return result;
  } else if (opens === null) {
    return opened;
  } else if ('kind' in opens) {
    const result = yield* openLink(opens, navigation);
    if (result.kind !== 'fine') return result;
  } else {
    navigation.open(opens, { kind: 'link' });
    if (moment === null && request === null) appStore.getState().play();
  }
  if (moment === null || (await seekToLinkPosition(moment)) || !('stop' in moment)) return opened;
  return { ...opened, slips: [...slips, { kind: 'stop', written: `stop=${moment.stop}` }] };
}

/** Seeks to the time, event or stop given in a handwritten link. Returns false if the scene has no such stop. */
export async function seekToLinkPosition(moment: LinkMoment): Promise<boolean> {
  const { scenario, seekTime, openAt } = appStore.getState();
  await loadScriptStops(scenario);
  if ('atMs' in moment) seekTime(Math.round(moment.atMs * US_PER_MS));
  else if ('event' in moment) openAt(moment.event, 0);
  else if (getRunStops(appStore.getState())[moment.stop - 1] === undefined) return false;
  else seekToStop(moment.stop - 1);
  await waitForSeekToFinish();
  return true;
}

/** Checks that the state at `step` matches the link's fingerprint. */
async function* verifyFingerprint(step: number, fingerprint: string, cause: MismatchCause): AsyncWork<OpenLinkResult> {
  if (fingerprint === '') return { kind: 'fine' };
  const { timeline } = currentBranch(appStore.getState());
  await waitForSeekToFinish();
  yield;
  const isThere = step <= timeline.steps;
  // The user cancelled the seek, or the run hit its size limit, which is reported separately.
  if (!isThere && (timeline.isFull || timeline.nextAtUs < Infinity)) return { kind: 'fine' };
  const isSame = isThere && (yield* stateHashIncrementally(timeline.worldAt(step))).startsWith(fingerprint);
  return isSame ? { kind: 'fine' } : { kind: 'differs', step, cause };
}

/** Returns the file name and contents for saving the current branch's scenario. */
export function buildScenarioFile(): { name: string; text: string } {
  const state = appStore.getState();
  const scenario = toScenarioWithActions(state.scenario, currentBranch(state).timeline);
  const name = titleToFileName(scenario.title ?? '') || 'cluster';
  return { name: `${name}.raftlight.json`, text: formatScenario(scenario) };
}

/** Converts a title to a file name slug. Empty if the title has no ASCII letters or digits. */
export function titleToFileName(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
}

/** Returns an error message that locates the scenario's first invalid question, or null if all are valid. */
export async function* validateQuestions(scenario: Scenario): AsyncWork<string | null> {
  const servers = finalServerCount(scenario);
  for (const [index, stop] of getStops(scenario).entries()) {
    const [found] = listQuestionParseErrors(withStops(scenario, [stop]), servers);
    if (found !== undefined) {
      const { describeQueryError } = await import('#texts/describe/query-problems.ts');
      const texts = getTexts(appStore.getState().language);
      return `beats[${index}].${found.member}, “${found.source}”: ${describeQueryError(found.problem, texts)}`;
    }
    yield;
  }
  return null;
}
