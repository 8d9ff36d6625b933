import { formatFixedMs } from '#base/time.ts';
import { isFlooded } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import { getHostLabel, type Scenario } from '#scenario/types.ts';
import { relabelHost } from '#texts/host-namer.ts';

/** A line of edited code that crashed its server. A flood has neither server nor line. */
export interface CodeFailure {
  readonly step: number;
  readonly atUs: number;
  readonly server: string | null;
  readonly line: number | null;
  readonly message: string;
}

export const FLOOD_MESSAGE = 'The code has flooded the network, so the run ends here.';

/** Lists the failures of the step that a run has just taken, which must have been explained. */
export function listCodeFailures(spec: ClusterSpec, run: ClusterRun): CodeFailure[] {
  const { step, nowUs: atUs } = run;
  const failures: CodeFailure[] = [];

  for (const { server, fact } of run.events) {
    if (fact.type !== 'CodeFailed' || server === null) continue;
    failures.push({ step, atUs, server: formatAddress(server), line: fact.line, message: fact.failure.message });
  }
  if (isFlooded(spec, run)) failures.push({ step, atUs, server: null, line: null, message: FLOOD_MESSAGE });
  return failures;
}

export function formatCodeFailure({ step, atUs, server, line, message }: CodeFailure, scenario: Scenario): string {
  const place =
    server === null
      ? ''
      : `${relabelHost(server, (address) => getHostLabel(scenario, address))} crashes at line ${line}. `;
  return `CODE FAILED event ${step}, ${formatFixedMs(atUs)} ms: ${place}${message}`;
}
