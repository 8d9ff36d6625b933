import { US_PER_MS } from '#base/time.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { isServerHost, listRaftStates } from '#engine/cluster/hosts.ts';
import { type ClientResponse, ELECTION_TIMER, type ServerMember } from '#engine/cluster/types.ts';
import { readClockAt } from '#engine/simulation/clock.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Operation } from '#raft/command.ts';
import type { Configuration } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { getRequestOutcome } from '#story/exchanges.ts';
import { getReceived, getServerStates, type StoryStep } from '#story/story-step.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { fillTemplate } from '#texts/template.ts';

/** Says in a few words how a server ends a step, where that differs from the same step under Raft. */

export interface StepDifference {
  readonly aspect: keyof typeof ASPECTS;
  readonly own: string;
  readonly raft: string;
}

interface StepInRun extends StoryTextContext {
  readonly step: StoryStep;
}

/** Returns labels that are compared by position. A label that only one run has is no difference. */
type AspectReader = (member: ServerMember, run: StepInRun) => readonly string[];

/** Causes come before their effects, as matchIndex does before commitIndex. */
const ASPECTS = {
  answer: readAnswer,
  term: (_, run) => describeVariable('currentTerm', ({ currentTerm }) => currentTerm, run),
  vote: ({ raft }, run) => [describeVote(raft.votedFor, run)],
  votes: ({ raft }, run) => {
    if (raft.role === 'follower') return [];
    const isPreVote = raft.role === 'pre-candidate';
    const servers = listNames(isPreVote ? raft.preVotesGranted : raft.votesGranted, run);
    return [fillTemplate(run.texts.story.laneLabels[isPreVote ? 'preVotes' : 'votes'], { servers })];
  },
  snapshot: ({ raft: { snapshot } }, run) => {
    if (snapshot === null) return [];
    const { laneLabels } = run.texts.story;
    return [
      fillTemplate(laneLabels.snapshot, { index: snapshot.lastIndex }),
      fillTemplate(laneLabels.inSnapshot, { label: describeVoters(snapshot.configuration, run) }),
    ];
  },
  match: ({ raft }, run) => readProgress('matchIndex', raft, run),
  restored: ({ raft }, { step }) => (step.before?.up !== step.after?.up ? [`lastApplied = ${raft.lastApplied}`] : []),
  commit: (_, run) => describeVariable('commitIndex', ({ commitIndex }) => commitIndex, run),
  voters: ({ raft }, run) => [describeVoters(raft.configuration, run)],
  log: ({ raft }, run) => [
    ...describeVariable('lastLogIndex', ({ log }) => log.lastIndex, run),
    `lastLogTerm = ${raft.log.lastTerm}`,
  ],
  next: ({ raft }, run) => readProgress('nextIndex', raft, run),
  role: ({ raft: { role } }, { step, texts }) => {
    const { keepsRole, takesRole } = texts.story.laneLabels;
    return [
      fillTemplate(getServerStates(step)?.was.role === role ? keepsRole : takesRole, {
        role: texts.common.roles[role],
      }),
    ];
  },
  leader: ({ raft }, run) => [`leaderId = ${listNames(raft.leaderId === null ? [] : [raft.leaderId], run)}`],
  disk: ({ raft }, { texts }) => [fillTemplate(texts.story.laneLabels.saved, { index: raft.durableIndex })],
  sessions: ({ machine: { sessions } }, { texts }) => {
    const { laneLabels } = texts.story;
    const replies = [...sessions.values()].flatMap(({ responses }) => [...responses]);
    return [
      fillTemplate(laneLabels.sessions, { count: sessions.size }),
      fillTemplate(laneLabels.keptReplies, { count: replies.length }),
    ];
  },
  data: ({ machine }, { texts }) =>
    [...machine.contents].map(([key, value]) => fillTemplate(texts.story.laneLabels.applied, { key, value })),
  client: (_, run) => [describeClientReply(run.step, run) ?? run.texts.story.laneLabels.clientWaits],
  lease: ({ raft }, { step, texts }) => {
    if (raft.role !== 'leader' || step.after === null) return [];
    const remainingUs = Math.max(0, raft.rounds.leaseUntilUs - readClockAt(step.after.clock, step.atUs));
    return [fillTemplate(texts.story.laneLabels.lease, { ms: Math.round(remainingUs / US_PER_MS) })];
  },
  read: ({ raft }, { texts }) =>
    raft.reads
      .toArray()
      .map(({ readIndex }) => (readIndex === null ? texts.story.laneLabels.clientWaits : `readIndex = ${readIndex}`)),
  messages: readMessages,
  heldMessages: (_, { step, texts }) => {
    const isHolding = step.after?.writes.some(({ sends }) => sends.length > 0) === true;
    return [texts.story.laneLabels[isHolding ? 'waitsForDisk' : 'sendsAtOnce']];
  },
  timer: readElectionTimer,
} satisfies Record<string, AspectReader>;

/** Returns the most telling difference between the outcomes of a step, or null if no label shows one. */
export function findStepDifference(own: StepInRun, raft: StepInRun): StepDifference | null {
  const ownHost = own.step.after;
  const raftHost = raft.step.after;
  if (!isServerHost(ownHost) || !isServerHost(raftHost)) return null;

  for (const aspect of Object.keys(ASPECTS) as StepDifference['aspect'][]) {
    const read: AspectReader = ASPECTS[aspect];
    const raftLabels = read(raftHost.state, raft);
    for (const [position, label] of read(ownHost.state, own).entries()) {
      const raftLabel = raftLabels[position] ?? label;
      if (raftLabel !== label) return { aspect, own: label, raft: raftLabel };
    }
  }
  return null;
}

/** Says what a step does to a number. `read` returns undefined in a role that does not have it. */
function describeVariable(variable: string, read: (server: Server) => number | undefined, run: StepInRun): string[] {
  const states = getServerStates(run.step);
  if (states === null) return [];

  const former = read(states.was);
  const value = read(states.is) ?? 0;
  if (former === undefined || run.step.before?.up === false) return [`${variable} = ${value}`];
  if (former === value) return [fillTemplate(run.texts.story.laneLabels.stays, { variable, value })];
  return [`${variable}: ${former} → ${value}`];
}

function readProgress(field: 'matchIndex' | 'nextIndex', leader: Server, run: StepInRun): string[] {
  if (leader.role !== 'leader') return [];
  // All servers have a position, so that the labels of two configurations line up.
  return listRaftStates(run.step).flatMap(({ id }) =>
    describeVariable(
      `${field}[${run.name(id)}]`,
      (server) => (server.role === 'leader' ? server[field][id] : undefined),
      run,
    ),
  );
}

function readAnswer(_: ServerMember, run: StepInRun): string[] {
  const { answers, voteAnswers, preVoteAnswers } = run.texts.story.laneLabels;
  const outcome = getRequestOutcome(run.step);
  const type = getReceived(run.step)?.message.type;
  if (outcome === null || type === 'ClientRequest') return [];
  if (outcome === 'unanswered') return [answers.unanswered];
  if (type === 'RequestVoteRequest') return [voteAnswers[outcome]];
  if (type !== 'PreVoteRequest') return [answers[outcome]];

  // A pre-vote must not change the term. If it does, the answer is only the consequence.
  return [...describeVariable('currentTerm', ({ currentTerm }) => currentTerm, run), preVoteAnswers[outcome]];
}

function listNames(servers: readonly Address[], { name, texts }: StoryTextContext): string {
  return servers.map((server) => name(server)).join(' ') || texts.story.laneLabels.none;
}

export function describeVote(votedFor: Address | null, { name, texts }: StoryTextContext): string {
  const { voted, notVoted } = texts.story.laneLabels;
  return votedFor === null ? notVoted : fillTemplate(voted, { server: name(votedFor) });
}

export function describeVoters({ old, voters }: Configuration, context: StoryTextContext): string {
  const halves = old === null ? [voters] : [old, voters];
  const servers = halves.map((half) => listNames(half, context)).join(' | ');
  return fillTemplate(context.texts.story.laneLabels.voters, { servers });
}

/** Null if the step answers no command that a client is waiting for. */
export function describeClientReply({ sent, hosts }: StoryStep, context: StoryTextContext): string | null {
  for (const { to, message } of sent.toReversed()) {
    const client = hosts.find(({ address }) => address === to)?.state;
    if (message.type !== 'ClientResponse' || client?.kind !== 'client') continue;

    const operation = client.pending.get(message.request)?.operation;
    if (operation !== undefined) return describeResponse(message, operation, context);
  }
  return null;
}

function describeResponse(response: ClientResponse, operation: Operation, { texts }: StoryTextContext): string {
  const { replies, none } = texts.story.laneLabels;
  const command = formatCommandLabel({ kind: 'client', operation });
  if (response.status === 'unknown') return fillTemplate(replies.unknown, { command });
  if (response.status !== 'ok' || !response.result.ok) return fillTemplate(replies.refused, { command });

  if (operation.kind !== 'get' && operation.kind !== 'add') return fillTemplate(replies.ok, { command });
  return fillTemplate(replies.value, { key: operation.key, value: response.result.value ?? none });
}

/** The kinds of messages come first, so that fields are compared only between messages of one kind. */
function readMessages(_: ServerMember, { step, texts }: StepInRun): string[] {
  const { sends, sendsNothing } = texts.story.laneLabels;
  const messages = step.sent.map(({ message }) => message);
  if (messages.length === 0) return [sendsNothing];

  const kinds = new Set(messages.map(({ type }) => type.replace(/Request$/, '')));
  const fields = messages
    .flatMap((message) => Object.entries(message))
    .filter(([, value]) => typeof value !== 'object');
  const contents = [[...kinds].join(', '), ...fields.map(([field, value]) => `${field} = ${value}`)];
  return contents.map((what) => fillTemplate(sends, { what }));
}

function readElectionTimer(_: ServerMember, { step, timeline, texts }: StepInRun): string[] {
  const { timerReset, timerNotReset, timeout } = texts.story.laneLabels;
  for (const { fact } of timeline.eventsOf(step.step)) {
    if (fact.type === 'TimerSet' && fact.timer === ELECTION_TIMER)
      return [timerReset, fillTemplate(timeout, { ms: Math.round(fact.delayUs / US_PER_MS) })];
  }
  return [timerNotReset];
}
