import { judgeRules, type RuleSearchProgress, type RuleSources } from '../../../run/search/rule-verdict.ts';
import type { BackgroundJob } from '../../../runner/background-job.ts';

export interface VerdictUpdate extends RuleSearchProgress {
  readonly isDone: boolean;
}

/** The background job that judges custom rules. */
export const verdictJob: BackgroundJob<{ readonly rules: RuleSources }, VerdictUpdate> = function* ({ rules }) {
  const search = judgeRules(rules);
  for (let next = search.next(); ; next = search.next()) {
    const { done, value } = next;
    if (done === true) return () => ({ ...value, isDone: true });
    yield () => ({ ...value(), isDone: false });
  }
};
