import { clamp } from '#base/clamp.ts';
import { listPaxosChosenValues } from '#engine/protocols/process-state.ts';
import type { Address } from '#engine/simulation/types.ts';
import { getProtocolFormatters } from '#texts/protocols/formatters.ts';
import { fillTemplate } from '#texts/template.ts';
import { layOutCluster } from '../cluster/cluster-layout.ts';
import { drawMarkerTrack, drawTallyMarker } from '../cluster/tally-marker.ts';
import { captionAt, type FigureInput, horizontalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { ORIGIN, type Size } from '../layout/point.ts';
import { truncateWithEllipsis } from '../layout/text-metrics.ts';
import { type Figure, type FigureMark, groupAt, withMeaning } from '../marks/mark.ts';
import { drawParagraph } from '../story/words.ts';
import { buildReasonTag } from './accents.ts';
import { describeMessagesInFlight } from './in-flight.ts';
import { findPaxosMajorities, type PaxosMajorities, type PaxosTally, type SharedServer } from './paxos-attempts.ts';

/** The main picture of Paxos: a row for each server, and a column of markers for each count, as beside Raft's logs. */

type TalliesInput = Pick<FigureInput, 'timeline' | 'step' | 'name' | 'texts' | 'hidden'>;

const NAME_WIDTH = 80;
const MAX_NAME_LETTERS = 9;
const MAX_VALUE_LETTERS = 7;
const LINE_HEIGHT = 16;
/** The space reserved above and below the rows. */
const MARGINS = { header: 76, footer: 112 };
/**
 * Used where height is limited, as on a slide. The heading gets one line, and the footer shows either the reason or the
 * messages in transit.
 */
const COMPACT_MARGINS = { header: 58, footer: 76 };
const ROW_HEIGHT = { min: 38, max: 60 };
const MAX_MARKER_RADIUS = 12;
const TRACK_PADDING = 5;
const CONNECTOR_THICKNESS = 3;
const MAX_HIGHLIGHT_WIDTH = 96;
/**
 * The fewest columns that the width is divided into: a pair and the acceptances that follow it, so that the columns
 * keep their width as these appear.
 */
const MIN_COLUMNS = 3;

const MARKER_KINDS = {
  counted: 'countedMarker',
  uncounted: 'pendingPromise',
  refused: 'outbidMarker',
  open: 'silentMarker',
} as const;

const CENTRED = { anchor: 'middle' } as const;
const STRONG = { ...CENTRED, ink: 'text', isStrong: true, size: FontSize.label } as const;

interface Context extends TalliesInput, PaxosMajorities {
  readonly servers: readonly Address[];
  readonly rowHeight: number;
  readonly columnWidth: number;
  readonly radius: number;
  readonly top: number;
  readonly bottom: number;
}

/** Builds the figure of Paxos's tallies. It grows beyond `size.height` if its rows do not fit. */
export function buildPaxosTallies(input: TalliesInput, size: Size): Figure {
  const { timeline, step, texts, hidden } = input;
  const { width } = size;
  const servers = timeline.worldAt(step).hosts.map(({ address }) => address);
  const majorities = findPaxosMajorities(input);

  const fullHeight = MARGINS.header + servers.length * ROW_HEIGHT.min + MARGINS.footer;
  const headingLines = hidden.outcomes ? [] : drawChosenValues(input, width);
  const isCompact = size.height < fullHeight && headingLines.length <= 1;
  const { header: top, footer: footerHeight } = isCompact ? COMPACT_MARGINS : MARGINS;

  const rowHeight = clamp((size.height - top - footerHeight) / servers.length, ROW_HEIGHT.min, ROW_HEIGHT.max);
  const columnWidth = (width - NAME_WIDTH) / Math.max(MIN_COLUMNS, majorities.tallies.length);
  const radius = Math.min(MAX_MARKER_RADIUS, rowHeight / 2 - TRACK_PADDING);
  const bottom = top + servers.length * rowHeight;
  const context = { ...input, ...majorities, servers, rowHeight, columnWidth, radius, top, bottom };

  const reason = hidden.outcomes ? '' : describeReason(context);
  const marks = [
    ...(hidden.outcomes || reason !== '' ? [] : highlightLatestMajority(context)),
    ...drawRows(context, size),
    ...majorities.tallies.map((tally, index) => drawTally(tally, index, context)),
  ];
  if (!hidden.outcomes)
    marks.push(...headingLines, ...majorities.shared.map((server) => drawConnector(server, context)));
  if (reason !== '') {
    const middle = { x: width / 2, y: bottom + 3.6 * LINE_HEIGHT };
    marks.push(groupAt(middle, buildReasonTag(reason).marks, { className: 'reason' }));
  }

  const footerTop = bottom + footerHeight - 2.3 * LINE_HEIGHT;
  const footer = drawParagraph(describeMessagesInFlight(input), 0, footerTop, width, {
    size: FontSize.caption,
    ink: 'text-2',
  });

  // A height that followed the messages would rescale the picture as it plays.
  const height = Math.max(bottom + footerHeight, size.height);
  const isDisplaced = isCompact && reason !== '';
  if (!isDisplaced && footerTop + footer.height <= height) marks.push(...footer.marks);
  return {
    title: texts.protocols.drawings.majorities,
    width,
    height,
    marks: withMeaning('decoration', marks),
  };
}

function getMarkerY(address: Address, { top, rowHeight }: Context): number {
  return top + (address - 0.5) * rowHeight;
}

function getColumnX(column: number, { columnWidth }: Context): number {
  return NAME_WIDTH + (column + 0.5) * columnWidth;
}

function highlightLatestMajority(context: Context): FigureMark[] {
  const { tallies, majority, columnWidth, top, bottom } = context;
  const column = tallies.findLastIndex(({ attempt, phase }) => attempt.counted[phase].size >= majority);
  if (column < 0) return [];

  const width = Math.min(columnWidth, MAX_HIGHLIGHT_WIDTH);
  const y = top - 2.3 * LINE_HEIGHT;
  const box = { x: getColumnX(column, context) - width / 2, y, width, height: bottom + 2.6 * LINE_HEIGHT - y };
  return [{ kind: 'rect', ...box, radius: 5, fill: 'lit', className: 'focused-tally', meaning: { kind: 'subject' } }];
}

function shortenValue(value: string): string {
  return truncateWithEllipsis(value, MAX_VALUE_LETTERS);
}

/** What Paxos has chosen is a fact that no single server may know yet. */
function drawChosenValues({ timeline, step, texts }: TalliesInput, width: number): readonly FigureMark[] {
  const servers = timeline.worldAt(step).hosts.flatMap(({ state }) => (state.kind === 'process' ? [state.values] : []));
  const chosen = listPaxosChosenValues(servers);
  const sentence = getProtocolFormatters().describePaxosChosenValues(chosen, texts);
  const ink = chosen.length > 1 ? 'violation' : 'text';
  return drawParagraph(sentence, 0, 0, width, { size: FontSize.label, isStrong: true, ink }).marks;
}

/**
 * Draws each server's row. A phone has no cluster beside the tallies, so a row says whether its server has crashed or
 * is cut off.
 */
function drawRows(context: Context, size: Size): FigureMark[] {
  const { timeline, step, servers, majority, name, texts } = context;
  const { hosts, links } = timeline.worldAt(step);
  const cutOff = layOutCluster(servers, links, size)
    .groups.filter(({ length }) => length < majority)
    .flat();

  return hosts.flatMap(({ address, up, state }) => {
    if (state.kind !== 'process') return [];

    let status = getProtocolFormatters().summarizeProcessState(state.values, state.leads, { name, texts });
    if (cutOff.includes(address)) status = texts.protocolTexts.majorities.cutOff;
    if (!up) status = texts.protocols.down;

    const y = getMarkerY(address, context);
    const label = truncateWithEllipsis(name(address), MAX_NAME_LETTERS);
    return [
      horizontalLine(0, size.width, y + context.rowHeight / 2, { stroke: 'line' }),
      captionAt(0, y - LINE_HEIGHT / 2, label, {
        size: FontSize.name,
        ink: 'text',
        isStrong: true,
        className: 'row-name',
        meaning: { kind: 'process', server: address },
      }),
      captionAt(0, y + LINE_HEIGHT / 2, status, { meaning: { kind: 'processState', server: address } }),
    ];
  });
}

function getMarkerState({ attempt, phase }: PaxosTally, address: Address): keyof typeof MARKER_KINDS {
  if (attempt.counted[phase].has(address)) return 'counted';
  if (phase === 'promises' && attempt.reports.has(address)) return 'uncounted';
  return attempt.refused[phase].has(address) ? 'refused' : 'open';
}

function isOutbid(tally: PaxosTally, { servers, majority }: Context): boolean {
  return servers.filter((address) => getMarkerState(tally, address) !== 'refused').length < majority;
}

function describeResult(tally: PaxosTally, context: Context): string {
  const { results, outbid } = context.texts.protocolTexts.majorities;
  if (context.hidden.outcomes) return '';
  if (tally.attempt.counted[tally.phase].size >= context.majority) return results[tally.phase];
  return isOutbid(tally, context) ? outbid : '';
}

function drawTally(tally: PaxosTally, column: number, context: Context): FigureMark {
  const { attempt, phase } = tally;
  const { servers, radius, top, bottom, name, texts } = context;
  const words = texts.protocolTexts.majorities;
  const x = getColumnX(column, context);

  const markers = servers.map((address) => {
    const state = getMarkerState(tally, address);
    const marks = drawTallyMarker(state, attempt.number, radius);
    if (state === 'refused' && !context.hidden.outcomes) {
      const comparison = `${attempt.number} < ${attempt.refused[phase].get(address)}`;
      marks.push(captionAt(0, LINE_HEIGHT, comparison, { ...STRONG, ink: 'accent-text', hasHalo: true }));
    }
    return groupAt({ x, y: getMarkerY(address, context) }, marks, {
      className: `tally-marker marker-${state}`,
      meaning: { kind: MARKER_KINDS[state], server: address, value: texts.notes.attempt(attempt.number) },
    });
  });

  const kind = fillTemplate(words.kinds[phase], { value: shortenValue(attempt.value ?? '') });
  const count = texts.table.counts.all(attempt.counted[phase].size, servers.length);
  const captions = [
    captionAt(x, top - 1.6 * LINE_HEIGHT, texts.notes.attempt(attempt.number), {
      ...STRONG,
      size: FontSize.caption,
    }),
    captionAt(x, top - 0.6 * LINE_HEIGHT, kind, CENTRED),
    captionAt(x, bottom + 0.9 * LINE_HEIGHT, count, STRONG),
    captionAt(x, bottom + 1.9 * LINE_HEIGHT, describeResult(tally, context), CENTRED),
  ].filter((caption) => caption.text !== '');

  const { colon, saying } = texts.common.signs;
  const spokenMarkers = servers.map((address) => name(address) + colon + words.markers[getMarkerState(tally, address)]);
  const label = [...captions.map((caption) => caption.text), ...spokenMarkers].join(saying);
  const track = drawMarkerTrack(x, getMarkerY(1, context), getMarkerY(servers.length, context), radius + TRACK_PADDING);
  return groupAt(ORIGIN, [track, ...markers, ...captions], {
    className: 'paxos-tally',
    meaning: { kind: `${phase}Tally`, server: attempt.proposer },
    attributes: { role: 'img', 'aria-label': label },
  });
}

/**
 * Connects the two markers of a server that both majorities share. In Raft it refuses. In Paxos it promises, and
 * reports what it has accepted.
 */
function drawConnector({ address, reported, hasForgotten }: SharedServer, context: Context): FigureMark {
  const { reports, nothing } = context.texts.protocolTexts.majorities;
  const from = getColumnX(0, context) + context.radius;
  const to = getColumnX(1, context) - context.radius;
  const y = getMarkerY(address, context);
  const style = { ...STRONG, ink: hasForgotten ? 'violation' : 'accent-text' } as const;

  const marks = [
    horizontalLine(from, to, y, { stroke: hasForgotten ? 'violation' : 'accent', thickness: CONNECTOR_THICKNESS }),
    captionAt((from + to) / 2, y - 0.7 * LINE_HEIGHT, reports, style),
    captionAt((from + to) / 2, y + 0.6 * LINE_HEIGHT, reported === null ? nothing : shortenValue(reported), style),
  ];
  return groupAt(ORIGIN, marks, { className: 'paxos-connector', meaning: { kind: 'reportedValue', server: address } });
}

/** Says what the proposer has made of the reports, or that attempts keep failing. */
function describeReason(context: Context): string {
  const { tallies, shared, name, texts } = context;
  const words = texts.protocolTexts.majorities;
  const latest = tallies.at(-1)?.attempt;
  const failed = tallies.filter((tally) => tally.phase === 'acceptances' && isOutbid(tally, context));
  if (latest?.value === undefined) return failed.length > 1 ? words.outbidAgain : '';
  if (shared.length === 0) return '';

  const values = {
    proposer: name(latest.proposer),
    value: shortenValue(latest.value),
    wish: shortenValue(latest.wish),
  };
  if (latest.adoptedFrom === undefined) return fillTemplate(words.keepsOwn, values);
  return latest.value === latest.wish ? '' : fillTemplate(words.adopts, values);
}
