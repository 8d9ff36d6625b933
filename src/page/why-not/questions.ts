import { createStore } from 'zustand/vanilla';
import { formatOperation } from '../../engine/cluster/command-text.ts';
import type { ClusterHost, Fact, World } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { peersOf, type Server } from '../../raft/server.ts';
import type { WhyNotQuestion } from '../../run/why-not/why-not.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import { type CommandContext, contextOf } from '../state/command.ts';
import { appStore } from '../state/hooks.ts';
import { focusAgain, type MenuTarget } from '../state/open-menu.ts';
import { openPanel } from '../state/panels.ts';
import { currentTimeline } from '../state/store.ts';
import type { AppStore, Selection } from '../state/types.ts';

interface Asked {
  readonly question: WhyNotQuestion;
  /** What was selected then: whoever selects something else wants to see that. */
  readonly selection: Selection | null;
  /** What gets the focus back. */
  readonly opener: Element | null;
}

/** What is asked; null when nothing is. */
export const asked = createStore<Asked | null>()(() => null);
let stop: (() => void) | null = null;

/** Asks why something has not happened: the answer stands in Details, and the run stands still for it. */
export function ask(question: WhyNotQuestion): void {
  const { selection, playing, pause } = appStore.getState();
  if (playing) pause();
  openPanel('details');
  stop ??= appStore.subscribe((state) => {
    const current = asked.getState();
    if (current !== null && state.selection !== current.selection) closeAnswer(false);
  });
  asked.setState({ question, selection, opener: document.activeElement }, true);
}

export function closeAnswer(givesFocusBack = true): void {
  const opener = asked.getState()?.opener ?? null;
  stop?.();
  stop = null;
  asked.setState(null, true);
  if (givesFocusBack) focusAgain(opener);
}

/** Asks why what is selected has not happened, or what the cluster waits for. */
export function askAboutSelection(store: AppStore): void {
  const context = contextOf(currentTimeline(store).worldAt(store.cursor.step), store);
  const [first] = targetsOf(store).flatMap((target) => questionsAbout(target, context));
  if (first === undefined) store.setNotice({ kind: 'info', text: context.text.whyNot.nothingOpen });
  else ask(first.question);
}

/** What is selected; else the event on show, then the cluster, then each client. */
function targetsOf(store: AppStore): readonly MenuTarget[] {
  const { selection, cursor } = store;
  if (selection !== null) return [selection];
  const event = pickPrincipalEvent(currentTimeline(store).eventsOf(cursor.step));
  const shown: MenuTarget[] = event === null ? [] : [{ kind: 'event', step: event.step, i: event.i }];
  const clients = currentTimeline(store)
    .worldAt(cursor.step)
    .hosts.filter(({ address }) => isClient(address));
  return [...shown, { kind: 'cluster' }, ...clients.map(({ address: id }): MenuTarget => ({ kind: 'client', id }))];
}

/** A question that can be asked about a thing, and what it is called there. */
interface Offer {
  readonly id: string;
  readonly label: string;
  readonly question: WhyNotQuestion;
}

const offer = (id: string, label: string, question: WhyNotQuestion): Offer => ({ id, label, question });

/** What has not happened to a thing, and can be asked about. */
export function questionsAbout(target: MenuTarget, context: CommandContext): readonly Offer[] {
  switch (target.kind) {
    case 'server':
      return aboutServer(target.id, context);
    case 'client':
      return aboutClient(target.id, context);
    case 'entry':
      return aboutEntry(target.index, target.term, context);
    case 'event':
      return aboutEvent(target.step, target.i, context);
    case 'cluster':
      return aboutCluster(context);
    default:
      return [];
  }
}

function serversIn(world: World): Server[] {
  return world.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
}

function isLeading({ up, state }: ClusterHost): boolean {
  return up && state.kind === 'server' && state.raft.role === 'leader';
}

function aboutServer(id: number, { world, text, name }: CommandContext): Offer[] {
  const { questions } = text.whyNot;
  const server = serversIn(world).find((other) => other.id === id);
  if (server === undefined) return [];
  const { role, lastApplied } = server;
  const offers: Offer[] = [];
  if (role === 'leader') {
    const open = server.commitIndex + 1;
    const term = server.log.termAt(open);
    if (term !== undefined && committedElsewhere(world, server.commitIndex) === null) {
      offers.push(offer('whyCommit', questions.commitAt(open), { kind: 'commit', index: open, term }));
    }
  } else offers.push(offer('whyLead', questions.lead, { kind: 'lead', server: id }));
  if (role === 'follower' || role === 'pre-candidate') {
    offers.push(offer('whyStand', questions.stand, { kind: 'stand', server: id }));
  }
  if (role === 'candidate') {
    for (const voter of peersOf(server).filter((other) => !server.votesGranted.includes(other))) {
      offers.push(offer(`whyVote${voter}`, questions.vote(name(voter)), { kind: 'vote', voter, candidate: id }));
    }
  }
  const behind = committedElsewhere(world, lastApplied);
  if (behind !== null) {
    offers.push(offer('whyApply', questions.apply(behind.index), { kind: 'apply', server: id, ...behind }));
  }
  return offers;
}

/** The first entry after `lastApplied` that somebody knows to be committed. */
function committedElsewhere(world: World, lastApplied: number): { index: number; term: number } | null {
  const index = lastApplied + 1;
  for (const { commitIndex, log } of serversIn(world)) {
    const term = log.termAt(index);
    if (commitIndex >= index && term !== undefined) return { index, term };
  }
  return null;
}

function aboutClient(client: number, { world, text }: CommandContext): Offer[] {
  const state = world.hosts.find(({ address }) => address === client)?.state;
  if (state?.kind !== 'client') return [];
  const waiting = [
    ...[...state.pending].map(({ request, operation }) => ({ request, operation })),
    ...state.queued.map(({ request, order }) => ({ request, operation: order.operation })),
  ];
  const { answer } = text.whyNot.questions;
  return waiting.map(({ request, operation }) =>
    offer(`whyAnswer${request}`, answer(formatOperation(operation)), { kind: 'answer', client, request }),
  );
}

function aboutEntry(index: number, term: number, { world, text, name }: CommandContext): Offer[] {
  const { questions } = text.whyNot;
  const servers = serversIn(world);
  const has = ({ log }: Server): boolean => index < log.baseIndex || log.termAt(index) === term;
  const isCommitted = servers.some((server) => server.commitIndex >= index && has(server));
  const offers = isCommitted ? [] : [offer('whyCommit', questions.commit, { kind: 'commit', index, term })];
  for (const server of servers) {
    const { id: on } = server;
    if (!has(server)) {
      offers.push(offer(`whyStore${on}`, questions.storeOn(name(on)), { kind: 'store', server: on, index, term }));
    } else if (isCommitted && server.lastApplied < index) {
      offers.push(offer(`whyApply${on}`, questions.applyOn(name(on)), { kind: 'apply', server: on, index, term }));
    }
  }
  return offers;
}

/** A vote, or pre-vote, that was refused: it is asked about as things are at the cursor. */
function aboutEvent(step: number, i: number, { store, text, name }: CommandContext): Offer[] {
  const timeline = currentTimeline(store);
  const event = step <= timeline.steps ? timeline.eventsOf(step)[i] : undefined;
  if (event === undefined || event.server === null) return [];
  const candidate = refusedCandidate(event.fact);
  if (candidate === null) return [];
  const label = text.whyNot.questions.voteFor(name(candidate));
  return [offer('whyVote', label, { kind: 'vote', voter: event.server, candidate })];
}

/** Whom an event refuses a vote. */
function refusedCandidate(fact: Fact): number | null {
  if (fact.type === 'CandidateIgnored') return fact.candidate;
  const isVote = fact.type === 'VoteDecided' || fact.type === 'PreVoteDecided';
  return isVote && !fact.granted ? fact.candidate : null;
}

function aboutCluster({ world, text }: CommandContext): Offer[] {
  const { questions } = text.whyNot;
  if (!world.hosts.some(isLeading)) return [offer('whyLeader', questions.anyLeader, { kind: 'anyLeader' })];
  const [index, term] = firstUncommitted(serversIn(world));
  if (term === undefined) return [];
  return [offer('whyCommit', questions.commitAt(index), { kind: 'commit', index, term })];
}

/** The first entry that nobody knows to be committed, as the leader of the newest term has it. */
function firstUncommitted(servers: readonly Server[]): readonly [index: number, term: number | undefined] {
  const index = Math.max(0, ...servers.map(({ commitIndex }) => commitIndex)) + 1;
  const leaders = servers.filter(({ role }) => role === 'leader').sort((a, b) => b.currentTerm - a.currentTerm);
  return [index, leaders[0]?.log.termAt(index)];
}
