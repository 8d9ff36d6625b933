import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { ClusterLogReport } from '../model/conclusions/report.ts';
import type { LoggedViolationDetail, LogSafetyReport, SentStateField } from '../model/safety/violations.ts';
import type { DiagnoseTexts } from '../texts/index.ts';
import type { FormattedFinding, ReportFormatContext } from './findings.ts';

/** All mismatches share one sentence, which cites only this many as evidence. */
const SHOWN_MISMATCHES = 5;

/** Returns one sentence per violation, plus one if the trace is inconsistent. */
export function describeLoggedViolations(
  { violations, mismatches }: LogSafetyReport,
  context: ReportFormatContext,
): readonly FormattedFinding[] {
  const { texts, clock } = context;
  const descriptions = violations.map((violation) => ({
    time: violation.atUs === null ? '' : clock(violation.atUs),
    text: describeViolation(violation, context),
    evidence: violation.evidence,
  }));
  if (mismatches.length === 0) return descriptions;
  const text = fillTemplate(texts.clusterLogs.violations.gaps, { count: mismatches.length });
  return [
    ...descriptions,
    { time: '', text, evidence: mismatches.slice(0, SHOWN_MISMATCHES).flatMap(({ evidence }) => evidence) },
  ];
}

/**
 * Summarises the safety check. "No violations" is reported only for traces, because text logs prove little about
 * safety.
 */
export function summarizeLogSafety(
  { safety, files }: ClusterLogReport,
  { clusterLogs: { summary } }: DiagnoseTexts,
): readonly string[] {
  const count = safety.violations.length;
  if (count > 0) return [fillTemplate(summary.illegal, { count })];
  const isTrace = files.some(({ format }) => format !== null && TRACE_FORMATS.includes(format));
  return isTrace ? [summary.legal] : [];
}

const TRACE_FORMATS: readonly string[] = ['etcdRaftTrace', 'interaction', 'shiviz', 'raftlight'];

function describeViolation(detail: LoggedViolationDetail, { texts, name }: ReportFormatContext): string {
  const { violations } = texts.clusterLogs;
  switch (detail.type) {
    case 'twoLeaders': {
      const [server, peer] = detail.servers;
      return fillTemplate(violations.twoLeaders, { server: name(server), peer: name(peer), term: detail.term });
    }
    case 'twoVotes': {
      const [candidate, peer] = detail.candidates;
      const voter = { server: name(detail.server), term: detail.term };
      return fillTemplate(violations.twoVotes, { ...voter, candidate: name(candidate), peer: name(peer) });
    }
    case 'voteForgotten':
    case 'olderLogElected':
      return fillTemplate(violations[detail.type], { ...detail, server: name(detail.server), peer: name(detail.peer) });
    case 'entriesDiffer':
      return fillTemplate(violations.entriesDiffer, detail);
    case 'twoCommitted':
      return fillTemplate(violations.twoCommitted, {
        index: detail.index,
        term: detail.terms[0],
        other: detail.terms[1],
      });
    case 'commitBeyondLog':
      return fillTemplate(violations.commitBeyondLog, {
        ...detail,
        server: name(detail.server),
        last: detail.lastIndex,
      });
    case 'saidOther':
      return fillTemplate(violations[SENT_VALUE_TEXT_KEYS[detail.what]], { ...detail, server: name(detail.server) });
    // The remaining texts use the detail's field names as placeholders.
    default:
      return fillTemplateUnchecked(violations[detail.type], { ...detail, server: name(detail.server) });
  }
}

const SENT_VALUE_TEXT_KEYS = {
  term: 'saidTerm',
  lastIndex: 'saidLastIndex',
  commitIndex: 'saidCommitIndex',
} as const satisfies { readonly [What in SentStateField]: string };
