import type { Job } from '#base/job.ts';
import type { TaggedUnion } from '#base/variants.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction, ClusterRun, ClusterSpec, World } from '#engine/cluster/types.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import type { ServerId } from '#raft/configuration.ts';
import { isDriverDevice, isWithinScript } from '#timeline/source-map.ts';
import { MAX_TRIAL_STEPS, TRIAL_STEPS_PER_SLICE } from './future.ts';
import { OutageTracker, type PastOutage } from './past-outage.ts';
import { DEFAULT_UNIT_US } from './service.ts';
import type { TrialStartState } from './trial-start.ts';

/** What an answer needs to know about the time before its moment. */
export interface RunHistory {
  /** Earlier states at growing distances, the latest first. They reach back to the start, or to a script's end. */
  readonly checkpoints: readonly Checkpoint[];
  readonly actions: readonly { readonly step: number; readonly atUs: number; readonly action: ClusterAction }[];
  readonly lastLeadership: EndedLeadership | null;
  readonly pastOutage: PastOutage | null;
  /** When each server's latest AppendEntries request arrived. */
  readonly lastHeartbeatUs: ReadonlyMap<ServerId, number>;
}

/** The state after all steps up to `atUs`, which is negative for the state before the first step. */
export interface Checkpoint {
  readonly atUs: number;
  readonly world: World;
}

export type EndedLeadership = Ending & {
  readonly server: ServerId;
  readonly term: number;
  readonly step: number;
  readonly atUs: number;
};

type Ending = TaggedUnion<
  'by',
  {
    crash: object;
    action: { readonly action: ClusterAction };
    newerTerm: { readonly from: ServerId; readonly newTerm: number };
    itself: object;
  }
>;

const CHECKPOINT_GROWTH = 1.5;

/** Replays the run up to its moment. Null if that takes more steps than a trial may. */
export function* replayHistory({ spec, world }: TrialStartState): Job<RunHistory | null> {
  if (world.step > MAX_TRIAL_STEPS) return null;

  const timesUs = [-1];
  for (let agoUs = DEFAULT_UNIT_US; agoUs < world.nowUs; agoUs = Math.round(agoUs * CHECKPOINT_GROWTH))
    timesUs.splice(1, 0, world.nowUs - agoUs);

  const run = openClusterRun(spec);
  const checkpoints: Checkpoint[] = [];
  const actions: RunHistory['actions'][number][] = [];
  const outages = new OutageTracker(spec, run.world());
  const lastHeartbeatUs = new Map<ServerId, number>();
  let lastLeadership: EndedLeadership | null = null;
  for (const atUs of [...timesUs, world.nowUs]) {
    while (atUs >= 0 && run.step < world.step && run.advance(atUs)) {
      const { step, action, kind, envelope } = run.record;
      if (action !== null) actions.push({ step, atUs: run.nowUs, action });
      lastLeadership = findEndedLeadership(spec, run.record) ?? lastLeadership;
      outages.observe(run);
      if (kind === StepKind.delivery && envelope?.message.type === 'AppendEntriesRequest')
        lastHeartbeatUs.set(envelope.from, run.nowUs);
      if (step % TRIAL_STEPS_PER_SLICE === 0) yield;
    }
    // A script's pauses are no outages, so no experiment starts within one.
    if (atUs < world.nowUs && !isWithinScript(spec, run.step + 1)) checkpoints.unshift({ atUs, world: run.world() });
  }

  return { checkpoints, actions, lastLeadership, pastOutage: outages.latest, lastHeartbeatUs };
}

function findEndedLeadership(spec: ClusterSpec, record: ClusterRun['record']): EndedLeadership | null {
  const { before, after, action, envelope, step, atUs } = record;
  if (before?.state.kind !== 'server' || after?.state.kind !== 'server') return null;
  const { id: server, role, currentTerm: term } = before.state.raft;
  const { role: newRole, currentTerm: newTerm } = after.state.raft;
  if (!before.up || role !== 'leader' || (after.up && newRole === 'leader')) return null;
  const ended = { server, term, step, atUs };
  if (action?.do === 'crash') return { ...ended, by: 'crash' };
  if (envelope !== null && newTerm > term) return { ...ended, by: 'newerTerm', from: envelope.from, newTerm };
  return action === null || isDriverDevice(spec, step, action)
    ? { ...ended, by: 'itself' }
    : { ...ended, by: 'action', action };
}
