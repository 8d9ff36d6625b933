import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { runActionStep } from '#engine/simulation/actions.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { describeDecisiveEvent } from '#features/find-run/describe/search.ts';
import type { FoundRun } from '#features/find-run/model/moves.ts';
import { messages } from '#features/rules/texts/en/index.ts';
import type { SearchGoal } from '#scenario/conditions/goal.ts';
import { en } from '../../../features/find-run/texts.ts';
import { listRaftServerStates, listRunningLeaders } from '../../../features/why-not/model/observed.ts';
import { placeholder } from '../../../text-patterns.ts';
import { checkFacts, type FactCheck, fact, type MessageFact, mergeChecks } from './facts.ts';
import { History, listEntries, stores } from './history.ts';
import { isLinearizable, listCalls } from './linearizable.ts';
import { withRaftRules } from './moment.ts';
import { namesExactly } from './reading.ts';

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
      // A snapshot keeps the term of its last entry.
      return listEntries(a).some(
        (entry) =>
          entry.index <= shared && (!stores(b, entry) || (b.log.termAt(entry.index) ?? entry.term) !== entry.term),
      );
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
  return listLeftBehind(history, withRaftRules(history.spec))?.length === 0;
}

/** Returns what the client's successful reads have returned, up to a step. A missing value is the word for it. */
function listReads(spec: ClusterSpec, client: number, step: number): string[] {
  const run = openClusterRun(spec);
  while (run.step < step && run.advance());
  const { state } = run.host(client);
  return (state.kind === 'client' ? state.finished.toArray() : []).flatMap(({ operation, result }) =>
    operation.kind === 'get' && result?.ok === true ? String(result.value ?? en.results.nothing) : [],
  );
}

const hasWrongAnswer = ({ world }: History): boolean => !isLinearizable(listCalls(world));

const dropsAcknowledgedEntry = ({ steps, leaders }: History): boolean =>
  steps.some(({ sent }) =>
    sent.some(({ message }) => {
      if (message.type !== 'ClientResponse' || message.status !== 'ok') return false;
      const { index, term } = message;
      return leaders.some(
        ({ currentTerm, log }) => currentTerm > term && index > log.baseIndex && log.termAt(index) !== term,
      );
    }),
  );

function readsOtherValue({ spec, world }: History, client: number, value: string, instead: string): boolean {
  const before = listReads(spec, client, world.step);
  const next = listReads(spec, client, spec.actions.length)[before.length];
  return before.at(-1) === value && next === instead;
}

/** Conditions of the query language that a user may search for, each with its meaning. */
export const USER_CONDITIONS: Readonly<Record<string, (history: History) => boolean>> = {
  'count(up && role == "candidate") >= 2': ({ servers }) =>
    servers.filter(({ role }) => role === 'candidate').length >= 2,
  'S2.commitIndex > S1.commitIndex': ({ servers: [a, b] }) => (b?.commitIndex ?? 0) > (a?.commitIndex ?? 0),
  'any(role == "leader" && currentTerm >= 3)': ({ servers }) =>
    servers.some((s) => s.role === 'leader' && s.currentTerm >= 3),
  'count(!up) >= 1': (history) => listDown(history).length >= 1,
};

const { verdicts } = messages.rules;
const { harms } = verdicts;
const { last, next } = en.findRun;

/** What a violation of each safety rule means, and the message for a custom rule that causes it. */
const VIOLATIONS: readonly (readonly [InvariantName, harm: string | null, (history: History) => boolean])[] = [
  ['electionSafety', harms.electionSafety, hasTwoLeadersInATerm],
  ['leaderAppendOnly', harms.leaderAppendOnly, overwritesOwnLog],
  ['logMatching', harms.logMatching, hasMismatchedLogs],
  ['leaderCompleteness', harms.leaderCompleteness, hasIncompleteLeader],
  ['committedStays', harms.committedStays, losesCommittedEntry],
  ['stateMachineSafety', harms.stateMachineSafety, appliesDifferentEntries],
  ['acknowledgedStays', null, dropsAcknowledgedEntry],
  ['linearizability', harms.linearizability, hasWrongAnswer],
];

const VIOLATION_FACTS = VIOLATIONS.flatMap(([name, harm, isViolated]) => [
  fact(`“${en.invariants[name].title}”`, isViolated),
  fact(harm === null ? [] : verdicts.unsafe(harm), isViolated),
]);

const SOURCE = placeholder('source');
const WHILE_CRASHED = [1, 2].map((count) => verdicts.whileCrashed(placeholder('names'), count));

const holds = (history: History, condition = ''): boolean => USER_CONDITIONS[condition]?.(history) === true;

const SEARCH_FACTS: readonly MessageFact<History>[] = [
  ...VIOLATION_FACTS,
  fact([last.lostValue, next.lostValue], losesCommittedEntry),
  fact([last.lostValue, next.lostValue], (history, { client = 0 }, { value = '', instead = '' }) =>
    readsOtherValue(history, client, value, instead),
  ),
  fact([last.twoLeaders, next.twoLeaders], ({ world }) => listRunningLeaders(world).length >= 2),
  fact([last.sometimes(SOURCE), next.sometimes(SOURCE)], (history, _, { source = '' }) =>
    holds(history, /^sometimes (.*)$/.exec(source)?.[1]),
  ),
  fact([last.always(SOURCE), next.always(SOURCE)], (history, _, { source = '' }) =>
    holds(history, /^always !\((.*)\)$/.exec(source)?.[1]),
  ),
  fact([verdicts.standstill, last.standstill, next.standstill], ({ spec, world }) => !probe(spec, world).commits),
  fact(verdicts.leftOut, (history) => (listLeftBehind(history)?.length ?? 0) > 0),
  fact([last.leftOut, next.leftOut], (history, _, { servers = '' }) => namesExactly(servers, listLeftBehind(history))),
  fact(
    [verdicts.allRun, last.standstill, last.leftOut],
    ({ world }) => world.hosts.every(({ up, paused }) => up && !paused) && world.links.every(({ cut }) => !cut),
  ),
  fact(WHILE_CRASHED, (history, _, { names = '' }) => namesExactly(names, listDown(history))),
  fact([verdicts.allRun, ...WHILE_CRASHED], recoversUnderRaft),
];

/** Checks a verdict on the run of `spec`, whose last event is `step`. */
export function checkSearchVerdict(text: string, spec: ClusterSpec, step: number): FactCheck {
  return checkFacts(text, new History(spec).advanceTo(step), SEARCH_FACTS);
}

/** Checks what the find-run feature says about a run that it has found, after its decisive event and before it. */
export function checkFoundRun(
  { spec, step, broken, harm }: FoundRun,
  goal: SearchGoal = { kind: 'anyRule' },
): FactCheck {
  const outcome = { broken: broken.map(({ invariant }) => invariant), harm };
  const history = new History(spec).advanceTo(step);
  const texts = [false, true].map((isNext) => describeDecisiveEvent(goal, outcome, formatAddress, en, isNext));
  return mergeChecks(texts.map((text) => checkFacts(text, history, SEARCH_FACTS)));
}
