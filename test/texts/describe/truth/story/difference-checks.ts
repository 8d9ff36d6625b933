import type { DifferenceFromRaft, DifferingValue } from '#story/story-step.ts';
import { type ServerStep, wins } from '../step.ts';
import { agrees, gains, holds, receives } from './evidence.ts';

interface Side extends ServerStep {
  readonly isRunning: (timer: number) => boolean;
}

type DifferenceOf<Kind> = Extract<DifferenceFromRaft, { kind: Kind }>;

const toText = (value: DifferingValue) =>
  String(typeof value === 'object' && value !== null ? Object.values(value)[0] : value);
const getMember = ({ after }: Side) => (after?.state.kind === 'server' ? after.state : undefined);

function readVariable(side: Side, { name, peer = 0 }: DifferenceOf<'variable'>): unknown {
  const { is } = side;
  if (name === 'len(clients)') return getMember(side)?.requests.length;
  if (name.startsWith('snapshot.')) return Reflect.get(is.snapshot ?? {}, name.slice('snapshot.'.length)) ?? 0;
  if (name.startsWith('log.')) return Reflect.get(is.log, name.slice('log.'.length));
  if (name === 'currentLeader') return is.leaderId;
  if (name === 'votes') return 'votesGranted' in is && [...is.votesGranted].sort((a, b) => a - b);

  const value: unknown = Reflect.get(is, name === 'awaited' ? 'awaiting' : name);
  return Array.isArray(value) ? value[peer] : value;
}

const listMessages = ({ sent }: Side, { to, message }: Pick<DifferenceOf<'field'>, 'to' | 'message'>) =>
  sent.filter((send) => send.to === to && send.message.type === message.type && !('copy' in send && send.copy !== 0));

function readFields(side: Side, difference: DifferenceOf<'field'>): unknown[] {
  const { name } = difference;
  return listMessages(side, difference).map(({ message }): unknown => {
    if (name === 'len(entries)' && 'entries' in message) return message.entries.count;
    if (name === 'index' && 'success' in message) return message.success ? message.matchIndex : message.prevLogIndex;
    if (name === 'index' && 'matchIndex' in message) return message.matchIndex;
    return Reflect.get(message, name === 'leader' ? 'leaderHint' : name.replace('Included', ''));
  });
}

function isSaved({ is, after }: Side, { what }: DifferenceOf<'unsaved'>) {
  const disk = after?.writes.at(-1)?.disk ?? after?.disk;
  if (what === 'term') return disk?.currentTerm === is.currentTerm;
  if (what === 'snapshot') return disk?.snapshot?.lastIndex === is.snapshot?.lastIndex;
  if (what === 'vote') return disk?.votedFor === is.votedFor;
  return (
    disk?.log.lastIndex === is.log.lastIndex &&
    holds(disk, { log: is.log, first: is.log.baseIndex + 1, last: is.log.lastIndex })
  );
}

const findTimerStart = ({ facts }: Side, timer: number) =>
  facts.filter((fact) => fact.type === 'TimerSet').findLast((fact) => fact.timer === timer);

/** Checks both halves of a difference: what the program did, and what Raft did from the same state. */
export function isTrueDifference(difference: DifferenceFromRaft, own: Side, raft: Side): boolean {
  const isOnlyOwn = (test: (side: Side) => boolean) => test(own) && !test(raft);
  const isOnlyRaft = (test: (side: Side) => boolean) => !test(own) && test(raft);
  const hasValues = (claim: Record<'own' | 'raft', DifferingValue>, read: (side: Side) => unknown[]) =>
    toText(claim.own) !== toText(claim.raft) &&
    read(own).map(String).includes(toText(claim.own)) &&
    read(raft).map(String).includes(toText(claim.raft));

  switch (difference.kind) {
    case 'variable':
      return hasValues(difference, (side) => [readVariable(side, difference)]);
    case 'role':
      return hasValues(difference, ({ is }) => [is.role]);
    case 'machine':
      return hasValues(difference, (side) => [getMember(side)?.machine.contents.get(difference.key) ?? null]);
    case 'field':
      return hasValues(difference, (side) => readFields(side, difference));
    case 'wins':
      return isOnlyOwn(wins);
    case 'answer':
      return receives(own, difference.to) && isOnlyOwn((side) => agrees(side) === difference.isYes);
    case 'keeps': {
      const { entries, replacement } = difference;
      const isReplaced = replacement === null ? raft.is.log.lastIndex < entries.first : gains(raft, replacement);
      return isReplaced && holds(own.was, entries) && isOnlyOwn(({ is }) => holds(is, entries));
    }
    case 'adds':
      return isOnlyOwn((side) => gains(side, difference.entries));
    case 'lacks':
      return isOnlyRaft(({ is }) => holds(is, difference.entries));
    case 'unsaved':
      return isOnlyRaft((side) => isSaved(side, difference));
    case 'message': {
      const { change, receivers, message } = difference;
      const isAffected = (to: number) => {
        const count = listMessages(own, { to, message }).length;
        const expected = listMessages(raft, { to, message }).length;
        const hasLeft = (side: Side) => listMessages(side, { to, message }).every((send) => 'ordinal' in send);
        return {
          missing: count === 0 && expected > 0,
          fewer: count > 0 && expected > count,
          extra: expected === 0 && count > 0,
          further: expected > 0 && count > expected,
          early: isOnlyOwn(hasLeft),
          held: isOnlyRaft(hasLeft),
        }[change];
      };
      const addressed = [...own.sent, ...raft.sent].map(({ to }) => to);
      return (
        receivers.length > 0 && [...receivers, ...addressed].every((to) => receivers.includes(to) === isAffected(to))
      );
    }
    case 'timer': {
      const runs = (side: Side) => side.isRunning(difference.timer);
      const starts = (side: Side) => runs(side) && findTimerStart(side, difference.timer) !== undefined;
      return {
        started: isOnlyOwn(starts),
        notStarted: isOnlyRaft(starts),
        stopped: isOnlyRaft(runs),
        notStopped: isOnlyOwn(runs),
      }[difference.change];
    }
    case 'timeout':
      return hasValues({ own: difference.ownUs, raft: difference.raftUs }, (side) => {
        const start = findTimerStart(side, difference.timer);
        return [start?.delayUs, (start?.dueAtUs ?? 0) - side.atUs];
      });
  }
}
