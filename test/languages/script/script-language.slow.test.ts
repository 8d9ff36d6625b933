import { assert, expect, test } from 'vitest';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { runToCompletion } from '#base/job.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { describeWhyNotDetails } from '#features/why-not/describe/outlook.ts';
import { describeExperiment } from '#features/why-not/describe/repairs.ts';
import { describeWhyNotAnswer } from '#features/why-not/describe/why-answer.ts';
import { diagnoseWhyNotAt } from '#features/why-not/model/finding.ts';
import { WhyNotForecast } from '#features/why-not/model/forecast.ts';
import { getWhyNotTexts } from '#features/why-not/texts/index.ts';
import { describeCondition } from '#languages/driver/describe/why-not.ts';
import { describeScript } from '#languages/script/describe/script.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import { buildSpaceTimeFigure } from '#picture/space-time/diagram.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { buildStory } from '#story/story.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import { loadTexts } from '#texts/index.ts';
import { isScriptScaffolding } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import { sampleSeeds } from '../../level.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { writeRandomClause } from './random-lines.ts';

const NAMES = ['A', 'B', 'C'];
const SETUPS = [
  'with: reads=local',
  'with: reads=lease, checkQuorum, stickiness',
  'with: preVote, checkQuorum',
  'with: etcd',
  'break: voteTwice',
  'break: commitOldTerm',
];

/** A time, a server's standard name, or the words for an action that only keeps a run on script. */
const FOREIGN =
  /\d ms|\bS\d|by hand|told to answer|手动|next: |drop message|unfreeze \w+’s|unfrozen|timer resumes|\[\[|\]\]|line [.,]|第 +行/;

/** Adds random lines of any spelling, and keeps those that Raft plays. */
function writeScript(seed: number): string {
  const dice = new RandomStream(seed);
  let text = `servers: ${NAMES.join(' ')}\n${SETUPS[seed % SETUPS.length]}\nA wins\nA commits x=7`;
  for (let tries = 0; tries < 40; tries++) {
    const longer = `${text}\n${writeRandomClause(dice, NAMES)}`;
    const compiled = compileScript(longer);
    if (compiled.ok && compiled.value.lines.at(-1)?.status === 'done') text = longer;
  }
  return text;
}

test.each(sampleSeeds([1, 2], 24))('every view of random script %i speaks its language', async (seed) => {
  const language = seed % 4 === 0 ? 'zh-Hans' : 'en';
  await loadTexts(language);
  const texts = getWhyNotTexts(language);
  const text = writeScript(seed);
  const compiled = compileScript(text);
  assert(compiled.ok);
  const { scenario, world } = compiled.value;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: world.step });
  const name = getNamerAt(scenario, timeline.spec, world.step);
  const context = { timeline, name, texts };

  const sentences = describeScript(compiled.value, texts).lines.map(({ verdict }) => verdict);
  sentences.push(...formatTranscript(buildStory(timeline, { lastStep: world.step }), context));

  for (let step = 1; step <= world.step; step++) {
    if (isScriptScaffolding(timeline.spec, step)) continue;
    for (const event of timeline.eventsOf(step)) {
      const { title, sentence, ruling } = explainEvent(event, name, texts, null);
      sentences.push(title, sentence, ruling?.why ?? '');
    }
  }

  const dice = new RandomStream(seed);
  const questions: WhyNotQuestion[] = [
    { kind: 'anyLeader' },
    { kind: 'lead', server: dice.pick([1, 2, 3]) },
    { kind: 'commit', index: 2, term: 1 },
  ];
  for (const question of questions) {
    const { lastStep: step } = dice.pick(compiled.value.lines);
    const outlook = new WhyNotForecast(timeline.spec, timeline.worldAt(step), question);
    runToCompletion(outlook.work);
    const finding = { ...diagnoseWhyNotAt(timeline, step, question), outlook };
    const answer = describeWhyNotAnswer(finding, context);
    sentences.push(...answer, ...describeWhyNotDetails(finding, answer, context));
    sentences.push(...(describeExperiment(finding, context)?.tried ?? []));

    const conditions = [...finding.conditions];
    for (const condition of conditions) {
      sentences.push(describeCondition(condition, context));
      conditions.push(...condition.parts);
    }
  }

  const moment = { step: world.step, atUs: world.nowUs };
  const figure = buildSpaceTimeFigure(createFigureInput(scenario, timeline, moment, 0, texts));
  // A script's axis has no scale, so a bar gives its duration.
  const labels = JSON.stringify(figure.marks).replaceAll(/, [\d.]+ ms"/g, '"');
  sentences.push(figure.title, ...(labels.match(/"text":"[^"]*"/g) ?? []));

  expect([...new Set(sentences.filter((sentence) => FOREIGN.test(sentence)))], text).toEqual([]);
});

const STALE =
  'servers: A B C / with: reads=local / A wins / A commits x=1 / A is isolated / B wins / B commits x=2 / A reads x';

test.each([
  ['why', 'S1 wins / S1 crashes / S2 wins'],
  ['why', 'servers: A B C / A wins / A appends x=1 / A crashes'],
  ['why --about 1', 'servers: A B C / A wins / A is isolated / A appends x=1 / B wins'],
  ['run', STALE],
  ['run', 'servers: A B C / break: voteTwice / A times out / C times out / B votes for A / B votes for C'],
  [
    'story',
    'break: installOldSnapshot / S1 wins / S1 commits x=1 with S3 / S1 takes a snapshot / S1 replicates to S2, delayed / S3 wins / the delayed message arrives',
  ],
  ['story', 'with: preVote / S1 becomes candidate / S1 is isolated / S2 times out / heal / S2 wins'],
  ['story', 'S1 wins / S1 appends x=1 / S1 crashes / S2 wins / S2 commits y=1 / S1 restarts / S2 replicates to S1'],
])('%s on “%s”', async (command, script) => {
  const { output } = await runCliInMemory(`${command} a.raft`, { 'a.raft': script.replaceAll(' / ', '\n') });
  expect(output).toMatchSnapshot();
});

test('the story tells the commit that an edited matchIndex causes', async () => {
  const state = { currentTerm: 1, votedFor: 'S1', role: 'leader', votes: ['S1', 'S3'], log: [1] };
  const servers = [{ id: 'S1', state }, { id: 'S2' }, { id: 'S3', state: { currentTerm: 1, votedFor: 'S1' } }];
  const actions = [{ at: 5, do: 'edit', server: 'S1', matchIndex: { S3: 1 } }];
  const { output } = await runCliInMemory('story a.json --until 8ms', { 'a.json': { servers, actions } });
  expect(output).toMatch(/matchIndex\[S3\] = 1\. S1 commits /);
});

test('why names the only possible winner whose timer is stopped, although others hold elections', async () => {
  const servers = [{ id: 'S1' }, { id: 'S2', state: { currentTerm: 2, log: [2] } }];
  const actions = [{ at: 0, do: 'freezeTimer', server: 'S2', timer: 'election' }];
  const { output } = await runCliInMemory('why a.json --at 2s', { 'a.json': { servers, actions } });
  expect(output).toContain('Only S2 could win an election');
});
