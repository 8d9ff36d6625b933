import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { createLocalMove, Detail, type Move } from './moves.ts';

/** One server's candidacy in one term. */
interface Election {
  readonly candidate: ServerId;
  readonly term: number;
  readonly startStep: number;
  /** The step at which each voter grants its vote. */
  readonly votes: Map<ServerId, number>;
  win?: { readonly step: number; readonly counted: readonly ServerId[] };
}

/**
 * Reads the elections that are won, and how leaders lose office. A failed election is left out unless it deposes one.
 * The votes at the `skipped` steps get no line of their own.
 */
export function listElectionMoves(facts: readonly StoryFact[], detail: Detail, skipped: ReadonlySet<number>): Move[] {
  const elections = listElections(facts);
  const faultSteps = facts.filter(({ kind }) => FAULTS.includes(kind)).map(({ steps }) => steps[0].step);
  const moves: Move[] = [];

  for (const election of elections) {
    if (detail >= Detail.replies) moves.push(...listSingleVotes(election, skipped));
    if (election.win === undefined) continue;

    const { step } = election.win;
    const nextFaultStep = faultSteps.find((faultStep) => faultStep > step) ?? Infinity;
    moves.push(createWin(election, election.win, detail >= Detail.replies ? step : nextFaultStep));
  }

  for (const fact of facts)
    if (fact.kind === 'stepsDown' && fact.sender !== null) moves.push(createStepDown(fact, fact.sender, elections));
  return moves;
}

const FAULTS: readonly StoryFact['kind'][] = ['hostFault', 'partition', 'healed', 'links'];

function listElections(facts: readonly StoryFact[]): Election[] {
  const elections: Election[] = [];
  const find = (candidate: ServerId, term: number): Election | undefined =>
    elections.findLast((election) => election.candidate === candidate && election.term === term);
  const begin = (candidate: ServerId, term: number, startStep: number): Election => {
    const election = { candidate, term, startStep, votes: new Map<ServerId, number>() };
    elections.push(election);
    return election;
  };

  for (const fact of facts) {
    const [{ step, after }] = fact.steps;
    const server = getRaftState(after);
    if (server === null) continue;

    // An election may have begun before the part of the run that is written.
    if (fact.kind === 'campaigns' && !fact.isPreVote) begin(server.id, fact.term, step);
    if (fact.kind === 'votes' && !fact.isPreVote) {
      const { votes } = find(fact.candidate, server.currentTerm) ?? begin(fact.candidate, server.currentTerm, step);
      if (!votes.has(server.id)) votes.set(server.id, step);
    }
    if (fact.kind === 'wins' && server.role === 'leader') {
      const counted = [...new Set(server.votesGranted)].filter((voter) => voter !== server.id);
      (find(server.id, fact.term) ?? begin(server.id, fact.term, step)).win = { step, counted };
    }
  }
  return elections;
}

/** The voters are those whose votes count, and those who vote before `untilStep`. */
function createWin(election: Election, { step, counted }: NonNullable<Election['win']>, untilStep: number): Move {
  const { candidate: server, term, votes } = election;
  const cast = [...votes].filter(([voter, voteStep]) => counted.includes(voter) || voteStep < untilStep);
  const elect = (voters: readonly ServerId[]): PlannedInstruction[] => [
    { kind: 'elect', server, term, others: voters.toSorted((a, b) => a - b) },
  ];

  return {
    position: step,
    turns: new Map([...cast, [server, step]]),
    alternatives: [elect(cast.map(([voter]) => voter)), elect(counted)],
    isDone: (driver) => driver.state(server).role === 'leader' && driver.state(server).currentTerm === term,
  };
}

function listSingleVotes({ candidate, term, startStep, votes }: Election, skipped: ReadonlySet<number>): Move[] {
  const start = createLocalMove(candidate, startStep - 0.1, {
    kind: 'campaign',
    server: candidate,
    stage: 'candidate',
    term,
  });

  const moves = [start];
  for (const [server, step] of votes) {
    if (skipped.has(step)) continue;
    const vote: PlannedInstruction = { kind: 'vote', server, other: candidate, term: null, startsElection: false };
    moves.push({
      ...createLocalMove(server, step, vote),
      turns: new Map([
        [server, step],
        [candidate, step],
      ]),
    });
  }
  return moves;
}

function createStepDown(
  { steps: [{ step, host }], term }: Extract<StoryFact, { kind: 'stepsDown' }>,
  sender: ServerId,
  elections: readonly Election[],
): Move {
  const server = host ?? 0;
  const inTerm = elections.filter((election) => election.term === term);
  const candidate = (inTerm.find((election) => election.candidate === sender) ?? inTerm[0])?.candidate ?? sender;

  const stepDown: PlannedInstruction = { kind: 'stepDown', server };
  const campaign: PlannedInstruction = { kind: 'campaign', server: candidate, stage: 'candidate', term };
  const request: PlannedInstruction = { kind: 'requestVotes', server: candidate, others: [sender] };

  // The line for a win deposes the old leader too, if that is among the voters.
  const winStep = inTerm.find(({ win }) => win !== undefined)?.win?.step ?? 0;
  const position = Math.max(step, winStep) + 0.1;
  return {
    position,
    turns: new Map([[server, position]]),
    alternatives: [[stepDown], [campaign, stepDown], [campaign, request, stepDown]],
    isDone: (driver) => driver.serverAt(server)?.role !== 'leader' || driver.state(server).currentTerm >= term,
  };
}
