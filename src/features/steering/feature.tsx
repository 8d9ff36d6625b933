import { lazyModule } from '#base/lazy-module.ts';
import { getRaftState, listServerHosts } from '#engine/cluster/hosts.ts';
import { highestTerm } from '#engine/cluster/leader.ts';
import type { ClusterHost } from '#engine/cluster/types.ts';
import {
  type CommandContext,
  createCommand,
  getHostUnavailableReason,
  replayBlockedReason,
  type UiCommand,
  withOptions,
} from '#page/store/command.ts';
import { getRunRules } from '#page/store/current-run.ts';
import type { Feature } from '#page/store/feature.ts';
import { appStore } from '#page/store/store.ts';
import type { SteeringGoal } from '#timeline/steering-goal.ts';
import { getSteeringLabels } from './texts/labels.ts';

const steering = lazyModule(() => import('./steer.ts'));

/** Commands in a server's menu that play a whole election or replication, with the scripts' driver. */
export const steeringFeature: Feature = {
  commands: (target, context) => {
    // A script has lines for the same, and a task would be solved with one click.
    const { action } = getRunRules(context.store);
    if (target.kind !== 'server' || action === 'line' || action === 'move') return [];

    const host = context.world.hosts.find(({ address }) => address === target.id);
    return host === undefined ? [] : withOptions({ contextMenu: 'compact' }, listSteeringCommands(host, context));
  },
};

function listSteeringCommands(host: ClusterHost, context: CommandContext): UiCommand[] {
  const { world, store, name } = context;
  const raft = getRaftState(host);
  if (raft === null) return [];

  const labels = getSteeringLabels(store.language);
  const server = host.address;
  const create = (id: string, label: string, goal: SteeringGoal, receiver = host): UiCommand => {
    const reasonIfNot =
      replayBlockedReason(context) ??
      getHostUnavailableReason(host, context) ??
      getHostUnavailableReason(receiver, context);
    return createCommand(id, label, () => steer(goal), { reasonIfNot });
  };

  const elect = create('makeLeader', labels.makeLeader, { kind: 'elect', server });
  if (raft.role !== 'leader') return [elect];

  const copy = { kind: 'replicate', server } as const;
  const copyToOthers = listServerHosts(world)
    .filter((other) => other !== host)
    .map((other) =>
      create(`copyLog.${other.address}`, labels.copyTo(name(other.address)), { ...copy, to: other.address }, other),
    );
  const copyToAll = copyToOthers.length > 1 ? [create('copyLog', labels.copyToAll, copy)] : [];
  const copies = withOptions({ group: 'copyLog' }, [...copyToOthers, ...copyToAll]);

  // A leader that has missed a newer term can win another.
  return raft.currentTerm < highestTerm(world) ? [...copies, elect] : copies;
}

function steer(goal: SteeringGoal): void {
  // The command belongs to this moment, however long the driver takes to load.
  appStore.getState().pause();
  void steering.load().then(({ steerRun }) => steerRun(goal));
}
