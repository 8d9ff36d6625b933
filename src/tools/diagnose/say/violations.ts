import { fillTemplate, fillTemplateUnchecked } from '../../../texts/text.ts';
import type { TextTemplates } from '../../../texts/texts.ts';
import type { LogReport } from '../model/conclusions/report.ts';
import type { Breach, SafetyReport, SentValue } from '../model/safety/violations.ts';
import type { FindingText, Speaker } from './findings.ts';

/** Mismatches are told in one sentence, with the first of them. */
const SHOWN_MISMATCHES = 5;

/** Each violation in a sentence, and then whether lines of the trace do not fit together. */
export function violationTexts({ violations, mismatches }: SafetyReport, speaker: Speaker): readonly FindingText[] {
  const { texts, clock } = speaker;
  const told = violations.map((violation) => ({
    time: violation.atUs === null ? '' : clock(violation.atUs),
    text: breachText(violation, speaker),
    evidence: violation.evidence,
  }));
  if (mismatches.length === 0) return told;
  const text = fillTemplate(texts.clusterLogs.violations.gaps, { count: mismatches.length });
  return [
    ...told,
    { time: '', text, evidence: mismatches.slice(0, SHOWN_MISMATCHES).flatMap(({ evidence }) => evidence) },
  ];
}

/** Logs say little about safety, so that nothing was found is told only for traces. */
export function safetySummary(
  { safety, files }: LogReport,
  { clusterLogs: { summary } }: TextTemplates,
): readonly string[] {
  const count = safety.violations.length;
  if (count > 0) return [fillTemplate(summary.illegal, { count })];
  const isTrace = files.some(({ format }) => format !== null && TRACES.includes(format));
  return isTrace ? [summary.legal] : [];
}

const TRACES: readonly string[] = ['etcdRaftTrace', 'interaction', 'shiviz', 'raftlight'];

function breachText(breach: Breach, { texts, name }: Speaker): string {
  const { violations } = texts.clusterLogs;
  switch (breach.type) {
    case 'twoLeaders': {
      const [server, peer] = breach.servers;
      return fillTemplate(violations.twoLeaders, { server: name(server), peer: name(peer), term: breach.term });
    }
    case 'twoVotes': {
      const [candidate, peer] = breach.candidates;
      const voter = { server: name(breach.server), term: breach.term };
      return fillTemplate(violations.twoVotes, { ...voter, candidate: name(candidate), peer: name(peer) });
    }
    case 'voteForgotten':
    case 'olderLogElected':
      return fillTemplate(violations[breach.type], { ...breach, server: name(breach.server), peer: name(breach.peer) });
    case 'entriesDiffer':
      return fillTemplate(violations.entriesDiffer, breach);
    case 'twoCommitted':
      return fillTemplate(violations.twoCommitted, {
        index: breach.index,
        term: breach.terms[0],
        other: breach.terms[1],
      });
    case 'commitBeyondLog':
      return fillTemplate(violations.commitBeyondLog, {
        ...breach,
        server: name(breach.server),
        last: breach.lastIndex,
      });
    case 'saidOther':
      return fillTemplate(violations[SAID[breach.what]], { ...breach, server: name(breach.server) });
    // The other sentences call their numbers as the breach does.
    default:
      return fillTemplateUnchecked(violations[breach.type], { ...breach, server: name(breach.server) });
  }
}

const SAID = {
  term: 'saidTerm',
  lastIndex: 'saidLastIndex',
  commitIndex: 'saidCommitIndex',
} as const satisfies { readonly [What in SentValue]: string };
