import { expect, it } from 'vitest';
import { anyOf, inOrder, patternOf } from '../../../test/text-patterns.ts';
import { analyzeSampleLogs, toEnglishReportText } from './samples.ts';
import { en } from './texts.ts';

const { causes, found, reasons, summary } = en.clusterLogs;
const NO_LEADER = anyOf(found.neverLed, found.noneKnown, summary.leaderlessOnce, summary.nobodyLeads);
const UNREACHED = anyOf(found.neverReached, found.neverSeen, found.peerSilent, found.lostContact);
const NOT_LISTENING = anyOf(found.refused, found.peerRefuses);

const endedFor = (server: string, reason: string): RegExp =>
  anyOf(patternOf(found.endedFor, { servers: server, reason }), patternOf(causes.endedFor, { leader: server, reason }));

const each = (count: number, lines: (nth: number) => string[]): string[] =>
  Array.from({ length: count }, (_, index) => lines(index)).flat();

/**
 * Public bug reports on github.com, the diagnosis reached there, and synthetic log lines in the layout of the posted
 * ones. A model wrote the lines and the expected text.
 */
const REPORTS: readonly (readonly [address: string, says: RegExp, lines: readonly string[]])[] = [
  [
    'etcd-io/etcd/issues/3504',
    patternOf(en.clusterLogs.reasons.dataLost),
    [
      '2026-03-01 08:00:10.100000 I | raft: aa01 [term: 1] received a MsgApp message with higher term from bb02 [term: 40]',
      '2026-03-01 08:00:10.100100 I | raft: aa01 became follower at term 40',
      '2026-03-01 08:00:10.100200 I | raft: raft.node: aa01 elected leader bb02 at term 40',
      '2026-03-01 08:00:10.100300 C | raft: tocommit(900) is out of range [lastIndex(0)]',
      'panic: tocommit(900) is out of range [lastIndex(0)]',
    ],
  ],
  [
    'etcd-io/etcd/issues/11220',
    endedFor('store0', reasons.damaged),
    [
      '[root@box ~]#  docker logs 12ab',
      '2026-03-01 08:00:10.100000 I | etcdmain: etcd Version: 3.3.10',
      '2026-03-01 08:00:10.120000 I | etcdserver: name = store0',
      '2026-03-01 08:00:10.400000 C | etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired',
    ],
  ],
  [
    'etcd-io/etcd/issues/11949',
    endedFor('cp02', reasons.damaged),
    [
      'Mar 01 16:00:10 cp02 etcd[51]: 2026-03-01 08:00:10.100000 I | etcdmain: etcd Version: 3.4.2',
      'Mar 01 16:00:10 cp02 etcd[51]: panic: freepages: failed to get all reachable pages (page 7: multiple references)',
    ],
  ],
  [
    'etcd-io/etcd/issues/7544',
    patternOf(en.clusterLogs.complaints.certificateAddress, { servers: 'box01' }),
    each(2, (nth) => [
      `Mar 01 08:00:10 box01 etcd[51]: health check for peer bb0${nth} could not connect: x509: certificate is valid for b${nth}.example.net, not b${nth}`,
    ]),
  ],
  [
    'etcd-io/etcd/issues/15740',
    patternOf(en.clusterLogs.complaints.certificateExpired),
    each(2, (nth) => [
      `{"level":"warn","ts":"2026-03-01T08:00:1${nth}.100Z","caller":"embed/config_logging.go:169","msg":"rejected connection","remote-addr":"10.0.0.2:4000","error":"keys: failed to verify client certificate: x509: certificate has expired or is not yet valid: current time 2026-03-01T08:00:10Z is after 2026-03-01T08:00:00Z"}`,
    ]),
  ],
  [
    'k3s-io/k3s/issues/2853',
    /lab01’s disk was slow.*6\.2 s/,
    [
      'Mar 01 08:00:10 lab01 k3s[51]: {"level":"warn","ts":"2026-03-01T08:00:10.100+0100","msg":"apply request took too long","took":"500ms","request":"header:<ID:1 username:\\"me\\" >"}',
      'Mar 01 08:00:16 lab01 k3s[51]: {"level":"warn","ts":"2026-03-01T08:00:16.000+0100","caller":"wal/wal.go:806","msg":"slow fdatasync","took":"6.2s","expected-duration":"1s"}',
      'Mar 01 08:00:20 lab01 k3s[51]: E0301 08:00:19.100000 51 leaderelection.go:325] error retrieving resource lock',
    ],
  ],
  [
    'rqlite/rqlite/issues/1819',
    inOrder(NO_LEADER, NOT_LISTENING),
    [
      '`[store] 2026/03/01 08:00:10 node  is now Leader',
      ...each(3, (nth) => [
        `[raft] 2026/03/01 08:00:1${2 * nth} [ERROR] failed to make requestVote RPC: target="{Voter 2 127.0.0.1:5004}" error="dial tcp 127.0.0.1:5004: connectex: No connection could be made because the target machine actively refused it." term=${nth + 3}`,
        `[raft] 2026/03/01 08:00:1${2 * nth + 1} [WARN]  Election timeout reached, restarting election`,
      ]),
    ],
  ],
  [
    'hashicorp/nomad/issues/1026',
    inOrder(/(?=.*10\.0\.0\.4:4647)/, anyOf(UNREACHED, found.cutOff, found.cutOffToTheEnd)),
    each(3, (nth) => [`2026/03/01 08:00:1${nth} [DEBUG] raft: Failed to contact 10.0.0.4:4647 in 5h10m1${nth}.25s`]),
  ],
  [
    'hashicorp/nomad/issues/1369',
    patternOf(en.clusterLogs.causes.returned, { peer: '10.0.0.2:4647' }),
    [
      '    2026/03/01 08:00:10 [WARN] raft: Failed to contact 10.0.0.2:4647 in 500.1ms',
      '    2026/03/01 08:00:11 [WARN] raft: Failed to contact 10.0.0.2:4647 in 1.41s',
      '    2026/03/01 08:00:19 [WARN] raft: Rejecting vote request from 10.0.0.2:4647 since we have a leader: 10.0.0.1:4647',
      '    2026/03/01 08:00:19 [ERR] raft: peer 10.0.0.2:4647 has newer term, stopping replication',
      '    2026/03/01 08:00:19 [INFO] raft: Node at 10.0.0.1:4647 [Follower] entering Follower state (Leader: "")',
      '    2026/03/01 08:00:19 [INFO] raft: aborting pipeline replication to peer 10.0.0.3:4647    2026/03/01 08:00:19.800000 [INFO] nomad: cluster leadership lost',
    ],
  ],
  [
    'hashicorp/nomad/issues/367',
    inOrder(/(?=.*10\.0\.0\.9:4647)/, UNREACHED),
    [
      '2026/03/01 08:00:10 [ERR] raft: Failed to make RequestVote RPC to 10.0.0.9:4647: dial tcp 10.0.0.9:4647: getsockopt: no route to host',
    ],
  ],
  [
    'mantl/mantl/issues/1700',
    inOrder(NO_LEADER, en.clusterLogs.complaints.certificateExpired),
    each(3, (nth) =>
      [
        '[ERR] raft: Failed to make RequestVote RPC to 10.0.0.2:8300: remote error: bad certificate',
        '[ERR] raft: Failed to make RequestVote RPC to 10.0.0.3:8300: remote error: bad certificate',
        "[ERR] consul.rpc: failed to read byte: tls: failed to verify client's certificate: x509: certificate has expired or is not yet valid from=10.0.0.3:4100",
        '[WARN] raft: Election timeout reached, restarting election',
      ].map((text) => `Mar 01 08:00:1${2 * nth} ctl-01 consul[51]: 2026/03/01 08:00:1${2 * nth} ${text}`),
    ),
  ],
  [
    'hashicorp/consul/issues/21875',
    patternOf(en.clusterLogs.slow.diskFull),
    [
      '2026-03-01T08:00:10.100Z [ERROR] agent.server.raft: failed to append to logs: error="unable to store logs within log store, err: \\"write /srv/raft/raft.db: no space left on device\\""',
    ],
  ],
  [
    'k3s-io/k3s/issues/7613',
    endedFor('lab3', reasons.removed),
    [
      '{"level":"warn","ts":"2026-03-01T08:00:10.100+0200","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"bb02","error":"failed to dial bb02 on stream MsgApp v2 (the member has been permanently removed from the cluster)"}',
      'time="2026-03-01T08:00:10+02:00" level=info msg="this node has been removed from the cluster please restart k3s to rejoin the cluster"',
      '{"level":"warn","ts":"2026-03-01T08:00:10.100+0200","caller":"etcdserver/server.go:1150","msg":"server error","error":"the member has been permanently removed from the cluster"}',
    ].map((text) => `Mar 01 08:00:10 lab3 k3s[51]: ${text}`),
  ],
  [
    'microsoft/pai/issues/1599',
    inOrder(/(?=.*(?:bb02|10\.0\.0\.2))/, NOT_LISTENING),
    each(2, (nth) =>
      [
        'failed to reach the peerURL(http://10.0.0.2:2380) of member bb02 (Get http://10.0.0.2:2380/version: dial tcp 10.0.0.2:2380: getsockopt: connection refused)',
        'timed out waiting for read index response',
      ].map(
        (text) =>
          `{"log":"2026-03-01 08:00:1${4 * nth}.100000 W | etcdserver: ${text}\\n","stream":"stderr","time":"2026-03-01T08:00:1${4 * nth}.100200000Z"}`,
      ),
    ),
  ],
  [
    'etcd-io/etcd/issues/11947',
    patternOf(en.clusterLogs.complaints.quota),
    [
      'Mar 01 08:00:10 kv-1.example.net etcd[51]: failed to apply request "header:<ID:7 username:\\"me\\" > put:<key:\\"a\\" value_size:1 >" with response "" took (3.1µs) to execute, err is etcdserver: no space',
    ],
  ],
  [
    'hashicorp/consul/issues/4240',
    patternOf(en.clusterLogs.reasons.damaged),
    [
      'bootstrap_expect > 0: expecting 5 servers',
      '==> Error starting agent: Failed to start Consul server: Failed to start Raft: mmap too large',
    ],
  ],
  [
    'bitnami/charts/issues/25456',
    inOrder(en.clusterLogs.complaints.unknownHost, patternOf(causes.stopped, { leader: 'node 1' })),
    [
      '[2026-03-01 08:00:10,100] INFO [RaftManager id=1] Beginning graceful shutdown (org.apache.kafka.raft.KafkaRaftClient)',
      '[2026-03-01 08:00:10,101] INFO [RaftManager id=1] Failed to handle fetch from 2 at 900 due to NOT_LEADER_OR_FOLLOWER (org.apache.kafka.raft.KafkaRaftClient)',
      '[2026-03-01 08:00:10,102] INFO [RaftManager id=1] Completed transition to ResignedState(localId=1, epoch=40, voters=[1, 2, 3], electionTimeoutMs=1200, unackedVoters=[2, 3], preferredSuccessors=[2, 3]) from Leader(localId=1, epoch=40, epochStartOffset=800) (org.apache.kafka.raft.QuorumState)',
      '[2026-03-01 08:00:13,000] WARN [RaftManager id=2] Error connecting to node k-1.kafka.svc:9093 (id: 1 rack: null) (org.apache.kafka.clients.NetworkClient)',
      'java.net.UnknownHostException: k-1.kafka.svc',
    ],
  ],
  [
    'hashicorp/consul-replicate/issues/14',
    patternOf(causes.quorumLost),
    [
      ...each(3, (nth) => [
        `2026/03/01 08:00:10 [WARN] raft: Failed to contact 10.0.0.${nth + 2}:8300 in 50${nth}.2ms`,
      ]),
      '2026/03/01 08:00:10 [WARN] raft: Failed to contact quorum of nodes, stepping down',
    ],
  ],
  [
    'moby/moby/issues/35109',
    patternOf(en.clusterLogs.causes.returned, { peer: 'bb02' }),
    [
      'aa01 [logterm: 6, index: 90, vote: 0] ignored MsgVote from bb02 [logterm: 6, index: 89] at term 8: lease is not expired (remaining ticks: 2)',
      'aa01 [term: 8] received a MsgAppResp message with higher term from bb02 [term: 9]',
      'aa01 became follower at term 9',
    ].map(
      (text, index) =>
        `Mar 01 08:00:10 box-1 dockerd[51]: time="2026-03-01T08:00:10.1${index}0000000Z" level=info msg="${text}" module=raft node.id=x`,
    ),
  ],
  [
    'hashicorp/raft/issues/472',
    inOrder(/(?=.*n3)/, NO_LEADER, NOT_LISTENING),
    each(3, (nth) =>
      [
        `[INFO]  duplicate requestVote for same term: term=${70 + nth}`,
        '[WARN]  Election timeout reached, restarting election',
        `[INFO]  entering candidate state: node="Node at 10.0.0.1:7000 [Candidate]" term=${71 + nth}`,
        `[DEBUG] vote granted: from=n1 term=${71 + nth} tally=1`,
        '[ERROR] failed to make requestVote RPC: target="{Voter n3 10.0.0.3:7000}" error="dial tcp 10.0.0.3:7000: connect: connection refused"',
      ].map((msg, step) =>
        JSON.stringify({ level: 'info', ts: `2026-03-01T08:00:1${2 * nth}.${step}00Z`, caller: 'stdlog.go:82', msg }),
      ),
    ),
  ],
  [
    'etcd-io/etcd/issues/7051',
    patternOf(found.clockMeasured, { by: '9.5 s', peer: 'bb02' }),
    ['2026-03-01 08:00:10.100000 W | rafthttp: the clock difference against peer bb02 is too high [9.5s > 1s]'],
  ],
  [
    'hashicorp/nomad/issues/12926',
    inOrder(/(?=.*10\.0\.0\.8:4647 and 10\.0\.0\.9:4647)/, UNREACHED),
    [8, 9].map(
      (nth) =>
        `requestVote RPC: target="{Voter 10.0.0.${nth}:4647 10.0.0.${nth}:4647}" error="dial tcp 10.0.0.${nth}:4647: connect: no route to host"`,
    ),
  ],
];

it.each(REPORTS)('the answer agrees with %s', (_, says, lines) => {
  expect(toEnglishReportText(analyzeSampleLogs([{ name: 'pasted text', lines, isCut: true }])).summary).toMatch(says);
});
