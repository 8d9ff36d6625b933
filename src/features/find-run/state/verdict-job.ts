import type { Job } from '#base/job.ts';
import { interpreterPort } from '#scenario/code.ts';
import type { BackgroundJob } from '#scheduler/background-job.ts';
import type { RuleSources } from '#story/custom-rules.ts';
import { type CodeSearchProgress, type CodeSearchTask, searchCode } from '../model/code/search-code.ts';
import { judgeRules, type RuleSearchOptions, type RuleSearchProgress } from '../model/rule-verdict.ts';

export interface RuleSearchTask extends RuleSearchOptions {
  readonly rules: RuleSources;
}

export type VerdictTask = RuleSearchTask | CodeSearchTask;

type Progress<Task> = Task extends CodeSearchTask ? CodeSearchProgress : RuleSearchProgress;

export type VerdictUpdate<Task = VerdictTask> = Progress<Task> & { readonly isDone: boolean };

/** The background job that judges custom rules or edited code. Both share a worker, since each worker bundles the engine. */
export const verdictJob: BackgroundJob<VerdictTask, VerdictUpdate> = async function* (task) {
  if ('subject' in task) await interpreterPort.load();

  const search: Job<Progress<VerdictTask>, () => Progress<VerdictTask>> = 'subject' in task
    ? searchCode(task)
    : judgeRules(task.rules, task);
  for (let next = search.next(); ; next = search.next()) {
    const { done, value } = next;
    if (done === true) return () => ({ ...value, isDone: true });
    yield () => ({ ...value(), isDone: false });
  }
};
