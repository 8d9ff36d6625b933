import { beforeEach, describe, expect, it } from 'vitest';
import { getNextItemForReader, openItem, openLecture, openSceneByRef } from '#page/scene/playlist.ts';
import { advanceScene, rewindToPreviousStop } from '#page/scene/presenting.ts';
import { getActiveQuestion } from '#page/scene/quiz.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { getLastReachedStop, getStopFinder } from '#page/store/scene/scene-stops.ts';
import { appStore, changePlace } from '#page/store/store.ts';
import { leavePlaylist } from '#page/store/view/page-actions.ts';
import { LECTURE_PLAYLIST } from '#scenario/library/playlist.ts';
import { loadScene } from '../../scenes/support.ts';
import { allowMotion, copyPlaceThroughJson, openRun } from '../page.tsx';
import { startTestPage } from '../test-page.ts';

beforeEach(() => {
  allowMotion();
  openRun({ raftlight: 1, seed: 1, servers: 3 });
});

/** Returns the current scene and stop, such as `same-log 2`. The stop is -1 between two stops. */
function describePosition(): string {
  const { source } = appStore.getState();
  const stopIndex = getStopFinder(appStore.getState()).at(appStore.playhead.position());
  return `${source.kind === 'scene' ? source.id : source.kind} ${stopIndex ?? -1}`;
}

/** Simulates one clicker press and returns the resulting position. */
async function press(action: () => Promise<void>): Promise<string> {
  await action();
  return describePosition();
}

/** Returns all stops of a scene in the order in which its run reaches them. */
async function listStops(id: string): Promise<string[]> {
  const scene = await loadScene(id);
  const stateBefore = appStore.getState();
  openRun(scene);
  const stopsJson = scene.beats ?? [];
  const stops: number[] = [];
  for (let index = 0; index <= stopsJson.length + 1; index++) {
    const at = getStopFinder(appStore.getState()).at(appStore.playhead.position());
    if (at !== null && stops[stops.length - 1] !== at) stops.push(at);
    appStore.getState().jumpToStop(1);
  }
  appStore.setState(stateBefore, true);
  appStore.playhead.refresh();
  return stops.map((stop) => `${id} ${stop}`);
}

async function lecture(): Promise<string[]> {
  const stops: string[] = [];
  for (const { id } of LECTURE_PLAYLIST) stops.push(...(await listStops(id)));
  return stops;
}

/** Removes consecutive duplicates and the positions between stops. */
function distinctStops(seen: readonly string[]): string[] {
  return seen.filter((stop, index) => !stop.endsWith(' -1') && stop !== seen[index - 1]);
}

const MAX_PRESSES = 2_000;

describe('the ninety-minute lecture', () => {
  it('advances from its first stop to its last with one key, and skips none', async () => {
    const wanted = await lecture();
    expect(wanted.length).toBeGreaterThan(80);
    await openLecture({ list: LECTURE_PLAYLIST });
    const seen = [describePosition()];
    const last = wanted[wanted.length - 1];
    for (let index = 0; index < MAX_PRESSES && seen[seen.length - 1] !== last; index++)
      seen.push(await press(advanceScene));
    expect(distinctStops(seen)).toEqual(wanted);
  });

  it('reveals an answer first, and then the text of the stop at which it was decided', async () => {
    await openSceneByRef({ id: 'how-many-may-die', variant: null });
    const now = (): string => {
      const { dismissedStop } = appStore.getState();
      return `${describePosition()} ${getActiveQuestion(appStore.getState())?.stage ?? ''} ${dismissedStop === null ? '' : 'dismissed'}`.trim();
    };
    for (let index = 0; index < 9 && now() !== 'how-many-may-die 1 resolved'; index++) await press(advanceScene);
    await press(advanceScene);
    expect(now()).toBe('how-many-may-die 1 resolved dismissed');
    await press(advanceScene);
    expect(appStore.getState().playing).toBe(true);
    await press(rewindToPreviousStop);
    expect([now(), appStore.getState().playing]).toEqual(['how-many-may-die 1 resolved dismissed', false]);
    await press(rewindToPreviousStop);
    expect(now()).toBe('how-many-may-die 1 resolved');
    expect(await press(rewindToPreviousStop)).toBe('how-many-may-die 0');
  });

  it('keeps the sentence of a stop while the run plays on from there', async () => {
    await openSceneByRef({ id: 'chord', variant: null });
    for (let index = 0; index < 9 && describePosition() !== 'chord 1'; index++) await press(advanceScene);
    await press(advanceScene);
    expect([describePosition(), appStore.getState().playing]).toEqual(['chord 1', true]);
    expect(getLastReachedStop(appStore.getState())).toBe(appStore.getState().scenario.beats?.[1]);
  });

  it('restores every stop from the state that survives a reload', async () => {
    await openLecture({ list: LECTURE_PLAYLIST.slice(17, 20) }, 0);
    const seen = new Set<string>();
    for (let index = 0; index < 120; index++) {
      await press(advanceScene);
      await press(advanceScene);
      const before = [
        describePosition(),
        getActiveQuestion(appStore.getState()),
        appStore.getState().dismissedStop,
        appStore.getState().linkOptions,
      ];
      const restored = copyPlaceThroughJson();
      await startTestPage();
      allowMotion();
      changePlace({ place: restored, cause: 'navigation', history: 'skip' });
      expect([
        describePosition(),
        getActiveQuestion(appStore.getState()),
        appStore.getState().dismissedStop,
        appStore.getState().linkOptions,
      ]).toEqual(before);
      seen.add(describePosition());
    }
    expect([...seen].filter((stop) => stop.startsWith('safe-to-apply'))).not.toEqual([]);
    expect(seen.size).toBeGreaterThan(15);
  });
});

it('leads a reader through the variants that continue a scene, and then to the next scene', async () => {
  await openSceneByRef({ id: 'who-has-the-file', variant: null });
  const seen: string[] = [];
  while (seen.length < 5) {
    const next = getNextItemForReader(appStore.getState());
    if (next === null) break;
    await openItem(next);
    seen.push([next.item.id, next.item.variant ?? []].flat().join('/'));
  }
  const file = 'who-has-the-file';
  expect(seen).toEqual([`${file}/flooding`, `${file}/super-peers`, `${file}/tracker`, 'chord', 'finger-tables']);
});

describe('a playlist', () => {
  const LIST = [
    { id: 'best-leader', variant: null },
    { id: 'old-term-trap', variant: 'off' },
  ];

  it('leads on to the next scene and back to the last stop of the one before', async () => {
    await openLecture({ list: LIST });
    for (
      let index = 0;
      index < 60 && appStore.getState().source.kind === 'scene' && !describePosition().startsWith('old');
      index++
    ) {
      await press(advanceScene);
    }
    expect(appStore.getState().source).toEqual({ kind: 'scene', id: 'old-term-trap', variant: 'off' });
    const wanted = (await listStops('best-leader')).pop();
    appStore.getState().seekStep(0);
    for (let index = 0; index < 10 && describePosition() !== wanted; index++) await press(rewindToPreviousStop);
    expect(describePosition()).toBe(wanted);
  });

  it('opens the next scene once, however often the key is pressed while it loads', async () => {
    await openLecture({ list: LIST });
    const last = (await listStops('best-leader')).pop();
    for (let index = 0; index < 60 && describePosition() !== last; index++) await press(advanceScene);
    let opened = 0;
    appStore.subscribe(({ source }, before) => {
      if (source !== before.source) opened++;
    });
    for (let index = 0; index < 4 && opened === 0; index++) {
      await Promise.all([advanceScene(), advanceScene(), rewindToPreviousStop(), advanceScene()]);
    }
    expect(opened).toBe(1);
    expect(appStore.getState().source).toMatchObject({ id: 'old-term-trap' });
  });

  it('appears in the URL of its own scenes only, until it is left', async () => {
    await openLecture({ list: LIST });
    expect(await buildLinkHash()).toBe('#/scene/best-leader?list=best-leader,old-term-trap/off');
    await openSceneByRef({ id: 'same-log', variant: null });
    expect(await buildLinkHash()).toBe('#/scene/same-log');
    await openUrlHash('#/scene/old-term-trap/off?list=best-leader,old-term-trap/off');
    expect(appStore.getState().linkOptions.list).toBe('best-leader,old-term-trap/off');
    leavePlaylist();
    expect(await buildLinkHash()).toBe('#/scene/old-term-trap/off');
  });
});

it('shows the text of a stop once, after the repair that has the same time as the answer before it', async () => {
  openRun({
    raftlight: 1,
    servers: 3,
    actions: [
      { at: 5, do: 'cut', from: 'S1', to: 'S2' },
      { at: 20, do: 'healAll' },
    ],
    beats: [
      { at: 10, text: { en: 'Cut' }, question: { en: 'Why?' }, reveal: { at: 20 } },
      { at: 20, text: { en: 'Restored' } },
      { at: 30, text: { en: 'End' } },
    ],
  });
  appStore.getState().jumpToStop(1);
  while (getActiveQuestion(appStore.getState())?.stage !== 'resolved') await advanceScene();
  expect(appStore.getState().cursor).toMatchObject({ step: 1, atUs: 20_000 });

  await advanceScene();
  expect(appStore.getState().cursor).toMatchObject({ step: 2, atUs: 20_000 });
});
