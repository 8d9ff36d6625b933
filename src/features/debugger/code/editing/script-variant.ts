import type { Job } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { readDraft } from '#languages/script/model/draft.ts';
import { rewriteRuleLines } from '#languages/script/model/writing/rule-lines.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Variant } from '#timeline/editing/variant.ts';
import { Timeline } from '#timeline/timeline.ts';

/** Plays a scenario's script again under other code. Its `break:` lines go, because their diffs are in the code. */
export function* replayScript(before: Scenario, code: string | undefined): Job<Variant> {
  const text = rewriteRuleLines(before.script?.text ?? '', before, omit(before, 'broken'));
  const { scenario } = yield* readDraft(text, code);
  return { scenario, timeline: Timeline.of(scenarioToSpec(scenario)), leftOut: [] };
}
