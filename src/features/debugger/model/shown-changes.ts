import type { Visit } from '#languages/code/model/language/interpreter.ts';
import type { HandlerPath } from '#languages/code/model/paths/path.ts';
import { getAssignedName, listInnerVisits } from './code-path.ts';

/** Names the field that a line changes, as the engine calls it. Null if the line changes none. */
function findChangedField(visit: Visit): string | null {
  const name = getAssignedName(visit);
  const isChange = visit.details.some((detail) => {
    if (detail.kind === 'change') return detail.before !== detail.after;
    return name === 'log' && (detail.kind === 'appended' || detail.kind === 'deleted');
  });
  if (!isChange) return null;
  return name === 'currentLeader' ? 'leaderId' : name;
}

/**
 * Returns the fields whose whole change can be read beside the code of an event. That is not so for one that is
 * assigned twice, or within a loop, of which the listing shows one round at a time.
 */
export function listVariablesShownInCode(paths: readonly HandlerPath[]): Set<string> {
  const shown = new Set<string>();
  const partlyShown = new Set<string>();

  const walk = (visit: Visit, isInLoop: boolean): void => {
    const field = findChangedField(visit);
    if (field !== null) {
      const isAssignedAgain = shown.has(field) && field !== 'log';
      if (isInLoop || isAssignedAgain) partlyShown.add(field);
      else shown.add(field);
    }
    for (const inner of listInnerVisits(visit)) walk(inner, isInLoop || visit.passes.length > 1);
  };
  // At a start, the lines show the new values alone.
  for (const { handled, visit } of paths) if (handled.input.type !== 'Started') walk(visit, false);

  return new Set([...shown].filter((field) => !partlyShown.has(field)));
}
