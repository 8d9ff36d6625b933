import { render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { PrintJobView } from '#features/export/handout.tsx';
import { buildPrintedStops, type PrintedStop, splitQuestionsIntoSheets } from '#features/export/printed-stops.ts';
import { getPicturesTexts } from '#features/export/texts/index.ts';
import { en } from '#texts/en/index.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import { app, openSceneAt } from '../../page/page.tsx';
import { anyOf } from '../../text-patterns.ts';

async function stripOf(id: string) {
  await openSceneAt(id);
  await loadProtocolTexts('en');
  const words = {
    texts: getPicturesTexts('en'),
    localize: (text: unknown) => String(text),
    name: getHostNamer(app().scenario),
  };
  const stops = await buildPrintedStops(app(), words, null, true);
  return stops.flatMap(({ pictures }) => pictures.slice(-1));
}

it.each([
  ['first-election', ['cluster', 'cluster', 'cluster', 'cluster', 'cluster']],
  // A ring of nodes that know each other is drawn in the cluster view.
  ['chord-crash', ['cluster', 'cluster', 'cluster']],
  // Messages that were just sent are visible in flight in the cluster view, but not yet in a diagram.
  ['bully', ['cluster', 'cluster', 'diagram', 'diagram', 'diagram', 'diagram']],
  ['vector-clocks', ['diagram', 'diagram', 'diagram', 'diagram', 'diagram']],
])('prints the subject of each stop of %s', async (id, views) => {
  expect((await stripOf(id)).map(({ view }) => view)).toEqual(views);
});

it('prints a closing figure in the strip and the key, and not in the students’ handout', async () => {
  const stops = await handoutOf('old-term-trap');
  const captions = stops.flatMap(({ panels }) => panels.map(({ caption }) => caption));
  expect(captions).toHaveLength(3);

  const scenes = [{ title: 'trap', stops, story: [] }];
  for (const kind of ['strip', 'key', 'handout'] as const) {
    const { unmount } = render(<PrintJobView paper={{ kind, title: 'trap', hash: null, scenes }} />);
    const printed = [...document.querySelectorAll('.printed-panels figure:has(svg) figcaption')];
    expect(printed.map(({ textContent }) => textContent)).toEqual(kind === 'handout' ? [] : captions);
    expect(document.body.textContent.includes(stops.at(-1)?.text ?? '')).toBe(kind !== 'handout');
    unmount();
  }
});

it('does not repeat a long narration at each stop', async () => {
  // The previous stop is at 240 ms.
  expect((await stripOf('two-proposers')).at(-1)?.svg).toContain('>240 ms</text>');
});

async function handoutOf(id: string): Promise<readonly PrintedStop[]> {
  await openSceneAt(id);
  const words = {
    texts: getPicturesTexts('en'),
    localize: (text: unknown) => JSON.stringify(text),
    name: getHostNamer(app().scenario),
  };
  return buildPrintedStops(app(), words, 'logs', false);
}

it('puts one question of each scene on a sheet, and omits everything after the last question', async () => {
  const stops = await handoutOf('old-term-trap');
  const asking = stops.filter(({ item }) => item !== null);
  const twice = [...stops, ...stops.map((stop) => ({ ...stop, text: `again ${stop.text}` }))];
  const parts = splitQuestionsIntoSheets([
    { title: 'one', stops: twice },
    { title: 'other', stops },
  ]);
  expect(parts.map((part) => part.map(({ title }) => title))).toEqual([
    ...asking.map(() => ['one', 'other']),
    ...asking.map(() => ['one']),
  ]);
  expect(parts.flat().map(({ number }) => number)).toEqual(parts.flat().map((_, place) => place + 1));
});

it('hides what is committed in the logs of a question about it', async () => {
  const logs = (await handoutOf('old-term-trap')).flatMap(({ pictures }) => pictures).slice(0, 1);
  expect(logs.length).toBeGreaterThan(0);
  for (const { svg } of logs) expect(svg).not.toMatch(anyOf(/committed|dasharray/, en.table.storedBy));
  expect((await stripOf('lagging-commit')).at(-1)?.svg).toContain(en.table.storedBy);
});
