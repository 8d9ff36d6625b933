import { inflateRawSync } from 'node:zlib';
import { expect } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { goToNote } from '#page/scene/note-navigation.ts';
import type { LinkPurpose } from '#page/sharing/disclosure.ts';
import { buildShareUrl, type ShareUrl } from '#page/sharing/share.ts';
import { withSentDraft, writeNote } from '#page/sharing/share-draft.ts';
import type { RunCursor } from '#page/store/types.ts';
import { app, world } from '../page.tsx';
import type { Tab } from '../tab.ts';

/** Returns a text together with everything that is compressed or percent-encoded in it. */
export function unpack(text: string): string {
  const payloads = [...text.matchAll(/\/v\d+\.([\w-]+)\./g), ...text.matchAll(/[?&;]\w+=([\w-]+)[0-9a-f]{8}\b/g)];
  const inflated = payloads.map(([, packed = '']) => inflateRawSync(Buffer.from(packed, 'base64url')).toString());
  return [text, text.replace(/(%[0-9A-F]{2})+/g, decodeURIComponent), ...inflated].join('\n');
}

const getMoment = () => ({ step: app().cursor.step, atUs: app().cursor.atUs, hash: stateHash(world()) });

/** People who send each other links, and the moment at which each of their notes was written. */
export class Conversation {
  private readonly moments = new Map<string, Pick<RunCursor, 'step' | 'atUs'> & { readonly hash: string }>();
  private readonly tab: Tab;

  constructor(tab: Tab) {
    this.tab = tab;
  }

  write(text: string): void {
    writeNote(text);
    this.moments.set(text, getMoment());
  }

  /** Clicks a note or a draft. */
  async click(text: string): Promise<void> {
    for (const note of [...app().notes, ...app().noteDrafts]) if (note.text === text) goToNote(note);
    await this.tab.settle();
  }

  async share(purpose: LinkPurpose = 'recipient'): Promise<ShareUrl> {
    const building = buildShareUrl('', {}, { purpose, sent: withSentDraft(app()) });
    return (await Promise.all([building, this.tab.settle()]))[0];
  }

  /** Sends the link to the next person, who finds each note at its moment unless *Share* has named it. Returns the link. */
  async send(): Promise<ShareUrl> {
    const written = withSentDraft(app()).notes.map(({ text }) => text);
    const link = await this.share();
    const stranded = link.strandedNotes?.map(({ note }) => note.text) ?? [];

    await this.tab.load(link.url);
    expect(app().notice).toBeNull();
    expect(app().notes.map(({ text }) => text)).toEqual(written);
    for (const text of written) {
      await this.click(text);
      if (stranded.includes(text)) expect(getMoment(), text).not.toEqual(this.moments.get(text));
      else expect(getMoment(), text).toEqual(this.moments.get(text));
    }
    return link;
  }
}
