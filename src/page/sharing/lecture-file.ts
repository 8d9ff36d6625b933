import { listPictures, type Pictures } from '#scenario/library/pictures.ts';
import type { Lecture } from '#scenario/library/playlist.ts';
import { formatPlaylistFile } from '#scenario/library/playlist-file.ts';
import { loadPictures } from '../store/picture-store.ts';
import { appStore } from '../store/store.ts';
import { discloseLecture, type LinkPurpose } from './disclosure.ts';
import { getSharingTexts } from './texts/index.ts';

/** The text of a file, and what the user must know if it lacks pictures. */
export interface FileText {
  readonly text: string;
  readonly problem: string | null;
}

export function describeLeftOutPictures(named: readonly string[], pictures: Pictures): string | null {
  const count = named.length - Object.keys(pictures).length;
  return count === 0 ? null : getSharingTexts(appStore.getState().language).slidePictures.leftOut(count);
}

/** Returns a lecture's file, with the pictures that its slides name. */
export async function buildLectureFile(lecture: Lecture, purpose: LinkPurpose): Promise<FileText> {
  const disclosed = await discloseLecture(lecture, purpose);
  const named = listPictures(disclosed.list);
  const pictures = await loadPictures(named);
  return { text: formatPlaylistFile(disclosed, pictures), problem: describeLeftOutPictures(named, pictures) };
}
