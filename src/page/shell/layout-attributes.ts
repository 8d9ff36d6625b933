import type { CSSProperties } from 'react';
import { isSmallProtocol } from '#scenario/types.ts';
import type { Layout } from '../layout/layout.ts';
import { getSceneDiagram } from '../scene/diagram-options.ts';
import { getDisplayedQuestion } from '../scene/quiz.ts';
import { shouldShowFileSystemComparison } from '../scene/spoiler-guards.ts';
import { getCurrentRun } from '../store/current-run.ts';
import { getWorldAtCursor, useAppStateShallow } from '../store/hooks.ts';
import type { AppState } from '../store/types.ts';
import { countTableRows } from './picture-column.tsx';

/** Everything by which the style sheets arrange a run. They read these attributes, and never inspect its content. */

function selectContent(state: AppState) {
  const question = getDisplayedQuestion(state);
  const { kind, base } = getCurrentRun(state);

  return {
    rows: countTableRows(getWorldAtCursor(state)),
    'data-question': question?.stage,
    'data-what-if': (kind === 'whatIf' && (base === 'scene' || base === 'recording')) || undefined,
    'data-first-visit': state.firstVisit || undefined,
    'data-diagram': getSceneDiagram(state),
    'data-small-protocol': isSmallProtocol(state.scenario) || undefined,
    'data-wide-table': shouldShowFileSystemComparison(state) || undefined,
  };
}

export function useLayoutAttributes(layout: Layout, hasTwoColumns: boolean) {
  const { screen, stage, main, beside, tabs, verdicts } = layout;
  const { rows, ...content } = useAppStateShallow(selectContent);
  const shared = { ...content, 'data-card': layout.card };

  if (hasTwoColumns)
    return {
      ...shared,
      className: `live live-${screen} two-columns`,
      'data-column': layout.column,
      'data-one-arrangement': layout.hasOneArrangement || undefined,
      'data-one-pane': tabs?.panes.includes('cluster') === true || undefined,
    };

  const hasPanes = verdicts === null;
  return {
    ...shared,
    className: `pane live live-${screen}`,
    'data-slots': beside.length,
    'data-main': verdicts === 'alone' ? undefined : main.active,
    'data-beside': hasPanes ? beside.map(({ active }) => active).join(' ') : undefined,
    'data-event-card': layout.hasEventCard || undefined,
    'data-folded-actions': layout.foldsActions || undefined,
    'data-verdicts': verdicts,
    'data-unfolds': (hasPanes && main.panes.length === 1 && layout.table.canUnfold) || undefined,
    'data-headline': (layout.hasHeadline && !layout.isEnlarged) || undefined,
    'data-subject': stage?.subject,
    'data-answers': stage?.answers,
    'data-long-logs': stage?.hasLongLogs,
    style: { '--rows': rows, '--table-share': stage && `${stage.tableShare}%` } as CSSProperties,
  };
}
