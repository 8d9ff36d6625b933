import { expect, it } from 'vitest';
import { analyzeSampleLogs, listFindingSentences, loadSampleLogs, parseSampleLogs } from './samples.ts';

const WILDCARDS = ['[::]:8300', '0.0.0.0:8300', ':8300'];

/** The places in which hashicorp/raft prints the address that a server has given for itself. */
const OWN_ADDRESS = /(?<=Node at |leader-address=|last-leader-addr=| leader=)[\d.]+:8300/g;

it.each(WILDCARDS)('keeps two servers apart that both call themselves %s', (address) => {
  const start = (time: string) =>
    `2026-03-01T08:00:${time}Z [INFO]  raft: entering follower state: follower="Node at ${address} [Follower]" leader=`;
  const { servers } = parseSampleLogs([
    { name: 'east.log', lines: [start('10.000')] },
    { name: 'west.log', lines: [start('25.000')] },
  ]);

  expect(servers.map(({ label }) => label)).toEqual(['east', 'west']);
});

it.each(WILDCARDS)('reports the same about a cluster whose servers listen on %s', (address) => {
  const logs = loadSampleLogs('hashicorp-cluster');
  const changed = logs.map((log) => ({ ...log, lines: log.lines.map((line) => line.replace(OWN_ADDRESS, address)) }));
  expect(changed).not.toEqual(logs);

  expect(listFindingSentences(analyzeSampleLogs(changed))).toEqual(listFindingSentences(analyzeSampleLogs(logs)));
});
