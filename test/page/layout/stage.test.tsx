import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import StopFigureView from '#page/diagrams/stop-figure.tsx';
import { arrangeStage } from '#page/layout/stage.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { loadScriptStops } from '#page/scene/script-stops.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { getStops } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { loadTestScene } from '../../picture/moments.ts';
import { app, applyActions, goToNextStop, mountLazyComponents, openSceneAt, timeline } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(360, 190);

const listTexts = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);

async function showStop(id: string, stop: number): Promise<void> {
  await openSceneAt(id);
  goToNextStop(stop);
  render(<LivePicture />);
  await mountLazyComponents();
}

it.each([
  ['shared-voter', 'cluster'],
  ['when-it-is-done', 'both'],
  ['old-term-trap', 'logs'],
  ['asked-twice', 'logs'],
  ['lease', 'logs'],
])('%s is about: %s, from its opening through its stops and into a what-if', async (id, subject) => {
  await openSceneAt(id);
  const { steps } = timeline();
  const { stage } = getLayout(app());
  expect(stage?.subject).toBe(subject);
  expect(timeline().steps, 'the steps that the panes can show').toBe(steps);

  goToNextStop(3);
  expect({ ...getLayout(app()).stage, answers: null }).toEqual(stage);
  applyActions({ do: 'crash', server: 2 });
  expect(getLayout(app()).stage).toEqual(stage);
});

it('shows a script that also has stored stops', async () => {
  const beats = [{ afterStep: 1, text: { en: 'A stored stop.' } }];
  const scenario = { ...getDraft('servers: 3\nS1 wins\nS1 commits x=1').scenario, beats };
  await loadScriptStops(scenario);
  app().openScenario(scenario, { kind: 'link' });

  render(<LivePicture />);
  await mountLazyComponents();
  goToNextStop(1);
  expect(document.body).toHaveTextContent('A stored stop.');

  applyActions({ do: 'crash', server: 2 });
  expect(listTexts('.row-label')).toHaveLength(3);
});

it('widens the table for each of four extra columns', () => {
  const needs = { subject: 'both', entries: 2, tallyColumns: 0, hasQuestions: false, requestRows: 0 } as const;
  const stages = [0, 1, 2, 3, 4].map((extraColumns) =>
    arrangeStage({ ...needs, extraColumns }, ['logs'], 'laptop', null),
  );
  expect(stages.map(({ tableShare }) => tableShare)).toEqual([53, 56, 59, 62, 65]);
});

it('draws no cells and no client for an election, and the client once it acts', async () => {
  await showStop('first-election', 3);
  expect(listTexts('.row-label')).toHaveLength(5);
  expect(listTexts('.log-cell, .client-node')).toEqual([]);
  expect(screen.queryByRole('grid')).toBeNull();

  await userEvent.click(screen.getByRole('button', { name: en.actionBar.unfold }));
  await userEvent.type(screen.getByRole('textbox', { name: en.actionBar.field }), '{Enter}');
  expect(listTexts('.client-node')).toHaveLength(1);
});

it('shows in a small ring whose members differ from the leader’s, without saying what is committed', async () => {
  await showStop('old-and-new', 3);
  expect(listTexts('.membership-badge')).toEqual(['old+new1,2,3|1,4,5', '1,2,3', '1,2,3']);

  // A committed badge would be tinted and have no outline, and an uncommitted one would be dashed.
  const badge = document.querySelector('.configuration');
  expect(badge).toHaveAttribute('stroke');
  expect(badge).not.toHaveAttribute('stroke-dasharray');
});

it('keeps only the guess and the right answer, and then writes the comparison at the cells', async () => {
  await showStop('consistency-check', 3);
  expect(listTexts('.answer')).toHaveLength(3);
  expect(listTexts('.log-relation')).toEqual([]);

  await userEvent.click(document.querySelector('.answer') as HTMLElement);
  expect(listTexts('.answer b')).toEqual(['✗', '✓']);
  expect(listTexts('.log-relation').join()).toContain('2 ≠ 1');
});

it('shows the cluster at a stop that asks for it, in a scene that asks for the table alone', async () => {
  const scene = await loadTestScene('repairing-logs');
  const beats = getStops(scene).map((stop, index) =>
    index === 2 ? { ...stop, focus: { ...stop.focus, table: 'beside' as const } } : stop,
  );
  const getMainPaneAt = (stop: number, stops: typeof beats): string => {
    app().openScenario({ ...scene, beats: stops }, { kind: 'link' });
    seekToStop(stop);
    return getLayout(app(), 'laptop').main.active;
  };

  expect(getMainPaneAt(2, [...getStops(scene)])).toBe('logs');
  expect(getMainPaneAt(2, beats)).toBe('cluster');
  expect(getMainPaneAt(3, beats)).toBe('logs');
});

it('shows all three frames of a figure in a space that is too small for them', async () => {
  await openSceneAt('old-term-trap');
  seekToStop(getStops(app().scenario).findLastIndex(({ figure }) => figure?.frames.length === 3));
  render(<StopFigureView />);
  expect(listTexts('.panel-caption')).toHaveLength(3);
});
