import { describe, expect, it } from 'vitest';
import type { LogObservation } from '../src/model/recording.ts';
import { matchReceivesToSends } from '../src/model/traces/messages.ts';
import { ETCD_INTERACTION_FILES, loadEtcdRaftTrace, parseSampleLogs } from './samples.ts';

/**
 * Returns each server's log length as computed from appends and truncations, next to the length that the server
 * reports.
 */
function lengthsOf(observations: readonly LogObservation[]) {
  const known = new Map<string, number>();
  return observations.flatMap(({ server, fact, own }) => {
    if (fact.type === 'appended') known.set(server, fact.entries.at(-1)?.index ?? 0);
    if (fact.type === 'snapshotReceived') known.set(server, fact.index ?? 0);
    return own?.lastIndex === undefined ? [] : [{ known: known.get(server) ?? 0, said: own.lastIndex }];
  });
}

describe("the trace of etcd's Raft library", () => {
  const { files, servers, observations } = parseSampleLogs([loadEtcdRaftTrace('trace.ndjson')]);

  it('is read line by line', () => {
    expect(files).toMatchObject([{ format: 'etcdRaftTrace', lines: 300, telling: 300 }]);
    expect(servers.map(({ label }) => label)).toEqual(['1', '2', '3', '4', '5']);
  });

  it('matches each received message to its send', () => {
    const received = observations.filter(({ fact }) => fact.type === 'received');
    const sendings = matchReceivesToSends(observations);
    expect(received.length).toBe(50);
    expect(new Set(sendings.values()).size).toBe(received.length);
    for (const [arrival, sending] of sendings) expect(sending.atUs ?? 0).toBeLessThan(arrival.atUs ?? 0);
  });

  it('reconstructs the logs of all servers, including what followers appended', () => {
    const lengths = lengthsOf(observations);
    expect(lengths.length).toBeGreaterThan(250);
    expect(lengths.filter(({ known, said }) => known !== said)).toEqual([]);
  });

  it('is parsed the same without the text around the event, and after a Docker timestamp', () => {
    const log = loadEtcdRaftTrace('trace.ndjson');
    const facts = observations.map(({ fact }) => fact);
    for (const change of [
      (line: string) => line.replace('"msg":"trace",', ''),
      (line: string) => `2026-01-02T03:04:05.680123456Z ${line}`,
    ]) {
      const changed = parseSampleLogs([{ ...log, lines: log.lines.map(change) }]);
      expect(changed.observations.map(({ fact }) => fact)).toEqual(facts);
    }
  });
});

describe.each(ETCD_INTERACTION_FILES)('the interaction test %s', (name) => {
  it('is read, and its messages are matched', () => {
    const { files, observations } = parseSampleLogs([loadEtcdRaftTrace(name)]);
    expect(files[0]).toMatchObject({ format: 'interaction' });
    const received = observations.filter(({ fact }) => fact.type === 'received');
    // One trace does not include the sends of its first messages.
    expect(received.length - matchReceivesToSends(observations).size).toBe(name === 'lagging_commit.txt' ? 4 : 0);
    expect(received.length).toBeGreaterThan(5);
  });
});

it('distinguishes servers that have the same name in two traces', () => {
  const { servers } = parseSampleLogs([loadEtcdRaftTrace('campaign.txt'), loadEtcdRaftTrace('prevote.txt')]);
  const labels = servers.map(({ label }) => label);
  expect(labels).toEqual(['1', '2', '3', '1 (prevote)', '2 (prevote)', '3 (prevote)']);
});

describe('a log for ShiViz', () => {
  const CLOCKS = ['a {"a":1}', 'b {"b":1}', 'b {"b":2,"a":1}', 'c {"c":1,"b":2,"a":1}'];
  const lines = CLOCKS.flatMap((clock, index) => [`event ${index}`, clock]);
  const messagesIn = (log: readonly string[]): string[] => {
    const { observations } = parseSampleLogs([{ name: 'some.log', lines: log }]);
    return observations.flatMap(({ line, fact }) =>
      fact.type === 'received' ? [`${fact.message.from} to ${fact.message.to} in line ${line}`] : [],
    );
  };

  it('yields direct messages only, not transitive knowledge', () => {
    expect(messagesIn(lines)).toEqual(['a to b in line 5', 'b to c in line 7']);
    expect(messagesIn(['', '', ...lines])).toEqual(['a to b in line 7', 'b to c in line 9']);
  });

  it('may define the event pattern in its first line, and the run separator in its second', () => {
    const header = '(?<clock>{.*}) (?<host>\\S+) (?<role>\\w+) (?<term>\\d+): (?<event>.*)';
    const run = ['{"a":1} a Leader 4: begins', '{"b":1,"a":1} b Follower 4: listens'];
    const log = { name: 'some.log', lines: [header, '^=== (?<trace>.*) ===$', ...run, '=== second ===', ...run] };
    const { observations, servers, files } = parseSampleLogs([log]);
    expect(files).toMatchObject([{ format: 'shiviz', telling: 4 }]);
    expect(servers.map(({ label }) => label)).toEqual(['a', 'b', 'a (some)', 'b (some)']);
    expect(observations).toContainEqual(
      expect.objectContaining({ server: 'a', line: 3, fact: { type: 'role', role: 'leader', term: 4 } }),
    );
  });

  it('yields nothing if its regular expression is invalid', () => {
    const log = { name: 'some.log', lines: ['(?<event>.*)(?<host>.*)(?<clock>.*', '', ...lines] };
    expect(parseSampleLogs([log]).files).toMatchObject([{ telling: 0 }]);
  });
});

it.each(['metrics {"metrics":12}', '{"step":1,"loss":0.3}', 'a {"a":1}'])(
  'treats a log that contains "%s" as a plain log',
  (line) => {
    const text = '8e9e05c52164694d became leader at term 4';
    const { files, observations } = parseSampleLogs([{ name: 'some.log', lines: [text, text, text, text, line] }]);
    expect(files).toMatchObject([{ format: 'etcd', telling: 4 }]);
    expect(observations.length).toBeGreaterThan(0);
  },
);
