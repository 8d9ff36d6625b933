import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { at } from '#base/assert.ts';
import EditorScreen from '#features/lecture/editor/editor-screen.tsx';
import { editCopy } from '#features/lecture/editor/lectures.ts';
import { type LectureEntry, listOwnLectures, type SavedLecture, toLecture } from '#features/lecture/saved-lectures.ts';
import type { Playlist, SceneItem } from '#scenario/library/playlist.ts';
import { whenIdle } from '#scheduler/busy.ts';

export const scene = (id: string): SceneItem => ({ id, variant: null });

/** The user's newest lecture. */
export const saved = (): SavedLecture => at(listOwnLectures(), 0);
export const savedItems = (): Playlist => toLecture(saved()).list;
export const savedEntry = (index = 0): LectureEntry => at(saved().entries, index);

/** Waits for the downloads and the background work that an input has started. */
export async function settle(): Promise<void> {
  await act(async () => {
    await new Promise((resolve) => setTimeout(resolve));
    await whenIdle();
  });
}

export async function click(name: string | RegExp, position = 0): Promise<void> {
  await userEvent.click(at(screen.getAllByRole('button', { name, hidden: true }), position));
  await settle();
}

export async function renderEditor(list: Playlist): Promise<void> {
  await editCopy({ title: 'Mine', list });
  render(<EditorScreen />);
  await settle();
}

/** Changes the stored lectures as another tab does. */
export function writeFromOtherTab(edit: (text: string) => string): void {
  localStorage.setItem('raftlight.lectures', edit(localStorage.getItem('raftlight.lectures') ?? ''));
  dispatchEvent(new StorageEvent('storage'));
}
