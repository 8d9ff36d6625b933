import { type EntryId, hasEntry, isCommitted } from '#analysis/logs/entry-copies.ts';
import type { PanelQuestion } from '#analysis/preconditions/question.ts';
import { assertNever } from '#base/assert.ts';
import { formatOperation } from '#engine/cluster/command-text.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterHost, Fact, World } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { peersOf, type Server } from '#raft/server.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { askWhyNot } from '../layout/panes.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { type CommandContext, createCommandContext } from '../store/command.ts';
import { currentTimeline } from '../store/selectors.ts';
import type { AppStore } from '../store/types.ts';
import type { MenuTarget } from '../store/view/view-types.ts';

/** Asks the first applicable "why not?" question about the selection or, without one, about the cluster. */
export function askWhyNotAboutSelection(store: AppStore): void {
  const context = createCommandContext(currentTimeline(store).worldAt(store.cursor.step), store);
  const [first] = listCandidateTargets(store).flatMap((target) => listWhyNotQuestions(target, context));
  if (first !== undefined) askWhyNot(first.question);
  // Of a cluster that works, the answer describes the latest outage.
  else if (store.selection === null) askWhyNot({ kind: 'anyLeader' });
  else store.setNotice({ kind: 'info', text: context.texts.whyNot.nothingOpen });
}

/** Returns the selection or, without one, the current event, the cluster and each client, in that order. */
function listCandidateTargets(store: AppStore): readonly MenuTarget[] {
  const { selection, cursor } = store;
  if (selection !== null) return [selection];
  const event = pickPrincipalEvent(currentTimeline(store).eventsOf(cursor.step));
  const shown: MenuTarget[] = event === null ? [] : [{ kind: 'event', step: event.step, i: event.i }];
  const clients = currentTimeline(store)
    .worldAt(cursor.step)
    .hosts.filter(({ address }) => isClient(address));
  return [...shown, { kind: 'cluster' }, ...clients.map(({ address: id }): MenuTarget => ({ kind: 'client', id }))];
}

/** A question that can be asked about a target, with its menu label. */
interface QuestionOption {
  readonly id: string;
  readonly label: string;
  readonly question: PanelQuestion;
}

const option = (id: string, label: string, question: PanelQuestion): QuestionOption => ({ id, label, question });

/** Returns the questions about what may yet happen. They are answered by trial, which a recorded run does not allow. */
export function listProspectQuestions(target: MenuTarget, { store, texts }: CommandContext): readonly QuestionOption[] {
  const { spec } = currentTimeline(store);
  if (isSmallProtocol(spec) || spec.recorded !== undefined) return [];

  const { questions } = texts.whyNot;
  if (target.kind === 'entry')
    return [option('canLose', questions.lose, { kind: 'lose', index: target.index, term: target.term })];
  return target.kind === 'cluster' ? [option('whoCanWin', questions.winners, { kind: 'winners' })] : [];
}

/** Returns the "why not?" questions about things that have not happened to a target. */
export function listWhyNotQuestions(target: MenuTarget, context: CommandContext): readonly QuestionOption[] {
  switch (target.kind) {
    case 'server':
      return aboutServer(target.id, context);
    case 'client':
      return aboutClient(target.id, context);
    case 'entry':
      return aboutEntry(target.index, target.term, context);
    case 'event':
      return aboutEvent(target.step, context);
    case 'cluster':
      return aboutCluster(context);
    case 'link':
    case 'message':
    case 'messages':
    case 'page':
    case 'mark':
    case 'command':
    case 'speed':
    case 'actions':
      return [];
    default:
      return assertNever(target);
  }
}

function isLeading({ up, state }: ClusterHost): boolean {
  return up && state.kind === 'server' && state.raft.role === 'leader';
}

/**
 * Returns the menu option that asks why an entry is not committed. An entry can be committed before its leader knows
 * it. Its lock says so, and the question must not deny it.
 */
function askAboutCommit(entry: EntryId, label: string, { store, world, texts, name }: CommandContext): QuestionOption {
  const { spec, commitments } = currentTimeline(store);
  const moment = { spec, world, committed: commitments.getActualCommitPoint(spec, world) };
  const leader = findCurrentLeader(world);
  const isKnownToNobody = leader !== null && !getHiddenValues(store).commitment && isCommitted(moment, entry);
  const shown = isKnownToNobody ? texts.whyNot.questions.knowsCommit(name(leader.raft.id), entry.index) : label;
  return option('whyCommit', shown, { kind: 'commit', ...entry });
}

function aboutServer(id: number, context: CommandContext): QuestionOption[] {
  const { world, texts, name } = context;
  const { questions } = texts.whyNot;
  const server = listRaftStates(world).find((other) => other.id === id);
  if (server === undefined) return [];

  const { role, lastApplied } = server;
  const options: QuestionOption[] = [];
  if (role === 'leader') {
    const open = server.commitIndex + 1;
    const term = server.log.termAt(open);
    if (term !== undefined && findNextCommittedEntry(world, server.commitIndex) === null) {
      options.push(askAboutCommit({ index: open, term }, questions.commitAt(open), context));
    }
  } else options.push(option('whyLead', questions.lead, { kind: 'lead', server: id }));
  if (role === 'follower' || role === 'pre-candidate') {
    options.push(option('whyStand', questions.stand, { kind: 'stand', server: id }));
  }
  if (role === 'candidate') {
    for (const voter of peersOf(server).filter((other) => !server.votesGranted.includes(other))) {
      options.push(option(`whyVote${voter}`, questions.vote(name(voter)), { kind: 'vote', voter, candidate: id }));
    }
  }

  const behind = findNextCommittedEntry(world, lastApplied);
  if (behind !== null) {
    options.push(option('whyApply', questions.apply(behind.index), { kind: 'apply', server: id, ...behind }));
  }
  return options;
}

/** Returns the entry right after `lastApplied` if some server knows that it is committed, else null. */
function findNextCommittedEntry(world: World, lastApplied: number): { index: number; term: number } | null {
  const index = lastApplied + 1;
  for (const { commitIndex, log } of listRaftStates(world)) {
    const term = log.termAt(index);
    if (commitIndex >= index && term !== undefined) return { index, term };
  }
  return null;
}

function aboutClient(client: number, { world, texts }: CommandContext): QuestionOption[] {
  const state = world.hosts.find(({ address }) => address === client)?.state;
  if (state?.kind !== 'client') return [];
  const waiting = [
    ...[...state.pending].map(({ request, operation }) => ({ request, operation })),
    ...state.queued.map(({ request, order }) => ({ request, operation: order.operation })),
  ];
  const { answer } = texts.whyNot.questions;
  return waiting.map(({ request, operation }) =>
    option(`whyAnswer${request}`, answer(formatOperation(operation)), { kind: 'answer', client, request }),
  );
}

function aboutEntry(index: number, term: number, context: CommandContext): QuestionOption[] {
  const { world, texts, name } = context;
  const { questions } = texts.whyNot;
  const servers = listRaftStates(world);
  const has = ({ log }: Server): boolean => hasEntry(log, { index, term });
  const isKnown = servers.some((server) => server.commitIndex >= index && has(server));
  const options = isKnown ? [] : [askAboutCommit({ index, term }, questions.commit, context)];
  for (const server of servers) {
    const { id: on } = server;
    if (!has(server)) {
      options.push(option(`whyStore${on}`, questions.storeOn(name(on)), { kind: 'store', server: on, index, term }));
    } else if (isKnown && server.lastApplied < index) {
      options.push(option(`whyApply${on}`, questions.applyOn(name(on)), { kind: 'apply', server: on, index, term }));
    }
  }
  return options;
}

/** Offers a question for a step that refused a vote or pre-vote. It is answered for the state at the cursor. */
function aboutEvent(step: number, { store, texts, name }: CommandContext): QuestionOption[] {
  const timeline = currentTimeline(store);
  const events = step <= timeline.steps ? timeline.eventsOf(step) : [];
  const event = events.find(({ fact }) => refusedCandidate(fact) !== null);
  const candidate = event === undefined ? null : refusedCandidate(event.fact);
  if (event === undefined || event.server === null || candidate === null) return [];
  const label = texts.whyNot.questions.voteFor(name(candidate));
  return [option('whyVote', label, { kind: 'vote', voter: event.server, candidate })];
}

/** Returns the candidate to which this event refuses a vote, or null. */
function refusedCandidate(fact: Fact): number | null {
  if (fact.type === 'CandidateIgnored') return fact.candidate;
  const isVote = fact.type === 'VoteDecided' || fact.type === 'PreVoteDecided';
  return isVote && !fact.granted ? fact.candidate : null;
}

function aboutCluster(context: CommandContext): QuestionOption[] {
  const { world, texts } = context;
  const { questions } = texts.whyNot;
  if (!world.hosts.some(isLeading)) return [option('whyLeader', questions.anyLeader, { kind: 'anyLeader' })];
  const [index, term] = firstUncommitted(listRaftStates(world));
  if (term === undefined) return [];
  return [askAboutCommit({ index, term }, questions.commitAt(index), context)];
}

/** Returns the first index that no server knows to be committed, with its term in the newest leader's log. */
function firstUncommitted(servers: readonly Server[]): readonly [index: number, term: number | undefined] {
  const index = Math.max(0, ...servers.map(({ commitIndex }) => commitIndex)) + 1;
  const leaders = servers.filter(({ role }) => role === 'leader').sort((a, b) => b.currentTerm - a.currentTerm);
  return [index, leaders[0]?.log.termAt(index)];
}
