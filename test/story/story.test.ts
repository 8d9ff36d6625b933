import { describe, expect, it } from 'vitest';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { Log } from '#raft/log.ts';
import { BLOCK_STEPS, listStoryRows } from '#story/rows.ts';
import {
  buildStory,
  listStepNumbers,
  type Story,
  type StoryOptions,
  sliceStory,
  splitAtFirstDifference,
} from '#story/story.ts';
import { startsElection } from '#story/story-step.ts';
import { nameEntries } from '#texts/describe/story/context.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';
import { inOrder, patternOf } from '../text-patterns.ts';
import { playForStory, SAMPLE_RUNS } from './samples.ts';

function tell(scenario: object, untilMs: number, options: Partial<StoryOptions> = {}): Story {
  const { timeline, step } = playForStory(scenario, untilMs);
  return buildStory(timeline, { lastStep: step, ...options });
}

function transcribe(story: Story, texts = en): string {
  return `${formatTranscript(story, { timeline: story.timeline, name: formatAddress, texts }).join('\n')}\n`;
}

const THREE = { servers: 3, network: { latencyMs: 10 }, timers: { scriptMs: { S1: [10] } } };
const submit = (at: number, command: string, more = {}) => ({
  at,
  do: 'submit',
  client: 'C1',
  server: 'S1',
  command,
  ...more,
});

describe.each(Object.entries(SAMPLE_RUNS))('%s', (name, { scenario, untilMs }) => {
  const story = tell(scenario, untilMs);

  it('takes at most ten rows, with only retries folded', () => {
    expect(story.items.filter(({ kind }) => kind !== 'quiet').length).toBeLessThanOrEqual(10);
    expect(story.items.filter((item) => item.kind === 'fold' && item.reason !== 'retries')).toEqual([]);
  });

  it('reads as in its transcript', async () => {
    await expect(`${transcribe(story)}\n${transcribe(story, zhHans)}`).toMatchFileSnapshot(`transcripts/${name}.txt`);
  });
});

it('says how far a row has come', () => {
  const scenario = { ...THREE, actions: [submit(50, 'set x 1')] };
  const lastLine = (ms: number) => transcribe(tell(scenario, ms)).trim().split('\n').at(-1)?.trim();
  expect([10, 20, 30, 70, 80, 90].map(lastLine)).toMatchSnapshot();
});

it('cuts one of two crossing elections in two, and names the split vote', () => {
  const scenario = { servers: 2, network: { latencyMs: 10 }, timers: { scriptMs: { S1: [10], S2: [10] } } };
  expect(transcribe(tell(scenario, 35))).toMatchSnapshot();
});

it('tells a read with its round of heartbeats, and a snapshot with its chunks, in one row each', () => {
  const raft = { reads: 'readIndex', snapshotEntries: 3, snapshotChunk: 1 };
  const writes = ['a', 'b', 'c'].map((key, index) => submit(50 + 50 * index, `set ${key} 1`));
  const actions = [
    { at: 45, do: 'crash', server: 'S3' },
    ...writes,
    submit(250, 'get a'),
    { at: 300, do: 'restart', server: 'S3' },
  ];
  const text = transcribe(tell({ ...THREE, raft, actions }, 600));
  expect(text).toMatchSnapshot();
});

it('names lost replies together, and quotes a command that is a bare number', () => {
  const cuts = ['S2', 'S3'].map((from) => ({ at: 45, do: 'cut', from, to: 'S1' }));
  const text = transcribe(tell({ ...THREE, actions: [...cuts, submit(50, 'set x 1')] }, 78));
  expect(text).toMatchSnapshot();
  const context = { timeline: tell(THREE, 0).timeline, name: formatAddress, texts: en };
  const log = Log.of([{ term: 1, command: { kind: 'client', operation: { kind: 'run', name: '7' } } }]);
  expect(nameEntries({ log, first: 1, last: 1 }, context)).toBe('“7”');
});

describe('a step that goes against Raft', () => {
  it('is found although it changes only a reply', () => {
    const late = { ...SAMPLE_RUNS['late-heartbeat'].scenario, broken: ['dropStaleAppends', 'answerOwnLength'] };
    expect(transcribe(tell(late, 135))).toMatchSnapshot();
  });

  it('is found although a custom rule says no and leaves no event', () => {
    const text = transcribe(tell({ ...THREE, rules: { stepDown: 'false' } }, 25));
    expect(text).toMatchSnapshot();
  });

  it('says what Raft would do where a rule refuses to commit', () => {
    const text = transcribe(
      tell({ ...THREE, rules: { commit: 'copies == servers' }, actions: [submit(50, 'set x 1')] }, 100),
    );
    expect(text).toContain(fillTemplate(en.story.deviations.commits, { entries: 'x=1', stored: 2, voters: 3 }));
  });

  it.each(['answerOnAppend', 'matchWholeLog', 'leaderOverwrites'])('says what %s changes', (rule) => {
    const actions = [submit(50, 'set x 1'), submit(51, 'set x 2')];
    expect(transcribe(tell({ ...THREE, broken: [rule], actions }, 85))).toMatchSnapshot();
  });

  it('does not name a secret rule', () => {
    const scenario = { ...SAMPLE_RUNS['late-heartbeat'].scenario, broken: ['answerOwnLength'], secret: true };
    const text = transcribe(tell(scenario, 135));
    expect(text).toContain(fillTemplate(en.story.deviations.other, { who: 'S2' }));
    expect(text).not.toContain(en.brokenRules.answerOwnLength);
  });
});

describe('a transfer to a crashed server', () => {
  const actions = [
    { at: 200, do: 'crash', server: 'S2' },
    { at: 210, do: 'transfer', server: 'S1', to: 'S2' },
  ];
  const scenario = { ...THREE, raft: { leadershipTransfer: true }, actions };

  it('has a row in which the leader gives up', () => {
    expect(transcribe(tell(scenario, 1000))).toMatch(/S1 aborts the transfer/);
  });

  it('has one row and one fold for a lasting override of its timeout', () => {
    const override = { at: 100, do: 'decide', server: 'S1', rule: 'transferTimeoutRule', answer: false, lasting: true };
    const text = transcribe(tell({ ...scenario, actions: [override, ...actions, submit(600, 'set x 1')] }, 1000));

    expect(text.match(/S1 overrides/g)).toHaveLength(1);
    expect(text).toMatch(patternOf(en.story.folds.overrides));
  });
});

it('has a row in which the leader gives up adding a server that does not catch up', () => {
  const raft = { membership: 'single', noOpOnElection: true, catchUpRounds: 3 };
  const actions = [
    { at: 100, do: 'join', server: 'S4' },
    { at: 100, do: 'crash', server: 'S4' },
    { at: 200, do: 'addServer', server: 'S1', add: 'S4' },
  ];
  const { timeline } = tell({ ...THREE, raft, actions }, 1000);
  const facts = listStoryRows(timeline, 1, timeline.steps).flatMap(({ steps }) => steps.flatMap((step) => step.facts));
  expect(facts.flatMap((fact) => (fact.type === 'ChangeAnswered' ? fact.status : []))).toEqual(['TIMEOUT']);
});

describe('folds and quiet stretches', () => {
  it('fold elections that nobody wins', () => {
    const actions = ['S2', 'S3'].map((server) => ({ at: 0, do: 'crash', server }));
    const story = tell({ ...THREE, actions }, 3000);
    const size = story.timeline.termChanges.length - 3;
    expect(story.items.map(({ kind }) => kind)).toEqual(['fault', 'election', 'fold', 'election']);
    expect(transcribe(story)).toContain(`+  ${fillTemplate(en.story.folds.elections, { size })}`);
  });

  it('fold the refusals between many candidates', () => {
    const text = transcribe(
      tell({ servers: 4, network: { latencyMs: 10 }, raft: { electionTimeoutMs: [150, 150] } }, 200),
    );
    expect(text.match(new RegExp(patternOf(en.story.elections.split), 'g'))).toHaveLength(1);
    expect(text).toMatchSnapshot();
  });

  it('fold many commands, and count the heartbeats after them', () => {
    const text = transcribe(tell({ ...THREE, actions: [submit(100, 'add n 1', { every: 100, until: 2000 })] }, 3000));
    expect(text).toMatchSnapshot();
  });

  it('fold what does not concern the subject', () => {
    const { scenario, untilMs } = SAMPLE_RUNS['two-leaders'];
    const whole = tell(scenario, untilMs);
    const [win = 0] = whole.items.filter(({ kind }) => kind === 'election').flatMap(listStepNumbers);
    const kinds = (options: Partial<StoryOptions>) =>
      tell(scenario, untilMs, options)
        .items.map(({ kind }) => kind)
        .join(' ');
    expect(kinds({ subject: { kind: 'event', step: win } })).toBe('fault fold election fold');
    expect(kinds({ subject: { kind: 'host', address: 2 } })).toBe('fault command append fold fault append');
    expect(kinds({ subject: { kind: 'entry', index: 1 } })).toBe('fault fold election fold fault append');
  });
});

it('explains no quiet step, and replays only the blocks of its window', () => {
  const { timeline } = playForStory(THREE, 60_000);
  const visited: boolean[] = [];
  const visitRuns = timeline.visitRuns.bind(timeline);
  timeline.visitRuns = (from, to, visit, explains) =>
    visitRuns(from, to, (run) => visited.push(run.explaining) > 0 && visit(run), explains);
  expect(listStoryRows(timeline, 3 * BLOCK_STEPS + 200, 3 * BLOCK_STEPS + 500)).toEqual([]);
  expect(visited).toEqual(Array(500).fill(false));
});

it('shares the rows of two runs up to their first difference', () => {
  const { scenario, untilMs } = SAMPLE_RUNS['late-heartbeat'];
  const parts = splitAtFirstDifference(tell(scenario, untilMs), tell({ ...scenario, broken: [] }, untilMs));
  const [shared, wrong, right] = parts.map((story) => transcribe(story));
  expect(shared).toMatch(
    inOrder(
      patternOf(en.story.elections.wins, { candidate: 'S1', term: 1 }),
      patternOf(en.story.faults.Crashed, { who: 'S1' }),
    ),
  );
  expect(wrong).toMatchSnapshot();
  expect(right).not.toMatch(patternOf(en.story.logs.erases));
  expect(parts[1].start.hosts[0]?.up).toBe(false);
});

it('does not fold an election as lost while a rival’s pre-vote interrupts it', () => {
  const scenario = { servers: 5, seed: 10, raft: { preVote: true }, actions: [{ at: 500, do: 'crash', server: 'S1' }] };
  const { items } = tell(scenario, 900);
  const folded = items.flatMap((item) => (item.kind === 'fold' && item.reason === 'elections' ? item.rows : []));
  expect(folded.flatMap(({ steps }) => steps.filter(startsElection).map(({ step }) => step))).toEqual([]);
});

it('begins a part of a story with the commits that followers have learnt between its rows', () => {
  const story = tell({ ...THREE, actions: [submit(100, 'set k 1'), { at: 400, do: 'crash', server: 'S3' }] }, 401);
  const { start } = sliceStory(
    story,
    story.items.findIndex(({ kind }) => kind === 'fault'),
  );
  expect(start.hosts.flatMap((host) => getRaftState(host)?.commitIndex ?? [])).toEqual([1, 1, 1]);
});
