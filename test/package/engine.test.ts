import { expect, it } from 'vitest';
import { openRun, parseScenario, type ServerState } from '#package/index.ts';
import { en } from '#texts/en/index.ts';
import { protocolTexts } from '#texts/en/protocols/index.ts';
import { fillTemplate } from '#texts/template.ts';

const THREE = { raftlight: 1, servers: 3 };
const CRASH = { do: 'crash', server: 'S1' } as const;

it('applies an action at the time that the run has reached, even between two events', async () => {
  const run = await openRun(THREE);
  expect(run.play({ ms: 308 }).ms).toBeLessThan(308);
  const crashed = run.act(CRASH);
  expect(crashed.end).toEqual({ step: run.end.step + 1, ms: 308 });
  const again = await openRun(crashed.scenario);
  again.play({ step: crashed.end.step });
  expect(again.state().hash).toBe(crashed.state().hash);
});

it('applies an action right after the event that the run has reached', async () => {
  const run = await openRun(THREE);
  const { ms } = run.play({ step: 5, ms: 2000 });
  expect(run.act(CRASH).end).toEqual({ step: 6, ms });
});

it('reports what play expects when given a bare number', async () => {
  const run = await openRun(THREE);
  expect(() => run.play(2000 as never)).toThrow('play expects { ms: 2000 } for a time, or { step: 2000 } for an event');
});

it('has a type that covers every field of a server’s state', async () => {
  const [server] = (await openRun(THREE)).state().servers;
  const durable = { currentTerm: 0, votedFor: null, log: [] };
  expect(server).toEqual({
    ...durable,
    id: 'S1',
    up: true,
    paused: false,
    role: 'follower',
    commitIndex: 0,
    lastApplied: 0,
    leaderId: null,
    kv: {},
    configuration: { voters: ['S1', 'S2', 'S3'], learners: [], old: null },
    snapshot: null,
    disk: durable,
    pendingWrites: 0,
  } satisfies ServerState);
});

it('parses a scenario inside a Markdown code block, and reports positions in the original text', () => {
  const json = JSON.stringify(THREE);
  for (const text of [`\`\`\`json\n${json}\n\`\`\``, `Try this:\r\n\r\n  ~~~\r\n  ${json}\r\n  ~~~\r\nIt fails.`])
    expect(parseScenario(text).scenario).toEqual(THREE);
  expect(() => parseScenario('Mine:\n```\n{ "raftlight": 1,\n  "servers": 30 }\n```')).toThrow(/line 4/);
});

it('tells the story of a run, or of a part of it', async () => {
  const run = await openRun({ ...THREE, timers: { scriptMs: { S1: [10] } }, actions: [{ at: 100, ...CRASH }] });
  run.play({ ms: 120 });
  const [election, crash] = run.story().rows;
  expect(election).toMatchObject({
    kind: 'election',
    ms: 10,
    text: fillTemplate(en.story.elections.wins, { candidate: 'S1', term: 1 }),
  });
  expect(crash).toMatchObject({ kind: 'fault', ms: 100, text: 'S1 crashes.' });
  expect(run.story({ from: crash?.steps[0] ?? 0 }).rows).toEqual([crash]);
  expect(run.story({ until: 1 }).rows.map(({ text }) => text)).toEqual([
    fillTemplate(en.story.elections.starts, { candidate: 'S1', term: 1 }),
  ]);
});

it('tells the story of a small protocol', async () => {
  const run = await openRun('scene:happens-before');
  run.play({ ms: 10 });
  expect(run.story().rows.map(({ text }) => text)).toEqual([
    fillTemplate(protocolTexts.eventTitles.event, { event: 'a', who: 'p1.' }),
  ]);
});
