import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { Server } from '#raft/server.ts';
import { en } from '../../../../english.ts';
import type { RunMoment } from '../../../../features/why-not/model/observed.ts';
import { exactly, patternOf } from '../../../../text-patterns.ts';
import { checkFacts, type FactCheck, type MessageFact, mergeChecks, splitStatements } from '../facts.ts';
import { ELECTION_TIMER_FROZEN, PRESENT_FACTS } from '../present-facts.ts';
import { readMessage } from '../reading.ts';
import { Answer } from './answer.ts';
import { CLIENT_FACTS } from './client-facts.ts';
import { ELECTION_FACTS } from './election-facts.ts';
import { ENTRY_FACTS } from './entry-facts.ts';
import { OBSTACLE_FACTS, withoutViolationFinding } from './obstacle-facts.ts';

export const ANSWER_FACTS: readonly MessageFact<Answer>[] = [
  ...PRESENT_FACTS,
  ...ELECTION_FACTS,
  ...ENTRY_FACTS,
  ...CLIENT_FACTS,
  ...OBSTACLE_FACTS,
];

const { conditions, onceLeader } = en.whyNotTexts;

/** A statement about the time after an election. */
const ONCE_ELECTED = exactly(patternOf(onceLeader, { server: /S(?<id>\d)/, sentence: /(?<statement>.+)/ }));

/** The messages about the server whose election an answer describes. */
const ABOUT_CANDIDATE = [
  ...[conditions.noneLeads, conditions.leaderMustGo, conditions.mayStand, conditions.hasNoVote],
  ...[conditions.votesNeeded, conditions.bothVotesNeeded, conditions.votesHeld, conditions.bothVotesHeld],
  ...[
    conditions.timerOut,
    conditions.timerRuns,
    conditions.timerOverdue,
    conditions.timerStopped,
    ELECTION_TIMER_FROZEN,
  ],
  ...[conditions.nextElection, conditions.noNextElection, conditions.lastElection, conditions.neverEnoughVotes],
  ...[en.outages.futures.hearsLeader, en.leadership.causes.timersStopped],
];

/** "S3 would grant its vote" is about the server in the question, or else the one whose election the answer describes. */
function findCandidate(question: WhyNotQuestion, lines: readonly string[]): number {
  if (question.kind === 'vote') return question.candidate;
  if (question.kind === 'lead' || question.kind === 'stand') return question.server;

  const text = lines.join(' ');
  const [first] = ABOUT_CANDIDATE.flatMap((message) => readMessage(message, text)).sort((a, b) => a.start - b.start);
  return first?.values['server'] ?? first?.values['names'] ?? 0;
}

/** "S2 still thinks that S5 is the leader" ends like a message that says who leads, but does not claim that. */
function checkStatement(text: string, at: Answer): FactCheck {
  const isBelief = readMessage(conditions.otherLeaderKnown, text).length > 0;
  return checkFacts(text, at, isBelief ? CLIENT_FACTS : ANSWER_FACTS);
}

function completeWrites(at: Answer, server: Server): Server {
  const { currentTerm: term, votedFor, log, snapshot } = server;
  const written = { term, votedFor, lastIndex: log.lastIndex, lastTerm: log.lastTerm };
  return at.step(server, { type: 'WriteCompleted', ...written, snapshotIndex: snapshot?.lastIndex ?? 0 }).next;
}

/**
 * Returns the moments at which the server has just won a term with everybody's votes and nothing else has changed: with
 * its first write as the leader, and before it.
 */
function elect(at: Answer, server: Server, term: number): Answer[] {
  const timedOut = () =>
    at.step(
      { ...server, role: 'follower', currentTerm: term - 1 },
      { type: 'ElectionTimerFired' },
      { switches: { preVote: false } },
    ).next;
  const message = { type: 'RequestVoteResponse', term, voteGranted: true } as const;
  const winner = at.servers.reduce(
    (next, { id: from }) => at.step(next, { type: 'MessageReceived', from, message }).next,
    completeWrites(at, term === server.currentTerm ? server : timedOut()),
  );
  const written = completeWrites(at, winner);
  return [written, winner].map((raft) => {
    const disk = raft === written ? raft : server;
    const hosts = at.world.hosts.map((host) =>
      host.address === server.id && host.state.kind === 'server'
        ? { ...host, up: true, disk, state: { ...host.state, raft } }
        : host,
    );
    return new Answer({ spec: at.spec, world: { ...at.world, hosts } }, at.question, server.id);
  });
}

/** An answer does not say which term the candidate will win, but all its statements must be true of the same one. */
function checkOnceElected(at: Answer, statements: readonly string[]): FactCheck[] {
  const server = at.servers[at.candidate - 1];
  if (server === undefined || statements.length === 0) return [];
  const later = at.servers.map(({ currentTerm }) => currentTerm + 1).filter((term) => term > server.currentTerm);
  return [...new Set([...(server.role === 'candidate' ? [server.currentTerm] : []), ...later])]
    .flatMap((term) => elect(at, server, term))
    .map((then) =>
      mergeChecks(
        statements.map((text) => checkStatement(text, then)),
        'once elected: ',
      ),
    )
    .sort((a, b) => a.wrong.length - b.wrong.length)
    .slice(0, 1);
}

/** Checks the paragraphs and conditions of an answer without a forecast. */
export function checkAnswer(lines: readonly string[], moment: RunMoment, question: WhyNotQuestion): FactCheck {
  const at = new Answer(moment, question, findCandidate(question, lines));
  const statements = lines.flatMap((line) => splitStatements(withoutViolationFinding(line), ANSWER_FACTS));
  const later = statements.map((text) => ONCE_ELECTED.exec(text)).filter((match) => match !== null);
  const wrong = later.filter(({ groups }) => Number(groups?.['id']) !== at.candidate).map(([text]) => text);
  return mergeChecks([
    ...statements.filter((text) => !ONCE_ELECTED.test(text)).map((text) => checkStatement(text, at)),
    ...checkOnceElected(
      at,
      later.map(({ groups }) => groups?.['statement'] ?? ''),
    ),
    { checked: later.length, wrong, unchecked: [] },
  ]);
}
