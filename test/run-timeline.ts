import type { ClusterSpec } from '../src/engine/cluster/types.ts';
import { parseScenario } from '../src/run/scenario/parse.ts';
import { formatScenarioProblem } from '../src/run/scenario/problem.ts';
import { scenarioToSpec } from '../src/run/scenario/spec.ts';
import type { Scenario } from '../src/run/scenario/types.ts';
import { Timeline } from '../src/run/timeline/timeline.ts';

/** What stands in a scenario file, read. */
export function parseOrThrow(json: object): Scenario {
  const parsed = parseScenario(json);
  if (!parsed.ok) throw new Error(parsed.error.map(formatScenarioProblem).join('\n'));
  return parsed.value;
}

/** The run of a scenario, or of a spec, played so far. */
export function runTimeline(from: object | ClusterSpec, limit: Parameters<Timeline['extendTo']>[0]): Timeline {
  const timeline = Timeline.of('links' in from ? from : scenarioToSpec(parseOrThrow(from)));
  timeline.extendTo(limit);
  return timeline;
}
