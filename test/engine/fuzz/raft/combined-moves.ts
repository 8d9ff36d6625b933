import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { type ClusterAction, ELECTION_TIMER } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import { healAll } from './action-moves.ts';
import { replayLateMessages } from './late-messages.ts';
import { listServerIds, type Move, type MoveContext } from './move.ts';

/** Sequences of actions that matter to Raft, and that single random actions would rarely form. */
export const COMBINED_MOVES = {
  reboot: {
    percent: 25,
    sample: (_, server) => [
      { do: 'crash', server },
      { do: 'restart', server },
    ],
  },
  isolate: { percent: 35, sample: isolate, undo: healAll },
  cutFromLeader: { percent: 20, sample: cutFromLeader, undo: healAll },
  timeOutOthers: { percent: 5, sample: timeOutOthers },
  replayTo: { percent: 50, sample: (context, server) => replayLateMessages(context, ({ to }) => to === server) },
  replayFrom: { percent: 50, sample: (context, server) => replayLateMessages(context, ({ from }) => from === server) },
} satisfies Record<string, Move>;

function isolate({ run }: MoveContext, server: ServerId): ClusterAction[] {
  const others = listServerIds(run).filter((id) => id !== server);
  return others.length === 0 ? [] : [{ do: 'partition', groups: [[server], others] }];
}

function timeOutOthers({ run }: MoveContext, excepted: ServerId): ClusterAction[] {
  const others = listServerIds(run).filter((id) => id !== excepted);
  return others.map((server) => ({ do: 'fireTimer', server, timer: ELECTION_TIMER }));
}

function cutFromLeader({ run }: MoveContext, server: ServerId): ClusterAction[] {
  const leader = findCurrentLeader(run)?.raft.id ?? server;
  if (leader === server) return [];

  return [
    { do: 'cut', from: leader, to: server },
    { do: 'cut', from: server, to: leader },
  ];
}
