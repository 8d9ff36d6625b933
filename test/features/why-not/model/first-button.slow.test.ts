import { expect, test } from 'vitest';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { type ClusterAction, ELECTION_TIMER, type World } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { listOffers, type Offer } from '#features/why-not/describe/offers.ts';
import { describeWhyNotAnswer } from '#features/why-not/describe/why-answer.ts';
import { diagnoseWhyNotAt } from '#features/why-not/model/finding.ts';
import { WhyNotForecast } from '#features/why-not/model/forecast.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../english.ts';
import { firstSeed, sampleSize } from '../../../level.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { getMomentAfterActions, listRaftServerStates } from './observed.ts';
import { generateScenario } from './outages.ts';
import { listAllOpenWhyNotQuestions } from './questions.ts';

const CONTEXT = { name: formatAddress, texts: en };
const MAX_CLICKS = 8;

type Question = Extract<WhyNotQuestion, { kind: 'lead' | 'commit' }>;

interface Cursor {
  readonly timeline: Timeline;
  readonly atUs: number;
}

/** Returns the short answer and the first button, which is known as soon as there is a plan. */
function ask({ timeline, atUs }: Cursor, question: Question) {
  const outlook = new WhyNotForecast(timeline.spec, timeline.worldAt(timeline.steps), question, { atUs });
  while (!outlook.plan && outlook.work.next().done !== true);

  const finding = { ...diagnoseWhyNotAt(timeline, timeline.steps, question), outlook };
  const { plan, alternatives } = listOffers(finding, atUs, CONTEXT);
  return { button: plan[0] ?? alternatives[0], sentences: describeWhyNotAnswer(finding, CONTEXT) };
}

function click({ timeline, atUs }: Cursor, offer: Offer): Cursor {
  if ('untilUs' in offer) {
    timeline.extendTo({ atUs: offer.untilUs });
    return { timeline, atUs: offer.untilUs };
  }

  if (!('actions' in offer)) expect.fail('a run that is no script gets no lines');
  const { steps } = timeline;
  const place = atUs > timeline.index.atUs(steps) ? { atUs } : { afterStep: steps };
  const next = timeline.branch(
    steps,
    offer.actions.map((action) => ({ place, action })),
  );
  next.extendTo({ steps: steps + offer.actions.length });
  return { timeline: next, atUs };
}

function hasHappened(world: Pick<World, 'hosts'>, question: Question): boolean {
  return listRaftServerStates(world).some(({ id, role, commitIndex, log }) =>
    question.kind === 'lead'
      ? id === question.server && role === 'leader'
      : commitIndex >= question.index && log.termAt(question.index) === question.term,
  );
}

/** Tries random sequences of healing, restarting, waiting and timing out. It shares no code with the planner. */
function canBeBroughtAbout(timeline: Timeline, question: Question, dice: RandomStream): boolean {
  const { spec, world } = getMomentAfterActions(timeline, []);
  const servers = listRaftServerStates(world).map(({ id }) => id);
  const repairs = world.hosts.flatMap(({ address: server, up, paused }): ClusterAction[] => {
    if (!up) return [{ do: 'restart', server }];
    return paused ? [{ do: 'resume', server }] : [];
  });

  for (let attempt = 0; attempt < 40; attempt++) {
    const run = openClusterRun(
      { ...spec, actions: [] },
      { ...world, actionsDone: openClusterRun(spec).world().actionsDone },
    );
    for (const action of [...repairs, { do: 'healAll' } as const]) runActionNow(run, action);

    for (let round = 0; round < 3; round++) {
      const server = question.kind === 'lead' && dice.chance(70) ? question.server : dice.pick(servers);
      if (dice.chance(70)) runActionNow(run, { do: 'fireTimer', server, timer: ELECTION_TIMER });

      const untilUs = run.nowUs + dice.pick([50_000, 200_000, 1_000_000]);
      while (run.advance(untilUs)) if (hasHappened(run, question)) return true;
    }
  }
  return false;
}

/** Follows the first button until none is left. */
function follow(start: Cursor, question: Question) {
  const labels: string[] = [];
  let cursor = start;
  let answer = ask(cursor, question);

  while (answer.button !== undefined && labels.length <= MAX_CLICKS) {
    labels.push(answer.button.text);
    cursor = click(cursor, answer.button);
    answer = ask(cursor, question);
  }
  const isReached = hasHappened(cursor.timeline.worldAt(cursor.timeline.steps), question);
  return { labels, isReached, sentences: answer.sentences };
}

test.for(['lead', 'commit'] as const)('the first button leads to the goal: %s', async (kind, { annotate }) => {
  const wanted = sampleSize(10, 300, 20);
  const clicks: number[] = [];
  let unreachable = 0;

  for (let seed = firstSeed(); clicks.length + unreachable < wanted; seed++) {
    const dice = new RandomStream(seed, 82);
    const atUs = dice.between(1500, 3000) * 1000;
    const scenario = generateScenario(seed, seed % 4 === 0 ? 'removed' : 'plain', dice);
    const timeline = runTimeline(scenario, { atUs });
    const questions = listAllOpenWhyNotQuestions(timeline.worldAt(timeline.steps)).filter(
      (each): each is Question => each.kind === kind,
    );
    if (questions.length === 0) continue;

    const question = dice.pick(questions);
    const { labels, isReached, sentences } = follow({ timeline: runTimeline(scenario, { atUs }), atUs }, question);
    const place = `seed ${seed}, ${JSON.stringify(question)}: ${labels.join(' / ')} ${sentences.join(' ')}`;

    if (isReached) {
      expect.soft(labels.length, place).toBeLessThanOrEqual(MAX_CLICKS);
      clicks.push(labels.length);
      continue;
    }

    unreachable++;
    expect.soft(labels, place).toEqual([]);
    expect.soft(canBeBroughtAbout(timeline, question, dice), place).toBe(false);
    expect.soft(sentences.length, place).toBeGreaterThan(1);
  }

  await annotate(`${clicks.length} reached within ${Math.max(...clicks)} clicks, ${unreachable} out of reach`);
});
