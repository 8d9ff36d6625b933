import { groupBy } from '#base/arrays.ts';
import { clamp } from '#base/clamp.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { isClientOrder } from '#engine/cluster/types.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import { listLinkFans } from '#story/facts/faults.ts';
import { getFirstStep, type StoryRow } from '#story/rows.ts';
import { isUserAction } from '#story/significance.ts';
import { findFact, findFault, getReceived, type StoryStep } from '#story/story-step.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { fillTemplate } from '#texts/template.ts';
import { FontSize } from '../layout/font-size.ts';
import type { Box } from '../layout/point.ts';
import { estimateTextWidth, truncateWithEllipsis } from '../layout/text-metrics.ts';
import { type FigureMark, labelAt, withMeaning } from '../marks/mark.ts';
import { getLaneX, type Handled, MARGIN, type StoryLayout } from './layout.ts';

const TAG_PADDING = 12;
const MIN_TAG_GAP = 2;
const TAG_RADIUS = 5;

/** An action or a client's request. `server` is null for one that concerns the whole network. */
export interface Tag {
  readonly server: Address | null;
  readonly label: string;
  readonly step: number;
}

export function listTags(row: StoryRow, context: StoryTextContext): Tag[] {
  const { actions, story } = context.texts;
  const type = findFault(getFirstStep(row))?.type;
  if (type === 'LinkCut' || type === 'LinkHealed') {
    const { label } = type === 'LinkCut' ? actions.cut : actions.heal;
    return listLinkFans(row).map(({ host, others }) => ({
      server: isClient(host) ? null : host,
      step: getFirstStep(row).step,
      label: type === 'LinkCut' && others.length > 1 ? story.tags.cutOff : label,
    }));
  }
  const actionTags = row.steps.flatMap((step) => {
    const label = getActionLabel(step, context);
    return label === null || (step.host !== null && isClient(step.host))
      ? []
      : { server: step.host, label, step: step.step };
  });
  return [...actionTags, ...listRequestTags(row, context)];
}

function getActionLabel(step: StoryStep, { texts: { actions, story } }: StoryTextContext): string | null {
  const { action } = step;
  // A recorded trace has crashes and restarts, but no actions.
  if (action === null)
    return findFault(step) === undefined ? null : actions[step.after?.up ? 'restart' : 'crash'].label;
  if (!isUserAction(step) || step.transit !== null || findFact(step, 'ActionIgnored') !== undefined) return null;
  if (action.do !== 'tell') return actions[action.do].label;
  const { order } = action;
  if (isClientOrder(order) || order.type === 'Retry' || order.type === 'TimeOut') return null;
  if (order.type === 'Act') return order.what;
  return order.type === 'Decide' ? actions.decide.label : story.tags[order.type === 'Edit' ? 'edit' : order.type];
}

/**
 * Returns the tags for a row's client requests, since clients have no lanes. Each is at the server that receives it
 * last, or that it is sent to.
 */
function listRequestTags({ steps }: StoryRow, { name, texts }: StoryTextContext): Tag[] {
  const requests = steps.flatMap((step) => {
    const received = getReceived(step);
    const sent = step.sent.map((send) => ({ ...send, from: step.host }));
    return (received === null ? sent : [received]).flatMap(({ from, to, message }) =>
      message.type === 'ClientRequest' && from !== null ? { client: from, server: to, message, step: step.step } : [],
    );
  });

  const latest = groupBy(requests, ({ client, message }) => `${client} ${message.request}`).map(
    (attempts) => attempts.at(-1) ?? attempts[0],
  );
  return groupBy(latest, ({ server }) => server).map(({ 0: { client, server, message, step }, length: size }) => {
    const command = formatCommandLabel({ kind: 'client', operation: message.operation });
    return {
      server,
      step,
      label: size > 1 ? fillTemplate(texts.story.clients.several, { size }) : `${name(client)}: ${command}`,
    };
  });
}

export const TAG_HEIGHT = 20;
const MAX_TAG_LETTERS = 16;

interface TagBox {
  label: string;
  left: number;
  right: number;
  readonly step: number;
}

function measureTag(label: string): number {
  return estimateTextWidth(label, FontSize.caption) + TAG_PADDING;
}

function fitLabel(label: string, width: number): string {
  let letters = MAX_TAG_LETTERS;
  while (letters > 2 && measureTag(truncateWithEllipsis(label, letters)) > width) letters--;
  return truncateWithEllipsis(label, letters);
}

/** The horizontal span that tags may take, and their colour. */
interface TagStyle {
  readonly minX: number;
  readonly maxX: number;
  readonly isGrey: boolean;
}

function getWideTagStyle({ lanesLeft, width }: StoryLayout): TagStyle {
  return { minX: lanesLeft - MARGIN + 1, maxX: width - 1, isGrey: false };
}

/**
 * Returns the style of a graph's tags. They are grey, because a graph reserves the accent colour for the current row.
 */
export function getGraphTagStyle({ timeRight, textLeft }: StoryLayout): TagStyle {
  return { minX: timeRight + MIN_TAG_GAP, maxX: textLeft - MIN_TAG_GAP, isGrey: true };
}

/** Draws tags on one line. Those that would overlap become one. `networkX` is for tags without a server. */
export function drawTags(
  tags: readonly Tag[],
  y: number,
  networkX: number,
  layout: StoryLayout,
  { minX, maxX, isGrey } = getWideTagStyle(layout),
): Handled {
  const boxes = tags.map(({ server, step, label: whole }): TagBox => {
    const label = fitLabel(whole, maxX - minX);
    const width = measureTag(label);
    const middle = server === null || !layout.servers.includes(server) ? networkX : getLaneX(layout, server);
    const left = clamp(middle - width / 2, minX, maxX - width);
    return { label, left, right: left + width, step };
  });

  const merged: TagBox[] = [];
  for (const box of boxes.sort((a, b) => a.left - b.left)) {
    const last = merged.at(-1);
    if (last === undefined || last.right + MIN_TAG_GAP < box.left) merged.push(box);
    else {
      last.right = Math.max(last.right, box.right);
      if (last.label !== box.label) last.label = `${last.label.slice(0, -1)}…`;
    }
  }

  const toBox = ({ left, right }: TagBox): Box => ({
    x: left,
    y: y - TAG_HEIGHT / 2,
    width: right - left,
    height: TAG_HEIGHT,
  });
  return {
    marks: merged.flatMap((tag) =>
      withMeaning({ kind: 'action', value: tag.label }, drawTag(tag.label, toBox(tag), isGrey)),
    ),
    handles: merged.map((tag) => ({ kind: 'tag', step: tag.step, ...toBox(tag) })),
  };
}

export function drawTag(label: string, box: Box, isGrey = false): FigureMark[] {
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const edge = isGrey
    ? ({ stroke: 'line-strong', thickness: 1 } as const)
    : ({ stroke: 'accent', thickness: 1.3 } as const);
  return [
    { kind: 'rect', ...box, radius: TAG_RADIUS, fill: 'paper', ...edge },
    labelAt(middle, label, FontSize.caption, { ink: isGrey ? 'text' : 'accent-text', isStrong: false }),
  ];
}
