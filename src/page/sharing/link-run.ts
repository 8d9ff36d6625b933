import type { AsyncJob } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { type PlaylistItem, withSelection } from '#scenario/library/playlist.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import type { HandwrittenLink, LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import type { PageLink, RunLink } from '#scenario/links/link.ts';
import type { SceneLink } from '#scenario/links/scene-link.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { matchLanguageTag } from '#texts/index.ts';
import { listLanguages } from '#texts/languages.ts';
import { resolveLinkVariant } from '#timeline/older-links/former-run.ts';
import { getActivePlaylist, itemStops } from '../scene/playlist.ts';
import { loadScriptStops } from '../scene/script-stops.ts';
import { scriptReaderPort } from '../script/reader-port.ts';
import { withBranchName } from '../store/branches/branching.ts';
import { createToolPlace } from '../store/new-place.ts';
import { withLoadError } from '../store/resource-loading.ts';
import { getRunStops } from '../store/scene/scene-stops.ts';
import { getStopSelection, toItemOrigin } from '../store/scene/stop-selection.ts';
import type { Place, ScenarioOrigin } from '../store/types.ts';
import { findInvalidQuestion } from './invalid-question.ts';
import { branchFromOriginal, loadOtherRun, type OriginalRun } from './link-original.ts';
import type { ReadContext } from './link-parts.ts';
import type { LinkGoal } from './link-position.ts';
import { revealsSecretRule } from './secret-rules.ts';

/** Reads the run of each kind of link into a fresh place, before its moment has been simulated. */

export interface LinkedRun {
  readonly place: Place;
  /** Null if the place's cursor is right as it is. */
  readonly goal: LinkGoal | null;
  /** The first digits of the state's hash after a step, as the sender's engine computed it. */
  readonly expected?: { readonly step: number; readonly fingerprint: string };
  /** A handwritten link without a moment plays from the start. */
  readonly plays?: boolean;
}

/** Yields its progress from 0 to 1 wherever that is known. The error is a message for the user. */
type Reading<Value> = AsyncJob<Result<Value, string>, number | undefined>;

/** Reads the run of a link. The result is null for a link that names only a feature's task. */
export async function* readRun(
  link: Exclude<PageLink, { kind: 'home' }>,
  context: ReadContext,
): Reading<LinkedRun | null> {
  if (link.kind !== 'written' && link.kind !== 'scene') return yield* readRunLink(link, context);

  // WebKit hands a promise that an async generator returns to `yield*` without awaiting it.
  const read = await (link.kind === 'scene' ? readSceneLink(link, context) : readHandwrittenLink(link, context));
  return read;
}

async function readSceneLink(link: SceneLink, context: ReadContext): Promise<Result<LinkedRun, string>> {
  const { page } = context;
  const variant = await resolveLinkVariant(link);
  const scene = await loadSceneScenario(link.scene, variant);
  if (!scene.ok) return fail(scene.error.map(formatScenarioProblem).join(' '));

  const item = withSelection({ id: link.scene, variant }, getLinkedItem(link)?.selection ?? {});
  const place = createToolPlace(page, 'link', { scenario: scene.value, source: toItemOrigin(item) });
  const rangeStart = await findRangeStart(place, context);

  const { position, fingerprint = '' } = link;
  if (position === null) return ok({ place, goal: rangeStart });
  return ok({ place, goal: position, expected: { step: position.step, fingerprint } });
}

/** Returns the playlist's item that a link opens, or that its what-if returns to. */
function getLinkedItem({ view }: SceneLink | RunLink): PlaylistItem | undefined {
  return getActivePlaylist({ linkOptions: view })[view.item ?? -1];
}

/** Returns the first stop of a playlist's range. A range that begins with the scene keeps the opening. */
async function findRangeStart(place: Place, { page, remark }: ReadContext): Promise<LinkGoal | null> {
  if (!('selection' in place.source)) return null;

  const { findOpenRangeProblem } = await withLoadError('scene', itemStops.load());
  await loadScriptStops(place.scenario);
  remark(findOpenRangeProblem({ ...page, ...place }));
  return getStopSelection(place.source).from === undefined ? null : { stop: 1 };
}

function getOrigin({ scenario, screen, details }: Extract<PageLink, RunLink>): ScenarioOrigin {
  const showsEditedCode = scenario.code !== undefined && screen !== 'damaged' && screen?.panes?.isOpen === true;
  const isDebugged = showsEditedCode || (details !== 'damaged' && details?.hasNoStops === true);
  return isDebugged ? { kind: 'link', isDebugged } : { kind: 'link' };
}

async function* readRunLink(link: RunLink, context: ReadContext): Reading<LinkedRun> {
  const { page, report, cause } = context;
  const { scenario, position, fingerprint } = link;
  const refusal = yield* findInvalidQuestion(scenario, page.language);
  if (refusal !== null) return fail(refusal);
  if (link.choicesDiffer === true) report({ kind: 'differs', step: position.step, cause });

  const original = yield* readOriginal(link, context);
  const item = link.isListed === true || original !== null ? getLinkedItem(link) : undefined;
  const source = item === undefined ? (original?.source ?? getOrigin(link)) : toItemOrigin(item);
  const start = createToolPlace(page, 'link', { scenario, ...original, source });
  const rangeStart = await findRangeStart(start, context);

  const expected = { step: position.step, fingerprint };
  if (original !== null) {
    const place = { ...start, ...branchFromOriginal(start, original, link, page.language) };
    return ok({ place, goal: position, expected });
  }

  const isAtStart = position.step === 0 && position.offsetUs === 0;
  return ok({ place: withBranchName(start, link.branch ?? ''), goal: isAtStart ? rangeStart : position, expected });
}

/** Returns the run that the link's what-if has left, unless it cannot be restored or would give away a hidden rule. */
async function* readOriginal(
  link: RunLink,
  { page, report, cause }: ReadContext,
): AsyncJob<OriginalRun | null, number | undefined> {
  const { scenario, original } = link;
  if (original === undefined) return null;

  const loaded = original === 'damaged' ? original : yield* loadOtherRun(scenario, original);
  if (
    original === 'damaged' ||
    typeof loaded === 'string' ||
    (yield* findInvalidQuestion(loaded.scenario, page.language)) !== null
  ) {
    report({ kind: loaded === 'differs' && cause === 'correction' ? 'originalCorrected' : 'badOriginal' });
    return null;
  }
  if (revealsSecretRule(loaded.scenario, scenario)) return null;

  // Both versions of an edited script are shown as the sender saw them.
  const isOtherText = loaded.scenario.script?.text !== scenario.script?.text;
  const source = isOtherText && loaded.source.kind === 'link' ? getOrigin(link) : loaded.source;
  return { ...loaded, source, forkStep: original.forkStep, writtenAs: original.writtenAs };
}

async function readHandwrittenLink(
  link: HandwrittenLink,
  context: ReadContext,
): Promise<Result<LinkedRun | null, string>> {
  const { moment, view } = link;
  const read = await readHandwrittenRun(link, context);
  if (!read.ok) return read;

  const slips: LinkParamWarning[] = [...link.slips];
  if (view.language !== undefined && matchLanguageTag(view.language) === null)
    slips.push({ kind: 'oneOf', written: `language=${view.language}`, known: listLanguages() });

  let run = read.value;
  if (run !== null && moment !== null) {
    await loadScriptStops(run.place.scenario);
    const stops = getRunStops({ ...context.page, ...run.place });
    if ('stop' in moment && stops[moment.stop - 1] === undefined)
      slips.push({ kind: 'stop', written: `stop=${moment.stop}` });
    else run = { ...run, goal: moment };
  }
  context.report({ kind: 'written', slips });
  return ok(run);
}

async function readHandwrittenRun(
  { opens, script, moment, request }: HandwrittenLink,
  context: ReadContext,
): Promise<Result<LinkedRun | null, string>> {
  const { page } = context;
  if (script !== undefined) {
    // The caller retries a link whose files fail to load.
    const { readScript } = await scriptReaderPort.load();
    const run = await readScript(script, { kind: 'link' }, page);
    return run.ok ? ok({ place: createToolPlace(page, 'link', run.value), goal: null }) : run;
  }

  if (opens === null) return ok(null);
  if ('kind' in opens) return readSceneLink(opens, context);

  const place = createToolPlace(page, 'link', { scenario: opens, source: { kind: 'link' } });
  return ok({ place, goal: null, plays: moment === null && request === null });
}
