import { describe, expect, it } from 'vitest';
import { EXPORT_VIEWS, FIGURE_BUILDERS } from '#features/export/formats/picture.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { buildClockChart } from '#picture/protocols/clock-chart.ts';
import { addProtocolMarks } from '#picture/protocols/cluster-marks.ts';
import { describeMessagesInFlight } from '#picture/protocols/in-flight.ts';
import { protocolTexts } from '#texts/en/protocols/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { createFigureInputAt, loadTestScene } from '../moments.ts';
import { findTexts } from './find-texts.ts';

const LAPTOP = { width: 760, height: 470 };
const PHONE = { width: 358, height: 350 };

async function openAt(id: string, atMs: number, variant: string | null = null) {
  return { ...createFigureInputAt(await loadTestScene(id, variant), atMs), fromUs: 0 };
}

describe.each([LAPTOP, PHONE])('at a width of $width px', (size) => {
  const read = async (className: string, ...moment: Parameters<typeof openAt>) =>
    findTexts(buildClusterFigure(await openAt(...moment), size, { addMarks: addProtocolMarks }).marks, className);

  it('shows the queue of the coordinator, until it crashes', async () => {
    expect(await read('lock-queue', 'coordinator', 66)).toMatchSnapshot();
    expect(await read('lock-queue', 'coordinator', 181)).toEqual([]);
  });

  it('keeps the latest request, grant and release in the picture', async () => {
    expect(await read('trail-name', 'coordinator', 41)).toEqual(['REQUEST', 'GRANT']);
    expect(await read('trail-name', 'coordinator', 111)).toEqual(['REQUEST', 'GRANT', 'RELEASE']);
  });

  it('shows each list that goes round the ring once', async () => {
    expect((await read('election-lists', 'ring', 96)).join(' ')).toBe(
      'P2 P3 P4 P5 P6 ELECTION to P7 P5 P6 ELECTION to P0',
    );
  });

  it('shows where each key is stored, and keeps the hops of a finished lookup', async () => {
    expect(await read('chord-key', 'chord', 11)).toEqual(['key 5: 50', 'at N0', 'key 7: 70', 'at N0']);
    expect(await read('hop', 'finger-tables', 100)).toEqual(['1', '2', '3']);
  });

  it('names the key that is being looked up by its name', async () => {
    expect(await read('chord-key', 'chord', 451)).toContain('FOO at N4');
  });

  it('shows the lists of super-peers, and the ways of a question and its answer', async () => {
    expect(await read('empty-list', 'who-has-the-file', 11, 'super-peers')).toEqual([
      protocolTexts.emptyList,
      protocolTexts.emptyList,
    ]);
    expect(await read('trail-name', 'who-has-the-file', 81, 'super-peers')).toEqual(['HIT', 'QUERY']);
    expect(await read('trail-name', 'who-has-the-file', 399, 'super-peers')).toEqual(['QUERY', 'file']);
  });

  it('keeps the lines to the neighbours of a crashed machine, and leads them round the others', async () => {
    const listLines = async (atMs: number) =>
      buildClusterFigure(await openAt('who-has-the-file', atMs, 'flooding'), size).marks.flatMap((mark) =>
        mark.kind === 'path' && mark.className === 'pointer' ? mark.d : [],
      );
    const lines = await listLines(11);
    expect(lines.some((d) => d.includes('Q'))).toBe(true);
    expect(await listLines(401)).toEqual(lines);
  });

  it('shows whom the tracker knows, and which machines know each other', async () => {
    expect(await read('tracker-list', 'who-has-the-file', 11, 'tracker')).toEqual(['P8', protocolTexts.tracker]);
    const { marks } = buildClusterFigure(await openAt('who-has-the-file', 101, 'tracker'), size, {
      addMarks: addProtocolMarks,
    });
    const count = (name: string): number => marks.filter(({ className }) => className?.endsWith(name)).length;
    expect(count('knows'), 'pairs of P1, P2, P3 and P8').toBe(6);
    expect(count('file-parts'), 'rows of cells, also empty ones').toBe(4);
  });

  it('shows who has which part of the file', async () => {
    expect((await read('file-parts', 'who-has-the-file', 11, 'tracker')).join('')).toBe('1234');
    expect((await read('file-parts', 'who-has-the-file', 690, 'tracker')).join('').replace(/P\d/g, '')).toBe(
      '1234'.repeat(4),
    );
  });

  it('charts the clocks, with the time that each gave its event', async () => {
    expect(findTexts(buildClockChart(await openAt('clocks-drift', 1900), size).marks)).toEqual(
      expect.arrayContaining([
        'T 0 ms',
        'p1 +19 ms',
        'p2 −19 ms',
        'x: sent at 1898.8 ms',
        'y: received at 1876.1 ms',
        'm took 15 ms',
      ]),
    );
  });

  it('charts the corrections that are on their way, and says how far the clocks differ', async () => {
    const readChart = async (atMs: number) =>
      findTexts(buildClockChart(await openAt('averaging-clocks', atMs), size).marks);
    expect((await readChart(51)).join()).toMatchSnapshot();
    expect(await readChart(119)).toContain(protocolTexts.chart.agree);
    expect(await readChart(121)).toContain(fillTemplate(protocolTexts.chart.apart, { amount: '60 s' }));
  });
});

it('lists the messages that are on their way', async () => {
  expect(describeMessagesInFlight(await openAt('two-proposers', 58))).toMatchSnapshot();
});

it('shows coordinators, promises and accepted values on the lanes of a story', async () => {
  const bully = findTexts(EXPORT_VIEWS.story(await openAt('bully', 299)).marks);
  expect(bully.filter((text) => /^(follows |→)P6$/.test(text))).toHaveLength(6);
  expect(findTexts(EXPORT_VIEWS.story(await openAt('paxos', 151)).marks)).toEqual(
    expect.arrayContaining([fillTemplate(protocolTexts.hasPromised, { number: 1 }), 'x=1']),
  );
});

it('labels payments and records in the diagram of a snapshot', async () => {
  expect(
    findTexts(FIGURE_BUILDERS.diagram(await openAt('global-state', 61, 'markers')).marks).join(' | '),
  ).toMatchSnapshot();
});
