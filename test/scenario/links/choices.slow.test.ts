import { deflateRawSync, inflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { hash64 } from '#base/hash.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { listStepChoices } from '#engine/simulation/choice.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { formatScenario } from '#scenario/format.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { encodeRunLink, fromBase64url, parseLink, type RunLink, toBase64url } from '#scenario/links/link.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { Timeline } from '#timeline/timeline.ts';
import { sampleSize } from '../../level.ts';

const CHOICES = 200;

const baseScenarios: readonly Scenario[] = [
  { raftlight: 1, servers: 3 },
  { raftlight: 1, servers: 5, clients: 2, network: { lossPercent: 10, duplicatePercent: 20 } },
  { raftlight: 1, servers: 4, disks: { writeMs: [2, 30] }, clocks: { S2: { ratePpm: 1_100_000 } } },
  { raftlight: 1, servers: 3, holdMessages: true, timers: { frozen: true } },
  {
    raftlight: 1,
    servers: 3,
    actions: [
      { when: { type: 'RoleChanged', to: 'leader' }, do: 'submit', client: 'C1', command: 'set x 3' },
      { at: 300, do: 'crash', server: 'S3' },
    ],
  },
];

/**
 * Builds a run in which the user takes over at some step and chooses all following ones. Some choices are client
 * commands.
 */
function scheduled(base: Scenario, picks: readonly number[]): { scenario: Scenario; hash: string; steps: number } {
  let timeline = Timeline.of(scenarioToSpec(base));
  timeline.extendTo({ steps: (picks[0] ?? 0) % 90 });
  for (const [place, pick] of picks.entries()) {
    const { steps } = timeline;
    const possible = listStepChoices(timeline.worldAt(steps));
    const choice = place % 61 === 60 ? undefined : possible[pick % Math.max(1, possible.length)];
    const action = choice ?? commandOf(place);
    timeline = timeline.branch(steps, [{ place: { afterStep: steps }, action }]);
    timeline.extendTo({ steps: steps + 1 });
  }
  const { steps } = timeline;
  const actions = timeline.spec.actions.map(scheduledActionToJson);
  return { scenario: { ...base, actions }, hash: stateHash(timeline.worldAt(steps)), steps };
}

function commandOf(value: number): ClusterAction {
  return {
    do: 'tell',
    address: CLIENT_ADDRESS_BASE + 1,
    order: { operation: { kind: 'set', key: 'x', value }, server: null },
  };
}

function endOf(scenario: Scenario, steps: number): string {
  const run = openClusterRun(scenarioToSpec(scenario), null, true);
  while (run.step < steps) run.advance();
  return stateHash(run.world());
}

function momentOf({ scenario, hash, steps }: ReturnType<typeof scheduled>): Omit<RunLink, 'kind' | 'engine'> {
  return { scenario, position: { step: steps, offsetUs: 0 }, fingerprint: hash, branch: null, view: {} };
}

const anyPicks = fc.array(fc.nat(10_000), { minLength: CHOICES, maxLength: CHOICES });

describe('a run with manually chosen steps', () => {
  test('round-trips through JSON and through a link, using at most two characters per choice', async () => {
    let most = 0;
    await fc.assert(
      fc.property(fc.constantFrom(...baseScenarios), anyPicks, async (base, picks) => {
        const run = scheduled(base, picks);
        const again = parseScenario(formatScenario(run.scenario));
        expect(again.ok && endOf(again.value, run.steps)).toBe(run.hash);

        const link = await encodeRunLink(momentOf(run), deflateCompression);
        expect(readPayload(link)).toHaveProperty('choices');
        const opened = await parseLink(link, deflateCompression);
        expect(opened).toEqual({ ok: true, value: { kind: 'run', engine: 4, ...momentOf(run) } });

        // Commands are stored unpacked, so both runs have the same ones.
        const others = (run.scenario.actions ?? []).filter((action) => !action.do.startsWith('take'));
        const bare = await encodeRunLink(
          { ...momentOf(run), scenario: { ...run.scenario, actions: others } },
          deflateCompression,
        );
        const choices = (run.scenario.actions ?? []).length - others.length;
        expect(choices).toBeGreaterThanOrEqual(CHOICES - 3);
        most = Math.max(most, (link.length - bare.length) / choices);
      }),
      { seed: 39, numRuns: sampleSize(2, 12) },
    );
    console.log(`at most ${most.toFixed(2)} characters a choice`);
    expect(most).toBeLessThanOrEqual(2);
  });

  test('may delay a step, but never runs one early', async () => {
    await fc.assert(
      fc.property(anyPicks, (picks) => {
        const { scenario, steps } = scheduled({ raftlight: 1, servers: 3 }, picks);
        const run = openClusterRun(scenarioToSpec(scenario), null, true);
        let beforeUs = 0;
        while (run.step < steps) {
          run.advance();
          expect(run.nowUs).toBeGreaterThanOrEqual(beforeUs);
          beforeUs = run.nowUs;
          const { envelope } = run.record;
          if (envelope !== null) expect(run.nowUs).toBeGreaterThanOrEqual(envelope.dueAtUs);
        }
      }),
      { seed: 40, numRuns: sampleSize(3, 10) },
    );
  });
});

function readPayload(link: string): unknown {
  const bytes = fromBase64url(link.split('.')[1] ?? '');
  return JSON.parse(inflateRawSync(bytes.ok ? bytes.value : new Uint8Array()).toString());
}

/** Returns the link with a modified payload and a valid checksum. */
function changed(link: string, change: (payload: { choices: { runs: unknown[][]; after: string } }) => void): string {
  const payload = readPayload(link) as never;
  change(payload);
  const packed = toBase64url(deflateRawSync(JSON.stringify(payload)));
  return `#/run/v2.${packed}.${hash64(packed).slice(0, 8)}`;
}

describe('a link whose choices do not fit', () => {
  const run = scheduled(
    { raftlight: 1, servers: 3 },
    Array.from({ length: 40 }, (_, place) => place * 7),
  );

  async function sentenceOf(change: Parameters<typeof changed>[1]): Promise<string> {
    const outcome = await parseLink(
      changed(await encodeRunLink(momentOf(run), deflateCompression), change),
      deflateCompression,
    );
    return outcome.ok ? 'opened' : outcome.error.message;
  }

  test.each<[string, Parameters<typeof changed>[1], RegExp]>([
    [
      'a rank that nothing has',
      ({ choices }) => (choices.runs = [[0, 0, 'v']]),
      /event 1 cannot be reproduced: only 3 steps/,
    ],
    ['what is no rank', ({ choices }) => (choices.runs = [[0, 0, 'A!']]), /cannot be read/],
    ['half a rank', ({ choices }) => (choices.runs = [[0, 0, '_']]), /cannot be read/],
    ['a place too far away', ({ choices }) => (choices.runs = [[0, 900_000_000, 'AAAA']]), /cannot be read/],
    [
      'too many of them',
      ({ choices }) => (choices.runs = Array.from({ length: 9 }, (_, n) => [0, n, 'A'.repeat(900)])),
      /cannot be read/,
    ],
    ['no list', ({ choices }) => (choices.runs = 7 as never), /not a Raftlight link/],
  ])('reports the mismatch: %s', async (_, change, sentence) => {
    expect(await sentenceOf(change)).toMatch(sentence);
  });

  test('opens with a warning if the resulting state differs', async () => {
    const link = changed(
      await encodeRunLink(momentOf(run), deflateCompression),
      ({ choices }) => (choices.after = '00000000'),
    );
    expect(await parseLink(link, deflateCompression)).toMatchObject({ ok: true, value: { choicesDiffer: true } });
  });

  test('is written out in full if a chosen step did not exist', async () => {
    const wrong: ScheduledActionJson = { afterStep: run.steps, do: 'takeWrite', server: 'S1', write: 99 };
    const scenario = { ...run.scenario, actions: [...(run.scenario.actions ?? []), wrong] };
    const link = await encodeRunLink({ ...momentOf(run), scenario }, deflateCompression);
    expect(readPayload(link)).not.toHaveProperty('choices');
    expect(await parseLink(link, deflateCompression)).toMatchObject({ ok: true, value: { scenario } });
  });
});
