import { describe, expect, it } from 'vitest';
import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { createEngine } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { readScript } from '#languages/script/describe/script.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { en as scriptTexts } from '#languages/script/texts/english.ts';
import { findLogComparison } from '#picture/logs/log-comparison.ts';
import { type Decision, decide, getValuesByName, type RuleValue } from '#raft/rules.ts';
import type { Turn } from '#raft/turn.ts';
import { getDemonstration } from '#scenario/library/demonstrations.ts';
import type { Scenario } from '#scenario/types.ts';
import { buildStory } from '#story/story.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { isAgainstRaft } from '#timeline/decisions.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../english.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { playScriptForStory } from '../../../story/samples.ts';
import { patternOf } from '../../../text-patterns.ts';

/** Finds what a rule reads by asking it again with one value changed, so nothing here relies on a list of comparisons. */

type Values = Readonly<Record<string, RuleValue>>;

function listDecisiveFields(values: Values, ask: (values: Values) => boolean): string[] {
  return Object.keys(values).filter((field) => {
    const value = values[field];
    const others = typeof value === 'boolean' ? [!value] : [0, Number(value) - 1, Number(value) + 1, 1e9];
    return others.some((other) => ask({ ...values, [field]: other }) !== ask(values));
  });
}

/** These rules take some values from the server's state, so changing the decision's copy shows nothing. */
const READ_FROM_STATE: Partial<Record<BrokenRuleName, RegExp>> = {
  keepVoteInNewTerm: /votedFor|candidateId/,
  jointDecidesAlone: /vote|stored/i,
  countLearners: /vote|stored/i,
  leaderCountsItself: /vote|stored/i,
};

/** Lists the values that settle Raft's decision, and to which the rule in use is blind. */
function listUnreadFields(timeline: Timeline, step: number, decision: Decision): string[] {
  const askRaft = (values: Values) => decide(decision.rule, values as never) as Decision;
  const values = getValuesByName(decision);
  const readByRaft = listDecisiveFields(values, (each) => askRaft(each).outcome);

  let read = readByRaft;
  let hasAsked = false;
  const onDecision = (made: Decision, turn: Turn, index?: number) => {
    if (hasAsked || JSON.stringify(made) !== JSON.stringify(decision)) return;
    hasAsked = true;
    read = listDecisiveFields(values, (each) => turn.protocol.overrule?.(turn, askRaft(each), index).outcome === true);
  };
  const [{ spec, plan }, world] = timeline.getStateBeforeStep(step);
  createEngine({ ...spec, onDecision }, plan)
    .open(world, true)
    .advance();

  // A rule with a condition of its own may say no whatever the values are.
  if (read.length === 0 && !decision.outcome) return [];

  const isInState = (field: string) => spec.broken.some((rule) => READ_FROM_STATE[rule]?.test(field) === true);
  return readByRaft.filter((field) => !read.includes(field) && !isInState(field));
}

const AS_RAFTS = patternOf(en.departures.underRaft);
const LOG_FIELDS = /logterm|logindex|existingTerm|newTerm/i;

/** Returns what the Details panel and the picture present as the server's own comparison, although it was not made. */
function listFalseReasons(timeline: Timeline, event: TraceEvent, decision: Decision): string[] {
  const label = findLogComparison(timeline.spec, [event], timeline.worldAt(event.step), en.logs.verdicts);
  const ownLabel = label === null || label.isHypothetical === true ? [] : [label.label];
  if (isAgainstRaft(decision)) return ownLabel;
  if (decision.brokenBy !== undefined) return [];

  const unread = listUnreadFields(timeline, event.step, decision);
  if (unread.length === 0) return [];

  const why = explainEvent(event, formatAddress, en, getGuaranteeCaveatsAt(timeline, event)).ruling?.why ?? '';
  return [...(AS_RAFTS.test(why) ? [] : [why]), ...(unread.some((field) => LOG_FIELDS.test(field)) ? ownLabel : [])];
}

function getScenario(rule: BrokenRuleName): Scenario {
  const { script, scenario } = getDemonstration(rule);
  if (script === null) return scenario;

  const compiled = compileScript(script);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  return compiled.value.scenario;
}

function sweep(scenario: Scenario): string[] {
  const timeline = runTimeline(scenario, { steps: (scenario.script?.lines.at(-1)?.lastStep ?? 200) + 100 });
  const events = Array.from({ length: timeline.steps }, (_, before) => timeline.eventsOf(before + 1)).flat();
  const decided = events.flatMap((event) => ('decision' in event.fact ? { event, made: event.fact.decision } : []));
  expect(decided).not.toEqual([]);
  return [...new Set(decided.flatMap(({ event, made }) => listFalseReasons(timeline, event, made)))];
}

/** For each custom rule, a text that ignores one of Raft's values, and the demonstration whose run it plays. */
const CUSTOM: Record<CustomRuleName, readonly [text: string, played: BrokenRuleName]> = {
  stepDown: ['isRequest', 'longerLogWins'],
  vote: ['lastLogIndex >= myLastLogIndex', 'longerLogWins'],
  win: ['votes >= 2', 'longerLogWins'],
  accept: ['prevLogIndex <= myLastLogIndex', 'skipConsistencyCheck'],
  truncate: ['index > commitIndex', 'commitOldTerm'],
  commit: ['copies > servers / 2', 'commitOldTerm'],
  followerCommit: ['min(leaderCommit, myLastLogIndex)', 'commitToLastLogIndex'],
};

describe('no reason tells of a comparison that was not made', () => {
  it.each(BROKEN_RULE_NAMES)('under %s', (rule) => {
    expect(sweep(getScenario(rule))).toEqual([]);
  });

  it.each(Object.entries(CUSTOM))('under a custom rule for %s', (name, [text, played]) => {
    expect(sweep({ ...getScenario(played), broken: [], rules: { [name]: text } })).toEqual([]);
  });

  it('under a secret rule', () => {
    expect(sweep({ ...getScenario('longerLogWins'), secret: true })).toEqual([]);
  });

  it('in the story and the verdicts of a script', () => {
    const tell = (setup: string) => {
      const script = `${setup}\nS1: 1 1\nS2: 1 2\nS3: 1\nS2 wins with S1\nS2 restarts\nS3 tries to win`;
      const { timeline, step, name, texts } = playScriptForStory(script);
      const story = formatTranscript(buildStory(timeline, { lastStep: step }), { timeline, name, texts });
      const read = readScript(script, scriptTexts);
      return { story: story.join('\n'), verdict: read.ok ? read.value.lines.at(-1)?.verdict : '' };
    };
    const reasons = [en.story.elections.winsByLastTerm, en.story.objections.olderLog].map((text) => patternOf(text));
    const refusal = patternOf(scriptTexts.scriptTexts.refusals.newerLog);

    const [raft, broken] = [tell(''), tell('break: longerLogWins')];
    expect(reasons.map((reason) => [reason.test(raft.story), reason.test(broken.story)])).toEqual([
      [true, false],
      [true, false],
    ]);
    expect(raft.verdict).toMatch(refusal);
    expect(broken.verdict).not.toMatch(refusal);
  });
});
