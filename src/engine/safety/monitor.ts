import { restoreFromDisk, type Server } from '#raft/server.ts';
import { createBlankDisk } from '../cluster/initial-world.ts';
import { createServerMember } from '../cluster/member.ts';
import { isStateTamperingAction } from '../cluster/run-traits.ts';
import {
  type ClusterAction,
  type ClusterHost,
  type ClusterRun,
  type ClusterSpec,
  isEditOrder,
  type World,
} from '../cluster/types.ts';
import { CLIENT_ADDRESS_BASE } from '../simulation/types.ts';
import { messagesInFlight } from '../simulation/world.ts';
import { firstChangedLogIndex, type ServerChange } from './change.ts';
import { type FactCounts, MonitorFacts, type RequestFacts } from './facts/facts.ts';
import { RewindableList } from './facts/journal.ts';
import { recordLeaseAssumptions } from './facts/leases.ts';
import type { AppendedRequest, RepeatedCommand } from './facts/settings.ts';
import type { Counterexample } from './invariant.ts';
import { INVARIANTS_IN_CHECK_ORDER, type InvariantName, listCountedInvariants, type Violation } from './invariants.ts';
import { recordRemoval } from './outcomes/removals.ts';
import { recordAppendedRequest, recordRepeatedCommands } from './outcomes/repeated-commands.ts';
import { findSettingsCause, recordEarlyChange } from './unsafe-settings.ts';

/** A point in a monitor's history that it can rewind to or fork from. */
export interface MonitorMark {
  readonly facts: FactCounts;
  readonly reported: number;
  readonly staleReads: number;
  readonly openEdit: OpenEdit | null;
}

/** The effect of the parts of an `edit` so far, while more parts follow. */
interface OpenEdit {
  readonly before: ClusterHost;
  readonly after: ClusterHost;
}

const NO_VIOLATIONS: readonly Violation[] = [];

/** The invariant checks, grouped by the input that they inspect. */
type Checks = ReturnType<typeof groupChecks>;

function groupChecks(invariants: typeof INVARIANTS_IN_CHECK_ORDER) {
  const changes = [];
  const sent = [];
  const answers = [];
  for (const { name, check, checkSent, checkAnswer, trustsFirstState = false } of invariants) {
    if (check !== undefined) changes.push({ name, check, trustsFirstState });
    if (checkSent !== undefined) sent.push({ name, checkSent });
    if (checkAnswer !== undefined) answers.push({ name, checkAnswer });
  }

  const firstState = changes.filter(({ trustsFirstState }) => !trustsFirstState);
  return { changes, firstState, sent, answers };
}

/**
 * Checks the invariants after each step of a run, without modifying the run. The cost is proportional to what a step
 * changed, never to the size of a log. Its history is append-only, so it can rewind to any mark.
 */
export class InvariantMonitor {
  private readonly facts: MonitorFacts;
  private readonly checks: Checks;
  /** The keys of the reported violations, in order, so that each is reported once. */
  private readonly reported: string[];
  private readonly known: Set<string>;
  private found: Violation[] = [];
  private readonly stale: RewindableList<Violation>;
  /** The violations already present in the initial world (step 0). `observe` does not return these. */
  readonly atStart: Violation[] = [];
  private openEdit: OpenEdit | null = null;
  private step = 0;
  private atUs = 0;
  /** The invariant that is being checked. */
  private checking: InvariantName = 'electionSafety';

  constructor(facts: MonitorFacts, checks: Checks, reported: readonly string[], stale: RewindableList<Violation>) {
    this.facts = facts;
    this.checks = checks;
    this.stale = stale;
    this.reported = reported.slice();
    this.known = new Set(reported);
  }

  /**
   * Returns the violations caused by the step that `run` has just taken, or a shared empty list. Call it after every
   * `run.advance()` that returned true, in order: a skipped step leaves a gap in the recorded facts.
   */
  observe(run: ClusterRun): readonly Violation[] {
    const { record } = run;
    const { before, after, sent } = record;
    if (record.action !== null && isStateTamperingAction(record.action)) this.facts.tamperingSteps.add(record.step);
    if (before === after && sent.length === 0 && this.openEdit === null) return NO_VIOLATIONS;

    this.step = record.step;
    this.atUs = record.atUs;
    const isEdit = (record.action !== null || this.openEdit !== null) && this.observeEdit(run);
    if (!isEdit && before !== after && before !== null && after !== null) {
      if (after.address > CLIENT_ADDRESS_BASE) this.checkAnswers(before, after, run);
      else this.checkServerStep(before, after, run);
      // Only an action or a timer can break an assumption of leases, and most steps deliver a message.
      if (record.envelope === null) recordLeaseAssumptions(before, after, run, this.facts);
    }

    if (after !== null) {
      for (let index = 0; index < sent.length; index++) {
        const envelope = sent[index] as (typeof sent)[number];
        // No invariant checks AppendEntries requests, and most messages are such requests.
        if (envelope.message.type !== 'AppendEntriesRequest') this.checkSent(envelope, after);
      }
    }

    if (this.found.length === 0) return NO_VIOLATIONS;
    const { found } = this;
    this.found = [];
    return found;
  }

  /** The stale reads so far that the settings permit. They are not violations. */
  get staleReads(): readonly Violation[] {
    return this.stale.all;
  }

  /** The further runs of commands so far that the settings permit. They are not violations either. */
  get repeatedCommands(): readonly RepeatedCommand[] {
    return this.facts.repeatedCommands.all;
  }

  /** The entries so far for requests that a leader had appended before. */
  get reappendedRequests(): readonly AppendedRequest[] {
    return this.facts.reappendedRequests.all;
  }

  get requestFacts(): RequestFacts {
    return this.facts;
  }

  /** The steps of the answers so far whose linearizability is neither proved nor refuted. */
  get uncheckedAnswers(): readonly number[] {
    return this.facts.uncheckedAnswers.all;
  }

  mark(): MonitorMark {
    return {
      facts: this.facts.mark(),
      reported: this.reported.length,
      staleReads: this.stale.count,
      openEdit: this.openEdit,
    };
  }

  /** Discards everything recorded since the mark. Later marks become invalid. */
  rewind(mark: MonitorMark): void {
    this.facts.rewind(mark.facts);
    this.stale.rewind(mark.staleReads);
    this.openEdit = mark.openEdit;
    while (this.reported.length > mark.reported) this.known.delete(this.reported.pop() ?? '');
  }

  /** Returns an independent copy of this monitor as it was at the mark, for use in a branch. */
  fork(mark: MonitorMark): InvariantMonitor {
    const facts = this.facts.copy();
    facts.rewind(mark.facts);
    const stale = this.stale.copy();
    stale.rewind(mark.staleReads);
    const fork = new InvariantMonitor(facts, this.checks, this.reported.slice(0, mark.reported), stale);
    fork.openEdit = mark.openEdit;
    return fork;
  }

  /** Records a server's initial state as facts. `blank` is the same server with an empty disk. */
  recordInitialState(host: ClusterHost, blank: ClusterHost, hosts: readonly ClusterHost[]): void {
    if (host.state.kind !== 'server' || blank.state.kind !== 'server') return;
    const was = blank.state.raft;
    const is = host.state.raft;
    const firstNew = is.log.baseIndex + 1;
    const change: ServerChange = { before: blank, after: host, was, is, ran: false, firstNew, hosts, step: null };
    const { facts } = this;
    this.check(change, this.checks.firstState);
    if (is.role === 'candidate' || is.role === 'leader')
      for (const voter of is.votesGranted) facts.votes.add(voter, is.currentTerm, is.id);
    const committedTerm = is.log.termAt(is.commitIndex);
    if (is.commitIndex > 0 && committedTerm !== undefined) {
      facts.committed.add(is.commitIndex, committedTerm, is.currentTerm);
    }
    this.atStart.push(...this.found);
    this.found = [];
  }

  /** Records a vote that is already in flight at the start of the run as granted. */
  recordInitialVote(voter: number, term: number, candidate: number): void {
    this.facts.votes.add(voter, term, candidate);
  }

  /**
   * An `edit` takes one step for each value, and the states in between are nobody's intention. So it is judged as one
   * change, after its last part, or at the step that interrupts it in a branch. Returns whether this step is a part.
   */
  private observeEdit(run: ClusterRun): boolean {
    const { action, before, after } = run.record;
    const open = this.openEdit;
    const server = getEditedServer(action);
    const isPart = server !== null && before !== null && after !== null;
    const continues = isPart && open?.after === before;
    this.openEdit = null;
    if (open !== null && !continues) this.checkHosts(open.before, open.after, run);
    if (!isPart) return false;
    const first = continues ? open.before : before;
    if (getEditedServer(run.nextActionOfSameTrigger()?.action ?? null) === server)
      this.openEdit = { before: first, after };
    else this.checkHosts(first, after, run);
    return true;
  }

  /**
   * With an instant disk, one step can append, apply and compact an entry. Such a step is checked in parts, as it would
   * be with a slow disk, so that the checks see the entry.
   */
  private checkServerStep(before: ClusterHost, after: ClusterHost, run: ClusterRun): void {
    let checked = before;
    if (before.disk?.log.baseIndex !== after.disk?.log.baseIndex) {
      for (const host of run.record.midway) {
        this.checkHosts(checked, host, run);
        checked = host;
      }
    }
    this.checkHosts(checked, after, run);
  }

  private checkHosts(before: ClusterHost, after: ClusterHost, { hosts, record }: ClusterRun): void {
    if (before.state.kind !== 'server' || after.state.kind !== 'server') return;
    const was = before.state.raft;
    const is = after.state.raft;
    if (before.disk === after.disk && before.up === after.up && isEqualForInvariants(was, is)) return;
    const ran = before.up && after.up && before.life === after.life;
    const firstNew = firstChangedLogIndex(was.log, is.log);
    const change: ServerChange = { before, after, was, is, ran, firstNew, hosts, step: record };
    const { facts } = this;
    const firstUnapplied = facts.applied.count + 1;
    recordAppendedRequest(change, facts);
    recordRemoval(change, facts);
    recordEarlyChange(change, facts);
    this.check(change, this.checks.changes);
    recordRepeatedCommands(change, firstUnapplied, facts);
  }

  private checkAnswers(before: ClusterHost, after: ClusterHost, { hosts, record }: ClusterRun): void {
    if (before.state.kind !== 'client' || after.state.kind !== 'client') return;
    const { facts, report } = this;
    for (let index = before.state.finished.length; index < after.state.finished.length; index++) {
      const finished = after.state.finished.get(index);
      if (finished === undefined) continue;
      const answer = { client: after.address, server: record.envelope?.from ?? finished.server, finished, hosts };
      for (const { name, checkAnswer } of this.checks.answers) {
        this.checking = name;
        checkAnswer(answer, facts, report);
      }
    }
  }

  private check(change: ServerChange, invariants: Checks['changes']): void {
    const { facts, report } = this;
    for (const { name, check } of invariants) {
      this.checking = name;
      check(change, facts, report);
    }
  }

  private checkSent(envelope: ClusterRun['record']['sent'][number], sender: ClusterHost): void {
    const { facts, report } = this;
    for (let index = 0; index < this.checks.sent.length; index++) {
      const { name, checkSent } = this.checks.sent[index] as Checks['sent'][number];
      this.checking = name;
      checkSent(envelope, sender, facts, report);
    }
  }

  private readonly report = (example: Counterexample, exampleKey: string): void => {
    const { checking: invariant, step, atUs } = this;
    // The other checks still run, because they record facts.
    if (!listCountedInvariants(this.facts.spec).includes(invariant)) return;

    const key = `${invariant}:${exampleKey}`;
    if (this.known.has(key)) return;
    this.known.add(key);
    this.reported.push(key);
    const violation: Violation = { invariant, ...example, step, atUs };
    if (example.allowedBy !== undefined) return this.stale.add(violation);

    const cause = findSettingsCause(invariant, this.facts);
    this.found.push(cause === undefined ? violation : { ...violation, cause });
  };
}

/**
 * Creates a monitor for a run that starts with `world`, which is trusted: its leaders' elections are not checked, its
 * votes count as granted and its committed entries as required. Violations in the world itself are listed in `atStart`.
 */
export function createInvariantMonitor(
  spec: ClusterSpec,
  world: World,
  invariants = INVARIANTS_IN_CHECK_ORDER,
): InvariantMonitor {
  const facts = MonitorFacts.create(spec, world.hosts);
  const monitor = new InvariantMonitor(facts, groupChecks(invariants), [], new RewindableList());
  for (const host of world.hosts) monitor.recordInitialState(host, blankHost(spec, host), world.hosts);
  for (const { from, to, message } of messagesInFlight(world)) {
    if (message.type === 'RequestVoteResponse' && message.voteGranted)
      monitor.recordInitialVote(from, message.term, to);
  }
  return monitor;
}

function getEditedServer(action: ClusterAction | null): number | null {
  return action?.do === 'tell' && isEditOrder(action.order) ? action.address : null;
}

function blankHost(spec: ClusterSpec, host: ClusterHost): ClusterHost {
  if (host.state.kind !== 'server') return host;
  const disk = createBlankDisk(spec, host.address);
  return { ...host, disk, state: createServerMember(restoreFromDisk(host.address, disk)) };
}

/**
 * Returns whether two states of a server are equal in every field that an invariant reads. Contact times, in-flight
 * requests and waiting reads are ignored, which is all that most steps of a leader change.
 */
function isEqualForInvariants(a: Server, b: Server): boolean {
  if (a === b) return true;
  if (a.role !== b.role || a.log !== b.log || a.currentTerm !== b.currentTerm || a.votedFor !== b.votedFor)
    return false;
  if (a.commitIndex !== b.commitIndex || a.lastApplied !== b.lastApplied || a.snapshot !== b.snapshot) return false;
  if (a.configuration !== b.configuration || a.durableIndex !== b.durableIndex) return false;
  if (a.role === 'leader' && b.role === 'leader') return a.matchIndex === b.matchIndex && a.nextIndex === b.nextIndex;
  if (a.role === 'candidate' && b.role === 'candidate') return a.votesGranted === b.votesGranted;
  return true;
}
