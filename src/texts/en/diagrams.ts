import { fillTemplate } from '../template.ts';
import { raftVoteCode, slideVoteCode } from '../vote-code.ts';

/** The diagrams beside the cluster, and the labels of exported figures. */

/** Texts for comparing the Lamport clock with Raft's term, event by event. */
export const twoClocks = {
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

/** Texts for the line-by-line RequestVote comparison. */
export const voteCode = {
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

/** Texts for the space-time diagram. */
export const spacetime = {
  /** Text alternative of the drawing for screen readers. */
  range: (from: string, to: string) => `${from} to ${to} ms, `,
  about: (messages: number) =>
    `${messages} messages. Left and Right move between events, Up and Down move between lanes, and Plus and Minus zoom.`,
  lane: (server: string, role: string, term: number) => `${server}’s lane: ${role}, term ${term}`,
  /** The accessible name of the lane of a client or process. */
  hostLane: (host: string, state = '') => (state === '' ? `${host}’s lane` : `${host}’s lane: ${state}`),
  axis: 'Time axis: drag to move the cursor',
  tick: (ms: string, isFirst: boolean) => (isFirst ? `${ms} ms` : ms),
  now: (ms: string) => `${ms} ms`,
  legend: 'Each line is a server, and its colour is the term. The leader’s line is thick.',
  protocolLegend: 'Each line is a process, and each dot an event. The coordinator’s line is thick.',
  causes: 'Causes and effects',
  clocks: 'Logical clocks',
  known: 'Shaded: what may have caused this event.',
  reached: 'Shaded: what may have caused this event. Dashed: what it may affect.',
  stamps: (stamps: string) => `Logical clocks in Space and time: ${stamps}`,
  stampNames: { none: 'No clocks', lamport: 'Lamport clocks', vector: 'Vector clocks' },
  cut: 'cut',
  down: 'crashed',
  paused: 'frozen',
  tooMany: (steps: string) => `The bars summarise ${steps} events. Zoom in to see messages.`,
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  wholeRun: 'Whole run',
};

/** Labels of the bars in the space-time diagram. */
export const bars = {
  kinds: { lease: 'lease', promise: 'will not vote', write: 'disk write', timeout: 'election timeout' },
  noHeartbeat: (ms: string) => `no heartbeat for ${ms} ms`,
  shortKinds: { lease: 'lease', promise: 'no vote', write: 'disk', timeout: 'timeout' },
  until: (bar: string, ms: string) => `${bar} until ${ms} ms`,
  lasts: (bar: string, ms: string) => `${bar}, ${ms} ms`,
  overlap: (leader: string) => `a lease while ${leader} leads`,
  clock: (rate: string) => `clock ×${rate}`,
  waits: (command: string) => `${command} waits`,
  reads: (value: string) => `reads ${value}`,
  readsNothing: (key: string) => `finds no ${key}`,
  stale: (answer: string) => `${answer}, stale`,
  wrong: (answer: string) => `${answer}, wrong`,
};

/** Texts for the diagram of role transitions. */
export const roles = {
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

/** Texts inside exported figures. */
export const figureLabels = {
  bars: (events: number) =>
    `There are too many events (${events}) to draw individually. The bars show the number of events per server.`,
  duplicate: (message: string) => `${message} (duplicate)`,
  /** Column headers of the exported event table. */
  who: 'Who',
  what: 'What',
};
