import { useEffect, useMemo, useRef } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { useText } from '../../../page/state/text.ts';
import { type LogFinding, type LogReport, leaderlessTimes } from '../model/conclusions/report.ts';
import type { LinePlace } from '../model/recording.ts';
import type { FindingText } from '../say/findings.ts';
import { reportText } from '../say/report.ts';
import { placeKey, type QuotedLines } from '../state/incident.ts';

/** What the report claims: something that happened, or that Raft does not allow. */
export interface ShownFinding {
  /** The same object for the same claim. */
  readonly about: object;
  readonly fromUs: number | null;
  readonly toUs: number | null;
}

interface Props {
  readonly report: LogReport;
  readonly findings: readonly LogFinding[];
  /** Null until the lines have been looked up, and where names are hidden. */
  readonly quoted: QuotedLines | null;
  readonly chosen: object | null;
  readonly onChoose: (claim: ShownFinding) => void;
}

/** More than this nobody reads in one go, and the page would take long to show it. */
const PAGE = 200;

/** The report in sentences, each of which leads to its moment and to its lines. */
export function Findings({ report, findings, quoted, chosen, onChoose }: Props) {
  const text = useText();
  const { logsWindow: words } = text;
  const place = Math.max(0, (findings as readonly object[]).indexOf(chosen ?? report));
  const first = place - (place % PAGE);
  const shown = useMemo(() => findings.slice(first, first + PAGE), [findings, first]);
  const told = useMemo(() => reportText(report, text, shown), [report, text, shown]);
  const leaderless = useMemo(() => new Set<object>(leaderlessTimes(report).map(({ finding }) => finding)), [report]);
  const { violations, mismatches } = report.safety;
  const list = useRef<HTMLElement>(null);
  const hasOpened = useRef(false);
  useEffect(() => {
    const { current } = list;
    if (chosen === null || current === null) return;
    // On a phone the whole page scrolls, and it opens with the answer on top of it.
    const scrollsAlone = current.scrollHeight > current.clientHeight;
    if (hasOpened.current || scrollsAlone) {
      current.querySelector('[aria-current=true]')?.scrollIntoView({ block: 'nearest' });
    }
    hasOpened.current = true;
  }, [chosen]);
  const row = (claim: ShownFinding, said: FindingText, className?: string) => (
    <li key={`${claim.fromUs} ${said.text}`} className={className}>
      <button type="button" aria-current={claim.about === chosen} onClick={() => onChoose(claim)}>
        <time>{said.time}</time>
        <span>{said.text}</span>
      </button>
      {claim.about === chosen && quoted !== null && <Lines report={report} lines={said.evidence} quoted={quoted} />}
    </li>
  );
  const chooseAt = (place: number): void => {
    const finding = findings[place];
    if (finding !== undefined) onChoose({ about: finding, ...finding });
  };
  return (
    <section className="diagnose-report" aria-label={told.title} ref={list}>
      {first > 0 && <Button onClick={() => chooseAt(first - 1)}>{words.earlier(first)}</Button>}
      <ol>
        {told.violations.map((said, nth) => {
          const atUs = violations[nth]?.atUs ?? null;
          return row({ about: violations[nth] ?? mismatches, fromUs: atUs, toUs: atUs }, said, 'diagnose-violation');
        })}
        {told.findings.map((said, nth) => {
          const finding = shown[nth];
          if (finding === undefined) return null;
          return row({ about: finding, ...finding }, said, leaderless.has(finding) ? 'diagnose-leaderless' : undefined);
        })}
      </ol>
      {findings.length > first + PAGE && (
        <Button onClick={() => chooseAt(first + PAGE)}>{words.later(findings.length - first - PAGE)}</Button>
      )}
    </section>
  );
}

/** The lines of the logs that a claim rests on. */
function Lines(props: {
  readonly report: LogReport;
  readonly lines: readonly LinePlace[];
  readonly quoted: QuotedLines;
}) {
  const { report, lines, quoted } = props;
  const { logsWindow } = useText();
  if (lines.length === 0) return null;
  return (
    <details>
      <summary>{logsWindow.lines(lines.length, new Set(lines.map(({ file }) => file)).size)}</summary>
      <pre>
        {lines
          .map((line) => `${report.files[line.file]?.name}:${line.line} ${quoted.get(placeKey(line)) ?? ''}`)
          .join('\n')}
      </pre>
    </details>
  );
}
