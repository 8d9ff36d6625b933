import type { Violation } from '#engine/safety/invariants.ts';
import { formatDurationMs, formatLineOf, getVariantValues } from '#texts/describe/template-values.ts';
import { describeViolationFinding } from '#texts/describe/violations.ts';
import { fillTemplate } from '#texts/template.ts';
import type { TextContext } from '#texts/types.ts';

/** Says which safety rule was violated, when and how. */
export function describeFirstViolation(violation: Violation, { name, texts }: TextContext): string {
  return fillTemplate(texts.whyAnswers.violated, {
    rule: texts.invariants[violation.invariant].title,
    ...getVariantValues(name),
    time: formatDurationMs(violation.atUs),
    line: formatLineOf(violation.step, name),
    finding: describeViolationFinding(violation, name, texts),
  });
}
