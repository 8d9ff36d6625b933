import { describe, expect, it } from 'vitest';
import { chooseEntryName } from '#analysis/logs/entry-name.ts';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { at } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { explainEventInRun } from '#features/debugger/event/explain-event.ts';
import { describeWhyNotAnswer } from '#features/why-not/describe/why-answer.ts';
import { diagnoseWhyNotAt } from '#features/why-not/model/finding.ts';
import { getWhyNotTexts } from '#features/why-not/texts/index.ts';
import { describeSituation } from '#page/headline/situation.ts';
import { computeStoryLayout } from '#picture/story/layout.ts';
import { drawLaneLogs, listShownLogs } from '#picture/story/logs.ts';
import { Log } from '#raft/log.ts';
import { interpreterPort } from '#scenario/code.ts';
import { traceCommand } from '#story/commands/history.ts';
import { deviationNotesPort } from '#story/deviations.ts';
import { listHeadlines } from '#story/headlines.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { listStoryRows } from '#story/rows.ts';
import { buildStory } from '#story/story.ts';
import { formatEntryName } from '#texts/describe/entry-name.ts';
import { describePair, describeTallyHeading } from '#texts/describe/majorities.ts';
import { describeCommandOutcome, describeCommandRow } from '#texts/describe/story/command-history.ts';
import { describeEventInRun } from '#texts/describe/story/event-in-run.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { describeStoryItem, toPlainText } from '#texts/describe/story/story.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { en } from '#texts/en/index.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { Texts } from '#texts/texts.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { editCode, listSmallEdits, withCode } from '../../languages/code/programs.ts';
import { runTimeline } from '../../run-timeline.ts';

const name = formatAddress;
const submit = (atMs: number, command: string, server = 'S1') => ({
  at: atMs,
  do: 'submit',
  client: 'C1',
  server,
  command,
});

function tellStory(timeline: Timeline, texts: Texts = en): string {
  return formatTranscript(buildStory(timeline, { lastStep: timeline.steps }), { timeline, name, texts }).join('\n');
}

function tellHistory(timeline: Timeline, nth: number, texts: Texts = en) {
  const { step: sentStep } = at(
    timeline.appliedActions.filter(({ action }) => action.do === 'tell'),
    nth,
  );
  const history = runToCompletion(traceCommand(timeline, { sentStep }, timeline.steps));
  if (history === null) throw new Error('no command was sent');

  const context = { timeline, name, texts };
  const lines = history.rows.map((row) => ({ step: row.step, text: describeCommandRow(row, context) }));
  return { outcome: describeCommandOutcome(history, context).join(texts.betweenSentences), lines };
}

function tellEvents(timeline: Timeline, texts: Texts = en): string[] {
  return Array.from({ length: timeline.steps }, (_, offset) => {
    const event = pickPrincipalEvent(timeline.eventsOf(offset + 1));
    return event === null ? '' : describeEventInRun(timeline, event, name, texts).sentence;
  });
}

function tellReasons(timeline: Timeline): string {
  const events = Array.from({ length: timeline.steps }, (_, offset) => timeline.eventsOf(offset + 1)).flat();
  return events.map((event) => explainEventInRun(timeline, event, name, en).ruling?.why).join('\n');
}

/** Builds a log from `term:value` for writes to x. */
function toEntries(written: string): { term: number; value: number }[] {
  return written.split(' ').map((entry) => ({ term: Number(entry.split(':')[0]), value: Number(entry.split(':')[1]) }));
}

function toServer(number: number, currentTerm: number, written: string, more: object = {}): object {
  const log = toEntries(written).map(({ term, value }) => ({ term, command: `set x ${value}` }));
  return { id: `S${number}`, state: { currentTerm, log, ...more } };
}

describe('the name of an entry', () => {
  const toLog = (written: string): Log =>
    Log.of(
      toEntries(written).map(({ term, value }) => ({
        term,
        command: { kind: 'client', operation: { kind: 'set', key: 'x', value } },
      })),
    );

  it.each([
    ['1:1 1:2', [2, 2], '1:1 2:3', 'x=2', 'x=2'],
    ['1:1 1:1', [2, 2], '1:1', 'entry 2', '条目 2'],
    ['1:1 3:2', [2, 2], '1:1 2:2', 'entry 2 from term 3', '任期 3 的条目 2'],
    ['1:1 1:2 1:3', [1, 3], '1:1', 'entries 1–3', '条目 1 到 3'],
    ['1:1 2:2 2:3', [1, 3], '1:1 1:4', 'entries 1–3 from terms 1–2', '任期 1 到 2 的条目 1 到 3'],
    ['1:1 1:1', [2, 2], '1:1 1:2', 'entry 2 from term 1 (x=1)', '任期 1 的条目 2（x=1）'],
  ] as const)('in the log %s at %j, beside %s, is “%s”', (own, [first, last], other, english, chinese) => {
    const chosen = chooseEntryName({ log: toLog(own), first, last }, [toLog(other)]);
    expect([en, zhHans].map((texts) => formatEntryName(chosen, texts))).toEqual([english, chinese]);
  });

  it('has its term below a tally, if the candidate has the same command from another term', () => {
    const holders = [1, 2].map((number) => toServer(number, 3, '1:1 3:8', { commitIndex: 2 }));
    const scenario = {
      raftlight: 1,
      servers: [...holders, toServer(3, 3, '1:1 2:8')],
      timers: { scriptMs: { S3: [1] } },
    };
    const timeline = runTimeline(scenario, { steps: 1 });
    const { majorities } = deriveMomentView({ timeline, step: 1, hidden: NOTHING_HIDDEN, stops: [] });
    const { pair, tallies } = majorities;
    if (pair === null) throw new Error('the moment shows no pair');

    expect(describePair(pair, tallies, { name, texts: en })).toBe('S3 lacks entry 2 from term 3');
    expect(describePair(pair, tallies, { name, texts: zhHans })).toContain('任期 3 的条目 2');
    expect(describeTallyHeading(at(tallies, 0), { name, texts: en }).subject).toBe('2, term 3');
  });
});

/** S1 appends a=1 and b=2 in a minority, while S3 wins the other side and commits c=3. */
function splitAndHeal(...beforeHealing: object[]): Timeline {
  const actions = [
    ...['x', 'y', 'z'].map((key, position) => submit(100 + 10 * position, `set ${key} 7`)),
    {
      at: 200,
      do: 'partition',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    },
    submit(210, 'set a 1'),
    submit(225, 'set b 2'),
    { at: 340, do: 'fireTimer', server: 'S3', timer: 'election' },
    submit(500, 'set c 3', 'S3'),
    ...beforeHealing,
    { at: 700, do: 'healAll' },
  ];
  const settings = { network: { latencyMs: [8, 16] }, raft: { electionTimeoutMs: [400, 500] } };
  const timers = { scriptMs: { S1: [20] } };
  return runTimeline({ raftlight: 1, servers: 5, ...settings, timers, actions }, { atUs: 900_000 });
}

describe('two entries that a new leader replaces with one', () => {
  const timeline = splitAndHeal();

  it('are told by the one term that differs', () => {
    const sentence =
      'S2 removes 2 entries from index 4 on: its entry 4 is from term 1, and the leader’s is from term 2.';
    const events = Array.from({ length: timeline.steps }, (_, offset) => timeline.eventsOf(offset + 1)).flat();
    const tell = (texts: Texts) => events.map((event) => explainEventInRun(timeline, event, name, texts).sentence);
    expect(tell(en)).toContain(sentence);
    expect(tell(zhHans)).toContain('S2 从索引 4 起移除 2 个条目：它的条目 4 属于任期 1，而领导者的属于任期 2。');
  });

  it('are both struck out in a story that is too narrow for commands', () => {
    const story = buildStory(timeline, { lastStep: timeline.steps });
    const layout = computeStoryLayout([story], 660, false, true);
    const logs = listStoryRows(timeline, 1, timeline.steps).flatMap(({ steps }) => listShownLogs(timeline, steps));
    const replaced = logs.filter(({ server, removed }) => server.id === 2 && removed);

    expect(layout.showsCommands).toBe(false);
    expect(JSON.stringify(drawLaneLogs(replaced, 0, layout).marks).match(/"data-look":"removed"/g)).toHaveLength(2);
  });
});

describe('entries that a snapshot erases', () => {
  const timeline = splitAndHeal(submit(520, 'set d 4', 'S3'), submit(540, 'set e 5', 'S3'), {
    at: 650,
    do: 'snapshot',
    server: 'S3',
  });

  it('are named in the story', () => {
    expect(tellStory(timeline)).toMatch(/installs? S3’s snapshot up to index 6, which erases a=1 and b=2\./);
    expect(tellStory(timeline, zhHans)).toContain('安装 S3 到索引 6 为止的快照，a=1 和 b=2 因此被移除。');
  });

  it('have a line for each server in the history', () => {
    const erasures = tellHistory(timeline, 3).lines.filter(({ text }) => text.includes('which erases a=1'));
    expect(erasures.map(({ step }) => timeline.index.server(step)).sort()).toEqual([1, 2]);
  });

  it('have their leader step down at its own event, and not at the reply to the client', () => {
    const { lines } = tellHistory(timeline, 3);
    const change = timeline.laneChanges.find(({ address, term }) => address === 1 && term === 2);
    const stepsDown = lines.find(({ text }) => text.includes('steps down'));

    expect(stepsDown?.step).toBe(change?.step);
    expect(stepsDown?.text).not.toContain('C1');
    expect(lines.find(({ text }) => text.startsWith('C1 does not know'))?.step).toBeGreaterThan(
      change?.step ?? Infinity,
    );
  });
});

const THREE = { raftlight: 1, servers: 3, network: { latencyMs: 10 }, timers: { scriptMs: { S1: [20] } } } as const;

it('tells that a wiped disk takes a command with it', () => {
  const actions = [
    { at: 90, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    submit(100, 'set x 1'),
    { at: 150, do: 'wipe', server: 'S1' },
  ];
  const { lines } = tellHistory(runTimeline({ ...THREE, actions }, { atUs: 160_000 }), 0);
  expect(lines.at(-1)?.text).toBe('S1 crashes. S1 loses its disk. S1 loses x=1.');
});

describe('a count of copies', () => {
  const cutOff = (atMs: number, ...servers: string[]) =>
    servers.map((to) => ({ at: atMs, do: 'cut', from: to, to: 'S1' }));

  it('is the leader’s, where the logs show more', () => {
    const actions = [...cutOff(90, 'S3', 'S4', 'S5'), submit(100, 'set x 1')];
    const timeline = runTimeline({ ...THREE, servers: 5, actions }, { atUs: 140_000 });

    expect(tellStory(timeline)).toContain('5 of 5 servers have x=1, but S1 knows of only 2, too few to commit.');
    expect(tellStory(timeline, zhHans)).toContain('5 台服务器中有 5 台存有 x=1，但 S1 只知道其中 2 台，不够提交。');
  });

  it('is not the reason if the entry is from an older term', () => {
    const servers = ['1:1 2:2', '1:1 2:2', '1:1', '1:1', '1:1'].map((log, offset) =>
      toServer(offset + 1, 3, log, { commitIndex: 1 }),
    );
    const actions = ['S2', 'S4', 'S5'].map((to) => ({ at: 41, do: 'cut', from: 'S1', to, both: true }));
    const timeline = runTimeline({ ...THREE, servers, actions }, { atUs: 150_000 });

    expect(tellStory(timeline)).toContain(
      'S1 may not commit x=2 yet: 3 of 5 servers have it, but it is from an older term (2).',
    );
    expect(tellStory(timeline)).not.toContain('too few');
  });
});

describe('the obstacle of a command', () => {
  const hang = (server: string) => ({ at: 90, do: 'setDisk', server, hangs: true });
  const tellOutcome = (more: object, texts: Texts = en, atUs = 200_000): string =>
    tellHistory(runTimeline({ ...THREE, ...more }, { atUs }), 0, texts).outcome;

  it('is the followers’ disks, if they hang', () => {
    const actions = [hang('S2'), hang('S3'), submit(100, 'set x 1')];
    expect(tellOutcome({ actions })).toContain('S1 cannot reach a majority. S2 and S3 cannot reply.');
  });

  it('is the leader’s own disk, if that hangs', () => {
    const actions = [hang('S1'), submit(100, 'set x 1')];
    expect(tellOutcome({ actions })).toContain('S1’s disk has stalled, so S1 cannot store x=1.');
    expect(tellOutcome({ actions }, zhHans)).toContain('S1 的磁盘卡住了');
  });

  it('is no disk for a read, which nobody writes', () => {
    const raft = { reads: 'readIndex', noOpOnElection: true };
    expect(tellOutcome({ raft, actions: [hang('S2'), hang('S3'), submit(100, 'get x')] }, en, 115_000)).toBe(
      'C1 has no result for “get x”.',
    );
  });

  it('is the new leader’s lack of an entry of its own term', () => {
    const actions = [
      submit(100, 'set x 1'),
      { at: 125, do: 'crash', server: 'S1' },
      { at: 130, do: 'fireTimer', server: 'S2', timer: 'election' },
    ];
    const more = {
      servers: 5,
      actions: [...['S3', 'S4', 'S5'].map((to) => ({ at: 95, do: 'cut', from: 'S1', to })), ...actions],
    };
    expect(tellOutcome(more, en, 250_000)).toContain(
      'S2 can commit x=1 only together with an entry from its own term.',
    );
  });

  it('is the same for a read', () => {
    const more = { raft: { reads: 'readIndex', noOpOnElection: false }, actions: [submit(100, 'get x')] };
    expect(tellOutcome(more)).toContain('S1 may not answer until it has committed an entry from its own term.');
  });
});

it('calls a refused pre-vote by its name in the headline', () => {
  const actions = [{ at: 150, do: 'fireTimer', server: 'S2', timer: 'election' }];
  const timeline = runTimeline({ ...THREE, raft: { preVote: true }, actions }, { atUs: 165_000 });
  const refusal = listHeadlines(timeline, 1, timeline.steps).find(({ fact }) => fact.kind === 'refuses');

  expect(refusal && describeHeadline(refusal.fact, { timeline, name, texts: en }).main).toMatch(
    /refuses S2 a pre-vote/,
  );
});

describe('candidates whose messages are all lost', () => {
  const scriptMs = { S1: [20], S2: [20], S3: [20] };
  const timeline = runTimeline({ ...THREE, network: { lossPercent: 100 }, timers: { scriptMs } }, { atUs: 140_000 });

  it('resend their requests, and have no heartbeat', () => {
    expect(tellEvents(timeline)).toContain('S1 still lacks replies, so it resends its RequestVote to S2 and S3.');
    expect(tellEvents(timeline, zhHans)).toContain('S1 还没有收齐应答，于是向 S2 和 S3 重发 RequestVote。');
    expect(tellEvents(timeline).join()).not.toContain('heartbeat');
  });

  it('have not split the vote', () => {
    expect(tellStory(timeline)).toContain('starts an election');
    expect(tellStory(timeline)).not.toContain('Split vote');
  });
});

describe('an answer to “Why not?”', () => {
  function tellAnswer(more: object, atUs: number, question: Parameters<typeof diagnoseWhyNotAt>[2]): string {
    const timeline = runTimeline({ ...THREE, ...more }, { atUs });
    const finding = { ...diagnoseWhyNotAt(timeline, timeline.steps, question), outlook: null };
    return describeWhyNotAnswer(finding, { name, texts: getWhyNotTexts('en') }).join(' ');
  }

  it('asks for no more copies of an entry that it calls committed', () => {
    const answer = tellAnswer({ actions: [submit(100, 'set x 1')] }, 125_000, { kind: 'commit', index: 1, term: 1 });
    expect(answer).toContain('S1 has to know of copies on 2 of 3 servers to mark the entry as committed');
  });

  it('does not say that a committed entry from an older term has yet to be committed', () => {
    const actions = [
      submit(100, 'set x 1'),
      { at: 125, do: 'crash', server: 'S1' },
      { at: 130, do: 'fireTimer', server: 'S2', timer: 'election' },
      { at: 155, do: 'crash', server: 'S3' },
      submit(160, 'set y 2', 'S2'),
    ];
    const answer = tellAnswer({ actions }, 200_000, { kind: 'commit', index: 1, term: 1 });
    expect(answer).toContain('is committed and cannot be lost');
    expect(answer).toContain('A leader marks an entry from an older term as committed only along with a current one');
  });

  describe('about an entry on one server', () => {
    const crash = (atMs: number, ...servers: string[]) => servers.map((server) => ({ at: atMs, do: 'crash', server }));
    const entry = { index: 1, term: 1 };

    it('does not say “yet” of a commit that every server has forgotten', () => {
      const actions = [submit(100, 'set x 1'), ...crash(200, 'S1', 'S2', 'S3')];
      expect(tellAnswer({ actions }, 210_000, { kind: 'commit', ...entry })).toContain(
        'no server knows that right now',
      );
    });

    it('starts with that server’s crash, and not with the missing leader', () => {
      const actions = [submit(100, 'set x 1'), ...crash(200, 'S1', 'S2')];
      expect(tellAnswer({ actions }, 210_000, { kind: 'apply', server: 2, ...entry })).toBe(
        'S2 has not applied index 1. S2 has crashed, so even if it applied the entry before, it has to do so again after a restart.',
      );
    });

    it('says that no running server has the entry, so that no election would help', () => {
      const actions = [
        { at: 90, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
        submit(100, 'set x 1'),
        ...crash(150, 'S1'),
      ];
      for (const kind of ['store', 'apply'] as const) {
        const answer = tellAnswer({ actions }, 160_000, { kind, server: 2, ...entry });
        expect(answer).toContain('The entry is only on S1, which is not running.');
      }
    });

    it('names the committed entry that rules it out', () => {
      const servers = [
        toServer(1, 3, '1:1 2:2 2:3', { commitIndex: 1 }),
        ...[2, 3].map((number) => toServer(number, 3, '1:1 3:4', { commitIndex: 2 })),
      ];
      const more = { servers, timers: {}, actions: crash(1, 'S3') };
      expect(tellAnswer(more, 5000, { kind: 'apply', server: 2, index: 3, term: 2 })).toBe(
        'S2 has not applied index 3. Entry 2 from term 3 is already committed, and this entry conflicts with it.',
      );
    });
  });

  it('does not wait for a server to learn the leader once it has refused the last attempt', () => {
    const actions = [
      { at: 30, do: 'cut', from: 'S1', to: 'S3' },
      { at: 10, do: 'crash', server: 'S3' },
      { at: 50, do: 'restart', server: 'S3' },
      submit(60, 'set x 1', 'S3'),
    ];
    expect(tellAnswer({ actions }, 75_000, { kind: 'answer', client: 101, request: 1 })).toBe(
      'C1 sent x=1 and is waiting. In fact: in no log. S3 could not serve the request, and its reply has not reached C1.',
    );
  });

  it('names the timeout that comes before pre-votes', () => {
    const answer = tellAnswer({ raft: { preVote: true } }, 150_000, { kind: 'stand', server: 2 });
    expect(answer).toContain('S2 starts an election only after a timeout and with pre-votes from 2 of 3 servers');
  });

  it('does not advise unfreezing a server that is no voter', () => {
    const more = { configuration: ['S1', 'S2'], actions: [{ at: 50, do: 'pause', server: 'S3' }] };
    expect(tellAnswer(more, 100_000, { kind: 'stand', server: 3 })).toBe(
      'S3 is not a candidate. S3 is not a voter, so it does not start an election.',
    );
  });

  it('does not tell a one-way cut as a two-way one, and neither does a history', () => {
    const actions = [...['S2', 'S3'].map((to) => ({ at: 90, do: 'cut', from: 'S1', to })), submit(100, 'set x 1')];
    expect(tellAnswer({ actions }, 140_000, { kind: 'commit', index: 1, term: 1 })).toContain(
      'S2 and S3 have no two-way connection to S1',
    );
    expect(tellHistory(runTimeline({ ...THREE, actions }, { atUs: 140_000 }), 0).outcome).toContain(
      'S1 has no two-way connection to S2 and S3.',
    );
  });
});

it('does not claim that a leader copies an entry to a crashed server', () => {
  const actions = [{ at: 90, do: 'crash', server: 'S3' }, submit(100, 'set x 1')];
  const timeline = runTimeline({ ...THREE, actions }, { atUs: 115_000 });
  expect(describeSituation({ timeline, step: timeline.steps }, { name, texts: en }).sentence).toBe(
    'The leader, S1, copies x=1 with AppendEntries.',
  );
});

it('tells a skipped entry once, although a restarted leader skips it again', () => {
  const actions = [
    submit(100, 'set x 1'),
    { ...submit(200, 'set y 2'), client: 'C2' },
    submit(300, 'set z 3'),
    { at: 400, do: 'crash', server: 'S1' },
    { at: 405, do: 'restart', server: 'S1' },
    { at: 410, do: 'fireTimer', server: 'S1', timer: 'election' },
  ];
  const raft = { sessions: 'sessions', sessionLimit: 1, noOpOnElection: true };
  const timeline = runTimeline({ ...THREE, clients: 2, raft, actions }, { atUs: 500_000 });
  const { outcome, lines } = tellHistory(timeline, 2);

  expect(lines.filter(({ text }) => text.includes('skips index 6'))).toHaveLength(2);
  expect(outcome.match(/did not run entry/g)).toHaveLength(1);
  expect(tellHistory(timeline, 2, zhHans).outcome).toContain('S1 没有执行条目');
});

describe('a client without a session', () => {
  const raft = { sessions: 'sessions', clientTimeoutMs: 100 };

  it('is told nothing if its request for one is lost', () => {
    const actions = [{ at: 90, do: 'crash', server: 'S2' }, submit(100, 'set x 1', 'S2')];
    const story = tellStory(runTimeline({ ...THREE, raft, actions }, { atUs: 250_000 }));

    expect(story).toContain('C1 has no session, so it gives up without sending x=1.');
    expect(story).not.toContain('is told');
  });

  it('hears nothing about its command from a leader that answers the registration early', () => {
    const scenario = { ...THREE, raft, broken: ['answerOnAppend'], actions: [submit(100, 'set x 1')] };
    const timeline = runTimeline(scenario, { atUs: 150_000 });
    const story = tellStory(timeline);

    expect(story).toContain('S1 answers C1’s session request with “ok”.');
    expect(story).toContain('C1 gets no session ID. C1 has no session, so it gives up without sending x=1.');
    expect(story).not.toMatch(/is done|session 0/);
    expect(tellStory(timeline, zhHans)).toContain('C1 没有得到会话编号。');
  });
});

it('tells a timer’s duration as its setting, because a slow clock takes longer', () => {
  const timeline = runTimeline({ ...THREE, clocks: { S1: { ratePpm: 800_000 } } }, { steps: 1 });
  const [event] = timeline.eventsOf(0).filter(({ fact, server }) => fact.type === 'TimerSet' && server === 1);

  expect(event?.fact).toMatchObject({ delayUs: 20_000, dueAtUs: 25_000 });
  expect(event && describeEventInRun(timeline, event, name, en).sentence).toBe('S1 sets its election timer to 20 ms.');
});

describe('a difference from the original code', () => {
  async function tellEdit(changes: Record<string, string | null>): Promise<string> {
    await Promise.all([interpreterPort.load(), deviationNotesPort.load()]);
    const { spec } = runTimeline({ ...THREE, servers: 4 }, { steps: 1 });
    return tellStory(runTimeline(withCode(spec, editCode(changes)), { atUs: 60_000 }));
  }

  it('names every server to which a message is not sent', async () => {
    expect(await tellEdit({ 'request.send': null })).toContain('S1 does not send S2, S3 and S4 a RequestVote.');
  });

  it('follows the arrival of the vote that the code does not count', async () => {
    expect(await tellEdit({ 'voteReply.stale': 'if term <= currentTerm or role != candidate:' })).toMatch(
      /S1 receives a vote from S2\.\s+! +On S1, votes is \[S1\]\. In the original code, it would be \[S1, S2\]\./,
    );
  });
});

it('gives the reasons for which a change of members can be refused', () => {
  const actions = [{ at: 100, do: 'addServer', server: 'S1', add: 'S2' }];
  const timeline = runTimeline({ ...THREE, raft: { membership: 'single' }, actions }, { atUs: 110_000 });
  expect(tellEvents(timeline)).toContain(
    'S1 replies REFUSED: the change is redundant, invalid or ruled out by the settings.',
  );
});

it('allows that two logs start to differ at the rejected index itself', () => {
  const servers = ['1:1 2:2', '1:1', '1:1'].map((log, offset) => toServer(offset + 1, 2, log));
  const timeline = runTimeline({ ...THREE, servers }, { atUs: 70_000 });
  expect(tellReasons(timeline)).toContain(
    'after index 2. S1 takes that to mean that the logs differ there or further back',
  );
});

describe('the story of a random run', () => {
  function runSeed(seed: number, ...broken: BrokenRuleName[]): Timeline {
    const { spec, faultySteps } = runSwarm(seed, (universe) => ({ ...universe, broken }));
    return runTimeline(spec, { steps: Math.min(600, faultySteps) });
  }

  function tellRows(timeline: Timeline): string {
    const context = { timeline, name, texts: en };
    const rows = listStoryRows(timeline, 1, timeline.steps);
    return rows.map((row) => toPlainText(describeStoryItem(row, context), context)).join('\n');
  }

  it('tells neither several voters nor a match of 0 when one server joins directly', () => {
    const story = tellRows(runSeed(70_098, 'directSwitch'));
    expect(story).toContain('Not Raft at S5: The voters change in one step');
    expect(story).not.toContain('matches up to index 0');
  });

  it('names the learners behind a commit with too few voters', () => {
    expect(tellRows(runSeed(70_083, 'countLearners'))).toContain(
      'Learners count toward a majority. Raft would not commit the new configuration with 1 of 2 copies.',
    );
  });

  it('tells the refusal whose term is not adopted', () => {
    expect(tellRows(runSeed(70_101, 'preVoteRefusalKeepsTerm'))).toMatch(
      /S2 would vote for S1\. S1 receives .* from S3\. Not Raft at S1/,
    );
  });

  it('does not suggest that a vote which was never given is being written', () => {
    expect(tellRows(runSeed(70_119, 'preVotesCount'))).toContain('counts S2’s vote, but S2’s disk has no such vote.');
  });

  it('tells only the start of a catch-up', () => {
    expect(tellRows(runSeed(70_027))).toContain('S1 starts updating S3.');
  });

  it('says in the outcome that a committed command was not run', () => {
    const timeline = runSeed(70_045);
    const nth = timeline.appliedActions.filter(({ action, step }) => action.do === 'tell' && step < 524).length;
    expect(tellHistory(timeline, nth).outcome).toBe(
      'y+8 is committed as entry 28. S1 did not run entry 28, and reported that the session had expired.',
    );
  });
});

it('gives Raft’s own check under edited code, and does not call it the reason', async () => {
  await Promise.all([interpreterPort.load(), deviationNotesPort.load()]);
  const edit = listSmallEdits().find(({ id }) => id.startsWith('command.'));
  if (edit === undefined) throw new Error('the handler of commands has no edit');
  const { spec } = runTimeline({ ...THREE, actions: [submit(100, 'set x 1')] }, { steps: 1 });
  const timeline = runTimeline(withCode(spec, edit.text), { atUs: 400_000 });

  const reasons = tellReasons(timeline);
  expect(reasons).toContain('S1 counts its own vote. What standard Raft checks here: ');
  expect(reasons).toMatch(/What standard Raft checks here: At index 1 /);
  expect(reasons).not.toMatch(/assumes|for this reason/);
});
