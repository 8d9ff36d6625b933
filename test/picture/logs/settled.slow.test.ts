import { expect, it } from 'vitest';
import { findHiddenValues } from '#analysis/questions/hidden-values.ts';
import { locateStops } from '#analysis/questions/locate-stops.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import type { LogCell } from '#picture/logs/log-cell.ts';
import { findNewestLeaderRow } from '#picture/logs/log-facts.ts';
import { membersOf } from '#raft/configuration.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { getStops, type TranslatedTextJson } from '#scenario/types.ts';
import { getEmphasis, type Topic } from '#story/moment/subject.ts';
import { findNarratedFact } from '#story/narrated-fact.ts';
import { describeEventInRun } from '#texts/describe/story/event-in-run.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { en } from '#texts/en/index.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { runTimeline } from '../../run-timeline.ts';
import { loadScene, simulateWholeScene } from '../../scenes/support.ts';
import { flatten, readTexts } from '../figure-inputs.ts';
import { drawTable } from './draw-table.ts';

const SCENES = import.meta.glob<{ lesson?: unknown; variants?: object }>('../../../src/scenes/*.json', {
  eager: true,
  import: 'default',
});

function namesEntry(sentence: string, { index, command }: LogCell): boolean {
  const ranges = [...sentence.matchAll(/(?:entry|entries|index|indexes|up to) (\d+)(?:(?:–| to | and )(\d+))?/gi)];
  const isInRange = ranges.some(([, first, last = first]) => Number(first) <= index && index <= Number(last));
  return isInRange || (command !== '' && sentence.split(/[\s,.:;?“”()]+/).includes(command));
}

/** Checks every entry that recedes as settled, and returns their terms. */
function checkReceding(input: FigureInput, sentence: string, place: string): number[] {
  const { drawing, layers, entries } = drawTable(input);
  // An answer with evidence dims by that, which answer-marks.test.ts covers.
  const receding = layers.isEvidence === undefined ? entries.filter(({ isDimmed }) => isDimmed) : [];
  const terms = [...new Set(receding.map(({ term }) => term))];

  const notes = flatten(drawing.marks).filter(({ key }) => key === 'history' || key === 'explanation');
  const said = [sentence, ...readTexts(notes)].join(' ');
  const compared = [layers.comparison?.own.index, layers.comparison?.theirs.index, drawing.tallies?.index];
  const leader = findNewestLeaderRow(drawing.rows)?.member.raft;
  const members = drawing.rows.filter(({ address }) => leader && membersOf(leader.configuration).includes(address));

  const problems = {
    named: receding.filter((cell) => namesEntry(said, cell)),
    ofNamedTerm: receding.filter(({ term }) => new RegExp(`terms? ${term}\\b`).test(sentence)),
    compared: receding.filter(({ index, replacedTerm }) => compared.includes(index) || replacedTerm !== undefined),
    inSecondShade: entries.filter(({ term, isDimmed }) => !isDimmed && terms.includes(term)),
    withoutLock: receding.filter(({ index, term }) =>
      drawing.counts.every((count) => count.index !== index || count.term !== term || !count.isLocked),
    ),
    notOnEveryMember: receding.filter(({ index, term }) =>
      members.some(({ disk }) => index > disk.baseIndex && disk.termAt(index) !== term),
    ),
    last: receding.filter(({ index }) => index === drawing.lastIndex),
  };
  const found = Object.entries(problems).flatMap(([kind, [cell]]) => (cell ? `${cell.index}: ${kind}` : []));
  expect.soft(found, `${place}: ${said}`).toEqual([]);
  return terms;
}

/** Also under the scene's own focus, each entry that the text names keeps its colour in at least one log. */
function checkStop(
  input: FigureInput,
  topic: Topic,
  texts: (TranslatedTextJson | undefined)[],
  place: string,
): number[] {
  const sentence = texts.map((text) => text?.en ?? '').join(' ');
  const { servers = [], entries: focused = [] } = getEmphasis(topic);
  const { entries } = drawTable(
    { ...input, topic },
    { focus: { servers: servers.map(parseAddressOrThrow), entries: focused } },
  );

  const lit = entries.filter(({ isDimmed }) => !isDimmed).map(({ index }) => index);
  const named = entries.filter((cell) => namesEntry(sentence, cell)).map(({ index }) => index);
  expect
    .soft(
      named.filter((index) => !lit.includes(index)),
      `${place}: ${sentence}`,
    )
    .toEqual([]);
  return checkReceding({ ...input, topic }, sentence, place);
}

/** Checks each stop and answer of a scene, and returns the number of them at which something recedes. */
async function checkScene(id: string, variant: string | null): Promise<number> {
  const scenario = await loadScene(id, variant);
  const stops = getStops(scenario);
  const { timeline } = await simulateWholeScene(scenario, id, variant);
  const positions = locateStops(timeline, stops);

  let count = 0;
  for (const [index, stop] of stops.entries()) {
    const { asked, decided } = positions[index] ?? {};
    if (!asked) continue;

    const place = `${id}/${variant ?? ''}, stop ${index + 1}`;
    const hidden = findHiddenValues(stop, timeline.worldAt(asked.step));
    const atStop = { ...createFigureInput(scenario, timeline, asked, 0, en), hidden };
    let terms = checkStop(atStop, { kind: 'stop', stop }, [stop.text, stop.question], place);

    if (stop.question !== undefined && decided) {
      expect(terms, `${place} gives nothing away`).toEqual([]);
      const atAnswer = createFigureInput(scenario, timeline, decided, 0, en);
      terms = checkStop(atAnswer, { kind: 'answer', stop }, [stop.question, stop.because], `${place}, answer`);
    }
    if (terms.length > 0) count++;
  }
  return count;
}

it('at every stop of every scene, only whole settled terms recede that the text does not name', async () => {
  let count = 0;
  for (const [path, { lesson, variants = {} }] of Object.entries(SCENES)) {
    if (lesson !== undefined) continue;
    const id = path.replace(/^.*\/|\.json$/g, '');
    for (const variant of [null, ...Object.keys(variants)]) count += await checkScene(id, variant);
  }
  expect(count).toBeGreaterThan(5);
}, 120_000);

function hasSeveralTerms({ timeline, step }: FigureInput): boolean {
  return listRaftStates(timeline.worldAt(step)).some(
    ({ log, commitIndex }) => commitIndex > 0 && (log.termAt(log.baseIndex + 1) ?? Infinity) < log.lastTerm,
  );
}

it('the same holds for the events and headlines of random runs, with snapshots and changing members', () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= 16; seed++) {
    const { spec, faultySteps } = runSwarm(seed);
    const timeline = runTimeline(spec, { steps: Math.min(faultySteps, 1000) });

    for (let step = 1; step <= timeline.steps; step += 11) {
      const input = createFigureInput(defaultScenario, timeline, { step, atUs: timeline.index.atUs(step) }, 0, en);
      if (!hasSeveralTerms(input)) continue;

      const place = `seed ${seed}, step ${step}`;

      const fact = findNarratedFact(timeline, step)?.fact;
      const { main = '', reason = '' } = fact === undefined ? {} : describeHeadline(fact, input);
      checkReceding({ ...input, topic: { kind: 'story' } }, `${main} ${reason}`, place);

      const event = pickPrincipalEvent(timeline.eventsOf(step));
      const sentence = event === null ? '' : describeEventInRun(timeline, event, input.name, en).sentence;
      if (checkReceding({ ...input, topic: { kind: 'event' } }, sentence, place).length === 0) continue;

      for (const { disk } of timeline.worldAt(step).hosts) {
        if (disk !== null && disk.log.baseIndex > 0) seen.add('snapshot');
        if (disk !== null && disk.configurationIndex > 0) seen.add('configuration');
      }
    }
  }
  expect(seen).toEqual(new Set(['snapshot', 'configuration']));
}, 120_000);
