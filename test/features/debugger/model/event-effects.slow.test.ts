import { expect, it } from 'vitest';
import { isDeepEqual } from '#base/deep-equal.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import type { ServerMember } from '#engine/cluster/types.ts';
import { listEventEffects } from '#features/debugger/model/event-effects.ts';
import type { FieldValue, ServerChanges } from '#features/debugger/model/server-changes.ts';
import { followersOf } from '#raft/server.ts';
import { nameViolations } from '#texts/describe/story/notes.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../english.ts';
import { sampleSeeds } from '../../../level.ts';
import { playRandomRun } from '../../../story/random-runs.ts';

/** The fields of Figure 2 and the role, read without the card's own table. */
function readFields({ raft, machine }: ServerMember): Map<string, unknown> {
  const { role, currentTerm, votedFor, commitIndex, lastApplied, leaderId } = raft;
  const fields = new Map<string, unknown>(
    Object.entries({ role, currentTerm, votedFor, commitIndex, lastApplied, leaderId }),
  );
  for (const [key, value] of machine.contents) fields.set(`stateMachine ${key}`, value);
  if (raft.role !== 'leader') return fields;

  for (const peer of followersOf(raft))
    fields.set(`nextIndex ${peer}`, raft.nextIndex[peer]).set(`matchIndex ${peer}`, raft.matchIndex[peer]);
  return fields;
}

const FIELD_NAME = /^(role|currentTerm|votedFor|commitIndex|lastApplied|leaderId|nextIndex|matchIndex|stateMachine)$/;

function toPlain(value: FieldValue | undefined): unknown {
  if (typeof value !== 'object') return value;
  if ('role' in value) return value.role;
  return 'servers' in value ? (value.servers[0] ?? null) : value;
}

function listExpected(was: ServerMember, is: ServerMember): string[] {
  const before = readFields(was);
  const after = readFields(is);
  // A leader's arrays end with its role.
  const endsWithRole = (id: string): boolean => /^(next|match)Index/.test(id) && is.raft.role !== 'leader';
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((id) => before.get(id) !== after.get(id) && !endsWithRole(id))
    .map((id) => `${id}: ${String(before.get(id))} → ${String(after.get(id))}`)
    .sort();
}

function listOnCard({ fields }: ServerChanges): string[] {
  return fields
    .filter(({ name, before, after }) => FIELD_NAME.test(name) && !isDeepEqual(before, after))
    .flatMap(({ name, peers, key, before, after }) => {
      const ids = peers.length > 0 ? peers.map((peer) => `${name} ${peer}`) : [[name, key].join(' ').trim()];
      return ids.map((id) => `${id}: ${String(toPlain(before))} → ${String(toPlain(after))}`);
    })
    .sort();
}

/** Taking the card's removed entries from the old log and adding its new ones must give the new log. */
function findLogFault(
  { log: { removed, added } }: ServerChanges,
  { raft: was }: ServerMember,
  { raft: is }: ServerMember,
) {
  for (let index = is.log.baseIndex + 1; index <= Math.max(was.log.lastIndex, is.log.lastIndex); index++) {
    const isKept = removed === null || index < removed.first;
    const isAdded = added !== null && index >= added.first;
    const kept = isKept ? was.log.entryAt(index) : undefined;
    const told = isAdded ? added.log.entryAt(index) : kept;
    if (told !== is.log.entryAt(index) && !isDeepEqual(told, is.log.entryAt(index)))
      return `entry ${index} is not told`;
    if (isAdded && index === added.first && isDeepEqual(told, was.log.entryAt(index)))
      return `entry ${index} is not new`;
  }
  return null;
}

function findFault(timeline: Timeline, step: number): string | null {
  const before = listServerHosts(timeline.worldAt(step - 1));
  const { changes } = listEventEffects(timeline, step, true);

  for (const { address, state: is } of listServerHosts(timeline.worldAt(step))) {
    const was = before.find((host) => host.address === address)?.state;
    if (was === undefined) continue;

    const expected = was === is ? [] : listExpected(was, is);
    const haveSameEnd =
      was.raft.log.lastIndex === is.raft.log.lastIndex && was.raft.log.lastTerm === is.raft.log.lastTerm;
    if (changes === null || address !== timeline.index.server(step)) {
      if (expected.length > 0 || !haveSameEnd) return `S${address} changes without a word`;
      continue;
    }

    const onCard = listOnCard(changes);
    if (!isDeepEqual(onCard, expected)) return `the card has [${onCard.join()}], not [${expected.join()}]`;
    const unchanged = changes.fields.find((each) => each.underRaft === null && isDeepEqual(each.before, each.after));
    if (unchanged !== undefined) return `${unchanged.name} has not changed`;
    const fault = findLogFault(changes, was, is);
    if (fault !== null) return fault;
  }

  const violations = timeline.violations.filter((violation) => violation.step === step);
  const unnamed = violations.find(
    ({ invariant }) => !nameViolations(violations, en).includes(en.invariants[invariant].title),
  );
  return unnamed === undefined ? null : `${unnamed.invariant} is not named`;
}

it.each(sampleSeeds([4, 7, 65], 200))('shows each change of run %i once, and no other', (seed) => {
  const timeline = playRandomRun(seed);
  const faults: string[] = [];
  for (let step = 1; step <= timeline.steps; step++) {
    const fault = findFault(timeline, step);
    if (fault !== null) faults.push(`event ${step}: ${fault}`);
  }
  expect(timeline.steps).toBeGreaterThan(0);
  expect(faults.slice(0, 3)).toEqual([]);
});
