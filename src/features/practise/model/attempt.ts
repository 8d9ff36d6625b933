import { fail, ok, type Result } from '#base/result.ts';
import { US_PER_MS } from '#base/time.ts';
import type { LinkMoment, LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import { getMismatchCause, type PageLink } from '#scenario/links/link.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import type { Scenario } from '#scenario/types.ts';
import { createTaskScenarioWithActionsOf, createTaskScenarioWithMoves, type WholeAttempt } from './judge.ts';
import { findTaskByNameOrNumber, suggestClosestTaskName } from './tasks.ts';

type LoadedAttempt = Result<WholeAttempt & { readonly slips: readonly LinkParamWarning[] }, string>;

/** Reads the attempt in a link, for grading. Returns undefined for a link to no task. The error is in English. */
export function loadLinkedAttempt(link: PageLink): LoadedAttempt | undefined {
  if (link.kind === 'written' && link.request?.kind === 'task')
    return loadAttempt(link.request.name, link.request.acts, toLimit(link.request.moment));

  if (link.kind !== 'run' || link.view.task === undefined) return undefined;
  return loadAttempt(link.view.task, link.scenario, {
    atUs: 0,
    steps: link.position.step,
    expected: { fingerprint: link.fingerprint, mismatchCause: getMismatchCause(link) },
  });
}

function toLimit(moment: LinkMoment | null): WholeAttempt['moment'] {
  return {
    atUs: moment !== null && 'atMs' in moment ? Math.round(moment.atMs * US_PER_MS) : 0,
    steps: moment !== null && 'event' in moment ? moment.event : 0,
  };
}

/** `moves` are written in link syntax, or are the actions of a scenario. */
function loadAttempt(name: string, moves: string | Scenario, moment: WholeAttempt['moment']): LoadedAttempt {
  const task = findTaskByNameOrNumber(name);
  if (task === undefined) {
    const near = suggestClosestTaskName(name);
    const hint = near === null ? 'The page lists them under Practise.' : `Did you mean "${near}"?`;
    return fail(`There is no task "${name}". ${hint}`);
  }

  const slips: LinkParamWarning[] = [];
  const read =
    typeof moves === 'string'
      ? ok(createTaskScenarioWithMoves(task, moves, slips))
      : createTaskScenarioWithActionsOf(task, moves);
  if (read.ok) return ok({ task, scenario: read.value, moment, slips });

  const problems = read.error.map(formatScenarioProblem).join('; ');
  return fail(`The actions in this link are not valid for its task: ${problems}`);
}
