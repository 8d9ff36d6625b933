import { formatFixedMs } from '#base/time.ts';
import { INVARIANTS, type Violation } from '#engine/safety/invariants.ts';
import { describeViolationDetails } from '#texts/describe/violations.ts';
import { en as texts } from '#texts/en/index.ts';
import type { HostNamer } from '#texts/types.ts';

/** Formats a violation on one line, with its script line or else its event and time. */
export function formatViolation(violation: Violation, name: HostNamer): string {
  const { invariant, step, atUs } = violation;
  const { code, title } = INVARIANTS[invariant];
  const line = name.script?.findLine(step) ?? null;
  const moment = line === null ? `event ${step}, ${formatFixedMs(atUs)} ms` : `line ${line}`;
  return `VIOLATION ${code} ${title}, ${moment}: ${describeViolationDetails(violation, name, texts)}`;
}
