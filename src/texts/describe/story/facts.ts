import { US_PER_MS } from '#base/time.ts';
import type { Fact } from '#engine/cluster/types.ts';
import type { Statement, StatementOf, StoryFact } from '#story/facts/types.ts';
import { fillTemplate } from '../../template.ts';
import { describeManualEdit } from '../edits.ts';
import { formatPartitionGroups } from '../events/event-context.ts';
import { describeEvent } from '../events/events.ts';
import { formatCommandResult } from '../events/message.ts';
import { getMessageNoun } from '../phrases.ts';
import {
  addObjection,
  countEntries,
  nameConfiguration,
  nameEntries,
  nameHosts,
  nameIndexes,
  nameOperations,
  nameRemovedEntries,
  nameRepeatedCommand,
  type StoryTextContext,
  type Subjects,
} from './context.ts';

/** The wording of each kind of fact. What happened has been worked out in run/story/facts. */

/** The story's tables of templates, and the names of the hosts that a fact is about. */
type Wording = StoryTextContext & Omit<StoryTextContext['texts']['story'], 'name'> & { readonly subjects: Subjects };

type Describers = {
  readonly [Kind in Statement['kind']]: (fact: Extract<StoryFact, { kind: Kind }>, wording: Wording) => string;
};

const DESCRIBERS: Describers = {
  // Faults
  hostFault: ({ type }, { faults, subjects }) => fillTemplate(faults[type], subjects),
  unwritten: ({ entries }, words) =>
    fillTemplate(words.faults.unwritten, { ...words.subjects, entries: nameRemovedEntries(entries, words) }),
  partition: ({ groups }, words) => fillTemplate(words.faults.split, { sides: formatPartitionGroups(groups, words) }),
  healed: (_, { faults }) => faults.healed,
  links: ({ change, from, others }, words) =>
    fillTemplate(words.faults[change], { who: words.name(from), others: nameHosts(others, words).who }),
  linksChanged: ({ count }, { faults }) => fillTemplate(faults.linksChanged, { count }),
  edited: ({ edits }, words) => {
    const list = edits.map((edit) => describeManualEdit(edit, words)).join(words.texts.betweenNames);
    return fillTemplate(words.faults.edit, { ...words.subjects, edits: list });
  },
  event: ({ event, hosts: [server = null, ...others] }, words) => {
    const text = describeEvent({ server, fact: event }, words.name, words.texts, null);
    const sentence = EVENTS_IN_FULL.has(event.type) ? text.sentence : text.title + words.texts.fullStop;
    return others.length === 0
      ? sentence
      : fillTemplate(words.messages.likewise, { ...nameHosts(others, words), sentence });
  },

  // Elections
  toldToTakeOver: ({ leader }, { elections, subjects, name }) =>
    fillTemplate(elections.told, { candidate: subjects.who, leader: name(leader) }),
  campaigns: ({ term, isPreVote }, { elections, subjects }) =>
    fillTemplate(isPreVote ? elections.preVote : elections.starts, { candidate: subjects.who, term }),
  votes: ({ candidate, isPreVote, isRepeated }, { elections, subjects, name }) => {
    const vote = isRepeated ? elections.repeatsVote : elections.votes;
    return fillTemplate(isPreVote ? elections.preVotesGiven : vote, { ...subjects, candidate: name(candidate) });
  },
  refuses: ({ candidate, isIgnored, objection }, words) => {
    const { elections, subjects } = words;
    const sender = words.name(candidate);
    const statement = fillTemplate(isIgnored ? elections.ignores : elections.refuses, {
      ...subjects,
      candidate: sender,
    });
    return addObjection(statement, objection, { sender, count: subjects.count }, words);
  },
  tooFewVotes: ({ votes, needed }, { elections, subjects }) =>
    fillTemplate(elections.tooFew, { candidate: subjects.who, votes, needed }),
  splitVote: ({ needed }, { elections }) => fillTemplate(elections.split, { needed }),
  alreadyWon: ({ term, winner }, { elections, name }) =>
    fillTemplate(elections.alreadyWon, { winner: name(winner), term }),
  decidingVote: ({ voter }, { elections, subjects, name }) =>
    fillTemplate(elections.decidingVote, { ...subjects, voter: name(voter) }),
  wins: ({ term, lastTerm, outranked }, words) => {
    const template = outranked.length === 0 ? words.elections.wins : words.elections.winsByLastTerm;
    return fillTemplate(template, {
      ...nameHosts(outranked, words),
      candidate: words.subjects.who,
      term,
      theirs: lastTerm,
    });
  },
  stepsDown: ({ cause, term, sender }, words) =>
    fillTemplate(words.elections.stepsDown[cause], { ...words.subjects, term, sender: nameHosts([sender], words).who }),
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
  appends: (fact, words) => fillTemplate(words.logs.appends, { ...words.subjects, entries: nameAppended(fact, words) }),
  stores: ({ leader, entries, senderChange }, words) => {
    const template = senderChange === null ? words.logs.copies : words.logs.storesFrom[senderChange];
    return fillTemplate(template, {
      ...words.subjects,
      leader: words.name(leader),
      entries: nameEntries(entries, words),
    });
  },
  erases: describeErasure,
  leavesClientWaiting: ({ client, operations }, words) =>
    fillTemplate(words.clients.stillWaits, { client: words.name(client), command: nameOperations(operations, words) }),
  acknowledgesCopy: ({ leader, entries, isRetry }, words) =>
    fillTemplate(isRetry ? words.logs.asksAgain : words.logs.hasAsked, {
      ...words.subjects,
      leader: words.name(leader),
      entries: nameEntries(entries, words),
    }),
  commits: describeCommit,
  withholdsCommit: ({ entries, stored, term, cause }, words) =>
    fillTemplate(words.logs.withholds[cause], {
      leader: words.subjects.who,
      entries: nameEntries(entries, words),
      stored,
      term,
    }),
  tooFewCopies: ({ count }, { logs }) => fillTemplate(logs.tooFew, count),
  rejects: ({ leader, message, entries, objection }, words) => {
    const values = { ...words.subjects, leader: words.name(leader) };
    const statement =
      entries === null
        ? fillTemplate(words.logs.rejectsOther, { ...values, message: getMessageNoun(message, words.texts) })
        : fillTemplate(words.logs.rejectsEntries, { ...values, entries: nameEntries(entries, words) });
    return addObjection(statement, objection, { sender: values.leader, count: values.count }, words);
  },
  mismatches: ({ leader }, { logs, subjects, name }) =>
    fillTemplate(logs.rejectsMany, { ...subjects, leader: name(leader) }),
  receivesSnapshot: ({ leader }, { logs, subjects, name }) =>
    fillTemplate(logs.receivesSnapshot, { ...subjects, leader: name(leader) }),
  installs: ({ leader, index, hasConflict }, { logs, subjects, name }) =>
    fillTemplate(hasConflict ? logs.installsOverConflict : logs.installs, { ...subjects, leader: name(leader), index }),
  takesSnapshot: ({ index }, { logs, subjects }) => fillTemplate(logs.takesSnapshot, { ...subjects, index }),
  discards: ({ index }, { logs, subjects }) => fillTemplate(logs.discards, { ...subjects, index }),
  restoresConfiguration: ({ configuration }, words) =>
    fillTemplate(words.logs.restoresConfiguration, {
      ...words.subjects,
      configuration: nameConfiguration(configuration, words),
    }),

  // Messages
  receives: (fact, words) => {
    if (fact.manner === 'queued' && fact.message.type === 'ClientRequest' && fact.steps.length === 1) {
      const message = nameOperations([fact.message.operation], words);
      return fillTemplate(words.messages.arrives.queued, { ...nameMessage(fact, words), message });
    }

    const isProtocolMessage = fact.message.type === 'Telling' && fact.manner === 'punctual';
    return fillTemplate(
      isProtocolMessage ? words.messages.sends : words.messages.arrives[fact.manner],
      nameMessage(fact, words),
    );
  },
  lost: (fact, words) =>
    fillTemplate(fact.isReceiverDown ? words.messages.lostByCrash : words.messages.lost, nameMessage(fact, words)),
  replyLost: ({ to }, { messages, subjects, name }) =>
    fillTemplate(messages.repliesLost, { ...subjects, to: name(to) }),
  delayed: (fact, words) => fillTemplate(words.messages.delayed, nameMessage(fact, words)),
  duplicated: (fact, words) => fillTemplate(words.messages.duplicated, nameMessage(fact, words)),
  shortened: ({ from, entries }, words) => {
    const values = { ...words.subjects, from: words.name(from) };
    if (entries === null) return fillTemplate(words.messages.emptied, values);
    return fillTemplate(words.messages.shortened, { ...values, entries: nameEntries(entries, words) });
  },
  snapshotCovers: ({ index }, { outcomes, subjects }) => fillTemplate(outcomes.snapshotCovers, { ...subjects, index }),
  keeps: ({ entries }, words) =>
    fillTemplate(words.outcomes.keeps, { ...words.subjects, entries: nameEntries(entries, words) }),
  alreadyStores: ({ entries }, words) =>
    fillTemplate(words.outcomes.alreadyStores, { ...words.subjects, entries: nameEntries(entries, words) }),
  countsReply: (_, { outcomes, subjects }) => fillTemplate(outcomes.counts, subjects),
  unaffected: ({ cause }, { outcomes, subjects }) => fillTemplate(outcomes[cause], subjects),

  // Clients
  sends: ({ server, operations, isRetry }, words) => {
    const values = {
      client: words.subjects.who,
      server: words.name(server),
      command: nameOperations(operations, words),
    };
    return fillTemplate(isRetry ? words.clients.sendsAgain : words.clients.sends, values);
  },
  cannotSend: ({ client, operations, cause }, words) =>
    fillTemplate(words.clients[cause], { client: words.name(client), command: nameOperations(operations, words) }),
  receivesCommand: ({ client, operations }, words) =>
    fillTemplate(words.clients.arrives, {
      server: words.subjects.who,
      client: words.name(client),
      command: nameOperations(operations, words),
    }),
  asksForSession: ({ client, server, isRenewal }, { clients, name }) =>
    fillTemplate(isRenewal ? clients.keepsAlive : clients.registers, { client: name(client), server: name(server) }),
  turnsAway: ({ status, leader }, words) =>
    fillTemplate(words.clients[status], { server: words.subjects.who, leader: nameHosts([leader], words).who }),
  askedForReadIndex: ({ follower }, { clients, subjects, name }) =>
    fillTemplate(clients.asksLeader, { server: name(follower), leader: subjects.who }),
  confirmsLeader: ({ leader }, { clients, subjects, name }) =>
    fillTemplate(clients.confirms, { ...subjects, leader: name(leader) }),
  roundConfirmed: ({ leader, round, followers }, words) =>
    fillTemplate(words.clients.roundConfirmed, { ...nameHosts(followers, words), leader: words.name(leader), round }),
  servesRead: ({ method, steps }, { clients, subjects }) =>
    fillTemplate(clients[method], { server: subjects.who, size: steps.length }),
  answers: ({ client }, { clients, subjects, name }) =>
    fillTemplate(clients.answers, { server: subjects.who, client: name(client) }),
  finishes: (fact, words) => addSendTime(describeFinish(fact, words), fact, words),

  // Details of steps that go wrong
  losesInCrash: ({ entries }, words) =>
    fillTemplate(words.details.loses, { ...words.subjects, entries: nameRemovedEntries(entries, words) }),
  acceptsHeartbeat: ({ leader }, { details, subjects, name }) =>
    fillTemplate(details.accepts, { ...subjects, leader: name(leader) }),
  forgetsVote: ({ term }, { details, subjects }) => fillTemplate(details.forgetsVote, { ...subjects, term }),
  movesCommitIndex: ({ before, index }, { details, subjects }) =>
    fillTemplate(details.commitIndex, { ...subjects, before, index }),
  acknowledges: ({ index }, { details, subjects }) => fillTemplate(details.acknowledges, { ...subjects, index }),
  movesMatchIndex: ({ follower, index }, { details, subjects, name }) =>
    fillTemplate(details.matchIndex, { ...subjects, follower: name(follower), index }),
  answersEarly: ({ client }, { details, subjects, name }) =>
    fillTemplate(details.answers, { ...subjects, client: name(client) }),
};

/** The titles of these events would leave out what the reader needs. */
const EVENTS_IN_FULL: ReadonlySet<Fact['type']> = new Set<Fact['type']>([
  'OrderGiven',
  'ActionIgnored',
  'EditRefused',
  'ChangeAnswered',
  'LinkChanged',
]);

export function describeFact(fact: StoryFact, context: StoryTextContext): string {
  const describe = DESCRIBERS[fact.kind] as (fact: StoryFact, wording: Wording) => string;
  return describe(fact, { ...context.texts.story, ...context, subjects: nameHosts(fact.hosts, context) });
}

function nameMessage(
  { from, message }: StatementOf<'receives' | 'lost' | 'delayed' | 'duplicated'>,
  { subjects, name, texts }: Wording,
) {
  return { ...subjects, from: name(from), message: getMessageNoun(message, texts) };
}

function nameAppended({ entries, isElectionNoOp }: StatementOf<'appends'>, words: Wording): string {
  if (isElectionNoOp) return fillTemplate(words.entries.noop, { first: entries.first });
  if (countEntries(entries) > 1) return nameEntries(entries, words);

  const repeated = nameRepeatedCommand(entries);
  if (repeated !== null) return fillTemplate(words.entries.repeated, { command: repeated, first: entries.first });
  const command = entries.log.entryAt(entries.first)?.command;
  return command?.kind === 'configuration'
    ? nameConfiguration(command.configuration, words)
    : nameEntries(entries, words);
}

function describeErasure(fact: StatementOf<'erases'>, words: Wording): string {
  const { logs, subjects, texts } = words;
  const { entries, replacement, senderChange, wasUncommitted } = fact;
  const indexes = nameIndexes(entries, words);
  let removed = nameRemovedEntries(entries, words);
  let sentence = fillTemplate(logs.erases, { ...subjects, removed });

  if (replacement !== null) {
    const added = nameEntries(replacement.entries, words);
    const isByIndex = removed === indexes || removed === added || added === nameIndexes(replacement.entries, words);
    if (isByIndex) removed = indexes;
    const templates = senderChange === null ? logs.replaces : logs.replacesOwn;
    const values = { ...subjects, removed, entries: added, leader: words.name(replacement.leader) };
    sentence = fillTemplate(isByIndex ? templates.byIndex : templates.byCommand, values);
  }
  if (!wasUncommitted) return sentence;

  const harmless = removed === indexes ? logs.oldErasedUncommitted : logs.erasedUncommitted;
  return sentence + texts.betweenSentences + fillTemplate(harmless, { removed, size: countEntries(entries) });
}

function describeCommit(
  { entries, inherited, wasInheritedCommitted, count }: StatementOf<'commits'>,
  words: Wording,
): string {
  const { logs, subjects } = words;
  const values = { leader: subjects.who, entries: nameEntries(entries, words) };
  if (inherited === null)
    return count === null
      ? fillTemplate(logs.commits, values)
      : fillTemplate(logs.commitsWithCount, { ...values, ...count });

  const older = nameEntries(inherited, words);
  const named = { ...values, inherited: older === values.entries ? nameIndexes(inherited, words) : older };
  if (wasInheritedCommitted) return fillTemplate(logs.commitsAndLearns, { ...named, size: countEntries(inherited) });
  return fillTemplate(logs.commitsAlong, { ...named, size: countEntries(entries) });
}

function describeFinish(
  { operations, outcome, result, isRead, isTimeout }: StatementOf<'finishes'>,
  words: Wording,
): string {
  const { clients, subjects, texts } = words;
  const values = { client: subjects.who, command: nameOperations(operations, words), size: operations.length };
  if (outcome === 'failed') return fillTemplate(clients.failed, values);
  if (outcome === 'unknown' && isTimeout === true && !isRead) return fillTemplate(clients.stopsWaiting, values);
  if (outcome === 'unknown') return fillTemplate(isRead ? clients.unanswered : clients.unknown, values);
  if (result === null) return fillTemplate(clients.done, values);

  const [operation] = operations;
  const answer = { ...values, result: formatCommandResult(result, texts) };
  if (operation?.kind !== 'get') return fillTemplate(clients.result, answer);
  return fillTemplate(result.ok && result.value !== null ? clients.reads : clients.readsNothing, {
    ...answer,
    key: operation.key,
  });
}

function addSendTime(sentence: string, { sent }: StatementOf<'finishes'>, { clients, texts }: Wording): string {
  if (sent === undefined) return sentence;
  const statement = sentence.slice(0, -texts.fullStop.length);
  return sent.scriptLine === null
    ? fillTemplate(clients.askedAt, { statement, ms: Math.round(sent.atUs / US_PER_MS) })
    : fillTemplate(clients.askedInLine, { statement, line: sent.scriptLine });
}
