import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import type { LogObservationCollector } from '../read/observation-collector.ts';
import type { LoggedRaftRole, LoggedVoteDecision, SelfReportedState, VoteRefusalReason } from '../recording.ts';

/**
 * Matches the log messages of etcd's Raft library (2.0 and later), which other databases also use. Server IDs are
 * hexadecimal, except in voter lists, where they are decimal.
 */

export const ETCD_RAFT_MESSAGE_PATTERN =
  /newRaft |found conflict at|[0-9a-f]{1,16} (?:\[[^\]]{0,200}\] )?(?:became|is [su]|sent|(?:has )?received|cast|voted|rejected|ignored|switched|\w+ leader|stepped|starts|abort|A tick|cannot camp)/;

const WRITER = /^([0-9a-f]{1,16}) (?:\[([^\]]{0,200})\] )?(.+)$/;

type Handler = (found: RegExpExecArray, notes: LogObservationCollector, own: SelfReportedState) => void;

const VOTE = '(?:Msg)?(Pre)?[Vv]ote(?:Resp)?';

/** Patterns for the text after the logging server's ID, each with its handler. The first match is used. */
const MESSAGES: readonly (readonly [expression: RegExp, handle: Handler])[] = [
  [
    /^became (follower|pre-candidate|candidate|leader) at term (\d+)/,
    ([, word, term], notes) => {
      const role = word as LoggedRaftRole;
      notes.record({ type: 'role', role, term: Number(term) }, { role, term: Number(term) });
    },
  ],
  [
    /^is starting a new election at term (\d+)/,
    ([, term], notes) => notes.record({ type: 'electionTimeout', lastLeader: null }, { term: Number(term) }),
  ],
  [
    new RegExp(`^sent ${VOTE} request to ([0-9a-f]+) at term (\\d+)`),
    ([, pre, peer = '', term], notes, own) =>
      notes.record({ type: 'voteAsked', peer, term: electionTerm(pre, term), isPre: pre !== undefined }, own),
  ],
  [
    new RegExp(`^received ${VOTE}( rejection)? from ([0-9a-f]+) at term (\\d+)`),
    ([, pre, rejection, peer = '', term], notes) =>
      notes.record({
        type: 'voteCounted',
        peer,
        term: electionTerm(pre, term),
        isPre: pre !== undefined,
        isGranted: rejection === undefined,
      }),
  ],
  [
    new RegExp(`^has received (\\d+) (?:${VOTE} )?votes and`),
    ([, votes, pre], notes) => notes.record({ type: 'votesTallied', votes: Number(votes), isPre: pre !== undefined }),
  ],
  [
    new RegExp(`^(cast|voted|rejected|ignored) (?:${VOTE} )?(?:for|from) ([0-9a-f]+) \\[([^\\]]+)\\] at term (\\d+)`),
    handleVoteDecision,
  ],
  [
    /^received a (\w+) message with higher term from ([0-9a-f]+) \[term: (\d+)\]/,
    ([, kind = '', peer = '', term], notes, own) => {
      // Only a leader receives AppendEntries responses.
      if (kind === 'MsgAppResp') notes.record({ type: 'hasLed', peer: null });
      const isFromLeader = ['MsgHeartbeat', 'MsgApp', 'MsgSnap'].includes(kind);
      notes.record(
        {
          type: 'newerTerm',
          peer,
          term: Number(term),
          isAnswer: kind.endsWith('Resp'),
          ...(isFromLeader && { isFromLeader }),
        },
        own,
      );
    },
  ],
  [/^switched to configuration (voters=[^"]*\))/, ([, text = ''], notes) => notes.record(parseConfiguration(text))],
  [
    /^(?:elected leader|changed leader from ([0-9a-f]+) to) ([0-9a-f]+) at term (\d+)/,
    ([, before, peer = '', term], notes) => {
      if (before !== undefined) notes.record({ type: 'hasLed', peer: before });
      notes.record({ type: 'leaderKnown', peer, term: Number(term) });
    },
  ],
  [
    /^lost leader ([0-9a-f]+) at term (\d+)/,
    ([, peer = '', term], notes) => notes.record({ type: 'leaderLost', peer, term: Number(term) }),
  ],
  [/^stepped down to follower since quorum is not active/, (_, notes) => notes.record({ type: 'quorumLost' })],
  [/^received MsgTimeoutNow from ([0-9a-f]+) and starts an election/, createTransferHandler('transferReceived')],
  [/^starts to transfer leadership to ([0-9a-f]+)/, createTransferHandler('transferStarted')],
  [/^abort previous transferring/, (_, notes) => notes.record({ type: 'stateReported' })],
  [/^A tick missed to fire/, (_, notes) => notes.recordSlowness('process', null)],
  [/^no leader at term/, (_, notes) => notes.record({ type: 'noLeader' })],
  [/^cannot campaign at term/, (_, notes) => notes.record({ type: 'complaint', what: 'pendingChange' })],
  [/^is unpromotable/, (_, notes) => notes.record({ type: 'mayNotElect' })],
];

function createTransferHandler(type: 'transferStarted' | 'transferReceived'): Handler {
  return ([, peer = ''], notes) => notes.record({ type, peer });
}

/** Records the facts in a message of etcd's Raft library. Returns false if the text is not such a message. */
export function recordEtcdRaftMessage(text: string, notes: LogObservationCollector): boolean {
  if (text.startsWith('newRaft ')) return recordStart(text, notes);
  const conflict = /^found conflict at index (\d+) \[existing term/.exec(text);
  if (conflict !== null) {
    notes.record({ type: 'truncated', fromIndex: Number(conflict[1]) });
    return true;
  }
  const line = WRITER.exec(text.startsWith('raft.node: ') ? text.slice(11) : text);
  if (line === null) return false;
  const [, writer = '', state = '', rest = ''] = line;
  for (const [expression, handle] of MESSAGES) {
    const found = expression.exec(rest);
    if (found === null) continue;
    notes.setWriter(writer);
    handle(found, notes, parseState(state));
    return true;
  }
  return false;
}

/**
 * Handles a line such as `newRaft 69d88a3f5ae88b6f [peers: [], term: 2, commit: 8, applied: 0, lastindex: 9, lastterm:
 * 2]`.
 */
function recordStart(text: string, notes: LogObservationCollector): boolean {
  const [, writer] = /^newRaft ([0-9a-f]+) \[/.exec(text) ?? [];
  if (writer === undefined) return false;
  notes.recordInitialState(parseState(text.slice(text.indexOf(' term:')).replace(/\].*|, [^,\]]*$/, '')));
  notes.setWriter(writer);
  return true;
}

/** Returns the term of the election. A PreVote is for the next term, but the line logs the current one. */
function electionTerm(pre: string | undefined, term: string | undefined): number {
  return Number(term) + (pre === undefined ? 0 : 1);
}

function handleVoteDecision(
  [, verb, pre, peer = '', log = '', term]: RegExpExecArray,
  notes: LogObservationCollector,
  own: SelfReportedState,
): void {
  const { lastIndex = null, lastTerm = null } = parseState(log);
  const isPre = pre !== undefined;
  // The line logs the voter's term, which equals the request's term only if the voter has adopted it.
  const isAdopted = !isPre && verb !== 'ignored';
  const decision = { peer, term: isAdopted ? Number(term) : null, isPre, lastIndex, lastTerm };
  const state = { ...own, term: Number(term) };
  if (verb === 'cast' || verb === 'voted') return notes.record({ type: 'voteGranted', ...decision }, state);
  const reason = verb === 'ignored' ? 'hasLeader' : inferRefusalReason(decision, own);
  notes.record({ type: 'voteRefused', reason, ...decision }, state);
}

/** Infers why a vote was rejected. The library logs only the values that it compared. */
function inferRefusalReason(asked: LoggedVoteDecision, own: SelfReportedState): VoteRefusalReason | null {
  const { lastIndex, lastTerm } = own;
  if (asked.lastIndex === null || asked.lastTerm === null || lastIndex === undefined || lastTerm === undefined)
    return null;
  const candidate = { lastTerm: asked.lastTerm, lastIndex: asked.lastIndex };
  if (!isAtLeastAsUpToDate(candidate, { lastTerm, lastIndex })) return 'olderLog';
  return asked.isPre || own.votedFor === undefined || own.votedFor === null ? null : 'votedForOther';
}

const STATE_PART = /([a-z]+):? ([^\s,]+)/g;

/** Parses text such as `logterm: 3, index: 18, vote: 0`, which describes a server's own state or a peer's log. */
function parseState(text: string): SelfReportedState {
  const state: { -readonly [Member in keyof SelfReportedState]: SelfReportedState[Member] } = {};
  STATE_PART.lastIndex = 0;
  for (let part = STATE_PART.exec(text); part !== null; part = STATE_PART.exec(text)) {
    const [, name, value = ''] = part;
    if (name === 'logterm' || name === 'lastterm') state.lastTerm = Number(value);
    else if (name === 'index' || name === 'lastindex') state.lastIndex = Number(value);
    else if (name === 'term') state.term = Number(value);
    else if (name === 'commit') state.commitIndex = Number(value);
    else if (name === 'vote') state.votedFor = value === '0' ? null : value;
  }
  return state;
}

/**
 * Parses text such as `voters=(1 2 3)&&(1 2) learners=(4)`. In a joint configuration, the second list holds the
 * outgoing voters.
 */
function parseConfiguration(text: string) {
  const [, voters = '', outgoing = ''] = /voters=\(([\d ]*)\)(?:&&\(([\d ]*)\))?/.exec(text) ?? [];
  const [, learners = ''] = /learners=\(([\d ]*)\)/.exec(text) ?? [];
  return {
    type: 'configuration',
    voters: parseIds(voters),
    learners: parseIds(learners),
    outgoing: parseIds(outgoing),
  } as const;
}

function parseIds(list: string): string[] {
  return (list.match(/\d+/g) ?? []).map((id) => BigInt(id).toString(16));
}
