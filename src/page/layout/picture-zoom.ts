import { clamp } from '#base/clamp.ts';
import type { Size } from '#picture/layout/point.ts';
import type { Layout } from './layout.ts';

/** In a container larger than this, the whole ring is scaled up, including text and messages. */
const MAX_UNSCALED_SIZE = { width: 520, height: 330 };
/** The zoom then rests at this value, which gives the messages more room, until it follows the larger size. */
const LAPTOP_ZOOM = 1.25;
const ROOMY_SIZE = { width: 640, height: 540 };

export function getClusterZoom({ width, height }: Size): number {
  const getScale = (size: Size): number => Math.min(width / size.width, height / size.height);
  return Math.max(clamp(getScale(MAX_UNSCALED_SIZE), 1, LAPTOP_ZOOM), getScale(ROOMY_SIZE));
}

const MAX_TABLE_ZOOM = 1.6;
/** Beside a laptop's ring, a larger table would outweigh it. */
const MAX_ZOOM_BESIDE_RING = 1.45;
const FREE_PLAY_WIDTH = 510;
/** A scene's table is scaled up once its rows have this height, and this much is left for the lines around them. */
const SCENE_HEIGHTS = {
  cluster: { row: 26, margins: 22 },
  tallies: { row: 25, margins: 60 },
  logs: { row: 32, margins: 84 },
};

interface TablePlace extends Pick<Layout, 'stage' | 'screen'> {
  readonly isBesideRing: boolean;
}

export function getTableZoom(
  { width, height }: Size,
  rows: number,
  { stage, screen, isBesideRing }: TablePlace,
): number {
  const withoutLogs = stage !== null && stage.tallyColumns > 0 ? SCENE_HEIGHTS.tallies : SCENE_HEIGHTS.cluster;
  const { row, margins } = stage?.subject === 'cluster' ? withoutLogs : SCENE_HEIGHTS.logs;
  const needed = { width: stage?.tableWidth ?? FREE_PLAY_WIDTH, height: rows * row + margins };
  const maxZoom = screen === 'laptop' && isBesideRing ? MAX_ZOOM_BESIDE_RING : MAX_TABLE_ZOOM;
  return clamp(Math.min(width / needed.width, height / needed.height), 1, maxZoom);
}
