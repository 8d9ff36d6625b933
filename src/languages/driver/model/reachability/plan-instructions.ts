import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { DrawnClusterState, TermPlan } from './reachability.ts';

/** Returns the instructions that carry out the plans in a fresh cluster, grouped into the lines of a script. */
export function listPlanInstructions(
  terms: readonly TermPlan[],
  { logs, currentTerms = [] }: DrawnClusterState,
): PlannedInstruction[][] {
  const planner = new StepPlanner(logs.length);
  for (const plan of terms) planner.addTerm(plan);
  for (const [index, term] of currentTerms.entries()) planner.reachTerm(index + 1, term ?? 0);
  return planner.lines;
}

class StepPlanner {
  readonly lines: PlannedInstruction[][] = [];
  private readonly isAlone: boolean;
  private readonly terms = new Map<ServerId, number>();
  private readonly leaders = new Set<ServerId>();
  private commands = 0;

  constructor(servers: number) {
    this.isAlone = servers === 1;
  }

  addTerm({ term, leader, voters, appends, followers }: TermPlan): void {
    if (this.isAlone) this.reachTerm(leader, term);
    else {
      this.leaveOffice(leader);
      this.lines.push([{ kind: 'elect', server: leader, others: voters.filter((voter) => voter !== leader), term }]);
    }

    for (let count = 0; count < appends; count++) {
      const operation = { kind: 'set', key: 'x', value: ++this.commands } as const;
      this.lines.push([{ kind: 'append', server: leader, entries: [{ by: 'command', operation }], term: null }]);
    }
    for (const { server, lastIndex } of followers) {
      const entry = { by: 'index', index: lastIndex, term: null } as const;
      this.lines.push([{ kind: 'replicate', server: leader, others: [server], entries: [entry], fate: null }]);
    }

    for (const server of [...voters, ...followers.map((follower) => follower.server)]) {
      this.terms.set(server, term);
      this.leaders.delete(server);
    }
    this.leaders.add(leader);
  }

  reachTerm(server: ServerId, term: number): void {
    for (let next = (this.terms.get(server) ?? 0) + 1; next <= term; next++) {
      this.leaveOffice(server);
      this.lines.push([{ kind: 'campaign', server, term: null, stage: 'timeout' }]);
      this.terms.set(server, next);
      if (this.isAlone) this.leaders.add(server);
    }
  }

  /** A leader has no election timer, so it is restarted first. */
  private leaveOffice(server: ServerId): void {
    if (!this.leaders.delete(server)) return;
    this.lines.push([
      { kind: 'crash', server },
      { kind: 'restart', server, crashesFirst: false },
    ]);
  }
}
