import { fill } from '../../../texts/text.ts';
import type { Texts } from '../../../texts/texts.ts';
import type { LostElections } from '../model/conclusions/lost-elections.ts';
import { BRIEF_US, isOutage, type LeaderChange, type LogFinding, type Winner } from '../model/conclusions/report.ts';
import { hasEnded, type Trouble } from '../model/conclusions/troubles.ts';
import type { LinePlace, ServerKey } from '../model/recording.ts';

/** One finding of the report about the logs of a cluster. */
export interface FindingText {
  /** When it began; empty if the logs have no times. */
  readonly time: string;
  readonly text: string;
  readonly evidence: readonly LinePlace[];
}

/** What the sentences of a report need: the texts, and the names and times that the report uses. */
export interface Speaker {
  readonly texts: Texts;
  readonly name: (server: ServerKey) => string;
  readonly names: (servers: readonly ServerKey[]) => string;
  readonly clock: (us: number) => string;
}

export function findingText(finding: LogFinding, speaker: Speaker): string {
  const { texts, name, names } = speaker;
  const { found, members } = texts.clusterLogs;
  switch (finding.type) {
    case 'started':
      return fill(found.started, { servers: names(finding.servers) });
    case 'firstLeader':
      return winnerText(finding.after, speaker);
    case 'neverLed':
      return finding.hasElections ? found.neverLed : found.noneKnown;
    case 'leaderChange':
      return changeText(finding, speaker);
    case 'complaint':
      return fill(texts.clusterLogs.complaints[finding.what], { servers: names(finding.servers) });
    case 'electionsLost':
      return electionsText(finding.lost, speaker);
    case 'memberChanged':
      return fill(members[finding.change], { peer: name(finding.peer) });
    case 'snapshotSent':
      return fill(found.snapshotSent, { server: name(finding.server), peer: name(finding.peer) });
    case 'slow':
      return slowText(finding, speaker);
    case 'clockAhead': {
      const by = durationText(Math.abs(finding.byUs));
      return fill(finding.byUs > 0 ? found.clockAhead : found.clockBehind, { server: name(finding.server), by });
    }
    case 'clocksDiffer':
    case 'clockMeasured': {
      const by = durationText(finding.byUs);
      return fill(found[finding.type], { server: name(finding.server), peer: name(finding.peer), by });
    }
    case 'counted':
      return countedText(finding, texts);
    case 'startedAgain':
    case 'outsider':
      return fill(found[finding.type], { server: name(finding.server) });
    default:
      return troubleText(finding, speaker);
  }
}

type Of<Type extends LogFinding['type']> = Extract<LogFinding, { readonly type: Type }>;

function countedText({ times, elections, won, starts, longestUs }: Of<'counted'>, texts: Texts): string {
  const { counted } = texts.clusterLogs;
  const duration = durationText(times.reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0));
  return [
    fill(counted.times, { duration }),
    won > 0 ? fill(counted.elections, { elections, won }) : fill(counted.noneWon, { elections }),
    ...(starts > 0 ? [fill(counted.starts, { starts })] : []),
    ...(longestUs > 0 ? [fill(counted.longest, { duration: durationText(longestUs) })] : []),
  ].join(texts.betweenSentences);
}

type TroubleFinding = Extract<LogFinding, { readonly servers: unknown; readonly peers: unknown }>;

function troubleText(finding: TroubleFinding, { texts, name, names, clock }: Speaker): string {
  const { found } = texts.clusterLogs;
  const servers = names(finding.servers);
  const { type, fromUs, toUs } = finding;
  const to = toUs === null ? '' : clock(toUs);
  if (type === 'frozen') return fill(found.frozen, { servers, duration: durationText((toUs ?? fromUs) - fromUs), to });
  if (type === 'cutOff') return cutText(finding, to, { texts, name, names, clock });
  const [missing] = finding.peers;
  const head =
    type === 'neverSeen' && missing !== undefined
      ? fill(found.neverReached, { servers, missing: name(missing), count: finding.servers.length })
      : fill(reasonOf(finding, texts) === null ? found[type] : found.endedFor, {
          servers,
          count: finding.servers.length,
          reason: reasonOf(finding, texts) ?? '',
        });
  const back = toUs === null || finding.isEndUnknown === true ? [] : [fill(found.startedAgainAt, { servers, to })];
  const refused = type === 'neverSeen' && finding.why === 'closed' ? [found.refused] : [];
  return [head, ...refused, ...failedStartsText(finding, servers, texts), ...back].join(texts.betweenSentences);
}

function cutText(finding: TroubleFinding, to: string, { texts, names }: Speaker): string {
  const { found } = texts.clusterLogs;
  const [lost, lasting, over] =
    finding.peers.length === 0
      ? [found.lostAll, found.cutOffFromAllToTheEnd, found.cutOffFromAll]
      : [found.lostContact, found.cutOffToTheEnd, found.cutOff];
  const head = finding.isEndUnknown === true ? lost : finding.toUs === null ? lasting : over;
  return [
    fill(head, { servers: names(finding.servers), peers: names(finding.peers), to }),
    ...(finding.isOneWay === true ? [found.oneWay] : []),
    ...(finding.isForCertificate === true ? [found.certificate] : []),
  ].join(texts.betweenSentences);
}

/** Why a process ended, where a line says it. */
function reasonOf({ why, exitCode }: { why?: Trouble['why'] | null; exitCode?: number }, texts: Texts): string | null {
  const { reasons } = texts.clusterLogs;
  if (why === 'diskFull' || why === 'closed') return null;
  return why ? reasons[why] : exitCode === undefined ? null : fill(reasons.exit, { code: exitCode });
}

function failedStartsText({ failedStarts }: Pick<Trouble, 'failedStarts'>, servers: string, texts: Texts): string[] {
  if (failedStarts === undefined) return [];
  const { found, reasons } = texts.clusterLogs;
  return [
    fill(found.failedStarts, {
      servers,
      count: failedStarts.count,
      reason: reasonOf(failedStarts, texts) ?? reasons.error,
    }),
  ];
}

/** Lengths that differ by less are told as one. */
const ABOUT_US = 500_000;

/** `3.3 s`, `11 to 13 s`, `at least 2.5 s` */
export function lengthText(change: LeaderChange, endUs: number, texts: Texts): string {
  const { fromUs, toUs, earliestUs, latestUs, before } = change;
  const { lengths } = texts.clusterLogs;
  const [leastUs, mostUs] = [(toUs ?? endUs) - fromUs, (latestUs ?? Infinity) - earliestUs];
  const least = durationText(leastUs);
  if (latestUs === null || (before === null && earliestUs === fromUs))
    return leastUs < BRIEF_US ? lengths.unknown : fill(lengths.atLeast, { least });
  const most = durationText(mostUs);
  if (mostUs - leastUs < ABOUT_US || most === least) return least;
  if (leastUs < BRIEF_US) return fill(lengths.atMost, { most });
  return fill(lengths.between, { least: /^\S+ s$/.test(most) ? least.replace(/ s$/, '') : least, most });
}

function changeText(change: LeaderChange, speaker: Speaker): string {
  const { texts, clock } = speaker;
  const { found } = texts.clusterLogs;
  const { toUs, latestUs } = change;
  const head =
    toUs === null
      ? found.noLeaderToTheEnd
      : fill(toUs === latestUs ? found.noLeader : found.noLeaderFor, {
          duration: lengthText(change, toUs, texts),
          to: clock(toUs),
        });
  const gap = toUs === null || isOutage(change, toUs) ? [head] : [];
  return [
    ...gap,
    causeText(change, speaker),
    ...sequelText(gap.length > 0 ? change : { ...change, lacksMajority: false }, speaker),
  ].join(texts.betweenSentences);
}

/** Who led next, and why that took so long. */
export function sequelText(change: LeaderChange, speaker: Speaker): string[] {
  const { after, elections } = change;
  const obstacles = obstacleText(change, speaker);
  const tried = elections === null || obstacles.length > 0 ? [] : [electionsText(elections, speaker)];
  const lost = tried.map((text) => (after === null ? text : fill(speaker.texts.clusterLogs.found.before, { text })));
  return [...obstacles, ...(after === null ? [] : [winnerText(after, speaker)]), ...lost];
}

/** What else kept the cluster from having a leader, and how the processes ended that the cause only names. */
export function obstacleText(
  { absent, lacksMajority, before, cause }: LeaderChange,
  { texts, name, names }: Speaker,
): string[] {
  const { found } = texts.clusterLogs;
  const named = [before, ...('peers' in cause ? cause.peers : [])];
  const others = absent.map(({ server }) => server).filter((server) => !named.includes(server));
  const isMore = lacksMajority && others.length > 0 && cause.kind !== 'shutdown' && cause.kind !== 'majorityGone';
  const details = absent
    .filter(({ server }) => lacksMajority || cause.kind === 'cutOff' || server === before)
    .slice(0, 9)
    .flatMap((trouble) => {
      const [servers, reason] = [name(trouble.server), trouble.server === before ? null : reasonOf(trouble, texts)];
      const paused = trouble.kind === 'frozen' && trouble.server !== before ? [fill(found.paused, { servers })] : [];
      return [
        ...(reason === null ? paused : [fill(found.endedFor, { servers, count: 1, reason })]),
        ...failedStartsText(trouble, servers, texts),
      ];
    });
  const areDown = absent.every((one) => !others.includes(one.server) || hasEnded(one));
  return [
    ...(isMore ? [fill(areDown ? found.othersDown : found.othersAway, { servers: names(others) })] : []),
    ...new Set(details),
  ];
}

const SLOW_LEADER = {
  disk: 'slowDisk',
  diskFull: 'fullDisk',
  diskFailed: 'failedDisk',
  process: 'slowProcess',
  heartbeat: 'slowHeartbeat',
} as const;

export function causeText({ cause, before, absent }: LeaderChange, { texts, name, names }: Speaker): string {
  const { causes } = texts.clusterLogs;
  if (cause.kind === 'challenged' && cause.peer !== null && (before ?? cause.peer) === cause.peer)
    return fill(causes.cameBack, { peer: name(cause.peer) });
  if (before === null) return causes.nobodyKnown;
  const leader = name(before);
  switch (cause.kind) {
    case 'handOver':
      if (cause.isOrdered === null) return fill(causes.handedOver, { leader });
      return fill(cause.isOrdered ? causes.ordered : causes.stopping, { leader });
    case 'cutOff':
      return fill(cause.peers.length === 0 ? causes.quorumLost : causes.cutOff, { leader, peers: names(cause.peers) });
    case 'shutdown':
      return fill(causes.shutdown, { peers: names(cause.peers), count: cause.peers.length });
    case 'majorityGone': {
      const ended = { peers: names(cause.ended), count: cause.ended.length };
      if (cause.ended.length === cause.peers.length) return fill(causes.majorityEnded, { leader, ...ended });
      const gone = fill(causes.majorityGone, { leader, peers: names(cause.peers) });
      return cause.ended.length === 0 ? gone : gone + texts.betweenSentences + fill(causes.someEnded, ended);
    }
    case 'ended':
      if (cause.peers.length === 0) break;
      return fill(causes.endedTogether, { leader, peers: names(cause.peers) });
    case 'slow':
      return fill(causes[SLOW_LEADER[cause.what]], { leader });
    case 'returned':
    case 'timeouts':
    case 'unheard':
      return fill(causes[cause.kind], { leader, peer: name(cause.peer) });
    case 'challenged':
      if (cause.peer === null) return fill(causes.challengedBySome, { leader });
      return fill(causes.challenged, { leader, peer: name(cause.peer) });
    default:
  }
  const reason = reasonOf(absent.find(({ server, kind }) => server === before && kind === cause.kind) ?? {}, texts);
  return reason === null ? fill(causes[cause.kind], { leader }) : fill(causes.endedFor, { leader, reason });
}

function winnerText({ leader: key, isElected, term, votes, voters }: Winner, { texts, name }: Speaker): string {
  const { found } = texts.clusterLogs;
  const leader = name(key);
  if (!isElected) return term === null ? fill(found.led, { leader }) : fill(found.ledTerm, { leader, term });
  if (term === null) return fill(found.elected, { leader });
  if (votes === null || voters === null) return fill(found.electedInTerm, { leader, term });
  return fill(found.electedWithVotes, { leader, term, votes, voters });
}

function electionsText({ server: key, count, terms, isPre, why }: LostElections, { texts, name }: Speaker): string {
  const { elections, losses } = texts.clusterLogs;
  const server = name(key);
  const [term, last] = [terms[0], terms.at(-1)];
  const isNumbered = term !== undefined && last !== undefined && terms.length === count;
  const head = isPre
    ? fill(elections.pre, { server, count })
    : !isNumbered
      ? fill(elections.some, { server, count })
      : count === 1
        ? fill(elections.one, { server, term })
        : count === 2
          ? fill(elections.two, { server, term, last })
          : fill(elections.many, { server, count, term, last });
  return why === null ? head : head + texts.betweenSentences + fill(losses[why], { server });
}

function slowText({ what, server, count, worstUs }: Of<'slow'>, { texts, name }: Speaker): string {
  const { slow } = texts.clusterLogs;
  const head = fill(slow[what], { server: name(server), count });
  if (worstUs === null) return head;
  const worst = what === 'heartbeat' ? slow.latest : slow.worst;
  return head + texts.betweenSentences + fill(worst, { worst: durationText(worstUs) });
}

/** `17 ms`, `1.4 s`, `2 min 5 s`, `5 h 30 min` */
export function durationText(us: number): string {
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
