import { act, cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import Contents from '#features/lecture/contents.tsx';
import EditorScreen from '#features/lecture/editor/editor-screen.tsx';
import { keepWhatIf, removeEntry, selectStops, writeWhatIf } from '#features/lecture/editor/item-edits.ts';
import { deleteLecture, editCopy, editFormerLecture } from '#features/lecture/editor/lectures.ts';
import { openEntry } from '#features/lecture/editor/open-entry.ts';
import { listProgressKeys } from '#features/lecture/item-progress.ts';
import LecturePosition from '#features/lecture/lecture-position.tsx';
import { getSavedLectures, listOwnLectures, toLecture } from '#features/lecture/saved-lectures.ts';
import { author } from '#features/lecture/texts/en/author.ts';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import { listOfferedWhatIfs } from '#features/lecture/what-ifs/detours.ts';
import WhatIfButtons from '#features/lecture/what-ifs/what-if-buttons.tsx';
import { navigateByArrowKey, returnToOriginal } from '#page/commands/arrow-keys.ts';
import { findKeyHandler } from '#page/commands/key-handlers.ts';
import { Headline } from '#page/headline/headline.tsx';
import { getLayout } from '#page/layout/use-layout.ts';
import { getActiveLecture, openLecture } from '#page/scene/playlist.ts';
import { exitPresentationMode } from '#page/scene/presentation-exit.ts';
import { seekToStop, startPresenting } from '#page/scene/presenting.ts';
import { getDisplayedQuestion, submitGuess } from '#page/scene/quiz.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLectureHash, buildLinkHash } from '#page/sharing/share.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { savedPlaylists } from '#page/store/saved-work.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { type Lecture, NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import { formatPlaylistFile } from '#scenario/library/playlist-file.ts';
import { en } from '#texts/en/index.ts';
import { app, applyActions, playUntilPaused, serverUpStates } from '../../page/page.tsx';
import { click, saved, savedEntry, savedItems, scene, settle } from './lectures.tsx';

/** Stop 2 of this scene asks when the client is told. */
const LIST = [scene('when-it-is-done'), scene('split-vote')];

async function improvise(
  lecture: Lecture,
  index: number,
  ...crashes: (readonly [stopIndex: number, server: number])[]
) {
  await openLecture(lecture, index);
  startPresenting('presentation');
  for (const [stopIndex, server] of crashes) {
    seekToStop(stopIndex);
    applyActions({ do: 'crash', server });
    returnToOriginal();
  }
  await settle();
  expect([app().notice, app().dialog]).toEqual([null, null]);
  exitPresentationMode();
  await expect.poll(() => app().notice, { timeout: 5000 }).not.toBeNull();
}

/** Returns the link to a lecture that has kept one of two what-ifs. */
async function keepOne(stopIndex: number): Promise<string> {
  await editCopy({ title: 'Mine', list: LIST });
  await improvise(toLecture(saved()), 0, [stopIndex, 1], [2, 2]);
  await openEntry(saved().id);
  keepWhatIf(savedEntry(), at(savedEntry().waiting, 0));
  return buildLectureHash(toLecture(saved()), 'students');
}

it('lets two what-ifs wait under their stops, and only a kept one leaves the browser', async () => {
  await editCopy({ title: 'Mine', list: LIST });
  await improvise(toLecture(saved()), 0, [1, 1], [2, 2]);
  expect(savedEntry().waiting).toMatchObject([
    { stop: 2, title: 'What if you crash S1?', outcome: expect.stringContaining('C1') as unknown },
    { stop: 3, title: 'What if you crash S2?' },
  ]);
  expect([app().notice?.text, savedItems()]).toEqual([lectures.waiting(2), LIST]);

  app().notice?.action?.run();
  await expect.poll(() => app().source.kind).toBe('classWhatIf');
  render(<EditorScreen />);
  await userEvent.type(screen.getByRole('textbox', { name: author.whatIfFields.outcome }), ' Mine.');
  await click(`${author.keep}: What if you crash S1?`);
  expect(savedItems()[0]).toMatchObject({
    id: 'when-it-is-done',
    whatIfs: [{ outcome: expect.stringMatching(/ Mine\.$/) as unknown }],
  });
  expect(formatPlaylistFile(toLecture(saved()))).not.toContain('crash S2');

  await click(`${author.discard}: What if you crash S2?`);
  expect(savedEntry().waiting).toEqual([]);
});

it('keeps those of a ready-made lecture beside it, and keeping one makes an own copy', async () => {
  await improvise({ list: NAMED_PLAYLISTS['short-lecture'] }, 4, [0, 1], [0, 1]);
  const borrowed = at(getSavedLectures(), 0);
  const entry = at(borrowed.entries, 4);
  expect([listOwnLectures(), entry.waiting.length]).toEqual([[], 1]);

  await openEntry(borrowed.id, entry.key);
  keepWhatIf(entry, at(entry.waiting, 0));
  expect([saved().title, app().notice?.text]).toEqual([
    lectures.readyMade['short-lecture'].title,
    author.lectureCopied,
  ]);
});

it('keeps the students’ ticks when a what-if is kept in a lecture that has come as a file', async () => {
  const received = { id: 'week', title: 'Week', itemIds: { 'split-vote 0': 'earlier' }, list: LIST };
  await improvise(received, 0, [1, 1]);
  const borrowed = at(getSavedLectures(), 0);
  const entry = at(borrowed.entries, 0);

  await openEntry(borrowed.id, entry.key);
  keepWhatIf(entry, at(entry.waiting, 0));
  expect(listProgressKeys(toLecture(saved()))).toEqual(['week when-it-is-done 0', 'week earlier']);
});

it('follows its stop, and is marked and kept when that is deleted', async () => {
  await keepOne(1);
  render(<EditorScreen />);
  await click(author.remove);
  expect([savedItems()[0]?.whatIfs?.[0]?.stop, savedEntry().waiting[0]?.stop]).toEqual([1, 2]);
  expect(screen.queryByText(author.stopLost)).toBeNull();

  await click(author.remove);
  expect(savedItems()[0]?.whatIfs).toMatchObject([{ stopLost: true }]);
  expect(screen.getByText(author.stopLost)).toBeInTheDocument();
});

it('opens the contents for a student, stores no lecture, and plays the what-if from there', async () => {
  const hash = await keepOne(0);
  const outcome = savedItems()[0]?.whatIfs?.[0]?.outcome ?? '';
  localStorage.clear();
  await openUrlHash(hash);
  expect([getLayout(app()).shell, getActiveLecture(app()).title, getSavedLectures()]).toEqual(['feature', 'Mine', []]);

  render(
    <>
      <Contents />
      <Headline />
    </>,
  );
  expect(screen.queryByText(/crash S2/)).toBeNull();
  await click('What if you crash S1?');
  expect(serverUpStates()[0]).toBe(true);
  act(() => app().play());
  playUntilPaused();
  expect(serverUpStates()[0]).toBe(false);
  expect(document.querySelector('.headline')).toHaveTextContent(outcome.slice(0, 12));

  act(returnToOriginal);
  expect(getCurrentRun(app()).kind).toBe('scene');
});

it('asks the stop’s question before it offers the what-if', async () => {
  await openUrlHash(await keepOne(1));
  render(
    <>
      <Contents />
      <WhatIfButtons />
    </>,
  );
  await click('What if you crash S1?');
  expect([getDisplayedQuestion(app())?.stage, listOfferedWhatIfs(app())]).toEqual(['asked', []]);
  expect(app().notice?.text).toBe(lectures.answerFirst);

  act(() => submitGuess(1, 0));
  playUntilPaused();
  await click('What if you crash S1?', 1);
  expect(app().source.kind).toBe('classWhatIf');
});

it('links to an open what-if that was not kept, with its way back into the lecture', async () => {
  await openLecture({ id: 'a', title: 'Mine', list: [{ ...scene('when-it-is-done'), minutes: 3 }] });
  startPresenting('presentation');
  seekToStop(0);
  applyActions({ do: 'crash', server: 1 });
  await openUrlHash(await buildLinkHash());
  expect([getCurrentRun(app()).kind, serverUpStates()[0], app().areContentsOpen]).toEqual(['whatIf', false, false]);
  expect(getActiveLecture(app()).title).toBe('Mine');
});

it('keeps a student’s ticks through a newer link, and continues at the stop that was left', async () => {
  await openUrlHash(await buildLectureHash({ id: 'a', list: LIST }, 'students'));
  render(<LecturePosition />);
  act(() => seekToStop(getRunStops(app()).length - 1));
  await click(en.playlists.next('Split vote'));
  act(() => seekToStop(2));
  cleanup();

  await openUrlHash(await buildLectureHash({ id: 'a', list: [...LIST, scene('lease')] }, 'students'));
  render(<Contents />);
  expect(screen.getByText(lectures.readCount(1, 3))).toBeInTheDocument();
  await click(en.scenePlayback.goOn);
  expect(app().scenario.title).toBe('Split vote');
  expect(screen.getByRole('button', { current: 'step' })).toHaveTextContent('Stop 3 of');
  expect(app().cursor.step).toBeGreaterThan(0);
});

it('returns from a presented what-if to its stop with PageUp', async () => {
  await openLecture({ list: LIST });
  startPresenting('presentation');
  seekToStop(2);
  const stop = app().cursor;
  applyActions({ do: 'crash', server: 1 });
  for (const direction of [1, -1] as const) {
    navigateByArrowKey(direction);
    await settle();
    expect(getCurrentRun(app()).kind).toBe('whatIf');
  }

  navigateByArrowKey(-1);
  expect([getCurrentRun(app()).kind, app().cursor]).toEqual(['scene', stop]);
});

it('never leaves F5 to the browser in front of a class', async () => {
  const press = (key: string): boolean => {
    const handler = findKeyHandler({ key, typed: key });
    handler?.();
    return handler !== null;
  };
  await openLecture({ list: LIST });
  expect(press('F5')).toBe(false);

  startPresenting('presentation');
  expect([press('F5'), press('Esc'), press('F5'), app().linkOptions.mode]).toEqual([true, true, true, 'presentation']);
  startPresenting('speaker');
  expect([press('F5'), app().linkOptions.mode]).toEqual([true, 'speaker']);
});

it('belongs to the stop at which it was made, also if that reveals an earlier answer', async () => {
  await editCopy({ title: 'Mine', list: [scene('first-election')] });
  await openLecture(toLecture(saved()));
  startPresenting('presentation');
  seekToStop(1);
  submitGuess(1, 0);
  seekToStop(2);
  applyActions({ do: 'crash', server: 1 });
  await expect.poll(() => savedEntry().waiting).toMatchObject([{ stop: 3 }]);
});

it('pauses at its outcome after an interruption, and the scene’s row in the contents leaves it', async () => {
  await openUrlHash(await keepOne(0));
  render(<Contents />);
  await click('What if you crash S1?');
  await expect.poll(() => app().source.kind).toBe('classWhatIf');
  act(() => app().pause());
  const { startStep, endStep } = at(savedItems()[0]?.whatIfs ?? [], 0);
  expect(app().cursor.step).toBe(startStep);

  act(() => app().play());
  expect(app().playUntil?.step).toBe(endStep);
  await click(/When is a command done/);
  expect(getCurrentRun(app()).kind).toBe('scene');
});

it('marks a what-if whose stop is outside the range, and offers it last until the lecturer has placed it', async () => {
  await keepOne(1);
  selectStops(savedEntry().key, () => ({ from: 3 }));
  await openLecture(toLecture(saved()), 0);
  seekToStop(0);
  expect(listOfferedWhatIfs(app())).toEqual([]);

  await openEntry(saved().id);
  render(<EditorScreen />);
  await settle();
  expect(screen.getByText(author.stopLost)).toBeInTheDocument();
  await click(author.leaveAtStop);
  expect(savedItems()[0]?.whatIfs).toMatchObject([{ stop: 3 }]);
  expect(screen.queryByText(author.stopLost)).toBeNull();
});

it.each<[string, () => unknown]>([
  ['its item is removed', () => removeEntry(savedEntry().key, '')],
  ['its lecture is deleted', () => deleteLecture(saved())],
])('keeps a waiting what-if in "Your work" when %s, and it still waits once that is opened', async (_, remove) => {
  await keepOne(1);
  writeWhatIf(savedEntry().key, at(savedEntry().waiting, 0).id, 'outcome', 'My own words');
  await remove();

  await editFormerLecture(at(savedPlaylists.get(), 0).text);
  expect(savedEntry().waiting).toMatchObject([{ outcome: 'My own words' }]);
  expect(formatPlaylistFile(toLecture(saved()))).not.toContain('My own words');
});
