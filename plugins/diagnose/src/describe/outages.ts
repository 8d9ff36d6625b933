import {
  type ClusterLogReport,
  getMaxOutageUs,
  getMinOutageUs,
  type LeaderChangeFinding,
  listLeaderlessPeriods,
} from '../model/conclusions/report.ts';
import type { ServerFault } from '../model/conclusions/server-faults.ts';
import type { ServerKey } from '../model/recording.ts';

/**
 * Converts the leaderless periods to JSON output, with one estimated time for each end and causes from a fixed
 * vocabulary.
 */
export function outagesToJson(report: ClusterLogReport) {
  const { servers, timeoutUs, files } = report;
  const isCoarse = files.some((file) => file.isCoarse);
  const truncationOffsetUs = (us: number): number => (isCoarse && us % 1e6 === 0 ? 500_000 : 0);

  return listLeaderlessPeriods(report).map(({ finding, fromUs, toUs }) => {
    const { latestUs, assumedTimeoutUs } = finding;
    const maxUs = getMaxOutageUs(finding);
    const [cause, blamed] = attributeOutage(finding);
    const who = [...blamed, ...(finding.lacksMajority ? finding.absent.map(({ server }) => server) : [])];

    const isOngoing = finding.toUs === null || (latestUs === null && Number(report.toUs) - toUs < timeoutUs / 2);
    const afterUs = Math.max(truncationOffsetUs(toUs), estimateExtraUs((latestUs ?? report.toUs ?? toUs) - toUs));
    return {
      from: formatIsoTimestamp(fromUs + truncationOffsetUs(fromUs) - estimateEarlierStartUs(finding, timeoutUs)),
      to: isOngoing ? null : formatIsoTimestamp(toUs + afterUs),
      leastSeconds: getMinOutageUs(finding, toUs) / 1e6,
      mostSeconds: maxUs === Infinity ? null : maxUs / 1e6,
      ...(assumedTimeoutUs && { assumedTimeoutSeconds: assumedTimeoutUs.map((us) => us / 1e6) }),
      cause: [...new Set(cause)].slice(0, 2),
      who: servers.filter(({ key }) => who.includes(key)).map(({ label }) => label),
    };
  });
}

/** Estimates how far an outage extends beyond its proven start or end. The true time usually lies near that. */
const estimateExtraUs = (uncertaintyUs: number): number => Math.min(uncertaintyUs / 2, 800_000);

/** Estimates how much earlier a leaderless period began than the logs can prove. */
function estimateEarlierStartUs({ cause, fromUs, toUs, earliestUs }: LeaderChangeFinding, timeoutUs: number): number {
  const uncertaintyUs = fromUs - earliestUs;
  // A follower waits for one to two timeouts.
  if (cause.kind === 'unheard' && fromUs === toUs) return Math.min(uncertaintyUs, 1.5 * timeoutUs);
  // If no server was left to notice that the leader was gone, the logs do not show when it happened. Two thirds of the
  // uncertain range fitted test clusters best.
  const isLost = ['ended', 'unknown', 'majorityGone'].includes(cause.kind) && uncertaintyUs > 2 * timeoutUs;
  return isLost ? Math.min((uncertaintyUs * 2) / 3, 15 * timeoutUs) : estimateExtraUs(uncertaintyUs);
}

export function formatIsoTimestamp(us: number | null): string | null {
  return us === null ? null : new Date(us / 1000).toISOString();
}

type Attribution = readonly [causes: readonly string[], who: readonly (ServerKey | null)[]];

/**
 * Returns an outage's causes, the likelier first, and the servers involved. There are two causes if both happened or
 * the logs cannot tell them apart.
 */
function attributeOutage({ cause, before, absent }: LeaderChangeFinding): Attribution {
  const attributeToFaults = (who: Attribution[1]): Attribution => {
    const labels = absent.filter(({ server, kind }) => who.includes(server) && kind !== 'cutOff').map(getCauseLabels);
    if (labels.length === 0) return [['unknown'], who];

    const firstLabels = labels.flatMap((some) => some.slice(0, 1));
    return [[...firstLabels, ...labels.flat()], who];
  };

  switch (cause.kind) {
    case 'shutdown':
    case 'majorityGone':
      return attributeToFaults(cause.peers);
    case 'cutOff': {
      const others = absent.filter(({ kind, server }) => kind !== 'cutOff' && server !== before);
      const isNetwork = absent.some(({ kind, isOneSided }) => kind === 'cutOff' && !isOneSided);
      return [
        [isNetwork ? 'network' : 'unknown', ...others.flatMap(getCauseLabels)],
        [before, ...others.map(({ server }) => server)],
      ];
    }
    case 'unheard':
    case 'replaced':
    case 'unknown':
      return [['unknown'], [before]];
    case 'slow':
      if (cause.what === 'diskFull') return [['disk full'], [before]];
      return [[cause.what === 'diskFailed' ? 'unknown' : 'paused'], [before]];
    case 'handOver':
      return [cause.isOrdered === false ? ['stopped', 'hand-over'] : ['hand-over'], [before]];
    case 'returned':
    case 'challenged':
      return [['returned', 'network'], [cause.peer]];
    case 'removed':
      return [['removed'], [before]];
    case 'timeouts':
      return [['timeouts'], [cause.peer]];
    default:
      return attributeToFaults([before]);
  }
}

/** The cause labels for each kind of fault or, failing that, for each exit reason. */
const CAUSE_LABELS: Partial<Record<ServerFault['kind'] | NonNullable<ServerFault['why']>, string[]>> = {
  stopped: ['stopped'],
  sealed: ['stopped'],
  frozen: ['paused'],
  diskFull: ['disk full'],
  neverSeen: ['never joined', 'network'],
  removed: ['removed'],
  booted: ['power loss'],
  closed: ['killed', 'stopped'],
  shutDown: ['killed', 'stopped'],
  killed: ['killed'],
  outOfMemory: ['killed'],
};

function getCauseLabels({ kind, why, failedStarts, fromUs, toUs, peers }: ServerFault): string[] {
  // The lines that say why it ended may be missing.
  const isLogCut = kind === 'vanished' ? toUs === null : kind === 'ended' && peers.length === 0;
  if (isLogCut && why !== 'booted') return ['unknown'];

  const labels = CAUSE_LABELS[kind] ?? (failedStarts && why !== 'removed' ? ['crash loop'] : why && CAUSE_LABELS[why]);
  if (labels !== undefined || kind === 'failed') return labels ?? ['unknown'];
  // No machine reboots within two seconds, so a server that is back that quickly did not lose power.
  const isBrief = peers.length === 0 && toUs !== null && (toUs > fromUs || kind === 'vanished') && toUs - fromUs < 2e6;
  return isBrief ? ['stopped', 'killed'] : ['power loss', 'killed'];
}
