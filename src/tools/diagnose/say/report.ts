import { formatListWithAnd } from '../../../texts/say/event-context.ts';
import { fillTemplate } from '../../../texts/text.ts';
import type { TextTemplates } from '../../../texts/texts.ts';
import { isOrdered, type LogFinding, type LogReport, outages, worstOutages } from '../model/conclusions/report.ts';
import type { LinePlace, ServerKey, SourceFile } from '../model/recording.ts';
import {
  causeText,
  durationText,
  type FindingText,
  findingText,
  lengthText,
  obstacleText,
  type Speaker,
  sequelText,
} from './findings.ts';
import { safetySummary, violationTexts } from './violations.ts';

/** A report in words: what stands above it, and one text for each finding. */
export interface ReportText {
  readonly title: string;
  /** When there was no leader, and why. */
  readonly summary: string;
  /** What the logs are, and how far their times can be trusted. */
  readonly about: string;
  /** What Raft does not allow. */
  readonly violations: readonly FindingText[];
  readonly findings: readonly FindingText[];
}

const DAY_US = 86_400_000_000;
const YEAR_US = 365 * DAY_US;

/** A report in the words of a language: with all of its findings, or with those that are wanted. */
export function reportText(
  report: LogReport,
  texts: TextTemplates,
  wanted: readonly LogFinding[] = report.findings,
): ReportText {
  const speaker = speakerOf(report, texts);
  const findings = wanted.map((finding) => ({
    time: speaker.clock(finding.fromUs),
    text: findingText(finding, speaker),
    evidence: finding.evidence,
  }));
  const violations = violationTexts(report.safety, speaker);
  const { title } = texts.clusterLogs.summary;
  return { title, summary: summaryText(report, speaker), about: aboutText(report, speaker), violations, findings };
}

export function speakerOf({ servers, fromUs, toUs }: LogReport, texts: TextTemplates): Speaker {
  const labels = new Map(servers.map(({ key, label }) => [key, label]));
  const name = (server: ServerKey): string => labels.get(server) ?? server;
  const isLong = dayOf(fromUs ?? 0) !== dayOf(toUs ?? 0);
  return {
    texts,
    name,
    names: (some) =>
      formatListWithAnd(
        servers.flatMap(({ key, label }) => (some.includes(key) ? [label] : [])),
        texts,
      ),
    clock: (us) => (toUs === 0 ? '' : isLong ? `${dateText(us)} ${clockText(us)}` : clockText(us)),
  };
}

export function summaryText(report: LogReport, speaker: Speaker): string {
  const { texts } = speaker;
  const { summary } = texts.clusterLogs;
  const safety = safetySummary(report, texts);
  if (report.fromUs === null) return safety.length === 0 ? summary.nothing : safety.join(texts.betweenSentences);
  const never = neverLedText(report, speaker);
  const last = lastText(report, speaker);
  const alarms = alarmsOf(report).map((finding) => findingText(finding, speaker));
  const leaderless = leaderlessText(report, speaker);
  const rest = outages(report).length > 0 ? [...leaderless, ...alarms] : [...alarms, ...leaderless];
  const told = never.length > 0 ? [...new Set([...never.slice(0, 1), ...alarms, ...never])] : [...rest, last];
  return [...told, ...safety].join(texts.betweenSentences);
}

export function aboutText(report: LogReport, { texts, names }: Speaker): string {
  const { summary } = texts.clusterLogs;
  const { fromUs, toUs, servers, files, areClocksKnown } = report;
  if (fromUs === null || toUs === null) return safetySummary(report, texts).length === 0 ? '' : summary.noTimes;
  if (toUs === 0) return summary.timeless;
  const logs = names(servers.flatMap(({ key, hasLog }) => (hasLog ? [key] : [])));
  // Times that count from the start of a program, or from midnight, have no date.
  const isDated = fromUs >= YEAR_US;
  const [from = '', to = ''] = [fromUs, toUs].map((us) =>
    isDated ? `${dateText(us)} ${clockText(us)}` : clockText(us),
  );
  const hasZones = files.every(({ telling, hasZone }) => telling === 0 || hasZone);
  const sentences = [
    fillTemplate(summary.span, { servers: logs, from, to }),
    isDated ? (hasZones ? summary.utc : summary.asWritten) : summary.undated,
    ...(areClocksKnown ? [] : [summary.unknownClocks]),
    ...files.flatMap((file) => (file.isMixed ? [fillTemplate(summary.mixed, { file: file.name })] : [])),
  ];
  return sentences.join(texts.betweenSentences);
}

/** What lines say outright to be wrong, besides what the times without a leader tell. It belongs to the answer. */
export function alarmsOf(report: LogReport): LogFinding[] {
  const [main] = worstOutages(report);
  const isOpen = main === undefined || ['unknown', 'unheard', 'challenged'].includes(main.finding.cause.kind);
  const isAlarm = (finding: LogFinding): boolean => {
    if (finding.type === 'leaderChange')
      return main === undefined && !isOrdered({ finding }) && finding.cause.kind !== 'handOver';
    if (['neverSeen', 'cutOff'].includes(finding.type)) return main === undefined && finding.toUs === null;
    if (finding.type === 'slow')
      return isOpen && finding.what !== 'apply' && (finding.worstUs ?? Infinity) > report.timeoutUs / 2;
    if (['failed', 'diskFull', 'clockMeasured'].includes(finding.type)) return main === undefined;
    // A server that is removed goes on for a moment.
    if (finding.type === 'complaint')
      return finding.what !== 'removedPeer' || (finding.toUs ?? 0) - finding.fromUs > 5 * report.timeoutUs;
    return finding.type === 'counted' || (finding.type === 'outsider' && report.reigns.length === 0);
  };
  const rankOf = ({ type }: LogFinding): number => (type === 'complaint' ? 0 : type === 'counted' ? -1 : 1);
  return report.findings
    .filter(isAlarm)
    .sort((a, b) => rankOf(a) - rankOf(b))
    .slice(0, 3);
}

/** If nobody ever led: that, and who is missing. */
function neverLedText({ findings }: LogReport, speaker: Speaker): string[] {
  const never = findings.find(({ type }) => type === 'neverLed');
  if (never === undefined) return [];
  const missing = findings.filter((finding) => 'servers' in finding && 'peers' in finding && finding.toUs === null);
  return [never, ...missing].map((finding) => findingText(finding, speaker));
}

/** How often there was no leader, and why there was none in the time that matters most. */
function leaderlessText(report: LogReport, speaker: Speaker): string[] {
  const { summary } = speaker.texts.clusterLogs;
  const { findings, showsEveryGap, shutdownFromUs } = report;
  const times = outages(report);
  const [main] = worstOutages(report);
  if (main === undefined) {
    const isKnown = findings.some(({ type }) => type === 'leaderChange' || type === 'firstLeader');
    if (!isKnown) return [];
    return [showsEveryGap ? (shutdownFromUs === null ? summary.alwaysLed : summary.noOutage) : summary.perhapsLed];
  }
  const { finding, fromUs, toUs } = main;
  const time = { from: speaker.clock(fromUs), duration: lengthText(finding, toUs, speaker.texts) };
  const cause = causeText(finding, speaker);
  const whole = [cause, ...(finding.latestUs === null ? sequelText : obstacleText)(finding, speaker)];
  if (times.length === 1)
    return [fillTemplate(summary.leaderlessOnce, time), ...whole, ...(showsEveryGap ? [] : [summary.more])];
  const total = times.reduce((sum, one) => sum + one.toUs - one.fromUs, 0);
  const again = times.filter(({ finding: other }) => causeText(other, speaker) === cause).length;
  const which = finding.toUs === null ? summary.lasting : isOrdered(main) ? summary.longest : summary.longestFailure;
  return [
    fillTemplate(showsEveryGap ? summary.leaderless : summary.leaderlessAtLeast, {
      count: times.length,
      total: durationText(total),
    }),
    fillTemplate(which, time),
    ...whole,
    ...(again > 1 ? [fillTemplate(summary.sameCause, { count: again })] : []),
  ];
}

function lastText({ lastLeader: last, shutdownFromUs, troubles }: LogReport, { texts, name, names }: Speaker): string {
  const { summary } = texts.clusterLogs;
  if (last === null) return summary.unknownLeader;
  if (last === 'nobody') {
    if (shutdownFromUs === null) return summary.nobodyLeads;
    const stops = troubles.filter(
      ({ kind, toUs, fromUs }) => kind === 'stopped' && toUs === null && fromUs >= shutdownFromUs,
    );
    return fillTemplate(summary.shutDown, { peers: names(stops.map(({ server }) => server)), count: stops.length });
  }
  const leader = name(last.leader);
  return last.term === null
    ? fillTemplate(summary.leads, { leader })
    : fillTemplate(summary.leadsInTerm, { leader, term: last.term });
}

function dayOf(us: number): number {
  return Math.floor(us / DAY_US);
}

function dateText(us: number): string {
  return new Date(us / 1000).toISOString().slice(0, 10);
}

/** `14:02:11.4` */
function clockText(us: number): string {
  return new Date(Math.round(us / 100_000) * 100).toISOString().slice(11, 21);
}

/** What a terminal would obey instead of showing it. Names come from the logs. */
const CONTROL = /\p{Cc}/gu;
const MARKDOWN = /[\\`*_[\]<>#|~&]/g;

/** A report for a terminal: each finding with its time, and below it the lines that it rests on. The answer comes last. */
export function plainReport(
  { title, summary, about, violations, findings }: ReportText,
  files: readonly SourceFile[],
): string {
  const all = [...findings, ...violations];
  const width = Math.max(0, ...all.map(({ time }) => time.length)) + 2;
  const paragraphs = all.map(({ time, text, evidence }) => {
    const places = placesOf(evidence, files).map(([file, lines]) => `${file}:${lines.join(',')}`);
    return `${time.padEnd(width)}${text}\n${' '.repeat(width)}${places.join('  ')}`;
  });
  const told = [title, about, ...paragraphs, summary].filter((text) => text !== '');
  return `${told.map((text) => text.replace(/[^\n]+/g, visible)).join('\n\n')}\n`;
}

/** The same for a ticket or a wiki, with a picture that lies beside it. */
export function markdownReport(
  { title, summary, about, violations, findings }: ReportText,
  files: readonly SourceFile[],
  picture?: string,
): string {
  const written = (text: string): string => visible(text).replace(MARKDOWN, '\\$&');
  const items = [...violations, ...findings].map(({ time, text, evidence }) => {
    const places = placesOf(evidence, files).map(
      ([file, lines]) => `\`${visible(file).replaceAll('`', "'")}:${lines.join(',')}\``,
    );
    return `- ${time === '' ? '' : `**${time}** `}${written(text)} (${places.join(', ')})`;
  });
  const shown = picture === undefined ? '' : `![${title}](${picture})\n\n`;
  return `# ${title}\n\n${written(summary)}\n\n${written(about)}\n\n${shown}${items.join('\n')}\n`;
}

function visible(text: string): string {
  return text.replace(CONTROL, '\uFFFD');
}

/** The lines by file, each once. */
function placesOf(evidence: readonly LinePlace[], files: readonly SourceFile[]): [file: string, lines: number[]][] {
  const byFile = new Map<number, Set<number>>();
  for (const { file, line } of evidence) byFile.set(file, (byFile.get(file) ?? new Set()).add(line));
  return [...byFile].map(([file, lines]) => [files[file]?.name ?? '', [...lines].sort((a, b) => a - b)]);
}
