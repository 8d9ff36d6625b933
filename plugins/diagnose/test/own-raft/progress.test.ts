import { describe, expect, it } from 'vitest';
import type { StallKind } from '../../src/model/own-raft/findings.ts';
import { runLogsCommand } from './logs-command.ts';
import { ScriptedCluster, scriptDeadlock } from './scripted-cluster.ts';
import { checkTraceLines, toJsonLines } from './trace-writer.ts';

const elected = (): ScriptedCluster => new ScriptedCluster().wait(300).elect(0, 1);

async function findStalls({ lines }: ScriptedCluster): Promise<string[]> {
  const { stalls, names, dangers, mistakes } = await checkTraceLines(lines);
  expect([...dangers, ...mistakes]).toEqual([]);
  return stalls.map(({ kind, server }) => `${kind} ${names[server - 1]}`);
}

/** S1 leads with 30 entries that S2 lacks. */
function withLaggingFollower(): ScriptedCluster {
  return elected().append(0, 2, 0).command(0, 30).append(0, 1, 0, { commitIndex: 30 }).wait(300).elect(1, 0);
}

describe('what keeps a cluster from working', () => {
  it('a deadlock leads the report, with the last line of each server and the elections since', async () => {
    const { exit, output } = await runLogsCommand({ 'my.jsonl': toJsonLines(scriptDeadlock().lines) });
    const lines = output.split('\n');
    expect(exit).toBe(0);
    expect(lines[1]).toMatch(/Line 34 of my.jsonl: S1 .* nothing after 0.9 s/);
    expect(lines[2]).toMatch(/Line 39 of my.jsonl: S2 .* nothing after 1.3 s/);
    expect(lines[3]).toContain('deadlock');
    expect(lines[4]).toContain('S0 has started 20 elections');
  });

  it('a repair that goes back one entry per reply is slow, also if late replies raise nextIndex again', async () => {
    const run = withLaggingFollower();
    run.repeat(20, (nth) =>
      run
        .wait(100)
        .append(1, 2, 30 - nth)
        .append(1, 0, 30),
    );
    run.append(1, 2, 10).repeat(7, () => run.wait(200).append(1, 2, 12).append(1, 0, 30));
    const { stalls, harmless } = await checkTraceLines(run.lines);
    expect(stalls).toMatchObject([{ kind: 'slowRepair', server: 1, peer: 2, value: 29, lastValue: 10 }]);
    expect(harmless).toEqual([]);
  });

  it('a trace that just ends names the servers that should have timed out', async () => {
    const { output } = await runLogsCommand({ 'my.jsonl': toJsonLines(elected().append(0, 2, 0).lines) });
    expect(output.split('\n')[1]).toMatchSnapshot();
  });

  it('two replaced leaders are enough if no heartbeat ever came in time', async () => {
    expect(await findStalls(elected().wait(400).elect(1, 0).wait(400).elect(0, 1))).toEqual(['noHeartbeats 0']);
  });

  it('candidates that depose each other, while voters refuse them', async () => {
    const run = new ScriptedCluster();
    run.repeat(12, (index) =>
      run
        .wait(300)
        .timeOut(index % 2)
        .askVote(index % 2, (index + 1) % 2, false)
        .askVote(index % 2, 2, false),
    );
    expect(await findStalls(run)).toEqual(['refusesVotes 1']);
  });

  /** Each round is repeated twelve times. */
  const CASES: [StallKind, number, () => ScriptedCluster, (run: ScriptedCluster, nth: number) => unknown][] = [
    ['silent', 2, () => elected().lead(0, [1, 2], 300), (run) => run.lead(0, [1], 300)],
    [
      'blocks',
      0,
      elected,
      (run, position) =>
        run
          .wait(300)
          .timeOut((position + 1) % 2)
          .wait(1_100)
          .askVote((position + 1) % 2, position % 2, true, { role: 'leader' }),
    ],
    [
      'noWinner',
      0,
      () => new ScriptedCluster(),
      (run) => run.wait(300).timeOut(0).timeOut(1).timeOut(2).askVote(0, 1, false),
    ],
    [
      'neverLeads',
      0,
      () => new ScriptedCluster(),
      (run) => run.wait(300).timeOut(0).askVote(0, 1, true).askVote(0, 2, true),
    ],
    [
      'refusesVotes',
      1,
      () => new ScriptedCluster(),
      (run) => run.wait(300).timeOut(0).askVote(0, 1, false).askVote(0, 2, false),
    ],
    [
      'noHeartbeats',
      0,
      () => elected().append(0, 2, 0),
      (run, position) =>
        run
          .wait(300)
          .elect((position + 1) % 3, position % 3)
          .append((position + 1) % 3, (position + 2) % 3, 0),
    ],
    [
      'ignoresHeartbeats',
      1,
      elected,
      (run, position) =>
        run
          .lead(position % 2, [(position + 1) % 2, 2], 300)
          .wait(20)
          .elect((position + 1) % 2, position % 2),
    ],
    ['leaderTimesOut', 0, elected, (run) => run.lead(0, [1, 2], 300).elect(0, 1)],
    ['stuckRepair', 1, withLaggingFollower, (run) => run.lead(1, [0, 2], 200)],
    ['refusesFitting', 2, elected, (run) => run.lead(0, [1], 200).append(0, 2, 0, {}, { refuses: true })],
    ['sendsNoEntries', 0, () => elected().command(0), (run) => run.wait(150).append(0, 1, 0, {}, { entries: [] })],
    ['neverCommits', 0, () => elected().command(0).append(0, 1, 0).append(0, 2, 0), (run) => run.lead(0, [1, 2], 200)],
    [
      'hidesCommit',
      0,
      () => elected().command(0).append(0, 1, 0, { commitIndex: 1 }),
      (run) => run.wait(150).append(0, 1, 1, {}, { leaderCommit: 0 }),
    ],
    [
      'neverApplies',
      1,
      () => elected().command(0).append(0, 1, 0, { commitIndex: 1 }).write('Applied', 0, { index: 1 }),
      (run) => run.lead(0, [1], 100).wait(50),
    ],
  ];

  it.each(CASES)('%s at S%i', async (kind, server, begin, round) => {
    const run = begin();
    const found = await findStalls(run.repeat(12, (nth) => round(run, nth)).stopAll());
    expect(found.filter((finding) => kind === 'silent' || finding !== 'silent 2')).toEqual([`${kind} ${server}`]);
  });
});

describe('a correct run gets no such claim', () => {
  it('with a leader that is cut off for a minute', async () => {
    const run = elected().lead(0, [1, 2], 300).wait(400).elect(1, 2).lead(1, [2], 60_000);
    expect(await findStalls(run)).toEqual([]);
    expect((await checkTraceLines(run.lines)).ending?.quiet).toMatchObject([{ server: 3 }]);
  });

  it('with all servers cut off until the test stops them', async () => {
    expect(await findStalls(scriptDeadlock().stopAll())).toEqual([]);
  });

  it('with two of five servers that ask each other in vain', async () => {
    const run = new ScriptedCluster(5);
    run.repeat(30, () => run.wait(300).timeOut(0).askVote(0, 1, true).timeOut(2).timeOut(3).timeOut(4));
    expect(await findStalls(run)).toEqual([]);
  });

  it('with a stale candidate that is rightly refused again and again', async () => {
    const run = withLaggingFollower();
    run.repeat(15, () => run.wait(100).timeOut(2).askVote(2, 0, false).askVote(2, 1, false));
    expect(await findStalls(run)).toEqual([]);
  });

  it('with a slow repair that finishes', async () => {
    const run = withLaggingFollower();
    expect(
      await findStalls(
        run.repeat(31, (nth) =>
          run
            .wait(100)
            .append(1, 2, 30 - nth)
            .append(1, 0, 30),
        ),
      ),
    ).toEqual([]);
  });

  it('with a process that is killed, and so cannot write its end', async () => {
    const run = elected().lead(0, [1, 2], 300).lead(0, [1], 5_000);
    for (const line of run.lines) line['pid'] = line['server'];
    expect(await findStalls(run)).toEqual([]);
  });

  it('and the report still says how it ended', async () => {
    const { output } = await runLogsCommand({ 'my.jsonl': toJsonLines(elected().lead(0, [1, 2], 700).lines) });
    expect(output.split('\n')[0]).toMatchSnapshot();
  });
});
