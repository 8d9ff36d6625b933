import { fillTemplate } from '#texts/template.ts';
import { raftVoteCode, slideVoteCode } from '#texts/vote-code.ts';

/** Texts for the line-by-line RequestVote comparison. */
const voteCode = {
  slide: 'The short rule',
  raft: 'Raft',
  slideCode: slideVoteCode,
  raftCode: raftVoteCode,
  follows: 'this run',
  request: (step: number, voter: string, candidate: string, term: number) =>
    `#${step}: ${candidate} asks ${voter} for its vote in term ${term}.`,
  noRequest: 'When a request arrives, the lines that handle it are highlighted.',
  grants: 'grants',
  refuses: 'refuses',
  taken: 'taken',
  yes: 'yes',
  no: 'no',
  none: 'none',
  last: (term: number, index: number) => `(${term}, ${index})`,
  bothGrant: 'Both grant the vote.',
  bothRefuse: 'Both refuse the vote.',
  part: (voter: string) =>
    `Here they differ: ${voter} refuses the vote under the short rule, but grants it under Raft.`,
  slideAlone: (voter: string) =>
    `Here they differ: ${voter} grants the vote under the short rule, but refuses it under Raft.`,
  missing:
    'The short rule leaves out three things: whether the server has already voted, the comparison of the logs, and the disk.',
};

/** Texts for comparing the Lamport clock with Raft's term, event by event. */
const twoClocks = {
  event: 'Event',
  lamport: 'Lamport clock',
  lamportRule: 'the maximum, plus 1 at every event',
  term: 'Raft’s term',
  termRule: 'the maximum, plus 1 only when an election starts',
  plusOne: (own: number) => `${own} + 1`,
  larger: (own: number, heard: number) => `max(${own}, ${heard})`,
  largerPlusOne: (own: number, heard: number) => `max(${own}, ${heard}) + 1`,
  stays: 'stays',
  byHand: 'by hand',
  noTerm: 'none',
  earlier: (events: number) => fillTemplate('{events} earlier {events:event|events}', { events }),
  nothing: 'Nothing has happened yet.',
};

/** Texts for the diagram of role transitions. */
const roles = {
  rest: 'no change of role in this event',
  edges: {
    timesOut: (name: string) => `${name} times out`,
    timesOutAgain: (name: string) => `${name} times out again`,
    winsPreVotes: (name: string) => `${name} wins the pre-vote`,
    asks: (name: string) => `${name} asks for pre-votes`,
    toldToStand: (name: string) => `${name} was told to start an election`,
    wins: (name: string) => `${name} wins`,
    discoversLeader: (name: string) => `${name} discovers a leader`,
    discoversNewTerm: (name: string) => `${name} discovers a newer term`,
    stepsDown: (name: string) => `${name} steps down`,
  },
};

const pictures = {
  elections: {
    timeout: 'Election timeout',
    range: (low: string, high: string) => `${low} to ${high} ms`,
    latency: 'Message latency',
    ms: (ms: string) => `${ms} ms`,
    counting: (runs: number, all: number) => `${runs} of ${all} runs`,
    stop: 'Stop',
    goOn: 'Continue',
    plot: 'Number of runs by time to elect a leader, grouped by term',
    axis: 'ms to elect a leader',
    firstTimeouts: 'first timeouts',
    nobody: 'no leader',
    inTerm: 'Leader in term',
    andLater: (term: number) => `${term} and later`,
    runs: 'Runs',
    noneLed: (runs: number, ms: string) => `None of the ${runs} runs elected a leader within ${ms} ms.`,
    half: (runs: number, ms: string) => `Half of the ${runs} runs had a leader within ${ms} ms.`,
    fewerThanHalf: (found: number, runs: number, ms: string) =>
      `${found} of ${runs} runs had a leader within ${ms} ms.`,
    split: (runs: number) =>
      runs === 0
        ? 'In all of them, the first election produced a leader.'
        : `In ${runs} ${runs === 1 ? 'run' : 'runs'}, the first election produced no leader.`,
  },
};

export const messages = { voteCode, twoClocks, roles, pictures };
