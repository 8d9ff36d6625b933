import { setLessonTextsLoader } from '../../run/scenario/lessons.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import { getLogicalClocks } from '../../run/timeline/causality.ts';
import { getHostEventTimes } from '../../run/timeline/lane-times.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import { loadLessonTexts } from '../../texts/lessons.ts';
import { provideEngine } from './engine.ts';
import { getStopFinder } from './scene-stops.ts';
import { appStore } from './store.ts';

provideEngine({
  createTimeline: (scenario) => Timeline.of(scenarioToSpec(scenario)),
  findStops: getStopFinder,
  precomputeStepData: (run) => {
    getLogicalClocks(run).growTo(run.steps);
    getHostEventTimes(run);
  },
});

/** Load the lesson texts together with the lesson protocols, so that no lesson is shown without them. */
setLessonTextsLoader(() => loadLessonTexts(appStore.getState().language));
