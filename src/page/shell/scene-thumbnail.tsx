import { useEffect, useState } from 'react';
import { US_PER_SECOND } from '../../base/time.ts';
import { listRaftStates } from '../../engine/cluster/hosts.ts';
import { buildClusterFigure } from '../../picture/figure/cluster.ts';
import { buildSpaceTimeFigure } from '../../picture/figure/diagram.ts';
import { drawLogs, flattenLogsDrawing } from '../../picture/figure/logs.ts';
import { type FigureMark, omitMarks } from '../../picture/figure/mark.ts';
import { createFigureInput, type FigureInput } from '../../picture/figure/subject.ts';
import { SvgCanvas, SvgMarks } from '../../picture/marks/drawing.tsx';
import { useSvgPatterns } from '../../picture/marks/patterns.ts';
import { triggerFromJson } from '../../run/scenario/action-json.ts';
import { loadSceneScenario } from '../../run/scenario/scene.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import { getStops } from '../../run/scenario/types.ts';
import { StopFinder } from '../../run/timeline/stop-finder.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import { markBusy } from '../../scheduler/busy.ts';
import type { Messages } from '../../texts/index.ts';
import { useText } from '../store/text.ts';

/** Thumbnails are built one at a time, so that the page stays responsive. */
let queue: Promise<unknown> = Promise.resolve();

/** Thumbnail of a scene at its first question. It is decorative, so it stays empty if the scene fails to load. */
export default function SceneThumbnail({ scene }: { readonly scene: string }) {
  const text = useText();
  const [marks, setMarks] = useState<readonly FigureMark[] | null>(null);
  useSvgPatterns();

  useEffect(() => {
    let isWanted = true;
    queue = queue
      .then(() => new Promise((resolve) => setTimeout(resolve)))
      .then(() => (isWanted ? buildThumbnailMarks(scene, text) : null))
      .then(setMarks, () => undefined)
      .finally(markBusy());
    return () => {
      isWanted = false;
    };
  }, [scene, text]);

  if (marks === null) return null;
  return (
    <SvgCanvas width="100%" height="100%" ref={(svg) => crop(svg)}>
      <SvgMarks marks={marks} />
    </SvgCanvas>
  );
}

/** Every scene asks its first question within this time. */
const MAX_SEARCH_US = 60 * US_PER_SECOND;

async function buildThumbnailMarks(scene: string, text: Messages): Promise<FigureMark[] | null> {
  const opened = await loadSceneScenario(scene);
  if (!opened.ok) return null;
  const stops = getStops(opened.value);
  const stopJson = stops.find(({ question }) => question !== undefined) ?? { at: 0 };
  const timeline = Timeline.of(scenarioToSpec(opened.value));
  const finder = new StopFinder(timeline, [triggerFromJson(stopJson)], () => true);
  for (let atUs = US_PER_SECOND / 4; atUs < MAX_SEARCH_US; atUs *= 2) {
    timeline.extendTo({ atUs });
    const [stop] = finder.all();
    if (stop !== undefined) return drawThumbnail(createFigureInput(opened.value, timeline, stop, 0, text));
  }
  return null;
}

/** Draws the logs if they have enough entries, and otherwise the cluster. Never reveals the question's answer. */
function drawThumbnail(subject: FigureInput): FigureMark[] {
  const world = subject.timeline.worldAt(subject.step);
  const isText = ({ kind }: FigureMark): boolean => kind === 'text';
  // Small lessons all look alike as a cluster, so draw their space-time diagram instead.
  if (subject.name.isLesson && world.hosts.length <= 5 && subject.step > 2)
    return omitSmallMarks(buildSpaceTimeFigure({ ...subject, room: 380 }).marks, isText);
  const hasLogs = listRaftStates(world).some(({ log }) => log.lastIndex >= 3);
  if (!hasLogs) return omitSmallMarks(buildClusterFigure(subject, { width: 520, height: 290 }).marks, isText);
  const logs = drawLogs({ ...subject, world, isWhole: true, isCommitmentHidden: true }, { width: 460, height: 260 });
  const cells = flattenLogsDrawing({ ...logs, marks: [], rows: logs.rows.map((row) => ({ ...row, head: [] })) });
  return omitSmallMarks(cells, (mark) => mark.kind === 'text' && !/^\d+$/.test(mark.text));
}

/** Removes marks that would be too small to read. */
function omitSmallMarks(marks: readonly FigureMark[], isSmall: (mark: FigureMark) => boolean): FigureMark[] {
  return omitMarks(marks, (mark) => isSmall(mark) || /ring-note|callout/.test(mark.className ?? ''));
}

/** Sets the viewBox to the bounding box of the content. */
function crop(svg: SVGSVGElement | null): void {
  const box = svg?.getBBox();
  if (box) svg?.setAttribute('viewBox', `${box.x - 6} ${box.y - 6} ${box.width + 12} ${box.height + 12}`);
}
