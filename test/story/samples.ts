import { compileScript } from '#languages/script/model/compile.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { en } from '#texts/en/index.ts';
import { createFigureInputAt } from '../picture/moments.ts';
import { parseOrThrow, runTimeline } from '../run-timeline.ts';

/** Builds a server from its log, written as `term:value` for writes to x. */
function server(number: number, currentTerm: number, entries: string, more: object = {}): object {
  const log = entries
    .split(' ')
    .map((entry) => ({ term: Number(entry.split(':')[0]), command: `set x ${entry.split(':')[1]}` }));
  return { id: `S${number}`, state: { currentTerm, log, ...more } };
}

const network = { latencyMs: 15 };
const forS5 = { votedFor: 'S5', commitIndex: 1 };
const ledByS1 = { votedFor: 'S1', leaderId: 'S1', commitIndex: 1 };

/** Four classic runs, each with the time up to which it is told. */
export const SAMPLE_RUNS = {
  'figure-8': {
    untilMs: 460,
    scenario: {
      broken: ['commitOldTerm'],
      servers: [
        server(1, 3, '1:1 2:2'),
        server(2, 3, '1:1 2:2', { commitIndex: 1 }),
        server(3, 3, '1:1', forS5),
        server(4, 3, '1:1', forS5),
        server(5, 3, '1:1 3:3', { votedFor: 'S5', down: true }),
      ],
      clients: 0,
      network,
      raft: { electionTimeoutMs: [400, 500] },
      timers: { scriptMs: { S1: [20], S5: [100, 100] } },
      actions: [
        { at: 130, do: 'crash', server: 'S1' },
        { at: 150, do: 'restart', server: 'S5' },
      ],
    },
  },
  'two-leaders': {
    untilMs: 470,
    scenario: {
      servers: [
        server(1, 1, '1:7', {
          role: 'leader',
          votes: ['S1', 'S2', 'S3'],
          commitIndex: 1,
          matchIndex: { S2: 1, S3: 1, S4: 1, S5: 1 },
        }),
        ...[2, 3, 4, 5].map((number) => server(number, 1, '1:7', ledByS1)),
      ],
      clients: 2,
      network,
      raft: { heartbeatMs: 75 },
      timers: { scriptMs: { S3: [160], S4: [280], S5: [300] } },
      actions: [
        {
          at: 10,
          do: 'partition',
          groups: [
            ['S1', 'S2'],
            ['S3', 'S4', 'S5'],
          ],
        },
        { at: 20, do: 'submit', client: 'C1', server: 'S1', command: 'set x 8' },
        { at: 200, do: 'submit', client: 'C2', server: 'S3', command: 'set x 9' },
        { at: 320, do: 'healAll' },
      ],
    },
  },
  'longer-log': {
    untilMs: 345,
    scenario: {
      rules: { vote: '(votedFor == none || votedFor == candidateId) && lastLogIndex >= myLastLogIndex' },
      servers: [
        server(1, 3, '1:1 3:7', { votedFor: 'S1', down: true }),
        ...[2, 3].map((number) => server(number, 3, '1:1 3:7', { votedFor: 'S1', commitIndex: 2 })),
        server(4, 3, '1:1', { commitIndex: 1 }),
        server(5, 3, '1:1 2:4 2:5', { commitIndex: 1 }),
      ],
      network,
      raft: { electionTimeoutMs: [250, 300] },
      timers: { scriptMs: { S2: [290], S3: [440], S4: [450], S5: [220] } },
    },
  },
  'late-heartbeat': {
    untilMs: 240,
    scenario: {
      broken: ['alwaysTruncate'],
      servers: 3,
      network: { latencyMs: 10 },
      timers: { scriptMs: { S1: [10] } },
      actions: [
        { at: 81, do: 'hold', message: 'S1>S2#3' },
        { at: 85, do: 'cut', from: 'S1', to: 'S3', both: true },
        { at: 86, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
        { at: 120, do: 'release', message: 'S1>S2#3' },
        { at: 125, do: 'crash', server: 'S1' },
      ],
    },
  },
} as const;

/** Returns the input for the story of a scenario, from its start. */
export function playForStory(scenario: object, untilMs: number): FigureInput {
  return { ...createFigureInputAt(parseOrThrow({ raftlight: 1, ...scenario }), untilMs), fromUs: 0 };
}

/** Returns the input for the story of a script, up to the end of its last line. */
export function playScriptForStory(text: string): FigureInput {
  const compiled = compileScript(text);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));

  const { scenario, world } = compiled.value;
  const timeline = runTimeline(scenarioToSpec(scenario), { steps: world.step });
  return createFigureInput(scenario, timeline, { step: world.step, atUs: world.nowUs }, 0, en);
}
