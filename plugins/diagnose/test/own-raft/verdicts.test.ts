import { describe, expect, it } from 'vitest';
import { runToCompletionAsync } from '#base/job.ts';
import { patternOf } from '../../../../test/text-patterns.ts';
import { checkTraces } from '../../src/model/own-raft/read-trace.ts';
import { en } from '../texts.ts';
import { runLogsCommand } from './logs-command.ts';
import { ScriptedCluster } from './scripted-cluster.ts';
import { checkTraceLines, createTraceSources, type TraceJsonObject, toJsonLines } from './trace-writer.ts';

const { ownRaft: words } = en;
const checkAll = async (...files: TraceJsonObject[][]) =>
  runToCompletionAsync(checkTraces(await createTraceSources(...files)));
const report = (lines: readonly TraceJsonObject[], ...flags: string[]) =>
  runLogsCommand({ 'my.jsonl': toJsonLines(lines) }, ...flags);
const scriptCommit = (startUs?: number): ScriptedCluster =>
  new ScriptedCluster(3, startUs).elect(0, 1).command(0).append(0, 1, 0, { commitIndex: 1 }).append(0, 2, 0);
const scriptSecondVote = (): ScriptedCluster =>
  new ScriptedCluster()
    .timeOut(2)
    .timeOut(1)
    .askVote(1, 0, true, { role: 'leader' })
    .askVote(2, 0, true, { role: 'leader' });
const splitByServer = (lines: readonly TraceJsonObject[]): TraceJsonObject[][] =>
  [0, 1, 2].map((id) => lines.filter(({ server }) => (server ?? id) === id));

describe('a defect of the trace', () => {
  it('leaves the dangers before it and the other clusters judged, and overtaking lines suggest a missing lock', async () => {
    const run = scriptSecondVote();
    Object.assign(run.get(0), { role: 'candidate', currentTerm: 2, votedFor: 0 });
    const message = { term: 1, candidateId: 1, lastLogIndex: 0, lastLogTerm: 0 };
    run
      .write('MessageReceived', 0, { from: 1, message, answer: { term: 2, voteGranted: false } })
      .write('TimerFired', 0);
    const lines = [...run.lines, ...scriptSecondVote().lines, ...scriptCommit().lines];
    expect(await checkAll(lines)).toMatchObject([
      {
        dangers: [{ kind: 'votesTwice', place: { line: 9 } }],
        mistakes: [{ kind: 'overtaken', place: { line: 11 }, laterLine: 12 }],
      },
      { dangers: [{ kind: 'votesTwice' }], mistakes: [] },
      { dangers: [], isJudged: true },
    ]);
    expect(await report(lines)).toMatchObject({
      exit: 3,
      output: expect.stringMatching(patternOf(en.ownRaft.mistakes.overtaken)) as string,
    });
  });

  it.each<[string, TraceJsonObject]>([
    ['message', { message: '<raft.VoteRequest object at 0x7f>' }],
    ['message', { message: "{'DESCRIPTOR': <Descriptor object>}" }],
    ['log', { log: [[1, 'x']] }],
  ])('a %s that an older Python logger wrote without names: %j', async (_, change) => {
    const { lines } = scriptCommit();
    Object.assign(lines[5] ?? {}, change);
    const { exit, output } = await report(lines);
    expect(exit).toBe(2);
    expect(output).toMatchSnapshot();
  });
});

describe('dangerous steps', () => {
  it('in a log with a placeholder at index 1', async () => {
    const run = scriptCommit().command(0).append(0, 1, 1, { commitIndex: 2 }).command(0).append(0, 2, 1);
    const shift = (lines: readonly TraceJsonObject[]) =>
      JSON.parse(
        JSON.stringify(lines)
          .replace(
            /("(?:\w+Index|leaderCommit)":)(\d+)/g,
            (_, name: string, index: string) => `${name}${Number(index) + 1}`,
          )
          .replace(/"log":\[(\]?)/g, (_, end: string) => `"log":[{"term":0}${end || ','}`),
      ) as TraceJsonObject[];
    expect(await checkTraceLines(shift(run.lines))).toMatchObject({ dangers: [], mistakes: [] });
    const late = { ...run.lines[10], log: run.get(2).log.slice(0, 1), commitIndex: 2 };
    expect((await checkTraceLines(shift([...run.lines, late]))).dangers).toMatchObject([
      { kind: 'cutsLog', values: { index: 3 } },
    ]);
  });

  it('an answer raises the matchIndex of another follower', async () => {
    const run = new ScriptedCluster()
      .elect(0, 1)
      .append(0, 1, 0, { matchIndex: [0, 0, 0] })
      .command(0);
    run.append(0, 1, 0, { matchIndex: [1, 0, 1], commitIndex: 1 });
    const files = Object.fromEntries(splitByServer(run.lines).map((lines, id) => [`n${id}.jsonl`, toJsonLines(lines)]));
    const { exit, output } = await runLogsCommand(files, '--neutral');
    expect(exit).toBe(3);
    expect(output).toMatchSnapshot();
  });

  it('a leader that starts an election may have stepped down unseen', async () => {
    const { exit, output } = await report(scriptCommit().wait(900).timeOut(0).lines);
    expect(exit).toBe(0);
    expect(output).toContain(`line 13 of my.jsonl: ${words.harmless.stepsDownUnseen}`);
  });

  it('what a wrongly elected leader commits on a majority is no further danger', async () => {
    const run = new ScriptedCluster(5).elect(0, 1).command(0).append(0, 1, 0).append(0, 2, 0, { commitIndex: 1 });
    expect((await checkTraceLines(run.lines)).dangers).toMatchObject([{ kind: 'leadsUnelected' }]);
  });

  it('a cleared vote breaks figure 2, but loses nothing in this run', async () => {
    const { exit, output } = await report(
      new ScriptedCluster().timeOut(1).timeOut(0).askVote(0, 1, false, { role: 'follower', votedFor: -1 }).lines,
    );
    expect(exit).toBe(3);
    expect(output).toContain(`${words.breaksFigure2} ${words.noLoss}`);
  });

  it('a vote for an older log loses data once that candidate leads', async () => {
    const run = new ScriptedCluster()
      .elect(0, 1)
      .append(0, 2, 0)
      .command(0)
      .append(0, 1, 0, { commitIndex: 1 })
      .elect(2, 1);
    expect((await report(run.lines)).output).toMatchSnapshot();
  });
});

describe('a process for each server', () => {
  const CLEAN = { dangers: [], mistakes: [], isJudged: true };
  const tests = [scriptCommit(1e6).lines, scriptCommit(2e6).lines];

  it('the file of the test names the clusters', async () => {
    const named = tests.map(([cluster], index) => ({ ...cluster, name: `Test${index}` }));
    const files = tests.flatMap((lines) => splitByServer(lines.slice(1)));
    expect(await checkAll(...files, named)).toMatchObject([
      { ...CLEAN, name: 'Test0' },
      { ...CLEAN, name: 'Test1' },
    ]);
  });

  it('two tests of the same name in one folder are two clusters', async () => {
    expect(await checkAll(...tests.flatMap(splitByServer))).toMatchObject([CLEAN, CLEAN]);
  });

  it('processes that have overwritten each other are not told that a call is missing', async () => {
    const [first = [], , last = []] = splitByServer(scriptCommit().lines.slice(1));
    expect((await checkTraceLines([...last, ...first.slice(2)])).mistakes).toMatchObject([{ kind: 'overwritten' }]);
  });

  it('nor are servers that have each emptied the shared file', async () => {
    const { lines } = scriptCommit();
    const rest = [lines[0] ?? {}, lines[3] ?? {}, { ...lines[9], logFrom: 1 }];
    expect((await checkTraceLines(rest)).mistakes).toMatchObject([{ kind: 'overwritten' }]);
  });

  it('servers that the Cluster line lists by number keep their numbers', async () => {
    const { lines } = scriptCommit();
    expect((await checkTraceLines([{ ...lines[0], servers: [0, 1, 2] }, ...lines.slice(1)])).names).toEqual([
      '1',
      '2',
      '0',
    ]);
  });
});
