import type { RuleId } from '../../raft/rules.ts';
import { fillTemplate } from '../text.ts';

/** What a yes and a no mean. Other rules are shown by their title. */
const outcomes: { readonly [R in RuleId]?: readonly [yes: string, no: string] } = {
  newerTermRule: ['A newer term: adopt it.', 'The term is not newer.'],
  staleRequestRule: ['An old term: refuse the request.', 'The request is not of an old term.'],
  staleResponseRule: ['The reply is out of date: ignore it.', 'The reply is not out of date.'],
  voteRule: ['Grant the vote.', 'Refuse the vote.'],
  preVoteRule: ['Grant the pre-vote.', 'Refuse the pre-vote.'],
  electionTimeoutRule: ['Start an election.', 'Do not start an election.'],
  removedServerElectionRule: ['Removed, but still start an election.', 'Removed: do not start an election.'],
  electionRule: ['Enough votes: lead.', 'Not enough votes yet.'],
  currentLeaderRule: ['This term has a leader: follow it.', 'Stay a candidate.'],
  logMatchingCheck: ['The entry before matches.', 'The entry before does not match: reject.'],
  conflictRule: ['An entry conflicts: delete it.', 'Keep the existing entry.'],
  followerCommitRule: ['Follow the leader’s commit.', 'There is nothing new to commit.'],
  leaderOnlyRule: ['Not the leader: refuse.', 'This server is the leader.'],
  matchIndexRule: ['The follower stores more.', 'The reply confirms nothing new.'],
  rejectionRule: ['Rejected: try an earlier entry.', 'An old rejection: ignore it.'],
  commitRule: ['Commit the entry.', 'Do not commit yet.'],
  staleTimeoutNowRule: ['The term or the log differs: ignore it.', 'Obey the TimeoutNow.'],
  transferReadyRule: ['Hand over: send TimeoutNow.', 'Wait until the target has caught up.'],
};

/** Texts for the debugger's workbench and its event pane. */
export const workbench = {
  areas: { cluster: 'Cluster', servers: 'Servers', time: 'Space and time', event: 'Event', lists: 'Lists' },
  splits: {
    columns: 'Width of the left panes',
    left: 'Height of the cluster and the servers',
    top: 'Width of the cluster',
    right: 'Height of the event pane',
  },
  maximise: (area: string) => `Maximise: ${area}`,
  restore: 'Show all panes',
  whatIfs: 'What-ifs',
  idle: 'heartbeats and retries',
  event: (step: number) => `Event ${step}`,
  receives: (receiver: string, kind: string, sender: string) => `${receiver} receives “${kind}” from ${sender}`,
  message: (kind: string, sender: string) => `${kind} from ${sender}`,
  pin: 'Pin this event',
  unpin: 'Unpin',
  checks: 'Checks and changes',
  outcomes,
  outcome: (rule: string, answer: string) => `${rule}: ${answer}.`,
  append: 'Append to the log.',
  update: 'Update the state.',
  routine: (count: number) => fillTemplate('{count} routine {count:check|checks}', { count }),
  sends: (kind: string, receivers: string) => `Sends “${kind}” to ${receivers}.`,
  waitsForDisk: 'Sending waits for the disk.',
  rule: (title: string, source: string) => `${title.charAt(0).toUpperCase()}${title.slice(1)}, ${source}`,
  againstRaft: 'against Raft',
  flip: 'Decide otherwise',
  flipped: (server: string, rule: string, answer: string) => `${server}, ${rule}: ${answer}`,
};
