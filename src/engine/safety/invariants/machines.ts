import { canonicalJson, type Json } from '#base/canonical.ts';
import type { Snapshot } from '#raft/extensions/state.ts';
import {
  EMPTY_STATE_MACHINE,
  listSortedKeyValues,
  machineFromSnapshotData,
  type StateMachine,
} from '../../cluster/machine.ts';
import { sessionStatesEqual } from '../../cluster/sessions.ts';
import type { ServerChange } from '../change.ts';
import { entriesEqual } from '../facts/entries.ts';
import type { MonitorFacts } from '../facts/facts.ts';
import type { InvariantTable, ViolationReporter } from '../invariant.ts';

/** Invariants about what the state machines have applied. */
export const STATE_MACHINE_INVARIANTS = {
  stateMachineSafety: {
    title: 'State Machine Safety',
    statement: 'Two servers never apply different entries at the same index.',
    /** Compares each applied entry, also after a restart, with the entry first applied at its index. */
    check(change, facts, report) {
      checkSnapshot(change, facts, report);
      checkApplied(change, facts, report);
    },
  },

  exactlyOnce: {
    title: 'Exactly Once',
    statement: 'A command runs once, however often its client sends it.',
    /**
     * Checked when entries are applied. With sessions, the state machine must equal the one that results from running
     * each command once and expiring the same sessions. If the leader scans its log for duplicates instead, no command
     * may be applied at two indexes. Whether clients can notice is checked by `linearizability`.
     */
    check(change, facts, report) {
      if (facts.sessions === 'off' || change.is.lastApplied <= change.was.lastApplied) return;
      if (facts.sessions === 'scanLog') checkDuplicates(change, facts, report);
      else checkMachine(change, facts, report);
    },
  },
} as const satisfies InvariantTable;

function checkApplied(
  { was, is, step: record }: ServerChange,
  { applied, appliedBelowSnapshot, appliedInConflict }: MonitorFacts,
  report: ViolationReporter,
): void {
  const step = record?.step ?? 0;
  let differedBefore = false;
  for (let index = was.lastApplied + 1; index <= is.lastApplied; index++) {
    const entry = is.log.entryAt(index);
    if (entry === undefined) continue;

    if (index > applied.count) {
      while (applied.count < index - 1) applied.add(null);
      applied.add({ entry, server: is.id, step });
      continue;
    }
    const known = applied.at(index - 1) ?? appliedBelowSnapshot.at(index);
    if (known === undefined) {
      appliedBelowSnapshot.set(index, { entry, server: is.id, step });
      continue;
    }

    const differs = !entriesEqual(known.entry, entry);
    if (differs) appliedInConflict.add({ index, entry, server: is.id, step });
    // Entries after a difference differ because of it, so only the first one is reported.
    if (differs && !differedBefore) {
      const values = { appliedTerm: entry.term, earlierTerm: known.entry.term };
      report({ servers: [is.id, known.server], values, index, term: entry.term }, `${is.id}:${index}`);
    }
    differedBefore = differs;
  }
}

/** All snapshots that end at the same index have the same contents. */
function checkSnapshot({ was, is }: ServerChange, { snapshots }: MonitorFacts, report: ViolationReporter): void {
  const { snapshot, id } = is;
  if (snapshot === null || snapshot === was.snapshot) return;
  const { lastIndex: index, lastTerm: term, data } = snapshot;
  const known = snapshots.at(index);
  if (known === undefined) {
    snapshots.set(index, { snapshot, server: id });
    return;
  }
  if (known.snapshot.data === data) return;
  const values = { contents: serializeContents(snapshot), knownContents: serializeContents(known.snapshot) };
  if (values.contents === values.knownContents) return;
  report({ servers: [id, known.server], clause: 'snapshotsDiffer', values, index, term }, `snapshot:${index}:${id}`);
}

function serializeContents({ data }: Snapshot): string {
  const items: Json = listSortedKeyValues(machineFromSnapshotData(data));
  return canonicalJson(items);
}

function checkDuplicates({ was, is }: ServerChange, { copies }: MonitorFacts, report: ViolationReporter): void {
  for (let index = was.lastApplied + 1; index <= is.lastApplied; index++) {
    const command = is.log.entryAt(index)?.command;
    if (command?.kind !== 'client' || command.tag === undefined) continue;
    const { client, request } = command.tag;
    const name = `${client}#${request}`;
    const first = copies.at(name);
    if (first === undefined) copies.set(name, index);
    else if (first !== index) {
      const values = { client, request, firstAppliedAt: first };
      report({ servers: [is.id], values, index }, `${name}:${index}`);
    }
  }
}

function checkMachine(
  { before, after, was, is, ran }: ServerChange,
  facts: MonitorFacts,
  report: ViolationReporter,
): void {
  if (after.state.kind !== 'server') return;
  const { machines, applied } = facts;
  const { machine } = after.state;
  for (let index = machines.count + 1; index <= is.lastApplied; index++) {
    const entry = applied.at(index - 1)?.entry;
    if (entry === undefined) machines.skip();
    else machines.apply(entry.command);
  }

  const expected = machines.at(is.lastApplied);
  if (expected === null) machines.setKnown(is.lastApplied, machine);

  // A difference from before this step has already been reported.
  const wasExpected = ran && before.state.kind === 'server' ? machines.at(was.lastApplied) : null;
  const baseline =
    wasExpected === null || before.state.kind !== 'server' ? null : ([before.state.machine, wasExpected] as const);
  if (expected === null || machinesEqual(machine, expected, baseline)) return;

  const values = {
    sessions: [...machine.sessions.keys()].join(' '),
    sessionsByLog: [...expected.sessions.keys()].join(' '),
    contents: formatContents(machine),
    contentsByLog: formatContents(expected),
  };
  report({ servers: [is.id], values, index: is.lastApplied }, `${is.id}:${after.life}`);
}

function machinesEqual(
  a: StateMachine,
  b: StateMachine,
  baseline: readonly [StateMachine, StateMachine] | null,
): boolean {
  if (a.contents !== b.contents) {
    if (a.contents.size !== b.contents.size) return false;
    for (const [key, value] of a.contents) if (b.contents.get(key) !== value) return false;
  }
  return sessionStatesEqual(a, b, baseline);
}

function formatContents({ contents }: StateMachine = EMPTY_STATE_MACHINE): string {
  return [...contents].map(([key, value]) => `${key}=${value}`).join(' ');
}
