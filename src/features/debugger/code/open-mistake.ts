import { openPane } from '#page/layout/panes.ts';
import { openTool } from '#page/scene/tools.ts';
import { withStopsOrNone } from '#page/store/scene/stop-list.ts';
import { appStore } from '#page/store/store.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import { findFirstMistake } from '../model/first-mistake.ts';

/** Opens a demonstration's run in the code pane, at the first event that its broken rule changes. */
export function openMistake(scenario: Scenario): void {
  const step = findFirstMistake(Timeline.of(scenarioToSpec(scenario))) ?? 0;

  // A scene's stops would put their text and buttons above the code.
  openTool('result', { scenario: withStopsOrNone(scenario, []), source: { kind: 'custom' } });
  appStore.getState().openAt(step, 0);
  openPane('code');
}
