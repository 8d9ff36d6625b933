import { describe, expect, it } from 'vitest';
import { formatPlaylist, lectureToJson, type Playlist, restoreLecture } from '#scenario/library/playlist.ts';
import { formatPlaylistFile, isPlaylistFile, parsePlaylistFile } from '#scenario/library/playlist-file.ts';
import { appendLinkScreen, encodeListLink, parseLink } from '#scenario/links/link.ts';
import { playlistJsonSchema } from '#scenario/schema/json-schema.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';

const scenario: Scenario = {
  raftlight: 1,
  title: '谁是 <b>leader</b>?',
  servers: 3,
  beats: [{ at: 300, text: { en: '' }, question: { en: 'Who?' }, choices: [{ en: 'S1' }, { en: 'S2' }], answer: 1 }],
};
const list: Playlist = [
  { id: 'old-term-trap', variant: 'off' },
  { id: 'own-1', variant: null, own: { minutes: 2, scenario } },
];
const fileWith = (...scenes: readonly unknown[]): string => JSON.stringify({ raftlightPlaylist: 1, scenes });

describe('a playlist with own scenes', () => {
  it('comes back unchanged from a file and from storage', () => {
    expect(parsePlaylistFile(formatPlaylistFile({ list }))).toEqual({ ok: true, value: { list } });
    expect(restoreLecture(formatPlaylist(list)).list).toEqual(list);
  });

  it('keeps its stored own scenes when a scene has left the library', () => {
    expect(restoreLecture(fileWith('gone', lectureToJson({ list }).scenes[1])).list).toEqual(list.slice(1));
  });

  it('is not confused with a scenario that mentions the format', () => {
    expect(isPlaylistFile(formatPlaylistFile({ list }))).toBe(true);
    expect(isPlaylistFile(JSON.stringify({ ...scenario, title: '"raftlightPlaylist": 1' }))).toBe(false);
  });

  const own = { id: 'own-1', minutes: 1, scenario };
  const badFormula = {
    ...scenario,
    beats: [{ at: 1, text: { en: '' }, question: { en: '?' }, tap: { index: '1 +' } }],
  };
  it.each([
    ['{ "raftlightPlaylist": 1, ', /line 1/i],
    ['{ "raftlightPlaylist": 3 }', /version 3\. Open it with a newer Raftlight/],
    ['null', /not a lecture/],
    [fileWith(), /has no scenes/],
    [fileWith(...Array<string>(501).fill('same-log')), /has 501 scenes and slides, but a lecture can hold only 500/],
    ['{ "raftlightPlaylist": 1, "title": 7, "scenes": ["lease"] }', /title: expected a string/],
    [fileWith({ slide: { text: 'a', markdown: 'b' } }), /either "text" or "markdown"/],
    [fileWith({ scene: 'lease', whatIfs: [{ id: 'a' }] }), /whatIfs\.0\.stop: this field is missing/],
    [fileWith('same-log', 'gone'), /Scene 2 .*“gone” is not in the library/],
    [fileWith(own, { ...own, minutes: 2 }), /two different scenes with the id “own-1”/],
    [fileWith({ scene: 'gone', from: 2 }), /Scene 1 .*“gone” is not in the library/],
    [fileWith({ scene: 'same-log', from: 3, to: 2 }), /"from" is 3, which is after "to", 2/],
    [fileWith({ scene: 'same-log', from: 0 }), /from: expected a whole number from 1/],
    [fileWith({ scene: 'same-log', form: 2 }), /form: unknown field; valid fields are scene, from, to/],
    [fileWith({ scene: 'same-log', questions: 'no' }), /questions: expected true or false/],
    [fileWith({ from: 2 }), /scene: this field is missing/],
    [fileWith({ slide: { text: ['a', 'b'] } }), /slide\.text: expected a string/],
    [fileWith({ slide: { html: '<b>' } }), /slide\.html: unknown field; valid fields are title, text/],
    [fileWith(null), /Scene 1 .*expected an object/],
    [fileWith({ ...own, id: 'same-log' }), /Scene 1 .*id: /],
    [fileWith({ ...own, scenario: { ...scenario, servers: 99 } }), /Scene 1 .*servers/],
    [fileWith({ ...own, scenario: badFormula }), /Scene 1 .*beats\[0\]\.tap\.index/],
  ])('says what is wrong with a bad file (%#)', (text, message) => {
    const read = parsePlaylistFile(text);
    expect(read.ok ? '' : read.error).toMatch(message);
  });
});

describe('a playlist with ranges, slides and repetitions', () => {
  const slide = { title: '投票 <b>', text: 'if a < b:\n\tvote\n\n  "done"' };
  const arranged: Playlist = [
    { id: 'old-term-trap', variant: null, selection: { from: 13 } },
    { slide, minutes: 4 },
    { id: 'old-term-trap', variant: null, selection: { from: 3, to: 9, questions: false }, minutes: 5 },
    { id: 'own-1', variant: null, own: { minutes: 2, scenario }, selection: { questions: false } },
    ...list,
  ];

  it('comes back unchanged from a file, from storage and from a link', async () => {
    expect(parsePlaylistFile(formatPlaylistFile({ list: arranged }))).toEqual({ ok: true, value: { list: arranged } });
    expect(restoreLecture(formatPlaylist(arranged)).list).toEqual(arranged);

    const hash = await encodeListLink({ list: arranged, index: 2, position: null, view: {} }, deflateCompression);
    expect(hash).toMatch(/^#\/list\/v7\./);
    expect(await parseLink(hash, deflateCompression)).toMatchObject({
      value: { scene: 'old-term-trap', view: { list: formatPlaylist(arranged), item: 2 } },
    });
  });

  it('reads what a person types: aliases, defaults, a slide without a title, and Windows line ends', () => {
    const file = fileWith({ scene: 'figure-8', from: 1, questions: true }, { slide: { text: 'a\r\n b' } });
    expect(parsePlaylistFile(file)).toEqual({
      ok: true,
      value: { list: [{ id: 'old-term-trap', variant: null }, { slide: { title: '', text: 'a\n b' } }] },
    });
  });

  it('opens a file that is still in its Markdown fence, with its name', () => {
    const lecture = { id: 'week-3', title: 'Week 3', list: arranged };
    const fenced = `\`\`\`json\n${formatPlaylistFile(lecture)}\`\`\`\n`;
    expect([isPlaylistFile(fenced), parsePlaylistFile(fenced)]).toEqual([true, { ok: true, value: lecture }]);
  });

  it('has a JSON Schema that names the members of each shape', () => {
    const shapes = Object.values(playlistJsonSchema()['definitions'] as Record<string, { properties: object }>);
    expect(shapes.map(({ properties }) => Object.keys(properties).join()).sort()).toEqual([
      'file,title,pageLost',
      'id,minutes,scenario',
      'id,stop,stopLost,title,outcome,scenario,startStep,endStep',
      'scene,from,to,questions,minutes,whatIfs',
      'slide,minutes,whatIfs',
    ]);
  });
});

describe('a list link', () => {
  const position = { step: 7, offsetUs: 5 };
  const fingerprint = '0123456789abcdef';
  const encode = (index: number) =>
    encodeListLink({ list, index, position, fingerprint, view: { mode: 'presentation' } }, deflateCompression);
  const common = { position, fingerprint, view: { mode: 'presentation', list: formatPlaylist(list) } };

  it('opens a scene of the library or an own scene, with the whole list', async () => {
    expect(await parseLink(await encode(0), deflateCompression)).toMatchObject({
      value: { ...common, kind: 'scene', scene: 'old-term-trap', variant: 'off' },
    });
    const screen = { selection: { kind: 'server', id: 2 } } as const;
    const hash = await appendLinkScreen(await encode(1), screen, deflateCompression);
    expect(await parseLink(hash, deflateCompression)).toMatchObject({
      value: { ...common, kind: 'run', scenario, isListed: true, screen },
    });
  });

  it('opens in the form in which it was published', async () => {
    const published =
      '#/list/v1.VY_NasMwEIRfpcx5Q2yn-akIySsUSumhyUG2V47AkVxpnaQYvXuxQwK9LTM7HzMDulb_tjYK1ICgjbS2Ocn7U8wJsWLHEeobvq1nwuE8k6C7uTcGNMDWUPBXN8tBOFvXy_hc3HM6WP-PPBHFSstQOPSbKssP_WpVmJdtuWtZ1xy283K3ByFyuHCIUAtCyVrGCgO0QC2yjCB8m0qzgwIS4afnKNa7p_h18vvRqE7eVnyPT8ZHjkSPu0A6ErSLVw5QeTqmdEwE62q-TW07H-2DG4U7qDXBGxNZPiPUMhGMdQ2HLlgnUMjyYvG6XK03b7qsajYgXCxfx_zZ1-PwKLphpPQH.e70fda58';
    expect(await parseLink(published, deflateCompression)).toMatchObject({ value: { ...common, scenario } });
  });

  it('survives line breaks and trailing words, and reports a missing end', async () => {
    const hash = await encode(1);
    const mailed = `${hash.slice(0, 60)}\n${hash.slice(60)}. See you`;
    expect(await parseLink(mailed, deflateCompression)).toMatchObject({ value: common });
    expect(await parseLink(hash.slice(0, -20), deflateCompression)).toMatchObject({ error: { kind: 'cutOff' } });
  });
});
