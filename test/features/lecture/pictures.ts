import { IDBFactory } from 'fake-indexeddb';
import { vi } from 'vitest';
import { hashPicture, type Pictures } from '#scenario/library/pictures.ts';
import type { PlaylistItem, Slide } from '#scenario/library/playlist.ts';

/** Nothing in jsdom decodes a picture, so its bytes may be any. */
export const toPictureUrl = (name: string): string => `data:image/webp;base64,${Buffer.from(name).toString('base64')}`;

export const toPictureHash = (name: string): string => hashPicture(toPictureUrl(name));

export function toPictures(...names: string[]): Pictures {
  return Object.fromEntries(names.map((name) => [toPictureHash(name), toPictureUrl(name)]));
}

export function pictureSlide(name: string, members: Partial<Slide> = {}): PlaylistItem & { slide: Slide } {
  return { slide: { title: name, text: '', picture: toPictureHash(name), ...members } };
}

/** Gives the next page an empty IndexedDB, which jsdom lacks. */
export function resetDatabase(): void {
  vi.stubGlobal('indexedDB', new IDBFactory());
}

/** Resolves to the text of the next file that the page saves, and its name. */
export function readDownload(save: () => unknown): Promise<{ name: string; text: string }> {
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:file');
  return new Promise((resolve) => {
    vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (this: HTMLAnchorElement) {
      const file = createUrl.mock.lastCall?.[0] as Blob;
      resolve(file.text().then((text) => ({ name: this.download, text })));
    });
    save();
  });
}
