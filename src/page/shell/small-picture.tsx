import { useEffect, useState } from 'react';
import { US_PER_SECOND } from '../../base/time.ts';
import type { Figure } from '../../picture/figure/mark.ts';
import { FIGURES } from '../../picture/figure/picture.ts';
import { subjectOf } from '../../picture/figure/subject.ts';
import { Drawing, Marks } from '../../picture/marks/drawing.tsx';
import { placeFromJson } from '../../run/scenario/action-json.ts';
import { openScene } from '../../run/scenario/scene.ts';
import { toSpec } from '../../run/scenario/spec.ts';
import { BeatFinder } from '../../run/timeline/beats.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import type { Messages } from '../../texts/index.ts';
import { useText } from '../state/text.ts';

/** Pictures are made one after the other, and the page answers in between. */
let last: Promise<unknown> = Promise.resolve();

/** A scene at its first question. It only adorns the title beside it, so it stays empty if the scene does not come. */
export default function SmallPicture({ scene }: { readonly scene: string }) {
  const text = useText();
  const [figure, setFigure] = useState<Figure | null>(null);
  useEffect(() => {
    let isWanted = true;
    last = last
      .then(() => new Promise((resolve) => setTimeout(resolve)))
      .then(() => (isWanted ? figureOf(scene, text) : null))
      .then(setFigure, () => undefined);
    return () => {
      isWanted = false;
    };
  }, [scene, text]);
  if (figure === null) return null;
  return (
    <Drawing width="100%" height="100%" viewBox={`0 0 ${figure.width} ${figure.height}`}>
      <Marks marks={figure.marks} />
    </Drawing>
  );
}

/** Every scene asks its first question within this time. */
const LONGEST_US = 60 * US_PER_SECOND;

async function figureOf(scene: string, text: Messages): Promise<Figure | null> {
  const opened = await openScene(scene);
  if (!opened.ok) return null;
  const { beats = [] } = opened.value;
  const beat = beats.find(({ question }) => question !== undefined) ?? { at: 0 };
  const timeline = Timeline.of(toSpec(opened.value));
  const finder = new BeatFinder(timeline, [placeFromJson(beat)], () => true);
  for (let atUs = US_PER_SECOND / 4; atUs < LONGEST_US; atUs *= 2) {
    timeline.extendTo({ atUs });
    const [stop] = finder.all();
    if (stop !== undefined) return FIGURES.cluster(subjectOf(opened.value, timeline, stop, 0, text));
  }
  return null;
}
