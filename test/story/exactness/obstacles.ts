import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterHost, ClusterSpec } from '#engine/cluster/types.ts';
import type { Server } from '#raft/server.ts';
import type { CommandHistory } from '#story/commands/history.ts';
import { type History, listEntries } from '../../texts/describe/truth/history.ts';
import type { Step } from '../../texts/describe/truth/step.ts';
import { findServer, isCut } from '../../texts/describe/truth/story/evidence.ts';

type StatedObstacle = CommandHistory['obstacles'][number];

const findHost = ({ hosts }: Step, id: number): ClusterHost | undefined => hosts.find(({ address }) => address === id);

function isStopped(step: Step, id: number): boolean {
  const host = findHost(step, id);
  return host?.up !== true || host.paused || host.diskSpeed === 'hangs';
}

function lacksMajority({ configuration: { voters, old } }: Server, missing: readonly number[]): boolean {
  const isShort = (half: readonly number[]): boolean =>
    2 * half.filter((id) => !missing.includes(id)).length <= half.length;
  return isShort(voters) || (old !== null && isShort(old));
}

/** Whether what an obstacle's sentences say holds in a step of a replay. */
function holdsAt(obstacle: StatedObstacle, { command }: CommandHistory, step: Step): boolean {
  const { server: id } = obstacle;
  const server = findServer(step, id);
  const lostMessages = step.facts.filter((fact) => fact.type === 'MessageLost');
  const isOwn = (message: object): boolean => 'request' in message && message.request === command.request;

  switch (obstacle.kind) {
    case 'noMajority':
      return (
        server?.role === 'leader' &&
        obstacle.cutOff.every((other) => isCut(step, id, other) || isCut(step, other, id)) &&
        obstacle.stopped.every((other) => isStopped(step, other)) &&
        lacksMajority(server, [...obstacle.cutOff, ...obstacle.stopped])
      );
    case 'frozen':
      return findHost(step, id)?.paused === true;
    case 'diskHangs':
      return server?.role === 'leader' && findHost(step, id)?.diskSpeed === 'hangs';
    case 'crashed':
      return step.was?.id === id && step.was.role === 'leader' && step.after?.up === false;
    case 'steppedDown':
      return step.was?.id === id && step.was.role === 'leader' && step.is?.role === 'follower';
    case 'noOwnEntry':
      return server?.role === 'leader' && server.log.lastTerm < server.currentTerm;
    case 'undelivered':
      return lostMessages.some(
        ({ envelope, reason }) =>
          envelope.to === id && isOwn(envelope.message) && (reason === 'down') === obstacle.isReceiverDown,
      );
    case 'replyLost':
      return lostMessages.some(
        ({ envelope }) => envelope.from === id && envelope.to === command.client && isOwn(envelope.message),
      );
    case 'turnedAway':
      return (
        step.is?.id === id &&
        step.sent.some(({ message }) => isOwn(message) && 'status' in message && message.status === obstacle.status)
      );
  }
}

/** A replay without further actions goes on for this many election timeouts. */
const WAITED_TIMEOUTS = 3;

/** Lets the run go on without further actions. Returns whether the server still commits or answers in its term. */
function succeedsAnyway(
  { server: id, kind }: StatedObstacle,
  { command }: CommandHistory,
  spec: ClusterSpec,
  from: Step,
): boolean {
  const actions = spec.actions.filter(({ place }) => 'afterStep' in place && place.afterStep < from.number);
  const run = openClusterRun({ ...spec, actions });
  while (run.step < from.number) run.advance();
  const term = findServer(from, id)?.currentTerm;
  const endUs = from.atUs + WAITED_TIMEOUTS * spec.electionTimeout.highUs;

  while (run.advance(endUs)) {
    const { after, sent } = run.record;
    if (after?.address !== id || after.state.kind !== 'server') continue;

    const server = after.state.raft;
    const hasOwnEntry = server.log.lastTerm === server.currentTerm;
    if (server.role !== 'leader' || server.currentTerm !== term || (kind === 'noOwnEntry' && hasOwnEntry)) return false;

    const isCommitted = listEntries(server).some(
      (entry) =>
        entry.index <= server.commitIndex &&
        entry.command.kind === 'client' &&
        entry.command.operation === command.operation,
    );
    const isAnswered = sent.some(
      ({ to, message }) =>
        to === command.client &&
        message.type === 'ClientResponse' &&
        message.request === command.request &&
        message.status === 'ok',
    );
    if (isCommitted || isAnswered) return true;
  }
  return false;
}

/** Returns how the obstacles that a history states after `lastStep` disagree with a replay. */
export function findFalseObstacles(history: CommandHistory, lastStep: number, replay: History): string[] {
  const steps = replay.steps.slice(history.command.sentStep - 1, lastStep);
  const now = steps.at(-1);
  if (now === undefined) return [];

  return history.obstacles.flatMap((obstacle) => {
    const moments = obstacle.isCurrent ? [now] : steps;
    if (!moments.some((step) => holdsAt(obstacle, history, step))) return `${obstacle.kind} does not hold`;
    return obstacle.isCurrent && succeedsAnyway(obstacle, history, replay.spec, now)
      ? `${obstacle.kind} stops nothing`
      : [];
  });
}
