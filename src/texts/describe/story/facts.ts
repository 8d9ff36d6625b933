import { US_PER_MS } from '#base/time.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { Fact } from '#engine/cluster/types.ts';
import type { Occurrence, Statement, StatementOf, StoryFact } from '#story/facts/types.ts';
import type { Objection } from '#story/reasons.ts';
import { getReceived } from '#story/story-step.ts';
import { fillTemplate } from '../../template.ts';
import { describeManualEdit } from '../edits.ts';
import { nameCommand } from '../entry-name.ts';
import { formatPartitionGroups } from '../events/event-context.ts';
import { describeEvent } from '../events/events.ts';
import { formatCommandResult } from '../events/message.ts';
import { describeServerOrder, getMessageNoun } from '../phrases.ts';
import {
  addObjection,
  chooseName,
  countEntries,
  isOnlyRaftsReason,
  nameAsSubject,
  nameConfiguration,
  nameEntries,
  nameHosts,
  nameIndexes,
  nameOperations,
  nameRemovedEntries,
  type StoryTextContext,
  type Subjects,
  withLogsOf,
} from './context.ts';

/** The wording of each kind of fact. What happened has been worked out in story/facts. */

/** The story's tables of templates, and the names of the hosts that a fact is about. */
type FactContext = StoryTextContext &
  Omit<StoryTextContext['texts']['story'], 'name'> & { readonly subjects: Subjects };

type Describers = {
  readonly [Kind in Statement['kind']]: (fact: Extract<StoryFact, { kind: Kind }>, context: FactContext) => string;
};

const DESCRIBERS: Describers = {
  // Faults
  hostFault: ({ type }, { faults, subjects }) => fillTemplate(faults[type], subjects),
  codeFails: (fact, context): string => describeFact({ ...fact, kind: 'event' }, context),
  unwritten: ({ entries }, context) =>
    fillTemplate(context.faults.unwritten, { ...context.subjects, entries: nameRemovedEntries(entries, context) }),
  losesData: ({ what, value }, { faults, subjects }) => fillTemplate(faults.losesData[what], { ...subjects, value }),
  partition: ({ groups }, context) =>
    fillTemplate(context.faults.split, { sides: formatPartitionGroups(groups, context) }),
  healed: (_, { faults }) => faults.healed,
  links: ({ change, from, others }, context) =>
    fillTemplate(context.faults[change], { who: context.name(from), others: nameHosts(others, context).who }),
  linksChanged: ({ count }, { faults }) => fillTemplate(faults.linksChanged, { count }),
  linkSpeed: ({ server, speed }, { faults, name }) => fillTemplate(faults.linkSpeed[speed], { server: name(server) }),
  edited: ({ edits }, context) => {
    const list = edits.map((edit) => describeManualEdit(edit, context)).join(context.texts.betweenNames);
    return fillTemplate(context.faults.edit, { ...context.subjects, edits: list });
  },
  event: ({ event, hosts: [server = null, ...others], steps }, context) => {
    const role = getRaftState(steps[0].after)?.role;
    const text = describeEvent({ server, fact: event, role }, context.name, context.texts, null);
    const sentence = EVENTS_IN_FULL.has(event.type) ? text.sentence : text.title + context.texts.fullStop;
    return others.length === 0
      ? sentence
      : fillTemplate(context.messages.likewise, { ...nameHosts(others, context), sentence });
  },

  // Elections
  toldToTakeOver: ({ leader }, { elections, subjects, name }) =>
    fillTemplate(elections.told, { candidate: subjects.who, leader: name(leader) }),
  takesRole: ({ role, term }, { elections, subjects, texts }) =>
    fillTemplate(elections.takesRole, { ...subjects, role: texts.common.roles[role], term }),
  campaigns: ({ term, isPreVote }, { elections, subjects }) =>
    fillTemplate(isPreVote ? elections.preVote : elections.starts, { candidate: subjects.who, term }),
  votes: ({ candidate, isPreVote, isRepeated }, { elections, subjects, name }) => {
    const vote = isRepeated ? elections.repeatsVote : elections.votes;
    return fillTemplate(isPreVote ? elections.preVotesGiven : vote, { ...subjects, candidate: name(candidate) });
  },
  refuses: ({ candidate, isPreVote, isIgnored, objection }, context) => {
    const { elections, subjects } = context;
    const sender = context.name(candidate);
    const refuses = isPreVote ? elections.refusesPreVote : elections.refuses;
    const statement = fillTemplate(isIgnored ? elections.ignores : refuses, {
      ...subjects,
      candidate: sender,
    });
    return addRefusalReason(statement, objection, sender, context);
  },
  tooFewVotes: ({ votes, needed }, { elections, subjects }) =>
    fillTemplate(elections.tooFew, { candidate: subjects.who, votes, needed }),
  splitVote: ({ needed }, { elections }) => fillTemplate(elections.split, { needed }),
  alreadyWon: ({ term, winner }, { elections, name }) =>
    fillTemplate(elections.alreadyWon, { winner: name(winner), term }),
  decidingVote: ({ voter }, { elections, subjects, name }) =>
    fillTemplate(elections.decidingVote, { ...subjects, voter: name(voter) }),
  wins: ({ term, lastTerm, outranked }, context) => {
    const template = outranked.length === 0 ? context.elections.wins : context.elections.winsByLastTerm;
    return fillTemplate(template, {
      ...nameHosts(outranked, context),
      candidate: context.subjects.who,
      term,
      theirs: lastTerm,
    });
  },
  stepsDown: ({ cause, term, sender }, context) =>
    fillTemplate(context.elections.stepsDown[cause], {
      ...context.subjects,
      term,
      sender: nameHosts([sender], context).who,
    }),
  follows: ({ leader, term, wasCandidate, refuser }, { elections, subjects, name }) => {
    if (refuser !== null)
      return fillTemplate(elections.learnsFromRefusal, { ...subjects, term, refuser: name(refuser) });
    if (leader === null) return fillTemplate(elections.adoptsTerm, { ...subjects, term });
    return fillTemplate(wasCandidate ? elections.givesUp : elections.follows, {
      ...subjects,
      term,
      leader: name(leader),
    });
  },

  // Logs
  appends: (fact, context) =>
    fillTemplate(context.logs.appends, { ...context.subjects, entries: nameAppended(fact, context) }),
  stores: ({ leader, entries, senderChange }, context) => {
    const template = senderChange === null ? context.logs.copies : context.logs.storesFrom[senderChange];
    return fillTemplate(template, {
      ...context.subjects,
      leader: context.name(leader),
      entries: nameEntries(entries, context),
    });
  },
  erases: describeErasure,
  leavesClientWaiting: ({ client, operations }, context) =>
    fillTemplate(context.clients.stillWaits, {
      client: context.name(client),
      command: nameOperations(operations, context),
    }),
  acknowledgesCopy: ({ leader, entries, isRetry }, context) =>
    fillTemplate(isRetry ? context.logs.asksAgain : context.logs.hasAsked, {
      ...context.subjects,
      leader: context.name(leader),
      entries: nameEntries(entries, context),
    }),
  commits: describeCommit,
  withholdsCommit: ({ entries, stored, term, cause }, context) =>
    fillTemplate(context.logs.withholds[cause], {
      leader: context.subjects.who,
      entries: nameEntries(entries, context),
      stored,
      term,
    }),
  tooFewCopies: describeTooFewCopies,
  rejects: ({ leader, message, entries, objection }, context) => {
    const values = { ...context.subjects, leader: context.name(leader) };
    const statement =
      entries === null
        ? fillTemplate(context.logs.rejectsOther, { ...values, message: getMessageNoun(message, context.texts) })
        : fillTemplate(context.logs.rejectsEntries, { ...values, entries: nameEntries(entries, context) });
    return addRefusalReason(statement, objection, values.leader, context);
  },
  mismatches: ({ leader }, { logs, subjects, name }) =>
    fillTemplate(logs.rejectsMany, { ...subjects, leader: name(leader) }),
  receivesSnapshot: ({ leader }, { logs, subjects, name }) =>
    fillTemplate(logs.receivesSnapshot, { ...subjects, leader: name(leader) }),
  installs: ({ leader, index }, { logs, subjects, name }) =>
    fillTemplate(logs.installs, { ...subjects, leader: name(leader), index }),
  takesSnapshot: ({ index }, { logs, subjects }) => fillTemplate(logs.takesSnapshot, { ...subjects, index }),
  discards: ({ index }, { logs, subjects }) => fillTemplate(logs.discards, { ...subjects, index }),
  restoresConfiguration: ({ configuration }, context) =>
    fillTemplate(context.logs.restoresConfiguration, {
      ...context.subjects,
      configuration: nameConfiguration(configuration, context),
    }),

  // Messages
  receives: (fact, context) => {
    if (fact.manner === 'queued' && fact.message.type === 'ClientRequest' && fact.steps.length === 1) {
      const message = nameOperations([fact.message.operation], context);
      return fillTemplate(context.messages.arrives.queued, { ...nameMessage(fact, context), message });
    }

    const isProtocolMessage = fact.message.type === 'Telling' && fact.manner === 'punctual';
    return fillTemplate(
      isProtocolMessage ? context.messages.sends : context.messages.arrives[fact.manner],
      nameMessage(fact, context),
    );
  },
  lost: (fact, context) => {
    const { messages } = context;
    const values = { ...nameMessage(fact, context), size: fact.steps.length };
    // A server's repeated requests carry the same news, but each of a client's may be another command.
    if (fact.message.type === 'ClientRequest' && fact.steps.length > fact.hosts.length)
      return fillTemplate(fact.isReceiverDown ? messages.requestsLostByCrash : messages.requestsLost, values);
    if (fact.message.type === 'ClientRequest' && fact.isOneOfSeveral === true && fact.steps.length === 1)
      values.message = nameOperations([fact.message.operation], context);
    return fillTemplate(fact.isReceiverDown ? messages.lostByCrash : messages.lost, values);
  },
  replyLost: ({ to, steps }, { messages, subjects, name }) =>
    fillTemplate(messages.repliesLost, { ...subjects, count: steps.length, to: name(to) }),
  delayed: (fact, context) => fillTemplate(context.messages.delayed, nameMessage(fact, context)),
  duplicated: (fact, context) => fillTemplate(context.messages.duplicated, nameMessage(fact, context)),
  shortened: ({ from, entries }, context) => {
    const values = { ...context.subjects, from: context.name(from) };
    if (entries === null) return fillTemplate(context.messages.emptied, values);
    return fillTemplate(context.messages.shortened, { ...values, entries: nameEntries(entries, context) });
  },
  snapshotCovers: ({ index }, { outcomes, subjects }) => fillTemplate(outcomes.snapshotCovers, { ...subjects, index }),
  keeps: ({ entries }, context) =>
    fillTemplate(context.outcomes.keeps, { ...context.subjects, entries: nameEntries(entries, context) }),
  alreadyStores: ({ entries }, context) =>
    fillTemplate(context.outcomes.alreadyStores, { ...context.subjects, entries: nameEntries(entries, context) }),
  countsReply: (_, { outcomes, subjects }) => fillTemplate(outcomes.counts, subjects),
  unaffected: ({ cause }, { outcomes, subjects }) => fillTemplate(outcomes[cause], subjects),

  // Clients
  sends: ({ server, operations, isRetry }, context) => {
    const values = {
      client: context.subjects.who,
      server: context.name(server),
      command: nameOperations(operations, context),
    };
    return fillTemplate(isRetry ? context.clients.sendsAgain : context.clients.sends, values);
  },
  cannotSend: ({ client, operations, cause }, context) =>
    fillTemplate(context.clients[cause], {
      client: context.name(client),
      command: nameOperations(operations, context),
    }),
  noLeaderForOrder: ({ order }, context) =>
    fillTemplate(context.clients.noLeaderForOrder, { order: describeServerOrder(order, context) }),
  receivesCommand: ({ client, operations }, context) =>
    fillTemplate(context.clients.arrives, {
      server: context.subjects.who,
      client: context.name(client),
      command: nameOperations(operations, context),
    }),
  asksForSession: ({ client, server, isRenewal }, { clients, name }) =>
    fillTemplate(isRenewal ? clients.keepsAlive : clients.registers, { client: name(client), server: name(server) }),
  turnsAway: ({ status, leader }, context) =>
    fillTemplate(context.clients[status], { server: context.subjects.who, leader: nameHosts([leader], context).who }),
  askedForReadIndex: ({ follower }, { clients, subjects, name }) =>
    fillTemplate(clients.asksLeader, { server: name(follower), leader: subjects.who }),
  confirmsLeader: ({ leader }, { clients, subjects, name }) =>
    fillTemplate(clients.confirms, { ...subjects, leader: name(leader) }),
  roundConfirmed: ({ leader, round, followers }, context) =>
    fillTemplate(context.clients.roundConfirmed, {
      ...nameHosts(followers, context),
      leader: context.name(leader),
      round,
    }),
  servesRead: ({ method, steps }, { clients, subjects }) =>
    fillTemplate(clients[method], { server: subjects.who, size: steps.length }),
  answers: ({ client }, { clients, subjects, name }) =>
    fillTemplate(clients.answers, { server: subjects.who, client: name(client) }),
  finishes: (fact, context) => addSendTime(describeFinish(fact, context), fact, context),

  // Details of steps that go wrong
  losesInCrash: ({ entries }, context) =>
    fillTemplate(context.details.loses, { ...context.subjects, entries: nameRemovedEntries(entries, context) }),
  acceptsHeartbeat: ({ leader }, { details, subjects, name }) =>
    fillTemplate(details.accepts, { ...subjects, leader: name(leader) }),
  forgetsVote: ({ term }, { details, subjects }) => fillTemplate(details.forgetsVote, { ...subjects, term }),
  movesCommitIndex: ({ before, index }, { details, subjects }) =>
    fillTemplate(details.commitIndex, { ...subjects, before, index }),
  acknowledges: ({ index }, { details, subjects }) => fillTemplate(details.acknowledges, { ...subjects, index }),
  movesMatchIndex: ({ follower, index }, { details, subjects, name }) =>
    fillTemplate(details.matchIndex, { ...subjects, follower: name(follower), index }),
  answersEarly: ({ client, isSessionRequest }, { details, subjects, name }) =>
    fillTemplate(isSessionRequest ? details.answersSessionRequest : details.answers, {
      ...subjects,
      client: name(client),
    }),
};

/** The events that are told by their full sentence, because their titles would leave out what the reader needs. */
const EVENTS_IN_FULL: ReadonlySet<Fact['type']> = new Set<Fact['type']>([
  'CodeFailed',
  'OrderGiven',
  'ActionIgnored',
  'EditRefused',
  'ChangeAnswered',
  'LinkChanged',
]);

export function describeFact(fact: StoryFact, context: StoryTextContext): string {
  const describe = DESCRIBERS[fact.kind] as (fact: StoryFact, context: FactContext) => string;
  const subjects = nameHosts(fact.hosts, context);
  return describe(fact, { ...context.texts.story, ...withLogsOf(fact.steps, context), subjects });
}

function addRefusalReason(
  statement: string,
  objection: Objection | null,
  sender: string,
  context: FactContext,
): string {
  const { who, count } = context.subjects;
  if (objection === null || !isOnlyRaftsReason(objection, context))
    return addObjection(statement, objection, { sender, count }, context);

  const underRaft = addObjection(fillTemplate(context.sameUnderRaft, { who }), objection, { sender, count }, context);
  return statement + context.texts.fullStop + context.texts.betweenSentences + underRaft;
}

function nameMessage(
  { from, message }: StatementOf<'receives' | 'lost' | 'delayed' | 'duplicated'>,
  { subjects, name, texts }: FactContext,
) {
  return { ...subjects, from: name(from), message: getMessageNoun(message, texts) };
}

function nameAppended(fact: StatementOf<'appends'> & Occurrence, context: FactContext): string {
  const { entries, isElectionNoOp, isRepeat } = fact;
  const entry = nameIndexes(entries, context);
  if (isElectionNoOp) return fillTemplate(context.entries.noop, { entry });

  const command = countEntries(entries) === 1 ? entries.log.entryAt(entries.first)?.command : undefined;
  if (command?.kind === 'configuration') return nameConfiguration(command.configuration, context);

  const client = command?.kind === 'register' ? getReceived(fact.steps[0])?.from : undefined;
  if (client !== undefined) return fillTemplate(context.entries.session, { client: context.name(client), entry });

  if (isRepeat && command !== undefined && context.namesByIndex !== true)
    return fillTemplate(context.entries.again, { command: nameCommand(command, context.texts), entry });

  // Later sentences name this entry by its index, so this one links the index to the command.
  const isRepeated = command?.kind === 'client' && chooseName(entries, context).commands === null;
  if (!isRepeated || context.namesByIndex === true) return nameEntries(entries, context);
  return fillTemplate(context.entries.repeated, { command: nameCommand(command, context.texts), entry });
}

function describeErasure(fact: StatementOf<'erases'>, context: FactContext): string {
  const { logs, texts } = context;
  const { entries, wasUncommitted } = fact;
  const removed = nameRemovedEntries(entries, context);
  const sentence = describeRemoval(fact, removed, context);
  if (!wasUncommitted) return sentence;

  const size = countEntries(entries);
  return (
    sentence +
    texts.betweenSentences +
    fillTemplate(logs.erasedUncommitted, { removed: nameAsSubject(entries, context), size })
  );
}

function describeRemoval(
  { replacement, snapshot, senderChange }: StatementOf<'erases'>,
  removed: string,
  context: FactContext,
): string {
  const { logs, subjects, name } = context;
  const values = { ...subjects, removed };
  if (snapshot !== null)
    return fillTemplate(logs.installsAndErases, { ...values, leader: name(snapshot.leader), index: snapshot.index });
  if (replacement === null) return fillTemplate(logs.erases, values);

  const entries = nameEntries(replacement.entries, context);
  if (senderChange !== null) return fillTemplate(logs.replacesOwn, { ...values, entries });
  return fillTemplate(logs.replaces, { ...values, entries, leader: name(replacement.leader) });
}

function describeTooFewCopies(fact: StatementOf<'tooFewCopies'>, context: FactContext): string {
  const { tooFew } = context.logs;
  const { count, holders, olderTerm } = fact;
  const values = { ...count, holders, leader: context.subjects.who, entries: nameEntries(fact.entries, context) };

  if (olderTerm !== null) return fillTemplate(tooFew.oldTerm, { ...values, term: olderTerm });
  return fillTemplate(holders > count.stored ? tooFew.uncounted : tooFew.counted, values);
}

function describeCommit(
  { entries, inherited, wasInheritedCommitted, count }: StatementOf<'commits'>,
  context: FactContext,
): string {
  const { logs, subjects } = context;
  const values = { leader: subjects.who, entries: nameEntries(entries, context) };
  if (inherited === null)
    return count === null
      ? fillTemplate(logs.commits, values)
      : fillTemplate(logs.commitsWithCount, { ...values, ...count });

  const named = { ...values, inherited: nameEntries(inherited, context) };
  if (wasInheritedCommitted) return fillTemplate(logs.commitsAndLearns, { ...named, size: countEntries(inherited) });
  return fillTemplate(logs.commitsAlong, { ...named, size: countEntries(entries) });
}

function describeFinish(
  { operations, outcome, reason, result, isRead }: StatementOf<'finishes'>,
  context: FactContext,
): string {
  const { clients, subjects, texts } = context;
  const values = { client: subjects.who, command: nameOperations(operations, context), size: operations.length };

  // For these reasons the client gives up by itself, and no server reports a failure.
  if (outcome === 'failed' && (reason === 'noSession' || reason === 'tooManyRedirects'))
    return fillTemplate(clients.givesUp[reason], values);
  if (outcome === 'failed') return fillTemplate(clients.failed, values);
  if (reason === 'timeout' && !isRead) return fillTemplate(clients.stopsWaiting, values);
  if (reason === 'timeout') return fillTemplate(clients.unanswered, values);
  if (outcome === 'unknown') return fillTemplate(isRead ? clients.noResult : clients.unknown, values);
  if (result === null) return fillTemplate(clients.done, values);

  const [operation] = operations;
  const answer = { ...values, result: formatCommandResult(result, texts) };
  if (operation?.kind !== 'get') return fillTemplate(result.ok ? clients.result : clients.resultFails, answer);
  return fillTemplate(result.ok && result.value !== null ? clients.reads : clients.readsNothing, {
    ...answer,
    key: operation.key,
  });
}

function addSendTime(sentence: string, { sent }: StatementOf<'finishes'>, { clients, texts }: FactContext): string {
  if (sent === undefined) return sentence;
  const statement = sentence.slice(0, -texts.fullStop.length);
  return sent.scriptLine === null
    ? fillTemplate(clients.askedAt, { statement, ms: Math.round(sent.atUs / US_PER_MS) })
    : fillTemplate(clients.askedInLine, { statement, line: sent.scriptLine });
}
