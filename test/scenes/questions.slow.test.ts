import { describe, expect, it } from 'vitest';
import { evaluateQuestion } from '#analysis/questions/answer.ts';
import { SWITCH_NAMES, type SwitchName } from '#raft/switches.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { parseQuestionOfStop } from '#scenario/question.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { ALL_SCENES, computeAnswer, formatAnswerKey, getAnswerKeys } from './answer-keys.ts';
import { loadScene } from './support.ts';

/**
 * A lecture audience sees the picture, the stop's text, the question and its choices, but not the title, the settings
 * or the earlier stops. So a question must state everything else that determines its answer.
 */
const scenes = await Promise.all(
  ALL_SCENES.map(async ({ name, id, variant }) => ({ name, scenario: await loadScene(id, variant) })),
);
const QUESTIONS = scenes.flatMap(({ name, scenario }) =>
  getAnswerKeys(scenario).flatMap((key) => {
    const json = scenario.beats?.[key.stopIndex];
    if (json === undefined) return [];
    const said = `${json.text.en} ${json.question?.en}`;
    return [{ name: `${name} ${key.stopIndex}`, scenario, key, json, said, right: formatAnswerKey(scenario, key) }];
  }),
);
type Question = (typeof QUESTIONS)[number];

function namesOf(isFaulty: (question: Question) => boolean): string[] {
  return QUESTIONS.filter(isFaulty).map(({ name }) => name);
}

/** The phrases with which a question can say that a switch is set. */
const SWITCH_MENTIONS: { readonly [S in SwitchName]?: RegExp } = {
  catchUpBeforeVote: /does not trust its empty log/,
  clockDriftPercent: /twice as fast/,
  conflictHint: /hint/,
  groupCommit: /together/,
  leadershipTransfer: /hand over/,
  monotonicReads: /monotonic reads/,
  overlapVoteWrite: /while writing/,
  parallelLeaderWrite: /while (it is still )?writing/,
  pipelining: /in flight/,
  reads: /without asking the others/,
  sessions: /session|searches its log/,
  snapshotFactor: /twice as large/,
};

/**
 * The switches whose effect is visible in the picture: an entry, a configuration, a snapshot, a client that retries.
 */
const VISIBLE_SWITCHES: readonly SwitchName[] = ['noOpOnElection', 'membership', 'snapshotEntries', 'clientRetries'];

/** The extra time that a run gets to decide the question when a switch is reset to its default. */
const AFTERWARDS_US = 1_000_000;

/** Returns the switches without which a different answer would be correct. */
function decidingSwitches({ scenario, key }: Question): SwitchName[] {
  return SWITCH_NAMES.filter((name) => {
    const { [name]: value, ...raft } = scenario.raft ?? {};
    if (value === undefined || VISIBLE_SWITCHES.includes(name)) return false;
    const other = computeAnswer({ ...scenario, raft }, key.stopIndex, key.decided.atUs + AFTERWARDS_US);
    return other?.kind === 'choice' && other.right !== null && JSON.stringify(other) !== JSON.stringify(key.answer);
  });
}

function textsOf({ title, about, beats: stops = [] }: Scenario): string {
  return JSON.stringify([title, about, stops]);
}

describe('a question in presentation mode', () => {
  it('names every switch that decides it', () => {
    const unnamed = QUESTIONS.flatMap((question) =>
      decidingSwitches(question)
        .filter((name) => SWITCH_MENTIONS[name]?.test(question.said) !== true)
        .map((name) => `${question.name}: ${name}`),
    );
    expect(unnamed).toEqual([]);
  });

  it('states what the servers do if a rule is broken on purpose', () => {
    const mentionsBrokenRule = (said: string): boolean => /\bhere\b|violates the safety rule/i.test(said);
    expect(namesOf(({ scenario, said }) => scenario.broken !== undefined && !mentionsBrokenRule(said))).toEqual([]);
  });

  it('has the same answer wherever it is asked in the same words', () => {
    const isOtherwise = (question: Question): boolean =>
      QUESTIONS.some(({ said, right }) => said === question.said && right !== question.right);
    expect(namesOf(isOtherwise)).toEqual([]);
  });

  it('has the same answer on the page, which stops after simultaneous crashes, cuts and candidacies', () => {
    const isOtherwise = ({ scenario, key, json }: Question): boolean => {
      if (json.at === undefined) return false;
      const timeline = Timeline.of(scenarioToSpec(scenario));
      timeline.extendTo({ atUs: key.decided.atUs + 1 });
      const [{ step } = key.asked] = new StopFinder(timeline, [triggerFromJson(json)], () => true).all();
      const question = parseQuestionOfStop(json, timeline.spec.servers);
      const answer = question && evaluateQuestion(timeline, question, step, json.reveal ? key.decided.step : step);
      return JSON.stringify(answer) !== JSON.stringify(key.answer);
    };
    expect(namesOf(isOtherwise)).toEqual([]);
  });

  it('does not appear under a text that gives away its answer', () => {
    const isLong = (choice: string): boolean => choice.split(' ').length > 3;
    const reasonOf = (choice: string): string => choice.replace(/^.*because /i, '').toLowerCase();
    expect(namesOf(({ right, json }) => isLong(right) && json.text.en.toLowerCase().includes(reasonOf(right)))).toEqual(
      [],
    );
  });

  it('shows the cluster if the scene’s own picture would be empty or reveal the answer', () => {
    const hidesCluster = ({ scenario, json }: Question): boolean =>
      ['elections', 'clocks', 'roles'].includes(scenario.view?.picture ?? '') && json.focus?.view !== 'cluster';
    expect(namesOf(hidesCluster)).toEqual([]);
  });
});

it('no scene refers to a slide that its reader does not have', () => {
  expect(scenes.filter(({ scenario }) => /\bthe slides?\b/i.test(textsOf(scenario))).map(({ name }) => name)).toEqual(
    [],
  );
});
