import { formatAddress } from '#engine/cluster/names.ts';
import { INVARIANTS } from '#engine/safety/invariants.ts';
import { describeCodeProblem } from '#texts/describe/edits.ts';
import { formatListWithAnd } from '#texts/describe/events/event-context.ts';
import type { CodeFinding } from '../model/code/finding.ts';
import type { SearchTexts } from '../texts/index.ts';

/** Says what harm edited code does. A finding of a test begins with the test's name, since its figures are of that run. */
export function describeFinding(finding: CodeFinding, texts: SearchTexts): string {
  const { inTest, tests } = texts.codeVerdict;
  const harm = describeHarm(finding, texts);
  return finding.test === undefined ? harm : inTest(tests[finding.test], harm);
}

function describeHarm(finding: CodeFinding, texts: SearchTexts): string {
  const words = texts.codeVerdict;

  switch (finding.kind) {
    case 'unsafe': {
      const { invariant, servers } = finding.violation;
      if (invariant === 'electionSafety' && new Set(servers).size === 1) return words.winsTwice;

      const harms: Readonly<Record<string, string | undefined>> = words.harms;
      return harms[invariant] ?? INVARIANTS[invariant].title;
    }
    case 'crashes':
      return words.crashes(finding.line, describeCodeProblem(finding.failure, texts));
    case 'stuck': {
      if (finding.symptom === 'flood') return words.flood;
      if (finding.symptom !== 'notApplied') return words.stalls[finding.symptom](finding.waitedSeconds);

      const { servers, waitedSeconds } = finding;
      return words.notApplied(formatListWithAnd(servers.map(formatAddress), texts), servers.length, waitedSeconds);
    }
    case 'slower':
      return words.costs[finding.measure](finding.own, finding.raft);
  }
}
