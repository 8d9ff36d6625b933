import { act, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { navigateByArrowKey } from '#page/commands/arrow-keys.ts';
import { startNewCluster } from '#page/commands/improvise-commands.ts';
import { findKeyHandler } from '#page/commands/key-handlers.ts';
import { Headline } from '#page/headline/headline.tsx';
import { persistedAnswers } from '#page/scene/answers.ts';
import { narrator } from '#page/scene/narration.ts';
import { getPlaylistPosition, openLecture, openSceneByRef } from '#page/scene/playlist.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { getActiveQuestion, submitGuess } from '#page/scene/quiz.ts';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { buildLectureHash, buildShareUrl } from '#page/sharing/share.ts';
import { getOpenSlide } from '#page/store/current-run.ts';
import { getRunStops, getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { leavePlaylist } from '#page/store/view/page-actions.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Playlist, SceneItem, StopSelection } from '#scenario/library/playlist.ts';
import { formatPlaylistFile } from '#scenario/library/playlist-file.ts';
import { getStops } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { app } from '../page.tsx';
import { Tab } from '../tab.ts';

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
});
afterEach(() => tab.close());

const trap = (selection: StopSelection): SceneItem => ({ id: 'old-term-trap', variant: null, selection });
const slide = { title: 'The rule', text: '  if a < b' };
const LIST: Playlist = [trap({ from: 13 }), { slide }, trap({ from: 7, to: 9 })];

async function press(key: string): Promise<void> {
  act(() => findKeyHandler({ key, typed: key })?.());
  await act(() => tab.settle());
}

const present = async (list: Playlist): Promise<void> =>
  tab.load(await buildLectureHash({ list }, 'recipient', { mode: 'presentation' }));
const getSceneStopNumber = (): number => getStops(app().scenario).indexOf(getStopAtCursor(app()) as never) + 1;

describe('in a presentation', () => {
  it('B blanks the screen at a question, and only a digit answers', async () => {
    await tab.load('#/scene/first-election?stop=2&m=stage');
    await press('B');
    expect([app().overlay.blank, app().guesses]).toEqual([true, {}]);
    await press('B');
    await press('C');
    expect([app().overlay.blank, app().guesses]).toEqual([false, {}]);
    await press('2');
    expect(app().guesses).toEqual({ 1: 1 });
  });

  it('the last stop leads to a closing screen, which outlasts a reload and leads back', async () => {
    await tab.load('#/scene/first-election?stop=6&m=stage&list=first-election');
    const { cursor } = app();
    await press('PageDown');
    await press('PageDown');
    await tab.reload();
    expect(app()).toMatchObject({ isAtClosingScreen: true, playing: false, cursor });
    await press('PageUp');
    expect(app()).toMatchObject({ isAtClosingScreen: false, cursor });

    await press('PageDown');
    seekToStop(0);
    expect(app().isAtClosingScreen).toBe(false);
  });

  it('A replays the way to the stop at half the speed, and leaves its question open', async () => {
    const countFrames = (): number => {
      let frames = 0;
      for (; app().playing; frames++) appStore.playhead.frame(10);
      return frames;
    };
    await tab.load('#/scene/old-term-trap?stop=6&m=stage');
    const start = app().cursor;
    app().play();
    const usualFrames = countFrames();
    const { cursor } = app();

    await press('A');
    expect(app().cursor).toEqual(start);
    expect(countFrames() / usualFrames).toBeCloseTo(2, 1);
    expect([app().cursor, getActiveQuestion(app())?.stage]).toEqual([cursor, 'asked']);

    // A range that starts here has the same way.
    await present([trap({ from: 7 })]);
    await press('A');
    expect(app().cursor).toEqual(start);
  });

  it('a skipped question shows its text, and then its explanation', async () => {
    await present([trap({ from: 7, to: 7, questions: false })]);
    const { text, because } = getRunStops(app())[0] ?? {};
    const { container } = render(<Headline />);
    expect(container).toHaveTextContent(text?.en.slice(0, 30) ?? 'no text');
    expect(container).not.toHaveTextContent('?');

    await press('1');
    expect(app().guesses).toEqual({});
    await press('→');
    expect(container).toHaveTextContent(because?.en.slice(0, 30) ?? 'no explanation');
  });

  it('a new cluster is a what-if with a whole question', async () => {
    await tab.load('#/scene/first-election?stop=2&m=stage');
    await narrator.load();
    startNewCluster({ ...defaultScenario, servers: 3 }, '3 servers', false);
    render(<Headline />);
    expect(screen.getByText(en.scenePlayback.whatIf).parentElement).toHaveTextContent(
      'What if you start a new cluster of 3 servers?',
    );
  });
});

it('B answers outside a presentation', async () => {
  await tab.load('#/scene/first-election?stop=2');
  await press('B');
  expect(app().guesses).toEqual({ 1: 1 });
});

it('a reader’s arrow keys cross from item to item', async () => {
  await tab.load(await buildLectureHash({ list: LIST }, 'recipient'));
  const seen = [];
  for (const direction of [1, 1, -1, -1] as const) {
    navigateByArrowKey(direction);
    await tab.settle();
    seen.push(getOpenSlide(app())?.title ?? getSceneStopNumber());
  }
  expect(seen).toEqual(['The rule', 7, 'The rule', 13]);
});

it('an answer in a range counts for its stop of the whole scene', async () => {
  await tab.load(await buildLectureHash({ list: [trap({ from: 7 })] }, 'recipient'));
  submitGuess(0, 0);
  expect(Object.keys(persistedAnswers.get()['old-term-trap'] ?? {})).toEqual(['6']);
});

it('a scene that is opened by its name is whole, and no item of a list that has only ranges of it', async () => {
  await present(LIST);
  await openSceneByRef({ id: 'old-term-trap', variant: null });
  expect([getRunStops(app()).length, getPlaylistPosition(app())]).toEqual([13, null]);
});

describe('a link', () => {
  async function openShared(view = {}): Promise<void> {
    const { url } = await buildShareUrl('', view);
    await tab.load(url);
  }

  it.each([0, 1, 2])('from Share has the whole list and item %i', async (index) => {
    await tab.load('#/');
    await openLecture({ list: LIST }, index);
    await openShared();
    expect(getPlaylistPosition(app())).toMatchObject({ list: LIST, index });
  });

  it('for a frame has only its item', async () => {
    await tab.load('#/');
    await openLecture({ list: LIST }, 2);
    await openShared({ mode: 'embed' });
    expect([getPlaylistPosition(app())?.list, getSceneStopNumber()]).toEqual([LIST.slice(2), 7]);
  });

  it('in the address bar keeps a list that is too long for a mail', async () => {
    const text = Array.from({ length: 900 }, (_, index) => (index * 7919).toString(36)).join(' ');
    const list = [...LIST, { slide: { title: 'Long', text } }];
    await tab.load('#/');
    await openLecture({ list }, 2);
    await tab.settle();
    expect(location.hash.length).toBeGreaterThan(2000);
    await tab.load(location.hash);
    expect(getPlaylistPosition(app())).toMatchObject({ list, index: 2 });
  });

  it('keeps a slide whose playlist has been left', async () => {
    await tab.load('#/');
    await openLecture({ list: LIST }, 1);
    leavePlaylist();
    await openShared();
    expect(getOpenSlide(app())).toEqual(slide);
  });
});

it('a range past the end of its scene is refused in a file, and reported in a link', async () => {
  const list = [{ slide }, trap({ from: 3, to: 20 })];
  const bytes = new TextEncoder().encode(formatPlaylistFile({ list }));
  await tab.load('#/');
  const file = { name: 'list.json', size: bytes.length, arrayBuffer: () => Promise.resolve(bytes.buffer) } as File;
  expect(await openScenarioFile(file)).toEqual({ kind: 'problem', message: en.playlists.noSuchStop(2, 20, 13) });

  await present(list);
  await press('→');
  expect([app().notice?.text, getSceneStopNumber()]).toEqual([en.playlists.noSuchStop(2, 20, 13), 3]);
});
