import { getRaftState, listServerHosts } from '#engine/cluster/hosts.ts';
import { type ClusterRun, type ClusterSpec, isEditOrder } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import type { Deviation, DeviationKind, DeviationValues } from '#story/deviation-kinds.ts';
import type { Program } from '../listing.ts';
import { listMissingNames } from '../state-names.ts';
import type { Check, Report } from './check.ts';
import { CLIENT_CHECKS } from './checks/clients.ts';
import { COMMIT_CHECKS } from './checks/commit.ts';
import { DISK_CHECKS } from './checks/disk.ts';
import { ELECTION_CHECKS } from './checks/elections.ts';
import { REPLICATION_CHECKS } from './checks/replication.ts';
import { SNAPSHOT_CHECKS } from './checks/snapshots.ts';
import { STATE_MACHINE_CHECKS } from './checks/state-machine.ts';
import { TERM_CHECKS } from './checks/terms.ts';
import { hasNoTimer, TIMER_CHECKS } from './checks/timers.ts';
import { RunHistory } from './history.ts';
import { readServerStep } from './server-step.ts';

/** If a step breaks several rules, the earlier check names the more basic mistake. */
const CHECKS: readonly Check[] = [
  ...TERM_CHECKS,
  ...ELECTION_CHECKS,
  ...TIMER_CHECKS,
  ...SNAPSHOT_CHECKS,
  ...REPLICATION_CHECKS,
  ...DISK_CHECKS,
  ...COMMIT_CHECKS,
  ...STATE_MACHINE_CHECKS,
  ...CLIENT_CHECKS,
];

/** A program may leave its duties to a timer, so they are overdue only after this many heartbeat intervals. */
const GRACE_IN_HEARTBEATS = 2;

/** All other duties end with the server's role or term. */
const LASTING_DUTIES: readonly DeviationKind[] = ['noTimer', 'neverApplies'];

interface Duty {
  readonly deviation: Deviation;
  readonly sinceUs: number;
  /** Whether the deviation's step is a missed chance, and not the step that opened the duty. */
  readonly isMissed?: true;
}

/** Checks each step of a run against Figures 2 and 13 of the Raft paper. It knows no membership changes or transfers. */
export class DeviationChecker {
  /** The deviations so far, in the order in which they came to light. A duty is added when it ends undone. */
  readonly deviations: Deviation[] = [];
  /** Those of the deviations that are duties. */
  readonly missedDuties = new Set<Deviation>();
  readonly crashes: { readonly server: ServerId; readonly step: number }[] = [];
  readonly electionWins: { readonly server: ServerId; readonly term: number; readonly step: number }[] = [];
  private readonly spec: ClusterSpec;
  private readonly checks: readonly Check[];
  private readonly history = new RunHistory();
  private duties: Duty[] = [];

  /** The state of `start` is taken as it is, so that must be the run's step 0. */
  constructor(spec: ClusterSpec, start: ClusterRun) {
    const missing = spec.code === undefined ? [] : listMissingNames(spec.code as Program);
    this.spec = spec;
    this.checks = CHECKS.filter(({ reads }) => !reads.some((name) => missing.includes(name)));

    for (const { up, state } of listServerHosts(start)) {
      this.history.trust(state.raft, start.step);
      if (up && hasNoTimer(start, state.raft.id)) this.createReport(start, state.raft).owe('noTimer');
    }
  }

  /** Must be called after every step, in order. Returns the deviations that the step brings to light. */
  observe(run: ClusterRun): Deviation[] {
    const knownCount = this.deviations.length;
    this.checkStep(run);
    return this.deviations.slice(knownCount);
  }

  private checkStep(run: ClusterRun): void {
    const { before, after, action } = run.record;
    const server = getRaftState(after);
    if (server === null) return;

    if (before?.up === true && after?.up === false) {
      this.crashes.push({ server: server.id, step: run.step });
      this.abandonDuties(run, server.id, []);
    }
    if (action?.do === 'wipe' || (action?.do === 'tell' && isEditOrder(action.order))) {
      this.history.trust(server, run.step);
      return;
    }

    const step = readServerStep(this.spec, run);
    if (step === null) return;

    const { was, is } = step;
    const report = this.createReport(run, is.currentTerm < was.currentTerm ? was : is);
    if (is.role === 'leader') report.settle('neverLeads');
    if (is.role === 'leader' && was.role !== 'leader')
      this.electionWins.push({ server: is.id, term: is.currentTerm, step: run.step });
    if (is.role !== was.role || is.currentTerm !== was.currentTerm) {
      report.settle('ignoresTimeout');
      this.abandonDuties(run, is.id, LASTING_DUTIES);
    }

    this.history.record(step);
    for (const check of this.checks) check.run(step, this.history, report);
  }

  /** Lists the duties that are open and overdue at this time. */
  listOverdueDuties(nowUs: number): Deviation[] {
    return this.duties.filter((duty) => this.isOverdue(duty, nowUs)).map(({ deviation }) => deviation);
  }

  private isOverdue({ sinceUs }: Duty, nowUs: number): boolean {
    return nowUs - sinceUs > GRACE_IN_HEARTBEATS * this.spec.heartbeatUs;
  }

  private abandonDuties(run: ClusterRun, server: ServerId, keptKinds: readonly DeviationKind[]): void {
    const kept: Duty[] = [];
    for (const duty of this.duties) {
      const { deviation } = duty;
      if (deviation.server !== server || keptKinds.includes(deviation.kind)) kept.push(duty);
      else if (this.isOverdue(duty, run.nowUs)) {
        this.deviations.push(deviation);
        this.missedDuties.add(deviation);
      }
    }
    this.duties = kept;
  }

  private findDuty(server: ServerId, kind: DeviationKind, peer: number | undefined): Duty | undefined {
    return this.duties.find(
      ({ deviation }) => deviation.kind === kind && deviation.server === server && deviation.values.peer === peer,
    );
  }

  private createReport(run: ClusterRun, { id: server, currentTerm: term }: Server): Report {
    const create = (
      kind: DeviationKind,
      isForbidden: boolean,
      values: DeviationValues = {},
      step = run.step,
    ): Deviation => ({
      kind,
      isForbidden,
      step,
      server,
      term,
      values,
    });

    return {
      forbid: (kind, values, step) => this.deviations.push(create(kind, true, values, step)),
      note: (kind, values, step) => this.deviations.push(create(kind, false, values, step)),
      owe: (kind, values) => {
        if (this.findDuty(server, kind, values?.peer) !== undefined) return;
        this.duties.push({ deviation: create(kind, false, values), sinceUs: run.nowUs });
      },
      miss: (kind, peer) => {
        const duty = this.findDuty(server, kind, peer);
        if (duty === undefined || duty.isMissed === true) return;

        const deviation = { ...duty.deviation, step: run.step };
        this.duties[this.duties.indexOf(duty)] = { ...duty, deviation, isMissed: true };
      },
      settle: (kind, peer, isDone) => {
        const duty = this.findDuty(server, kind, peer);
        if (duty === undefined || isDone?.(duty.deviation.values) === false) return;
        this.duties.splice(this.duties.indexOf(duty), 1);
      },
    };
  }
}
