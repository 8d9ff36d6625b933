import { describe, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { buildRandomQuestionTexts } from '#features/practise/describe.ts';
import { commonLogPrefixLength, listPossibleWinners } from '#features/practise/model/random/election.ts';
import {
  buildRandomQuestionScenario,
  DIFFICULTY_LEVELS,
  RANDOM_QUESTION_KINDS,
  type RandomQuestion,
} from '#features/practise/model/random/question.ts';
import { checkStateReachability } from '#languages/driver/model/reachability/reachability.ts';
import type { LogEntryTerms } from '#languages/driver/model/reachability/tree.ts';
import { encodeRunLink, isLinkTooLong } from '#scenario/links/link.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { Timeline } from '#timeline/timeline.ts';
import { computeAnswer } from '../../scenes/answer-keys.ts';
import { questionsOf } from './generated-questions.ts';
import { en, zhHans } from './texts.ts';

const EACH = RANDOM_QUESTION_KINDS.flatMap((kind) => DIFFICULTY_LEVELS.map((level) => [kind, level] as const));

function sceneOf(question: RandomQuestion): Scenario {
  const texts = { en: buildRandomQuestionTexts(question, en), 'zh-Hans': buildRandomQuestionTexts(question, zhHans) };
  const parsed = parseScenario(
    JSON.stringify(buildRandomQuestionScenario(question, en.randomQuestions[question.kind].title, texts)),
  );
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return parsed.value;
}

describe.each(EACH)('a random question of %s, level %i', (kind, level) => {
  it('has the answer that its run gives, and violates no safety rule', () => {
    for (const question of questionsOf(kind, level)) {
      const scene = sceneOf(question);
      const answer = computeAnswer(scene, 0, 60_000_000);
      if ('choices' in question) {
        const right = question.choices.findIndex(({ why }) => why === null);
        expect(answer).toEqual({ kind: 'choice', right, holding: 1 });
      } else if (question.kind === 'safeIndex') expect(answer).toEqual({ kind: 'index', index: question.answer });
      else expect(answer).toEqual({ kind: 'servers', servers: question.answer });
      const timeline = Timeline.of(scenarioToSpec(scene));
      timeline.extendTo({ steps: 300 });
      expect(timeline.violations).toEqual([]);
    }
  });

  it('is about a state that Raft can reach', () => {
    for (const { moment } of questionsOf(kind, level)) {
      const { logs, leader, term } = moment;
      expect(runToCompletion(checkStateReachability({ logs, leader: { server: leader, term } })).possible).toBe(true);
    }
  });

  it('has complete texts, a reply to each known mistake, and a link that is short enough to share', async () => {
    const [question] = questionsOf(kind, level);
    if (question === undefined) throw new Error('no seeds');
    const scene = sceneOf(question);
    expect(JSON.stringify(scene.beats)).not.toMatch(/undefined|NaN|\{\w+\}|S0|: ""/);
    const [{ choices = [], tap } = {}] = scene.beats ?? [];
    expect(tap?.replies ?? choices.filter((choice) => 'reply' in choice)).not.toHaveLength(0);
    const position = { step: 0, offsetUs: 1000 };
    const link = await encodeRunLink(
      { scenario: scene, position, fingerprint: '0123456789abcdef', branch: null, view: {} },
      deflateCompression,
    );
    expect(isLinkTooLong(`https://raft.example.org/raftlight/${link}`)).toBe(false);
  });
});

describe('the answer keys, verified independently', () => {
  it.each(DIFFICULTY_LEVELS)('a server wins if it starts elections and nobody else does: level %i', (level) => {
    for (const question of questionsOf('winners', level)) {
      const { servers } = sceneOf(question);
      const wins = question.moment.logs.flatMap((_, place) => {
        const server = `S${place + 1}`;
        const fire = (at: number) => ({ at, do: 'fireTimer', server, timer: 'election' }) as const;
        const run = { raftlight: 1, servers, timers: { frozen: true }, actions: [fire(10), fire(100)] } as const;
        const timeline = Timeline.of(scenarioToSpec(run));
        timeline.extendTo({ atUs: 200_000 });
        const { state } = timeline.worldAt(timeline.steps).hosts[place] ?? {};
        return state?.kind === 'server' && state.raft.role === 'leader' ? [place + 1] : [];
      });
      expect(wins).toEqual(question.answer);
    }
  });

  it.each(DIFFICULTY_LEVELS)(
    'random later leaders never replace an entry up to the safe index, and some replace the next: level %i',
    (level) => {
      for (const { moment, answer } of questionsOf('safeIndex', level)) {
        const own = moment.logs[moment.leader - 1] as LogEntryTerms;
        const kept = new Set<number>();
        for (let future = 0; future < 400; future++) {
          const dice = new RandomStream(future);
          let { logs } = moment;
          for (let term = moment.term + 1; term < moment.term + 5; term++) {
            const leader = dice.pick(listPossibleWinners(logs)) - 1;
            const sent = [...(logs[leader] as LogEntryTerms), term];
            logs = logs.map((log, place) => {
              if (place === leader) return sent;
              const part = sent.slice(0, dice.between(0, sent.length));
              return commonLogPrefixLength(part, log) === part.length ? log : part;
            });
            kept.add(commonLogPrefixLength(own, logs[moment.leader - 1] as LogEntryTerms));
          }
        }
        expect(Math.min(...kept)).toBe(answer);
      }
    },
  );
});
