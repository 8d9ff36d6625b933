import { useEffect, useState } from 'react';
import { drawThumbnail } from '#picture/cluster/thumbnail.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { useSvgPatterns } from '#picture/svg/patterns.ts';
import type { SceneRef } from '#scenario/library/playlist.ts';
import { loadPlaylistScene } from '#scenario/library/scene.ts';
import { markBusy } from '#scheduler/busy.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { delay, runJob } from '#scheduler/run-job.ts';
import type { Texts } from '#texts/texts.ts';
import { useTexts } from '../store/texts.ts';

/** The queue that builds thumbnails one at a time, so that the page stays responsive. */
const thumbnails = pageState<{ queue: Promise<unknown> }>(() => ({ queue: Promise.resolve() }));

/** A scene's thumbnail. It is decorative, so it stays empty if the scene fails to load. */
export default function SceneThumbnail({ scene }: { readonly scene: string | SceneRef }) {
  const texts = useTexts();
  const [marks, setMarks] = useState<readonly FigureMark[] | null>(null);
  useSvgPatterns();

  useEffect(() => {
    let isWanted = true;
    thumbnails().queue = thumbnails()
      .queue.then(() => delay())
      .then(() => (isWanted ? buildThumbnailMarks(scene, texts) : null))
      .then(setMarks, () => undefined)
      .finally(markBusy());
    return () => {
      isWanted = false;
    };
  }, [scene, texts]);

  if (marks === null) return null;
  return (
    <SvgCanvas width="100%" height="100%" ref={(svg) => crop(svg)}>
      <SvgMarks marks={marks} />
    </SvgCanvas>
  );
}

async function buildThumbnailMarks(scene: string | SceneRef, texts: Texts): Promise<FigureMark[] | null> {
  const opened = await loadPlaylistScene(typeof scene === 'string' ? { id: scene, variant: null } : scene);
  return opened.ok ? runJob(drawThumbnail(opened.value, texts)) : null;
}

/** Sets the viewBox to the bounding box of the content. */
function crop(svg: SVGSVGElement | null): void {
  const box = svg?.getBBox();
  if (box) svg?.setAttribute('viewBox', `${box.x - 6} ${box.y - 6} ${box.width + 12} ${box.height + 12}`);
}
