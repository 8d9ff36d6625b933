import type { ClusterSpec } from '#engine/cluster/types.ts';
import { parseScenario } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';

/** Parses the JSON of a scenario. Throws if it is invalid. */
export function parseOrThrow(json: object): Scenario {
  const parsed = parseScenario(json);
  if (!parsed.ok) throw new Error(parsed.error.map(formatScenarioProblem).join('\n'));
  return parsed.value;
}

/** Returns the timeline of a scenario or spec, simulated up to a limit. */
export function runTimeline(from: object | ClusterSpec, limit: Parameters<Timeline['extendTo']>[0]): Timeline {
  const timeline = Timeline.of('links' in from ? from : scenarioToSpec(parseOrThrow(from)));
  timeline.extendTo(limit);
  return timeline;
}
