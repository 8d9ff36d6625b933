import { expect, it } from 'vitest';
import { haveSameState } from '#analysis/broken-rules/broken-rule-effects.ts';
import { runToCompletion } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { encodeWorld } from '#engine/cluster/encode.ts';
import type { ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import { listGaps } from '#languages/code/model/gaps.ts';
import { BUG_PATCHES } from '#languages/code/model/source/bugs.ts';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { DEMONSTRATIONS } from '#scenario/library/demonstrations.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { sampleSeeds, sampleSize } from '../../level.ts';
import { ALL_SCENES } from '../../scenes/answer-keys.ts';
import { getRandomSpec } from './paths/random-inputs.ts';
import { withCode } from './programs.ts';

const describeState = (run: ClusterRun): unknown =>
  JSON.parse(
    JSON.stringify(encodeWorld(run.world()), (key, value: unknown) => (key === 'program' ? undefined : value)),
  );
const describeEvents = (run: ClusterRun) => JSON.stringify(run.events.map(traceEventToJson));

/** A step changes one host, so the others and the older messages are compared only now and then. */
function endsAlike(program: ClusterRun, engine: ClusterRun) {
  if (engine.step % 100 === 0) return haveSameState(program.world(), engine.world());

  const getChanges = (run: ClusterRun) => ({
    ...run.world(),
    hosts: engine.hosts.map((host) => (host.address === run.record.address ? run.host(host.address) : host)),
    queue: run.record.sent,
    held: [],
  });
  return haveSameState(getChanges(program), getChanges(engine));
}

/** Compares servers, disks, timers, clients and messages after every step, and Raft's trace events too. */
function expectSameRun(spec: ClusterSpec, steps: number, name: string) {
  const engine = openClusterRun(spec, null, true);
  const program = openClusterRun(withCode(spec), null, true);
  // The engine's bug shows while the server is down. A program can forget only when it starts.
  const forgetsEarly = spec.broken.some((rule) => rule.endsWith('OnRestart') || rule === 'replayCoveredEntries');

  do {
    const place = `${name}, step ${engine.step}`;
    const isComparable = !forgetsEarly || engine.hosts.every(({ up }) => up);
    if (isComparable && !endsAlike(program, engine)) {
      expect.soft(describeState(program), place).toEqual(describeState(engine));
      return;
    }
    if (spec.broken.length === 0 && describeEvents(program) !== describeEvents(engine))
      expect(program.events.map(traceEventToJson), place).toEqual(engine.events.map(traceEventToJson));
    program.advance();
  } while (engine.advance() && engine.step <= steps);

  expect(program.step).toBe(engine.step);
}

it.each(sampleSeeds([15, 16], 96))('the unchanged listing runs as the engine does under faults, seed %i', (seed) => {
  const spec = getRandomSpec(seed);
  const sessions = { ...spec.raft, sessions: 'sessions', clientRetries: 3 } as const;
  expectSameRun(seed % 3 === 0 ? { ...spec, raft: sessions } : spec, 1000, `seed ${seed}`);
});

it.each(sampleSeeds([3, 14], 96))('the lines for snapshots run as the engine does under faults, seed %i', (seed) => {
  const spec = getRandomSpec(seed);
  const sessions = seed % 2 === 0 ? 'sessions' : 'off';
  expectSameRun({ ...spec, raft: { ...spec.raft, sessions, snapshotEntries: 1 + (seed % 3) } }, 1000, `seed ${seed}`);
});

it('the unchanged listing runs as the engine does in every scene that can be edited', async () => {
  let editable = 0;

  for (const { id, variant } of ALL_SCENES) {
    const scene = await loadSceneScenario(id, variant);
    if (!scene.ok) throw new Error(`${id} does not load`);
    const spec = scenarioToSpec(scene.value);
    if (listGaps(spec).length > 0) continue;

    editable++;
    expectSameRun(spec, sampleSize(40, 500, 60), `${id} ${variant}`);
  }
  expect(editable).toBeGreaterThan(40);
});

it('each diff runs as its broken rule does in its demonstration', () => {
  const uncovered: string[] = [];

  for (const { rule, script, scenario } of DEMONSTRATIONS.filter(({ rule }) => rule in BUG_PATCHES)) {
    const spec = scenarioToSpec(scenario ?? (runToCompletion(compileIfValid(script))?.scenario as Scenario));
    const gaps = listGaps(spec).map((gap) => ('name' in gap ? gap.name : gap.kind));
    if (gaps.length > 0) uncovered.push(`${rule}: ${gaps.join(', ')}`);
    else expectSameRun(spec, sampleSize(100, 400, 150), rule);
  }
  expect(uncovered).toMatchInlineSnapshot(`
    [
      "countUnwritten: parallelLeaderWrite",
      "trustHeartbeats: pipelining",
      "dropStaleAppends: stickiness",
      "ignoreTermInAnswers: stickiness",
      "preVoteGrantsOwnTerm: membership, membership",
      "countUnwrittenVote: overlapVoteWrite",
    ]
  `);
});
