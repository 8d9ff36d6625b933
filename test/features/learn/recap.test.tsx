import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { RECAP_MOMENTS } from '#features/learn/recap-moments.ts';
import { CLAUSES } from '#languages/code/model/paths/clauses.ts';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { app, renderRoute } from '../../page/page.tsx';
import { simulateScene } from '../../scenes/support.ts';
import { CLAUSE_DETECTORS } from './clause-detectors.ts';
import { en } from './texts.ts';

const FIGURE_2_BOXES = ['state', 'vote', 'append', 'all', 'followers', 'candidates', 'leaders'];

it('has every rule of Figure 2', () => {
  const rules = Object.entries(CLAUSES).filter(([, { box }]) => FIGURE_2_BOXES.includes(box));
  expect(Object.keys(RECAP_MOMENTS.course)).toEqual(rules.map(([id]) => id));
});

const MOMENTS = Object.values(RECAP_MOMENTS).flatMap((moments) => Object.entries(moments));

it.each(MOMENTS)('%s is used on the way to %j, or in its answer', async (id, [scene, stop, variant = null]) => {
  const { scenario, timeline } = await simulateScene(scene, variant, 1500);
  const { beats: stopsJson = [] } = scenario;
  const stops = new StopFinder(timeline, stopsJson.map(triggerFromJson), () => true).all();
  const { reveal } = stopsJson[stop] ?? {};
  const end = reveal === undefined ? stops[stop] : new StopFinder(timeline, [triggerFromJson(reveal)]).all()[0];
  let isUsed = false;
  timeline.visitEvents((stops[stop - 1]?.step ?? 0) + 1, end?.step ?? 0, (_, events) => {
    isUsed ||= events.some((event) => CLAUSE_DETECTORS[id === 'voteOld' ? 'appendOld' : id]?.(event, events));
  });
  expect(isUsed).toBe(true);
});

it('opens the moment of a rule', async () => {
  await renderRoute('learn', 'recap');
  await userEvent.click(screen.getByText(en.summary.clauses.appendConflict));
  await expect.poll(() => getStopAtCursor(app())?.text.en).toMatch(/makes the other logs match/);
  expect(appStore.getState().route).toBeNull();
});

it('says which state is persistent', async () => {
  await renderRoute('learn', 'recap');
  expect(screen.getByText(en.learn.persistent).closest('section')?.textContent).toContain(en.summary.clauses.votedFor);
});

it('leads to Practise', async () => {
  await renderRoute('learn', 'recap');
  await userEvent.click(screen.getByRole('button', { name: en.learn.toPractise }));
  expect(appStore.getState().route).toMatchObject({ place: 'practise' });
});
