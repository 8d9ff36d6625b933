import { captionAt } from '#picture/figure-input.ts';
import { describeKind } from '#picture/legend/describe-mark.ts';
import { SAMPLE_SIZE, SAMPLES, SAMPLES_BY_SECTION } from '#picture/legend/samples.ts';
import { getMarkTexts } from '#picture/legend/texts/index.ts';
import { groupAt } from '#picture/marks/mark.ts';
import type { MarkKind } from '#picture/marks/meaning.ts';
import { figureToSvg } from '#picture/svg/svg.ts';

const en = getMarkTexts('en');

/** The manual's legend, from the table of kinds. */

type Section = keyof typeof SAMPLES_BY_SECTION;

const HEADINGS: Readonly<Record<Section, string>> = {
  servers: 'Servers, clients and connections',
  messages: 'Messages',
  logs: 'Logs',
  requests: 'Requests',
  values: 'Values',
  tallies: 'Tallies',
  subject: 'The subject and the trail',
  story: 'The story',
  time: 'Space and time',
  verdicts: 'Verdicts on logs',
  protocols: 'Other protocols',
  timeline: 'The timeline',
};

export const LEGEND_PICTURE = 'docs/images/legend.svg';
const COLUMNS = 4;
const COLUMN_WIDTH = 250;

export function listLegendSections(): { heading: string; rows: string[][] }[] {
  return (Object.keys(HEADINGS) as Section[]).map((section) => {
    const kinds = Object.keys(SAMPLES_BY_SECTION[section]) as MarkKind[];
    return { heading: HEADINGS[section], rows: kinds.map((kind) => [en.markKinds[kind].name, describeKind(kind, en)]) };
  });
}

export function drawLegendPicture(): string {
  const { width, height } = SAMPLE_SIZE;
  const kinds = Object.keys(SAMPLES) as MarkKind[];
  const rows = Math.ceil(kinds.length / COLUMNS);

  const marks = kinds.map((kind, index) => {
    const position = { x: Math.floor(index / rows) * COLUMN_WIDTH + width * 0.6, y: ((index % rows) + 1) * height };
    return groupAt(position, [...SAMPLES[kind], captionAt(width * 0.6, 0, en.markKinds[kind].name, { ink: 'text' })]);
  });
  return figureToSvg(
    { title: en.marks.legend, width: COLUMNS * COLUMN_WIDTH, height: (rows + 1) * height, marks },
    'light',
  );
}
