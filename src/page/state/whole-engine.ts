import { toSpec } from '../../run/scenario/spec.ts';
import { clocksOf } from '../../run/timeline/causality.ts';
import { laneTimesOf } from '../../run/timeline/lane-times.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import { beatsOf } from './beats.ts';
import { provideEngine } from './engine.ts';
import './lesson-words.ts';

provideEngine({
  runOf: (scenario) => Timeline.of(toSpec(scenario)),
  beatsOf,
  lookAtAll: (run) => {
    clocksOf(run).growTo(run.steps);
    laneTimesOf(run);
  },
});
