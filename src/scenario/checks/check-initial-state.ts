import { majorityOf } from '#raft/configuration.ts';

import type { JsonPath, ProblemCollector } from '../problem.ts';
import {
  type EntryJson,
  getSnapshotLastIndex,
  type MessageJson,
  type Scenario,
  type ServerStateJson,
} from '../types.ts';

function entryTerm(entry: EntryJson): number {
  return typeof entry === 'number' ? entry : entry.term;
}

/** Checks that each server's initial state is one that Raft, or one of its broken variants, can reach. */
export function checkInitialServers(scenario: Scenario, voters: readonly string[], problems: ProblemCollector): void {
  if (typeof scenario.servers === 'number') return;
  scenario.servers.forEach(({ id, state }, index) => {
    const path = ['servers', index];
    if (id !== `S${index + 1}`) {
      problems.add(
        [...path, 'id'],
        `expected "S${index + 1}", found "${id}": servers are named S1, S2 ... in order; use "label" for another name`,
      );
      return;
    }
    if (state !== undefined) checkState(id, state, [...path, 'state'], voters, problems);
  });
}

function checkState(
  id: string,
  state: ServerStateJson,
  path: JsonPath,
  voters: readonly string[],
  problems: ProblemCollector,
): void {
  const log = state.log ?? [];
  const currentTerm = state.currentTerm ?? 0;
  const { lastIndex = 0, lastTerm = 0 } = state.snapshot ?? {};
  if (lastTerm > currentTerm) {
    problems.add(
      [...path, 'snapshot', 'lastTerm'],
      `a snapshot of term ${lastTerm} cannot exist in term ${currentTerm}`,
    );
  }
  checkTerms(log, currentTerm, [...path, 'log'], problems, lastTerm);

  const commitIndex = state.commitIndex ?? lastIndex;
  if (commitIndex > lastIndex + log.length) {
    problems.add([...path, 'commitIndex'], `the log ends at index ${lastIndex + log.length}`);
  } else if (commitIndex < lastIndex) {
    problems.add([...path, 'commitIndex'], `everything in the snapshot is committed: expected ${lastIndex} or more`);
  }

  if (state.down === true) {
    for (const member of ['role', 'commitIndex', 'leaderId', 'votes', 'nextIndex', 'matchIndex'] as const) {
      if (state[member] !== undefined) problems.add([...path, member], 'a crashed server has lost its memory');
    }
    return;
  }
  checkRole(id, state, path, voters, problems);
}

function lastLogIndex(state: ServerStateJson): number {
  return getSnapshotLastIndex(state) + (state.log?.length ?? 0);
}

function checkTerms(
  log: readonly EntryJson[],
  limit: number,
  path: JsonPath,
  problems: ProblemCollector,
  before = 0,
): void {
  let previous = before;
  for (const [index, entry] of log.entries()) {
    const term = entryTerm(entry);
    if (term < previous) {
      problems.add([...path, index], `the terms in a log never decrease: ${term} after ${previous}`);
      return;
    }
    if (term > limit) {
      problems.add([...path, index], `an entry of term ${term} cannot exist in term ${limit}`);
      return;
    }
    previous = term;
  }
}

function checkRole(
  id: string,
  state: ServerStateJson,
  path: JsonPath,
  voters: readonly string[],
  problems: ProblemCollector,
): void {
  const role = state.role ?? 'follower';
  if (role === 'follower') {
    if (state.votes !== undefined) problems.add([...path, 'votes'], 'only a candidate or leader has votes');
  } else if (role === 'pre-candidate') checkVotes(id, role, state.votes, [...path, 'votes'], voters, problems);
  else {
    if ((state.currentTerm ?? 0) < 1) problems.add([...path, 'currentTerm'], `a ${role} must be in term 1 or later`);
    if (state.votedFor !== undefined && state.votedFor !== id) {
      problems.add([...path, 'votedFor'], `a ${role} must have voted for itself: expected "${id}" or nothing`);
    }
    checkVotes(id, role, state.votes, [...path, 'votes'], voters, problems);
  }

  if ((role === 'candidate' || role === 'pre-candidate') && state.leaderId !== undefined) {
    problems.add([...path, 'leaderId'], `a ${role} cannot have a known leader`);
  }
  if (role === 'leader' && state.leaderId !== undefined && state.leaderId !== id) {
    problems.add([...path, 'leaderId'], `a leader follows itself: expected "${id}" or nothing`);
  }

  checkProgress(id, state, path, problems);
}

function checkVotes(
  id: string,
  role: 'pre-candidate' | 'candidate' | 'leader',
  votes: readonly string[] | undefined,
  path: JsonPath,
  voters: readonly string[],
  problems: ProblemCollector,
): void {
  votes?.forEach((name, index) => {
    if (votes.indexOf(name) < index) problems.add([...path, index], `${name} voted once, not twice`);
  });
  if (votes !== undefined && !votes.includes(id))
    problems.add(path, `a ${role} must have its own vote: "${id}" is missing`);
  const needed = majorityOf(voters.length);
  const counted = votes?.filter((name) => voters.includes(name)).length ?? 0;
  if (role === 'leader' && counted < needed) {
    problems.add(path, `a leader must have been elected by at least ${needed} of ${voters.length} servers; name them`);
  }
}

function checkProgress(id: string, state: ServerStateJson, path: JsonPath, problems: ProblemCollector): void {
  const lastIndex = lastLogIndex(state);
  for (const member of ['nextIndex', 'matchIndex'] as const) {
    const byServer = state[member];
    if (byServer === undefined) continue;
    if (state.role !== 'leader') problems.add([...path, member], `only a leader has ${member}`);
    for (const [name, index] of Object.entries(byServer)) {
      const fieldPath = [...path, member, name];
      if (name === id) problems.add(fieldPath, `a leader has no ${member} for itself`);
      const [low, high] = member === 'nextIndex' ? [1, lastIndex + 1] : [0, lastIndex];
      if (index < low || index > high)
        problems.add(fieldPath, `expected an index from ${low} to ${high}, found ${index}`);
    }
  }

  for (const [name, match] of Object.entries(state.matchIndex ?? {})) {
    const next = state.nextIndex?.[name] ?? lastIndex + 1;
    if (match >= next)
      problems.add([...path, 'matchIndex', name], `matchIndex ${match} must be below nextIndex, which is ${next}`);
  }
}

/** Checks that an initial message is between two different servers and that its fields are consistent with its term. */
export function checkInitialMessage(message: MessageJson, path: JsonPath, problems: ProblemCollector): void {
  if (message.from === message.to) problems.add([...path, 'to'], 'a server cannot send messages to itself');
  if (message.type === 'RequestVoteRequest' || message.type === 'PreVoteRequest') {
    const last = message.lastLogTerm ?? 0;
    if (last > message.term) problems.add([...path, 'lastLogTerm'], `it must not exceed term ${message.term}`);
  }
  if (message.type === 'InstallSnapshotRequest' && message.lastTerm > message.term) {
    problems.add([...path, 'lastTerm'], `it must not exceed term ${message.term}`);
  }

  if (message.type !== 'AppendEntriesRequest') return;
  const { term, prevLogTerm = 0, entries = [] } = message;
  if (prevLogTerm > term) problems.add([...path, 'prevLogTerm'], `it must not exceed term ${term}`);
  const [first] = entries;
  if (first !== undefined && entryTerm(first) < prevLogTerm) {
    problems.add(
      [...path, 'entries', 0],
      `the terms in a log never decrease: ${entryTerm(first)} after prevLogTerm ${prevLogTerm}`,
    );
  }
  checkTerms(entries, term, [...path, 'entries'], problems);
}
