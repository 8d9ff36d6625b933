import { SCENES } from 'virtual:scenes';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { navigateByArrowKey, returnToOriginal } from '#page/commands/arrow-keys.ts';
import { loadSceneStops } from '#page/scene/item-stops.ts';
import { getPlaylistPosition } from '#page/scene/playlist.ts';
import { getDisplayedQuestion } from '#page/scene/quiz.ts';
import { buildLectureHash } from '#page/sharing/share.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { getStopFinder } from '#page/store/scene/scene-stops.ts';
import { toSceneStopIndex } from '#page/store/scene/stop-selection.ts';
import { type PlaylistItem, type SceneRef, withSelection } from '#scenario/library/playlist.ts';
import { sampleSize } from '../../level.ts';
import { app } from '../page.tsx';
import { Tab } from '../tab.ts';

/** Presents random playlists of ranges, slides and repeated scenes from their links, with the two keys of a clicker. */

const PLAYLISTS = sampleSize(5, 200);
const MAX_PRESSES = 300;

const OWN_SCENE: SceneRef = {
  id: 'own-1',
  variant: null,
  own: {
    minutes: 3,
    scenario: {
      raftlight: 1,
      servers: 3,
      beats: [
        { at: 50, text: { en: 'One' } },
        { at: 200, text: { en: 'Two' }, question: { en: 'Why?' }, reveal: { at: 260 } },
        { at: 300, text: { en: 'Three' } },
        { at: 300, text: { en: 'Four' } },
      ],
    },
  },
};
const LIBRARY = SCENES.flatMap(({ id, variants = [] }) => [null, ...variants].map((variant) => ({ id, variant })));

const ITEM_PLAN = fc.record({
  scene: fc.oneof(
    { weight: 6, arbitrary: fc.constantFrom<SceneRef>(...LIBRARY) },
    { weight: 1, arbitrary: fc.constant(OWN_SCENE) },
    { weight: 2, arbitrary: fc.constantFrom('slide' as const, 'previous' as const) },
  ),
  ends: fc.tuple(fc.nat(1000), fc.nat(1000)),
  questions: fc.boolean(),
});
const PLAN = fc.record({ items: fc.array(ITEM_PLAN, { minLength: 2, maxLength: 4 }), interruptedStop: fc.nat(1000) });

type ItemPlan = typeof ITEM_PLAN extends fc.Arbitrary<infer Plan> ? Plan : never;

/** Returns the list, and the stops that it should show as `item:stop`. A slide is its own first stop. */
async function buildPlaylist(plans: readonly ItemPlan[]): Promise<{ list: PlaylistItem[]; stops: string[] }> {
  const list: PlaylistItem[] = [];
  const stops: string[] = [];
  for (const [index, { scene, ends, questions }] of plans.entries()) {
    const ref = scene === 'previous' ? list.findLast((item) => item.slide === undefined) : scene;
    const count = typeof ref === 'object' ? (await loadSceneStops(ref)).stops.length : 0;
    if (typeof ref !== 'object' || count === 0) {
      list.push({ slide: { title: 'Slide', text: '  code' } });
      stops.push(`${index}:1`);
      continue;
    }

    const numbers = ends.map((end) => (end % count) + 1);
    const from = Math.min(...numbers);
    const to = Math.max(...numbers);
    list.push(withSelection(ref, { from, to, questions }));
    for (let stop = from; stop <= to; stop++) stops.push(`${index}:${stop}`);
  }
  return { list, stops };
}

/** Null at an opening, and at an answer between two stops. */
function readStop(): string | null {
  const stopIndex = getStopFinder(app()).at(app().cursor);
  return stopIndex === null ? null : `${getPlaylistPosition(app())?.index}:${toSceneStopIndex(app(), stopIndex) + 1}`;
}

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
});
afterEach(() => tab.close());

async function press(direction: 1 | -1): Promise<void> {
  navigateByArrowKey(direction);
  await tab.settle();
  // A guess plays the run to its answer, and the next press skips there.
  if (app().playing) await press(direction);
}

async function expectReturnsToStop(stop: string): Promise<void> {
  await tab.reload();
  expect(readStop(), 'after a reload').toBe(stop);
  await tab.load(location.hash);
  expect(readStop(), 'from the address').toBe(stop);

  app().applyActions({ do: 'crash', server: 1 });
  await tab.settle();
  expect(getCurrentRun(app()).kind).toBe('whatIf');
  await tab.reload();
  returnToOriginal();
  expect(readStop(), 'after a what-if and a reload').toBe(stop);

  app().applyActions({ do: 'crash', server: 2 });
  await tab.settle();
  await tab.load(location.hash);
  returnToOriginal();
  expect(readStop(), 'from the address of a what-if').toBe(stop);
}

it.each(await fc.sample(PLAN, { seed: 6, numRuns: PLAYLISTS }))(
  'shows exactly the chosen stops of playlist %#',
  async (plan) => {
    const { list, stops } = await buildPlaylist(plan.items);
    await tab.load(await buildLectureHash({ list }, 'recipient', { mode: 'presentation' }));
    expect(app().notice).toBeNull();

    const seen: string[] = [];
    const look = (): void => {
      const stop = readStop();
      if (stop !== null && stop !== seen.at(-1)) seen.push(stop);
      const isSkipping = getPlaylistPosition(app())?.item.selection?.questions === false;
      if (isSkipping) expect(getDisplayedQuestion(app())?.stage ?? 'resolved').toBe('resolved');
    };

    for (let count = 0; count < MAX_PRESSES && !app().isAtClosingScreen; count++) {
      look();
      await press(1);
    }
    expect([seen, app().isAtClosingScreen, app().playing]).toEqual([stops, true, false]);

    seen.length = 0;
    for (let count = 0; count < MAX_PRESSES && seen.at(-1) !== stops[0]; count++) {
      await press(-1);
      look();
    }
    expect(seen).toEqual(stops.toReversed());

    const interrupted = stops[plan.interruptedStop % stops.length] ?? '';
    for (let count = 0; count < MAX_PRESSES && readStop() !== interrupted; count++) await press(1);
    await expectReturnsToStop(interrupted);
  },
);
