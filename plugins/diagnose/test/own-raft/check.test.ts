import { describe, expect, it } from 'vitest';
import { runToCompletionAsync } from '#base/job.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { sampleCases } from '../../../../test/level.ts';
import { checkTraces } from '../../src/model/own-raft/read-trace.ts';
import { createSampleTrace } from './samples.ts';
import {
  checkTraceLines,
  createTraceSources,
  simulateToTraceLines,
  type TraceJsonObject,
  type WrittenTraceLine,
} from './trace-writer.ts';
import { createRandomTrace, runBrokenRuleTraceTrial } from './trials.ts';

const CLEAN = { dangers: [], mistakes: [], stalls: [], isJudged: true };
const correctTrace = createSampleTrace();
const callOf = (line: WrittenTraceLine): unknown =>
  line.type === 'MessageReceived' ? line.message?.['type'] : line.type;
const minimalTrace = correctTrace.filter(
  ({ type }) => !['MessageSent', 'WriteCompleted', 'Applied', 'Crashed'].includes(type),
);

describe('a correct Raft is not flagged', () => {
  it.each(sampleCases([1, 3, 36, 96], 4))('in the random cluster %i', async (seed) => {
    expect(await checkTraceLines(createRandomTrace(seed).lines)).toMatchObject(CLEAN);
  });

  it('with a minimal trace', async () => {
    expect(await checkTraceLines(minimalTrace.map((line) => ({ ...line, answer: undefined })))).toMatchObject(CLEAN);
  });

  it('with twelve servers', async () => {
    expect(await checkTraceLines(createSampleTrace([], 12))).toMatchObject({ ...CLEAN, names: { length: 12 } });
  });

  it('for threads that outlive their server, also into the next test', async () => {
    const late = { ...correctTrace.find(({ type }) => type === 'TimerFired') };
    const next = correctTrace.map((line) => ({ ...line, run: Number(line['run']) + 10 }));
    const clusters = await runToCompletionAsync(
      checkTraces(await createTraceSources([...correctTrace, late, ...next, late])),
    );
    expect(clusters).toMatchObject([
      { ...CLEAN, outlived: 1 },
      { ...CLEAN, outlived: 1 },
    ]);
  });
});

describe('a broken rule is reported at its event', () => {
  const CASES: [BrokenRuleName, number, string][] = [
    ['commitOldTerm', 12, 'commitsOlderTerm'],
    ['trustHeartbeats', 2, 'acceptsMismatch'],
    ['commitGoesBack', 12, 'commitFalls'],
    ['matchWholeLog', 1, 'matchesTooMuch'],
    ['ignoreTermInAnswers', 5, 'ignoresTerm'],
    ['replyBeforeDurable', 7, 'voteUnsaved'],
    ['preVoteIgnoresLog', 11, 'preVotesForOlderLog'],

    ['directSwitch', 2, 'changesTooMany'],
    ['refusalKeepsTimer', 2, 'keepsTimer'],
  ];

  it.each(sampleCases(CASES, 6))('%s', async (rule, seed, said) => {
    expect(await runBrokenRuleTraceTrial(seed, rule)).toMatchObject({ outcome: 'at its event', said });
  });

  it('with indexes from 0, and names in another spelling', async () => {
    const lines = createSampleTrace(['forgetTailOnRestart']);
    const respelled = JSON.stringify(lines.map((line) => ({ ...line, snapshotIndex: undefined })))
      .replace(
        /("(?:\w+Index|index|leaderCommit)":)(\d+)/g,
        (_, name: string, index: string) => `${name}${Number(index) - 1}`,
      )
      .replace(/"\w+":/g, (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`));
    const [wanted] = (await checkTraceLines(lines)).dangers;
    const { dangers, shift } = await checkTraceLines(JSON.parse(respelled) as TraceJsonObject[]);
    expect([shift, dangers[0]?.kind, dangers[0]?.values]).toEqual([1, 'losesState', wanted?.values]);
  });

  it('a snapshot whose term is forgotten in a restart', async () => {
    const place = correctTrace.findLastIndex(({ type }) => type === 'Started');
    const started = { ...correctTrace[place], log: [], commitIndex: 2, snapshotIndex: 2 };
    const withTerm = (snapshotTerm: number) =>
      checkTraceLines([...correctTrace.slice(0, place), { ...started, snapshotTerm }]);
    expect(await withTerm(1)).toMatchObject(CLEAN);
    expect((await withTerm(0)).dangers).toMatchObject([{ kind: 'snapshotsOtherTerm', place: { line: place + 1 } }]);
  });

  it('an entry that is applied twice', async () => {
    const place = correctTrace.findIndex(({ type }) => type === 'Applied');
    const { dangers } = await checkTraceLines([...correctTrace.slice(0, place + 1), ...correctTrace.slice(place)]);
    expect(dangers).toMatchObject([{ kind: 'appliesAgain', place: { line: place + 2 } }]);
  });
});

describe('a bug that only prevents progress is listed as harmless', () => {
  const kindsIn = async (lines: readonly TraceJsonObject[]) =>
    (await checkTraceLines(lines)).harmless.map(({ kind }) => kind);

  it.each<[BrokenRuleName, number, string]>([
    ['preVoteIgnoresLeader', 11, 'preVotesDespiteLeader'],
    ['preCandidateTrustsLeader', 5, 'refusesVote'],
    ['dropStaleAppends', 5, 'ignoresOldLeader'],
    ['neverRollBack', 6, 'neverGoesBack'],
  ])('%s', async (rule, seed, kind) => {
    expect(await kindsIn(createRandomTrace(seed, [rule]).lines)).toContain(kind);
    expect(await kindsIn(createRandomTrace(seed).lines)).not.toContain(kind);
  });

  it('timeouts that are not random', async () => {
    const alone = (broken: readonly BrokenRuleName[]) => {
      const actions = (['S2', 'S3'] as const).map((server) => ({ at: 0, do: 'crash', server }) as const);
      return simulateToTraceLines({ ...scenarioToSpec({ raftlight: 1, servers: 3, actions }), broken }, 300);
    };
    expect(await kindsIn(alone(['sameTimeoutAgain']))).toEqual(['waitsEqually']);
    expect(await kindsIn(alone([]))).toEqual([]);
  });
});

describe('a file for each process, with clocks that differ by hours', () => {
  const filesOf = (lines: readonly WrittenTraceLine[]): TraceJsonObject[][] => {
    const files = new Map<string, TraceJsonObject[]>();
    for (const line of lines.slice(1)) {
      const atUs = line.atUs + ((line.server ?? 0) % 3) * 3_600_000_000;
      const key = JSON.stringify([line.server, line['run']]);
      const file = files.get(key) ?? [{ ...lines[0], atUs }];
      file.push({ ...line, atUs, run: 1, timerSetUs: undefined });
      files.set(key, file);
    }
    return [...files.values()].reverse();
  };

  it('raises no false alarm', async () => {
    for (const lines of [correctTrace, minimalTrace, createRandomTrace(2).lines, createRandomTrace(3).lines])
      expect(await runToCompletionAsync(checkTraces(await createTraceSources(...filesOf(lines))))).toMatchObject([
        CLEAN,
      ]);
  });

  it('reveals a bug', async () => {
    const { dangers } = await checkTraceLines(...filesOf(createSampleTrace(['forgetVoteOnRestart'])));
    expect(dangers[0]).toMatchObject({ kind: 'losesState', place: { line: 2 } });
  });

  it('names a server whose file is missing', async () => {
    const { mistakes } = await checkTraceLines(...filesOf(correctTrace).filter((file) => file[1]?.['server'] !== 3));
    expect(mistakes).toMatchObject([{ kind: 'silentServer', name: '3' }]);
  });
});

describe('an error in the trace is reported, and no server is blamed', () => {
  const HANDLERS = ['TimerFired', 'CommandReceived', 'RequestVoteRequest', 'AppendEntriesRequest'];

  it.each([...HANDLERS, 'Cluster', 'Started', 'RequestVoteResponse', 'AppendEntriesResponse'])(
    'no call for %s',
    async (call) => {
      for (const lines of [correctTrace, minimalTrace]) {
        const result = await checkTraceLines(lines.filter((line) => callOf(line) !== call));
        expect(result).toMatchObject({ dangers: [], mistakes: [{ kind: 'missing', call }] });
      }
    },
  );

  it.each(HANDLERS)('the call for %s before the work', async (call) => {
    const early = minimalTrace.map((line, place) => {
      const { role, currentTerm, votedFor, commitIndex, log } =
        minimalTrace.slice(0, place).findLast(({ server }) => server === line.server) ?? line;
      return callOf(line) === call
        ? { ...line, role, currentTerm, votedFor, commitIndex, log, answer: undefined }
        : line;
    });
    const { dangers, mistakes } = await checkTraceLines(early);
    expect([dangers.length, mistakes]).toMatchObject([0, [{ call }]]);
    expect(mistakes[0]?.kind).toMatch(/early|otherAnswer/);
  });

  it('responses without their request', async () => {
    const bare = correctTrace.map((line) => ({
      ...line,
      request: undefined,
      message: { ...line.message, matchIndex: undefined },
    }));
    expect(await checkTraceLines(bare)).toMatchObject({ dangers: [], mistakes: [{ kind: 'noRequest' }] });
  });

  it('any value in any member yields a result', async () => {
    const place = correctTrace.findIndex((line) => callOf(line) === 'AppendEntriesResponse');
    for (const member of Object.keys(correctTrace[place] ?? {})) {
      for (const value of [null, -7, 1e15, 'x', [[]], { toString: 1 }]) {
        const lines = correctTrace
          .slice(0, place + 20)
          .map((line, index) => (index === place ? { ...line, [member]: value } : line));
        expect((await checkTraceLines(lines)).lines).toBe(lines.length);
      }
    }
  });
});
