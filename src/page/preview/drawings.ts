import type { World } from '#engine/cluster/types.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { layOutCluster } from '#picture/cluster/cluster-layout.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import type { Size } from '#picture/layout/point.ts';
import { listLogRows } from '#picture/logs/log-facts.ts';
import { drawLogs, flattenLogsDrawing, omitColumns } from '#picture/logs/logs.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { getRequestDemand } from '#picture/requests/row-count.ts';
import { PAGE_PAINT } from '#picture/svg/page-paint.ts';
import { markToSvg } from '#picture/svg/svg.ts';
import type { Layout } from '../layout/layout.ts';
import { reserveRequestRows } from '../layout/picture-split.ts';
import { getClusterZoom, getTableZoom } from '../layout/picture-zoom.ts';

/** Draws the ring and the table as SVG text, at the scale at which the page shows them in a region of the given size. */

export function drawPreviewRing(input: FigureInput, region: Size, idleClients?: readonly number[]): string {
  const size = shrink(region, getClusterZoom(region));
  const { marks } = buildClusterFigure(input, size, { idleClients, hasTable: true });
  return toSvg(marks, size);
}

interface TableOptions extends Pick<Layout, 'screen' | 'stage'> {
  /** Null if the table stands alone. */
  readonly ringRegion: Size | null;
  readonly omits?: Parameters<typeof omitColumns>[0];
  /** The moment for which a scene's table reserves its columns. */
  readonly fullestWorld?: World;
}

export function drawPreviewTable(input: FigureInput, whole: Size, options: TableOptions): string {
  const { screen, stage, ringRegion, omits, fullestWorld } = options;
  const world = input.timeline.worldAt(input.step);
  const rows = listLogRows(world).length;
  const reserve = reserveRequestRows(whole, rows, {
    stage,
    isDebugging: false,
    requestDemand: getRequestDemand(input.timeline.spec),
  });
  const region = { ...whole, height: whole.height - reserve.height };
  const zoom = getTableZoom(region, rows, { stage, screen, isBesideRing: ringRegion !== null });
  const size = shrink(region, zoom);

  // The table leaves out what the discs say.
  const addresses = world.hosts.map(({ address }) => address);
  const ringSize = ringRegion && shrink(ringRegion, getClusterZoom(ringRegion));
  const ring = ringSize && layOutCluster(addresses, world.links, ringSize, true).ring;
  const besideRing = ring === null ? {} : { role: false, term: ring.detail.discLines < 3, votedFor: false };
  const columns = { ...besideRing, ...omitColumns(omits) };
  const drawing = drawLogs({ ...input, world, fullestWorld, columns }, size);
  return toSvg(flattenLogsDrawing(drawing), { width: size.width, height: drawing.grid.height + reserve.height / zoom });
}

function shrink({ width, height }: Size, zoom: number): Size {
  return { width: width / zoom, height: height / zoom };
}

function toSvg(marks: readonly FigureMark[], { width, height }: Size): string {
  const content = marks.map((mark) => markToSvg(mark, PAGE_PAINT)).join('');
  return `<svg viewBox="0 0 ${width} ${height}">${content}</svg>`;
}
