import { fillTemplate } from '#texts/template.ts';
import { isDisruptiveLoop } from '../model/conclusions/excerpts.ts';
import type { LostElectionStreak } from '../model/conclusions/lost-elections.ts';
import {
  type ElectionWinner,
  getMaxOutageUs,
  getMinOutageUs,
  isReportableOutage,
  type LeaderChangeFinding,
  type LeaderlessPeriod,
  type LogFinding,
  MIN_OUTAGE_US,
} from '../model/conclusions/report.ts';
import { isBriefSeal, isProcessExit, type ServerFault } from '../model/conclusions/server-faults.ts';
import type { LogLineLocation, ServerKey } from '../model/recording.ts';
import type { DiagnoseTexts } from '../texts/index.ts';

/** One finding of a cluster log report, formatted for display. */
export interface FormattedFinding {
  /** The formatted start time. Empty if the logs have no timestamps. */
  readonly time: string;
  readonly text: string;
  readonly evidence: readonly LogLineLocation[];
  /** True if no line states the finding, so that it is concluded from indirect evidence. */
  readonly isInferred?: boolean;
}

/** The localised texts, and the formatters for server names and times, that a report's sentences need. */
export interface ReportFormatContext {
  readonly texts: DiagnoseTexts;
  readonly name: (server: ServerKey) => string;
  readonly names: (servers: readonly ServerKey[]) => string;
  readonly clock: (us: number) => string;
}

export function describeLogFinding(finding: LogFinding, context: ReportFormatContext): string {
  const { texts, name, names } = context;
  const { found, members } = texts.clusterLogs;
  switch (finding.type) {
    case 'started':
      return fillTemplate(found.started, { servers: names(finding.servers) });
    case 'firstLeader':
      return describeWinner(finding.after, context);
    case 'neverLed':
      return describeNeverLed(finding, texts);
    case 'candidacy':
      return describeCandidacy(finding, context);
    case 'leadershipLost':
      return fillTemplate(found.leadershipLost, { server: name(finding.server) });
    case 'silentPeer':
      return fillTemplate(finding.isRefused ? found.peerRefuses : found.peerSilent, {
        server: name(finding.server),
        peer: name(finding.peer),
      });
    case 'leaderChange':
      return describeLeaderChange(finding, context);
    case 'complaint':
      return fillTemplate(texts.clusterLogs.complaints[finding.what], { servers: names(finding.servers) });
    case 'electionsLost':
      return describeLostElections(finding.lost, context);
    case 'memberChanged':
      return fillTemplate(members[finding.change], { peer: name(finding.peer) });
    case 'snapshotSent':
      return fillTemplate(found.snapshotSent, { server: name(finding.server), peer: name(finding.peer) });
    case 'slow':
      return describeSlowness(finding, context);
    case 'clockAhead': {
      const by = formatReportDuration(Math.abs(finding.byUs));
      return fillTemplate(finding.byUs > 0 ? found.clockAhead : found.clockBehind, {
        server: name(finding.server),
        by,
      });
    }
    case 'clocksDiffer':
    case 'clockMeasured': {
      const by = formatReportDuration(finding.byUs);
      return fillTemplate(found[finding.type], { server: name(finding.server), peer: name(finding.peer), by });
    }
    case 'counted':
      return describeCountedLines(finding, texts);
    case 'termWentBack':
      return fillTemplate(found.termWentBack, {
        server: name(finding.server),
        term: finding.term,
        lower: finding.lower,
      });
    case 'startedAgain':
    case 'initialized':
    case 'outsider':
      return fillTemplate(found[finding.type], { server: name(finding.server) });
    default:
      return describeFault(finding, context);
  }
}

type FindingOfType<Type extends LogFinding['type']> = Extract<LogFinding, { readonly type: Type }>;

function describeNeverLed({ hasElections, terms }: FindingOfType<'neverLed'>, texts: DiagnoseTexts): string {
  const { found } = texts.clusterLogs;
  if (!hasElections) return found.noneKnown;
  const [term = 0, last = 0] = terms ?? [];
  return last > term
    ? found.neverLed + texts.betweenSentences + fillTemplate(found.termRose, { term, last })
    : found.neverLed;
}

function describeCandidacy(
  { server: key, count, terms, isPre, votes, grantedBy, refusedBy, why }: FindingOfType<'candidacy'>,
  { texts, name, names }: ReportFormatContext,
): string {
  const { candidacy, refusals } = texts.clusterLogs;
  const server = name(key);
  const [term = 0, last = 0] = terms ?? [];

  let head: (typeof candidacy)['one' | 'many' | 'pre' | 'some'] = candidacy.many;
  if (isPre) head = candidacy.pre;
  else if (terms === null) head = candidacy.some;
  else if (term === last) head = candidacy.one;

  const sentences = [fillTemplate(head, { server, count, term, last })];
  if (votes !== null)
    sentences.push(fillTemplate(isPre ? candidacy.preVotes : candidacy.votes, { server, count: votes }));
  if (grantedBy.length > 0) sentences.push(fillTemplate(candidacy.granted, { voters: names(grantedBy) }));
  if (refusedBy.length > 0)
    sentences.push(fillTemplate(refusals[why ?? 'unknown'], { server, voters: names(refusedBy) }));
  if (isDisruptiveLoop({ why, terms, isPre })) sentences.push(fillTemplate(candidacy.loop, { server }));
  return sentences.join(texts.betweenSentences);
}

function describeCountedLines(
  { times, elections, won, starts, longestUs }: FindingOfType<'counted'>,
  texts: DiagnoseTexts,
): string {
  const { counted } = texts.clusterLogs;
  const duration = formatReportDuration(times.reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0));
  return [
    fillTemplate(counted.times, { duration }),
    won > 0 ? fillTemplate(counted.elections, { elections, won }) : fillTemplate(counted.noneWon, { elections }),
    ...(starts > 0 ? [fillTemplate(counted.starts, { starts })] : []),
    ...(longestUs > 0 ? [fillTemplate(counted.longest, { duration: formatReportDuration(longestUs) })] : []),
  ].join(texts.betweenSentences);
}

type FaultFinding = Extract<LogFinding, { readonly servers: unknown; readonly peers: unknown }>;

function describeFault(finding: FaultFinding, { texts, name, names, clock }: ReportFormatContext): string {
  const { found } = texts.clusterLogs;
  const servers = names(finding.servers);
  const { type, fromUs, toUs } = finding;
  const to = toUs === null ? '' : clock(toUs);

  if (type === 'frozen')
    return fillTemplate(found.frozen, { servers, duration: formatReportDuration((toUs ?? fromUs) - fromUs), to });
  if (type === 'sealed')
    return fillTemplate(toUs === null ? found.sealed : found.sealedUntil, {
      servers,
      count: finding.servers.length,
      to,
    });
  if (type === 'cutOff') return describePartition(finding, to, { texts, name, names, clock });

  const [missing] = finding.peers;
  const head =
    type === 'neverSeen' && missing !== undefined
      ? fillTemplate(found.neverReached, { servers, missing: name(missing), count: finding.servers.length })
      : fillTemplate(describeExitReason(finding, texts) === null ? found[type] : found.endedFor, {
          servers,
          count: finding.servers.length,
          reason: describeExitReason(finding, texts) ?? '',
        });

  const back =
    toUs === null || finding.isEndUnknown === true ? [] : [fillTemplate(found.startedAgainAt, { servers, to })];
  const refused = type === 'neverSeen' && finding.why === 'closed' ? [found.refused] : [];
  return [head, ...refused, ...describeFailedStarts(finding, servers, texts), ...back].join(texts.betweenSentences);
}

function describePartition(finding: FaultFinding, to: string, { texts, names }: ReportFormatContext): string {
  const { found } = texts.clusterLogs;
  const [lost, lasting, over] =
    finding.peers.length === 0
      ? [found.lostAll, found.cutOffFromAllToTheEnd, found.cutOffFromAll]
      : [found.lostContact, found.cutOffToTheEnd, found.cutOff];
  let head: typeof lost | typeof lasting | typeof over | typeof found.unheard = finding.toUs === null ? lasting : over;
  if (finding.isEndUnknown === true) head = lost;
  if (finding.isHearsay === true && finding.peers.length > 0) head = found.unheard;
  return [
    fillTemplate(head, { servers: names(finding.servers), peers: names(finding.peers), to }),
    ...(finding.isOneWay === true ? [found.oneWay] : []),
    ...(finding.isForCertificate === true ? [found.certificate] : []),
  ].join(texts.betweenSentences);
}

/** Describes why a process exited, or returns null if no line gives a reason. */
function describeExitReason(
  { why, exitCode }: { why?: ServerFault['why'] | null; exitCode?: number },
  texts: DiagnoseTexts,
): string | null {
  const { reasons } = texts.clusterLogs;
  if (why === 'diskFull' || why === 'closed') return null;
  return why ? reasons[why] : exitCode === undefined ? null : fillTemplate(reasons.exit, { code: exitCode });
}

function describeFailedStarts(
  { failedStarts }: Pick<ServerFault, 'failedStarts'>,
  servers: string,
  texts: DiagnoseTexts,
): string[] {
  if (failedStarts === undefined) return [];
  const { found, reasons } = texts.clusterLogs;
  return [
    fillTemplate(found.failedStarts, {
      servers,
      count: failedStarts.count,
      reason: describeExitReason(failedStarts, texts) ?? reasons.error,
    }),
  ];
}

type OutageSpan = Pick<LeaderlessPeriod, 'finding' | 'toUs'>;

/** A minimum and maximum duration that differ by less than this are shown as one value. */
const NEGLIGIBLE_RANGE_US = 100_000;

/** Formats how long there was no leader in total, for example `3.3 s`, `11 to 13 s` or `at least 2.5 s`. */
export function formatOutageBounds(outages: readonly OutageSpan[], texts: DiagnoseTexts): string {
  const minUs = outages.reduce((sum, { finding, toUs }) => sum + getMinOutageUs(finding, toUs), 0);
  const maxUs = outages.reduce((sum, { finding }) => sum + getMaxOutageUs(finding), 0);
  const isUnknown = maxUs === Infinity && minUs < MIN_OUTAGE_US;
  return isUnknown ? texts.clusterLogs.lengths.unknown : formatDurationRange(minUs, maxUs, texts);
}

/** Formats the same bounds, with the election timeout that they assume. */
export function formatOutageDuration(outages: readonly OutageSpan[], texts: DiagnoseTexts): string {
  const { lengths } = texts.clusterLogs;
  const length = formatOutageBounds(outages, texts);
  const assumed = outages.find(({ finding }) => finding.assumedTimeoutUs)?.finding.assumedTimeoutUs;
  if (assumed === undefined || length === lengths.unknown) return length;
  return fillTemplate(lengths.assuming, { length, timeout: formatDurationRange(...assumed, texts) });
}

function formatDurationRange(minUs: number, maxUs: number, { clusterLogs: { lengths } }: DiagnoseTexts): string {
  const least = formatReportDuration(minUs);
  if (maxUs === Infinity) return fillTemplate(lengths.atLeast, { least });
  const most = formatReportDuration(maxUs);
  if (maxUs - minUs < NEGLIGIBLE_RANGE_US || most === least) return least;
  if (minUs < MIN_OUTAGE_US) return fillTemplate(lengths.atMost, { most });
  return fillTemplate(lengths.between, { least: /^\S+ s$/.test(most) ? least.replace(/ s$/, '') : least, most });
}

function describeLeaderChange(change: LeaderChangeFinding, context: ReportFormatContext): string {
  const { texts, clock } = context;
  const { found } = texts.clusterLogs;
  const { toUs, latestUs } = change;
  const head =
    toUs === null
      ? found.noLeaderToTheEnd
      : fillTemplate(toUs === latestUs ? found.noLeader : found.noLeaderFor, {
          duration: formatOutageDuration([{ finding: change, toUs }], texts),
          to: clock(toUs),
        });
  const gap = toUs === null || isReportableOutage(change, toUs) ? [head] : [];
  return [
    ...gap,
    describeOutageCause(change, context),
    ...describeOutageRecovery(gap.length > 0 ? change : { ...change, lacksMajority: false }, context),
  ].join(texts.betweenSentences);
}

/** Describes who became the next leader, and what delayed the election. */
export function describeOutageRecovery(change: LeaderChangeFinding, context: ReportFormatContext): string[] {
  const { after, elections } = change;
  const obstacles = describeElectionObstacles(change, context);
  const tried = elections === null || obstacles.length > 0 ? [] : [describeLostElections(elections, context)];
  const lost = tried.map((text) =>
    after === null ? text : fillTemplate(context.texts.clusterLogs.found.before, { text }),
  );
  return [...obstacles, ...(after === null ? [] : [describeWinner(after, context)]), ...lost];
}

/** Describes what else prevented an election, and how the processes named in the cause exited. */
export function describeElectionObstacles(change: LeaderChangeFinding, context: ReportFormatContext): string[] {
  return [
    ...describeOtherAbsentServers(change, context),
    ...describeAbsenceReasons(change, context),
    ...describeSealedServers(change, context),
  ];
}

/** Names the servers that were missing from the majority, unless the outage's cause has named them already. */
function describeOtherAbsentServers(
  { absent, lacksMajority, before, cause }: LeaderChangeFinding,
  { texts, names }: ReportFormatContext,
): string[] {
  if (!lacksMajority || cause.kind === 'shutdown' || cause.kind === 'majorityGone') return [];

  const named = [before];
  if ('peers' in cause) named.push(...cause.peers);
  const others = absent.filter(({ server }) => !named.includes(server));
  if (others.length === 0) return [];

  const { found } = texts.clusterLogs;
  const template = others.every(isProcessExit) ? found.othersDown : found.othersAway;
  return [fillTemplate(template, { servers: names(others.map(({ server }) => server)) })];
}

const MAX_DESCRIBED_ABSENCES = 9;

function describeAbsenceReasons(
  { absent, lacksMajority, before, cause }: LeaderChangeFinding,
  { texts, name }: ReportFormatContext,
): string[] {
  const { found } = texts.clusterLogs;
  const relevant = absent.filter(({ server }) => lacksMajority || cause.kind === 'cutOff' || server === before);

  const sentences: string[] = [];
  for (const fault of relevant.slice(0, MAX_DESCRIBED_ABSENCES)) {
    const servers = name(fault.server);
    if (fault.server !== before) {
      const reason = describeExitReason(fault, texts);
      if (reason !== null) sentences.push(fillTemplate(found.endedFor, { servers, count: 1, reason }));
      else if (fault.kind === 'frozen') sentences.push(fillTemplate(found.paused, { servers }));
    }
    sentences.push(...describeFailedStarts(fault, servers, texts));
  }
  return [...new Set(sentences)];
}

function describeSealedServers(
  { absent, lacksMajority, toUs }: LeaderChangeFinding,
  { texts, names }: ReportFormatContext,
): string[] {
  if (!lacksMajority) return [];

  const isOver = toUs !== null;
  const seals = absent.filter(
    (fault) => fault.kind === 'sealed' && (isOver || fault.toUs === null) && !isBriefSeal(fault),
  );
  const sealed = [...new Set(seals.map(({ server }) => server))];
  if (sealed.length === 0) return [];

  const { found } = texts.clusterLogs;
  return [fillTemplate(isOver ? found.wereSealed : found.sealed, { servers: names(sealed), count: sealed.length })];
}

const SLOW_LEADER_TEXT_KEYS = {
  disk: 'slowDisk',
  diskFull: 'fullDisk',
  diskFailed: 'failedDisk',
  process: 'slowProcess',
  heartbeat: 'slowHeartbeat',
} as const;

function getSlowLeaderTextKey({ what, isSilent }: Extract<LeaderChangeFinding['cause'], { readonly kind: 'slow' }>) {
  return isSilent ? 'pausedOrHung' : SLOW_LEADER_TEXT_KEYS[what];
}

export function describeOutageCause(
  { cause, before, absent }: LeaderChangeFinding,
  { texts, name, names }: ReportFormatContext,
): string {
  const { causes } = texts.clusterLogs;
  if (before === null) return causes.nobodyKnown;

  const leader = name(before);
  switch (cause.kind) {
    case 'handOver':
      if (cause.isOrdered === null) return fillTemplate(causes.handedOver, { leader });
      return fillTemplate(cause.isOrdered ? causes.ordered : causes.stopping, { leader });
    case 'cutOff':
      if (cause.peers.length === 0) return fillTemplate(causes.quorumLost, { leader });
      return fillTemplate(cause.hasSteppedDown ? causes.cutOffAndLeft : causes.cutOff, {
        leader,
        peers: names(cause.peers),
      });
    case 'removed':
      return fillTemplate(cause.hasSteppedDown ? causes.removedAndLeft : causes.removed, { leader });
    case 'shutdown':
      return fillTemplate(causes.shutdown, { peers: names(cause.peers), count: cause.peers.length });
    case 'majorityGone': {
      const ended = { peers: names(cause.ended), count: cause.ended.length };
      if (cause.ended.length === cause.peers.length) return fillTemplate(causes.majorityEnded, { leader, ...ended });
      const gone = fillTemplate(causes.majorityGone, { leader, peers: names(cause.peers) });
      return cause.ended.length === 0 ? gone : gone + texts.betweenSentences + fillTemplate(causes.someEnded, ended);
    }
    case 'ended':
      if (cause.peers.length === 0) break;
      return fillTemplate(causes.endedTogether, { leader, peers: names(cause.peers) });
    case 'slow':
      return fillTemplate(causes[getSlowLeaderTextKey(cause)], { leader });
    case 'returned':
    case 'timeouts':
    case 'unheard':
    case 'challenged':
      return fillTemplate(causes[cause.kind], { leader, peer: name(cause.peer) });
    default:
  }

  const reason = describeExitReason(
    absent.find(({ server, kind }) => server === before && kind === cause.kind) ?? {},
    texts,
  );
  return reason === null
    ? fillTemplate(causes[cause.kind], { leader })
    : fillTemplate(causes.endedFor, { leader, reason });
}

function describeWinner(
  { leader: key, isElected, term, votes, voters }: ElectionWinner,
  { texts, name }: ReportFormatContext,
): string {
  const { found } = texts.clusterLogs;
  const leader = name(key);
  if (!isElected)
    return term === null ? fillTemplate(found.led, { leader }) : fillTemplate(found.ledTerm, { leader, term });
  if (term === null) return fillTemplate(found.elected, { leader });
  if (votes === null || voters === null) return fillTemplate(found.electedInTerm, { leader, term });
  return fillTemplate(found.electedWithVotes, { leader, term, votes, voters });
}

function describeLostElections(
  { server: key, count, terms, isPre, why }: LostElectionStreak,
  { texts, name }: ReportFormatContext,
): string {
  const { elections, losses } = texts.clusterLogs;
  const server = name(key);
  const term = terms[0];
  const last = terms.at(-1);
  const isNumbered = term !== undefined && last !== undefined && terms.length === count;

  let head: string;
  if (isPre) head = fillTemplate(elections.pre, { server, count });
  else if (!isNumbered) head = fillTemplate(elections.some, { server, count });
  else if (count === 1) head = fillTemplate(elections.one, { server, term });
  else if (count === 2) head = fillTemplate(elections.two, { server, term, last });
  else head = fillTemplate(elections.many, { server, count, term, last });

  return why === null ? head : head + texts.betweenSentences + fillTemplate(losses[why], { server });
}

function describeSlowness(
  { what, server, count, worstUs, isSilent }: FindingOfType<'slow'>,
  { texts, name }: ReportFormatContext,
): string {
  const { slow } = texts.clusterLogs;
  if (isSilent) return fillTemplate(slow.silent, { server: name(server), worst: formatReportDuration(worstUs ?? 0) });
  const head = fillTemplate(slow[what], { server: name(server), count });
  if (worstUs === null) return head;
  const worst = what === 'heartbeat' ? slow.latest : slow.worst;
  return head + texts.betweenSentences + fillTemplate(worst, { worst: formatReportDuration(worstUs) });
}

/** Formats a duration as `17 ms`, `1.4 s`, `2 min 5 s` or `5 h 30 min`. */
export function formatReportDuration(us: number): string {
  const ms = Math.round(us / 1000);
  if (ms < 1000) return `${ms} ms`;
  const tenths = Math.round(ms / 100);
  if (tenths < 600) return `${tenths / 10} s`;
  const seconds = Math.round(ms / 1000);
  const [big, small] = seconds < 3600 ? ['min', 's'] : ['h', 'min'];
  const units = seconds < 3600 ? seconds : Math.round(seconds / 60);
  const rest = units % 60;
  return rest === 0 ? `${units / 60} ${big}` : `${Math.floor(units / 60)} ${big} ${rest} ${small}`;
}
