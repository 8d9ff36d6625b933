import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { at } from '#base/assert.ts';
import { getPicturesTexts } from '#features/export/texts/index.ts';
import { type Lecture, type Playlist, restoreLecture } from '#scenario/library/playlist.ts';
import { parsePlaylistFile } from '#scenario/library/playlist-file.ts';
import { parseLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '#texts/en/index.ts';
import { renderDialog } from '../../page/page.tsx';

const { course } = getPicturesTexts('en').figures;
const { share } = en.dialogs;

afterEach(() => vi.restoreAllMocks());

function openShare(list: Playlist): Promise<unknown> {
  return renderDialog({ kind: 'lecture', name: 'Mine', lecture: { id: 'mine', title: 'Mine', list } }, /Mine/);
}

/** Clicks the first button that saves the lecture, and returns what the file holds. */
async function saveFile(): Promise<Lecture | string> {
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  const saving = new Promise<Blob>((resolve) => {
    vi.spyOn(URL, 'createObjectURL').mockImplementation((file) => {
      resolve(file as Blob);
      return 'blob:file';
    });
  });
  await userEvent.click(at(screen.getAllByText(course.saveLecture), 0));
  const read = parsePlaylistFile(await (await saving).text());
  return read.ok ? read.value : read.error;
}

async function readLink(): Promise<Lecture | null> {
  const { value } = await screen.findByDisplayValue<HTMLInputElement>(/^http\S+#\/list\//);
  const link = await parseLink(new URL(value).hash, deflateCompression);
  return link.ok && link.value.kind !== 'home' ? restoreLecture(link.value.view.list ?? '') : null;
}

it('puts the same into the link and the file, with speaker notes only if their box is ticked', async () => {
  const numbers = Array.from({ length: 1500 }, (_, index) => (index * index * 7919) % 10_007);
  const beats = [{ at: 0, text: { en: 'Look' }, notes: { en: 'Whisper' } }];
  await openShare([
    { slide: { title: 'Long', text: numbers.join(' ') } },
    { id: 'own-1', variant: null, own: { minutes: 1, scenario: { raftlight: 1, servers: 3, beats } } },
  ]);
  await screen.findByText(course.tooLong);

  const forStudents = await saveFile();
  expect(JSON.stringify(forStudents)).not.toContain('Whisper');
  expect(forStudents).toEqual(await readLink());

  await userEvent.click(screen.getByLabelText(share.withSpeakerNotes));
  const forSpeaker = await saveFile();
  expect(JSON.stringify(forSpeaker)).toContain('Whisper');
  expect(forSpeaker).toEqual(await readLink());
});

it('offers a file in place of a link that nobody could open', async () => {
  // A link escapes each of these characters as six.
  const slide = { title: 'Dense', text: '领导者复制日志'.repeat(1400) };
  const list = Array.from({ length: 21 }, () => ({ slide }));
  await openShare(list);

  await screen.findByText(share.tooLarge);
  expect(screen.queryByLabelText(course.link)).toBeNull();
  expect(await saveFile()).toMatchObject({ list });
});
