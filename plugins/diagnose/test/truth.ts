import type { SampleClusterName } from './samples.ts';

/** What really happened to a recorded cluster. Servers have their configured names. Times are on a correct clock. */
export interface ClusterTruth {
  /** In order. There is no leader from one's failure to the next one's election. */
  readonly leaders: readonly TrueLeader[];
  readonly faults: readonly TrueFault[];
  readonly clocksAheadUs: Readonly<Record<string, number>>;
  /** How exact the times are. */
  readonly toleranceUs: number;
}

export interface TrueLeader {
  readonly server: string;
  readonly term: number;
  readonly electedUs: number;
  /** Infinity if it led to the end. */
  readonly failedUs: number;
  /** Why it failed, in the words of the JSON output. */
  readonly causes: readonly string[];
}

/**
 * `signalled`: the process was told to stop, and still runs. `stopping`: it may run or not. `network`: some of its
 * connections are cut.
 */
export interface TrueFault {
  readonly kind: 'down' | 'signalled' | 'stopping' | 'paused' | 'network';
  readonly server: string;
  readonly fromUs: number;
  readonly toUs: number;
}

/** The script noted a fault just before it injected it, and a leader's last heartbeat is a little earlier. */
const SCRIPT_TOLERANCE_US = 350_000;

/** The faults are the script's, and the elections and starts are those in each server's own lines. */
interface RecordedCluster {
  /** The date and hour of the times below. */
  readonly hour: string;
  readonly leaders: readonly (readonly [server: string, term: number, elected: string, failed?: string, ...string[]])[];
  readonly faults: readonly (readonly [kind: TrueFault['kind'], servers: string, from: string, to?: string])[];
  readonly clocksAheadUs?: ClusterTruth['clocksAheadUs'];
  readonly toleranceUs?: number;
}

const RECORDED: Readonly<Record<SampleClusterName, RecordedCluster>> = {
  'etcd-cluster': {
    hour: '2026-12-18T03',
    leaders: [
      ['n1', 2, '41:33.275', '41:36.1', 'paused'],
      ['n3', 3, '41:37.049', '42:16.0', 'hand-over'],
      ['n4', 4, '42:16.002', '42:37.9', 'killed'],
      ['n3', 5, '42:38.850', '42:43.2', 'stopped'],
    ],
    faults: [
      ['paused', 'n1', '41:36.1', '41:42.1'],
      ['network', 'n4 n5', '41:49.8', '42:09.5'],
      ['down', 'n5', '42:26.2'],
      ['down', 'n6', '41:00.0', '42:29.9'],
      ['down', 'n4', '42:37.9'],
      ['stopping', 'n1 n2 n3 n6', '42:43.0'],
    ],
  },
  'etcd-journald': {
    hour: '2026-12-18T04',
    leaders: [
      ['n1', 2, '47:25.591', '47:30.1', 'killed'],
      ['n2', 3, '47:31.5', '47:42.1', 'killed'],
      ['n2', 7, '47:50.5', '47:56.15', 'stopped', 'hand-over'],
      ['n3', 8, '47:56.16', '47:56.18', 'stopped', 'hand-over'],
      ['n2', 9, '47:56.19', '47:56.2', 'stopped'],
    ],
    faults: [
      ['down', 'n1', '47:30.1', '47:36.1'],
      ['down', 'n1', '47:42.1'],
      ['down', 'n3', '47:42.1', '47:50.1'],
      ['stopping', 'n3', '47:56.2'],
      ['signalled', 'n2', '47:56.15'],
      ['stopping', 'n2', '48:01.5'],
    ],
    // Its elections are logged in whole seconds.
    toleranceUs: 600_000,
  },
  'etcd-restarts': {
    hour: '2026-12-21T11',
    leaders: [
      ['n3', 2, '37:54.480', '38:14.294', 'stopped', 'hand-over'],
      ['n1', 3, '38:14.319', '38:20.5', 'killed', 'never joined'],
      ['n3', 8, '38:28.605', '38:33.5', 'killed', 'never joined'],
    ],
    faults: [
      ['down', 'n4', '37:00.0'],
      ['stopping', 'n1', '38:02.1', '38:02.3'],
      ['stopping', 'n2', '38:08.2', '38:08.3'],
      ['stopping', 'n3', '38:14.3', '38:14.5'],
      ['down', 'n2', '38:20.5', '38:27.5'],
      ['down', 'n1 n2', '38:33.5'],
    ],
  },
  'etcd-one-way': {
    hour: '2026-12-21T14',
    leaders: [
      ['n1', 2, '01:21.491', '01:41.074', 'returned'],
      ['n2', 9, '01:41.382', '01:58.3', 'network'],
      ['n3', 10, '01:59.763', '02:08.301', 'returned'],
      ['n2', 16, '02:08.974', '02:21.5', 'stopped'],
    ],
    faults: [
      ['network', 'n2', '01:30.8', '01:40.3'],
      ['network', 'n2', '01:58.3', '02:07.7'],
      ['stopping', 'n1 n2 n3', '02:21.5'],
    ],
  },
  'etcd-disks': {
    hour: '2026-12-21T14',
    leaders: [
      // The JSON output has no word of its own for a slow disk.
      ['n1', 2, '02:27.350', '02:35.3', 'slow disk', 'paused'],
      ['n3', 3, '02:36.779', '02:50.3', 'disk full'],
      ['n2', 4, '02:51.348'],
    ],
    faults: [['down', 'n3', '02:50.3', '03:03.6']],
  },
  'etcd-clocks': {
    hour: '2026-12-21T13',
    leaders: [
      ['n1', 2, '43:15.786', '43:22.2', 'killed'],
      ['n2', 3, '43:23.231', '43:44.3', 'network'],
      ['n3', 4, '43:45.919', '43:54.585', 'returned'],
      ['n1', 11, '43:57.375'],
    ],
    faults: [
      ['down', 'n1', '43:22.2', '43:28.6'],
      ['network', 'n2', '43:44.3', '43:53.9'],
    ],
    clocksAheadUs: { n2: 3_000_000, n3: -3_000_000 },
  },
  'etcd-alone': { hour: '2026-12-22T03', leaders: [], faults: [['down', 'n2 n3', '52:00.0']] },
  'etcd-shutdown': {
    hour: '2026-12-22T04',
    leaders: [
      ['n1', 2, '50:19.036', '50:22.628', 'stopped', 'hand-over'],
      ['n3', 3, '50:22.630', '50:25.2', 'stopped'],
      ['n1', 4, '50:33.853', '50:43.504', 'stopped', 'hand-over'],
      ['n2', 5, '50:43.505', '50:43.6', 'stopped'],
    ],
    faults: [
      ['stopping', 'n1', '50:22.6', '50:33.5'],
      ['stopping', 'n2', '50:25.2', '50:33.5'],
      ['stopping', 'n3', '50:27.7', '50:33.5'],
      ['stopping', 'n3', '50:39.4'],
      ['stopping', 'n1', '50:43.5'],
      ['stopping', 'n2', '50:47.5'],
    ],
  },
  'etcd-certificates': { hour: '2026-12-22T03', leaders: [], faults: [['network', 'n1 n2 n3', '59:00.0']] },
  'hashicorp-cluster': {
    hour: '2026-12-18T03',
    leaders: [
      ['server-1', 2, '45:11.258', '45:20.6', 'network'],
      ['server-3', 4, '45:23.800', '45:26.942', 'returned'],
      ['server-3', 7, '45:28.510', '45:31.797', 'hand-over'],
      ['server-1', 8, '45:31.824', '45:36.2', 'killed'],
      ['server-3', 10, '45:39.443'],
    ],
    faults: [
      ['network', 'server-1', '45:20.6', '45:26.9'],
      ['down', 'server-1', '45:36.2', '45:41.3'],
    ],
  },
  'hashicorp-one-way': {
    hour: '2026-12-21T13',
    leaders: [
      ['server-1', 2, '46:00.753', '46:22.680', 'returned'],
      ['server-1', 13, '46:24.234', '46:30.4', 'network'],
      ['server-2', 15, '46:33.443', '46:43.430', 'returned'],
      ['server-2', 23, '46:44.690'],
    ],
    faults: [
      ['network', 'server-2', '46:06.9', '46:22.7'],
      ['network', 'server-1', '46:30.3', '46:40.9'],
    ],
    clocksAheadUs: { 'server-2': 3_000_000 },
  },
  'hashicorp-disk': {
    hour: '2026-12-21T14',
    leaders: [
      ['server-1', 2, '48:10.821', '48:16.693', 'disk full'],
      ['server-1', 3, '48:18.259', '48:18.260', 'disk full'],
      ['server-2', 4, '48:19.675'],
    ],
    faults: [],
  },
};

export function getSampleTruth(cluster: SampleClusterName): ClusterTruth {
  const { hour, leaders, faults, clocksAheadUs = {}, toleranceUs = SCRIPT_TOLERANCE_US } = RECORDED[cluster];
  const toUs = (time: string | undefined): number =>
    time === undefined ? Infinity : Date.parse(`${hour}:${time}Z`) * 1000;

  return {
    leaders: leaders.map(([server, term, elected, failed, ...causes]) => ({
      server,
      term,
      electedUs: toUs(elected),
      failedUs: toUs(failed),
      causes,
    })),
    faults: faults.flatMap(([kind, servers, from, to]) =>
      servers.split(' ').map((server) => ({ kind, server, fromUs: toUs(from), toUs: toUs(to) })),
    ),
    clocksAheadUs,
    toleranceUs,
  };
}
