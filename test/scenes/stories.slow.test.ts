import { readFileSync, writeFileSync } from 'node:fs';
import { SCENES } from 'virtual:scenes';
import { afterAll, describe, expect, it } from 'vitest';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { parseSceneLink } from '#scenario/links/scene-link.ts';
import { listQuestionParseErrors } from '#scenario/question.ts';
import { type SceneStop, StopFinder } from '#timeline/stop-finder.ts';
import { sampleCases } from '../level.ts';
import { isUpdatingSnapshots } from '../snapshot-mode.ts';
import { ALL_SCENES, formatAnswerKey, getAnswerKeys } from './answer-keys.ts';
import { evaluateStoryLine, readStories } from './story.ts';
import { loadScene, simulateWholeScene } from './support.ts';

/**
 * The expected behaviour of each scene, in the query language that test/scenes/story.ts defines.
 * `npm run test:update` rewrites the expected values; a new line needs only its query and a colon.
 */
const FILE = new URL('./stories.txt', import.meta.url);
const STORIES = readStories(readFileSync(FILE, 'utf8'));
const generated = new Map<string, readonly (readonly string[])[]>();

/** In these scenes, sessions or a log scan guarantee more than they can deliver, or values are edited manually. */
const VIOLATE_WITHOUT_BROKEN_RULE: readonly string[] = [
  ...['lost-disk/off', 'run-once/compacted', 'one-at-a-time/off', 'rival-changes', 'old-term-trap/three'],
  ...['which-follower/a', 'which-follower/b', 'which-follower/d'],
];

/** In these scenes the broken rule causes extra elections but violates no invariant. */
const COST_ONLY_TIME: readonly string[] = [
  'leader-leaves/again',
  'leader-leaves/off',
  'newer-term-first/off',
  'refused-by-term/off',
  'request-vote-slide/off',
  'request-vote-slide/lost-off',
  'split-vote/off',
  'split-vote-of-four/off',
  'who-resets-the-timer/off',
];

function isBefore(a: SceneStop, b: SceneStop): boolean {
  return a.step !== b.step ? a.step < b.step : a.atUs < b.atUs;
}

describe.each(sampleCases(ALL_SCENES, 4))('$name', ({ name, id, variant }) => {
  it('applies all its actions, and reaches its stops in order', async () => {
    const scenario = await loadScene(id, variant);
    const played = await simulateWholeScene(scenario, id, variant);
    expect(played.facts('ActionIgnored').map(({ atUs, fact }) => `${atUs} ${fact.action}: ${fact.reason}`)).toEqual([]);
    const stops = new StopFinder(played.timeline, (scenario.beats ?? []).map(triggerFromJson)).all();
    // The stops occur in their listed order, each at a different position.
    expect(stops.map(({ stopIndex }) => stopIndex)).toEqual((scenario.beats ?? []).map((_, stopIndex) => stopIndex));
    const places = new Set(stops.map(({ step, atUs }) => `${step} ${atUs}`));
    // Only a figure shares the moment of another stop.
    expect(places.size).toBe(scenario.beats?.filter(({ figure }) => figure === undefined).length ?? 0);
  });

  it('violates a safety rule only with a broken rule, and ends with a leader or at rest', async () => {
    const scenario = await loadScene(id, variant);
    const played = await simulateWholeScene(scenario, id, variant);
    // Only one rule is broken at a time, so that it is clear what makes the difference.
    expect(scenario.broken ?? ['one']).toHaveLength(1);
    const isBroken = scenario.broken !== undefined && !COST_ONLY_TIME.includes(name);
    expect(played.violations().length > 0).toBe(isBroken || VIOLATE_WITHOUT_BROKEN_RULE.includes(name));
    const elections = played.facts('RoleChanged').filter(({ atUs }) => atUs > played.timeline.endUs - 500_000);
    expect(elections).toEqual([]);
  });

  it('has questions that its run answers, each before the next is asked', async () => {
    const scenario = await loadScene(id, variant);
    const { beats: stops = [] } = scenario;
    expect(
      listQuestionParseErrors(scenario, (await simulateWholeScene(scenario, id, variant)).timeline.spec.servers),
    ).toEqual([]);
    const keys = getAnswerKeys(scenario);
    const asked = stops.flatMap(({ question }, stopIndex) => (question === undefined ? [] : [stopIndex]));
    expect(keys.map(({ stopIndex }) => stopIndex)).toEqual(asked);
    expect(keys.map((key) => formatAnswerKey(scenario, key))).not.toContain('undecided');
    // The run determines every answer; none is hard-coded.
    expect(stops.filter(({ answer }) => answer !== undefined)).toEqual([]);
    for (const [place, { asked, decided }] of keys.entries()) {
      const next = keys[place + 1];
      expect(isBefore(decided, asked)).toBe(false);
      expect(next === undefined || isBefore(decided, next.asked)).toBe(true);
    }
  });

  const story = STORIES.find((story) => story.name === name);
  if (story === undefined) return;
  it(`runs as its story describes: ${story.says}`, async () => {
    const played = await simulateWholeScene(await loadScene(id, variant), id, variant);
    const lines = story.lines.map(([line]) => [line, evaluateStoryLine(played, line)] as const);
    generated.set(name, lines);
    if (!isUpdatingSnapshots()) expect(lines).toEqual(story.lines);
  });
});

it('reads a story line that has no value yet', () => {
  expect(readStories('scene: purpose\n  at 1000:')[0]?.lines).toEqual([['at 1000', '']]);
});

describe('the library', () => {
  it('gives every scene a unique name that fits into a link', () => {
    const names = [...ALL_SCENES.map(({ name }) => name), ...SCENES.flatMap(({ aliases = [] }) => aliases)];
    expect(new Set(names).size).toBe(names.length);
    for (const name of names) expect(name).toMatch(/^[a-z0-9-]{1,40}(\/[a-z0-9-]{1,20})?$/);
    expect(STORIES.filter(({ name }) => !names.includes(name))).toEqual([]);
  });

  it('opens a scene by its aliases, too', async () => {
    for (const { id, aliases = [] } of SCENES) {
      for (const alias of aliases) expect(await loadScene(alias)).toEqual(await loadScene(id));
    }
  });

  it.each([
    ['repairing-logs-fast', 'fast'],
    ['repairing-follower-logs', 'two'],
    ['backing-up', 'three'],
    ['backing-up/fast', 'three-fast'],
  ])('finds %s, which has become a variant, in programs, links and playlists', async (name, variant) => {
    const [id = '', part = null] = name.split('/');
    expect(await loadScene(id, part)).toEqual(await loadScene('repairing-logs', variant));
    const link = {
      scene: 'repairing-logs',
      variant,
      position: { step: 7 },
      view: { list: `repairing-logs/${variant}` },
    };
    expect(parseSceneLink(`${name}?s=7&list=${name}`)).toMatchObject({ value: link });
  });

  it('has the figures of chapters 3 to 6 of the dissertation by their numbers', () => {
    const names = SCENES.flatMap(({ id, aliases = [] }) => [id, ...aliases]);
    const figures = ['3-3', '3-4', '3-5', '3-6', '3-7', '3-8', '4-2', '4-3', '4-4', '4-5', '4-6', '4-7', '4-8'];
    const later = ['5-2', '6-2', '6-3'];
    expect([...figures, ...later].filter((figure) => !names.includes(`figure-${figure}`))).toEqual([]);
  });
});

afterAll(() => {
  if (!isUpdatingSnapshots()) return;
  const blocks = STORIES.map(({ name, says, lines }) => {
    return [`${name}: ${says}`, ...(generated.get(name) ?? lines).map(([line, found]) => `  ${line}: ${found}`)].join(
      '\n',
    );
  });
  writeFileSync(FILE, `${blocks.join('\n\n')}\n`);
});
