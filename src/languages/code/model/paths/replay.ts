import { createServerBehaviour } from '#engine/broken-rules/behaviour.ts';
import { type ClusterEngine, createEngine, createServerTask, getServerRaftConfig } from '#engine/cluster/cluster.ts';
import { createServerContext } from '#engine/cluster/server-context.ts';
import type {
  ClusterRun,
  ClusterSpec,
  ServerContext,
  ServerOutcome,
  ServerTask,
  World,
} from '#engine/cluster/types.ts';
import { Simulation } from '#engine/simulation/simulation.ts';
import type { HostSwitches } from '#engine/simulation/types.ts';
import { recordDecisionsInto, type StepDecision } from '#timeline/decisions.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** One input that the engine gave to a server, and what came of it. On an instant disk, a write is a second one. */
export interface HandledInput extends ServerTask {
  readonly outcome: ServerOutcome;
  /** Empty unless a custom rule or an override may have replaced one of them. */
  readonly decisions: readonly StepDecision[];
}

/** Replays the steps `from` to `to`, and yields the inputs of each step in which a server handled any. */
export function* replayInputs(
  timeline: Timeline,
  from: number,
  to: number,
): Generator<readonly [step: number, inputs: readonly HandledInput[]]> {
  const inputs: HandledInput[] = [];
  let engine: ClusterEngine | undefined;
  let run: ClusterRun | undefined;

  for (let step = Math.max(1, from); step <= Math.min(to, timeline.steps); step++) {
    // Each what-if has an engine of its own.
    if (run === undefined || timeline.getEngineOfStep(step) !== engine) {
      engine = timeline.getEngineOfStep(step);
      run = openObservedRun(...timeline.getStateBeforeStep(step), timeline.spec.actions, (input) => inputs.push(input));
    }

    run.advance();
    if (inputs.length > 0) yield [step, inputs.splice(0)];
  }
}

/** Wraps the protocol from outside, so that ordinary runs pay nothing for being observable. */
function openObservedRun(
  engine: ClusterEngine,
  world: World,
  actions: ClusterSpec['actions'],
  onInput: (input: HandledInput) => void,
): ClusterRun {
  const { spec, plan } = engine;
  const { protocol, settings, explaining } = engine.open(world, false);

  const decisions: StepDecision[] = [];
  const recordingEngine = createEngine({ ...spec, onDecision: recordDecisionsInto(decisions) }, plan);
  const recordingProtocol = recordingEngine.open(world, false).protocol;

  // A snapshot that only a what-if orders adds its lines to the listing of the shared past too.
  const runSpec = { ...spec, actions };
  const behaviour = createServerBehaviour(spec);
  const contexts = new Map<HostSwitches | number, ServerContext>();
  const getContext = (id: number, switches: HostSwitches | null): ServerContext => {
    const context =
      contexts.get(switches ?? id) ??
      createServerContext(
        getServerRaftConfig(spec, id, false, switches),
        behaviour,
        spec.electionTimeout,
        spec.heartbeatUs,
      );
    contexts.set(switches ?? id, context);
    return context;
  };

  const step: typeof protocol.step = (before, input, explain, switches, sim) => {
    const outcome = protocol.step(before, input, explain, switches, sim);
    if (before.kind !== 'server') return outcome;

    const isForced = before.forced !== undefined || (input.type === 'Received' && input.answer !== undefined);
    if (isForced || spec.rules !== undefined) recordingProtocol.step(before, input, false, switches, sim);

    const task = createServerTask(runSpec, getContext(before.raft.id, switches), before, input, sim);
    onInput({ ...task, outcome: outcome as ServerOutcome, decisions: decisions.splice(0) });
    return outcome;
  };

  const run: ClusterRun = new Simulation({ ...protocol, step }, settings, plan, world);
  run.explaining = explaining;
  return run;
}
