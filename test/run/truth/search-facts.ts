import { openClusterRun } from '../../../src/engine/cluster/cluster.ts';
import { formatAddress } from '../../../src/engine/cluster/names.ts';
import type { ClusterSpec, World } from '../../../src/engine/cluster/types.ts';
import type { InvariantName } from '../../../src/engine/safety/invariants.ts';
import { runActionStep } from '../../../src/engine/simulation/actions.ts';
import { CLIENT_ADDRESS_BASE } from '../../../src/engine/simulation/types.ts';
import type { FoundRun } from '../../../src/run/search/moves.ts';
import { describeDecisiveEvent } from '../../../src/tools/search/describe.ts';
import { en } from '../../tools/search/texts.ts';
import { listRaftServerStates, listRunningLeaders } from '../why-not/observed.ts';
import { History, listEntries, stores } from './history.ts';
import { checkFacts, type FactCheck, type FactPattern } from './present-facts.ts';

/** Compares the verdict of a search with a replay of the run that it shows. */

const hasTwoLeadersInATerm = ({ leaders }: History): boolean =>
  leaders.some((a) => leaders.some((b) => a.id !== b.id && a.currentTerm === b.currentTerm));

const overwritesOwnLog = ({ lastChanges }: History): boolean =>
  lastChanges.some(
    ({ was, is }) =>
      was.role === 'leader' &&
      is.role === 'leader' &&
      listEntries(was).some(
        ({ index }) => index > is.log.baseIndex && is.log.entryAt(index) !== was.log.entryAt(index),
      ),
  );

/** Like the rule about leaders, this one is about the whole run, so a log that has changed since counts. */
const hasMismatchedLogs = ({ servers, logs }: History): boolean =>
  servers.some((a) =>
    logs.some((b) => {
      const shared = listEntries(a).findLast(({ index, term }) => b.log.termAt(index) === term)?.index ?? 0;
      return listEntries(a).some((entry) => entry.index <= shared && !stores(b, entry));
    }),
  );

const hasIncompleteLeader = ({ committed, leaders }: History): boolean =>
  leaders.some((leader) => committed.some((entry) => entry.term < leader.currentTerm && !stores(leader, entry)));

const losesCommittedEntry = ({ committed, lastChanges }: History): boolean =>
  lastChanges.some(({ was, is }) => committed.some((entry) => stores(was, entry) && !stores(is, entry)));

const appliesDifferentEntries = ({ committed }: History): boolean =>
  committed.some((a) => committed.some((b) => a.index === b.index && JSON.stringify(a) !== JSON.stringify(b)));

const PROBE_TIMEOUTS = 30;
const PROBE_KEY = 'probe';

/** Plays on with a command to every leader in each election timeout. Returns who applies one of them. */
function probe(spec: ClusterSpec, world: World): { readonly commits: boolean; readonly appliers: readonly number[] } {
  const run = openClusterRun({ ...spec, actions: [] }, world);
  for (let nth = 1; nth <= PROBE_TIMEOUTS; nth++) {
    const atUs = world.nowUs + nth * spec.electionTimeout.highUs;
    while (run.advance(atUs - 1));
    for (const { id: server } of listRunningLeaders(run)) {
      const order = { operation: { kind: 'set', key: PROBE_KEY, value: nth }, server } as const;
      runActionStep(run, { do: 'tell', address: CLIENT_ADDRESS_BASE + 1, order }, atUs);
    }
  }
  const highest = (of: Pick<World, 'hosts'>) => Math.max(...listRaftServerStates(of).map((s) => s.commitIndex));
  const appliers = run.hosts.filter(({ state }) => state.kind === 'server' && state.machine.contents.has(PROBE_KEY));
  return { commits: highest(run) > highest(world), appliers: appliers.map(({ address }) => address) };
}

const listDown = ({ world }: History): number[] => world.hosts.filter(({ up }) => !up).map(({ address }) => address);

function listLeftBehind(history: History, spec = history.spec): number[] | null {
  const { appliers } = probe(spec, history.world);
  const others = history.servers.map(({ id }) => id).filter((id) => !listDown(history).includes(id));
  return appliers.length === 0 ? null : others.filter((id) => !appliers.includes(id));
}

function recoversUnderRaft(history: History): boolean {
  const { rules: _, ...raft } = history.spec;
  return listLeftBehind(history, { ...raft, broken: [] })?.length === 0;
}

/** Returns what the client's successful reads have returned, up to a step. A missing value is an empty string. */
function listReads(spec: ClusterSpec, client: number, step: number): string[] {
  const run = openClusterRun(spec);
  while (run.step < step && run.advance());
  const { state } = run.host(client);
  return (state.kind === 'client' ? state.finished.toArray() : []).flatMap(({ operation, result }) =>
    operation.kind === 'get' && result?.ok === true ? String(result.value ?? '') : [],
  );
}

const breaks = (name: InvariantName): string => `breaks .*“${en.invariants[name].title}”`;

const SEARCH_FACTS: readonly FactPattern<History>[] = [
  [`elects two leaders in one term|${breaks('electionSafety')}`, hasTwoLeadersInATerm],
  [`makes a leader overwrite its own log|${breaks('leaderAppendOnly')}`, overwritesOwnLog],
  [`lets logs differ before an entry that they share|${breaks('logMatching')}`, hasMismatchedLogs],
  [`allows a leader that lacks a committed entry|${breaks('leaderCompleteness')}`, hasIncompleteLeader],
  [`loses a committed entry|overwrites a committed entry|${breaks('committedStays')}`, losesCommittedEntry],
  [`lets servers apply different commands|${breaks('stateMachineSafety')}`, appliesDifferentEntries],
  [
    '(C\\d) has read (\\w+) for \\w+ from this entry. When C\\d asks again, it gets (\\w+)',
    ({ spec, world }, [client = 0], value, instead) => {
      const before = listReads(spec, client, world.step);
      const next = listReads(spec, client, spec.actions.length)[before.length];
      return before.at(-1) === value.join() && next === instead.join();
    },
  ],
  ['never commits again|nothing is committed any more', ({ spec, world }) => !probe(spec, world).commits],
  ['a server is left behind for good', (history) => (listLeftBehind(history)?.length ?? 0) > 0],
  ['@ never takes? part again', (history, ids) => listLeftBehind(history)?.join() === ids.join()],
  [
    '[Aa]ll servers run and reach each other',
    ({ world }) => world.hosts.every(({ up, paused }) => up && !paused) && world.links.every(({ cut }) => !cut),
  ],
  ['@ stays? crashed', (history, ids) => listDown(history).join() === ids.join()],
  ['Raft would (?:recover|go on)', recoversUnderRaft],
];

/** Checks a verdict on the run of `spec`, whose last event is `step`. */
export function checkSearchVerdict(text: string, spec: ClusterSpec, step: number): FactCheck {
  return checkFacts(text, new History(spec).advanceTo(step), SEARCH_FACTS);
}

/** Checks what the search tool says about a run that it has found. */
export function checkFoundRun({ spec, step, broken, harm }: FoundRun): FactCheck {
  const outcome = { broken: broken.map(({ invariant }) => invariant), harm };
  return checkSearchVerdict(describeDecisiveEvent({ kind: 'anyRule' }, outcome, formatAddress, en), spec, step);
}
