import { bringWithLessons } from '../../run/scenario/lessons.ts';
import { toSpec } from '../../run/scenario/spec.ts';
import { clocksOf } from '../../run/timeline/causality.ts';
import { laneTimesOf } from '../../run/timeline/lane-times.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import { loadLessonTexts } from '../../texts/lessons.ts';
import { beatsOf } from './beats.ts';
import { provideEngine } from './engine.ts';
import { appStore } from './hooks.ts';

provideEngine({
  runOf: (scenario) => Timeline.of(toSpec(scenario)),
  beatsOf,
  lookAtAll: (run) => {
    clocksOf(run).growTo(run.steps);
    laneTimesOf(run);
  },
});

/** The page shows no small protocol before it has the words for it. */
bringWithLessons(() => loadLessonTexts(appStore.getState().language));
