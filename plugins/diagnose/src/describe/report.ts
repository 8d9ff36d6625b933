import { escapeControls, joinLines } from '#base/escape-controls.ts';
import { escapeMarkdown } from '#base/markdown.ts';
import { formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { fillTemplate } from '#texts/template.ts';
import {
  type ClusterLogReport,
  isInferredFinding,
  isPlannedOutage,
  type LeaderChangeFinding,
  type LogFinding,
  listOutages,
  listOutagesBySeverity,
} from '../model/conclusions/report.ts';
import { timestampLacksYear } from '../model/read/time.ts';
import type { LogFileInfo, LogLineLocation, ServerKey } from '../model/recording.ts';
import type { DiagnoseTexts } from '../texts/index.ts';
import {
  describeElectionObstacles,
  describeLogFinding,
  describeOutageCause,
  describeOutageRecovery,
  type FormattedFinding,
  formatOutageDuration,
  type ReportFormatContext,
} from './findings.ts';
import { describeLoggedViolations, summarizeLogSafety } from './violations.ts';

/** A log report as localised text: its header, and one text for each finding. */
export interface LocalizedLogReport {
  readonly title: string;
  /** Summarises when and why there was no leader. */
  readonly summary: string;
  /** Describes which logs were read and how reliable their timestamps are. */
  readonly about: string;
  /** The violations of Raft's invariants. */
  readonly violations: readonly FormattedFinding[];
  readonly findings: readonly FormattedFinding[];
  /** The words that precede the log lines of an inferred finding. */
  readonly inferredFrom: string;
}

const DAY_US = 86_400_000_000;
const YEAR_US = 365 * DAY_US;

/** Converts a report to localised text, with all its findings or only the `wanted` ones. */
export function localizeLogReport(
  report: ClusterLogReport,
  texts: DiagnoseTexts,
  wanted: readonly LogFinding[] = report.findings,
): LocalizedLogReport {
  const context = createReportFormatContext(report, texts);
  const findings = wanted.map((finding) => ({
    time: context.clock(finding.fromUs),
    text: describeLogFinding(finding, context),
    evidence: finding.evidence,
    isInferred: isInferredFinding(finding),
  }));
  const violations = describeLoggedViolations(report.safety, context);

  const { title, inferredFrom } = texts.clusterLogs.summary;
  return {
    title,
    summary: formatReportSummary(report, context),
    about: [
      describeLogCoverage(report, context),
      ...listCoverageWarnings(report, context),
      ...listReadWarnings(report.files, texts),
    ]
      .join(texts.betweenSentences)
      .trim(),
    violations,
    findings,
    inferredFrom,
  };
}

/** Names the files that were left out or read in part, or that say nothing about Raft. Every form of the report shows these. */
export function listReadWarnings(files: readonly LogFileInfo[], { clusterLogs: { summary } }: DiagnoseTexts): string[] {
  return files.flatMap(({ name: file, lines, telling, isCutShort, isPacked, isMixed }) => {
    if (isMixed) return fillTemplate(summary.mixed, { file });
    if (isPacked) return fillTemplate(summary.packed, { file });
    if (isCutShort) return fillTemplate(summary.cutShort, { file, lines });
    return telling === 0 ? fillTemplate(summary.unknownFile, { file, lines }) : [];
  });
}

/** Says which servers belong to other clusters, and which logs end too early. */
export function listCoverageWarnings(report: ClusterLogReport, context: ReportFormatContext): string[] {
  const { texts, name, clock } = context;
  const { summary } = texts.clusterLogs;
  const warnings = report.shortLogs.map(({ server, toUs }) =>
    fillTemplate(summary.shortLog, { server: name(server), time: clock(toUs) }),
  );
  if (report.otherClusters.length === 0) return warnings;

  const listLabels = (servers: ClusterLogReport['servers']): string =>
    formatListWithAnd(
      servers.map(({ label }) => label),
      texts,
    );
  const clusters = fillTemplate(summary.severalClusters, {
    count: report.otherClusters.length + 1,
    servers: listLabels(report.servers),
    others: listLabels(report.otherClusters.flat()),
  });
  return [clusters, ...warnings];
}

export function createReportFormatContext(
  { servers, otherClusters, fromUs, toUs }: ClusterLogReport,
  texts: DiagnoseTexts,
): ReportFormatContext {
  const labels = new Map([...servers, ...otherClusters.flat()].map(({ key, label }) => [key, label]));
  const name = (server: ServerKey): string => labels.get(server) ?? server;
  const isLong = getDayNumber(fromUs ?? 0) !== getDayNumber(toUs ?? 0);
  return {
    texts,
    name,
    names: (some) =>
      formatListWithAnd(
        servers.flatMap(({ key, label }) => (some.includes(key) ? [label] : [])),
        texts,
      ),
    clock: (us) => (toUs === 0 ? '' : isLong ? `${formatDate(us)} ${formatTimeOfDay(us)}` : formatTimeOfDay(us)),
  };
}

export function formatReportSummary(report: ClusterLogReport, context: ReportFormatContext): string {
  const { texts } = context;
  const { summary } = texts.clusterLogs;
  const safety = summarizeLogSafety(report, texts);
  if (report.fromUs === null) return safety.length === 0 ? summary.nothing : safety.join(texts.betweenSentences);
  const never = describeNeverLed(report, context);
  const last = describeFinalState(report, context);
  const alarms = selectUrgentFindings(report).map((finding) => describeLogFinding(finding, context));
  const leaderless = describeOutages(report, context);
  const rest = listOutages(report).length > 0 ? [...leaderless, ...alarms] : [...alarms, ...leaderless];
  const parts = never.length > 0 ? [...new Set([...never.slice(0, 1), ...alarms, ...never])] : [...rest, last];
  return [...parts, ...safety].join(texts.betweenSentences);
}

export function describeLogCoverage(report: ClusterLogReport, { texts, names }: ReportFormatContext): string {
  const { summary } = texts.clusterLogs;
  const { firstLineUs: fromUs, toUs, servers, files, areClocksKnown } = report;
  if (fromUs === null || toUs === null) return summarizeLogSafety(report, texts).length === 0 ? '' : summary.noTimes;
  if (toUs === 0) return summary.timeless;

  const logs = names(servers.filter(({ hasLog }) => hasLog).map(({ key }) => key));
  // Times that count from a program's start or from midnight have no date.
  const isDated = fromUs >= YEAR_US;
  const [from = '', to = ''] = [fromUs, toUs].map((us) =>
    isDated ? `${formatDate(us)} ${formatTimeOfDay(us)}` : formatTimeOfDay(us),
  );

  const hasZones = files.every(({ telling, hasZone }) => telling === 0 || hasZone);
  const sentences = [fillTemplate(summary.span, { servers: logs, from, to })];
  if (isDated) sentences.push(hasZones ? summary.utc : summary.asWritten);
  else sentences.push(summary.undated);
  if (!areClocksKnown) sentences.push(summary.unknownClocks);
  return sentences.join(texts.betweenSentences);
}

/** Returns up to three findings that belong in the summary in addition to the outages, such as explicit errors. */
export function selectUrgentFindings(report: ClusterLogReport): LogFinding[] {
  const [main] = listOutagesBySeverity(report);
  const isOpen =
    main === undefined || ['unknown', 'unheard', 'challenged', 'replaced'].includes(main.finding.cause.kind);

  const isRoutine = (finding: LeaderChangeFinding): boolean =>
    isPlannedOutage({ finding }) || finding.cause.kind === 'handOver';

  const isAlarm = (finding: LogFinding): boolean => {
    if (finding.type === 'leaderChange')
      return main === undefined && (finding.cause.kind === 'stopped' ? finding.after === null : !isRoutine(finding));
    if (['neverSeen', 'cutOff'].includes(finding.type)) return main === undefined && finding.toUs === null;
    // An outage that has not ended names the sealed servers itself.
    if (finding.type === 'sealed') return finding.toUs === null && main?.finding.toUs !== null;
    if (['candidacy', 'silentPeer', 'leadershipLost', 'termWentBack'].includes(finding.type)) return true;
    if (finding.type === 'slow')
      return isOpen && finding.what !== 'apply' && (finding.worstUs ?? Infinity) > report.timeoutUs / 2;
    if (['failed', 'diskFull', 'clockMeasured'].includes(finding.type)) return main === undefined;
    // A removed server keeps running for a moment, so brief errors about it are normal.
    if (finding.type === 'complaint')
      return finding.what !== 'removedPeer' || (finding.toUs ?? 0) - finding.fromUs > 5 * report.timeoutUs;
    return finding.type === 'counted' || (finding.type === 'outsider' && report.leaderPeriods.length === 0);
  };

  const ranks: Partial<Record<LogFinding['type'], number>> = { counted: -1, complaint: 0, candidacy: 2 };
  const getRank = ({ type }: LogFinding): number => ranks[type] ?? 1;

  return report.findings
    .filter(isAlarm)
    .sort((a, b) => getRank(a) - getRank(b))
    .slice(0, 3);
}

/** If no leader was ever elected, returns sentences that say so and name the unavailable servers. */
function describeNeverLed({ findings }: ClusterLogReport, context: ReportFormatContext): string[] {
  const never = findings.find(({ type }) => type === 'neverLed');
  if (never === undefined) return [];
  const missing = findings.filter((finding) => 'servers' in finding && 'peers' in finding && finding.toUs === null);
  return [never, ...missing].map((finding) => describeLogFinding(finding, context));
}

/** Describes how often there was no leader, and the cause of the most severe outage. */
function describeOutages(report: ClusterLogReport, context: ReportFormatContext): string[] {
  const { summary } = context.texts.clusterLogs;
  const { findings, showsEveryGap, shutdownFromUs } = report;
  const times = listOutages(report);
  const [main] = listOutagesBySeverity(report);
  if (main === undefined) {
    const isKnown = findings.some(({ type }) => type === 'leaderChange' || type === 'firstLeader');
    if (!isKnown) return [];
    if (!showsEveryGap) return [summary.perhapsLed];
    return [shutdownFromUs === null ? summary.alwaysLed : summary.noOutage];
  }

  const { finding } = main;
  const time = {
    from: formatOutageStart(finding, report, context),
    duration: formatOutageDuration([main], context.texts),
  };
  const cause = describeOutageCause(finding, context);
  const describeDetails = finding.latestUs === null ? describeOutageRecovery : describeElectionObstacles;
  const explanation = [cause, ...describeDetails(finding, context)];
  if (times.length === 1) {
    if (!showsEveryGap) explanation.push(summary.more);
    return [fillTemplate(summary.leaderlessOnce, time), ...explanation];
  }

  const again = times.filter(({ finding: other }) => describeOutageCause(other, context) === cause).length;
  if (again > 1) explanation.push(fillTemplate(summary.sameCause, { count: again }));

  const which = finding.toUs === null ? summary.lasting : summary.longest;
  return [
    fillTemplate(showsEveryGap ? summary.leaderless : summary.leaderlessAtLeast, {
      count: times.length,
      total: formatOutageDuration(times, context.texts),
    }),
    fillTemplate(which, time),
    ...explanation,
  ];
}

/** Formats when an outage began. If that may have been much earlier than the logs prove, the text says so. */
function formatOutageStart(
  { fromUs, earliestUs, isStartUnknown }: LeaderChangeFinding,
  { timeoutUs }: ClusterLogReport,
  { texts, clock }: ReportFormatContext,
): string {
  const isVague = isStartUnknown === true || fromUs - earliestUs > 2 * timeoutUs;
  return isVague ? fillTemplate(texts.clusterLogs.summary.orEarlier, { time: clock(fromUs) }) : clock(fromUs);
}

function describeFinalState(
  { lastLeader: last, lastFollowed, shutdownFromUs, serverFaults }: ClusterLogReport,
  { texts, name, names }: ReportFormatContext,
): string {
  const { summary } = texts.clusterLogs;
  if (last === null && lastFollowed !== null)
    return fillTemplate(summary.follows, { server: name(lastFollowed.server), leader: name(lastFollowed.leader) });
  if (last === null) return summary.unknownLeader;
  if (last === 'nobody') {
    if (shutdownFromUs === null) return summary.nobodyLeads;
    const stops = serverFaults.filter(
      ({ kind, toUs, fromUs }) => kind === 'stopped' && toUs === null && fromUs >= shutdownFromUs,
    );
    return fillTemplate(summary.shutDown, { peers: names(stops.map(({ server }) => server)), count: stops.length });
  }
  const leader = name(last.leader);
  return last.term === null
    ? fillTemplate(summary.leads, { leader })
    : fillTemplate(summary.leadsInTerm, { leader, term: last.term });
}

function getDayNumber(us: number): number {
  return Math.floor(us / DAY_US);
}

/** Formats a date as `2026-03-09`, or as syslog's `Mar 09` if the log has no year. */
function formatDate(us: number): string {
  const date = new Date(us / 1000);
  if (!timestampLacksYear(us)) return date.toISOString().slice(0, 10);
  return date.toLocaleDateString('en', { month: 'short', day: '2-digit', timeZone: 'UTC' });
}

/** Formats a time as `14:02:11.4`. */
function formatTimeOfDay(us: number): string {
  return new Date(Math.round(us / 100_000) * 100).toISOString().slice(11, 21);
}

/** Formats a report for a terminal: each finding with its time and source lines, and the summary last. */
export function formatReportAsPlainText(
  { title, summary, about, violations, findings, inferredFrom }: LocalizedLogReport,
  files: readonly LogFileInfo[],
): string {
  const all = [...findings, ...violations];
  const width = Math.max(0, ...all.map(({ time }) => time.length)) + 2;
  const paragraphs = all.map(({ time, text, evidence, isInferred }) => {
    const locations = groupLinesByFile(evidence, files).map(([file, lines]) => `${file}:${lines.join(',')}`);
    return [
      `${time.padEnd(width)}${text}`,
      `${' '.repeat(width)}${isInferred ? `${inferredFrom} ` : ''}${locations.join('  ')}`,
    ];
  });
  const parts = [[title], [about], ...paragraphs, [summary]].filter(([text]) => text !== '');
  return `${parts.map(joinLines).join('\n\n')}\n`;
}

/** Formats a report as Markdown for a ticket or wiki. `picture` is the path of an optional diagram. */
export function formatReportAsMarkdown(
  { title, summary, about, violations, findings, inferredFrom }: LocalizedLogReport,
  files: readonly LogFileInfo[],
  picture?: string,
): string {
  const toMarkdownText = (text: string): string => escapeMarkdown(escapeControls(text));
  const items = [...violations, ...findings].map(({ time, text, evidence, isInferred }) => {
    const locations = groupLinesByFile(evidence, files).map(
      ([file, lines]) => `\`${escapeControls(file).replaceAll('`', "'")}:${lines.join(',')}\``,
    );
    return `- ${time === '' ? '' : `**${time}** `}${toMarkdownText(text)} (${isInferred ? `${inferredFrom} ` : ''}${locations.join(', ')})`;
  });
  const shown = picture === undefined ? '' : `![${title}](${picture})\n\n`;
  return `# ${title}\n\n${toMarkdownText(summary)}\n\n${toMarkdownText(about)}\n\n${shown}${items.join('\n')}\n`;
}

/** Groups line numbers by file, sorted and without duplicates. */
function groupLinesByFile(
  evidence: readonly LogLineLocation[],
  files: readonly LogFileInfo[],
): [file: string, lines: number[]][] {
  const byFile = new Map<number, Set<number>>();
  for (const { file, line } of evidence) byFile.set(file, (byFile.get(file) ?? new Set()).add(line));
  return [...byFile].map(([file, lines]) => [files[file]?.name ?? '', [...lines].sort((a, b) => a - b)]);
}
