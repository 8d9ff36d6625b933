import type { Clause, Instruction } from '#analysis/questions/instructions.ts';
import { getFate } from '#analysis/questions/message-fates.ts';
import type { Job } from '#base/job.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { findCurrentLeader, highestTerm } from '#engine/cluster/leader.ts';
import type { ClusterRun, TraceEvent, WireMessage } from '#engine/cluster/types.ts';
import { LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import { membersOf, type ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { findFinishedOperation } from '#timeline/cluster-view.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry, type KnownEntries, type KnownEntry } from '../entries.ts';
import { type FreeRun, type FreeRunObserver, hasFiredElectionTimer, runFreely } from '../free-run.ts';
import { resolvePlaceholders } from '../placeholders.ts';
import { type Answer, Refusal, type Remark } from '../remarks.ts';
import { findBallot, listRoleChanges, type RoleChange } from '../step-outcomes.ts';
import { playAction } from './actions.ts';
import { hasMistakes } from './advice.ts';
import { appendOperation, getClient, isNew, toOperation } from './commands.ts';
import { hasVoted, startElectionIfFollower } from './elections.ts';
import { findFinishedRead } from './reads.ts';
import { explainRequiredOwnEntry } from './side-effects.ts';
import { explainDefeat, findMostUpToDateServer } from './winners.ts';

/** Questions with "will", which are answered by letting copies of the cluster run by themselves. */

const OPTIONS = { quietTimeouts: 8, releasesDelayed: true };

/** Something that a free run is watched for. */
interface Goal {
  /** Whether it is so before the run starts. */
  readonly isReached: boolean;
  /** Whether the run's latest step has brought it about. */
  readonly isReachedBy: (run: ClusterRun, entries: KnownEntries) => boolean;
  /** The term that the question names. */
  readonly term?: number | null;
  /** Set for a goal that is about the end of a run, and not about an event in it. */
  readonly holdsAtEnd?: (run: ClusterRun) => boolean;
}

/** The goals of one clause, which may be reached in any order. */
interface GoalGroup {
  readonly goals: readonly Goal[];
  /** Whether it repeats the clause before it, as "twice" does, and so needs an event of its own. */
  readonly isRepeat: boolean;
}

/** Waits for each group of goals in turn. */
class GoalObserver implements FreeRunObserver {
  readonly endGoals: readonly Goal[];
  private readonly groups: GoalGroup[];
  /** A snapshot can be traced back only through all entries that the run has appended. */
  private readonly entries: KnownEntries;

  constructor(groups: readonly GoalGroup[], entries: KnownEntries) {
    const isEvent = ({ isReached, holdsAtEnd }: Goal): boolean => !isReached && holdsAtEnd === undefined;
    const open = groups.map((group) => ({ ...group, goals: group.goals.filter(isEvent) }));
    this.endGoals = groups.flatMap(({ goals }) => goals).filter(({ holdsAtEnd }) => holdsAtEnd !== undefined);
    this.groups = open.filter(({ goals }) => goals.length > 0);
    this.entries = entries.copy();
  }

  get openGoals(): Goal[] {
    return this.groups.flatMap(({ goals }) => goals);
  }

  observe(run: ClusterRun): boolean {
    const { groups, entries } = this;
    entries.observe(run.record);

    for (let first = groups.shift(); first !== undefined; first = groups.shift()) {
      const goals = first.goals.filter(({ isReachedBy }) => !isReachedBy(run, entries));
      if (goals.length > 0) groups.unshift({ ...first, goals });
      if (goals.length > 0 || groups[0]?.isRepeat === true) return false;
    }
    return this.endGoals.length === 0;
  }
}

/** Answers in `driver`. Returns false, and answers nothing, if the instructions are not of a kind that happens by itself. */
export function* answerForecast(driver: ScriptDriver, line: readonly Clause[]): Job<boolean> {
  const start = driver.copy();
  const groups = listGoalGroups(start, line);
  const isWholeLine = groups.length === line.length;
  const hasHappened = groups.every(({ goals }) => goals.every(({ isReached }) => isReached));
  if (hasHappened && !isWholeLine) return false;
  driver.entries.mentionIfKnown(start.entries.lastMentioned);

  if (hasHappened) {
    driver.remarks.push({ key: 'hasHappened' }, ...start.remarks);
    driver.answers.push('yes');
    return true;
  }

  const runs = yield* runFreely(start, OPTIONS, () => new GoalObserver(groups, start.entries));
  const answer = summarizeRuns(runs);
  // If the first steps never happen, neither does the rest. Otherwise the rest needs a line that asks for it.
  if (!isWholeLine && answer !== 'no') return false;

  const willHappen = needsNewLeader(driver, line) ? 'willHappenAfterElection' : 'willHappen';
  const keys = { yes: willHappen, no: 'willNotHappen', depends: 'mayHappen', unknown: 'futureUnknown' } as const;
  let reasons = answer === 'no' ? explainObstacle(driver, line) : [];
  if (answer === 'no' && reasons.length === 0) reasons = explainMissingOwnEntry(driver, line, runs);
  const verdict = (answer === 'depends' ? explainSoleWinner(line, runs) : null) ?? { key: keys[answer] };
  if (reasons.length === 0) driver.remarks.push(verdict, ...start.remarks);
  else driver.remarks.push({ key: 'isPrevented' }, ...start.remarks, ...reasons, { key: 'inNoTrialRun' });

  driver.remarks.push(...explainAssumptions(driver));
  if (answer === 'yes') driver.remarks.push(...explainOwnEntries(driver, line));
  driver.answers.push(answer);
  return true;
}

/** Answers a question about a server's election if no trial run has another winner, so that it has no rival to outrun. */
function explainSoleWinner(line: readonly Clause[], runs: readonly FreeRun<GoalObserver>[]): Remark | null {
  const [asked, ...more] = line.flatMap(({ instructions }) => instructions);
  if (asked?.kind !== 'elect' || more.length > 0) return null;

  const isWonOrLeaderless = ({ winners, ending }: FreeRun<GoalObserver>): boolean =>
    ending === 'observed' ? winners.size === 1 && winners.has(asked.server) : winners.size === 0;
  const hasBoth = runs.some(({ winners }) => winners.size > 0) && runs.some(({ winners }) => winners.size === 0);
  return hasBoth && runs.every(isWonOrLeaderless) ? { key: 'onlyPossibleWinner', others: [asked.server] } : null;
}

/** Whether the line asks what "the leader" will send, and there is none. */
function needsNewLeader(driver: ScriptDriver, line: readonly Clause[]): boolean {
  return (
    findCurrentLeader(driver.run) === null && line.flatMap(({ instructions }) => instructions).some(isSentByAnyLeader)
  );
}

function isSentByAnyLeader(instruction: Instruction): instruction is Instruction<'replicate' | 'sendSnapshot'> {
  const isTransfer = instruction.kind === 'replicate' || instruction.kind === 'sendSnapshot';
  return isTransfer && instruction.server === LEADER_PLACEHOLDER;
}

/** Explains an entry that stays uncommitted because every run ends with a leader that has it, but none of its own term. */
function explainMissingOwnEntry(
  driver: ScriptDriver,
  line: readonly Clause[],
  runs: readonly FreeRun<GoalObserver>[],
): Remark[] {
  const [commit, ...more] = line.flatMap(({ instructions }) => instructions);
  const { spec } = driver.engine;
  const followsRaft = !hasMistakes(spec) && spec.rules === undefined;
  if (commit?.kind !== 'commit' || more.length > 0 || !followsRaft) return [];

  const isWaiting = (entry: KnownEntry, { run }: FreeRun<GoalObserver>): boolean => {
    const leader = findCurrentLeader(run)?.raft;
    if (leader === undefined || (commit.server !== LEADER_PLACEHOLDER && commit.server !== leader.id)) return false;
    const hasOwnEntry = leader.log.lastTerm === leader.currentTerm;
    return !hasOwnEntry && leader.commitIndex < entry.index && driver.entries.isIn(leader.log, entry);
  };
  const named = commit.entries.flatMap((reference) => driver.entries.list(reference));
  const waiting = named.find((entry) => runs.every((run) => isWaiting(entry, run)));
  return waiting === undefined ? [] : [{ key: 'waitsForOwnEntry', value: formatEntry(waiting) }];
}

/** Names the entry of its own term that a leader needs for the line's commit, unless that leader has been replaced. */
function explainOwnEntries(driver: ScriptDriver, line: readonly Clause[]): Remark[] {
  const leader = findCurrentLeader(driver.run)?.raft;
  if (leader?.currentTerm !== highestTerm(driver.run)) return [];

  return line
    .flatMap(({ instructions }) => instructions)
    .filter((instruction) => instruction.kind === 'commit')
    .filter(({ server }) => server === leader.id || server === LEADER_PLACEHOLDER)
    .flatMap((commit) => explainRequiredOwnEntry(driver, { ...commit, server: leader.id }));
}

function explainAssumptions(driver: ScriptDriver): Remark[] {
  const remarks: Remark[] = driver.delayed.length > 0 ? [{ key: 'delayedArrive' }] : [];

  // Only a pause leaves an election timer running, and in a script little time passes during one.
  const view = driver.view();
  const hasTimeLeft = (server: ServerId): boolean => (view.electionDueUs(server) ?? 0) > driver.run.nowUs;
  const others = driver.servers.filter(hasTimeLeft);
  if (others.length > 0) remarks.push({ key: 'briefPause', others });
  return remarks;
}

/**
 * Whether a free run can reach no further goal. A quiet one can still have a candidate whose term rises towards the one
 * that is asked about.
 */
function isFinal({ observer, run, ending }: FreeRun<GoalObserver>): boolean {
  const candidates = listRaftStates(run.world()).filter(({ role }) => role === 'candidate');
  const isAhead = ({ term }: Goal): boolean => candidates.some(({ currentTerm }) => currentTerm < (term ?? 0));
  return ending === 'quiet' && !observer.openGoals.some(isAhead);
}

function summarizeRuns(runs: readonly FreeRun<GoalObserver>[]): Answer {
  const failed = runs.filter(({ observer, run, ending }) => {
    const holdsAtEnd = (goal: Goal): boolean => ending === 'quiet' && goal.holdsAtEnd?.(run) === true;
    return observer.openGoals.length > 0 || !observer.endGoals.every(holdsAtEnd);
  });

  if (failed.length === 0) return 'yes';
  if (failed.length === runs.length) return failed.every(isFinal) ? 'no' : 'unknown';
  return failed.some(isFinal) ? 'depends' : 'unknown';
}

/** Gives the reason why a single instruction fails even if a line asks for it. */
function explainObstacle(driver: ScriptDriver, line: readonly Clause[]): readonly Remark[] {
  const [written, ...more] = line.flatMap(({ instructions }) => instructions);
  if (written === undefined || more.length > 0) return [];

  // "Will x=1 be committed?" names no server, so the reason is what stops the current leader.
  const leader = findCurrentLeader(driver.run)?.raft;
  const isByAnyLeader = written.kind === 'commit' && written.server === LEADER_PLACEHOLDER;
  const instruction = isByAnyLeader && leader !== undefined ? { ...written, server: leader.id } : written;
  if (!('server' in instruction) || instruction.server === LEADER_PLACEHOLDER) return [];

  if (instruction.kind === 'elect') return explainDefeat(driver, instruction.server) ?? [];
  const isByLeader = instruction.kind === 'commit' && driver.serverAt(instruction.server)?.role === 'leader';
  if (instruction.kind !== 'vote' && instruction.kind !== 'refuse' && !isByLeader) return [];

  const trial = driver.copy();
  const [resolved] = resolvePlaceholders(trial, [instruction]) as Instruction<'vote' | 'refuse' | 'commit'>[];
  return (resolved === undefined ? null : playAction(trial, resolved)) ?? [];
}

/**
 * Lists the goals of the clauses before the first that cannot happen by itself. Plays in `start` what the question takes
 * for granted, such as a client's new command.
 */
function listGoalGroups(start: ScriptDriver, line: readonly Clause[]): GoalGroup[] {
  const groups: GoalGroup[] = [];
  try {
    for (const [position, clause] of line.entries()) {
      const goals: Goal[] = [];
      for (const instruction of clause.instructions) {
        const ofInstruction = listGoals(start, instruction);
        if (ofInstruction === null) return groups;
        goals.push(...ofInstruction);
      }
      groups.push({ goals, isRepeat: clause === line[position - 1] });
    }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
  }
  return groups;
}

function listGoals(start: ScriptDriver, written: Instruction): Goal[] | null {
  if (getFate(written) !== null) return null;

  // "Will x=1 be committed?" and "will B catch up?" do not care who leads by then.
  const isByAnyLeader = 'server' in written && written.server === LEADER_PLACEHOLDER;
  if (written.kind === 'commit' && isByAnyLeader && !written.entries.some((entry) => isNew(start, written, entry)))
    return listCommitGoals(start, written);

  const addressed = isSentByAnyLeader(written) ? { ...written, server: findSource(start, written.others) } : written;
  const [instruction = addressed] = resolvePlaceholders(start, [addressed]);

  switch (instruction.kind) {
    case 'elect':
      return [
        createElectionGoal(start, instruction),
        ...instruction.others.map((voter) => createVoteGoal(start, voter, instruction.server, instruction.term)),
      ];
    case 'campaign':
      return [createCampaignGoal(instruction)];
    case 'read':
      return listReadGoals(start, instruction);
    case 'stepDown':
      return [createStepDownGoal(start, instruction.server)];
    case 'vote':
      startElectionIfFollower(start, instruction.other);
      return [createVoteGoal(start, instruction.server, instruction.other, instruction.term)];
    case 'refuse':
      startElectionIfFollower(start, instruction.other);
      return [createRefusalGoal(instruction.server, instruction.other)];
    case 'requestVotes':
      return listDeliveryGoals(instruction, instruction.isPreVote === true ? 'PreVoteRequest' : 'RequestVoteRequest');
    case 'heartbeat':
      return listDeliveryGoals(instruction, 'AppendEntriesRequest');
    case 'sendSnapshot':
      return instruction.others.map((other) =>
        createInstallationGoal(other, isByAnyLeader ? null : instruction.server),
      );
    case 'snapshot':
      if (start.engine.spec.raft.snapshotEntries === 0) return null;
      return [onEvent(instruction.server, (fact) => fact.type === 'SnapshotTaken')];
    case 'replicate':
      return listReplicationGoals(start, instruction, isByAnyLeader);
    case 'commit':
      return listCommitGoals(start, instruction);
    default:
      return null;
  }
}

/**
 * Returns the server whose log the recipients are to catch up with. Without a leader, that is the most up-to-date one.
 * Stopped servers count only if no server but the recipients is running.
 */
function findSource(start: ScriptDriver, recipients: readonly ServerId[]): ServerId {
  const leader = findCurrentLeader(start.run)?.raft;
  if (leader !== undefined) return leader.id;

  const running = start.servers.filter((server) => start.isRunning(server));
  const hasRunningSender = running.some((server) => !recipients.includes(server));
  return findMostUpToDateServer(start, hasRunningSender ? running : start.servers) ?? LEADER_PLACEHOLDER;
}

function onEvent(server: ServerId, matches: (fact: TraceEvent['fact'], run: ClusterRun) => boolean): Goal {
  return {
    isReached: false,
    isReachedBy: (run) => run.events.some((event) => event.server === server && matches(event.fact, run)),
  };
}

function onRoleChange(server: ServerId, matches: (change: RoleChange, run: ClusterRun) => boolean): Goal {
  return {
    isReached: false,
    isReachedBy: (run) => listRoleChanges(run).some((change) => change.server === server && matches(change, run)),
  };
}

/**
 * Returns the goal for a question about an election. "Will A be leader?" asks whether a leader stays the newest one,
 * and "will A win?" whether it is elected.
 */
function createElectionGoal(start: ScriptDriver, { server, term, readsAsState }: Instruction<'elect'>): Goal {
  const goal = onRoleChange(server, (change) => change.to === 'leader' && change.term === (term ?? change.term));
  const state = start.serverAt(server);
  if (state?.role !== 'leader') return { ...goal, term };

  if (readsAsState !== true) {
    start.remarks.push({ key: 'alreadyLeads', server, value: state.currentTerm });
    return { ...goal, term };
  }

  const holdsAtEnd = (run: ClusterRun): boolean => {
    const leaders = listRaftStates(run.world()).filter(({ role }) => role === 'leader');
    const newest = leaders.toSorted((a, b) => b.currentTerm - a.currentTerm)[0];
    return newest?.id === server && newest.currentTerm === (term ?? newest.currentTerm);
  };
  return { ...goal, holdsAtEnd };
}

/** Returns null if the client has its answer at once, so that the future does not matter. */
function listReadGoals(start: ScriptDriver, { server, key, mustExist }: Instruction<'read'>): Goal[] | null {
  if (!start.isRunning(server) || (mustExist === true && !start.entries.hasKey(key))) return null;
  start.submitCommand(server, { kind: 'get', key: start.entries.spellKey(key) });
  if (findFinishedRead(start) !== null) return null;

  const { requestCount } = getClient(start);
  const isReachedBy = ({ record }: ClusterRun): boolean => {
    const state = record.after?.state;
    return state?.kind === 'client' && findFinishedOperation(state, requestCount)?.outcome === 'ok';
  };
  return [{ isReached: false, isReachedBy }];
}

function createCampaignGoal({ server, term, stage }: Instruction<'campaign'>): Goal {
  const needsTimeout = stage === 'timeout' || stage === 'preVote';
  const goal = onRoleChange(server, (change, run) => {
    if (needsTimeout) return hasFiredElectionTimer(run);
    return change.to === 'candidate' && change.term === (term ?? change.term);
  });
  return { ...goal, term };
}

function createStepDownGoal(start: ScriptDriver, server: ServerId): Goal {
  if (start.serverAt(server)?.role === 'follower') start.remarks.push({ key: 'alreadyFollows', server });
  return onRoleChange(server, ({ to }) => to === 'follower');
}

function createVoteGoal(start: ScriptDriver, voter: ServerId, candidate: ServerId, term: number | null): Goal {
  const isInTerm = (state: Server | null): boolean => term === null || state?.currentTerm === term;
  const isReachedBy = (run: ClusterRun): boolean => {
    // A candidate votes for itself without being asked.
    const isOwnVote =
      voter === candidate && listRoleChanges(run).some(({ server, to }) => server === voter && to === 'candidate');
    const ballot = findBallot(run);
    const isGranted =
      ballot?.voter === voter && ballot.candidate === candidate && ballot.isGranted && !ballot.isPreVote;
    return (isOwnVote || isGranted) && isInTerm(getRaftState(run.record.after));
  };
  return { isReachedBy, term, isReached: hasVoted(start, voter, candidate) && isInTerm(start.state(candidate)) };
}

function createRefusalGoal(voter: ServerId, candidate: ServerId): Goal {
  const isReachedBy = (run: ClusterRun): boolean => {
    const ballot = findBallot(run);
    return ballot?.voter === voter && ballot.candidate === candidate && !ballot.isGranted;
  };
  return { isReached: false, isReachedBy };
}

function isFrom({ record }: ClusterRun, sender: ServerId | null): boolean {
  return sender === null || record.envelope?.from === sender;
}

function createInstallationGoal(recipient: ServerId, sender: ServerId | null): Goal {
  return onEvent(recipient, (fact, run) => fact.type === 'SnapshotInstalled' && isFrom(run, sender));
}

/** Returns the goals that a server's request is delivered. Without named recipients, any one will do. */
function listDeliveryGoals(
  { server, others }: Instruction<'requestVotes' | 'heartbeat'>,
  type: WireMessage['type'],
): Goal[] {
  const createGoal = (recipient: ServerId | null): Goal => ({
    isReached: false,
    isReachedBy: ({ record: { envelope, after } }) =>
      after !== null &&
      envelope?.from === server &&
      envelope.message.type === type &&
      envelope.to === (recipient ?? envelope.to),
  });
  return others.length > 0 ? others.map(createGoal) : [createGoal(null)];
}

/**
 * Returns the goal that some server's state satisfies `holds`. With a `sender`, a message from that server must cause the
 * change. A state that satisfies `holds` from the start then reaches the goal only if the sender is a leader.
 */
function onState(
  start: ScriptDriver,
  holds: (state: Server, entries: KnownEntries) => boolean,
  sender: ServerId | null = null,
): Goal {
  const holdsAtStart = listRaftStates(start.run.world()).some((state) => holds(state, start.entries));
  return {
    isReached: holdsAtStart && (sender === null || start.serverAt(sender)?.role === 'leader'),
    isReachedBy: (run, entries) => {
      const before = getRaftState(run.record.before);
      const after = getRaftState(run.record.after);
      if (before === null || after === null || before === after) return false;
      return isFrom(run, sender) && holds(after, entries) && !holds(before, entries);
    },
  };
}

/** Returns the entries that an instruction names, or else the last one of the server's log. Null if that is empty. */
function resolveEntries(start: ScriptDriver, instruction: Instruction<'replicate' | 'commit'>): KnownEntry[] | null {
  const log = instruction.server === LEADER_PLACEHOLDER ? null : start.state(instruction.server).log;
  if (instruction.entries.length === 0) {
    const last = log === null ? null : start.entries.findAt(log, log.lastIndex);
    return last === null ? null : [last];
  }

  return instruction.entries.map((reference) => {
    if (instruction.kind !== 'commit' || !isNew(start, instruction, reference))
      return start.entries.resolve(reference, log);
    return appendOperation(
      start,
      instruction.server,
      toOperation(start, start.requireLeader(instruction.server), reference),
    );
  });
}

function listReplicationGoals(
  start: ScriptDriver,
  instruction: Instruction<'replicate'>,
  isByAnyLeader: boolean,
): Goal[] | null {
  const { server, others } = instruction;
  const entries = resolveEntries(start, instruction);
  if (entries === null) return null;

  const followers = membersOf(start.state(server).configuration).filter(
    (other) => other !== server && start.reaches(server, other),
  );
  const recipients = others.length > 0 ? others : followers;
  if (recipients.length === 0) return null;

  return recipients.map((recipient) => createCopyGoal(start, recipient, entries, isByAnyLeader ? null : server));
}

function createCopyGoal(
  start: ScriptDriver,
  recipient: ServerId,
  entries: readonly KnownEntry[],
  sender: ServerId | null,
): Goal {
  const hasEntries = (state: Server, known: KnownEntries): boolean =>
    state.id === recipient && entries.every((entry) => known.isStoredOn(state, entry));
  return onState(start, hasEntries, sender);
}

function listCommitGoals(start: ScriptDriver, instruction: Instruction<'commit'>): Goal[] | null {
  const { server } = instruction;
  const entries = resolveEntries(start, instruction);
  if (entries === null) return null;

  const goals = entries.map((entry): Goal => {
    const isByAnyone = server === LEADER_PLACEHOLDER;
    const goal = onState(
      start,
      ({ id, log, commitIndex }, known) =>
        (isByAnyone || id === server) && commitIndex >= entry.index && known.isIn(log, entry),
    );
    return { ...goal, isReached: goal.isReached || (isByAnyone && start.hasCommitted(entry)) };
  });
  return [...goals, ...instruction.others.map((other) => createCopyGoal(start, other, entries, null))];
}

class FirstWinnerObserver implements FreeRunObserver {
  winner: ServerId | null = null;

  observe(run: ClusterRun): boolean {
    this.winner = listRoleChanges(run).find(({ to }) => to === 'leader')?.server ?? null;
    return this.winner !== null;
  }
}

export function* answerWhoWillWin(driver: ScriptDriver): Job {
  const runs = yield* runFreely(driver, OPTIONS, () => new FirstWinnerObserver());
  const others = driver.servers.filter((server) => runs.some(({ observer }) => observer.winner === server));
  const isAlwaysWon = runs.every(({ observer }) => observer.winner !== null);

  if (others.length === 0) driver.remarks.push({ key: 'nobodyWillWin' });
  else if (others.length > 1) driver.remarks.push({ key: 'mayWin', others });
  else driver.remarks.push({ key: isAlwaysWon ? 'willWin' : 'onlyPossibleWinner', others });
  driver.remarks.push(...explainAssumptions(driver));
}
