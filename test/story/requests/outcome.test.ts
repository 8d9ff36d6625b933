import { describe, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { listDecidingRows } from '#story/commands/deciding-rows.ts';
import { listAllowedHarms } from '#story/commands/harms.ts';
import { traceCommand } from '#story/commands/history.ts';
import { listRequestOutcomes } from '#story/commands/outcome.ts';
import { chooseRequests } from '#story/commands/shown-requests.ts';
import { describeCommandRow } from '#texts/describe/story/command-history.ts';
import { describeRequest, formatRequestLabel } from '#texts/describe/story/requests.ts';
import { en } from '#texts/en/index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { playLink } from '../link-runs.ts';
import { STALE_READ } from './stale-read.ts';

const RUNS = {
  'a lost write and a stale read': STALE_READ,
  'a retry without sessions': 'servers=3&clientRetries=3&do=add-x-1@400ms,crash-leader@430ms',
  'a retry with sessions':
    'servers=3&clientRetries=3&sessions=sessions&do=set-y-1@300ms,add-x-1@500ms,crash-leader@530ms',
  'a leader that crashes before it answers': 'servers=3&do=set-x-1@400ms,crash-leader@430ms',
  'an answer before the commit':
    'servers=3&break=answerOnAppend&do=cut-off-S1@400ms,set-x-1-at-S1@410ms,set-x-2@1000ms,heal@1100ms',
  'a write that times out and survives':
    'servers=3&do=set-x-1@400ms,cut-off-S1@430ms,time-out-C1@440ms,set-y-2@1000ms,heal@1100ms',
  'a write that times out and vanishes':
    'servers=3&do=cut-off-S1@390ms,set-x-1-at-S1@400ms,time-out-C1@440ms,get-x@1000ms,heal@1100ms',
  'a write that times out and is sent again':
    'servers=3&do=cut-off-S1@390ms,set-x-1-at-S1@400ms,time-out-C1@440ms,retry-C1-at-leader@1000ms,heal@1100ms',
  'a write behind which a read waits':
    'servers=3&do=cut-off-S1@390ms,set-y-3-at-S1@400ms,get-x-at-S1@450ms,heal@1000ms',
  'a lost reply, after which a command runs twice': 'servers=3&clientRetries=3&do=add-x-1@400ms,drop-S1-C1-1@445ms',
  'a failure that is none':
    'servers=3&break=failWhenDeposed&do=set-x-1@400ms,cut-off-S1@430ms,set-y-2@1000ms,heal@1100ms',
};

/** Lists each request's sentences, and below them the lines that decided it. */
function tell(timeline: Timeline): string {
  const context = { timeline, texts: en, name: formatAddress };
  const lines = listRequestOutcomes(timeline, timeline.steps).flatMap((outcome) => {
    const history = runToCompletion(traceCommand(timeline, outcome, timeline.steps));
    const rows = history === null ? [] : runToCompletion(listDecidingRows(timeline, history));
    return [describeRequest(outcome, context).join(' '), ...rows.map((row) => `  ${describeCommandRow(row, context)}`)];
  });
  return lines.join('\n');
}

it.each(Object.entries(RUNS))('tells the outcomes of %s', (_, query) => {
  expect(tell(playLink(query))).toMatchSnapshot();
});

it('counts a false failure, which violates no invariant', () => {
  const timeline = playLink(RUNS['a failure that is none']);
  expect(timeline.violations).toEqual([]);
  expect(listAllowedHarms(timeline, timeline.worldAt(timeline.steps)).falseFailures).toMatchObject([{ request: 1 }]);
});

it('judges a branch by its own future', () => {
  const timeline = playLink(STALE_READ);
  const branch = timeline.branchWithOnly(timeline.index.stepAt(1_220_000), []);
  branch.extendTo({ atUs: 1_400_000 });
  const getFact = (run: Timeline) => listRequestOutcomes(run, run.steps)[3]?.fact.kind;
  expect([getFact(timeline), getFact(branch)]).toEqual(['overwritten', 'stored']);
});

it.each([
  [
    'servers=3&seed=1&reads=local&latency=5-60ms&do=set-x-1@600ms,get-x@654ms,get-x-at-S1@697ms',
    750,
    'In fact: stale, missed x=1: an earlier read got 1.',
  ],
  [
    'servers=3&clients=2&reads=lease&noOpOnElection=on&timeout=300-600ms&do=set-x-1@700ms,cut-off-S1@800ms,time-out-S2@801ms,add-x-5-at-S2-by-C2@850ms,drop-S2-C2-1@890ms,get-x-at-S2@890ms,get-x-at-S1@930ms',
    1100,
    'In fact: stale, missed x+5: an earlier read got 6.',
  ],
  ['servers=3&sessions=sessions&do=set-x-1-at-S1@10ms', 100, 'C1 got no session, so it never sent x=1.'],
  [
    'servers=3&clientRetries=3&do=cut-off-S1@390ms,set-x-1-at-S1@400ms,set-y-2@900ms',
    1000,
    'C1 sent x=1 and is waiting. In fact: on 1 of 3 servers.',
  ],
  ['servers=3&reads=readIndex&do=get-x-at-S2@500ms,drop-C1-S2-1@501ms', 518, 'In fact: not answered yet.'],
  ['servers=3&do=set-x-1@400ms,cas-x-9-4@500ms,drop-S1-C1-2@540ms', 1600, 'In fact: comparison failed, no change.'],
  [
    'servers=5&membership=single&do=remove-server-S5@500ms,cut-off-leader@700ms,set-x-1@710ms',
    760,
    'In fact: on 1 of 4 servers.',
  ],
])('says of %s at %i ms: %s', (query, atMs, sentence) => {
  expect(tell(playLink(query, atMs))).toContain(sentence);
});

it('says that a leader which held a read found no majority, and stepped down', () => {
  const timeline = playLink(
    'servers=3&reads=readIndex&noOpOnElection=on&do=cut-off-S1@390ms,get-x-at-S1@400ms,heal@860ms',
  );
  const history = runToCompletion(
    traceCommand(timeline, at(listRequestOutcomes(timeline, timeline.steps), 0), timeline.steps),
  );
  expect(history?.obstacles.map(({ kind }) => kind)).toEqual(['noMajority', 'steppedDown']);
});

describe('the choice of rows', () => {
  const timeline = playLink(`${STALE_READ},set-z-1@1500ms,set-z-2@1700ms`);
  const choose = (atMs: number, limit: number, hidesFacts = false): string[] =>
    chooseRequests(timeline, timeline.index.stepAt(atMs * 1000), limit, hidesFacts).outcomes.map(({ operation }) =>
      formatRequestLabel(operation),
    );

  it('is the newest requests while all is ordinary', () => {
    expect([choose(100, 3), choose(450, 1), choose(600, 2)]).toEqual([[], ['x=7'], ['y=2', 'x=7']]);
  });

  it('has a request that still waits after two later ones have ended', () => {
    expect(choose(1223, 3)).toEqual(['x=8', 'x=9', 'get x']);
  });

  it('prefers a broken guarantee to an unknown outcome, and keeps the newest request', () => {
    expect(choose(2000, 3)).toEqual(['x=8', 'get x', 'z=2']);
    expect(choose(2000, 2)).toEqual(['get x', 'z=2']);
  });

  it('gives a single line to trouble until the next request is sent', () => {
    expect([choose(1400, 1), choose(1510, 1)]).toEqual([['get x'], ['z=1']]);
  });

  it('gives a single line to a write that is stuck, and not to a later one that went well', () => {
    const split = playLink('servers=3&do=cut-off-S1@390ms,set-x-1-at-S1@900ms,set-y-2@910ms', 1100);
    expect(chooseRequests(split, split.steps, 1, false).outcomes).toMatchObject([{ operation: { key: 'x' } }]);
  });

  it('does not show by its choice what a question hides', () => {
    expect(choose(2000, 2, true)).toEqual(['z=1', 'z=2']);
  });
});
