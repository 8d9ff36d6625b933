import {
  EMPTY_STATE_MACHINE,
  machineFromSnapshotData,
  type StateMachine,
  StateMachineDraft,
} from '#engine/cluster/machine.ts';
import type { CommandResult } from '#engine/cluster/sessions.ts';
import type { Snapshot } from '#raft/extensions/state.ts';
import type { Check, Report } from '../check.ts';
import type { RunHistory } from '../history.ts';
import type { ServerStep } from '../server-step.ts';

/** Figure 2: every server applies its committed entries, once and in order (§5.3). */
export const STATE_MACHINE_CHECKS: readonly Check[] = [
  { reads: ['log', 'lastApplied'], run: checkStateMachine },
  { reads: ['commitIndex', 'lastApplied'], run: checkLastApplied },
];

/** The state machine holds the result of the entries up to `lastApplied`. */
function checkStateMachine(step: ServerStep, _: RunHistory, report: Report): void {
  const { spec, before, after, was, is, isRestart } = step;
  const { machine } = after.state;
  const index = is.lastApplied;
  if (!isRestart && index < was.lastApplied) return report.forbid('lastAppliedFalls', { index });

  // With sessions, a result also depends on clocks and limits. The invariant `exactlyOnce` checks those.
  const isUnchanged = !isRestart && index === was.lastApplied && machine === before.state.machine;
  if (isUnchanged || spec.raft.sessions !== 'off') return;

  const expected = replayAppliedEntries(step);
  if (expected !== null && haveSameContents(machine, expected.machine)) return;
  report.forbid(isRestart && machine.contents.size === 0 ? 'startsEmpty' : 'stateDiffers', { index });
}

/** `lastApplied` follows `commitIndex`, and never passes it. */
function checkLastApplied({ was, is }: ServerStep, history: RunHistory, report: Report): void {
  const { committed, applied } = history.of(is);
  // Loading an old snapshot takes the state machine back too.
  if (was.lastApplied < applied && is.lastApplied > was.lastApplied && is.snapshot === null)
    report.forbid('appliesAgain', { index: was.lastApplied + 1 });
  if (is.lastApplied > Math.max(was.lastApplied, committed))
    report.forbid('appliesUncommitted', { index: is.lastApplied });

  report.settle('neverApplies', undefined, ({ index = 0 }) => is.lastApplied >= index);
  if (is.lastApplied < is.commitIndex) report.owe('neverApplies', { index: is.lastApplied + 1 });
}

interface Replay {
  readonly machine: StateMachine;
  /** By index. */
  readonly results: ReadonlyMap<number, CommandResult>;
}

/** Applies the entries over which the step has moved `lastApplied`. Returns null if the server does not have them. */
export function replayAppliedEntries(step: ServerStep): Replay | null {
  const { was, is } = step;
  const start = findReplayStart(step);
  const draft = new StateMachineDraft(start.machine);
  const results = new Map<number, CommandResult>();

  for (let index = start.index + 1; index <= is.lastApplied; index++) {
    const entry = is.log.entryAt(index) ?? was.log.entryAt(index);
    if (entry === undefined) return null;
    results.set(index, draft.apply(index, entry.command));
  }
  return { machine: draft.finish(), results };
}

/** Returns a snapshot that `lastApplied` has passed in this step, or else the state machine before the step. */
function findReplayStart({ before, was, is, isRestart, received }: ServerStep): {
  index: number;
  machine: StateMachine;
} {
  const index = isRestart ? 0 : was.lastApplied;
  const snapshots: (Pick<Snapshot, 'lastIndex' | 'data'> | null)[] = [is.snapshot, was.snapshot];
  if (received?.type === 'InstallSnapshotRequest')
    snapshots.unshift({ lastIndex: received.lastIndex, data: received.data.data });

  for (const snapshot of snapshots) {
    if (snapshot !== null && snapshot.lastIndex > index && snapshot.lastIndex <= is.lastApplied)
      return { index: snapshot.lastIndex, machine: machineFromSnapshotData(snapshot.data) };
  }
  return { index, machine: isRestart ? EMPTY_STATE_MACHINE : before.state.machine };
}

export function haveSameContents({ contents }: StateMachine, { contents: others }: StateMachine): boolean {
  if (contents === others) return true;
  return contents.size === others.size && [...contents].every(([key, value]) => others.get(key) === value);
}

export function haveSameSnapshotData(one: Pick<Snapshot, 'data'>, other: Pick<Snapshot, 'data'>): boolean {
  return haveSameContents(machineFromSnapshotData(one.data), machineFromSnapshotData(other.data));
}
