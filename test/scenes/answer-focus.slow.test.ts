import { expect, test } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { locateStops } from '#analysis/questions/locate-stops.ts';
import { getStops } from '#scenario/types.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { describeDecision } from '#texts/describe/events/decision-labels.ts';
import { en } from '#texts/en/index.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { loadScene, simulateWholeScene } from './support.ts';

const FILES = import.meta.glob<{ lesson?: unknown; variants?: object }>('../../src/scenes/*.json', {
  eager: true,
  import: 'default',
});

/** Lists the labels of a scene's answers, and checks that the run has what each answer's focus names. */
async function listAnswerLabels(id: string, variant: string | null): Promise<string[]> {
  const scenario = await loadScene(id, variant);
  const stops = getStops(scenario);
  if (stops.every(({ question }) => question === undefined)) return [];

  const { timeline } = await simulateWholeScene(scenario, id, variant);
  const positions = locateStops(timeline, stops);
  return stops.flatMap((stop, index) => {
    const step = positions[index]?.decided?.step;
    if (stop.question === undefined || step === undefined) return [];

    const place = `${id}${variant === null ? '' : `/${variant}`}, stop ${index + 1}`;
    const input = { timeline, step, stops, topic: { kind: 'answer', stop } } as const;
    const view = deriveMomentView({ ...input, hidden: NOTHING_HIDDEN });
    const { event, tally = {} } = stop.answerFocus ?? {};
    if (event !== undefined) expect(view.subject?.namedFact?.type, place).toBe(event.when?.type);
    if (Object.keys(tally).length > 0) expect(view.majorities.tallies, place).not.toEqual([]);

    const asked = deriveMomentView({ ...input, hidden: { ...NOTHING_HIDDEN, outcomes: true } });
    expect([asked.subject, asked.emphasis], place).toEqual([null, {}]);

    const labels = Object.values(describeDecision(view, { name: getHostNamer(scenario), texts: en }));
    return labels.length === 0 ? [] : `${place}: ${labels.join(' | ')}\n`;
  });
}

test('the labels of the events that decide the library’s answers', async () => {
  const lines: string[] = [];
  for (const [path, { lesson, variants = {} }] of Object.entries(FILES)) {
    if (lesson !== undefined) continue;
    const id = path.replace(/^.*\/|\.json$/g, '');
    for (const variant of [null, ...Object.keys(variants)]) lines.push(...(await listAnswerLabels(id, variant)));
  }
  await expect(lines.join('')).toMatchFileSnapshot('answer-labels.txt');
});
