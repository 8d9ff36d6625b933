import { isQuorum } from '../../../../raft/configuration.ts';
import type { Server } from '../../../../raft/server.ts';
import type { Found } from './compare.ts';
import type { Call, Flaw, Mistake, Place } from './findings.ts';
import type { Lines } from './lines.ts';
import { differsAt, type Step } from './steps.ts';
import { isAlike, type TracedServer } from './traced-server.ts';

/** Finds calls of the logger that are missing, or come before the work. */
export class Calls {
  /** Those that have written a line, and where others should have. */
  readonly seen = new Set<string>();
  private readonly needed = new Map<Call, Place>();
  /** Those that are known to come after the work, and the first answer whose newer term did not show. */
  private readonly inTime = new Set<Call>();
  private deaf: (Mistake & { readonly call: Call }) | null = null;
  private readonly mistakes = new Map<string, Mistake>();

  flaw(flaw: Flaw, place: Place): void {
    const key = 'call' in flaw ? flaw.call : flaw.kind;
    if (!this.mistakes.has(key)) this.mistakes.set(key, { ...flaw, place });
  }

  /** What an early call should show stands in the next line. `from` takes this step from another state. */
  checkLast(
    { undone }: TracedServer,
    { before, own, raft }: Step,
    found: Found | null,
    from: (before: Server) => Step,
  ): void {
    if (undone === null) return;
    if (own.currentTerm < undone.raft.currentTerm) this.inTime.add(undone.call);
    if (found === null || found === 'notesLeaderAsVote' || isAlike(own, before) || isAlike(own, raft)) return;
    if (isAlike(own, undone.raft) || isAlike(own, from(undone.raft).raft))
      this.flaw({ kind: 'early', call: undone.call }, undone.line.place);
  }

  /** Notes whether a line shows its own work. */
  checkOrder(server: TracedServer, { line, before, own, raft, had, rights }: Step, found: Found | null): void {
    const call = line.type === 'TimerFired' ? line.type : line.message?.type;
    const wasDone = server.undone === null;
    server.undone = null;
    if (call === undefined) return;
    const mayWait = call === 'InstallSnapshotRequest' || raft.role === 'leader' || before.role === 'pre-candidate';
    if (!mayWait && isAlike(own, before) && !isAlike(own, raft)) server.undone = { call, line, raft };
    const gains = rights.mayLead === had.mayLead ? own.commitIndex > had.mayCommit : own.role === 'leader';
    if (wasDone && (gains || own.currentTerm > before.currentTerm)) this.inTime.add(call);
    if (found === 'ignoresTerm' && call.endsWith('Response')) this.deaf ??= { kind: 'early', call, place: line.place };
  }

  /** What has happened shows which calls there have to be. */
  checkNeeded(step: Step, { size, names, hasConfigurations }: Lines): void {
    const { line, message, before, own } = step;
    if (message !== null && 'candidateId' in message) this.need('TimerFired', step);
    if (own.role === 'leader') this.checkCommands(step);
    if (hasConfigurations) return;
    if (own.id > size && own.role !== 'follower')
      this.flaw({ kind: 'stranger', name: names[own.id - 1] ?? '' }, line.place);
    if (own.role !== 'leader' || isQuorum(own.configuration, [own.id])) return;
    this.need('RequestVoteResponse', step);
    if (own.commitIndex > before.commitIndex) this.need('AppendEntriesResponse', step);
  }

  private checkCommands(step: Step): void {
    const { line, before, own } = step;
    const added = own.log.entryAt(before.log.lastIndex + 1);
    if (before.role === 'leader' && added?.command.kind === 'client') this.need('CommandReceived', step);
    if (line.type !== 'CommandReceived') return;
    if (differsAt(before.log, own.log, line.state?.changedFrom) < Infinity || !isAlike(before, own))
      this.inTime.add(line.type);
    else if (!this.inTime.has(line.type)) this.flaw({ kind: 'early', call: line.type }, line.place);
  }

  private need(call: Call, { line }: Step): void {
    if (!this.needed.has(call)) this.needed.set(call, line.place);
  }

  finish(): Mistake[] {
    for (const [call, place] of this.needed) if (!this.seen.has(call)) this.flaw({ kind: 'missing', call }, place);
    if (this.deaf !== null && !this.inTime.has(this.deaf.call)) this.flaw(this.deaf, this.deaf.place);
    return [...this.mistakes.values()];
  }
}
