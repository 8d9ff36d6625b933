import { parseHandwrittenLink } from '#scenario/links/handwritten-link.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../run-timeline.ts';

/** Returns the scenario of a handwritten link, given by what follows `#/run?`. */
export function readLink(query: string): Scenario {
  const link = parseHandwrittenLink(`#/run?${query}`);
  if (link?.ok !== true || link.value.opens === null || !('servers' in link.value.opens))
    throw new Error(`not a run: ${query}`);
  return link.value.opens;
}

export function playLink(query: string, untilMs = 2200): Timeline {
  return runTimeline(readLink(query), { atUs: untilMs * 1000 });
}
