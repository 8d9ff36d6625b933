import type { Feature } from '#page/store/feature.ts';
import { classFeature } from '../../plugins/class/src/feature.tsx';
import { diagnoseFeature } from '../../plugins/diagnose/src/feature.tsx';
import { experimentFeature } from '../../plugins/experiment/src/feature.tsx';
import { articleFeature } from './article/feature.tsx';
import { buildRaftFeature } from './build-raft/feature.tsx';
import { debuggerFeature } from './debugger/feature.tsx';
import { editorFeature } from './editor/feature.tsx';
import { exportFeature } from './export/feature.tsx';
import { faultsFeature } from './faults/feature.tsx';
import { findRunFeature } from './find-run/feature.tsx';
import { gradingFeature } from './grading/feature.tsx';
import { learnFeature } from './learn/feature.tsx';
import { lectureFeature } from './lecture/feature.tsx';
import { offlineFeature } from './offline/feature.tsx';
import { practiseFeature } from './practise/feature.tsx';
import { rulesFeature } from './rules/feature.tsx';
import { steeringFeature } from './steering/feature.tsx';
import { whyNotFeature } from './why-not/feature.tsx';

/** All features, in menu order. To remove one, delete its folder, its tests, and its entries here and in commands.ts. */
export const FEATURES: readonly Feature[] = [
  learnFeature,
  articleFeature,
  practiseFeature,
  buildRaftFeature,
  gradingFeature,
  diagnoseFeature,
  experimentFeature,
  findRunFeature,
  lectureFeature,
  classFeature,
  // After the class, which shows its poll of a prediction before an arrow key reveals the verdict.
  rulesFeature,
  exportFeature,
  editorFeature,
  debuggerFeature,
  whyNotFeature,
  faultsFeature,
  steeringFeature,
  offlineFeature,
];
