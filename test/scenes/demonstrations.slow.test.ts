import { CUSTOM_RULE_SCRIPTS, DEMONSTRATION_TRANSLATIONS } from 'virtual:demonstrations';
import { describe, expect, test } from 'vitest';
import { assert } from '#base/assert.ts';
import { hash64 } from '#base/hash.ts';
import { runToCompletion } from '#base/job.ts';
import { BROKEN_RULE_NAMES, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { playDemonstration } from '#features/find-run/demonstration.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { splitLines } from '#languages/script/model/source-lines.ts';
import { en } from '#languages/script/texts/english.ts';
import {
  DEMONSTRATIONS,
  type Demonstration,
  getDemonstrationTitle,
  SYMPTOMS,
  type Symptom,
  translateDemonstration,
} from '#scenario/library/demonstrations.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { findStops } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import RELEASED from './released-demonstrations.json';

/** After its last line or stop, a run goes on for twenty election timeouts. */
const AFTERMATH_US = 6_000_000;
const MAX_STEPS_OF_SCRIPT = 12;
/** Enough for the next round of heartbeats. */
const STEPS_TO_RESEND = 6;

/** A demonstration, played to its last line or stop and then left to itself. */
interface Played {
  readonly timeline: Timeline;
  readonly endStep: number;
  /** Whether every line or stop has happened. */
  readonly isComplete: boolean;
}

function playScenario(scenario: Scenario, findEnd: (timeline: Timeline) => number | undefined): Played {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ atUs: AFTERMATH_US });
  const endStep = findEnd(timeline);
  return { timeline, endStep: endStep ?? timeline.steps, isComplete: endStep !== undefined };
}

/** Returns null for a script with a mistake, such as one from which a line was deleted. */
function playScript(text: string): Played | null {
  const compiled = compileScript(text);
  if (!compiled.ok) return null;
  const { scenario, lines, world } = compiled.value;
  const played = playScenario(scenario, () => world.step);
  return { ...played, isComplete: lines.every(({ status }) => status !== 'refused') };
}

function tryToPlay({ script, scenario }: Demonstration, rules: 'broken' | 'raft'): Played | null {
  if (script !== null) return playScript(rules === 'broken' ? script : script.replace(/^break:.*$/m, ''));
  const played = rules === 'broken' ? scenario : { ...scenario, broken: [] };
  return playScenario(played, (timeline) => findStops(timeline, getStops(scenario))[1]?.step);
}

function play(demonstration: Demonstration, rules: 'broken' | 'raft'): Played {
  const played = tryToPlay(demonstration, rules);
  assert(played !== null, 'the script has no mistake');
  return played;
}

const violates =
  (...names: InvariantName[]) =>
  ({ timeline, endStep }: Played) =>
    timeline.violations.some(({ invariant, step }) => names.includes(invariant) && step <= endStep);

function listRunning({ timeline }: Played, step = timeline.steps) {
  const world = timeline.worldAt(step);
  return listRaftStates(world).filter(({ id }) => world.hosts[id - 1]?.up);
}

function listOutcomes({ timeline, endStep }: Played) {
  const clients = timeline.worldAt(endStep).hosts.map(({ state }) => state);
  return clients.flatMap((state) => (state.kind === 'client' ? state.finished.toArray() : []));
}

/** The number of terms that it takes to get a lasting leader. */
const countElections = (played: Played): number =>
  Math.max(...listRunning(played).map(({ currentTerm }) => currentTerm));

/** The time at which the lasting leader has won. */
function findElectedUs(played: Played): number {
  const lastTerm = countElections(played);
  for (let step = 0; step <= played.timeline.steps; step++) {
    const hasWon = listRunning(played, step).some(
      ({ role, currentTerm }) => role === 'leader' && currentTerm === lastTerm,
    );
    if (hasWon) return played.timeline.index.atUs(step);
  }
  return Infinity;
}

/** Counts the requests with entries up to the end, and those that a leader is about to repeat. */
function countRequests(played: Played): number {
  let count = 0;
  for (let step = 1; step <= played.endStep + STEPS_TO_RESEND; step++) {
    for (const { fact } of played.timeline.eventsOf(step)) {
      const message = fact.type === 'MessageSent' ? fact.envelope.message : null;
      if (message?.type === 'AppendEntriesRequest' && message.entries.count > 0) count++;
    }
  }
  return count;
}

/** Counts the servers that end up following a server that does not lead, or unaware of a commit. */
function countWrongBeliefs(played: Played): number {
  const servers = listRunning(played, played.endStep);
  const committed = Math.max(...servers.map(({ commitIndex }) => commitIndex));
  const isCandidate = (id: number | null): boolean =>
    servers.some((server) => server.id === id && server.role === 'candidate');

  return (
    servers.filter(({ commitIndex }) => commitIndex < committed).length +
    servers.filter(({ leaderId }) => isCandidate(leaderId)).length
  );
}

const harmsElections = (played: Played, raft: Played): boolean =>
  countElections(played) > countElections(raft) || findElectedUs(played) > findElectedUs(raft);

/** Whether a run shows a symptom. A mere cost shows only beside the same run under Raft. */
const SHOWS: Record<Symptom, (played: Played, raft: Played) => boolean> = {
  'two-leaders': violates('electionSafety'),
  'lost-write': violates('acknowledgedStays', 'leaderCompleteness'),
  'different-commands': violates('stateMachineSafety', 'logMatching', 'exactlyOnce'),
  'wrong-answer': (played) =>
    violates('linearizability')(played) || listOutcomes(played).some(({ outcome }) => outcome === 'failed'),
  'runs-twice': violates('linearizability'),
  'no-leader': (played) => listRunning(played).every(({ role }) => role !== 'leader'),
  'never-catches-up': (played) => new Set(listRunning(played).map(({ commitIndex }) => commitIndex)).size > 1,
  'extra-election': harmsElections,
  'wasted-messages': (played, raft) => countRequests(played) > countRequests(raft) && !harmsElections(played, raft),
  'wrong-belief': (played, raft) =>
    countWrongBeliefs(played) > countWrongBeliefs(raft) && !harmsElections(played, raft),
};

const COSTS: readonly Symptom[] = ['extra-election', 'wasted-messages', 'wrong-belief'];

function describeEnd(played: Played) {
  const { timeline, endStep } = played;
  const servers = listRunning(played, endStep).map((server) => [server.role, server.currentTerm, server.commitIndex]);
  return { servers, atUs: timeline.index.atUs(endStep) };
}

const isUnsafe = ({ rule }: Demonstration): boolean => getBrokenRule(rule).falls !== undefined;

/** Whether the symptom shows with the broken rule, while under Raft it does not. */
function demonstrates(demonstration: Demonstration): boolean {
  const broken = tryToPlay(demonstration, 'broken');
  if (broken === null || !broken.isComplete) return false;

  const raft = play(demonstration, 'raft');
  const shows = SHOWS[demonstration.symptom];
  return shows(broken, raft) && !(raft.isComplete && shows(raft, raft));
}

const NO_STEP = /^(?:#|say:|break:|with:|servers:|expect )|\?$| does not have | is (?:not|a follower|in term|lost)/;
const FAULT = / (?:crashes|is isolated)$/;

function listSentences({ script, scenario }: Demonstration): string[] {
  if (script === null) return getStops(scenario).map(({ text }) => text.en);
  return splitLines(script).narration.map(({ text }) => text);
}

test('every broken rule has one demonstration, under a known symptom and a title of its own', () => {
  expect(DEMONSTRATIONS.map(({ rule }) => rule).toSorted()).toEqual(BROKEN_RULE_NAMES.toSorted());
  expect(new Set(DEMONSTRATIONS.map(({ symptom }) => symptom))).toEqual(new Set(SYMPTOMS));
  expect(new Set(DEMONSTRATIONS.map(getDemonstrationTitle)).size).toBe(DEMONSTRATIONS.length);
});

test('only these unsafe rules need a timed run', () => {
  const timed = DEMONSTRATIONS.filter((each) => isUnsafe(each) && each.script === null).map(({ rule }) => rule);
  expect(timed.toSorted()).toMatchInlineSnapshot(`
    [
      "countUnwritten",
      "countUnwrittenVote",
      "expireByLocalClock",
      "filterWhenProposed",
      "ignoreClockDrift",
      "keepLastResponseOnly",
      "replayCoveredEntries",
      "replyBeforeDurable",
      "trustSupersededWrite",
    ]
  `);
});

describe.each(DEMONSTRATIONS)('$rule', (demonstration) => {
  const { rule, symptom, script, scenario } = demonstration;

  test('breaks its rule, and tells the mistake and the harm', () => {
    expect(script === null ? parseScenario(scenario) : compileScript(script)).toMatchObject({ ok: true });
    expect(play(demonstration, 'broken').timeline.spec.broken).toEqual([rule]);
    expect(listSentences(demonstration)).toHaveLength(2);
  });

  test(`shows “${symptom}”, which the same run under Raft does not`, () => {
    expect(demonstrates(demonstration)).toBe(true);
    expect(play(demonstration, 'raft').timeline.violations).toEqual([]);
    if (!isUnsafe(demonstration)) expect(play(demonstration, 'broken').timeline.violations).toEqual([]);
  });

  test.runIf(COSTS.includes(symptom))('shows no other kind of cost', () => {
    expect(COSTS.filter((cost) => demonstrates({ ...demonstration, symptom: cost }))).toEqual([symptom]);
  });

  test.runIf(script !== null)('has no step that can be deleted', () => {
    const lines = (script ?? '').split('\n');
    const steps = [...lines.entries()].filter(([, line]) => !NO_STEP.test(line));
    // A step after `say:` is there to show what is said, and a fault may explain why a server is silent.
    const deletable = steps
      .filter(([index, line]) => !lines[index - 1]?.startsWith('say:') && !FAULT.test(line))
      .filter(([index]) =>
        demonstrates({ rule, symptom, script: lines.toSpliced(index, 1).join('\n'), scenario: null }),
      );

    expect(deletable.map(([, line]) => line)).toEqual([]);
    expect(steps.length).toBeLessThanOrEqual(MAX_STEPS_OF_SCRIPT);
  });

  test.each(Object.keys(DEMONSTRATION_TRANSLATIONS))('is translated into %s, and runs the same', (language) => {
    const texts = [getDemonstrationTitle(demonstration), ...listSentences(demonstration)];
    expect(texts.filter((text) => DEMONSTRATION_TRANSLATIONS[language]?.[text] === undefined)).toEqual([]);

    const translated = play(translateDemonstration(demonstration, language), 'broken');
    expect(describeEnd(translated)).toEqual(describeEnd(play(demonstration, 'broken')));
  });
});

test('no translation is left over', () => {
  const used = DEMONSTRATIONS.flatMap((each) => [getDemonstrationTitle(each), ...listSentences(each)]);
  for (const table of Object.values(DEMONSTRATION_TRANSLATIONS))
    expect(Object.keys(table).filter((english) => !used.includes(english))).toEqual([]);
});

test('the released demonstrations keep their steps and their final state', () => {
  const current = DEMONSTRATIONS.map((demonstration) => {
    const { timeline, endStep } = play(demonstration, 'broken');
    const actions = hash64(JSON.stringify(timeline.spec.actions));
    return [demonstration.rule, `${endStep} ${actions} ${stateHash(timeline.worldAt(endStep))}`];
  });
  expect(Object.fromEntries(current)).toMatchObject(RELEASED);
});

test('what each demonstration marks, and what Raft does instead', async () => {
  const transcripts = DEMONSTRATIONS.map((demonstration) => {
    const { lines, own, raft, harm } = runToCompletion(playDemonstration(demonstration, en, 'en'));
    assert(raft !== null, `${demonstration.rule} differs from Raft`);
    expect([...lines.flatMap(({ mistake }) => mistake || []), harm?.text]).toEqual(listSentences(demonstration));

    const rows = demonstration.script === null ? lines.map(({ text }) => text) : [];
    const marked = [...own.labels, ...raft.labels].filter(({ kind }) => kind !== 'plain');
    const labels = marked.map(({ kind, server, text }) => `${kind} at S${server}: ${text}`);
    return [`=== ${demonstration.rule}`, ...rows, ...labels, raft.ending].join('\n').trim();
  });
  await expect(`${transcripts.join('\n\n')}\n`).toMatchFileSnapshot('demonstrations.txt');
});

test.each(CUSTOM_RULE_SCRIPTS)('Raft plays a script for custom rules safely, and goes on: %s', (text) => {
  const compiled = compileScript(text);
  expect(compiled.ok && compiled.value.lines.at(-1)?.answer).not.toBe('no');
  expect(playScript(text)).toMatchObject({ isComplete: true, timeline: { violations: [] } });
});
