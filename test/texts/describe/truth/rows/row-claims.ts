import { formatCommandLabel, formatOperation } from '#engine/cluster/command-text.ts';
import type { WireMessage } from '#engine/cluster/types.ts';
import type { Operation } from '#raft/command.ts';
import { en } from '../../../../english.ts';
import { type History, listEntries } from '../history.ts';
import { nest } from '../reading.ts';
import { type Claim, readHosts, readNumber, type Sentence } from '../sentences.ts';
import { isServerStep, listEndedOperations, type ServerStep, type Step, wins } from '../step.ts';
import { agrees, countKnownCopies, findServer, isCut, matches, receives, sends } from '../story/evidence.ts';
import { findNamedIndexes, hasName } from './named-entries.ts';

/** The condition under which each sentence of a row is true. */

export interface RowTruth {
  readonly history: History;
  readonly steps: readonly Step[];
}

/** A sentence, and one step of one of the hosts that it is about. */
interface Told<Kind extends Step = ServerStep> {
  readonly step: Kind;
  readonly id: number;
  readonly sentence: Sentence;
  readonly n: (name: string) => number;
  readonly row: RowTruth;
}

type Messages = string | readonly string[];
type Condition<Kind extends Step = ServerStep> = (told: Told<Kind>) => boolean | undefined;

/** Each host in the placeholder has a step that meets the condition, among those that `select` returns. */
function claimAbout<Kind extends Step>(select: (row: RowTruth, id: number) => readonly Kind[]) {
  return (placeholder: string | null, messages: Messages, holds: Condition<Kind>): Claim<RowTruth>[] =>
    [messages].flat().map((message) => [
      message,
      (row, sentence) => {
        const n = (name: string): number => readNumber(sentence, name);
        const ids = placeholder === null ? [0] : readHosts(sentence, placeholder);
        return (
          ids.length > 0 && ids.every((id) => select(row, id).some((step) => holds({ step, id, sentence, n, row })))
        );
      },
    ]);
}

const listPast = ({ history, steps }: RowTruth): Step[] => history.steps.slice(0, steps.at(-1)?.number);
const server = claimAbout(({ steps }, id) => steps.filter(isServerStep).filter(({ is }) => is.id === id));
const host = claimAbout(({ steps }, id) => steps.filter(({ after }) => after?.address === id));
const anyStep = claimAbout(({ steps }) => steps);
/** For the past tense. */
const earlier = claimAbout((row, id) => listPast(row).filter(({ after }) => after?.address === id));

export const has = ({ facts }: Step, members: object): boolean => facts.some((fact) => matches(fact, members));
const termsIn = (step: ServerStep, index: number) => [step.was, step.is].map(({ log }) => log.termAt(index));
const named = ({ sentence }: Pick<Told, 'sentence'>, placeholder: string, log: ServerStep['is'] | null | undefined) =>
  findNamedIndexes(sentence.words[placeholder], log);
const all = (indexes: readonly number[], holds: (index: number) => boolean): boolean =>
  indexes.length > 0 && indexes.every(holds);

function differs(step: ServerStep, index: number): boolean {
  const [was, is] = termsIn(step, index);
  return was !== is || JSON.stringify(step.was.log.entryAt(index)) !== JSON.stringify(step.is.log.entryAt(index));
}

/** A row may tell the entries of several steps at once. */
function gains(told: Told): boolean {
  const own = told.row.steps.filter(isServerStep).filter(({ is }) => is.id === told.id);
  return all(named(told, 'entries', told.step.is), (index) => own.some((step) => differs(step, index)));
}

const loses = (told: Told, placeholder = 'removed'): boolean =>
  all(named(told, placeholder, told.step.was), (index) => differs(told.step, index));

/** A snapshot in the same step may have discarded the entries. */
const namedAround = (told: Told, placeholder: string): number[] =>
  [named(told, placeholder, told.step.is), named(told, placeholder, told.step.was)].find(({ length }) => length > 0) ??
  [];

function commits(told: Told, placeholder = 'entries'): boolean {
  const { was, is } = told.step;
  const isNew = (index: number): boolean => was.commitIndex < index && index <= is.commitIndex;
  // The log may have the same command again further on.
  const name = told.sentence.words[placeholder] ?? '';
  return (
    all(namedAround(told, placeholder), isNew) ||
    listEntries(is).some((entry) => isNew(entry.index) && hasName(entry, name))
  );
}

const holdersOf = (step: ServerStep, index: number): number =>
  step.is.configuration.voters.filter((id) => {
    const log = findServer(step, id)?.log;
    return log !== undefined && (log.baseIndex > index || log.termAt(index) === step.is.log.termAt(index));
  }).length;

export function isNoun(noun: string | undefined, message: WireMessage | undefined): boolean {
  const { nouns } = en;
  const isYes = matches(message, { voteGranted: true }) || matches(message, { success: true });
  const expected: Record<string, string> = {
    ...nouns,
    RequestVoteResponse: isYes ? nouns.vote : nouns.refusedVote,
    PreVoteResponse: isYes ? nouns.preVote : nouns.refusedPreVote,
    AppendEntriesResponse: isYes ? nouns.acknowledgement : nouns.rejection,
    ReadIndexResponse: matches(message, { readIndex: null }) ? nouns.refusedReadIndex : nouns.readIndex,
  };
  if (message?.type === 'AppendEntriesRequest' && message.entries.count === 0) return noun === nouns.heartbeat;
  return noun === expected[message?.type ?? ''];
}

export function namesOperation(phrase: string | undefined, operation: Operation): boolean {
  const name =
    operation.kind === 'get' ? formatOperation(operation) : formatCommandLabel({ kind: 'client', operation });
  return phrase !== undefined && (phrase.includes(name) || /^\d+ commands$/.test(phrase));
}

const arrives = ({ step, n, sentence }: Told<Step>): boolean => {
  const message = step.received?.message;
  const isCommand = message?.type === 'ClientRequest' && namesOperation(sentence.words['message'], message.operation);
  return receives(step, n('from')) && (isCommand || isNoun(sentence.words['message'], message));
};

const befalls = ({ step }: Told<Step>, type: string, from: number, to: number): boolean =>
  step.facts.some((fact) => fact.type === type && 'envelope' in fact && matches(fact.envelope, { from, to }));

const findSender = ({ step }: Told<Step>) => step.hosts.find(({ address }) => address === step.received?.from);
const isDeposed = ({ step }: Told<Step>): boolean => {
  const sender = findServer(step, step.received?.from ?? 0);
  return sender?.role !== 'leader' || !matches(step.received?.message, { term: sender.currentTerm });
};

const carries = ({ step, sentence }: Told<Step>, message: WireMessage | undefined): boolean =>
  step.after !== null &&
  message?.type === 'ClientRequest' &&
  namesOperation(sentence.words['command'], message.operation);

const ends = ({ step, sentence }: Told<Step>, members: object): boolean =>
  listEndedOperations(step).some(
    (ended) => namesOperation(sentence.words['command'], ended.operation) && matches(ended, members),
  );

const reads = ({ step, sentence: { words } }: Told<Step>, value: string): boolean =>
  listEndedOperations(step).some(
    ({ operation, result }) =>
      matches(operation, { kind: 'get', key: words['key'] }) && result?.ok === true && String(result.value) === value,
  );

const { faults, elections, objections, logs, messages, outcomes, clients, details, because } = en.story;
const requestOf = ({ step }: Told): Record<string, unknown> => ({ ...step.received?.message });

const OBJECTIONS: Record<keyof typeof objections, Condition> = {
  olderTerm: (t) => requestOf(t)['term'] === t.n('theirs') && t.step.was.currentTerm === t.n('own'),
  emptyLog: (t) => requestOf(t)['lastLogIndex'] === 0,
  olderLog: (t) => requestOf(t)['lastLogTerm'] === t.n('theirs') && t.step.was.log.lastTerm === t.n('own'),
  shorterLog: (t) => requestOf(t)['lastLogIndex'] === t.n('theirs') && t.step.was.log.lastIndex === t.n('own'),
  emptyLogThen: (t) => OBJECTIONS.emptyLog(t),
  olderLogThen: (t) => OBJECTIONS.olderLog(t),
  shorterLogThen: (t) => OBJECTIONS.shorterLog(t),
  otherEntry: (t) =>
    requestOf(t)['prevLogTerm'] === t.n('theirs') && t.step.was.log.termAt(t.n('index')) === t.n('own'),
  missingEntry: ({ step, n }) => step.was.log.lastIndex < n('index'),
  voted: ({ step, n }) => step.was.votedFor === n('votedFor'),
  votedForItself: ({ step, id }) => step.was.votedFor === id,
  hearsLeader: ({ step }) => step.was.leaderId !== null,
  leads: ({ step }) => step.was.role === 'leader',
  justStarted: ({ step }) => step.was.leaderId === null,
  lostDisk: ({ step }) => step.was.mayVote !== 'always',
};

/** Returns the messages of a statement with each reason against a request, and without one. */
export const withReasons = (statement: string): string[] => [
  `${statement}.`,
  ...Object.values(objections).map((reason) => nest(nest(because, 'statement', statement), 'reason', reason)),
];

function claimWithReasons(statement: string, holds: Condition): Claim<RowTruth>[] {
  const reasons = [() => true, ...Object.values(OBJECTIONS)];
  return withReasons(statement).flatMap((message, position) =>
    server('who', message, (told) => holds(told) === true && reasons[position]?.(told)),
  );
}

const losesRequests = (told: Told<Step>): boolean => {
  const isLoss = (step: Step): boolean =>
    readHosts(told.sentence, 'who').some((id) => befalls({ ...told, step }, 'MessageLost', told.n('from'), id));
  return isLoss(told.step) && told.row.steps.filter(isLoss).length >= told.n('size');
};

/** The entries of a request may lie in the receiver's snapshot, where only the request still has their names. */
const hasCarriedEntries = ({ step: { received, is }, sentence }: Told): boolean => {
  if (received?.message.type !== 'AppendEntriesRequest') return false;
  const { log } = received.message.entries;
  const isStored = (index: number): boolean => index < is.log.baseIndex || is.log.termAt(index) === log.termAt(index);
  return all(findNamedIndexes(sentence.words['entries'], { log }), isStored);
};

const refusesVote = ({ step, n }: Told): boolean => receives(step, n('candidate')) && !agrees(step);
const rejects = ({ step, n }: Told): boolean => receives(step, n('leader')) && !agrees(step);
const isFollower = ({ step: { is }, n }: Told): boolean => is.role === 'follower' && is.currentTerm === n('term');
const stepsDown = ({ step: { was, is } }: Told): boolean => was.role === 'leader' && is.role !== 'leader';
const winsTerm = ({ step, n }: Told): boolean => wins(step) && step.is.currentTerm === n('term');
const majorityOf = ({ step }: Told): number => Math.floor(step.is.configuration.voters.length / 2) + 1;
const copies = (told: Told): boolean => receives(told.step, told.n('leader')) && gains(told);
const leaderHas = (told: Told, holds: Condition): boolean =>
  told.row.steps.filter(isServerStep).some((step) => step.is.id === told.n('leader') && holds({ ...told, step }));
const isUncommitted = (told: Told): boolean =>
  all(named(told, 'entries', told.step.is), (index) => told.step.is.commitIndex < index);
const lastNamed = (told: Told): number => namedAround(told, 'entries').at(-1) ?? 0;
const isOlder = (told: Told): boolean =>
  told.step.is.log.termAt(lastNamed(told)) === told.n('term') && told.n('term') < told.step.is.currentTerm;
/** A leader does not count its own copy before it is on disk, and a broken rule may count in its own way. */
const counts = (told: Told): boolean =>
  told.row.history.spec.broken.length > 0 ||
  Math.abs(countKnownCopies(told.step.is, lastNamed(told)) - told.n('stored')) <= 1;
const isCutFrom = ({ step, id, sentence }: Told<Step>, cut: boolean, isBothWays: boolean): boolean =>
  readHosts(sentence, 'others').every(
    (to) => isCut(step, id, to) === cut && (!isBothWays || isCut(step, to, id) === cut),
  );
const listServers = ({ hosts }: Step): number[] => hosts.flatMap((each) => (each.disk === null ? [] : each.address));

const FAULTS = [
  (['Crashed', 'Restarted', 'Paused', 'Resumed', 'Joined', 'DiskWiped'] as const).flatMap((type) =>
    host('who', faults[type], ({ step }) => has(step, { type })),
  ),
  server('who', [faults.unwritten, details.loses], (told) => loses(told, 'entries')),
  anyStep(null, faults.split, ({ step, sentence }) => {
    const sides = (sentence.words['sides'] ?? '')
      .split(' | ')
      .map((who) => readHosts({ ...sentence, words: { who } }, 'who'));
    return sides.every((side) =>
      side.every((a) => sides.flat().every((b) => a === b || isCut(step, a, b) !== side.includes(b))),
    );
  }),
  anyStep(null, faults.healed, ({ step }) =>
    listServers(step).every((a) => listServers(step).every((b) => !isCut(step, a, b))),
  ),
  anyStep('who', faults.cutOff, ({ step, id }) =>
    listServers(step).every((other) => other === id || isCut(step, id, other)),
  ),
  anyStep('who', faults.cut, (told) => isCutFrom(told, true, true)),
  anyStep('who', faults.cutOneWay, (told) => isCutFrom(told, true, false)),
  anyStep('who', faults.restored, (told) => isCutFrom(told, false, true)),
  anyStep('who', faults.restoredOneWay, (told) => isCutFrom(told, false, false)),
  anyStep(
    null,
    faults.linksChanged,
    ({ row, n }) => row.steps.filter((step) => has(step, { type: 'LinkChanged' })).length >= n('count'),
  ),
  anyStep(
    'server',
    Object.values(faults.linkSpeed),
    ({ step: { action }, id }) => action?.do === 'setLink' && [action.from, action.to].includes(id),
  ),
  host('who', faults.edit, ({ step }) => has(step, { type: 'EditedByHand' })),
];

const ELECTIONS = [
  server(
    'candidate',
    elections.preVote,
    ({ step: { is }, n }) => is.role === 'pre-candidate' && is.currentTerm + 1 === n('term'),
  ),
  server(
    'candidate',
    elections.starts,
    ({ step: { was, is }, n, id }) =>
      was.currentTerm < n('term') && matches(is, { currentTerm: n('term'), votedFor: id }),
  ),
  server('candidate', elections.told, ({ step, n }) => receives(step, n('leader'), { type: 'TimeoutNowRequest' })),
  server(
    'who',
    elections.preVotesGiven,
    ({ step, n }) => receives(step, n('candidate'), { type: 'PreVoteRequest' }) && agrees(step),
  ),
  server(
    'who',
    elections.votes,
    ({ step, n }) => receives(step, n('candidate'), { type: 'RequestVoteRequest' }) && agrees(step),
  ),
  server('who', elections.repeatsVote, ({ step, n }) => agrees(step) && step.was.votedFor === n('candidate')),
  earlier('winner', elections.alreadyWon, ({ step, n }) =>
    matches(step.is ?? {}, { role: 'leader', currentTerm: n('term') }),
  ),
  server(
    'who',
    elections.decidingVote,
    ({ step, n }) => wins(step) && receives(step, n('voter'), { voteGranted: true }),
  ),
  anyStep(
    'voter',
    elections.decidedBy,
    ({ step, id }) => isServerStep(step) && wins(step) && receives(step, id, { voteGranted: true }),
  ),
  server('candidate', elections.wins, winsTerm),
  server(
    'candidate',
    elections.winsByLastTerm,
    (told) => winsTerm(told) && told.step.was.log.lastTerm === told.n('theirs'),
  ),
  server(
    'candidate',
    elections.tooFew,
    (told) =>
      'votesGranted' in told.step.is &&
      told.step.is.votesGranted.length >= told.n('votes') &&
      majorityOf(told) === told.n('needed'),
  ),
  anyStep(
    null,
    elections.split,
    ({ step, row }) =>
      !listPast(row).some(({ is }) => is?.role === 'leader' && is.currentTerm === step.is?.currentTerm),
  ),
  claimWithReasons(
    elections.refuses,
    (told) => refusesVote(told) && sends(told.step, { type: 'RequestVoteResponse', voteGranted: false }),
  ),
  claimWithReasons(
    elections.refusesPreVote,
    (told) => refusesVote(told) && sends(told.step, { type: 'PreVoteResponse', voteGranted: false }),
  ),
  claimWithReasons(elections.ignores, (told) => refusesVote(told) && !sends(told.step, { voteGranted: false })),
  claimWithReasons(en.story.sameUnderRaft, ({ step }) => !agrees(step)),
  server(
    'who',
    elections.stepsDown.newerTerm,
    (told) => stepsDown(told) && receives(told.step, told.n('sender'), { term: told.n('term') }),
  ),
  server(
    'who',
    elections.stepsDown.outsider,
    (told) =>
      stepsDown(told) &&
      receives(told.step, told.n('sender'), { term: told.n('term') }) &&
      !told.step.was.configuration.voters.includes(told.n('sender')),
  ),
  server('who', elections.stepsDown.noQuorum, (told) => stepsDown(told) && has(told.step, { type: 'TimerFired' })),
  server(
    'who',
    elections.stepsDown.removed,
    (told) => stepsDown(told) && !told.step.is.configuration.voters.includes(told.id),
  ),
  server('who', elections.stepsDown.other, stepsDown),
  server('who', elections.follows, (told) => isFollower(told) && told.step.is.leaderId === told.n('leader')),
  server(
    'who',
    elections.givesUp,
    ({ step: { was, is }, n }) => was.role === 'candidate' && is.leaderId === n('leader'),
  ),
  server(
    'who',
    elections.learnsFromRefusal,
    (told) => isFollower(told) && receives(told.step, told.n('refuser'), { voteGranted: false }),
  ),
  server('who', elections.adoptsTerm, isFollower),
];

const LOGS = [
  server('who', logs.appends, (told) => gains(told) && told.step.received?.message.type !== 'AppendEntriesRequest'),
  server('who', logs.copies, copies),
  server('who', logs.copiesAndCommits, (told) => copies(told) && leaderHas(told, commits)),
  server(
    'who',
    logs.copiesAndCounts,
    (told) => copies(told) && leaderHas(told, (own) => isUncommitted(own) && counts(own)),
  ),
  server('who', logs.storesFrom.crashed, (told) => copies(told) && findSender(told)?.up === false),
  server('who', logs.storesFrom.frozen, (told) => copies(told) && findSender(told)?.paused),
  server('who', logs.storesFrom.deposed, (told) => copies(told) && isDeposed(told)),
  server('who', logs.replaces, (told) => copies(told) && loses(told)),
  server('who', logs.replacesOwn, (told) => gains(told) && loses(told)),
  server('who', logs.erases, (told) => loses(told)),
  anyStep(null, logs.erasedUncommitted, (told) =>
    all(named(told, 'removed', told.step.was), (index) =>
      listPast(told.row).every(
        ({ is, number }) =>
          number >= told.step.number ||
          is === null ||
          is.commitIndex < index ||
          is.log.termAt(index) !== told.step.was?.log.termAt(index),
      ),
    ),
  ),
  server(
    'who',
    logs.asksAgain,
    (told) => receives(told.step, told.n('leader')) && named(told, 'entries', told.step.was).length > 0,
  ),
  earlier(
    'who',
    logs.hasAsked,
    (told) => receives(told.step, told.n('leader')) && named(told, 'entries', told.step.was).length > 0,
  ),
  earlier('who', [logs.countsEarlier, logs.needsOnlyEarlier], ({ step, n }) =>
    step.sent.some(({ to, message }) => to === n('leader') && 'matchIndex' in message && message.matchIndex > 0),
  ),
  server('leader', logs.commits, commits),
  server('leader', [logs.commitsAlong, logs.commitsAndLearns], (told) => commits(told) && commits(told, 'inherited')),
  server(
    'leader',
    logs.commitsWithCount,
    (told) =>
      commits(told) && (told.step.is.configuration !== told.step.was.configuration || stepsDown(told) || counts(told)),
  ),
  server('leader', logs.tooFew.counted, (told) => isUncommitted(told) && counts(told)),
  server(
    'leader',
    logs.tooFew.uncounted,
    (told) => isUncommitted(told) && counts(told) && holdersOf(told.step, lastNamed(told)) === told.n('holders'),
  ),
  server(
    'leader',
    logs.tooFew.oldTerm,
    (told) => isOlder(told) && holdersOf(told.step, lastNamed(told)) === told.n('holders'),
  ),
  server('leader', logs.withholds.oldTerm, (told) => isUncommitted(told) && isOlder(told) && counts(told)),
  server('leader', logs.withholds.cannotKnow, (told) => isUncommitted(told) && isOlder(told)),
  server('leader', logs.withholds.rule, (told) => isUncommitted(told) && counts(told)),
  claimWithReasons(logs.rejectsEntries, rejects),
  claimWithReasons(
    logs.rejectsOther,
    (told) => rejects(told) && isNoun(told.sentence.words['message'], told.step.received?.message),
  ),
  server('who', logs.rejectsMany, rejects),
  server('who', logs.receivesSnapshot, ({ step, n }) =>
    receives(step, n('leader'), { type: 'InstallSnapshotRequest' }),
  ),
  server(
    'who',
    [logs.installs, logs.installsAndErases],
    ({ step, n }) => receives(step, n('leader'), { lastIndex: n('index') }) && step.is.log.baseIndex === n('index'),
  ),
  server('who', logs.takesSnapshot, ({ step, n }) => has(step, { type: 'SnapshotTaken', lastIndex: n('index') })),
  server(
    'who',
    logs.discards,
    ({ step: { was, is }, n }) => was.log.baseIndex < n('index') && is.log.baseIndex === n('index'),
  ),
  server('who', logs.restoresConfiguration, ({ step }) => has(step, { type: 'ConfigurationRestored' })),
];

const MESSAGES = [
  anyStep('who', messages.lost, (told) => befalls(told, 'MessageLost', told.n('from'), told.id)),
  anyStep(
    'who',
    messages.lostByCrash,
    (told) => befalls(told, 'MessageLost', told.n('from'), told.id) && has(told.step, { reason: 'down' }),
  ),
  anyStep('who', messages.requestsLost, losesRequests),
  anyStep('who', messages.requestsLostByCrash, (told) => losesRequests(told) && has(told.step, { reason: 'down' })),
  anyStep('who', messages.repliesLost, (told) => befalls(told, 'MessageLost', told.id, told.n('to'))),
  anyStep('who', messages.delayed, (told) => befalls(told, 'MessageHeld', told.n('from'), told.id)),
  anyStep('who', messages.duplicated, (told) => befalls(told, 'MessageDuplicated', told.n('from'), told.id)),
  anyStep('who', [messages.shortened, messages.emptied], (told) =>
    befalls(told, 'MessageShortened', told.n('from'), told.id),
  ),
  host('who', [messages.arrives.punctual, messages.arrives.resent, messages.arrives.afterWin], arrives),
  // The arrival of a request may be told in the row of its reply.
  earlier('who', [messages.arrives.earlier], arrives),
  host('who', messages.arrives.late, arrives),
  host(
    'who',
    messages.arrives.repeated,
    (told) =>
      arrives(told) &&
      listPast(told.row).some(
        ({ received, number }) =>
          number < told.step.number &&
          receives(told.step, received?.from ?? null) &&
          received?.to === told.id &&
          received.ordinal === told.step.received?.ordinal,
      ),
  ),
  host(
    'who',
    messages.arrives.queued,
    (told) =>
      arrives(told) &&
      listPast(told.row).some((step) => befalls({ ...told, step }, 'MessageWaits', told.n('from'), told.id)),
  ),
  host('who', messages.arrives.crashed, (told) => arrives(told) && findSender(told)?.up === false),
  host('who', messages.arrives.frozen, (told) => arrives(told) && findSender(told)?.paused),
  host('who', messages.arrives.deposed, (told) => arrives(told) && isDeposed(told)),
  server('who', [outcomes.keeps, outcomes.alreadyStores], (told) =>
    all(named(told, 'entries', told.step.is), (index) => !differs(told.step, index)),
  ),
  server('who', outcomes.alreadyStores, hasCarriedEntries),
  server('who', outcomes.snapshotCovers, ({ step, n }) => step.was.log.baseIndex === n('index')),
  server(
    'who',
    outcomes.counts,
    ({ step }) => has(step, { type: 'MatchAdvanced' }) || has(step, { type: 'VoteCounted' }),
  ),
  server('who', outcomes.alreadyCounted, ({ step }) => !has(step, { type: 'MatchAdvanced' }) && !wins(step)),
  server('who', outcomes.oldTerm, (told) => Number(requestOf(told)['term']) < told.step.was.currentTerm),
  server('who', outcomes.electionOver, ({ step }) => step.was.role !== 'candidate'),
  server(
    'who',
    outcomes.other,
    ({ step: { was, is } }) => was.currentTerm === is.currentTerm && was.log.lastIndex === is.log.lastIndex,
  ),
];

const sendsCommand = (told: Told<Step>): boolean =>
  told.step.sent.some(({ to, message }) => to === told.n('server') && carries(told, message));
const servesRead =
  (read: string): Condition =>
  ({ step }) =>
    sends(step, { read });

const CLIENTS = [
  host('client', clients.sends, (told) => sendsCommand(told) && !has(told.step, { type: 'OperationRetried' })),
  host('client', clients.sendsAgain, (told) => sendsCommand(told) && has(told.step, { type: 'OperationRetried' })),
  host(
    'server',
    clients.arrives,
    (told) => receives(told.step, told.n('client')) && carries(told, told.step.received?.message),
  ),
  host('client', clients.noSession, ({ step }) => !sends(step, { type: 'ClientRequest' })),
  anyStep(null, [clients.noLeader, clients.noLeaderForOrder], ({ step }) =>
    step.hosts.every(({ up, address }) => !up || findServer(step, address)?.role !== 'leader'),
  ),
  anyStep(
    null,
    clients.registers,
    ({ step, n }) =>
      sends(step, { type: 'RegisterClientRequest' }, n('server')) ||
      receives(step, n('client'), { type: 'RegisterClientRequest' }),
  ),
  anyStep(
    null,
    clients.keepsAlive,
    ({ step, n }) =>
      sends(step, { type: 'KeepAliveRequest' }, n('server')) ||
      receives(step, n('client'), { type: 'KeepAliveRequest' }),
  ),
  server('server', clients.redirect, ({ step, n }) => sends(step, { status: 'redirect', leaderHint: n('leader') })),
  server('server', clients.refused, ({ step }) => sends(step, { status: 'refused' }) && step.is.leaderId === null),
  server('server', clients.transferring, ({ step }) => sends(step, { status: 'transferring' })),
  server('who', [clients.confirms, details.accepts], ({ step, n }) => receives(step, n('leader')) && agrees(step)),
  earlier('leader', clients.roundConfirmed, ({ step, n }) => matches(step.received?.message, { round: n('round') })),
  server('leader', clients.asksLeader, ({ step, n }) => receives(step, n('server'), { type: 'ReadIndexRequest' })),
  server('server', clients.readIndex, servesRead('readIndex')),
  server('server', clients.lease, servesRead('lease')),
  server('server', clients.local, servesRead('local')),
  server('server', clients.forwarded, ({ step }) => step.was.role !== 'leader' && has(step, { type: 'ReadServed' })),
  server('server', clients.answers, ({ step, n }) => sends(step, {}, n('client'))),
  host('client', clients.tells, ({ step, n }) => receives(step, n('server'), { status: 'ok' })),
  host('client', clients.done, (told) => ends(told, { outcome: 'ok' })),
  host('client', clients.result, (told) => ends(told, { result: { ok: true, value: told.n('result') } })),
  host('client', clients.resultFails, (told) =>
    listEndedOperations(told.step).some(({ result }) => result?.ok === false),
  ),
  ...[
    (message: string) => message,
    (message: string) => nest(clients.askedAt, 'statement', message.slice(0, -1)),
  ].flatMap((wrap) => [
    host('client', wrap(clients.reads), (told) => reads(told, told.sentence.words['result'] ?? '')),
    host('client', wrap(clients.readsNothing), (told) => reads(told, 'null')),
  ]),
  host('client', clients.failed, (told) => ends(told, { outcome: 'failed' }) && told.step.received !== null),
  host('client', clients.givesUp.noSession, (told) => ends(told, { reason: 'noSession' })),
  host('client', clients.givesUp.tooManyRedirects, (told) => ends(told, { reason: 'tooManyRedirects' })),
  anyStep('client', clients.stillWaits, ({ step, id }) =>
    step.hosts.some(({ address, state }) => address === id && state.kind === 'client' && [...state.pending].length > 0),
  ),
  host('client', clients.stopsWaiting, (told) => ends(told, { reason: 'timeout' })),
  host('client', clients.unknown, (told) => ends(told, { outcome: 'unknown' })),
  host('client', clients.noResult, (told) => ends(told, { outcome: 'unknown' })),
  host('client', clients.unanswered, (told) => ends(told, { outcome: 'unknown' }) && told.step.received === null),
];

const DETAILS = [
  server(
    'who',
    details.commitIndex,
    ({ step: { was, is }, n }) => was.commitIndex === n('before') && is.commitIndex === n('index'),
  ),
  server(
    'who',
    details.matchIndex,
    ({ step: { is }, n }) => is.role === 'leader' && is.matchIndex[n('follower')] === n('index'),
  ),
  server('who', details.acknowledges, ({ step, n }) => sends(step, { matchIndex: n('index') })),
  server('who', details.forgetsVote, ({ step: { was, is } }) => was.votedFor !== null && is.votedFor === null),
  server('who', [details.answers, details.answersSessionRequest], ({ step, n }) =>
    sends(step, { status: 'ok' }, n('client')),
  ),
];

export const ROW_CLAIMS: readonly Claim<RowTruth>[] = [FAULTS, ELECTIONS, LOGS, MESSAGES, CLIENTS, DETAILS].flat(2);
