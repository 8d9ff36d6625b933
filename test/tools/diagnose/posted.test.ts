import { expect, it } from 'vitest';
import { reportOf, wordsOf } from './samples.ts';

const each = (count: number, lines: (nth: number) => string[]): string[] =>
  Array.from({ length: count }, (_, nth) => lines(nth)).flat();

/**
 * Public reports on github.com, what was found out there, and made-up lines in the layout of those that were posted. A model
 * wrote the lines and the expected words.
 */
const REPORTS: readonly (readonly [address: string, says: RegExp, lines: readonly string[]])[] = [
  [
    'etcd-io/etcd/issues/3504',
    /disk no longer has the entries/,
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
    /process of store0 ended: its data on the disk is damaged/,
    [
      '[root@box ~]#  docker logs 12ab',
      '2026-03-01 08:00:10.100000 I | etcdmain: etcd Version: 3.3.10',
      '2026-03-01 08:00:10.120000 I | etcdserver: name = store0',
      '2026-03-01 08:00:10.400000 C | etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired',
    ],
  ],
  [
    'etcd-io/etcd/issues/11949',
    /process of cp02 ended: its data on the disk is damaged/,
    [
      'Mar 01 16:00:10 cp02 etcd[51]: 2026-03-01 08:00:10.100000 I | etcdmain: etcd Version: 3.4.2',
      'Mar 01 16:00:10 cp02 etcd[51]: panic: freepages: failed to get all reachable pages (page 7: multiple references)',
    ],
  ],
  [
    'etcd-io/etcd/issues/7544',
    /box01 reported a certificate that is valid only for other addresses/,
    each(2, (nth) => [
      `Mar 01 08:00:10 box01 etcd[51]: health check for peer bb0${nth} could not connect: x509: certificate is valid for b${nth}.example.net, not b${nth}`,
    ]),
  ],
  [
    'etcd-io/etcd/issues/15740',
    /certificate that has expired/,
    each(2, (nth) => [
      `{"level":"warn","ts":"2026-03-01T08:00:1${nth}.100Z","caller":"embed/config_logging.go:169","msg":"rejected connection","remote-addr":"10.0.0.2:4000","error":"keys: failed to verify client certificate: x509: certificate has expired or is not yet valid: current time 2026-03-01T08:00:10Z is after 2026-03-01T08:00:00Z"}`,
    ]),
  ],
  [
    'k3s-io/k3s/issues/2853',
    /disk of lab01 was slow.*6\.2 s/,
    [
      'Mar 01 08:00:10 lab01 k3s[51]: {"level":"warn","ts":"2026-03-01T08:00:10.100+0100","msg":"apply request took too long","took":"500ms","request":"header:<ID:1 username:\\"me\\" >"}',
      'Mar 01 08:00:16 lab01 k3s[51]: {"level":"warn","ts":"2026-03-01T08:00:16.000+0100","caller":"wal/wal.go:806","msg":"slow fdatasync","took":"6.2s","expected-duration":"1s"}',
      'Mar 01 08:00:20 lab01 k3s[51]: E0301 08:00:19.100000 51 leaderelection.go:325] error retrieving resource lock',
    ],
  ],
  [
    'rqlite/rqlite/issues/1819',
    /no leader.*could not reach.*refused/,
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
    /10\.0\.0\.4:4647.*(?:could not reach|no contact)/,
    each(3, (nth) => [`2026/03/01 08:00:1${nth} [DEBUG] raft: Failed to contact 10.0.0.4:4647 in 5h10m1${nth}.25s`]),
  ],
  [
    'hashicorp/nomad/issues/1369',
    /10\.0\.0\.2:4647 came back with a higher term/,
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
    /10\.0\.0\.9:4647.*could not reach/,
    [
      '2026/03/01 08:00:10 [ERR] raft: Failed to make RequestVote RPC to 10.0.0.9:4647: dial tcp 10.0.0.9:4647: getsockopt: no route to host',
    ],
  ],
];

it.each(REPORTS)('the answer agrees with %s', (_, says, lines) => {
  expect(wordsOf(reportOf([{ name: 'pasted text', lines, isCut: true }])).summary).toMatch(says);
});
