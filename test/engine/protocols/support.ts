import { formatAddress } from '#engine/cluster/names.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import type { ProcessMember, ProcessNote } from '#engine/protocols/process.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { formatVectorClock, getLogicalClocks } from '#timeline/causality/causality.ts';
import { Timeline } from '#timeline/timeline.ts';
import { loadScene } from '../../scenes/support.ts';

/** A small protocol simulated up to a given time, with query helpers for tests. */
export class SimulatedProtocol {
  readonly scenario: Scenario;
  readonly timeline: Timeline;

  constructor(scenario: Scenario, untilMs: number) {
    this.scenario = scenario;
    this.timeline = Timeline.of(scenarioToSpec(scenario));
    this.timeline.extendTo({ atUs: untilMs * 1000 });
  }

  events(): TraceEvent[] {
    const all: TraceEvent[] = [];
    this.timeline.visitEvents(0, this.timeline.steps, (_, events) => void all.push(...events));
    return all;
  }

  /** Lists the process events of these kinds as time, process and kind: `85 S7 leads`. */
  processEvents(...kinds: readonly ProcessNote['deed'][]): string[] {
    return this.events().flatMap(({ atUs, server, fact }) =>
      fact.type === 'Did' && kinds.includes(fact.deed)
        ? [`${atUs / 1000} ${formatAddress(server ?? 0)} ${fact.deed}`]
        : [],
    );
  }

  /** Lists the messages with this name as send time, sender and receiver: `10 S5>S6`. */
  sent(name: string): string[] {
    return this.events().flatMap(({ fact, atUs }) =>
      fact.type === 'MessageSent' && fact.envelope.message.type === 'Telling' && fact.envelope.message.name === name
        ? [`${atUs / 1000} ${formatAddress(fact.envelope.from)}>${formatAddress(fact.envelope.to)}`]
        : [],
    );
  }

  /** The step of the event with this name. */
  stepOf(event: string): number {
    const found = this.events().find(({ fact }) => fact.type === 'Did' && fact.event === event);
    if (found === undefined) throw new Error(`there is no event ${event}`);
    return found.step;
  }

  lamport(event: string): number {
    return getLogicalClocks(this.timeline).getTimestamp(this.stepOf(event))?.lamport ?? 0;
  }

  vector(event: string): string {
    const stamp = getLogicalClocks(this.timeline).getTimestamp(this.stepOf(event));
    return stamp === null ? '' : formatVectorClock(stamp, [1, 2, 3]);
  }

  /** Returns each process's value of a field after all events at `ms`, in process order. */
  values(field: string, ms: number): unknown[] {
    return this.members(ms).map(({ values }) => values[field]);
  }

  /** Returns the running processes that consider themselves the coordinator. */
  leaders(ms: number): number[] {
    const { hosts } = this.timeline.worldAt(this.timeline.index.stepAt(ms * 1000));
    return hosts.flatMap(({ up, address, state }) => (up && state.kind === 'process' && state.leads ? [address] : []));
  }

  private members(ms: number): ProcessMember[] {
    const { hosts } = this.timeline.worldAt(this.timeline.index.stepAt(ms * 1000));
    return hosts.flatMap(({ state }) => (state.kind === 'process' ? [state] : []));
  }
}

export async function simulateProtocol(
  id: string,
  variant: string | null,
  untilMs: number,
): Promise<SimulatedProtocol> {
  return new SimulatedProtocol(await loadScene(id, variant), untilMs);
}

/** Simulates a scenario without clients, in which every message takes 10 ms. */
export async function simulateScenario(
  fields: Pick<Scenario, 'servers' | 'lesson' | 'actions'>,
  untilMs: number,
): Promise<SimulatedProtocol> {
  await loadProtocol(fields);
  return new SimulatedProtocol({ raftlight: 1, clients: 0, network: { latencyMs: 10 }, ...fields }, untilMs);
}
