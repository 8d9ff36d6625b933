import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { Fact, FactType, TraceEvent } from '#engine/cluster/types.ts';
import { buildClientHistory } from '#engine/safety/history.ts';
import { checkLinearizable } from '#engine/safety/linearizability.ts';
import type { ServerId } from '#raft/configuration.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, TriggerJson } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';

type EventOf<T extends FactType> = TraceEvent & { readonly fact: Extract<Fact, { readonly type: T }> };

/** A scene simulated up to a given time, with query helpers for tests. */
export class SimulatedScene {
  readonly scenario: Scenario;
  readonly timeline: Timeline;
  private events: readonly TraceEvent[] | null = null;

  constructor(scenario: Scenario, untilMs: number) {
    this.scenario = scenario;
    this.timeline = Timeline.of(scenarioToSpec(scenario));
    this.timeline.extendTo({ atUs: untilMs * 1000 });
  }

  /** Describes each server after all events at `ms` as role, term, log and commitIndex: `leader 2 [1,1,2] 3`. */
  at(ms: number): string[] {
    const world = this.timeline.worldAt(this.timeline.index.stepAt(ms * 1000));
    const lines: string[] = [];
    for (const { state, up } of world.hosts) {
      if (state.kind !== 'server') continue;
      const { role, currentTerm, log, commitIndex } = state.raft;
      const terms = log.toArray().map((entry) => entry.term);
      lines.push(`${up ? role : 'down'} ${currentTerm} [${terms.join(',')}] ${commitIndex}`);
    }
    return lines;
  }

  /** Returns all events in order. One traced run is faster than querying the timeline step by step. */
  all(): readonly TraceEvent[] {
    if (this.events !== null) return this.events;
    const run = openClusterRun(this.timeline.spec, null, true);
    const events = [...run.events];
    while (run.step < this.timeline.steps && run.advance()) events.push(...run.events);
    this.events = events;
    return events;
  }

  /** All events of a type, in their order. */
  facts<T extends FactType>(type: T): EventOf<T>[] {
    return this.all().filter((event): event is EventOf<T> => event.fact.type === type);
  }

  /** `180 S1 leads 1 by S1 S2 S3`: every election that was won, with the votes that were counted. */
  leaders(): string[] {
    return this.facts('RoleChanged')
      .filter(({ fact }) => fact.to === 'leader')
      .map(({ step, atUs, server, fact }) => {
        const state = this.timeline.worldAt(step).hosts[(server ?? 1) - 1]?.state;
        const raft = state?.kind === 'server' ? state.raft : null;
        const votes = raft?.role === 'leader' ? raft.votesGranted.map((id) => `S${id}`) : [];
        return `${atUs / 1000} S${server} leads ${fact.term} by ${votes.join(' ')}`;
      });
  }

  /** Lists the responses to the candidates of a term, in order: `S3 yes S1`. */
  votes(term: number): string[] {
    return this.facts('VoteDecided')
      .filter(({ fact }) => fact.decision.values.requestTerm === term)
      .map(({ server, fact }) => `S${server} ${fact.granted ? 'yes' : 'no'} S${fact.candidate}`);
  }

  /** Lists the leader and index of every commit: `S1 3`. */
  commits(): string[] {
    return this.facts('CommitDecided')
      .filter(({ fact }) => fact.decision.rule === 'commitRule' && fact.to > fact.from)
      .map(({ server, fact }) => `S${server} ${fact.to}`);
  }

  /** Lists how each client operation ended: `C1 #1 ok`. */
  outcomes(): string[] {
    return this.facts('OperationFinished').map(({ server, fact }) => {
      return `C${(server ?? 0) - 100} #${fact.operation.request} ${fact.operation.outcome}`;
    });
  }

  /** Lists the violated invariants, each with its virtual time in ms. */
  violations(): string[] {
    return this.timeline.violations.map(({ invariant, atUs }) => `${invariant} at ${atUs / 1000}`);
  }

  /** Counts how often a leader lowered nextIndex for a follower. */
  rejectionsOf(follower: ServerId): number {
    return this.facts('NextIndexLowered').filter(({ fact }) => fact.follower === follower).length;
  }
}

/**
 * Returns the linearizability verdict on everything that the clients saw, regardless of what the settings guarantee.
 */
export function linearizabilityVerdict(scene: SimulatedScene): string {
  const { hosts } = scene.timeline.worldAt(scene.timeline.steps);
  return checkLinearizable(buildClientHistory(hosts.flatMap(({ state }) => (state.kind === 'client' ? [state] : []))))
    .verdict;
}

const loadedScenes = new Map<string, Scenario>();

/** Returns the same object for each request of a scene, so that its answer keys are computed only once. */
export async function loadScene(id: string, variant: string | null = null): Promise<Scenario> {
  const key = `${id}/${variant ?? ''}`;
  const loaded = loadedScenes.get(key);
  if (loaded !== undefined) return loaded;
  const scene = await loadSceneScenario(id, variant);
  if (!scene.ok) throw new Error(scene.error.map(formatScenarioProblem).join('\n'));
  loadedScenes.set(key, scene.value);
  return scene.value;
}

const cache = new Map<string, Promise<SimulatedScene>>();

/** Simulates a scene up to a time. The result is cached, because tests never modify it. */
export function simulateScene(id: string, variant: string | null, untilMs: number): Promise<SimulatedScene> {
  const key = `${id}/${variant ?? ''} ${untilMs}`;
  const cached = cache.get(key) ?? loadScene(id, variant).then((scenario) => new SimulatedScene(scenario, untilMs));
  cache.set(key, cached);
  return cached;
}

/** How long a scene is simulated after its last timed action or stop. */
const AFTERWARDS_MS = 2_000;

export function simulateWholeScene(scenario: Scenario, id: string, variant: string | null): Promise<SimulatedScene> {
  const places: readonly TriggerJson[] = [...(scenario.actions ?? []), ...(scenario.beats ?? [])];
  return simulateScene(id, variant, Math.max(0, ...places.map((place) => place.at ?? 0)) + AFTERWARDS_MS);
}
