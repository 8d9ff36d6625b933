import { describe, expect, it } from 'vitest';
import { runToCompletionAsync } from '#base/job.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { listStoryRows } from '#story/rows.ts';
import { listStepNumbers } from '#story/story.ts';
import { describeStoryItem } from '#texts/describe/story/story.ts';
import { describeMilestone } from '#texts/describe/value-history.ts';
import { searchEntryHistory } from '#timeline/history/value-history.ts';
import { Timeline } from '#timeline/timeline.ts';
import { findRowProblems, traceSteps } from '../../../../test/story/check-rows.ts';
import { anyOf, inOrder, patternOf } from '../../../../test/text-patterns.ts';
import {
  buildRunFromTrace,
  findStepOfTraceLine,
  getRaftTakeoverAction,
} from '../../src/model/own-raft/recorded-run.ts';
import { en } from '../texts.ts';
import { runLogsCommand } from './logs-command.ts';
import { createSampleTrace } from './samples.ts';
import { scriptDeadlock } from './scripted-cluster.ts';
import { checkTraceLines, createTraceSources, type TraceJsonObject, toJsonLines } from './trace-writer.ts';

const right = createSampleTrace();
const wrong = createSampleTrace(['forgetTailOnRestart']);

const logs = (content: string | Uint8Array, ...flags: string[]) => runLogsCommand({ '-': content }, ...flags);

describe('raftlight logs', () => {
  it('ends with the first dangerous step, after a line for each other cluster', async () => {
    const { exit, output } = await logs(toJsonLines([...right, ...wrong, ...right]));
    const [others = '', last = ''] = output.trim().split('\n\n');
    expect([exit, others.split('\n').length]).toEqual([3, 2]);
    expect(last).toContain(en.ownRaft.dangers.losesState.did);
    expect(last.split('\n').length).toBeLessThanOrEqual(15);
  });

  it('exits with 0 for a correct Raft, and with 2 for an error in the trace', async () => {
    expect((await logs(toJsonLines(right))).exit).toBe(0);
    expect((await logs(toJsonLines(wrong.slice(1)))).exit).toBe(2);
  });

  it('reads a Windows file with a truncated last line like a clean one', async () => {
    const saved = Buffer.from(
      `\uFEFF${toJsonLines(wrong)}PASS\n{"atUs":1,"type":"Sta`.replaceAll('\n', '\r\n'),
      'utf16le',
    );
    expect(await logs(saved, '--json')).toEqual(await logs(toJsonLines(wrong), '--json'));
  });
});

describe('a recorded run', () => {
  async function played(lines: readonly TraceJsonObject[]) {
    const cluster = await checkTraceLines(lines);
    const { nth } = (cluster.dangers[0] ?? cluster).place;
    const run = await runToCompletionAsync(
      buildRunFromTrace(await createTraceSources(lines), cluster, nth, {
        raftlight: 1,
        servers: 3,
        clients: 0,
      }),
    );
    const timeline = Timeline.of(run.spec);
    timeline.extendTo({ steps: 10_000 });
    return { timeline, events: run.played, step: findStepOfTraceLine(run.played, nth) };
  }

  it('has the history of an entry, without a lock or a count, which it cannot know', async () => {
    const { timeline } = await played(right);
    const term = timeline.commitments.at(timeline.steps)?.log.termAt(1) ?? 0;
    const told = [...searchEntryHistory(timeline, { index: 1, term }, timeline.steps)]
      .filter((milestone) => milestone !== null)
      .map((milestone) => describeMilestone(milestone, { timeline, name: formatAddress, texts: en }));
    expect(told).toEqual([expect.stringMatching(/commits index 1\.$/), expect.stringMatching(/appends index 1\.$/)]);
  });

  it.each([
    ['correct', right],
    ['wrong', wrong],
  ])('of a %s Raft has a story that agrees with it', async (kind, lines) => {
    const { timeline } = await played(lines);
    const rows = listStoryRows(timeline, 1, timeline.steps);
    expect(findRowProblems(traceSteps(timeline), rows.map(listStepNumbers))).toEqual([]);
    const told = rows.map((row) => describeStoryItem(row, { timeline, name: formatAddress, texts: en }));
    expect(told.map(({ sentence }) => sentence).join(' ')).toMatch(
      inOrder(
        patternOf(en.story.elections.wins, { term: 1 }),
        anyOf(en.story.logs.copies, en.story.logs.copiesAndCommits),
        en.story.faults.Crashed,
      ),
    );
    expect(told.some(({ notes }) => notes.length > 0)).toBe(kind === 'wrong');
  });

  it('has the traced states, explains every step, and breaks no safety rule', async () => {
    const { timeline, events } = await played(right);
    expect([timeline.steps, timeline.violations]).toEqual([events.length, []]);
    for (const [place, { server, line, ends }] of [...events.entries()].reverse()) {
      expect(timeline.eventsOf(place + 1)).not.toEqual([]);
      if (line.state !== null && !ends?.doomed)
        expect(Object.values(timeline.worldAt(place + 1).hosts[server.id - 1]?.state ?? {}).includes(server)).toBe(
          true,
        );
    }
  });

  it('counts time from the start of the cluster, as the findings do', async () => {
    const { timeline } = await played(scriptDeadlock().lines);
    expect(Math.round(timeline.worldAt(1).nowUs / 1000)).toBe(300);
  });

  it('continues with Raft from the correct outcome', async () => {
    const { timeline, events, step } = await played(wrong);
    const raft = timeline.branch(step - 1, [
      { place: { afterStep: step - 1 }, action: getRaftTakeoverAction(events[step - 1]) },
    ]);
    raft.extendTo({ steps: 1_000 });
    expect(timeline.worldAt(step).hosts[0]?.disk?.log.lastIndex).toBe(1);
    expect(raft.worldAt(step).hosts[0]).toMatchObject({ up: true, disk: { log: { lastIndex: 2 } } });
    expect([raft.steps, raft.violations, raft.worldAt(900).step]).toEqual([1_000, [], 900]);
  });
});
