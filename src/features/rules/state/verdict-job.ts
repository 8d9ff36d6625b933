import { judgeRules, type RuleSearchOptions, type RuleSearchProgress } from '#features/find-run/model/rule-verdict.ts';
import type { BackgroundJob } from '#scheduler/background-job.ts';
import type { RuleSources } from '#story/custom-rules.ts';

export interface VerdictUpdate extends RuleSearchProgress {
  readonly isDone: boolean;
}

interface VerdictTask extends RuleSearchOptions {
  readonly rules: RuleSources;
}

/** The background job that judges custom rules. */
export const verdictJob: BackgroundJob<VerdictTask, VerdictUpdate> = function* ({ rules, ...options }) {
  const search = judgeRules(rules, options);
  for (let next = search.next(); ; next = search.next()) {
    const { done, value } = next;
    if (done === true) return () => ({ ...value, isDone: true });
    yield () => ({ ...value(), isDone: false });
  }
};
