import type { ClusterHost } from '#engine/cluster/types.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { fillTemplate } from '#texts/template.ts';
import { FontSize } from '../layout/font-size.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { drawEntryCell } from '../logs/entry-cell.ts';
import { type FigureMark, groupAt, labelAt } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { getLaneX, type StoryLayout } from './layout.ts';
import type { Block } from './logs.ts';

/** What the lanes of a small protocol show in place of logs: promises, accepted values and coordinators. */

const HEIGHT = 20;
const FONT_SIZE = FontSize.label;

interface ShownValues {
  readonly promised?: number;
  readonly accepted?: readonly [attempt: number, value: string] | null;
  readonly chosen?: string | null;
  readonly coordinator?: number | null;
}

function getShownValues(host: ClusterHost | null): ShownValues {
  return host?.up === true && host.state.kind === 'process' ? host.state.values : {};
}

/** Draws the state of each process whose shown values have changed. `before` is null at the start of a story. */
export function drawProcessStates(
  changes: readonly { readonly before: ClusterHost | null; readonly after: ClusterHost }[],
  top: number,
  layout: StoryLayout,
  context: StoryTextContext,
): Block {
  const lanes = changes.map(({ before, after }) => {
    const [was, is] = [before, after].map((host) => drawValues(host, layout, context));
    const lines = JSON.stringify(was) === JSON.stringify(is) ? [] : (is ?? []);
    const x = getLaneX(layout, after.address);
    const meaning: Meaning = { kind: 'processState', server: after.address };
    return lines.map((marks, index) => groupAt({ x, y: top + (index + 0.5) * (HEIGHT + 2) }, marks, { meaning }));
  });
  return { marks: lanes.flat(), height: Math.max(0, ...lanes.map(({ length }) => length)) * (HEIGHT + 2) };
}

/** Returns the lines below a lane's sign, each centred on (0, 0). */
function drawValues(
  host: ClusterHost | null,
  { laneWidth }: StoryLayout,
  { texts, name }: StoryTextContext,
): FigureMark[][] {
  const { promised = 0, accepted, chosen, coordinator } = getShownValues(host);
  const { protocolTexts } = texts;
  const chooseForm = (...forms: string[]): string =>
    forms.find((form) => estimateTextWidth(form, FONT_SIZE) + 8 <= laneWidth) ?? forms.at(-1) ?? '';

  const lines: FigureMark[][] = [];
  if (promised > (accepted?.[0] ?? 0))
    lines.push(drawChip(chooseForm(fillTemplate(protocolTexts.hasPromised, { number: promised }), `≥ ${promised}`)));
  if (accepted) {
    const [term, command] = accepted;
    const size = { width: 34 + command.length * 8, height: HEIGHT };
    const look = chosen === command ? 'committed' : 'uncommitted';
    const cell = drawEntryCell({ ...size, term, command, look });
    const backdrop = { kind: 'rect', x: 0, y: 0, ...size, radius: 4, fill: 'paper' } as const;
    lines.push([
      groupAt({ x: -size.width / 2, y: -HEIGHT / 2 }, [backdrop, ...cell], { attributes: { 'data-look': look } }),
    ]);
  }

  if (typeof coordinator !== 'number') return lines;
  if (coordinator === host?.address)
    return [drawChip(chooseForm(protocolTexts.coordinates, protocolTexts.leads), true)];
  const other = name(coordinator);
  return [drawChip(chooseForm(fillTemplate(protocolTexts.follows, { coordinator: other }), `→${other}`))];
}

function drawChip(label: string, isSolid = false): FigureMark[] {
  const width = estimateTextWidth(label, FONT_SIZE) + 8;
  const box = { kind: 'rect', x: -width / 2, y: -HEIGHT / 2, width, height: HEIGHT, radius: HEIGHT / 2 } as const;
  return [
    isSolid ? { ...box, fill: 'text' } : { ...box, fill: 'paper', stroke: 'line-strong' },
    labelAt({ x: 0, y: 0 }, label, FONT_SIZE, isSolid ? { ink: 'paper' } : { isStrong: false }),
  ];
}
