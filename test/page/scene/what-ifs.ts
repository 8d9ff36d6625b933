import { formatAddress } from '#engine/cluster/names.ts';
import { buildHeadline, type HeadlineContent, outcomeNarrator } from '#page/headline/headline-content.ts';
import { narrator } from '#page/scene/narration.ts';
import { findAllSceneStops } from '#page/scene/quiz.ts';
import { advanceWhatIf } from '#page/scene/row-stepping.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { seekToCursor } from '#page/store/store.ts';
import { enterViewMode } from '#page/store/view/page-actions.ts';
import { getTexts } from '#texts/index.ts';
import { app, openSceneAt, timeline } from '../page.tsx';

/** Helpers that present a scene, and go through a what-if as a lecturer would. */

export async function presentScene(id: string, stopNumber = 1): Promise<void> {
  await Promise.all([narrator.load(), outcomeNarrator.load(), scriptRuntimePort.load()]);
  await openSceneAt(id);
  enterViewMode('presentation');
  const stop = findAllSceneStops(app())[stopNumber - 1];
  if (stop === undefined) throw new Error(`${id} has no stop ${stopNumber}`);
  seekToCursor(stop);
}

export function readHeadline(): HeadlineContent {
  const context = { texts: getTexts(app().language), name: formatAddress, localize: () => '' };
  return buildHeadline(app(), context, { timeline: timeline(), step: app().cursor.step });
}

/** A broken rule replays the whole scene, and the longest has fewer rows than this. */
const MAX_PRESSES = 400;

/** Returns the headline at each moment of the open what-if, and stays at the last one. */
export function readWhatIf(): HeadlineContent[] {
  app().pause();
  const headlines = [readHeadline()];
  while (advanceWhatIf()) {
    if (headlines.push(readHeadline()) > MAX_PRESSES) throw new Error('the what-if does not end');
  }
  return headlines;
}

export function formatHeadline({ tag, above, main, below }: HeadlineContent): string {
  return `[${tag}] ${above} | ${main} | ${below ?? ''}`.trim();
}
