import type { LogicalClockKind, PictureName } from '#scenario/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { AppState } from '../store/types.ts';

/** Returns which logical timestamps the space-time diagram shows on its events. */
export function getTimestampMode({ timestamps, scenario }: AppState): LogicalClockKind {
  return timestamps ?? scenario.view?.stamps ?? 'none';
}

/** Returns the diagram that replaces the server table. Small protocols have none, because these diagrams are about Raft. */
export function getSceneDiagram({ diagram, scenario }: AppState): PictureName {
  return isSmallProtocol(scenario) ? 'none' : (diagram ?? scenario.view?.picture ?? 'none');
}

export interface SceneDiagramProps {
  /** True while a question is open, in which case anything that gives away its answer is hidden. */
  readonly isAsking: boolean;
}
