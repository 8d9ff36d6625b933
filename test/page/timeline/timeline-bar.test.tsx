import { act, fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { PlaybackBar } from '#page/timeline/timeline-bar.tsx';
import { en } from '#texts/en/index.ts';
import { ANY, exactly, patternOf } from '../../text-patterns.ts';
import { app, applyActions, openDefaultRun, openSceneAt, seekToMs, timeline } from '../page.tsx';

beforeEach(() => openDefaultRun());

it('steps forward and back, and shows the position', async () => {
  render(<PlaybackBar />);
  await userEvent.click(screen.getByRole('button', { name: en.transport.stepForward }));
  await userEvent.click(screen.getByRole('button', { name: en.transport.stepForward }));
  expect(app().cursor.step).toBe(2);
  expect(screen.getByText(patternOf(en.narration.event(2)))).toBeInTheDocument();
  await userEvent.click(screen.getByRole('button', { name: en.transport.stepBack }));
  expect(app().cursor.step).toBe(1);
});

it('plays and pauses with one button that changes its name', async () => {
  render(<PlaybackBar />);
  await userEvent.click(screen.getByRole('button', { name: en.transport.play }));
  expect(app().playing).toBe(true);
  await userEvent.click(screen.getByRole('button', { name: en.transport.pause }));
  expect(app().playing).toBe(false);
});

it('is a slider that responds to the arrow keys, Page Up, Page Down, Home and End', async () => {
  seekToMs(800);
  const last = app().cursor.step;
  render(<PlaybackBar />);
  const slider = screen.getByRole('slider', { name: en.transport.scrubber });
  slider.focus();
  await userEvent.keyboard('{ArrowLeft}');
  expect(app().cursor.step).toBe(last - 1);
  await userEvent.keyboard('{PageDown}');
  expect(app().cursor.step).toBe(last - 21);
  await userEvent.keyboard('{Home}');
  expect(slider).toHaveAttribute('aria-valuenow', '0');
  await userEvent.keyboard('{End}');
  expect(slider).toHaveAttribute('aria-valuenow', String(last));
  expect(slider).toHaveAttribute(
    'aria-valuetext',
    expect.stringMatching(exactly(en.transport.position(ANY, ANY, ANY))),
  );
});

const all = (selector: string) => [...document.querySelectorAll(selector)];
const clickStop = (index: number) => fireEvent.pointerDown(at(all('.scrub-stop'), index));

it('shows all stops of a scene without playing its run, and goes to each by a click', async () => {
  const { beats: stops = [] } = await openSceneAt('old-term-trap');
  render(<PlaybackBar />);
  expect(timeline().steps).toBe(0);
  for (const index of [...stops.keys()].reverse()) {
    clickStop(index);
    expect(getStopAtCursor(app())).toBe(stops[index]);
    expect(screen.getByText(en.transport.stop(index + 1, stops.length, true), { selector: 'b' })).toBeVisible();
  }
});

it('hides terms that follow an open question', async () => {
  const { beats: stops = [] } = await openSceneAt('old-term-trap');
  const asked = stops.findIndex(({ question }) => question !== undefined);
  render(<PlaybackBar />);
  clickStop(asked);
  const shown = all('.scrub-term').length;
  act(() => appStore.setState({ guesses: Object.fromEntries(stops.map((_, index) => [index, 0])) }));
  expect(all('.scrub-term').length).toBeGreaterThan(shown);
});

it('keeps the scene’s stops in a what-if, and they lead back to the scene', async () => {
  const { beats: stops = [] } = await openSceneAt('old-term-trap');
  render(<PlaybackBar />);
  clickStop(1);
  applyActions({ do: 'crash', server: 2 });
  expect(all('.scrub-plan')).toHaveLength(1);
  clickStop(3);
  expect(getStopAtCursor(app())).toBe(stops[3]);
  expect(all('.scrub-plan')).toHaveLength(0);
});

it('shows a term from the moment at which it begins', () => {
  seekToMs(400);
  const { atUs } = at(timeline().termChanges, timeline().termChanges.length - 1);
  openDefaultRun({}, atUs / 1000);
  render(<PlaybackBar />);
  expect(document.querySelector('.scrub-past')).toHaveTextContent('1');
});
