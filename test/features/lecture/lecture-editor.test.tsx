import { act, fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { describe, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import EditorScreen from '#features/lecture/editor/editor-screen.tsx';
import { addScript, addSlide } from '#features/lecture/editor/item-edits.ts';
import {
  addToLecture,
  deleteLecture,
  editCopy,
  editFormerLecture,
  startLecture,
  toOwnItem,
} from '#features/lecture/editor/lectures.ts';
import LibraryDialog from '#features/lecture/editor/library-dialog.tsx';
import { addStopAtCursor, goToStop, openSceneEditor } from '#features/lecture/editor/scene-edits.ts';
import { NewLectureButton } from '#features/lecture/new-lecture-button.tsx';
import { findSavedLecture, listOwnLectures, toLecture, updateLecture } from '#features/lecture/saved-lectures.ts';
import { author } from '#features/lecture/texts/en/author.ts';
import { labels } from '#features/lecture/texts/en/labels.ts';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import { editScript } from '#languages/script/page/editing.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { getActiveLecture } from '#page/scene/playlist.ts';
import { buildPlaylistSchedule } from '#page/scene/playlist-schedule.ts';
import { exitPresentationMode } from '#page/scene/presentation-exit.ts';
import { togglePresentationMode } from '#page/scene/presenting.ts';
import { markDraftAsSent, writeTitle } from '#page/sharing/share-draft.ts';
import { savedPlaylists, savedScenes } from '#page/store/saved-work.ts';
import { capturePlace, changePlace } from '#page/store/store.ts';
import { enterViewMode } from '#page/store/view/page-actions.ts';
import { NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import { formatPlaylistFile, parsePlaylistFile } from '#scenario/library/playlist-file.ts';
import { getStops } from '#scenario/types.ts';
import { app, renderRoute, replaceFieldText, seekToMs } from '../../page/page.tsx';
import { click, renderEditor, saved, savedItems, scene, settle, writeFromOtherTab } from './lectures.tsx';

const field = (name: string) => screen.getByRole('textbox', { name });
const listIds = () => savedItems().map(({ id }) => id);
const countMinutes = () => buildPlaylistSchedule(savedItems()).at(-1)?.to;
const undo = async (): Promise<void> => {
  act(app().undo);
  await settle();
};

describe('the stored playlist of an older release', () => {
  const store = (text: string): void => {
    localStorage.setItem('raftlight.playlist', text);
    dispatchEvent(new StorageEvent('storage'));
  };

  it('is the first lecture, which follows an older tab until it is edited, and keeps its key', () => {
    store('lease');
    store('lease,split-vote');
    expect([listOwnLectures().length, listIds()]).toEqual([1, ['lease', 'split-vote']]);

    updateLecture(saved().id, (lecture) => ({ ...lecture, title: 'Week 1' }));
    store('ring');
    expect(listOwnLectures().map(({ title, entries }) => [title, entries.length])).toEqual([
      ['', 1],
      ['Week 1', 2],
    ]);
    expect(localStorage.getItem('raftlight.playlist')).toBe('ring');
  });

  it('does not come back once its lecture is deleted, which "Your work" then opens', async () => {
    store('lease');
    deleteLecture(saved());
    dispatchEvent(new StorageEvent('storage'));
    expect(listOwnLectures()).toEqual([]);

    await editFormerLecture(at(savedPlaylists.get(), 0).text);
    expect([listIds(), app().sceneEditor?.lectureId]).toEqual([['lease'], saved().id]);
  });
});

it('keeps several lectures, and a copy of a ready-made one has its plan', async () => {
  await editCopy({ title: 'Week 1', list: [scene('lease')] });
  await renderRoute('teach');
  await settle();
  await click(`${lectures.editCopy}: ${lectures.readyMade['short-lecture'].title}`);
  await expect.poll(() => app().route).toBeNull();

  expect(listOwnLectures().map(({ title }) => title)).toEqual([lectures.readyMade['short-lecture'].title, 'Week 1']);
  expect([savedItems(), countMinutes(), app().route]).toEqual([NAMED_PLAYLISTS['short-lecture'], 45, null]);
});

it('adds a scene of the library to a first lecture, and then asks to which one', async () => {
  await renderRoute('learn', 'lab');
  await click(new RegExp(`^${labels.addToLecture}`));
  expect(savedItems()).toHaveLength(1);
  await click(new RegExp(`^${labels.addToLecture}`), 1);
  expect(app().dialog?.kind).toBe('addToLecture');
});

it('shortens a scene without copying it, and the minutes follow unless they are typed', async () => {
  await renderEditor([scene('old-term-trap'), scene('lease')]);
  const whole = countMinutes() ?? 0;
  await click(author.startHere, 2);
  await click(author.endHere, 5);
  expect(savedItems()[0]).toEqual({ ...scene('old-term-trap'), selection: { from: 3, to: 6 } });
  expect(countMinutes()).toBeLessThan(whole);

  await replaceFieldText(field(author.minutesLabel), '１７');
  expect(savedItems()[0]?.minutes).toBe(17);
  await click(author.allStops);
  expect(savedItems()[0]?.selection).toBeUndefined();
});

it('copies a scene of the library when one types into it, says so, and undoes that', async () => {
  await renderEditor(NAMED_PLAYLISTS['short-lecture']);
  await userEvent.type(field(author.text), ' Mine.');
  expect(savedItems()[0]?.own?.scenario.beats?.[0]?.text.en).toMatch(/ Mine\.$/);
  expect([app().notice?.text, countMinutes(), savedScenes.get()]).toEqual([author.sceneCopied, 45, []]);

  await undo();
  expect(savedItems()).toEqual(NAMED_PLAYLISTS['short-lecture']);
  act(app().redo);
  await settle();
  expect(savedItems()[0]?.own?.scenario.beats?.[0]?.text.en).toMatch(/ Mine\.$/);
});

it('keeps a range at its stops when an earlier stop is deleted', async () => {
  await renderEditor([{ ...scene('old-term-trap'), selection: { from: 3, to: 6 } }]);
  await click(author.remove);
  expect(savedItems()[0]?.selection).toEqual({ from: 2, to: 5 });
});

it('keeps a range at a blank stop while one types there', async () => {
  const beats = [10, 20, 30].map((afterStep) => ({ afterStep, text: { en: '' } }));
  const item = toOwnItem({ raftlight: 1, servers: 3, title: 'Blank', beats });
  await renderEditor([{ ...item, selection: { from: 2 } }]);
  await userEvent.type(field(author.text), 'Two');

  const [{ selection, own } = item] = savedItems();
  expect([selection, own?.scenario.beats?.map(({ text }) => text.en)]).toEqual([{ from: 2 }, ['', 'Two', '']]);
});

it('undoes the typing in one stop at a time', async () => {
  await renderEditor([scene('first-election')]);
  for (const index of [0, 1, 2]) {
    act(() => goToStop(index));
    await userEvent.type(at(screen.getAllByRole('textbox', { name: author.notes }), 0), ' zz');
  }
  await undo();
  const stops = savedItems()[0]?.own?.scenario.beats?.slice(0, 3);
  expect(stops?.map(({ notes }) => notes?.en.endsWith('zz') === true)).toEqual([true, true, false]);
});

it('takes a word processor’s soft line break for a line break', async () => {
  await renderEditor([scene('split-vote')]);
  fireEvent.change(field(author.text), { target: { value: 'One\vTwo' } });
  expect([savedItems()[0]?.own?.scenario.beats?.[0]?.text.en, app().sceneEditor?.problems]).toEqual(['One\nTwo', []]);
});

it('keeps an empty lecture open when another is started', async () => {
  await startLecture();
  const { lectureId } = app().sceneEditor ?? {};
  addToLecture(scene('lease'));
  await settle();
  expect([app().sceneEditor?.lectureId, findSavedLecture(lectureId)?.entries]).toEqual([lectureId, []]);
});

it('keeps a title that is typed before the editor has loaded, and adds a double-clicked scene once', async () => {
  const { unmount } = render(<NewLectureButton />);
  fireEvent.click(screen.getByRole('button', { name: lectures.newLecture }));
  fireEvent.change(document.activeElement ?? document.body, { target: { value: 'Week' } });
  await expect.poll(() => app().sceneEditor?.lectureId).toBeDefined();
  unmount();
  render(<EditorScreen />);
  await settle();
  await userEvent.keyboard(' 1');
  expect(saved().title).toBe('Week 1');

  render(<LibraryDialog />);
  await userEvent.dblClick(at(screen.getAllByRole('button', { name: /Split vote/, hidden: true }), 0));
  await settle();
  expect(listIds()).toEqual(['split-vote']);
});

it('repeats, moves and removes items, and undoes each', async () => {
  await renderEditor([scene('lease'), scene('ring')]);
  await click(author.repeat);
  await click(author.later);
  fireEvent.keyDown(at(screen.getAllByRole('button', { name: /^2 .*min/ }), 0), { key: 'Home', shiftKey: true });
  expect(listIds()).toEqual(['ring', 'lease', 'lease']);
  await click(author.removeItem);
  expect(listIds()).toEqual(['ring', 'lease']);

  for (const ids of ['ring lease lease', 'lease ring lease', 'lease lease ring', 'lease ring']) {
    await undo();
    expect(listIds().join(' ')).toBe(ids);
  }
});

it('never overwrites newer work with a place that Back leads to', async () => {
  await renderEditor([scene('split-vote')]);
  await userEvent.type(field(author.sceneTitle), ' old');
  const older = capturePlace();
  await userEvent.type(field(author.sceneTitle), ' new');

  act(() => changePlace({ place: older, cause: 'navigation', history: 'push' }));
  await settle();
  expect([savedItems()[0]?.own?.scenario.title, app().scenario.title]).toEqual(Array(2).fill('Split vote old new'));
});

it('follows another tab, and undo leaves that tab’s work alone', async () => {
  await renderEditor([scene('split-vote'), scene('lease')]);
  await userEvent.type(field(author.sceneTitle), ' here');
  await click(author.later);
  act(() => writeFromOtherTab((text) => text.replace('vote here', 'vote there').replace('"Mine"', '"Theirs"')));
  await settle();
  expect(field(author.sceneTitle)).toHaveValue('Split vote there');

  await undo();
  expect([saved().title, savedItems()[0]?.own?.scenario.title]).toEqual(['Theirs', 'Split vote there']);
});

it('keeps this tab’s branches beside a run that another tab has changed', async () => {
  await renderEditor([scene('split-vote')]);
  await userEvent.type(field(author.sceneTitle), ' here');
  act(() => app().renameBranch(app().branchId, 'my try', 'push'));
  act(() => app().editRemarks({ sharedMoment: { title: 'Look', branchId: app().branchId, cursor: app().cursor } }));
  const { editId } = app();
  act(() => writeFromOtherTab((text) => text.replace('"raftlight":1', '"raftlight":1,"clients":3')));
  await settle();

  expect([app().scenario.clients, app().branches[0]?.name]).toEqual([3, 'my try']);
  expect(app().sharedMoment?.title).toBe('Look');
  // A new edit would get a history entry, in place of those to which Forward leads.
  expect(app().editId).toBe(editId);
});

it('returns to the scene after a presentation that has ended in a what-if', async () => {
  await renderEditor([scene('split-vote')]);
  const { beats } = app().scenario;
  act(() => enterViewMode('presentation'));
  act(() => app().applyActions({ do: 'crash', server: 2 }));
  act(exitPresentationMode);
  await settle();

  await userEvent.type(field(author.sceneTitle), ' here');
  expect(savedItems()[0]?.own?.scenario.beats).toHaveLength(beats?.length ?? -1);
});

it('shows a slide as it is stored after a what-if that has started at it', async () => {
  await renderEditor([]);
  await act(addSlide);
  act(() => applySettings((scenario) => ({ ...scenario, seed: 3 }), 'changed'));
  act(() => writeFromOtherTab((text) => text.replace('"title":""', '"title":"Theirs"')));
  await settle();

  act(() => app().switchBranch(1));
  await settle();
  expect(app().source).toMatchObject({ slide: { title: 'Theirs' } });
});

it('saves a script as it is edited, and typing into its stops edits its narration', async () => {
  await renderEditor([]);
  await act(addScript);
  act(() => editScript({ text: '# Mine\nS1 wins\nS1 crashes', line: 3 }));
  act(() => openSceneEditor());
  await click(/^2 S1 crashes/);
  await userEvent.type(field(author.text), 'Now it fails');
  await userEvent.type(field(author.notes), 'Wait');
  await userEvent.type(field(author.sceneTitle), ' too');

  const { title, script } = savedItems()[0]?.own?.scenario ?? {};
  expect([title, script?.text]).toEqual(['Mine too', '# Mine too\nS1 wins\nsay: Now it fails\nnote: Wait\nS1 crashes']);
  expect(field(author.text)).toHaveValue('Now it fails');
  expect(parsePlaylistFile(formatPlaylistFile(toLecture(saved()))).ok).toBe(true);
});

it('keeps the title of a copied link while the script’s narration is edited', async () => {
  await renderEditor([]);
  await act(addScript);
  act(() => editScript({ text: 'S1 wins\nS1 crashes', line: 2 }));
  act(() => openSceneEditor());
  await click(/^2 S1 crashes/);
  act(() => writeTitle('The crash'));
  act(markDraftAsSent);

  await userEvent.type(field(author.text), 'Now');
  expect(app().sharedMoment?.title).toBe('The crash');
});

it('hides no earlier reply from a question about a waiting read, and lets the author choose what is hidden', async () => {
  const actions = [
    { at: 500, do: 'submit', client: 'C1', command: 'set x 2' },
    { at: 900, do: 'submit', client: 'C1', command: 'get x' },
  ] as const;
  await renderEditor([toOwnItem({ raftlight: 1, servers: 3, raft: { reads: 'local' }, actions })]);
  for (const atMs of [501, 901]) {
    act(() => seekToMs(atMs));
    act(() => addStopAtCursor(true));
  }
  expect(getStops(app().scenario).map(({ focus }) => focus?.hides)).toEqual([undefined, 'nothing']);

  fireEvent.change(at(screen.getAllByLabelText(author.hides.label), 0), { target: { value: 'votedFor' } });
  expect(savedItems()[0]?.own?.scenario.beats?.map(({ focus }) => focus?.hides)).toEqual(['votedFor', 'nothing']);
});

describe('a slide', () => {
  it('gets pasted pseudocode as one block of code', async () => {
    await renderEditor([]);
    await act(addSlide);
    await userEvent.click(field(author.slide.text));
    await userEvent.paste('on timeout:\n    term += 1\n\non vote:\n    count * 2');
    await settle();

    const blocks = [...document.querySelectorAll('.slide-markdown > *')];
    expect(blocks.map(({ tagName, textContent }) => [tagName, textContent])).toEqual([
      ['PRE', 'on timeout:\n    term += 1\n\non vote:\n    count * 2'],
    ]);
  });

  it('says that a long text is cut, and stays in "Your work" when it is removed', async () => {
    await renderEditor([{ slide: { title: 'Old', text: '* plain' } }]);
    expect(document.querySelector('.slide-page p')).toHaveTextContent('* plain');
    fireEvent.change(field(author.slide.text), { target: { value: 'x'.repeat(12_000) } });
    expect([savedItems()[0]?.slide?.text.length, app().notice?.text]).toEqual([10_000, author.cut(12_000, 10_000)]);

    await click(author.removeItem);
    expect(savedPlaylists.get()[0]?.text).toContain('xxx');
  });
});

it('presents the whole lecture, and first names an unfinished question', async () => {
  await renderEditor([scene('split-vote'), scene('lease')]);
  await click(author.askHere);
  act(togglePresentationMode);
  await settle();
  const { dialog } = app();
  expect(dialog).toMatchObject({ problems: [{ text: author.itemProblem(1, 'Split vote', author.gapKinds.question) }] });

  if (dialog?.kind === 'lectureProblems') act(dialog.present);
  await expect.poll(() => app().linkOptions.mode).toBe('presentation');
  expect(getActiveLecture(app())).toEqual(toLecture(saved()));
});
