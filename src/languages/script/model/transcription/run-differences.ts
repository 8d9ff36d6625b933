import { getPoll } from '#analysis/tallies/tally.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import type { FinishedOperation, World } from '#engine/cluster/types.ts';
import { listClients } from '#engine/safety/history.ts';
import type { Address } from '#engine/simulation/types.ts';
import { SCRIPTED_CLIENT_ADDRESS } from '#languages/driver/model/run-driver.ts';
import type { Operation } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { getLeaderCommit, type StoryStep, startsElection, winsElection } from '#story/story-step.ts';
import { ClientAnswers } from './client-answers.ts';
import type { RunExcerpt } from './transcribe.ts';

/** What a script that has the logs of a run has not kept of it. */
export interface RunDifference {
  readonly kind:
    | 'missingCommit'
    | 'missingAnswer'
    /** Commands that servers have turned away. */
    | 'refusedCommand'
    | 'addedElection'
    | 'otherClients'
    /** Starting logs have only terms, so their commands have become no-ops. */
    | 'startingCommands'
    | 'role'
    /** The votes or pre-votes that a server has collected in its open election. */
    | 'votes'
    | 'termOrder'
    | 'commitIndex';
  /** Whom or what it is about. */
  readonly hosts: readonly Address[];
  readonly operations: readonly Operation[];
}

/** Whether a leader commits an entry, or a client gets an answer, only in the script. */
export function inventsOutcome(run: RunExcerpt, script: RunExcerpt): boolean {
  return listExtraCommitters(script, run).length > 0 || new ClientAnswers(run.end).listInvented(script.end).length > 0;
}

/** Compares a whole run with its script. The most important differences come first. */
export function listRunDifferences(run: RunExcerpt, script: RunExcerpt): RunDifference[] {
  const missing = new ClientAnswers(run.end).listMissing(script.end);
  const otherClients = listClients(run.end.hosts).filter(
    ({ address, requestCount }) => address !== SCRIPTED_CLIENT_ADDRESS && requestCount > 0,
  );

  const differences = [
    aboutHosts('missingCommit', listExtraCommitters(run, script)),
    aboutAnswers(
      'missingAnswer',
      missing.filter(({ outcome }) => outcome !== 'failed'),
    ),
    aboutAnswers(
      'refusedCommand',
      missing.filter(({ outcome }) => outcome === 'failed'),
    ),
    aboutHosts(
      'addedElection',
      listAddedElections(run, script).map(({ id }) => id),
    ),
    aboutHosts(
      'otherClients',
      otherClients.map(({ address }) => address),
    ),
    ...compareStates(run.timeline.worldAt(0), run.end, script.end),
  ];
  return differences.filter(({ hosts, operations }) => hosts.length + operations.length > 0);
}

function aboutHosts(kind: RunDifference['kind'], hosts: readonly Address[]): RunDifference {
  return { kind, hosts: [...new Set(hosts)].sort((a, b) => a - b), operations: [] };
}

function aboutAnswers(kind: RunDifference['kind'], answers: readonly FinishedOperation[]): RunDifference {
  return { kind, hosts: [], operations: answers.map(({ operation }) => operation) };
}

/** Lists the state of the acting server after each such step. */
function listStatesAfter({ steps }: RunExcerpt, matches: (step: StoryStep) => boolean): Server[] {
  return steps.filter(matches).flatMap(({ after }) => getRaftState(after) ?? []);
}

function toTermKey({ id, currentTerm }: Server): string {
  return `${id} ${currentTerm}`;
}

/** Lists the leaders that commit further in one of their terms than they do in `other`. */
function listExtraCommitters(excerpt: RunExcerpt, other: RunExcerpt): ServerId[] {
  const commits = (step: StoryStep): boolean => getLeaderCommit(step) !== null;
  const reached = new Map<string, number>();
  const goesFurther = (leader: Server): boolean => leader.commitIndex > (reached.get(toTermKey(leader)) ?? 0);

  for (const leader of listStatesAfter(other, commits))
    if (goesFurther(leader)) reached.set(toTermKey(leader), leader.commitIndex);
  return listStatesAfter(excerpt, commits)
    .filter(goesFurther)
    .map(({ id }) => id);
}

/** Lists the states of the servers that start or win an election for a term only in the script. */
export function listAddedElections(run: RunExcerpt, script: RunExcerpt): Server[] {
  return [startsElection, winsElection].flatMap((matches) => {
    const known = new Set(listStatesAfter(run, matches).map(toTermKey));
    return listStatesAfter(script, matches).filter((server) => !known.has(toTermKey(server)));
  });
}

/** `start` is the beginning of the run. */
function compareStates(start: World, end: World, scriptEnd: World): RunDifference[] {
  // A server that never joins is not in the script.
  const written = listRaftStates(scriptEnd);
  const original = listRaftStates(end).slice(0, written.length);
  const listDiffering = (read: (server: Server, all: readonly Server[]) => unknown): ServerId[] =>
    written
      .filter((server, position) => read(server, written) !== read(original[position] ?? server, original))
      .map(({ id }) => id);

  const countOlderTerms = (server: Server, all: readonly Server[]): number =>
    all.filter((other) => other.currentTerm < server.currentTerm).length;
  const inOtherRole = listDiffering(({ role }) => role);
  const formatVotes = (server: Server): string | undefined =>
    getPoll(server)
      ?.granted.toSorted((a, b) => a - b)
      .join();
  const withCommands = listRaftStates(start).filter(({ log }) =>
    log.toArray().some(({ command }) => command.kind !== 'noop'),
  );

  return [
    aboutHosts(
      'startingCommands',
      withCommands.map(({ id }) => id),
    ),
    aboutHosts('role', inOtherRole),
    aboutHosts(
      'votes',
      listDiffering(formatVotes).filter((id) => !inOtherRole.includes(id)),
    ),
    aboutHosts('termOrder', listDiffering(countOlderTerms)),
    aboutHosts(
      'commitIndex',
      listDiffering(({ commitIndex }) => commitIndex),
    ),
  ];
}
