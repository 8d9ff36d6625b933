import { act, fireEvent, render, screen, within } from '@testing-library/react';
import { assert, expect, it } from 'vitest';
import { validateScene } from '#analysis/questions/check.ts';
import { advanceScene, isAtSceneEnd, rewindToPreviousStop } from '#page/scene/presenting.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { encodeStartLink, parseLink } from '#scenario/links/link.ts';
import { parseScenario } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { PanelJson, StopJson } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '#texts/en/index.ts';
import { Timeline } from '#timeline/timeline.ts';
import { app, goToNextStop, openDefaultRun } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(1200, 400);

const START: PanelJson = { at: 10, caption: { en: 'No leader' } };
const ELECTED: PanelJson = { when: { type: 'RoleChanged', to: 'leader' }, caption: { en: 'A leader' } };
const LATE: PanelJson = { at: 900, caption: { en: 'Too late' } };

function createStops(frames: readonly PanelJson[]): StopJson[] {
  return [
    { at: 500, text: { en: 'The conclusion.' } },
    { at: 500, text: { en: 'The moral.' }, figure: { view: 'cluster', frames } },
  ];
}

async function openFigure(frames: readonly PanelJson[]): Promise<HTMLElement[]> {
  openDefaultRun({ beats: createStops(frames) });
  goToNextStop();
  render(<LivePicture />);
  expect(screen.queryByRole('region', { name: en.scenePlayback.figure.title })).toBeNull();
  expect(isAtSceneEnd(app())).toBe(false);

  await act(advanceScene);
  return within(await screen.findByRole('region', { name: en.scenePlayback.figure.title })).findAllByRole('button');
}

it('shows the frames in place of the live picture, in words too, until the way back is taken', async () => {
  const [first, last] = await openFigure([START, ELECTED]);
  expect(isAtSceneEnd(app())).toBe(true);
  expect(document.querySelector('.cluster-view')).toBeNull();
  expect(first).toHaveAccessibleName(/No leader/);
  expect(first).not.toHaveAccessibleDescription(/leader/);
  expect(last).toHaveAccessibleDescription(/leader/);
  expect(screen.getByRole('status')).toHaveTextContent(/The moral\..*No leader.*A leader/);

  await act(rewindToPreviousStop);
  expect(getStopAtCursor(app())?.text.en).toBe('The conclusion.');
  expect(document.querySelector('.cluster-view')).not.toBeNull();
});

it('goes to the moment of a frame that is clicked', async () => {
  const [first] = await openFigure([START, ELECTED]);
  assert(first !== undefined);
  fireEvent.click(first);
  expect(app().cursor.atUs).toBe(10_000);
  expect(document.querySelector('.stop-figure')).toBeNull();
});

it('tells the reader and the author of a frame that the run has not reached by its stop', async () => {
  const [, late] = await openFigure([START, LATE]);
  expect(late).toBeDisabled();
  expect(late).toHaveTextContent(en.scenePlayback.figure.unreached);

  const { scenario } = app();
  const problems = validateScene(Timeline.of(scenarioToSpec(scenario)), scenario);
  expect(problems).toContainEqual({ kind: 'unreachedFrame', stopIndex: 1, frameIndex: 1 });
});

it.each([
  [{ figure: { view: 'logs', frames: [START] } }, 'figure.frames'],
  [{ figure: { view: 'logs', frames: [START, { caption: LATE.caption }] } }, 'figure.frames[1]'],
  [{ figure: { view: 'cluster', entries: [{ index: 1 }], frames: [START, LATE] } }, 'figure.entries'],
  [{ figure: { view: 'logs', frames: [START, { ...LATE, focus: { servers: ['S9'] } }] } }, 'focus.servers[0]'],
  [{ question: { en: 'Why?' }, figure: { view: 'logs', frames: [START, LATE] } }, 'beats[0].figure'],
])('refuses %j at %s', (members, path) => {
  const parsed = parseScenario({ ...defaultScenario, beats: [{ at: 1000, text: { en: 'End.' }, ...members }] });
  expect(parsed.ok ? [] : parsed.error.map(formatScenarioProblem)).toEqual([expect.stringContaining(path)]);
});

it('keeps the figures in a link', async () => {
  const scenario = { ...defaultScenario, beats: createStops([START, ELECTED]) };
  const hash = await encodeStartLink(scenario, {}, deflateCompression);
  expect(await parseLink(hash, deflateCompression)).toMatchObject({ value: { scenario: { beats: scenario.beats } } });
});
