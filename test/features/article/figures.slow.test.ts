import { describe, expect, test } from 'vitest';
import { loadFigure } from '#features/article/figure-run.ts';
import { findDrag, getCaption } from '#features/article/model/figure.ts';
import { drawPanels } from '#features/article/pictures/draw.ts';
import { tellStory } from '#features/article/pictures/story.ts';
import { figureToSvg } from '#picture/svg/svg.ts';
import { listRowFacts } from '#story/facts/row-facts.ts';
import { findShapelessServers } from '../../picture/server-shapes.ts';
import { FIGURE_NAMES, listRuns } from './figures.ts';

/** The words by which each mark gives itself away in a picture. */
const WORDS = { votes: /vote/i, terms: /term \d/, commits: /commit/ };

/** The captions of the opening cluster depend on clicks, and are tested with its claims. */
const SETTABLE_NAMES = FIGURE_NAMES.filter((name) => name !== 'toy');

describe.each(SETTABLE_NAMES)('%s', (name) => {
  test('can reach each of its captions', async () => {
    const runs = await listRuns(name);
    const { captions, controls = [] } = (await loadFigure(name)).figure;
    const shown = new Set(runs.map((run) => getCaption(run).if));
    // Only a typed rule leads to the last caption.
    const expected = controls.some(({ kind }) => kind === 'rule') ? captions.slice(0, -1) : captions;
    expect(shown).toEqual(new Set(expected.map((caption) => caption.if)));
    expect(captions.at(-1)?.if).toBeUndefined();
  });

  test('keeps its width and its handle, and shows only the marks that it names', async () => {
    const { shows = [], picture } = (await loadFigure(name)).figure;
    const hidden = Object.entries(WORDS).filter(([mark]) => !(shows as readonly string[]).includes(mark));
    const sizes = new Set<string>();
    for (const run of await listRuns(name)) {
      const panels = drawPanels(run);
      sizes.add(String(panels.map(({ width, height }) => (picture.kind === 'story' ? width : [width, height]))));
      const withHandle = findDrag(run) === null ? 0 : picture.kind === 'story' ? 2 : 1;
      expect(panels.filter(({ handle }) => handle !== undefined)).toHaveLength(withHandle);
      expect(panels.flatMap(({ marks }) => findShapelessServers(marks))).toEqual([]);
      if (picture.kind === 'groups') continue;
      const svg = panels.map((panel) => figureToSvg({ ...panel, title: '' }, 'light')).join('');
      for (const [mark, words] of hidden) expect(words.test(svg), `${mark} at ${run.setting.join()}`).toBe(false);
    }
    expect(sizes.size).toBe(1);
  });
});

// The compiler does not check a figure's JSON, so a misspelt or renamed kind of fact would go unnoticed.
test('a story omits only kinds of facts that it has at some setting', async () => {
  for (const name of FIGURE_NAMES) {
    const { picture } = (await loadFigure(name)).figure;
    if (picture.kind !== 'story' || picture.omits === undefined) continue;
    const facts = (await listRuns(name)).flatMap((run) =>
      tellStory(run, { ...picture, omits: [] }).items.flatMap((row) => listRowFacts(row, run.timeline)),
    );
    const omitted = picture.omits.flatMap((omission) => omission.facts);
    expect(
      omitted.filter((kind) => !facts.some((fact) => fact.kind === kind)),
      name,
    ).toEqual([]);
  }
});

test('the stories read as in their transcript, at every setting', async () => {
  const runs = (await Promise.all(FIGURE_NAMES.map(listRuns))).flat();
  const transcripts = runs.flatMap((run) => {
    const { title, figure } = run.file;
    if (figure.picture.kind !== 'story') return [];
    const rows = [...tellStory(run, figure.picture).words.values()];
    const lines = rows.map(({ sentence, notes }) => `  ${[sentence, ...notes].join(' ! ')}`);
    return [[title, ...run.setting].join(' / '), ...lines, `  => ${getCaption(run).says}`, ''];
  });
  await expect(transcripts.join('\n')).toMatchFileSnapshot('stories.txt');
});
