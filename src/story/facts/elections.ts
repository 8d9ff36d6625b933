import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { countVotersAmong, isVoter, majority } from '#raft/configuration.ts';
import type { PreVoteRequest, RequestVoteRequest } from '#raft/messages.ts';
import { isRuleReplaced } from '#timeline/decisions.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getRequestOutcome } from '../exchanges.ts';
import { findObjection, isRefusal, isSplitVote, listPossibleVoters, type Objection } from '../reasons.ts';
import {
  changesTermOrRole,
  findFact,
  getReceived,
  getServerStates,
  runsEditedCode,
  type StoryStep,
  startsElection,
  startsPreVote,
  stepsDown,
  winsElection,
} from '../story-step.ts';
import type { Statement, StatementOf } from './types.ts';

export function getVoteRequest(step: StoryStep): RequestVoteRequest | PreVoteRequest | null {
  const message = getReceived(step)?.message;
  return message?.type === 'RequestVoteRequest' || message?.type === 'PreVoteRequest' ? message : null;
}

/** Reads that a leader steps down, or that another server becomes a follower or enters a term as one. */
export function readNewFollower(step: StoryStep): StatementOf<'stepsDown' | 'follows'>[] {
  const states = getServerStates(step);
  if (states === null || !changesTermOrRole(step)) return [];
  const { was, is } = states;
  const term = is.currentTerm;

  if (!stepsDown(step)) {
    const leader = runsEditedCode(step) ? findRequestingLeader(step, term) : is.leaderId;
    const wasCandidate = was.role === 'candidate' && leader !== null;
    const refuser = findRefuser(step);
    return is.role === 'follower' ? [{ kind: 'follows', leader, term, wasCandidate, refuser }] : [];
  }

  const sender = getReceived(step)?.from ?? null;
  if (term > was.currentTerm && sender !== null) {
    const isOutsider = getVoteRequest(step) !== null && !isVoter(was.configuration, sender);
    return [{ kind: 'stepsDown', cause: isOutsider ? 'outsider' : 'newerTerm', term, sender }];
  }
  const rule = findFact(step, 'RoleChanged')?.decision?.rule;
  if (rule === 'checkQuorumRule') return [{ kind: 'stepsDown', cause: 'noQuorum', term, sender: null }];
  return [{ kind: 'stepsDown', cause: rule === 'removedLeaderRule' ? 'removed' : 'other', term, sender: null }];
}

/**
 * Returns the leader of `term` whose request arrives in this step, or null. A program may keep `currentLeader` in any
 * way or not at all, so only such a request shows whom it follows.
 */
function findRequestingLeader(step: StoryStep, term: number): number | null {
  const request = getReceived(step);
  if (request === null) return null;

  const { from, message } = request;
  const isFromLeader = message.type === 'AppendEntriesRequest' || message.type === 'InstallSnapshotRequest';
  return isFromLeader && message.term === term ? from : null;
}

function findRefuser(step: StoryStep): number | null {
  const reply = getReceived(step);
  const isRefused = reply !== null && 'voteGranted' in reply.message && !reply.message.voteGranted;
  return isRefused ? reply.from : null;
}

export function readElection(step: StoryStep, timeline: Timeline): Statement[] {
  return [
    ...readIrregularRole(step),
    ...readCampaign(step),
    ...readVote(step, timeline.spec),
    ...readDeadlock(step, timeline),
    ...readWin(step),
  ];
}

function readIrregularRole(step: StoryStep): Statement[] {
  const server = getRaftState(step.after);
  if (server === null || server.role === 'follower' || !runsEditedCode(step) || !changesTermOrRole(step)) return [];

  const isElection = startsElection(step) || startsPreVote(step) || winsElection(step);
  if (isElection) return [];

  return [{ kind: 'takesRole', role: server.role, term: server.currentTerm }];
}

function readCampaign(step: StoryStep): Statement[] {
  const server = getRaftState(step.after);
  const isPreVote = !startsElection(step);
  if (server === null || (isPreVote && !startsPreVote(step))) return [];

  const campaign: Statement = { kind: 'campaigns', term: server.currentTerm + (isPreVote ? 1 : 0), isPreVote };
  const received = getReceived(step);
  if (received?.message.type !== 'TimeoutNowRequest') return [campaign];
  return [{ kind: 'toldToTakeOver', leader: received.from }, campaign];
}

/**
 * Returns Raft's objection to a candidate, which explains a refusal only if the vote rule in use makes the same check.
 */
function explainRefusal(step: StoryStep, spec: ClusterSpec): Objection | null {
  const objection = findObjection(step);
  const decision = (findFact(step, 'VoteDecided') ?? findFact(step, 'PreVoteDecided'))?.decision;
  if (objection === null || decision === undefined) return objection;

  const { kind } = objection;
  const isAboutLog = kind === 'olderLog' || kind === 'shorterLog';
  if (decision.brokenBy !== undefined || (isAboutLog && isRuleReplaced(spec, decision))) return null;

  const ignoresOwnVote = spec.broken.includes('voteTwice') && getRaftState(step.before)?.role === 'follower';
  return ignoresOwnVote && (kind === 'voted' || kind === 'votedForItself') ? null : objection;
}

function readVote(step: StoryStep, spec: ClusterSpec): Statement[] {
  const request = getVoteRequest(step);
  const voter = getRaftState(step.before);
  if (request === null || voter === null) return [];

  const candidate = request.candidateId;
  const outcome = getRequestOutcome(step);
  const isPreVote = request.type === 'PreVoteRequest';
  if (isRefusal(step)) {
    const objection = explainRefusal(step, spec);
    return [{ kind: 'refuses', candidate, isPreVote, isIgnored: outcome !== 'refused', objection }];
  }
  if (outcome !== 'accepted') return [];

  const isRepeated = !isPreVote && voter.currentTerm === request.term && voter.votedFor === candidate;
  return [{ kind: 'votes', candidate, isPreVote, isRepeated }];
}

/** Whether elections follow Raft's own rules. Under others, a server may vote twice or win without a majority. */
function hasRaftElections({ rules, broken, code }: ClusterSpec): boolean {
  return code === undefined && broken.length === 0 && (rules?.vote ?? rules?.win ?? rules?.stepDown) === undefined;
}

/** Reads that the step splits the vote, or leaves a candidate with all the votes that it can get. */
function readDeadlock(step: StoryStep, { spec, laneChanges }: Timeline): Statement[] {
  const states = getServerStates(step);
  if (states === null || !hasRaftElections(spec)) return [];
  const { was, is } = states;
  const { configuration, currentTerm: term } = is;
  // One count does not describe the two majorities of a joint configuration.
  if (configuration.old !== null || configuration.voters.length === 0) return [];
  const needed = majority(configuration);

  if (startsElection(step) || getVoteRequest(step) !== null) {
    const hosts = step.hosts.map((host) => (host.address === step.host ? (step.before ?? host) : host));
    const splits = isSplitVote(step, term) && !isSplitVote({ ...step, hosts }, term);
    if (!splits) return [];

    const win = laneChanges.find(
      (change) => change.step < step.step && change.role === 'leader' && change.term === term,
    );
    if (win !== undefined) return [{ kind: 'alreadyWon', term, winner: win.address }];
    // An entry of the term shows that it was won before the run began.
    return listRaftStates(step).some(({ log }) => log.lastTerm === term) ? [] : [{ kind: 'splitVote', term, needed }];
  }

  if (was.role !== 'candidate' || is.role !== 'candidate' || getReceived(step) === null) return [];
  const votes = countVotersAmong(configuration.voters, is.votesGranted);
  const possible = countVotersAmong(configuration.voters, listPossibleVoters(step, is.id, term));
  const isLastVote = is.votesGranted.length > was.votesGranted.length && votes === possible;
  return isLastVote && votes < needed && !isSplitVote(step, term) ? [{ kind: 'tooFewVotes', votes, needed }] : [];
}

function readWin(step: StoryStep): Statement[] {
  const states = getServerStates(step);
  if (states === null || !winsElection(step)) return [];

  const win: Statement = {
    kind: 'wins',
    term: states.is.currentTerm,
    lastTerm: states.was.log.lastTerm,
    outranked: [],
  };
  const received = getReceived(step);
  if (received?.message.type !== 'RequestVoteResponse' || !received.message.voteGranted) return [win];
  return [{ kind: 'decidingVote', voter: received.from }, win];
}
