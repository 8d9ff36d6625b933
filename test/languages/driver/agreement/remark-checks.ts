import { isDeepEqual } from '#base/deep-equal.ts';
import { getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { listClients } from '#engine/safety/history.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import type { Ending, EntryFate } from '#languages/driver/model/fate-types.ts';
import type { ConditionClaim } from '#languages/driver/model/preconditions/condition.ts';
import type { Remark } from '#languages/driver/model/remarks.ts';
import { SCRIPTED_CLIENT_ADDRESS } from '#languages/driver/model/run-driver.ts';
import { formatLine } from '#languages/script/model/writing/format-instructions.ts';
import type { Role } from '#raft/server.ts';
import { isLinearizable, listCalls } from '../../../texts/describe/truth/linearizable.ts';
import { countsCopies, countsVotes } from './counts.ts';
import { type Evidence, isMajority, listVoters } from './evidence.ts';

/** What the run must show for each kind of remark. The table is exhaustive, so a new kind does not compile without one. */

interface Said {
  readonly remark: Remark;
  readonly sentence: string;
  readonly server: number;
  readonly others: readonly number[];
  readonly value: string | number;
  /** The script lines that the sentence quotes. */
  readonly quoted: readonly string[];
}

type Check = (run: Evidence, said: Said) => boolean;

/** The remark is an answer about other runs than this one, or qualifies such an answer. `claims.ts` judges those. */
export const ANSWER = 'answer';

const CLIENT = CLIENT_ADDRESS_BASE + 1;

const forAll =
  (holds: (run: Evidence, other: number, said: Said) => boolean): Check =>
  (run, said) =>
    said.others.length > 0 && said.others.every((other) => holds(run, other, said));

const hasRole =
  (role: Role): Check =>
  (run, { server, value }) =>
    run.is(server).role === role && run.is(server).currentTerm === value;

const leads = hasRole('leader');
const isInTerm: Check = (run, { server, value }) => run.is(server).currentTerm === value;
const hasWon: Check = (run, { server, value }) =>
  run.facts(server, 'RoleChanged').some(({ to, term }) => to === 'leader' && term === value);
const stepsDown: Check = (run, { server }) => run.facts(server, 'RoleChanged').some(({ from }) => from === 'leader');
const isDeposed: Check = (run, said) => stepsDown(run, said) && run.does(said.server, 'TermChanged');
const lacksEntry: Check = (run, { server, value }) => run.findEntry(server, String(value)) === 0;
const hasCommitted: Check = (run, { server, value }) =>
  run.findEntry(server, String(value)) <= run.is(server).commitIndex;
const hasCommitIndex: Check = (run, { server, value }) => run.is(server).commitIndex === value;
const playsNext: Check = (run, { quoted }) => run.reach(run.line.played.text, ...quoted) !== null;

const isMember = (run: Evidence, leader: number, id: number): boolean =>
  [...listVoters(run.is(leader)), ...run.is(leader).configuration.learners].includes(id);
const isLearner = (run: Evidence, id: number): boolean =>
  run.ids.some((other) => run.is(other).configuration.learners.includes(id));
const getActor = (run: Evidence): number => Number(/S(\d)/.exec(run.line.played.text)?.[1]);
const isNewer = (run: Evidence, id: number, than: number): boolean => run.is(id).currentTerm > run.is(than).currentTerm;
const canFollow = (run: Evidence, leader: number, id: number): boolean =>
  run.canTalk(leader, id) && !isNewer(run, id, leader);
const listClientReplies = (run: Evidence) => run.ids.flatMap((id) => run.sent(id, CLIENT));
const countFates = (run: Evidence): number =>
  run.events.filter(
    ({ step, fact }) => /^Message(Held|Duplicated)$/.test(fact.type) || run.line.spec.script?.losses.includes(step),
  ).length;

function listSentOperations(run: Evidence): string[] {
  return run.ids
    .flatMap((id) => run.sent(CLIENT, id, run.line.trace))
    .flatMap((message) =>
      message.type === 'ClientRequest' ? formatCommandLabel({ kind: 'client', operation: message.operation }) : [],
    );
}

function isOverruled({ line }: Evidence): boolean {
  const actions = line.spec.actions.slice(line.before.step, line.played.lastStep);
  return actions.some(({ action }) => /decide/i.test(JSON.stringify(action)));
}

/** Returns the read that this line has left waiting at a server. */
function findWaitingRead(run: Evidence, id: number) {
  const [request] = run.ids.flatMap((server) => run.sent(CLIENT, server));
  const reads = run.is(id).reads.toArray();
  return reads.find(({ tag }) => request?.type === 'ClientRequest' && tag.request === request.request);
}

/** A fault counts as a reason only if the line has sent something to that server, or needs its answer. */
function dependsOn(run: Evidence, server: number, other: number): boolean {
  return run.isNamed(other) || run.sent(server, other).length > 0 || isMember(run, server, other);
}

function readsValue(run: Evidence, value: string): boolean {
  return listClientReplies(run).some(
    (reply) =>
      reply.type === 'ClientResponse' &&
      reply.status === 'ok' &&
      reply.result.ok &&
      String(reply.result.value) === value,
  );
}

const hasLeaseValues =
  (holds: (values: { localUs: number; leaseUntilUs: number; mayBeReplaced: boolean }) => boolean): Check =>
  (run, { server }) =>
    run
      .facts(server, 'LeaseChecked')
      .some(({ decision }) => decision.rule === 'leaseRule' && !decision.outcome && holds(decision.values));

const refusesForLeader: Check = (run, { server }) => {
  const { trace } = run.line;
  const refusesPreVote = run.facts(server, 'PreVoteDecided', trace).some(({ granted }) => !granted);
  return refusesPreVote || run.facts(server, 'CandidateIgnored', trace).length > 0;
};

function hasLogOf(run: Evidence, id: number, leader: number): boolean {
  const { log } = run.is(id);
  const wanted = run.is(leader).log;
  const indexes = Array.from({ length: wanted.lastIndex }, (_, offset) => offset + 1);
  const shared = indexes.filter((index) => index > Math.max(log.baseIndex, wanted.baseIndex));
  const hasBase = wanted.baseIndex < log.baseIndex || log.termAt(wanted.baseIndex) === wanted.baseTerm;
  return hasBase && shared.every((index) => isDeepEqual(log.entryAt(index), wanted.entryAt(index)));
}

/** A kind of claim that is missing here counts as false. */
function isClaimShown(run: Evidence, claim: ConditionClaim, sentence: string): boolean {
  const asksForIndex = (from: number, to: number): boolean =>
    run.sent(from, to).some(({ type }) => type === 'ReadIndexRequest');

  switch (claim.key) {
    case 'running':
      return (
        run.status(claim.server) === claim.state &&
        (run.isNamed(claim.server) ||
          asksForIndex(getActor(run), claim.server) ||
          run.is(claim.server).role === 'leader')
      );
    case 'linked':
      return (
        run.isCut(claim.from, claim.to) && (asksForIndex(claim.from, claim.to) || asksForIndex(claim.to, claim.from))
      );
    case 'forwarded':
      return (
        claim.isGone && asksForIndex(claim.server, claim.leader) && findWaitingRead(run, claim.leader) === undefined
      );
    case 'confirmed':
      return findWaitingRead(run, claim.server)?.confirmed === false;
    case 'termCommitted':
      return findWaitingRead(run, claim.server)?.readIndex === null && run.is(claim.server).currentTerm === claim.term;
    case 'applied': {
      const read = findWaitingRead(run, claim.server);
      const needed = [read?.readIndex, read?.asker.type === 'client' && read.asker.minIndex];
      return (
        needed.includes(claim.index) &&
        run.is(claim.server).lastApplied === claim.lastApplied &&
        claim.lastApplied < claim.index
      );
    }
    case 'replied':
      return run.sent(claim.server, claim.client).length > 0;
    case 'holdsEntry':
      return (
        (run.is(claim.server).log.termAt(claim.index) ?? null) === claim.termThere && claim.termThere !== claim.term
      );
    case 'ownTermEntry':
      return (
        run.is(claim.server).log.lastTerm !== claim.currentTerm &&
        run.is(claim.server).currentTerm === claim.currentTerm
      );
    case 'stored':
      return run.is(claim.server).commitIndex < claim.index && countsCopies(run, claim.server, claim.index, sentence);
    case 'reconsidered':
      return run.is(claim.server).commitIndex < claim.index;
    case 'takesCommands':
      return run.facts(claim.server, 'TransferStarted', run.line.trace).at(-1)?.to === claim.transferTo;
    case 'allowed':
      return run.line.spec.broken.length > 0;
    default:
      return false;
  }
}

/** An ending must play, and make a leader commit at the entry's index what no leader had committed there. */
function areEndingsReached(run: Evidence, fate: EntryFate): boolean {
  if (!('endings' in fate)) return true;
  const { index, term } = fate.entry;

  const isReached = (ending: Ending | null, keeps: boolean): boolean => {
    if (ending === null) return true;
    const world = run.reach(...ending.map((line) => formatLine(line, (id) => `S${id}`)));
    if (world === null) return false;

    return listRaftStates(world).some(({ id, log, commitIndex, currentTerm }) => {
      const isNews = commitIndex !== run.is(id).commitIndex || currentTerm !== run.is(id).currentTerm;
      return isNews && commitIndex >= index && (index < log.baseIndex || (log.termAt(index) === term) === keeps);
    });
  };
  return isReached(fate.endings.kept, true) && isReached(fate.endings.lost, false);
}

/** These remarks must not appear without edited code. test/languages/script/edited-code.slow.test.ts has their cases. */
const hasCode: Check = (run) => run.line.spec.code !== undefined;

/** Only a steering command meets a lossy network or a command in flight. test/features/steering has these cases. */
const isOutsideScripts: Check = () => false;

const hasSessions: Check = (run) => run.line.spec.raft.sessions === 'sessions';
const isRetried = (run: Evidence): boolean => run.does(SCRIPTED_CLIENT_ADDRESS, 'OperationRetried');

export const REMARK_CHECKS: Record<Remark['key'], Check | typeof ANSWER> = {
  condition: (run, { remark, sentence }) =>
    remark.key === 'condition' && isClaimShown(run, remark.condition.claim, sentence),
  fate: (run, { remark }) => remark.key === 'fate' && areEndingsReached(run, remark.fate),
  event: (run, { remark }) => {
    if (remark.key !== 'event') return false;
    const { step, server, fact } = remark.event;
    const types = run.line.trace
      .filter((event) => event.step === step && event.server === server)
      .map((event) => event.fact.type);
    return types.includes(fact.type) && (fact.type !== 'StaleRequestRefused' || types.includes('MessageSent'));
  },

  // Advice
  advice: (run, { quoted }) => run.reach(...quoted, run.line.played.text) !== null,
  howToRepeat: playsNext,
  howToTimeOut: playsNext,
  tookRequests: (run, { server, others, value }) => others.every((id) => run.received(server, id).length === value),
  howToSendOne: (run, { quoted }) => run.reach(...quoted) !== null,
  howToRestart: (run, { quoted }) => run.reach(...quoted) !== null,
  howToDisrupt: (run, { quoted, server, value }) =>
    run.reach(...quoted, run.line.played.text, `S${server} is in term ${value}`) !== null,
  howToStartAsLeader: (run, { quoted, server, value }) =>
    run.line.playInstead(...quoted, `S${server} is still leader in term ${value}`)[0]?.status === 'done',
  winsWithDelayed: (run, { server }) => {
    const [arrival, question] = run.line.playInstead(
      `the delayed messages arrive at S${server}`,
      `can S${server} win?`,
    );
    return (
      arrival !== undefined &&
      (listRaftStates(arrival.world)[server - 1]?.role === 'leader' || question?.answer === 'yes')
    );
  },

  // Faults
  haveCrashed: forAll((run, other, { server }) => run.status(other) === 'down' && dependsOn(run, server, other)),
  areFrozen: forAll((run, other, { server }) => run.status(other) === 'paused' && dependsOn(run, server, other)),
  cannotReach: forAll((run, other, { server }) => run.isCut(server, other) && dependsOn(run, server, other)),
  cannotReply: forAll((run, other, { server }) => run.isCut(other, server) && dependsOn(run, server, other)),
  requestsAreLost: isOutsideScripts,
  repliesAreLost: isOutsideScripts,
  appendsFirst: isOutsideScripts,
  replyIsCut: forAll((run, other, { server }) => run.isCut(other, server) && run.sent(other, server).length > 0),
  isDown: (run, { server }) => run.status(server) === 'down',
  isRunning: (run, { server }) => run.status(server) === 'up',
  notPaused: (run, { server }) => run.status(server) === 'up',
  nobodyRuns: (run) => run.ids.every((id) => run.status(id) !== 'up' || !isMember(run, id, id)),
  diskLost: (run, { server }) => run.does(server, 'DiskWiped'),
  inNoGroup: forAll((run, other) => run.ids.every((id) => id === other || run.isCut(id, other))),

  // Messages
  nothingDelayed: (run) => run.after.held.every(({ to }) => !run.isNamed(to)),
  inDelayedMessage: (run, { server, others, value }) =>
    run.after.held.some(({ from, to, message }) => {
      if (from !== server || to !== others[0] || message.type !== 'AppendEntriesRequest') return false;
      const { log, first, count } = message.entries;
      const carried = Array.from({ length: count }, (_, offset) => log.entryAt(first + offset)?.command);
      return carried.some(
        (command) => command !== undefined && (command.kind !== 'client' || formatCommandLabel(command) === value),
      );
    }),
  noSuchRequest: (run) => countFates(run) === 0,
  noSuchReply: (run) => countFates(run) === 0,
  noClientReply: (run) => listClientReplies(run).length === 0,
  noReply: forAll((run, other, { server }) => run.received(other, server).length === 0),
  dropsRequest: (run, said) =>
    isInTerm(run, said) && run.does(said.server, 'StaleRequestRefused') && !run.does(said.server, 'MessageSent'),
  reachesOnly: (run, { server, others }) =>
    run.ids.every((id) => others.includes(id) || run.received(server, id).length === 0),
  reachesNobody: (run, { server }) =>
    run.ids.every((id) => id === server || !isMember(run, server, id) || !canFollow(run, server, id)),

  // Roles and terms
  isLeader: leads,
  stillLeads: leads,
  alreadyLeads: leads,
  staysLeader: leads,
  newerLeader: leads,
  isPausedLeader: (run, said) => leads(run, said) && run.status(said.server) === 'paused',
  isFollower: hasRole('follower'),
  isCandidate: hasRole('candidate'),
  isPreCandidate: hasRole('pre-candidate'),
  notLeader: (run, { server }) => run.is(server).role !== 'leader',
  nobodyLeads: (run) => run.ids.every((id) => run.is(id).role !== 'leader'),
  mustLeaveOffice: (run, { server }) => run.is(server).role === 'leader',
  alreadyFollows: (run, { server }) => run.was(server).role === 'follower',
  termIs: isInTerm,
  otherTerm: isInTerm,
  inNewerTerm: forAll(
    (run, other, { server, value }) => run.is(other).currentTerm === value && isNewer(run, other, server),
  ),
  noNewerTerm: (run, { server }) =>
    !listVoters(run.is(server)).some((id) => run.canTalk(server, id) && isNewer(run, id, server)),
  steppedDown: stepsDown,
  deposed: isDeposed,
  learnsTerm: (run, said) => isDeposed(run, said) && isInTerm(run, said),
  losesQuorum: (run, { server }) =>
    run.facts(server, 'RoleChanged').some(({ decision }) => decision?.rule === 'checkQuorumRule'),
  leavesCluster: (run, { server }) =>
    run.facts(server, 'RoleChanged').some(({ decision }) => decision?.rule === 'removedLeaderRule'),

  // Elections
  wins: hasWon,
  electedLater: (run, said) => hasWon(run, said) && run.was(said.server).currentTerm < Number(said.value),
  timesOutFirst: (run, { server }) => run.was(server).role === 'follower' && run.does(server, 'RoleChanged'),
  contactLapses: (run, { server }) => run.was(server).heardLeaderUs !== null && !run.does(server, 'CandidateIgnored'),
  noElection: (run, { server }) => run.does(server, 'TimerFired') && run.is(server).role !== 'leader',
  preCandidate: (run, { server }) => run.facts(server, 'RoleChanged').some(({ to }) => to === 'pre-candidate'),
  pastPreVote: (run, { server }) => run.is(server).role !== 'pre-candidate',
  requestsWait: (run, { server }) =>
    run.ids.every((id) => !run.does(id, 'VoteDecided')) && run.is(server).role === 'candidate',
  tooFewVotes: (run, { server }) => {
    const state = run.is(server);
    return (
      state.role !== 'leader' &&
      !(state.role === 'candidate' && isMajority(state, (id) => state.votesGranted.includes(id)))
    );
  },
  jointVotes: (run, { remark, sentence }) =>
    remark.key === 'jointVotes' && countsVotes(run, remark.tally.server, sentence),
  ignoresMajority: (run, { server }) =>
    run.facts(server, 'VoteCounted').some(({ decision }) => decision.brokenBy !== undefined),
  notAsked: forAll((run, candidate, { server }) =>
    run.received(candidate, server).every(({ type }) => type !== 'RequestVoteRequest'),
  ),
  votesFor: forAll(
    (run, other, { server }) =>
      run.is(server).votedFor === other ||
      run.facts(server, 'VoteDecided', run.line.trace).some(({ candidate, granted }) => granted && candidate === other),
  ),
  grantsPreVote: forAll((run, other, { server }) =>
    run
      .facts(server, 'PreVoteDecided', run.line.trace)
      .some(({ candidate, granted }) => granted && candidate === other),
  ),
  refusesAsLeader: (run, said) => refusesForLeader(run, said) && run.is(said.server).role === 'leader',
  refusesAsFollower: refusesForLeader,
  mustCatchUp: (run, { server }) => run.is(server).mayVote === 'onceCaughtUp',
  missedHeartbeats: (run, { server }) =>
    run.was(server).role === 'leader' && run.after.nowUs - run.line.before.nowUs >= run.line.spec.electionTimeout.lowUs,
  untilRequestArrives: (run, { server, value }) =>
    run.ids.some((id) =>
      run
        .sent(server, id, run.line.trace)
        .some((message) => message.type === 'RequestVoteRequest' && message.term === value),
    ),

  // Logs
  lacksEntry,
  noHoles: lacksEntry,
  inLog: (run, said) => !lacksEntry(run, said),
  inSnapshot: (run, { server }) => run.is(server).log.baseIndex > 0,
  storedOn: forAll((run, server, said) => !lacksEntry(run, { ...said, server }) || run.is(server).snapshot !== null),
  nobodyHas: (run, said) => run.ids.every((server) => lacksEntry(run, { ...said, server })),
  logIs: (run, { server, value }) => String(value).split('] [').length === run.is(server).log.toArray().length,
  logIsEmpty: (run, { server }) => run.is(server).log.toArray().length === 0,
  compactedUpTo: (run, { server, value }) => run.is(server).log.baseIndex === value,
  hasNoOp: (run, { server }) => run.was(server).log.toArray().at(-1)?.command.kind === 'noop',
  noOpCommand: (run) => run.sent(CLIENT, getActor(run)).length > 0,
  haveLog: forAll((run, other, { server }) => hasLogOf(run, other, server)),
  stayBehind: forAll((run, other, { server }) => !hasLogOf(run, other, server) || isNewer(run, other, server)),
  notCopied: forAll((run, other, { server }) =>
    run
      .received(other, server)
      .every(
        (reply) =>
          !('matchIndex' in reply) ||
          reply.matchIndex < run.is(server).log.lastIndex ||
          ('success' in reply && !reply.success),
      ),
  ),
  lostAcknowledged: forAll((run, other, { server }) =>
    run
      .sent(other, server, run.line.trace)
      .some((reply) => 'matchIndex' in reply && reply.matchIndex > run.is(other).log.lastIndex),
  ),

  // Commits
  committed: (run, said) => hasCommitted(run, { ...said, server: getActor(run) }),
  alreadyCommitted: hasCommitted,
  commitsLater: hasCommitted,
  commitsEarlier: (run, said) => !hasCommitted(run, said),
  commitIndexIs: hasCommitIndex,
  onlyForFollowers: (run, { server }) => run.is(server).role === 'leader',
  onlyOnLeader: (run, { server }) => run.is(server).role !== 'leader',
  variable: (run, { remark }) => {
    if (remark.key !== 'variable') return false;
    const { expression, actual } = remark;
    const literal = /^S\d$/.test(String(actual)) ? actual : JSON.stringify(actual);
    return run.reach(`expect ${expression} == ${literal}`) !== null;
  },
  committedUpTo: hasCommitIndex,
  lacksQuorum: (run, { server }) => !isMajority(run.is(server), (id) => canFollow(run, server, id)),
  needsOwnEntry: (run, { server }) => run.is(server).log.lastTerm < run.is(server).currentTerm,
  countsOwnEntry: (run, { server, value }) => {
    const { log, currentTerm, commitIndex } = run.is(server);
    const index = Number(value);
    return commitIndex < index && log.termAt(index) === currentTerm && log.termAt(index - 1) !== currentTerm;
  },
  onlyKnownCommits: (run) => run.line.spec.broken.some((rule) => getBrokenRule(rule).falls !== undefined),
  commitIsUnknown: (run, { value }) =>
    run.line.trace.every(({ fact }) => fact.type !== 'Applied' || fact.index !== value),
  unnoticedCommit: (run, { value }) =>
    run.line.trace.every(({ fact }) => fact.type !== 'Applied' || formatCommandLabel(fact.command) !== value),

  // Snapshots
  noSnapshot: (run, { server }) => run.is(server).snapshot === null,
  needsSnapshot: forAll((run, other, { server }) =>
    run.sent(server, other, run.line.trace).some(({ type }) => type === 'InstallSnapshotRequest'),
  ),
  snapshotNotNeeded: forAll((run, other) => !run.does(other, 'SnapshotInstalled')),
  notInstalled: (run, { server }) => !run.does(server, 'SnapshotInstalled'),
  keepsLaterEntries: (run, { server, value }) =>
    run.facts(server, 'SnapshotInstalled').some(({ lastIndex, retained }) => lastIndex === value && retained > 0),
  discardsLog: (run, { server, value }) =>
    run
      .facts(server, 'SnapshotInstalled')
      .some(
        ({ lastIndex, lastTerm }) =>
          lastIndex === value && (run.was(server).log.termAt(lastIndex) ?? lastTerm) !== lastTerm,
      ),

  // Clients
  noClient: (run) => run.line.spec.clients === 0,
  noRequest: (run) => listSentOperations(run).length === 0,
  noRead: (run) => listSentOperations(run).every((label) => !label.endsWith('?')),
  notWaiting: (run) => listClients(run.after.hosts).every(({ pending }) => pending.first === undefined),
  notRunTwice: (run, { value }) => listSentOperations(run).includes(String(value)),
  notLinearizable: (run) => !isLinearizable(listCalls(run.after).filter(({ answer }) => answer !== undefined)),
  isLinearizable: (run) => isLinearizable(listCalls(run.after)),
  notRequested: (run, { value }) => !listSentOperations(run).includes(String(value)),
  request: (run, { remark }) => {
    if (remark.key !== 'request') return false;
    const { request, told } = remark.outcome;
    const endings = run.facts(CLIENT, 'OperationFinished', run.line.trace).map(({ operation }) => operation);
    const result = endings.findLast((ending) => ending.request === request)?.result ?? null;
    return isDeepEqual(told.kind === 'result' ? told.result : null, result);
  },
  value: (run, { value }) => readsValue(run, String(value).replace(/.*=/, '')),
  noValue: (run) => readsValue(run, 'null'),
  opensSession: hasSessions,
  needsSession: hasSessions,
  nothingToRetry: (run) => !isRetried(run),
  appendsRetry: (run, { server, value }) =>
    run.facts(server, 'EntriesAppended').some(({ firstIndex }) => firstIndex === value),
  recognisesRetry: (run, { server }) => isRetried(run) && !run.does(server, 'EntriesAppended'),
  retryWaits: isRetried,
  retrySkipped: (run) => run.ids.some((id) => run.does(id, 'CopyFiltered')),
  retryForgotten: (run) => run.ids.some((id) => run.does(id, 'CommandExpired')),
  retryExpired: (run) => run.ids.some((id) => run.does(id, 'CommandExpired')),
  valueOn: ANSWER,
  noValueOn: ANSWER,
  notAppliedYet: ANSWER,
  willSkipWrite: ANSWER,
  unanswered: (run) => findWaitingRead(run, getActor(run)) !== undefined,
  readUncommitted: (run, { value }) =>
    run.facts(getActor(run), 'EntriesAppended').some(({ firstIndex }) => firstIndex === value),
  redirects: (run, { server }) => run.is(getActor(run)).leaderId === server,
  noRedirect: (run) => [null, getActor(run)].includes(run.is(getActor(run)).leaderId),
  asksForReadIndex: forAll((run, other, { server }) =>
    run.sent(server, other).some(({ type }) => type === 'ReadIndexRequest'),
  ),
  leaseRanOut: hasLeaseValues(({ localUs, leaseUntilUs }) => leaseUntilUs > 0 && leaseUntilUs <= localUs),
  leaseSuspended: hasLeaseValues(({ mayBeReplaced }) => mayBeReplaced),
  noLease: hasLeaseValues(({ leaseUntilUs }) => leaseUntilUs <= 0),

  // Members
  notFollower: forAll((run, other, { server }) => !isMember(run, server, other)),
  alreadyMember: (run, { server }) => isMember(run, getActor(run), server),
  notVoter: (run, { server }) => !run.is(getActor(run)).configuration.voters.includes(server),
  outsideOwnConfiguration: (run, { server }) => !listVoters(run.is(server)).includes(server),
  unawareOfSuccessor: (run, { server }) =>
    run.is(server).role === 'leader' && run.ids.some((id) => isNewer(run, id, server)),
  isLearner: (run, { server }) => isLearner(run, server),
  notLearner: (run, { server }) => !run.is(getActor(run)).configuration.learners.includes(server),
  learnersDoNotCount: forAll(isLearner),
  changeIsStuck: (run, { server }) =>
    run.reach(`S${server} commits entry ${run.is(server).configurationIndex}`) === null,
  finalConfigurationOpen: (run, { server, value }) => {
    const { configuration, configurationIndex, commitIndex } = run.is(server);
    return (
      configuration.old === null &&
      configurationIndex === value &&
      commitIndex < value &&
      run.does(server, 'ConfigurationAdopted')
    );
  },

  // Departures from Raft
  brokenRule: (run, { value }) => run.line.spec.broken.some((rule) => rule === value),
  editedCode: hasCode,
  refusesByCode: hasCode,
  noElectionTimer: hasCode,
  noHeartbeatTimer: hasCode,
  withoutReason: hasCode,
  setByHand: (run) => run.does(getActor(run), 'EditedByHand'),
  forced: isOverruled,
  forcedRefusal: isOverruled,
  nothingForced: (run) => !isOverruled(run),
  notDone: (run) => run.line.played.status !== 'done',
  isFalse: (run) => run.line.played.status === 'refused',

  withoutMajority: forAll((run, other) => !isMajority(run.is(other), (id) => run.canTalk(other, id))),
  withoutRetry: forAll(
    (run, other) => run.is(other).role === 'candidate' && run.line.spec.broken.includes('candidateWaits'),
  ),
  delayedArrive: (run) => run.after.held.length > 0,
  commitment: ANSWER,
  committedEntries: ANSWER,
  committedTwice: ANSWER,
  safeEntries: ANSWER,
  safeAnyway: ANSWER,
  wasCommitted: ANSWER,
  settingsRiskCommit: ANSWER,
  hasNamesake: ANSWER,
  lost: ANSWER,
  notLost: ANSWER,
  assumesFixedMembers: ANSWER,
  logsPossible: ANSWER,
  logsImpossible: ANSWER,
  logsUndecided: ANSWER,
  termHasNoWinner: ANSWER,
  trialWorks: ANSWER,
  trialFails: ANSWER,
  alsoCommitsOwnEntry: ANSWER,
  alsoCommitsEarlier: ANSWER,
  alsoCopiesEarlier: ANSWER,
  alsoDeletes: ANSWER,
  changeStaysUncommitted: ANSWER,
  canWin: ANSWER,
  cannotWin: ANSWER,
  nobodyCanWin: ANSWER,
  canWinInSilence: ANSWER,
  canWinLater: ANSWER,
  cannotWinLater: ANSWER,
  nobodyCanWinLater: ANSWER,
  votesFrom: ANSWER,
  needsLaterTerm: ANSWER,
  mayNeedLaterTerm: ANSWER,
  couldHaveWon: ANSWER,
  disrupts: ANSWER,
  withoutVotes: ANSWER,
  withoutVote: ANSWER,
  skipsElections: ANSWER,
  keepsAskingPreVotes: ANSWER,
  skipsRequests: ANSWER,
  skipsTimeout: ANSWER,
  wouldBeDeposed: ANSWER,
  wouldLead: ANSWER,
  wouldChangeAgain: ANSWER,
  wouldDiffer: ANSWER,
  wouldDisrupt: ANSWER,
  unsettled: ANSWER,
  hasHappened: ANSWER,
  willHappen: ANSWER,
  willHappenAfterElection: ANSWER,
  waitsForOwnEntry: ANSWER,
  electionNeedsLine: ANSWER,
  willNotHappen: ANSWER,
  isPrevented: ANSWER,
  inNoTrialRun: ANSWER,
  mayHappen: ANSWER,
  futureUnknown: ANSWER,
  needsLine: ANSWER,
  briefPause: ANSWER,
  nobodyWillWin: ANSWER,
  willWin: ANSWER,
  mayWin: ANSWER,
  onlyPossibleWinner: ANSWER,
};
