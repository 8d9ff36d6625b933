import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { World } from '#engine/cluster/types.ts';
import { peersOf, type Server } from '#raft/server.ts';
import type { ManuallyDrivenCluster } from './manual-cluster.ts';

/** Returns every "why not" question that a user could ask about this world. */
export function listAllOpenWhyNotQuestions(world: World): WhyNotQuestion[] {
  const servers = world.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
  const clients = world.hosts.flatMap(({ state }) => (state.kind === 'client' ? [state] : []));
  const leads = world.hosts.some(({ up, state }) => up && state.kind === 'server' && state.raft.role === 'leader');
  return [
    ...entryQuestions(servers),
    ...(leads ? [] : [{ kind: 'anyLeader' } as const]),
    ...servers.filter(({ role }) => role !== 'leader').map(({ id }) => ({ kind: 'lead', server: id }) as const),
    ...servers
      .filter(({ role }) => role === 'follower' || role === 'pre-candidate')
      .map(({ id }) => ({ kind: 'stand', server: id }) as const),
    ...servers.flatMap((candidate) => voteQuestions(candidate, servers)),
    ...clients.flatMap(({ address: client, pending }) =>
      [...pending].map(({ request }) => ({ kind: 'answer', client, request }) as const),
    ),
  ];
}

/** Returns a question for each peer that has not voted for this candidate in its term. */
function voteQuestions(candidate: Server, servers: readonly Server[]): WhyNotQuestion[] {
  if (candidate.role !== 'candidate') return [];
  const peers = peersOf(candidate);
  return servers
    .filter(({ id, votedFor, currentTerm }) => {
      const isCounted = 'votesGranted' in candidate && candidate.votesGranted.includes(id);
      const hasVoted = isCounted || (votedFor === candidate.id && currentTerm === candidate.currentTerm);
      return peers.includes(id) && !hasVoted;
    })
    .map(({ id: voter }) => ({ kind: 'vote', voter, candidate: candidate.id }));
}

/** For every entry in any log, returns the applicable questions: why it is not committed, not stored or not applied. */
function entryQuestions(servers: readonly Server[]): WhyNotQuestion[] {
  const questions: WhyNotQuestion[] = [];
  const seen = new Set<string>();
  for (const { log } of servers) {
    for (let index = log.baseIndex + 1; index <= log.lastIndex; index++) {
      const term = log.termAt(index) ?? 0;
      if (seen.has(`${index}.${term}`)) continue;
      seen.add(`${index}.${term}`);
      const has = ({ log: other }: Server): boolean => index < other.baseIndex || other.termAt(index) === term;
      if (!servers.some((server) => server.commitIndex >= index && has(server))) {
        questions.push({ kind: 'commit', index, term });
      }
      for (const server of servers) {
        if (!has(server)) questions.push({ kind: 'store', server: server.id, index, term });
        if (server.lastApplied < index) questions.push({ kind: 'apply', server: server.id, index, term });
      }
    }
  }
  return questions;
}

/** Whether the outcome that the question asks about has happened, judged from the state alone. */
export function hasQuestionOutcomeHappened(lab: ManuallyDrivenCluster, question: WhyNotQuestion): boolean {
  const has = ({ log }: Server, index: number, term: number): boolean =>
    index < log.baseIndex || log.termAt(index) === term;
  switch (question.kind) {
    case 'commit':
      return lab.servers.some(
        (server) => server.commitIndex >= question.index && has(server, question.index, question.term),
      );
    case 'lead':
      return lab.server(question.server).role === 'leader';
    case 'anyLeader':
      return lab.servers.some(({ role }) => role === 'leader');
    case 'stand':
      return ['candidate', 'leader'].includes(lab.server(question.server).role);
    case 'vote': {
      const voter = lab.server(question.voter);
      const candidate = lab.server(question.candidate);
      return voter.votedFor === candidate.id && voter.currentTerm === candidate.currentTerm;
    }
    case 'store':
      return has(lab.server(question.server), question.index, question.term);
    case 'apply':
      return lab.server(question.server).lastApplied >= question.index;
    case 'answer': {
      const { state } = lab.run.host(question.client);
      if (state.kind !== 'client') return false;
      for (let place = 0; place < state.finished.length; place++) {
        const finished = state.finished.get(place);
        // An expired session also counts as an answer, although not the one the client wanted (sessionRule).
        if (finished?.request === question.request) return ['applied', 'sessionExpired'].includes(finished.reason);
      }
      return false;
    }
  }
}
