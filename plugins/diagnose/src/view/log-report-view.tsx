import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { openTool } from '#page/api/scene.ts';
import { appStore, useFeatureTexts } from '#page/api/state.ts';
import { Button, CheckboxField } from '#page/api/ui.ts';
import { parseScenario } from '#scenario/parse.ts';
import { fillTemplate } from '#texts/template.ts';
import {
  describeLogFinding,
  describeOutageCause,
  describeOutageRecovery,
  type FormattedFinding,
  formatOutageDuration,
} from '../describe/findings.ts';
import {
  createReportFormatContext,
  describeLogCoverage,
  formatReportSummary,
  listCoverageWarnings,
  listReadWarnings,
  selectUrgentFindings,
} from '../describe/report.ts';
import { describeLoggedViolations } from '../describe/violations.ts';
import {
  type ClusterLogReport,
  isInferredFinding,
  type LeaderChangeFinding,
  type LogFinding,
  listOutages,
  listOutagesBySeverity,
} from '../model/conclusions/report.ts';
import { isBriefSeal } from '../model/conclusions/server-faults.ts';
import { anonymizeReport } from '../model/recording.ts';
import type { LogAnalysisResult, LogLineTextByLocation } from '../state/analyze-logs.ts';
import { getClusterMembersAt } from '../state/lanes.ts';
import { createScenarioFromLogsAt, MAX_SCENARIO_SERVERS, showsLogEnds } from '../state/scenario.ts';
import { type DiagnoseTexts, getDiagnoseTexts } from '../texts/index.ts';
import { ClusterAtTimeDiagram } from './cluster-at-time.tsx';
import { CopyReportButton } from './copy-report.tsx';
import { EvidenceLines, FindingList } from './findings.tsx';
import { InteractiveLogDiagram } from './lanes.tsx';
import { fitTimeWindowToRange, getFullTimeWindow } from './layout.ts';

interface Props {
  readonly incident: LogAnalysisResult;
  /** The text of the cited log lines. Null until it has been loaded. */
  readonly quoted: LogLineTextByLocation | null;
  /** The controls for opening other logs. */
  readonly children: ReactNode;
}

/** What the header describes: a finding, the violation at this index, or the summary if null. */
type ReportSelection = LogFinding | number | null;

/**
 * Shows a log report: the selected finding (initially the most severe), the cluster at that time, the other findings,
 * and the diagram.
 */
export function LogReportView({ incident, quoted, children }: Props) {
  const texts = useFeatureTexts(getDiagnoseTexts);
  const { logsWindow: messages } = texts;
  const { lanes } = incident;
  const [isNeutral, setNeutral] = useState(false);
  const [showsLines, showLines] = useState(false);

  const report = useMemo(() => (isNeutral ? anonymizeReport(incident.report) : incident.report), [incident, isNeutral]);
  const context = createReportFormatContext(report, texts);
  const violations = useMemo(
    () => describeLoggedViolations(report.safety, createReportFormatContext(report, texts)),
    [report, texts],
  );

  const { inTime, chosen, choose, step, ...time } = useReportSelection(incident);
  const head = useRef<HTMLElement>(null);
  // The button that opened the logs is gone, so move focus to the result for screen readers.
  useEffect(() => head.current?.focus(), []);

  const clock = context.clock((report.fromUs ?? 0) + time.atUs);
  const header = useMemo(
    () => buildHeader(chosen, inTime, report, violations, texts),
    [chosen, inTime, report, violations, texts],
  );
  // Split after the first sentence. A full stop inside a number or address is not followed by a space.
  const [, headline = header.text, rest = ''] = /^(.*?(?:\. |。))(.*)/.exec(header.text) ?? [];
  const outageIndex = (inTime as readonly ReportSelection[]).indexOf(chosen);

  return (
    <>
      <hgroup tabIndex={-1} ref={head} aria-live="polite">
        <p>
          {header.time} {typeof chosen === 'object' && chosen !== null && <i>{markInferred(chosen, texts)}</i>}
        </p>
        <h1 className={typeof chosen === 'number' ? 'diagnose-violation' : undefined}>
          {header.length}
          {headline}
        </h1>
      </hgroup>
      <ClusterAtTimeDiagram report={report} lanes={lanes} atUs={time.atUs} />
      <section className="pane diagnose-report" aria-label={texts.clusterLogs.summary.title}>
        {[...listCoverageWarnings(report, context), ...listReadWarnings(report.files, texts)].map((warning) => (
          <p key={warning} role="alert" className="diagnose-violation">
            {warning}
          </p>
        ))}
        <p>{rest}</p>
        <div className="place-row">
          <Button
            variant={showsLines ? 'secondary' : 'primary'}
            aria-pressed={showsLines}
            onClick={() => showLines(!showsLines)}
          >
            {messages.showLines}
          </Button>
          <Button
            variant="secondary"
            title={messages.playAbout}
            onClick={() => openAsScenario({ report, lanes }, time.atUs, clock, texts)}
          >
            {messages.play}
          </Button>
          <CopyReportButton report={report} lanes={lanes} window={time.window} />
        </div>
        {showsLines && <EvidenceLines report={report} lines={header.evidence} quoted={isNeutral ? null : quoted} />}
        <div hidden={showsLines}>
          <OtherFindings
            report={report}
            violations={violations}
            chosen={chosen}
            onChoose={(next) => {
              choose(next);
              head.current?.focus();
            }}
          />
        </div>
        <p>
          <small>{describeLogCoverage(report, context)}</small>
        </p>
        <div className="place-row">
          {children}
          <CheckboxField label={messages.neutral} checked={isNeutral} onChange={setNeutral} />
        </div>
      </section>
      <InteractiveLogDiagram report={report} lanes={lanes} outage={inTime[outageIndex]} {...time}>
        <p>
          {outageIndex >= 0 && <b>{messages.outage(outageIndex + 1, inTime.length)}</b>} <time>{clock}</time>
        </p>
        {inTime.length > 1 && (
          <p>
            <Button variant="secondary" aria-label={messages.previous} onClick={() => step(-1)}>
              ←
            </Button>
            <Button variant="secondary" aria-label={messages.next} onClick={() => step(1)}>
              →
            </Button>
          </p>
        )}
      </InteractiveLogDiagram>
    </>
  );
}

/** Holds the selected finding, the current time and the visible time window. The arrow keys move between outages. */
function useReportSelection({ report, lanes }: LogAnalysisResult) {
  const startUs = report.fromUs ?? 0;
  const inTime = useMemo(() => listOutages(report).map(({ finding }) => finding), [report]);

  const createView = (chosen: ReportSelection, window = getFullTimeWindow(lanes.endUs)) => {
    const us = typeof chosen === 'number' ? report.safety.violations[chosen]?.atUs : chosen?.fromUs;
    if (us === undefined || us === null) return { chosen, window, atUs: lanes.endUs };
    const fromUs = us - startUs;
    const toUs = (typeof chosen === 'number' ? us : (chosen?.toUs ?? report.toUs ?? us)) - startUs;
    const atUs = pickMomentToShow(chosen, us, toUs + startUs) - startUs;
    return { chosen, window: fitTimeWindowToRange(window, { fromUs, toUs }), atUs };
  };

  const [view, setView] = useState(() =>
    createView(report.safety.violations.length > 0 ? 0 : (listOutagesBySeverity(report)[0]?.finding ?? null)),
  );
  const choose = (chosen: ReportSelection): void => setView(createView(chosen, view.window));
  const step = (by: 1 | -1): void => {
    const others = inTime.filter(
      (finding) => finding !== view.chosen && by * (finding.fromUs - startUs - view.atUs) > 0,
    );
    choose(others.at(by > 0 ? 0 : -1) ?? view.chosen);
  };

  useEffect(() => {
    const onKey = ({ key, altKey, metaKey, target }: KeyboardEvent): void => {
      if (altKey || metaKey || (target instanceof Element && target.closest('input, dialog, [role=menu]'))) return;
      if (key === 'ArrowLeft' || key === 'ArrowRight') step(key === 'ArrowLeft' ? -1 : 1);
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  });

  const onTime = (atUs: number): void => {
    const outage = inTime.find(({ fromUs, toUs }) => fromUs <= startUs + atUs && startUs + atUs <= (toUs ?? Infinity));
    setView({ ...view, atUs, chosen: outage ?? view.chosen });
  };
  const onWindow = useCallback((window: typeof view.window) => setView((before) => ({ ...before, window })), []);
  return { ...view, inTime, choose, step, onTime, onWindow };
}

/** Shows the cluster slightly after a finding starts, because servers that fail together do so slightly apart. */
function pickMomentToShow(chosen: ReportSelection, fromUs: number, toUs: number): number {
  const soonUs = fromUs + Math.min(300_000, (toUs - fromUs) / 2);
  if (typeof chosen !== 'object' || chosen?.type !== 'leaderChange') return soonUs;
  // Servers that came back sealed are shown as such, rather than during their brief restart.
  const seals = chosen.absent.filter((fault) => fault.kind === 'sealed' && !isBriefSeal(fault) && fault.fromUs < toUs);
  // If the exits were not logged, show the start itself, because the first server restarts right after it.
  return Math.max(chosen.cause.kind === 'ended' ? fromUs : soonUs, ...seals.map((seal) => seal.fromUs));
}

function buildHeader(
  chosen: ReportSelection,
  inTime: readonly LeaderChangeFinding[],
  report: ClusterLogReport,
  violations: readonly FormattedFinding[],
  texts: DiagnoseTexts,
): FormattedFinding & { readonly length?: string } {
  const context = createReportFormatContext(report, texts);
  if (chosen === null || typeof chosen === 'number') {
    const evidence = [...selectUrgentFindings(report), ...report.findings.slice(-3)].flatMap(
      (finding) => finding.evidence,
    );
    return (
      violations[chosen ?? -1] ?? {
        time: texts.clusterLogs.summary.title,
        text: formatReportSummary(report, context),
        evidence,
      }
    );
  }

  const time = context.clock(chosen.fromUs);
  const { evidence } = chosen;
  if (chosen.type !== 'leaderChange' || !inTime.includes(chosen))
    return { time, text: describeLogFinding(chosen, context), evidence };
  return {
    time: texts.logsWindow.oneOf(inTime.length, time, chosen.latestUs === null ? '' : context.clock(chosen.latestUs)),
    length: describeOutageLength(chosen, report, texts),
    text: [describeOutageCause(chosen, context), ...describeOutageRecovery(chosen, context)].join(
      texts.betweenSentences,
    ),
    evidence,
  };
}

function describeOutageLength(outage: LeaderChangeFinding, report: ClusterLogReport, texts: DiagnoseTexts): string {
  const { found } = texts.clusterLogs;
  const duration = formatOutageDuration([{ finding: outage, toUs: outage.toUs ?? report.toUs ?? 0 }], texts);
  return (
    fillTemplate(outage.toUs === null ? found.noLeaderToTheEnd : found.noLeaderFor, { duration }) +
    texts.betweenSentences
  );
}

function markInferred(finding: LogFinding, { logsWindow }: DiagnoseTexts): string | false {
  return (
    isInferredFinding(finding) && (finding.type === 'leaderChange' ? logsWindow.causeInferred : logsWindow.inferred)
  );
}

/** Lists the remaining violations, urgent findings and outages. All other findings are in a collapsed section. */
function OtherFindings(props: {
  readonly report: ClusterLogReport;
  readonly violations: readonly FormattedFinding[];
  readonly chosen: ReportSelection;
  readonly onChoose: (chosen: ReportSelection) => void;
}) {
  const { report, violations, chosen, onChoose } = props;
  const texts = useFeatureTexts(getDiagnoseTexts);
  const context = createReportFormatContext(report, texts);

  const [longest, alarms, rest] = useMemo(() => {
    const main = listOutagesBySeverity(report).map(({ finding }) => finding);
    const urgent = main.length === 0 ? [] : selectUrgentFindings(report);
    const shown = new Set([...main, ...urgent]);
    return [main, urgent, report.findings.filter((finding) => !shown.has(finding))] as const;
  }, [report]);
  const others = longest.filter((outage) => outage !== chosen);
  const byTime = (finding: LogFinding) =>
    [context.clock(finding.fromUs), describeLogFinding(finding, context), markInferred(finding, texts)] as const;

  return (
    <>
      <div className="diagnose-violation">
        <FindingList
          items={[...violations.keys()].filter((index) => index !== chosen)}
          initialCount={5}
          describe={(index) => [violations[index]?.time ?? '', violations[index]?.text ?? '']}
          onChoose={onChoose}
        />
      </div>
      <FindingList
        items={alarms.filter((alarm) => alarm !== chosen)}
        initialCount={5}
        describe={byTime}
        onChoose={onChoose}
      />
      {others.length > 0 && <h2>{texts.logsWindow.moreOutages(others.length)}</h2>}
      <FindingList
        items={others}
        initialCount={5}
        describe={(outage) => [
          context.clock(outage.fromUs),
          describeOutageLength(outage, report, texts) + describeOutageCause(outage, context),
          markInferred(outage, texts),
        ]}
        onChoose={onChoose}
      />
      <details open={longest.length === 0} hidden={rest.length === 0}>
        <summary>{texts.logsWindow.otherEvents(rest.length)}</summary>
        <FindingList items={rest} initialCount={100} describe={byTime} chosen={chosen} onChoose={onChoose} />
      </details>
    </>
  );
}

/** Opens the cluster's state at this time as a scenario in the simulator. */
function openAsScenario(incident: LogAnalysisResult, atUs: number, time: string, { logsWindow }: DiagnoseTexts): void {
  const read = parseScenario(createScenarioFromLogsAt(incident, atUs, logsWindow.playTitle(time)));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  openTool('result', { scenario: read.value, source: { kind: 'custom' } });
  const left = Math.max(0, getClusterMembersAt(incident.report, atUs).length - MAX_SCENARIO_SERVERS);
  appStore.getState().setNotice({ kind: 'info', text: logsWindow.playNote(showsLogEnds(incident.lanes, atUs), left) });
}
