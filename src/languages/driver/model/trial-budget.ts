import type { LogMoment } from '#analysis/logs/entry-copies.ts';
import { type LogSurvey, surveyLogs, surveyStartingLogs } from '#analysis/logs/entry-verdict.ts';
import { FutureLeaderFinder } from '#analysis/logs/future-leaders.ts';
import type { Job } from '#base/job.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { InstructionError } from './instruction-error.ts';

/** Counts and caches the work that a script's answers take besides its own run. A driver shares it with its copies. */
export class TrialBudget {
  /** The events that instructions have played in copies of the run. */
  events = 0;
  /** The events of copies that have run by themselves, which are much cheaper. */
  freeRunEvents = 0;
  private readonly finder = new FutureLeaderFinder();
  private start: LogSurvey | null = null;

  /** Throws if a limit has been exceeded. */
  check(): void {
    if (this.events > LIMITS.trialEvents)
      throw new InstructionError({ key: 'tooManyTrials', expected: LIMITS.trialEvents });
    if (this.freeRunEvents > LIMITS.freeRunEvents)
      throw new InstructionError({ key: 'tooManyFreeRuns', expected: LIMITS.freeRunEvents });
  }

  /**
   * Surveys the logs, and charges that to the budget. A search has a bound of its own, so the one that exceeds the
   * limit still counts. Only the next is refused.
   */
  *survey(moment: LogMoment, hasLeftRaft: boolean): Job<LogSurvey> {
    const spent = this.finder.stateCount;
    const survey = yield* surveyLogs(moment, hasLeftRaft, this.finder);
    if (spent > LIMITS.searchStates && this.finder.stateCount > spent)
      throw new InstructionError({ key: 'tooManySearches', expected: LIMITS.searchStates });
    return survey;
  }

  *surveyStart(spec: ClusterSpec): Job<LogSurvey | null> {
    this.start ??= yield* surveyStartingLogs(spec, this.finder);
    return this.start;
  }
}
