import { mapProgress } from '#base/job.ts';
import { US_PER_MS } from '#base/time.ts';
import { createLinkProblem } from '#scenario/links/mangled-link.ts';
import { runJob } from '#scheduler/run-job.ts';
import { matchLanguageTag } from '#texts/index.ts';
import { loadTextsForLanguage } from '#texts/protocols/load.ts';
import { seekToStop } from '../scene/presenting.ts';
import { waitForSeekToFinish } from '../store/change-place.ts';
import { beginNavigation, type Navigation } from '../store/navigation.ts';
import { appStore, capturePlace, changePlace } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { applyLinkSettings, refreshViews } from '../store/view/page-actions.ts';
import type { LinkGoal } from './link-position.ts';
import { type OpenLinkResult, SUPERSEDED, toOpenResult } from './link-result.ts';
import { type LinkReading, readLink, toUnreadable } from './read-link.ts';

const PLAYING: Partial<AppState> = { playing: true, notice: null, playUntil: null, isReplaying: false };

/** Opens a URL hash, as one write to the store and one undo step. If the link is invalid, the run stays as it is. */
export async function openUrlHash(hash: string, navigation = beginNavigation()): Promise<OpenLinkResult> {
  // Showing progress would interrupt the run that has opened meanwhile.
  const work = mapProgress(readLink(hash, appStore.getState()), (done) =>
    navigation.isSuperseded() ? undefined : done,
  );
  const read = (await appStore.playhead.runAsyncTask(work)) ?? toUnreadable(createLinkProblem('stopped'));

  if (!read.ok) {
    if (navigation.isSuperseded()) return SUPERSEDED;

    const { failure, settings } = read.error;
    if (settings !== undefined) applyLinkSettings(settings);
    return failure;
  }

  const { place, settings, plays, deferred } = read.value;
  if (!navigation.open(place, { ...settings, linkOptions: place.linkOptions, ...(plays && PLAYING) }))
    return SUPERSEDED;

  const reading = deferred === undefined ? read.value : await finishAfterSeek(deferred, navigation);
  if (reading === null) return SUPERSEDED;

  const { flaws, remarks, effects } = reading;
  if (effects.length > 0) await Promise.all(effects.map(async (effect) => await effect())).then(refreshViews);
  return toOpenResult(flaws, remarks);
}

/** Seeks to a distant moment, and shows the rest of the link there. Returns null if something else has opened. */
async function finishAfterSeek(
  { goal, finish }: NonNullable<LinkReading['deferred']>,
  navigation: Navigation,
): Promise<LinkReading | null> {
  await seekToLinkGoal(goal);
  const { editId } = appStore.getState();
  const reading = await runJob(finish(capturePlace()));
  if (navigation.isSuperseded()) return null;

  // Undo brings back what the user has changed in the meantime.
  const history = appStore.getState().editId === editId ? 'skip' : 'push';
  changePlace({ place: reading.place, cause: 'navigation', history });
  return reading;
}

/** Seeks to a link's moment in the open run, however distant. Resolves when it is reached or the user has cancelled. */
export function seekToLinkGoal(goal: LinkGoal): Promise<void> {
  const { seekTime, openAt } = appStore.getState();
  if ('atMs' in goal) seekTime(Math.round(goal.atMs * US_PER_MS));
  else if ('event' in goal) openAt(goal.event, 0);
  else if ('stop' in goal) seekToStop(goal.stop - 1);
  else openAt(goal.step, goal.offsetUs);
  return waitForSeekToFinish(appStore);
}

/** Switches to the requested language if it is supported, once its texts have loaded. */
export async function applyLinkLanguage(tag = ''): Promise<void> {
  const requested = matchLanguageTag(tag);
  const { language } = appStore.getState();
  if (requested !== null && requested !== language) await loadTextsForLanguage(requested);
  if (requested !== null) appStore.getState().setLanguageFromLink(requested);
}
