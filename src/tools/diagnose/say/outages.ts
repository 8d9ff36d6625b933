import { type ClusterLogReport, type LeaderChangeFinding, listLeaderlessPeriods } from '../model/conclusions/report.ts';
import { IntervalIndex, type ServerFault } from '../model/conclusions/server-faults.ts';
import type { ServerKey } from '../model/recording.ts';

/** The times without a leader as programs get them: with one likely time for each end, and the causes in a few fixed words. */
export function outagesToJson(report: ClusterLogReport) {
  const { servers, timeoutUs, files } = report;
  const isCoarse = files.some((file) => file.isCoarse);
  const truncationOffsetUs = (us: number): number => (isCoarse && us % 1e6 === 0 ? 500_000 : 0);
  const lost = new IntervalIndex(report.findings.flatMap((finding) => ('lost' in finding ? finding.lost : [])));
  return listLeaderlessPeriods(report).map(({ finding, fromUs, toUs }) => {
    const { earliestUs, latestUs } = finding;
    const [cause, blamed] = attributeOutage(finding);
    // A higher term may have gone through several servers that were alone together.
    const alone = cause[0] === 'returned' ? lost.during(fromUs - 2 * timeoutUs, fromUs - 1) : [];
    const who = [
      ...blamed,
      // A leader without a log may have ended together with the others.
      ...servers.flatMap(({ key, hasLog }) => (key === finding.before && !hasLog && finding.lacksMajority ? key : [])),
      ...alone.map(({ server }) => server),
      ...(finding.lacksMajority ? finding.absent.map(({ server }) => server) : []),
    ];
    const afterUs = Math.max(truncationOffsetUs(toUs), estimateExtraUs((latestUs ?? report.toUs ?? toUs) - toUs));
    return {
      from: formatIsoTimestamp(fromUs + truncationOffsetUs(fromUs) - estimateEarlierStartUs(finding, timeoutUs)),
      to:
        finding.toUs === null || (latestUs === null && Number(report.toUs) - toUs < timeoutUs / 2)
          ? null
          : formatIsoTimestamp(toUs + afterUs),
      leastSeconds: (toUs - fromUs) / 1e6,
      mostSeconds: latestUs === null ? null : (latestUs - earliestUs) / 1e6,
      cause: [...new Set(cause)].slice(0, 2),
      who: servers.flatMap(({ key, label }) => (who.includes(key) ? [label] : [])),
    };
  });
}

/** Where the logs leave room, the true time mostly lies near the proven one. */
const estimateExtraUs = (uncertaintyUs: number): number => Math.min(uncertaintyUs / 2, 800_000);

/** How long before the first proof a time without a leader probably began. */
function estimateEarlierStartUs(
  { cause, before, after, fromUs, earliestUs }: LeaderChangeFinding,
  timeoutUs: number,
): number {
  const uncertaintyUs = fromUs - earliestUs;
  // Had the others gone on meanwhile, they would have refused a server that came back with an older log.
  if (cause.kind === 'challenged' && cause.peer === after?.leader && before !== null) return uncertaintyUs;
  // Where nobody was left to notice the end, two thirds of the room fitted test clusters best. The logs do not tell.
  const isLost = ['ended', 'unknown', 'majorityGone'].includes(cause.kind) && uncertaintyUs > 2 * timeoutUs;
  return isLost ? Math.min((uncertaintyUs * 2) / 3, 15 * timeoutUs) : estimateExtraUs(uncertaintyUs);
}

export function formatIsoTimestamp(us: number | null): string | null {
  return us === null ? null : new Date(us / 1000).toISOString();
}

type Attribution = readonly [causes: readonly string[], who: readonly (ServerKey | null)[]];

/** The likelier cause comes first. There are two where two things happened, or where they leave the same lines. */
function attributeOutage({ cause, before, absent }: LeaderChangeFinding): Attribution {
  const attributeToFaults = (who: Attribution[1]): Attribution => {
    const labels = absent.filter(({ server, kind }) => who.includes(server) && kind !== 'cutOff').map(getCauseLabels);
    const otherwise = labels.length > 0 ? [] : cause.kind === 'ended' ? ['killed', 'stopped'] : ['unknown'];
    return [[...labels.flatMap((some) => some.slice(0, 1)), ...labels.flat(), ...otherwise], who];
  };
  switch (cause.kind) {
    case 'shutdown':
    case 'majorityGone':
      return attributeToFaults(cause.peers);
    case 'cutOff': {
      const others = absent.filter(({ kind, server }) => kind !== 'cutOff' && server !== before);
      return [
        ['network', ...others.flatMap(getCauseLabels), ...(cause.isHearsay ? ['paused'] : [])],
        [before, ...others.map(({ server }) => server)],
      ];
    }
    case 'unheard':
      return [['network', 'paused'], [before]];
    case 'slow':
      return [[cause.what === 'diskFull' ? 'disk full' : cause.what === 'diskFailed' ? 'unknown' : 'paused'], [before]];
    case 'handOver':
      return [cause.isOrdered === false ? ['stopped', 'hand-over'] : ['hand-over'], [before]];
    case 'returned':
    case 'challenged':
      return [['returned', 'network'], [cause.peer]];
    case 'removed':
      return [['removed'], [before]];
    case 'timeouts':
      return [['timeouts'], [cause.peer]];
    case 'unknown':
      return attributeToFaults([before, ...absent.map(({ server }) => server)]);
    default:
      return attributeToFaults([before]);
  }
}

/** By the kind of a trouble, or else by how the process ended. */
const CAUSE_LABELS: Partial<Record<ServerFault['kind'] | NonNullable<ServerFault['why']>, string[]>> = {
  stopped: ['stopped'],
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
  const labels = CAUSE_LABELS[kind] ?? (failedStarts && why !== 'removed' ? ['crash loop'] : why && CAUSE_LABELS[why]);
  if (labels !== undefined || kind === 'failed') return labels ?? ['unknown'];
  // No machine is back so soon.
  const isBrief = peers.length === 0 && toUs !== null && (toUs > fromUs || kind === 'vanished') && toUs - fromUs < 2e6;
  return isBrief ? ['stopped', 'killed'] : ['power loss', 'killed'];
}
