import { LIBRARY } from 'virtual:library';
import { SCENES } from 'virtual:scenes';
import { describe, expect, it } from 'vitest';
import { formatPlaylist, LECTURE_PLAYLIST, MAX_PLAYLIST_LENGTH, parsePlaylist } from '#scenario/library/playlist.ts';
import { parseLink } from '#scenario/links/link.ts';
import { formatSceneLink } from '#scenario/links/scene-link.ts';
import { deflateCompression } from '#scheduler/compression.ts';

describe('the lecture', () => {
  it('takes ninety minutes, and no scene takes longer in it than on its own', () => {
    expect(LIBRARY.reduce((sum, { lectureMinutes = 0 }) => sum + lectureMinutes, 0)).toBe(90);
    for (const { id, minutes, lectureMinutes = 0 } of LIBRARY)
      expect(minutes, id).toBeGreaterThanOrEqual(lectureMinutes);
  });

  it('has a link name that no scene uses', () => {
    expect(formatPlaylist(LECTURE_PLAYLIST)).toBe('lecture');
    expect(parsePlaylist('lecture')).toEqual({ ok: true, value: LECTURE_PLAYLIST });
    expect(SCENES.some(({ id, aliases }) => id === 'lecture' || aliases?.includes('lecture'))).toBe(false);
  });
});

describe('a playlist', () => {
  it('is parsed as written, figure names included', () => {
    const read = parsePlaylist('same-log,old-term-trap/off');
    expect(read).toEqual({
      ok: true,
      value: [
        { id: 'same-log', variant: null },
        { id: 'old-term-trap', variant: 'off' },
      ],
    });
    expect(read.ok && formatPlaylist(read.value)).toBe('same-log,old-term-trap/off');
    const [named] = SCENES.filter(({ aliases }) => aliases !== undefined);
    expect(parsePlaylist(named?.aliases?.[0] ?? '')).toEqual({ ok: true, value: [{ id: named?.id, variant: null }] });
  });

  it.each([
    ['', /empty/],
    [',', /empty/],
    ['same-log,no-such-scene', /lists “no-such-scene”, which is not in the library/],
    ['same-log/no-such-variant', /“same-log\/no-such-variant”/],
    ['same-log/off/more', /“same-log\/off\/more”/],
    ['same-log,same-log', /twice/],
    [
      Array(MAX_PLAYLIST_LENGTH + 1)
        .fill('x')
        .join(),
      /longer than 80/,
    ],
  ])('“%s” yields an error message', (text, sentence) => {
    const read = parsePlaylist(text);
    expect(read.ok ? '' : read.error).toMatch(sentence);
  });
});

describe('in a link', () => {
  it('accompanies a scene', async () => {
    const view = { list: 'same-log,old-term-trap/off', mode: 'presentation' };
    const hash = formatSceneLink({ scene: 'same-log', variant: null, position: null, view });
    expect(hash).toBe('#/scene/same-log?m=stage&list=same-log,old-term-trap/off');
    expect(await parseLink(hash, deflateCompression)).toMatchObject({ ok: true, value: { scene: 'same-log', view } });
    expect(await parseLink(hash.replace(',', '%2C').replace('trap/', 'trap%2f'), deflateCompression)).toMatchObject({
      ok: true,
      value: { view },
    });
  });

  it('an unknown scene is reported, and nothing is opened', async () => {
    const read = await parseLink('#/scene/same-log?list=same-log,gone', deflateCompression);
    expect(read.ok ? null : read.error.kind).toBe('scenario');
    expect(read.ok ? '' : read.error.message).toContain('“gone”');
  });
});
