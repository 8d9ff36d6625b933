import { groupBy } from '#base/arrays.ts';
import { at as getItem } from '#base/assert.ts';
import { listSortedKeyValues, machineFromSnapshotData } from '#engine/cluster/machine.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { type Log, latestConfiguration } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { nameOperation } from '#texts/describe/phrases.ts';
import { en } from '#texts/en/index.ts';
import { isMajorityOfVoters } from '../../../features/why-not/model/observed.ts';
import { checkFacts, type FactCheck, fact, type MessageFact } from './facts.ts';
import { type History, listEntries, stores } from './history.ts';
import { type Call, isLinearizable, listCalls } from './linearizable.ts';
import { isServerStep, type ServerStep, type Step, wins } from './step.ts';

/** Compares the finding of a violation with its step. A safety rule is about the whole run, so earlier steps count. */

const { findings } = en;

interface Evidence {
  readonly now: Step;
  /** The steps of servers, up to and including this one. */
  readonly past: readonly ServerStep[];
}

const does = ({ now }: Evidence, id: number | undefined, isSo: (step: ServerStep) => boolean): boolean =>
  isServerStep(now) && now.is.id === id && isSo(now);

const listStates = ({ past }: Evidence, id?: number): Server[] => past.map(({ is }) => is).filter((is) => is.id === id);

const findWin = ({ past }: Evidence, id?: number, term?: number): Server | undefined =>
  past.find((step) => wins(step) && step.is.id === id && step.is.currentTerm === term)?.is;

const isLeaderOf = (server: Server | undefined, term: number): boolean =>
  server?.role === 'leader' && server.currentTerm === term;
const leads = (at: Evidence, id: number, term: number): boolean => isLeaderOf(listStates(at, id).at(-1), term);
const hasLed = (at: Evidence, id: number, term: number): boolean =>
  listStates(at, id).some((is) => isLeaderOf(is, term));

/** Returns the configuration that a server's log has at an index. */
const getConfiguration = ({ log, baseConfiguration }: Server, index: number) =>
  latestConfiguration(log, index, baseConfiguration).configuration;

function countChangedVoters(server: Server, index: number): number {
  const before = getConfiguration(server, index - 1).voters;
  const after = getConfiguration(server, index).voters;
  return [...before, ...after].filter((id) => before.includes(id) !== after.includes(id)).length;
}

const getEntry = (log: Log, index: number): string | undefined => JSON.stringify(log.entryAt(index));

/** Returns the steps in which a server's commitIndex passes an index. */
const listCommits = ({ past }: Evidence, index: number): ServerStep[] =>
  past.filter(
    ({ was, is }) => was.commitIndex < index && index <= is.commitIndex && is.log.termAt(index) !== undefined,
  );

function listApplied({ past }: Evidence, id: number | undefined, index: number): string[] {
  const steps = past.filter(({ was, is }) => is.id === id && was.lastApplied < index && index <= is.lastApplied);
  return steps.flatMap(({ is }) => getEntry(is.log, index) ?? []);
}

const lacks = (server: Server | undefined, index: number, term: number | undefined): boolean =>
  server !== undefined && index >= server.log.baseIndex && server.log.termAt(index) !== term;

const listDisks = ({ hosts }: Step, index: number, term: number | undefined): number[] =>
  hosts.flatMap(({ address, disk }) =>
    disk !== null && (index < disk.log.baseIndex || disk.log.termAt(index) === term) ? address : [],
  );

/** Returns the terms of the entries at an index that a step reports to a client as done. */
const listAcknowledged = ({ sent }: Step, index: number): number[] =>
  sent.flatMap(({ message }) =>
    message.type === 'ClientResponse' && message.status === 'ok' && message.index === index ? message.term : [],
  );

/** Two logs agree in the term at an index, and differ in that entry or before it. */
const differUpTo = (a: Log, b: Log, index: number, term?: number): boolean =>
  a.termAt(index) === term &&
  b.termAt(index) === term &&
  (a.termAt(index - 1) !== b.termAt(index - 1) ||
    listEntries({ log: a }).some((entry) => entry.index <= index && !stores({ log: b }, entry)));

function findAnswer({ now }: Evidence, client: number, operation: string, atUs: number): Call | undefined {
  return listCalls(now).find(
    (call) =>
      call.client === client &&
      nameOperation(call.operation) === operation &&
      Math.abs((call.answer?.atUs ?? Infinity) - atUs) <= 500,
  );
}

/** Whether the answers up to the one in this step, without those after `other`, have no sequential explanation. */
function isInexplicable({ now }: Evidence, other?: Call): boolean {
  const calls = listCalls(now).map(({ answer, ...call }) => {
    const counts =
      answer !== undefined && (answer.step === now.number || answer.step <= (other?.answer?.step ?? Infinity));
    return counts ? { ...call, answer } : call;
  });
  return !isLinearizable(calls);
}

/** Whether a server has applied another entry than the first server to apply that index, or x is not the number of commands. */
function differsFromCommitted({ past }: Evidence, { is, after }: ServerStep): boolean {
  const applied = past.flatMap((step) =>
    step.facts.flatMap((fact) => (fact.type === 'Applied' ? { ...fact, id: step.is.id } : [])),
  );
  const firsts = groupBy(applied, ({ index }) => index)
    .map(([first]) => first)
    .filter(({ index }) => index <= is.lastApplied);
  const requests = firsts.flatMap(({ command }) =>
    command.kind === 'client' ? `${command.stamp?.session} ${command.stamp?.sequence}` : [],
  );
  // Each command of a random run adds 1 to x.
  const x = after?.state.kind === 'server' ? (after.state.machine.contents.get('x') ?? 0) : 0;
  // A snapshot passes on what its sender has applied.
  const isSource = (id: number): boolean => id === is.id || is.snapshot !== null;
  const isReplaced = firsts.some((first) =>
    applied.some(
      ({ id, index, term, command }) =>
        isSource(id) && index === first.index && (term !== first.term || command !== first.command),
    ),
  );
  return isReplaced || x !== new Set(requests).size;
}

/** The findings of each safety rule. */
const FINDINGS: { readonly [Name in InvariantName]?: readonly MessageFact<Evidence>[] } = {
  electionSafety: [
    fact(
      findings.electionSafety,
      (at, { first, second, term }) => first !== second && leads(at, first, term) && leads(at, second, term),
    ),
    fact(
      findings.formerLeader,
      (at, { first, second, term }) => leads(at, first, term) && !leads(at, second, term) && hasLed(at, second, term),
    ),
    fact(
      findings.electedTwice,
      ({ past }, { first, term }) =>
        past.filter((step) => wins(step) && step.is.id === first && step.is.currentTerm === term).length > 1,
    ),
  ],
  oneChangeAtATime: [
    fact(findings.oneChangeAtATime, (at, { indexBefore }) => listCommits(at, indexBefore).length === 0),
    fact(findings.severalVotersChanged, (at, { first, index }) =>
      does(at, first, ({ is }) => countChangedVoters(is, index) > 1),
    ),
    fact(findings.jointMismatch, (at, { first, index }) =>
      does(at, first, ({ is }) => [index - 1, index].some((each) => getConfiguration(is, each).old !== null)),
    ),
  ],
  majoritiesOverlap: [
    fact(findings.majoritiesOverlap, (at, { first, index }) =>
      does(at, first, ({ is }) => countChangedVoters(is, index) > 1),
    ),
  ],
  majorityElects: [
    fact(findings.voteNotOnDisk, ({ now }, { first, second, term }) => {
      const disk = now.hosts[second - 1]?.disk;
      return disk?.currentTerm !== term || disk.votedFor !== first;
    }),
    fact(findings.majorityElects, (at, { first: id, term }) =>
      does(
        at,
        id,
        ({ is }) => is.role === 'leader' && is.currentTerm === term && !isMajorityOfVoters(is, is.votesGranted),
      ),
    ),
    fact(
      findings.voteOfOlderTerm,
      (at, { first: id, second: voter, term, voteTerm }) =>
        voteTerm < term &&
        findWin(at, id, term) !== undefined &&
        listStates(at, voter).some(({ votedFor, currentTerm }) => votedFor === id && currentTerm === voteTerm),
    ),
  ],
  termsAndVotes: [
    // A removed server is reported when it restarts, which may be long after the wipe.
    fact(findings.termLostWithDisk, (at, { first, currentTermBefore, currentTerm }) =>
      at.past.some(
        ({ was, is }) => is.id === first && was.currentTerm === currentTermBefore && is.currentTerm === currentTerm,
      ),
    ),
    fact(findings.termDecreased, (at, { first, currentTermBefore, currentTerm }) =>
      does(at, first, ({ was, is }) => was.currentTerm === currentTermBefore && is.currentTerm === currentTerm),
    ),
    fact(
      findings.votedTwice,
      (at, { first: id, votedFor: candidate, term, votedForBefore: earlier }) =>
        candidate !== earlier &&
        does(at, id, ({ is }) => is.votedFor === candidate && is.currentTerm === term) &&
        listStates(at, id).some(({ votedFor, currentTerm }) => votedFor === earlier && currentTerm === term),
    ),
    fact(findings.voteForgotten, (at, { first: id, votedForBefore: earlier, term }) =>
      does(at, id, ({ was, is }) => was.votedFor === earlier && is.votedFor === null && is.currentTerm === term),
    ),
  ],
  leaderAppendOnly: [
    fact(findings.leaderAppendOnly, (at, { first: id, index }) =>
      does(
        at,
        id,
        ({ was, is }) =>
          was.role === 'leader' && is.role === 'leader' && getEntry(was.log, index) !== getEntry(is.log, index),
      ),
    ),
  ],
  logMatching: [
    fact(findings.logMatching, (at, { first: id, second: other, index, term }) =>
      does(at, id, ({ is }) => listStates(at, other).some(({ log }) => differUpTo(is.log, log, index, term))),
    ),
    fact(findings.ownLogDiffers, (at, { first: id, index, term }) =>
      does(at, id, ({ is }) => listStates(at, id).some(({ log }) => differUpTo(is.log, log, index, term))),
    ),
    fact(
      findings.snapshotTermDiffers,
      (at, { first: id, index, term, second: other, knownTerm: otherTerm }) =>
        term !== otherTerm &&
        does(at, id, ({ is: { snapshot } }) => snapshot?.lastIndex === index && snapshot.lastTerm === term) &&
        listStates(at, other).some(({ log }) => log.termAt(index) === otherTerm),
    ),
  ],
  logTermsOrder: [
    fact(findings.logTermsOrder, (at, { first: id, index }) =>
      does(at, id, ({ is: { log } }) => (log.termAt(index) ?? Infinity) < (log.termAt(index - 1) ?? 0)),
    ),
    fact(findings.entryOfFutureTerm, (at, { first: id, currentTerm: own, index, term }) =>
      does(at, id, ({ is }) => is.currentTerm === own && is.log.termAt(index) === term && term > own),
    ),
  ],
  matchIndexIsTrue: [
    fact(
      findings.nextIndexOutOfRange,
      (at, { first: id, second: other, nextIndex: next, matchIndex: match, lastLogIndex: last }) =>
        (next <= match || next > last + 1) &&
        does(
          at,
          id,
          ({ is }) =>
            is.role === 'leader' &&
            [is.nextIndex[other], is.matchIndex[other], is.log.lastIndex].join() === [next, match, last].join(),
        ),
    ),
    fact(findings.matchIndexIsTrue, (at, { first: id, second: other, index }) => {
      const [leader, follower] = [id, other].map((of) => listStates(at, of).at(-1));
      return (
        leader?.role === 'leader' &&
        leader.matchIndex[other] === index &&
        lacks(follower, index, leader.log.termAt(index))
      );
    }),
  ],
  leaderCompleteness: [
    fact(findings.leaderCompleteness, (at, { second: id, term, index }) =>
      listCommits(at, index).some(
        ({ is }) => is.currentTerm < term && lacks(findWin(at, id, term), index, is.log.termAt(index)),
      ),
    ),
    fact(findings.committedAfterElection, (at, { first: id, index, second: winner, term }) =>
      does(
        at,
        id,
        ({ was, is }) =>
          was.commitIndex < index &&
          is.commitIndex >= index &&
          is.currentTerm < term &&
          lacks(findWin(at, winner, term), index, is.log.termAt(index)),
      ),
    ),
  ],
  acknowledgedStays: [
    fact(findings.acknowledgedStays, (at, { second: id, term, index }) =>
      at.past.flatMap((step) => listAcknowledged(step, index)).some((of) => lacks(findWin(at, id, term), index, of)),
    ),
    fact(findings.acknowledgedAfterElection, (at, { first: id, index, second: winner, term }) =>
      does(at, id, (step) => listAcknowledged(step, index).some((of) => lacks(findWin(at, winner, term), index, of))),
    ),
  ],
  committedIsDurable: [
    fact(
      findings.committedIsDurable,
      // The voters are those of the leader that committed it, which the server that loses it may no longer know.
      (at, { first: id, index, disks, voters }) =>
        does(at, id, () =>
          listCommits(at, index).some(({ is }) => {
            const holders = listDisks(at.now, index, is.log.termAt(index));
            const { voters: all, old } = is.configuration;
            const count = holders.filter((holder) => all.includes(holder) || old?.includes(holder)).length;
            return count === disks && all.length === voters && !isMajorityOfVoters(is, holders);
          }),
        ),
    ),
  ],
  onlyVotersCount: [
    fact(findings.otherConfiguration, (at, { first }) =>
      does(at, first, ({ is }) => is.configuration !== getConfiguration(is, is.log.lastIndex)),
    ),
    fact(findings.snapshotConfiguration, (at, { first, index }) =>
      does(
        at,
        first,
        ({ was, is }) => is.snapshot?.lastIndex === index && is.snapshot.configuration !== getConfiguration(was, index),
      ),
    ),
    fact(findings.onlyVotersCount, (at, { first: id, index }) =>
      does(
        at,
        id,
        ({ was, is }) =>
          was.commitIndex < index &&
          is.commitIndex === index &&
          !isMajorityOfVoters(is, listDisks(at.now, index, is.log.termAt(index))),
      ),
    ),
  ],
  commitOwnTerm: [
    fact(findings.commitOwnTerm, (at, { first: id, index, entryTerm: term }) =>
      does(
        at,
        id,
        ({ is }) =>
          is.role === 'leader' && is.commitIndex === index && is.log.termAt(index) === term && term < is.currentTerm,
      ),
    ),
  ],
  durableBeforeReply: [
    fact(findings.durableBeforeReply, ({ now }, { first, second }) =>
      now.sent.some(({ to }) => now.is?.id === first && to === second),
    ),
  ],
  commitIndexOrder: [
    fact(findings.appliedPastCommit, (at, { first, lastApplied, index }) =>
      does(at, first, ({ is }) => is.lastApplied === lastApplied && is.commitIndex === index && index < lastApplied),
    ),
    fact(findings.snapshotPastApplied, (at, { first, lastApplied }) =>
      does(at, first, ({ is }) => is.lastApplied === lastApplied && lastApplied < (is.snapshot?.lastIndex ?? 0)),
    ),
    fact(findings.commitIndexOrder, (at, { first: id, commitIndexBefore: from, index: to }) =>
      does(at, id, ({ was, is }) => was.commitIndex === from && is.commitIndex === to && to < from),
    ),
    fact(findings.commitPastLog, (at, { first: id, index, lastLogIndex: last }) =>
      does(at, id, ({ is }) => is.commitIndex === index && is.log.lastIndex === last && last < index),
    ),
  ],
  committedStays: [
    fact(findings.committedStays, (at, { first: id, index }) =>
      does(at, id, ({ was, is }) => was.commitIndex >= index && getEntry(was.log, index) !== getEntry(is.log, index)),
    ),
  ],
  stateMachineSafety: [
    fact(findings.stateMachineSafety, (at, { first: id, second: other, index }) =>
      listApplied(at, id, index).some((entry) => listApplied(at, other, index).some((theirs) => theirs !== entry)),
    ),
    fact(findings.appliedOther, (at, { first: id, index }) => new Set(listApplied(at, id, index)).size > 1),
    fact(findings.ownSnapshotDiffers, (at, { first: id, index }) => {
      const states = listStates(at, id).filter(({ snapshot }) => snapshot?.lastIndex === index);
      return new Set(states.map(({ snapshot }) => JSON.stringify(snapshot?.data))).size > 1;
    }),
    fact(findings.snapshotsDiffer, (at, { first, second, index }) => {
      const snapshots = [first, second]
        .flatMap((id) => listStates(at, id))
        .filter(({ snapshot }) => snapshot?.lastIndex === index);
      return (
        new Set(
          snapshots.map(
            ({ snapshot }) => snapshot && listSortedKeyValues(machineFromSnapshotData(snapshot.data)).join(),
          ),
        ).size > 1
      );
    }),
  ],
  exactlyOnce: [
    fact([findings.machineDiffers, findings.sessionsDiffer], (at, { index, first: id }) =>
      does(at, id, (step) => step.is.lastApplied === index && differsFromCommitted(at, step)),
    ),
  ],
  linearizability: [
    fact(
      [findings.staleRead, findings.readGoesBack],
      (at, { first }) => at.now.received?.from === first && isInexplicable(at),
    ),
    fact(findings.sameTime, ({ now }, { client, otherClient }) => {
      const calls = listCalls(now);
      const asked = calls.find((call) => call.client === client && call.answer?.step === now.number);
      return calls.some(
        (call) => call.client === otherClient && (call.answer?.step ?? Infinity) < (asked?.startedStep ?? 0),
      );
    }),
    fact(
      [findings.answersDisagree, findings.answerOfNoOrder],
      (at, { first: id, client, answer, answeredAtUs }, { operation }) =>
        at.now.received?.from === id &&
        findAnswer(at, client, operation, answeredAtUs)?.answer?.value === answer &&
        isInexplicable(at),
    ),
    fact(findings.answersDisagree, (at, { otherClient, otherAnsweredAtUs }, { otherOperation }) => {
      const other = findAnswer(at, otherClient, otherOperation, otherAnsweredAtUs);
      return other !== undefined && isInexplicable(at, other);
    }),
  ],
};

/** Checks the finding of a violation of this safety rule. Another rule's finding counts as unchecked. */
export function checkFinding(invariant: InvariantName, finding: string, { steps }: History, step: number): FactCheck {
  const now = getItem(steps, step - 1);
  return checkFacts(finding, { now, past: steps.slice(0, step).filter(isServerStep) }, FINDINGS[invariant] ?? []);
}
