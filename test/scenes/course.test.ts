import { LIBRARY } from 'virtual:library';
import { describe, expect, it } from 'vitest';
import { readScript } from '#languages/script/describe/script.ts';
import { listScriptStops } from '#languages/script/describe/script-stops.ts';
import { en } from '#languages/script/texts/english.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { NAMED_PLAYLISTS, restoreLecture } from '#scenario/library/playlist.ts';
import { getChoiceText, type StopJson } from '#scenario/types.ts';
import { readTexts } from '../picture/figure-inputs.ts';
import { createFigureInputAt } from '../picture/moments.ts';
import { loadScene } from './support.ts';

const loadStops = async (id: string): Promise<readonly StopJson[]> => (await loadScene(id)).beats ?? [];

const courseScenes = await Promise.all(NAMED_PLAYLISTS.course.map(({ id }) => loadScene(id)));

describe('the course', () => {
  const texts = courseScenes
    .flatMap(({ beats = [] }) => beats)
    .map(({ text, question, choices = [], because }) =>
      [text, question, ...choices.map(getChoiceText), because].map((wording) => wording?.en ?? '').join(' '),
    );

  it.each([
    [/\blogs?\b/, /its log: a list of commands/],
    [/\bentr(?:y|ies)\b/, /Each box is one entry of a log/],
    [/\bterms?\b/, /a numbered period, called a term/],
    [/\bcommit/, /is committed, which means/],
    [/\bheartbeat/, /heartbeats: regular messages/],
    [/\bvotedFor/, /votedFor column shows/],
    [/\bAppendEntries/, /sends the entry to all followers in an AppendEntries request/],
    [/\bcommitIndex/, /the last index that it knows to be committed/],
  ])('explains %s where it first uses it', (word, explanation) => {
    expect(texts.find((text) => word.test(text))).toMatch(explanation);
  });

  it('leaves terms, timers, votes and heartbeats to the chapter on elections', () => {
    const firstChapter = texts.slice(0, courseScenes[0]?.beats?.length);
    expect(firstChapter.join(' ')).not.toMatch(/\b(?:term|time(?:r|out)|vote|heartbeat)/);
  });

  it('shows commitIndex only from the chapter on the log', () => {
    const isShown = courseScenes.map(({ view }) => view?.omits?.includes('commitIndex') !== true);
    expect(isShown).toEqual([false, false, false, true, true, true, true, true]);
  });

  it('has only commands such as x=7, no cut connections, and no times to calculate with', () => {
    const json = JSON.stringify(courseScenes);
    expect(json.match(/"command":"(?!set [xy] \d")[^"]*"|"do":"cut"/g)).toBeNull();
    expect(texts.filter((text) => /\d ms/.test(text))).toEqual([]);
  });

  it('is the order of the 45-minute lecture', () => {
    const { course, 'short-lecture': lecture } = NAMED_PLAYLISTS;
    expect(lecture.filter((scene) => course.some(({ id }) => id === scene.id))).toEqual(course);
  });
});

it('explains the count that the first question of the course shows on its messages', async () => {
  const [, count] = /\((\d+)× means/.exec((await loadStops('same-log'))[2]?.text.en ?? '') ?? [];
  expect(readTexts(buildClusterFigure(createFigureInputAt(await loadScene('same-log'), 370)).marks)).toContain(
    `${count}×`,
  );
});

it('marks the entries that a stop names among the long logs of Figure 3.6', async () => {
  const naming = (await loadStops('how-could-f-happen')).filter(({ text }) => /entr(?:y|ies) \d/.test(text.en));
  expect(naming.length).toBeGreaterThan(5);
  expect(naming.filter(({ focus }) => (focus?.entries ?? focus?.servers) === undefined)).toEqual([]);
});

it('`path` keeps its questions at the stops under which answers are stored', async () => {
  const scenes = await Promise.all(NAMED_PLAYLISTS.path.map(({ id }) => loadStops(id)));
  const asked = scenes.map((stops) => stops.flatMap(({ question }, stop) => (question ? [stop] : [])));
  expect(asked).toEqual([[2], [1], [2], [6], [3, 4], [4, 6], [1], [0], [6, 8], [2]]);
});

it.each([
  [
    'course',
    'same-log first-election shared-voter when-it-is-done two-leaders leftover-entry up-to-date-log last-trap',
  ],
  [
    'path',
    'same-log first-election split-vote one-vote-per-term lagging-commit two-leaders repairing-logs who-could-win old-term-trap deposed-leader-commits',
  ],
  [
    'lecture-45',
    'same-log how-many-may-die first-election split-vote two-leaders lagging-commit consistency-check repairing-logs best-leader old-term-trap joint-consensus',
  ],
])('the published name %s keeps its scenes', (name, scenes) => {
  expect(restoreLecture(name).list.map(({ id }) => id)).toEqual(scenes.split(' '));
});

it.each(['short-lecture', 'lecture-45', 'lecture'] as const)(
  'every stop of %s has a note for the speaker',
  async (name) => {
    const missing = await Promise.all(
      NAMED_PLAYLISTS[name].map(async ({ id }) =>
        (await loadStops(id)).flatMap(({ notes }, stop) => (notes === undefined ? [`${id} ${stop}`] : [])),
      ),
    );
    expect(missing.flat()).toEqual([]);
  },
);

it('the second lecture has part two of the course, takes 45 minutes, and has a note at every stop', async () => {
  const { 'course-2': course, 'short-lecture-2': lecture } = NAMED_PLAYLISTS;
  expect(lecture.filter((scene) => course.some(({ id }) => id === scene.id))).toEqual(course);
  expect(lecture.reduce((sum, { id }) => sum + (LIBRARY.find((scene) => scene.id === id)?.minutes ?? 0), 0)).toBe(45);

  for (const { id } of lecture) {
    const { script, beats = [] } = await loadScene(id);
    const read = script && readScript(script.text, en);
    const stops = read?.ok === true ? listScriptStops(read.value, en) : beats;
    expect(
      stops.filter(({ notes }) => notes === undefined),
      id,
    ).toEqual([]);
    expect(
      stops.some(({ question }) => question !== undefined),
      id,
    ).toBe(true);
  }
});
