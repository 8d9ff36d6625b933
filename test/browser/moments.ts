import { stateHash } from '#engine/cluster/encode.ts';
import { provideInterpreter } from '#languages/ports.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { encodeRunLink } from '#scenario/links/link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { Timeline } from '#timeline/timeline.ts';

provideInterpreter();

/** A test's starting position in a run, as a URL hash. Computed in Node with the same engine as the page's. */
export interface MomentLink {
  readonly hash: string;
  readonly step: number;
  readonly stateHash: string;
}

/** Returns the default scenario with the given actions and overrides. */
export function defaultScenarioWith(
  actions: readonly ScheduledActionJson[] = [],
  change: Partial<Scenario> = {},
): Scenario {
  return { ...defaultScenario, ...change, ...(actions.length > 0 && { actions }) };
}

/**
 * 5 ms after S1 is elected: its first heartbeats are halfway to their receivers, and nothing is due for another 5 ms.
 */
export const LEADER_ELECTED_MS = 185;

/** Three commands sent through S1 from 200 ms on. All are stored and applied well before 400 ms. */
export const THREE_CLIENT_COMMANDS: readonly ScheduledActionJson[] = [
  { at: 200, do: 'submit', client: 'C1', command: 'set x 1' },
  { at: 210, do: 'submit', client: 'C1', command: 'add x 2' },
  { at: 220, do: 'submit', client: 'C1', command: 'set y 7' },
];

export async function createMomentLink(
  scenario: Scenario,
  atMs: number,
  view: Parameters<typeof encodeRunLink>[0]['view'] = {},
): Promise<MomentLink> {
  const atUs = atMs * 1000;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ atUs });
  const step = timeline.index.stepAt(atUs);
  const position = { step, offsetUs: atUs - timeline.index.atUs(step) };
  const fingerprint = stateHash(timeline.worldAt(step));
  const hash = await encodeRunLink({ scenario, position, fingerprint, branch: null, view }, deflateCompression);
  return { hash, step, stateHash: fingerprint };
}
