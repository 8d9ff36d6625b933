import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterAction, ClusterEnvelope } from '#engine/cluster/types.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import type { ServerId } from '#raft/configuration.ts';
import { FLAG_NAMES } from '#raft/switches.ts';
import type { CheckedRun } from '../checked-run.ts';
import type { ServerStep } from '../server-step.ts';
import { Agenda } from './agenda.ts';
import type { Focus } from './focus.ts';
import { MessageCollector, replayLateMessages } from './late-messages.ts';
import { isBetweenDistinctHosts } from './links.ts';
import type { Move, MoveContext } from './move.ts';
import { type MoveName, sampleMoves, type WeightedMoves } from './moves.ts';
import { findTrigger, type Trigger } from './triggers.ts';
import { Workload } from './workload.ts';

/** Keeps a run cheap, and its actions within the limit of a scenario file. */
const MAX_STEPS = 12_000;
/** A strike causes further triggers, so without a limit a run might never calm down. */
const MAX_STRIKES_PER_TRIGGER = 12;

/** A run's fixed reaction to one kind of trigger. Repeating it tries the same combination with many timings. */
interface Tactic {
  readonly moves: readonly { readonly move: Move; readonly maxDelayUs: number; readonly aimsAtTrigger: boolean }[];
  strikesLeft: number;
}

/** Drives the faulty phase of a run. */
export class Adversary {
  private readonly checked: CheckedRun;
  private readonly context: MoveContext;
  private readonly moves: WeightedMoves;
  private readonly tacticPercent: number;
  private readonly probesReads: boolean;
  private readonly tactics = new Map<string, Tactic>();
  /** For each fault that is in force, the function that ends it. */
  private readonly openFaults = new Set<() => void>();
  private readonly agenda = new Agenda();
  private readonly workload: Workload;
  private readonly collector: MessageCollector;
  /** The run's own time moves only with its steps, and so can lag behind the agenda. */
  private agendaUs = 0;
  private isActive = true;

  constructor(checked: CheckedRun, focus: Focus, omitted: readonly MoveName[], random: RandomStream) {
    const { run, spec } = checked;
    const changingFlags = focus.flags ?? Array.from({ length: random.between(1, 4) }, () => random.pick(FLAG_NAMES));
    this.checked = checked;
    this.context = { run, spec, random, timeoutUs: spec.electionTimeout.lowUs, changingFlags };

    this.moves = sampleMoves(spec.seed, focus.moves, omitted, random);
    this.tacticPercent = random.pick([0, 15, 40]);
    this.probesReads = random.chance(65);

    this.workload = new Workload(this.context, focus.isBusy === true);
    this.collector = new MessageCollector(this.context);
  }

  injectFaults(): void {
    const { checked, agenda, context } = this;
    const { run, random, timeoutUs } = context;
    const endUs = timeoutUs * random.between(20, 70);

    checked.watch({ onStep: () => this.observeStep(), onServerStep: (step) => this.observeServer(step) });
    this.planRoutines();

    while (this.nowUs < endUs && run.step < MAX_STEPS) {
      // A task goes before the events of its own instant, so that it can come between two of them.
      if (agenda.nextAtUs > run.nowUs && checked.advance(agenda.nextAtUs - 1)) continue;
      this.agendaUs = agenda.nextAtUs;
      agenda.performNext();
    }
    this.isActive = false;
  }

  private get nowUs(): number {
    return Math.max(this.agendaUs, this.context.run.nowUs);
  }

  private planRoutines(): void {
    const { context, workload } = this;
    const { random, timeoutUs } = context;
    const maxMoveGapUs = timeoutUs * random.pick([1, 4, 8]);
    const maxReplayGapUs = timeoutUs * random.pick([1, 4, 16]);

    this.repeat(
      () => random.between(1, maxMoveGapUs),
      () => this.makeRandomMoves(),
    );
    this.repeat(
      () => random.between(1, maxReplayGapUs),
      () => this.act(replayLateMessages(context, () => true)),
    );
    this.repeat(
      () => workload.sampleGapUs(this.nowUs),
      () => this.act(workload.sampleCommand()),
    );
  }

  private repeat(sampleGapUs: () => number, perform: () => void): void {
    this.plan(sampleGapUs(), () => {
      perform();
      this.repeat(sampleGapUs, perform);
    });
  }

  /** Observers only plan, because an action inside one would overwrite the step that the others have yet to see. */
  private plan(delayUs: number, perform: () => void): void {
    this.agenda.add(this.nowUs + delayUs, perform);
  }

  private observeStep(): void {
    if (!this.isActive) return;
    const { sent, envelope } = this.context.run.record;

    for (const outgoing of sent) {
      const actions = this.collector.collect(outgoing);
      if (actions.length > 0) this.plan(0, () => this.act(actions));
    }
    if (this.probesReads && isAcknowledgedWrite(envelope)) this.plan(0, () => this.act(this.workload.readProbes()));
  }

  private observeServer(step: ServerStep): void {
    if (!this.isActive) return;

    const isElected = step.is.role === 'leader' && step.was.role !== 'leader';
    if (this.probesReads && isElected) this.plan(0, () => this.act(this.workload.writeProbe(step.id)));

    const trigger = findTrigger(step);
    if (trigger !== null) this.strike(trigger);
  }

  private strike({ kind, server }: Trigger): void {
    const { random } = this.context;
    const tactic = this.tactics.get(kind) ?? this.sampleTactic();
    this.tactics.set(kind, tactic);
    if (tactic.strikesLeft === 0 || random.chance(40)) return;

    tactic.strikesLeft--;
    for (const { move, maxDelayUs, aimsAtTrigger } of tactic.moves) {
      this.plan(random.between(0, maxDelayUs), () => this.makeMove(move, aimsAtTrigger ? server : this.pickTarget()));
    }
  }

  private sampleTactic(): Tactic {
    const { random, timeoutUs } = this.context;
    if (!random.chance(this.tacticPercent)) return { moves: [], strikesLeft: 0 };

    const moves = Array.from({ length: random.between(1, 3) }, () => ({
      move: random.weighted(this.moves),
      maxDelayUs: random.pick([0, 0, timeoutUs / 20, timeoutUs / 2]),
      aimsAtTrigger: random.chance(70),
    }));
    return { moves, strikesLeft: MAX_STRIKES_PER_TRIGGER };
  }

  /** Several faults at one server and instant defeat mechanisms that tolerate each of them alone. */
  private makeRandomMoves(): void {
    const { random } = this.context;
    const server = this.pickTarget();
    const count = random.pick([1, 1, 2, 3]);
    for (let made = 0; made < count; made++) this.makeMove(random.weighted(this.moves), server);
  }

  private pickTarget(): ServerId {
    const { run, random } = this.context;
    const leader = random.chance(30) ? findCurrentLeader(run)?.raft.id : undefined;
    return leader ?? random.between(1, run.serverCount);
  }

  private makeMove({ sample, undo }: Move, server: ServerId): void {
    const { context, openFaults } = this;
    const { random, timeoutUs } = context;
    this.act(sample(context, server));

    // Some effects of a move last only until the next step, so an earlier fault sometimes ends in the same instant.
    if (openFaults.size > 0 && random.chance(25)) random.pick([...openFaults])();
    if (undo === undefined) return;

    const endFault = (): void => {
      if (openFaults.delete(endFault)) this.act(undo(context, server));
    };
    openFaults.add(endFault);

    const maxDurationUs = random.pick([timeoutUs / 10, timeoutUs, 3 * timeoutUs, 8 * timeoutUs]);
    this.plan(random.between(0, maxDurationUs), endFault);
  }

  private act(actions: readonly ClusterAction[]): void {
    for (const action of actions.filter(isBetweenDistinctHosts)) this.checked.act(action);
  }
}

function isAcknowledgedWrite(envelope: ClusterEnvelope | null): boolean {
  const message = envelope?.message;
  return message?.type === 'ClientResponse' && message.status === 'ok' && message.read === undefined;
}
