import type { ClusterSpec } from '../src/engine/cluster/types.ts';
import { parseScenario } from '../src/scenario/parse.ts';
import { formatScenarioProblem } from '../src/scenario/problem.ts';
import { scenarioToSpec } from '../src/scenario/spec.ts';
import type { Scenario } from '../src/scenario/types.ts';
import { Timeline } from '../src/timeline/timeline.ts';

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
