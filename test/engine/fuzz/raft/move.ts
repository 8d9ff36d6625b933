import type { ClusterAction, ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { FlagName } from '#raft/switches.ts';

export interface MoveContext {
  readonly run: ClusterRun;
  readonly spec: ClusterSpec;
  readonly random: RandomStream;
  /** The shortest election timeout, which is the unit of all delays. */
  readonly timeoutUs: number;
  /** The flags that this run mostly changes. With few of them, each changes often. */
  readonly changingFlags: readonly FlagName[];
}

/** Returns actions that are aimed at a server, or none if they do not apply now. */
export type ActionSampler = (context: MoveContext, server: ServerId) => readonly ClusterAction[];

/** One thing that the adversary can do. */
export interface Move {
  /** The share of the runs that use this move. */
  readonly percent: number;
  readonly sample: ActionSampler;
  /** Ends the fault some time later. Without it, most runs would spend their time without a majority. */
  readonly undo?: ActionSampler;
}

export function listServerIds(run: ClusterRun): ServerId[] {
  return Array.from({ length: run.serverCount }, (_, index) => index + 1);
}

/** Returns a list with one random item, or an empty list if there is none. */
export function pickAtMostOne<Item>(items: readonly Item[], random: RandomStream): Item[] {
  return items.length === 0 ? [] : [random.pick(items)];
}
