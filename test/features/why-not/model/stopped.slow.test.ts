import { expect, test } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { describeExperiment } from '#features/why-not/describe/repairs.ts';
import { describeWhyNotAnswer } from '#features/why-not/describe/why-answer.ts';
import { diagnoseWhyNotAt } from '#features/why-not/model/finding.ts';
import { WhyNotForecast } from '#features/why-not/model/forecast.ts';
import { en } from '../../../english.ts';
import { firstSeed, sampleSize } from '../../../level.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { generateScenario } from './outages.ts';
import { listAllOpenWhyNotQuestions } from './questions.ts';

const CONTEXT = { name: formatAddress, texts: en };
const STOPPING_POINTS = [0.1, 0.5, 0.9];
const ABSENCES: string[] = [en.whyAnswers.help.noPlan, en.whyAnswers.help.stillBlocked.replace('{obstacle}', '')];

test('a stopped search is not complete, and draws no conclusion from what it has not yet found', () => {
  for (let seed = firstSeed(); seed < firstSeed() + sampleSize(5, 200); seed++) {
    const dice = new RandomStream(seed, 83);
    const timeline = runTimeline(generateScenario(seed, 'plain', dice), { atUs: dice.between(1500, 3000) * 1000 });
    const world = timeline.worldAt(timeline.steps);
    const question = dice.pick([{ kind: 'anyLeader' } as const, ...listAllOpenWhyNotQuestions(world)]);

    const outlook = new WhyNotForecast(timeline.spec, world, question);
    const finding = { ...diagnoseWhyNotAt(timeline, timeline.steps, question), outlook };
    const read = () => {
      const answer = describeWhyNotAnswer(finding, CONTEXT).join(' ');
      const conclusions = ABSENCES.filter((sentence) => answer.includes(sentence));
      if (describeExperiment(finding, CONTEXT)?.helping.length === 0) conclusions.push('no repair helps');
      if (outlook.causes.some(({ key }) => key === 'unexplained')) conclusions.push('no cause');
      const { isComplete, waiting, plan } = outlook;
      return { isComplete, waiting, plan, conclusions, saysWaitingFails: answer.includes(en.outages.futures.never) };
    };

    const sliceCount = [...new WhyNotForecast(timeline.spec, world, question).work].length;
    const stops = STOPPING_POINTS.map((share) => Math.floor(share * sliceCount));
    const stopped = [];
    for (let slice = 0; outlook.work.next().done !== true; slice++) if (stops.includes(slice)) stopped.push(read());
    const whole = read();

    expect(whole.isComplete).toBe(true);
    for (const answer of stopped) {
      const place = `seed ${seed}, ${JSON.stringify(question)}`;
      expect.soft(answer.isComplete, place).toBe(false);
      expect.soft(whole.conclusions, place).toEqual(expect.arrayContaining(answer.conclusions));
      if (answer.plan !== undefined) expect.soft(answer.plan, place).toBe(whole.plan);
      if (answer.saysWaitingFails) expect.soft(whole.waiting, place).toBeNull();
    }
  }
});
