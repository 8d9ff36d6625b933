import { type EntryId, isStoredIn } from '#analysis/logs/entry-copies.ts';
import type { LogSurvey } from '#analysis/logs/entry-verdict.ts';
import { type FutureLeader, type LogMove, type LogState, listWillingVoters } from '#analysis/logs/future-leaders.ts';
import type { LogPrefix } from '#analysis/logs/log-prefix.ts';
import type { EntryReference, PlannedInstruction } from '#analysis/questions/instructions.ts';
import { at } from '#base/assert.ts';
import { isQuorum, type ServerId, votersOf } from '#raft/configuration.ts';
import type { ScriptDriver } from './driver.ts';
import type { Ending } from './fate-types.ts';

/** Turns the paths of the search for future leaders into lines. Only playing them shows whether they work. */

export interface EndingGoal {
  readonly entry: EntryId;
  readonly keeps: boolean;
}

/**
 * How much a plan does to get the present leaders out of the way. With `none`, a leader goes on without an election.
 * With `restart`, they all restart, and everything else is repaired.
 */
const EFFORTS = ['none', 'elect', 'restart'] as const;
type Effort = (typeof EFFORTS)[number];

/** A line has room for about this many commands. */
export const MAX_NEW_ENTRIES = 20;

/** Lists plans in which one of these leaders commits an entry, those with the fewest lines first. */
export function listEndingPlans(
  driver: ScriptDriver,
  survey: LogSurvey,
  leaders: readonly FutureLeader[],
  goal: EndingGoal,
): Ending[] {
  const targets: { server: ServerId; state: LogState | null }[] = [];
  for (const { log, state } of leaders)
    for (const [index, other] of state.logs.entries()) if (other === log) targets.push({ server: index + 1, state });

  // A broken rule or a change of the voters may let a server win that the search rules out.
  if (!survey.followsRaft || !survey.isComplete) {
    const fits = (server: ServerId): boolean =>
      isStoredIn(survey.moment, driver.state(server).log, goal.entry) === goal.keeps;
    targets.push(...driver.servers.filter(fits).map((server) => ({ server, state: null })));
  }

  const plans = EFFORTS.flatMap((effort) =>
    targets.map(({ server, state }) => new EndingPlanner(driver, goal, effort).plan(server, state)),
  );
  const distinct = new Map(plans.filter((plan) => plan !== null).map((plan) => [JSON.stringify(plan), plan]));
  const countCommands = (plan: Ending): number =>
    plan.flat().flatMap((instruction) => ('entries' in instruction ? instruction.entries : [])).length;
  return [...distinct.values()].sort((a, b) => a.length - b.length || countCommands(a) - countCommands(b));
}

class EndingPlanner {
  private readonly driver: ScriptDriver;
  private readonly goal: EndingGoal;
  private readonly effort: Effort;
  private readonly lines: PlannedInstruction[][] = [];
  /** The stopped servers that the plan needs. */
  private readonly returning = new Set<ServerId>();
  private heals = false;
  /** The server that has won the plan's latest election. */
  private elected: ServerId | null = null;
  private lastValue = 0;

  constructor(driver: ScriptDriver, goal: EndingGoal, effort: Effort) {
    this.driver = driver;
    this.goal = goal;
    this.effort = effort;
  }

  /** Without a state, the server just tries to win. Returns null if a move depends on an open election. */
  plan(server: ServerId, state: LogState | null): Ending | null {
    const { driver } = this;
    if (this.effort === 'restart') for (const other of driver.servers) this.connect(server, other);

    const path: LogState[] = [];
    for (let instruction = state; instruction !== null; instruction = instruction.parent) path.unshift(instruction);
    for (const { parent, move } of path) {
      if (parent === null || move === null) continue;
      if (move.kind !== 'crash' && move.sender?.kind === 'candidate') return null;
      this.addMove(move, parent.logs);
    }

    const goesOn = this.addElection(server, state?.logs ?? null);
    const lastIndex = state === null ? driver.state(server).log.lastIndex : at(state.logs, server - 1).lastIndex;
    this.lines.push([
      {
        kind: 'commit',
        server,
        others: [],
        entries: this.chooseEntries(server, lastIndex, goesOn),
        appends: 'unknown',
      },
    ]);

    const repairs: PlannedInstruction[][] = [];
    if (this.heals) repairs.push([{ kind: 'heal' }]);
    if (this.returning.size > 0)
      repairs.push([{ kind: 'restartOrHeal', servers: [...this.returning].sort((a, b) => a - b), mayRestart: true }]);
    return [...repairs, ...this.lines];
  }

  private addMove(move: LogMove, logs: readonly LogPrefix[]): void {
    const server = move.by;
    if (move.kind === 'crash') {
      this.addRestart(server);
      return;
    }

    if (move.kind === 'copy' && move.sender?.kind === 'message') {
      this.connect(move.to, move.to);
      this.lines.push([{ kind: 'arrive', from: server, to: move.to, direction: 'request', isPlural: true }]);
      return;
    }

    this.connect(server, server);
    if (move.kind === 'append') {
      this.lines.push([{ kind: 'append', server, entries: [this.createCommand()], term: null }]);
      return;
    }

    if (move.sender === null) this.addElection(server, logs);
    this.connect(server, move.to);
    const entries: EntryReference[] = [{ by: 'index', index: move.log.lastIndex, term: null }];
    this.lines.push([{ kind: 'replicate', server, others: [move.to], entries, fate: null }]);
  }

  private addRestart(server: ServerId): void {
    this.lines.push([
      { kind: 'crash', server },
      { kind: 'restart', server, crashesFirst: false },
    ]);
  }

  /** Makes the server lead with a majority in reach. Returns whether it simply goes on in its present term. */
  private addElection(server: ServerId, logs: readonly LogPrefix[] | null): boolean {
    const { driver, effort } = this;
    const leads = (other: ServerId): boolean => driver.serverAt(other)?.role === 'leader';
    const goesOn = effort === 'none' && this.elected === null && leads(server);

    const { configuration } = logs === null ? driver.state(server) : at(logs, server - 1);
    const allVoters = votersOf(configuration).filter((voter) => voter !== server);
    const willing = logs === null ? driver.servers : listWillingVoters(logs, server);
    const follows = (voter: ServerId): boolean => driver.state(voter).currentTerm <= driver.state(server).currentTerm;
    const helpers = allVoters.filter((voter) => (goesOn ? follows(voter) : willing.includes(voter)));

    // Those that need no repair come first.
    const cost = (voter: ServerId): number => Number(!this.isBack(voter)) + 2 * Number(!this.isLinked(server, voter));
    const voters: ServerId[] = [];
    this.connect(server, server);
    for (const voter of helpers.toSorted((a, b) => cost(a) - cost(b))) {
      if (cost(voter) > 0 && isQuorum(configuration, [server, ...voters])) break;
      this.connect(server, voter);
      voters.push(voter);
    }

    if (goesOn || this.elected === server) return goesOn;
    if (effort === 'restart' && this.elected === null)
      for (const other of driver.servers.filter(leads)) this.addRestart(other);

    // Naming the voters shows how a server without the entry gets its majority.
    const namesVoters = !this.goal.keeps && logs !== null && helpers.length < allVoters.length;
    this.lines.push([{ kind: 'elect', server, others: namesVoters ? voters.sort((a, b) => a - b) : [], term: null }]);
    this.elected = server;
    return false;
  }

  private isBack(server: ServerId): boolean {
    return this.driver.isRunning(server) || this.returning.has(server);
  }

  private isLinked(server: ServerId, other: ServerId): boolean {
    const { driver } = this;
    return this.heals || server === other || (driver.isOpen(server, other) && driver.isOpen(other, server));
  }

  private connect(server: ServerId, other: ServerId): void {
    if (!this.isBack(other)) this.returning.add(other);
    if (!this.isLinked(server, other)) this.heals = true;
  }

  /** Only an entry of the leader's own term can be committed directly. A rival needs one at the entry's index. */
  private chooseEntries(server: ServerId, lastIndex: number, goesOn: boolean): EntryReference[] {
    const { entries } = this.driver;
    const { index, term } = this.goal.entry;
    const { currentTerm, log } = this.driver.state(server);

    const own = goesOn && log.termAt(index) === currentTerm ? log.entryAt(index) : undefined;
    if (own !== undefined && (own.term === term) === this.goal.keeps) {
      const named: EntryReference | null =
        own.command.kind === 'client' && own.command.operation.kind === 'set'
          ? { by: 'command', operation: own.command.operation }
          : null;
      return [named !== null && entries.list(named).length === 1 ? named : { by: 'index', index, term: null }];
    }

    const missing = index - lastIndex;
    return Array.from({ length: missing > 1 && missing <= MAX_NEW_ENTRIES ? missing : 1 }, () => this.createCommand());
  }

  /** Returns x=1, x=2 and so on, but none that a log or the script has. */
  private createCommand(): EntryReference {
    const { entries, engine } = this.driver;
    for (;;) {
      const value = ++this.lastValue;
      const command: EntryReference = { by: 'command', operation: { kind: 'set', key: 'x', value } };
      const isWritten = new RegExp(String.raw`\bx *= *${value}\b`, 'i').test(engine.spec.script?.text ?? '');
      if (!isWritten && entries.list(command).length === 0) return command;
    }
  }
}
