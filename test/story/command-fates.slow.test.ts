import { afterAll, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { Operation } from '#raft/command.ts';
import type { Entry } from '#raft/log.ts';
import { type CommandHistory, traceCommand } from '#story/commands/history.ts';
import { describeCommandOutcome, describeCommandRow } from '#texts/describe/story/command-history.ts';
import { en } from '#texts/en/index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { firstSeed, HAS_FULL_SAMPLES, sampleSize } from '../level.ts';
import { runTimeline } from '../run-timeline.ts';
import { createCommandRun } from './command-runs.ts';

/** Enough for a history to cross a block of the story. */
const MAX_STEPS = 1300;
/** The replay goes on for this many steps, to see whether a verdict lasts. */
const LATER_STEPS = 1500;

/** What the replay has seen of one operation object, which the engine passes on from the client into the logs. */
interface Sighting {
  /** By index and term: the step in which the entry first was in a log. */
  readonly appended: Map<string, number>;
  /** By index: the step in which a commitIndex first covered it. */
  readonly committed: Map<number, number>;
  answeredStep: number;
}

/** Replays a run on the bare engine. It knows a command by the identity of its operation, and not by its request. */
function replay(spec: ClusterSpec, lastStep: number, moments: readonly number[]) {
  const run = openClusterRun(spec);
  run.explaining = true;
  const sightings = new Map<Operation, Sighting>();
  const see = (operation: Operation): Sighting => {
    const sighting = sightings.get(operation) ?? { appended: new Map(), committed: new Map(), answeredStep: Infinity };
    sightings.set(operation, sighting);
    return sighting;
  };
  const committedEntries = new Map<number, Entry>();
  const logsAt = new Map<number, readonly (readonly [server: number, index: number, entry: Entry])[]>();

  const note = (index: number, entry: Entry, isCommitted: boolean): void => {
    if (isCommitted && !committedEntries.has(index)) committedEntries.set(index, entry);
    if (entry.command.kind !== 'client') return;
    const { appended, committed } = see(entry.command.operation);
    if (!appended.has(`${index}/${entry.term}`)) appended.set(`${index}/${entry.term}`, run.step);
    if (isCommitted && !committed.has(index)) committed.set(index, run.step);
  };
  const listEntries = (hosts: typeof run.hosts) =>
    hosts.flatMap(({ address, state }) => {
      if (state.kind !== 'server') return [];
      const { log } = state.raft;
      const indexes = Array.from({ length: log.lastIndex - log.baseIndex }, (_, offset) => log.baseIndex + offset + 1);
      return indexes.map((index) => [address, index, log.entryAt(index) as Entry] as const);
    });

  while (run.step < lastStep && run.advance()) {
    for (const { fact } of run.events) {
      if (fact.type === 'Applied') note(fact.index, { term: fact.term, command: fact.command }, true);
      if (fact.type === 'OperationFinished' && fact.operation.outcome === 'ok')
        see(fact.operation.operation).answeredStep = run.step;
    }

    const { before, after } = run.record;
    if (after?.state.kind === 'server' && after.state !== before?.state)
      for (const [, index, entry] of listEntries([after])) note(index, entry, index <= after.state.raft.commitIndex);
    if (moments.includes(run.step)) logsAt.set(run.step, listEntries(run.hosts));
  }
  return { see, committedEntries, logsAt };
}

function checkFate({ command, fate }: CommandHistory, step: number, truth: ReturnType<typeof replay>): void {
  const { appended, committed, answeredStep } = truth.see(command.operation);
  const isOwn = (entry: Entry | undefined): boolean =>
    entry?.command.kind === 'client' && entry.command.operation === command.operation;
  const isAppended = [...appended.values()].some((since) => since <= step);
  const committedIndexes = [...committed].filter(([, since]) => since <= step).map(([index]) => index);
  const copies = (truth.logsAt.get(step) ?? []).filter(([, , entry]) => isOwn(entry));

  if (fate.kind === 'committed') {
    expect(fate.isKnown).toBe(committedIndexes.length > 0);
    expect(fate.indexes).toEqual(expect.arrayContaining(committedIndexes));
    // A commit that no server knows of yet shows in what is committed there later.
    for (const index of fate.indexes.filter((other) => !committedIndexes.includes(other))) {
      expect(copies.map(([, held]) => held)).toContain(index);
      if (truth.committedEntries.has(index)) expect(isOwn(truth.committedEntries.get(index))).toBe(true);
    }
    if (fate.isErased) expect(copies).toEqual([]);
    return;
  }

  expect(committedIndexes).toEqual([]);
  expect(isAppended).toBe(fate.kind !== 'unappended' && fate.kind !== 'read');
  if (fate.kind === 'read') expect(fate.isAnswered).toBe(answeredStep <= step);
  if (fate.kind === 'erased') expect(copies).toEqual([]);
  if (fate.kind === 'stored')
    expect(fate.holders).toEqual(copies.filter(([, index]) => index === fate.index).map(([server]) => server));
  if (fate.kind === 'replaced') {
    expect(truth.committedEntries.get(fate.rival.index)?.term).toBe(fate.rival.term);
    expect([...appended.keys()].some((key) => key.startsWith(`${fate.index}/`))).toBe(true);
    if (fate.isFinal) expect([...committed]).toEqual([]);
  }
}

function describeHistory(history: CommandHistory, timeline: Timeline): string[] {
  const context = { timeline, texts: en, name: formatAddress };
  const rows = history.rows.map((row) => `${row.step} ${describeCommandRow(row, context)}`);
  return [...describeCommandOutcome(history, context), ...rows];
}

/** In this run, a broken leader writes commands over each other. */
const OVERWRITING_SEED = 155;
const SAMPLED = Array.from({ length: sampleSize(1, 200, 8) }, (_, offset) => firstSeed() + offset);
const SEEDS = [...new Set([...SAMPLED, OVERWRITING_SEED])];

const seen = new Set<string>();

it.each(SEEDS)('states the fate of each command of run %i as a replay finds it', (seed) => {
  const { spec, faultySteps } = createCommandRun(seed);
  const timeline = runTimeline(spec, { steps: Math.min(MAX_STEPS, faultySteps) });
  const moments = [Math.ceil(timeline.steps * (0.3 + (seed % 7) / 14)), timeline.steps];
  const truth = replay(spec, timeline.steps + LATER_STEPS, moments);
  const commands = timeline.appliedActions.filter(({ action }) => action.do === 'tell');

  for (const step of moments) {
    const untilNow = runTimeline(spec, { steps: step });
    for (const { step: sentStep } of commands) {
      const history = runToCompletion(traceCommand(timeline, { sentStep }, step));
      if (history === null) continue;
      const lines = describeHistory(history, timeline);
      try {
        checkFate(history, step, truth);
      } catch (error) {
        throw new Error(`the command of step ${sentStep}, after step ${step}:\n${lines.join('\n')}`, { cause: error });
      }

      // A run that has no future yet must give the same history.
      const without = runToCompletion(traceCommand(untilNow, { sentStep }, step));
      expect(without && describeHistory(without, untilNow)).toEqual(lines);
      expect(history.rows.map((row) => row.step)).toContain(sentStep);
      expect(history.rows.every((row) => row.step <= step)).toBe(true);

      const kinds = history.rows.flatMap(({ facts }) => facts.map(({ kind }) => kind));
      const { fate } = history;
      if (fate.kind === 'committed' && fate.isKnown && spec.broken.length === 0)
        expect(kinds, lines.join('\n')).toContain('commits');

      seen.add(fate.kind === 'replaced' && fate.isFinal ? 'lost' : fate.kind);
      if (truth.see(history.command.operation).appended.size > 1) seen.add('appended twice');
      if (history.rows.some(({ facts }) => facts.some((fact) => fact.kind === 'sends' && fact.isRetry)))
        seen.add('retried');
    }
  }
});

afterAll(() => {
  if (!HAS_FULL_SAMPLES) return;
  const cases = [
    'committed',
    'lost',
    'replaced',
    'stored',
    'erased',
    'unappended',
    'read',
    'appended twice',
    'retried',
  ];
  expect([...seen].sort()).toEqual(cases.sort());
});
