import { isMajorityOfVoters, listRaftServerStates } from '../../why-not/observed.ts';
import type { FactPattern } from '../facts.ts';
import { type ServerStep, wins } from '../step.ts';
import { findVoteRequest, isTrueObjection } from './objections.ts';
import { agrees, each, findReceived, type Row } from './row.ts';

/** What story rows say about elections, and about leaders that step down. */

const stepsDown = ({ was, is }: ServerStep): boolean => was.role !== 'follower' && is.role === 'follower';

function listCandidatesAtEnd({ steps }: Row) {
  const { hosts = [] } = steps.at(-1) ?? {};
  return listRaftServerStates({ hosts }).filter((server) => server.role === 'candidate');
}

const countMajority = (voters: readonly number[]): number => Math.floor(voters.length / 2) + 1;

/** Two candidates of a term that the row is about need this many votes, and the term has no leader at the end of the row. */
function isSplitVote(row: Row, needed: number): boolean {
  const terms = row.steps.flatMap((step) => findReceived(step, 'RequestVoteRequest')?.term ?? []);
  const servers = listRaftServerStates({ hosts: row.steps.at(-1)?.hosts ?? [] });
  return terms.some((term) => {
    const rivals = listCandidatesAtEnd(row).filter(({ currentTerm }) => currentTerm === term);
    return (
      rivals.length > 1 &&
      rivals.some(({ configuration }) => countMajority(configuration.voters) === needed) &&
      rivals.every(({ votesGranted }) => votesGranted.length < needed) &&
      !servers.some(({ role, currentTerm }) => role === 'leader' && currentTerm === term)
    );
  });
}

function lacksAnswers({ history }: Row, { was, atUs, number }: ServerStep): boolean {
  const recent = history.steps.slice(0, number).filter((step) => step.atUs > atUs - history.spec.electionTimeout.lowUs);
  const senders = recent.flatMap(({ received }) =>
    received?.to === was.id && /^(AppendEntries|InstallSnapshot)Response$/.test(received.message.type)
      ? received.from
      : [],
  );
  return !isMajorityOfVoters(was, [was.id, ...senders]);
}

export const ELECTION_FACTS: readonly FactPattern<Row>[] = [
  [
    '^@’s election timer runs out\\.',
    (row, ids) => each(row, ids, ({ facts }) => facts.some((fact) => fact.type === 'TimerFired' && fact.timer === 0)),
  ],
  [
    '^@ asks for pre-votes for term #\\.',
    (row, ids, [term]) =>
      each(row, ids, ({ sent }) =>
        sent.some(({ message }) => message.type === 'PreVoteRequest' && message.term === term),
      ),
  ],
  [
    '^@ starts an election for term #\\.',
    (row, ids, [term = 0]) =>
      each(row, ids, ({ was, is }) => was.currentTerm < term && is.currentTerm === term && is.votedFor === is.id),
  ],
  [
    '^@ would vote for (S\\d)\\.',
    (row, ids, [candidate]) =>
      each(row, ids, (step) => findReceived(step, 'PreVoteRequest', candidate) !== undefined && agrees(step)),
  ],
  [
    '^@ votes? for (S\\d)\\.',
    (row, ids, [candidate]) =>
      each(
        row,
        ids,
        (step) =>
          findReceived(step, 'RequestVoteRequest', candidate) !== undefined &&
          agrees(step) &&
          step.is.votedFor === candidate,
      ),
  ],
  [
    '^@ (refuse|ignore)s? (S\\d)(?:: ~)?\\.',
    (row, ids, verb, [candidate], reason) =>
      each(row, ids, (step) => {
        const replies = step.sent.some(({ message }) => 'voteGranted' in message);
        const saysNo = findVoteRequest(step, candidate) !== undefined && !agrees(step);
        return saysNo && replies === (verb.text === 'refuse') && isTrueObjection(reason.text, step);
      }),
  ],
  [
    '^(S\\d) has # of the # votes that it needs\\.',
    (row, [id], [votes], [needed]) =>
      listCandidatesAtEnd(row).some(
        ({ id: candidate, votesGranted, configuration: { voters } }) =>
          candidate === id &&
          votesGranted.filter((voter) => voters.includes(voter)).length === votes &&
          countMajority(voters) === needed,
      ),
  ],
  ['^Split vote: nobody has # votes\\.', (row, [needed = 0]) => isSplitVote(row, needed)],
  ['^@ wins term #', (row, ids, [term]) => each(row, ids, (step) => wins(step) && step.is.currentTerm === term)],
  [
    '^(S\\d) wins term \\d+: its last term, #, is newer than that of @\\.',
    (row, [id], [term = 0], voters) =>
      each(row, voters, (step) => findVoteRequest(step, id)?.lastLogTerm === term && step.was.log.lastTerm < term),
  ],
  ['^@ steps? down', (row, ids) => each(row, ids, stepsDown)],
  [
    '^@ learns? of term # from (S\\d) and steps? down\\.',
    (row, ids, [term = 0], [from]) =>
      each(
        row,
        ids,
        (step) =>
          stepsDown(step) &&
          step.received?.from === from &&
          step.was.currentTerm < term &&
          step.is.currentTerm === term,
      ),
  ],
  [
    '^@ steps down, because no majority answers it\\.',
    (row, ids) => each(row, ids, (step) => stepsDown(step) && lacksAnswers(row, step)),
  ],
  [
    '^@ steps down, because it is no longer a voter\\.',
    (row, ids) => each(row, ids, (step) => stepsDown(step) && !step.is.configuration.voters.includes(step.is.id)),
  ],
  [
    '^@ follows? (S\\d) in term #\\.',
    (row, ids, [leader], [term]) => each(row, ids, ({ is }) => is.leaderId === leader && is.currentTerm === term),
  ],
  [
    '^@ go(?:es)? on to term # as (?:a follower|followers)\\.',
    (row, ids, [term = 0]) =>
      each(row, ids, ({ was, is }) => is.role === 'follower' && was.currentTerm < term && is.currentTerm === term),
  ],
];
