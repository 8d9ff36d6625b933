import { expect, it } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { Line } from '#languages/code/model/language/lines.ts';
import { assembleListing, getListing } from '#languages/code/model/listing.ts';
import { traceInput } from '#languages/code/model/paths/path.ts';
import type { HandledInput } from '#languages/code/model/paths/replay.ts';
import { BUG_PATCHES, BUG_PATCHES_WITH_SNAPSHOTS } from '#languages/code/model/source/bugs.ts';
import { READ_BUG_PATCHES, READ_SWITCHES } from '#languages/code/model/source/reads.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { firstSeed, sampleSeeds, sampleSize } from '../../../level.ts';
import { createRandomRun, createRunWithReads, listInputs, sampleExtensions } from './random-inputs.ts';

const trace = (handled: HandledInput) => traceInput(getListing(handled.context.config, handled.spec), handled);
const toKey = ({ id, code }: Line) => `${id} ${code}`;

function requirePath(handled: HandledInput, seed: number) {
  const path = trace(handled);
  if (!('reason' in path)) return path;

  const switches = Object.entries(handled.context.config).flatMap(([name, value]) => (value === true ? name : []));
  throw new Error(`seed ${seed} has no path: ${JSON.stringify({ ...path, switches, input: handled.input })}`);
}

/** A seed has about 670 inputs, and 16 consecutive ones cover all combinations of the switches. */
const listSeeds = (least: number) => Array.from({ length: sampleSize(least, 320) }, (_, index) => firstSeed() + index);

it.each([
  ['basic Raft', (seed: number) => createRandomRun(seed), 64],
  ['Raft with snapshots or pipelining', (seed: number) => createRandomRun(seed, {}, sampleExtensions(seed)), 100],
])('%s agrees with the engine on every line, and would not with any condition negated', (_, createRun, seedCount) => {
  checkEveryLine(listSeeds(seedCount), createRun, () => true);
});

/** Random runs rarely or never reach these lines. reads.test.ts has a run for each. */
const RARE_LINES = ['lease.transfer', 'ask.adopt', 'told.adopt'];

it('the lines of reads and stickiness agree with the engine, and would not with any condition negated', () => {
  const createRun = (seed: number) =>
    createRunWithReads(seed, {}, seed % 4 === 0 ? sampleExtensions(seed) : { stickiness: seed % 4 === 1 });
  const isChecked = ({ id, addedBy }: Line) =>
    addedBy?.kind === 'switch' && ['stickiness', ...READ_SWITCHES].includes(addedBy.name) && !RARE_LINES.includes(id);
  checkEveryLine(listSeeds(36), createRun, isChecked);
});

function checkEveryLine(seeds: number[], createRun: (seed: number) => Timeline, isChecked: (line: Line) => boolean) {
  const unreached = new Set<string>();
  const inputsByLine = new Map<string, HandledInput[]>();

  for (const seed of seeds) {
    const timeline = createRun(seed);
    const lines = getListing(timeline.spec.raft, timeline.spec).lines.filter(isChecked);
    const keys = new Map(lines.map((line) => [line.id, toKey(line)]));
    for (const line of lines) if (line.statement.kind !== 'declaration') unreached.add(toKey(line));

    for (const handled of listInputs(timeline)) {
      for (const id of requirePath(handled, seed).visitedIds) {
        const key = keys.get(id) ?? '';
        if (!inputsByLine.has(key)) inputsByLine.set(key, []);
        inputsByLine.get(key)?.push(handled);
      }
    }
  }

  expect([...unreached].filter((key) => !inputsByLine.has(key))).toEqual([]);

  const conditions = [...inputsByLine].filter(([key]) => / (?:if|while) /.test(key));
  const unnoticed = conditions.filter(([key, inputs]) => inputs.every((handled) => agreesIfNegated(key, handled)));
  expect(conditions.length).toBeGreaterThan(20);
  expect(unnoticed.map(([key]) => key)).toEqual([]);
}

/** A negated loop might never end, so it becomes a negated `if`. */
function agreesIfNegated(key: string, handled: HandledInput) {
  const lines = getListing(handled.context.config, handled.spec).lines.map((line): Line => {
    const { statement } = line;
    if (toKey(line) !== key || (statement.kind !== 'if' && statement.kind !== 'while')) return line;
    return { ...line, statement: { kind: 'if', isElif: false, value: { kind: 'not', operand: statement.value } } };
  });

  try {
    return !('reason' in traceInput(assembleListing(lines), handled));
  } catch {
    // The changed program may use a value that is not there.
    return false;
  }
}

/** How many seeds may pass before a rare mistake has made a difference. */
const MAX_SEEDS = 600;
/** Seeds in which the rarest mistakes make a difference. Trying them first saves the search. */
const PINNED_SEEDS: { [Name in BrokenRuleName]?: number } = {
  countStaleAcks: 175,
  emptyLogOnCoveredPrefix: 34,
  ignoreTermInAnswers: 35,
  installOldSnapshot: 38,
  keepConflictingLog: 35,
  keepVoteInNewTerm: 18,
  longerLogWins: 38,
  refuseCoveredPrefix: 34,
  replayCoveredEntries: 63,
  replyBeforeDurable: 11,
};
/** Without this switch, a leader has written an entry before any follower has it. */
const NEEDED_SWITCHES: { [Name in BrokenRuleName]?: object } = { countUnwritten: { parallelLeaderWrite: true } };

it.each(Object.keys(BUG_PATCHES) as BrokenRuleName[])(
  'the diff of %s agrees with the engine, and Raft does not',
  (name) => {
    const minSeeds = sampleSize(4, 48, 8);
    const needsSnapshots = getListing({ preVote: true }, { broken: [name] }).unwrittenBugs.length > 0;

    const listCheckedInputs = (seed: number) => {
      const switches = { snapshotEntries: needsSnapshots ? 1 + (seed % 3) : 0, ...NEEDED_SWITCHES[name] };
      const inputs = listInputs(createRandomRun(seed, { broken: [name] }, switches));
      for (const handled of inputs) requirePath(handled, seed);
      return inputs;
    };
    const differsFromRaft = (handled: HandledInput) =>
      'reason' in traceInput(getListing(handled.context.config), handled);

    const pinned = PINNED_SEEDS[name];
    let hasMattered = pinned !== undefined && listCheckedInputs(pinned).some(differsFromRaft);
    for (let seed = 1; seed <= minSeeds || (!hasMattered && seed <= MAX_SEEDS); seed++) {
      const inputs = listCheckedInputs(seed);
      hasMattered ||= inputs.some(differsFromRaft);
    }
    expect(hasMattered).toBe(true);
  },
);

it.each(Object.keys(BUG_PATCHES_WITH_SNAPSHOTS) as BrokenRuleName[])(
  'the second diff of %s agrees with the engine',
  (name) => {
    for (let seed = 1; seed <= 6; seed++) {
      const inputs = listInputs(createRandomRun(seed, { broken: [name] }, sampleExtensions(seed)));
      expect(inputs.map(trace).filter((path) => 'reason' in path)).toEqual([]);
    }
  },
);

it.each(Object.keys(READ_BUG_PATCHES) as BrokenRuleName[])('the diff of %s agrees with the engine', (name) => {
  for (let seed = 1; seed <= sampleSize(3, 30, 3); seed++) {
    const timeline = createRunWithReads(seed, { broken: [name] }, { reads: seed % 2 === 0 ? 'readIndex' : 'lease' });
    for (const handled of listInputs(timeline)) requirePath(handled, seed);
  }
});

it.each(sampleSeeds([1], 120))('several broken rules together never make the interpreter fail, seed %i', (seed) => {
  const names = Object.keys(BUG_PATCHES) as BrokenRuleName[];
  const broken = names.filter((_, index) => ((index + 1) * seed * 37) % 127 < 20);
  expect(() => listInputs(createRandomRun(seed, { broken })).map(trace)).not.toThrow();
});
