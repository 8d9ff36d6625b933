import { beforeEach, describe, expect, it } from 'vitest';
import {
  getNextSceneForReader,
  leavePlaylist,
  openPlaylist,
  openSceneByRef,
} from '../../../src/page/state/playlist.ts';
import { advanceScene, rewindToPreviousStop } from '../../../src/page/state/presenting.ts';
import { getActiveQuestion } from '../../../src/page/state/quiz.ts';
import { getLastReachedStop, getStopFinder } from '../../../src/page/state/scene-stops.ts';
import { loadSessionDependencies, restoreSession, serializeSession } from '../../../src/page/state/session.ts';
import { buildLinkHash, openUrlHash } from '../../../src/page/state/share.ts';
import { type App, createApp } from '../../../src/page/state/store.ts';
import { LECTURE_PLAYLIST } from '../../../src/run/scenario/playlist.ts';
import { en } from '../../../src/texts/en/index.ts';
import { loadScene } from '../../scenes/support.ts';

let app: App;

beforeEach(() => {
  localStorage.clear();
  app = createApp({ raftlight: 1, seed: 1, servers: 3 }, () => en.shell);
});

/** Returns the current scene and stop, such as `same-log 2`. The stop is -1 between two stops. */
function describePosition(): string {
  const { source } = app.getState();
  const beat = getStopFinder(app.getState()).at(app.playhead.position());
  return `${source.kind === 'scene' ? source.id : source.kind} ${beat ?? -1}`;
}

/** Simulates one clicker press and returns the resulting position. */
async function press(action: (app: App) => Promise<void>): Promise<string> {
  await action(app);
  return describePosition();
}

/** Returns all stops of a scene in the order in which its run reaches them. */
async function listStops(id: string): Promise<string[]> {
  const scene = await loadScene(id);
  const alone = createApp(scene, () => en.shell);
  const beats = scene.beats ?? [];
  const stops: number[] = [];
  for (let nth = 0; nth <= beats.length + 1; nth++) {
    const at = getStopFinder(alone.getState()).at(alone.playhead.position());
    if (at !== null && stops[stops.length - 1] !== at) stops.push(at);
    alone.getState().jumpBeat(1);
  }
  return stops.map((stop) => `${id} ${stop}`);
}

async function lecture(): Promise<string[]> {
  const stops: string[] = [];
  for (const { id } of LECTURE_PLAYLIST) stops.push(...(await listStops(id)));
  return stops;
}

/** Removes consecutive duplicates and the positions between stops. */
function distinctStops(seen: readonly string[]): string[] {
  return seen.filter((stop, nth) => !stop.endsWith(' -1') && stop !== seen[nth - 1]);
}

const MAX_PRESSES = 2_000;

describe('the lecture of ninety minutes', () => {
  it('is given from its first stop to its last by one key, and no stop is left out', { timeout: 120_000 }, async () => {
    const wanted = await lecture();
    expect(wanted.length).toBeGreaterThan(80);
    await openPlaylist(app, LECTURE_PLAYLIST);
    const seen = [describePosition()];
    const last = wanted[wanted.length - 1];
    for (let nth = 0; nth < MAX_PRESSES && seen[seen.length - 1] !== last; nth++) seen.push(await press(advanceScene));
    expect(distinctStops(seen)).toEqual(wanted);
  });

  it('tells an answer first, and then what the stop at which it was decided has to say', async () => {
    await openSceneByRef(app, { id: 'how-many-may-die', variant: null });
    const now = (): string => {
      const { told } = app.getState();
      return `${describePosition()} ${getActiveQuestion(app.getState())?.stage ?? ''} ${told === null ? '' : 'told'}`.trim();
    };
    for (let nth = 0; nth < 9 && now() !== 'how-many-may-die 1 resolved'; nth++) await press(advanceScene);
    await press(advanceScene);
    expect(now()).toBe('how-many-may-die 1 resolved told');
    await press(advanceScene);
    expect(app.getState().playing).toBe(true);
    await press(rewindToPreviousStop);
    expect([now(), app.getState().playing]).toEqual(['how-many-may-die 1 resolved told', false]);
    await press(rewindToPreviousStop);
    expect(now()).toBe('how-many-may-die 1 resolved');
    expect(await press(rewindToPreviousStop)).toBe('how-many-may-die 0');
  });

  it('keeps the sentence of a stop while the run plays on from there', async () => {
    await openSceneByRef(app, { id: 'chord', variant: null });
    for (let nth = 0; nth < 9 && describePosition() !== 'chord 1'; nth++) await press(advanceScene);
    await press(advanceScene);
    expect([describePosition(), app.getState().playing]).toEqual(['chord 1', true]);
    expect(getLastReachedStop(app.getState())).toBe(app.getState().scenario.beats?.[1]);
  });

  it('comes back to the same stop from what a reload keeps, at every stop', { timeout: 120_000 }, async () => {
    await openPlaylist(app, LECTURE_PLAYLIST.slice(17, 20), 0);
    const seen = new Set<string>();
    for (let nth = 0; nth < 120; nth++) {
      await press(advanceScene);
      await press(advanceScene);
      const before = [describePosition(), getActiveQuestion(app.getState()), app.getState().told, app.getState().view];
      const kept: unknown = structuredClone(serializeSession(app.getState(), app.playhead.position()));
      await loadSessionDependencies(kept);
      const restored = restoreSession(kept);
      if (restored === null) throw new Error('a session was not read');
      app = createApp({ raftlight: 1, seed: 1, servers: 3 }, () => en.shell);
      app.getState().openSession(restored);
      expect([describePosition(), getActiveQuestion(app.getState()), app.getState().told, app.getState().view]).toEqual(
        before,
      );
      seen.add(describePosition());
    }
    expect([...seen].filter((stop) => stop.startsWith('safe-to-apply'))).not.toEqual([]);
    expect(seen.size).toBeGreaterThan(15);
  });
});

it('leads a reader through the variants that continue a scene, and then to the next scene', async () => {
  await openSceneByRef(app, { id: 'who-has-the-file', variant: null });
  const seen: string[] = [];
  while (seen.length < 5) {
    const next = getNextSceneForReader(app.getState());
    if (next === null) break;
    await openSceneByRef(app, next);
    seen.push([next.id, next.variant ?? []].flat().join('/'));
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
    await openPlaylist(app, LIST);
    for (
      let nth = 0;
      nth < 60 && app.getState().source.kind === 'scene' && !describePosition().startsWith('old');
      nth++
    ) {
      await press(advanceScene);
    }
    expect(app.getState().source).toEqual({ kind: 'scene', id: 'old-term-trap', variant: 'off' });
    const wanted = (await listStops('best-leader')).pop();
    app.getState().seekStep(0);
    for (let nth = 0; nth < 10 && describePosition() !== wanted; nth++) await press(rewindToPreviousStop);
    expect(describePosition()).toBe(wanted);
  });

  it('opens the next scene once, however often the key is pressed until it is there', async () => {
    await openPlaylist(app, LIST);
    const last = (await listStops('best-leader')).pop();
    for (let nth = 0; nth < 60 && describePosition() !== last; nth++) await press(advanceScene);
    let opened = 0;
    app.subscribe(({ source }, before) => {
      if (source !== before.source) opened++;
    });
    for (let nth = 0; nth < 4 && opened === 0; nth++) {
      await Promise.all([advanceScene(app), advanceScene(app), rewindToPreviousStop(app), advanceScene(app)]);
    }
    expect(opened).toBe(1);
    expect(app.getState().source).toMatchObject({ id: 'old-term-trap' });
  });

  it('stands in the address of its scenes, not in that of others, until it is left', async () => {
    await openPlaylist(app, LIST);
    expect(await buildLinkHash(app)).toBe('#/scene/best-leader?list=best-leader,old-term-trap/off');
    await openSceneByRef(app, { id: 'same-log', variant: null });
    expect(await buildLinkHash(app)).toBe('#/scene/same-log');
    await openUrlHash(app, '#/scene/old-term-trap/off?list=best-leader,old-term-trap/off');
    expect(app.getState().view.list).toBe('best-leader,old-term-trap/off');
    leavePlaylist(app);
    expect(await buildLinkHash(app)).toBe('#/scene/old-term-trap/off');
  });
});
