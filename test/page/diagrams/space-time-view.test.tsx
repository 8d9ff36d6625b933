import { act, fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, describe, expect, it } from 'vitest';
import SpaceTimeView from '#page/diagrams/space-time-view.tsx';
import { toggleDebugger } from '#page/layout/panes.ts';
import { appStore } from '#page/store/store.ts';
import { en } from '#texts/en/index.ts';
import { readLink } from '../../story/link-runs.ts';
import { ANY, anyOf, startingWith } from '../../text-patterns.ts';
import {
  app,
  factTypesAtCursor,
  openDefaultRun,
  openRun,
  openSceneAt,
  seekStep,
  seekToMs,
  timeline,
} from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(1050, 400);

beforeEach(() => {
  openDefaultRun();
  seekStep(400);
  seekStep(60);
});

describe('the space-time diagram', () => {
  it('has a lane for every host, clients first, and a description', () => {
    render(<SpaceTimeView />);
    const lanes = screen
      .getAllByRole('button', { name: anyOf(en.spacetime.lane(ANY, ANY, ANY), en.spacetime.hostLane(ANY)) })
      .map((lane) => lane.getAttribute('aria-label'));
    expect(lanes[0]).toBe(en.spacetime.hostLane('C1'));
    expect(lanes).toHaveLength(6);
    expect(lanes[1]).toBe(en.spacetime.lane('S1', en.common.roles.leader, 1));
    expect(
      screen.getByRole('group', { name: startingWith(en.spacetime.range('0', ANY) + en.spacetime.about(ANY)) }),
    ).toBeDefined();
  });

  it('selects a lane’s host, and navigates along and between lanes by keyboard', async () => {
    render(<SpaceTimeView />);
    const lane = screen.getByRole('button', { name: startingWith(en.spacetime.lane('S2', ANY, ANY)) });
    await userEvent.click(lane);
    expect(app().selection).toEqual({ kind: 'server', id: 2 });
    act(() => lane.focus());
    const { index } = timeline();
    await userEvent.keyboard('{ArrowLeft}');
    const step = app().cursor.step;
    expect(step).toBeLessThan(60);
    expect(index.server(step)).toBe(2);
    await userEvent.keyboard('{ArrowRight}');
    expect(app().cursor.step).toBeGreaterThan(step);
    expect(index.server(app().cursor.step)).toBe(2);
    await userEvent.keyboard('{ArrowDown}');
    expect(document.activeElement?.getAttribute('aria-label')).toMatch(startingWith(en.spacetime.lane('S3', ANY, ANY)));
  });

  it('moves the cursor to where the axis is pressed', () => {
    const { container } = render(<SpaceTimeView />);
    const axis = container.querySelector('.st-scrub');
    if (axis === null) throw new Error('expected an axis');
    axis.setPointerCapture = () => undefined;
    fireEvent.pointerDown(axis, { button: 0, clientX: 40 + 200, pointerId: 1 });
    // 1000 px represent 500 ms, starting at -10 ms.
    expect(app().cursor.atUs).toBe(90_000);
  });

  it('shows the whole run on request, and highlights the messages of the step', async () => {
    const { container } = render(<SpaceTimeView />);
    const before = container.querySelectorAll('.st-tick')[1]?.textContent;
    await userEvent.setup().click(screen.getByRole('button', { name: en.spacetime.wholeRun }));
    expect(container.querySelectorAll('.st-tick')[1]?.textContent).not.toBe(before);
    const step = timeline().nearest(10, ['delivered'], 1);
    seekStep(step ?? 0);
    expect(container.querySelector('.st-lit')?.getAttribute('d')).toMatch(/^M/);
  });

  it('opens the menu of a message at a moment when it is in flight', () => {
    const { container } = render(<SpaceTimeView />);
    const arrival = timeline().nearest(0, ['delivered'], 1) ?? 0;
    seekStep(arrival);
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] =
      container
        .querySelector('.st-lit')
        ?.getAttribute('d')
        ?.match(/[\d.]+/g)
        ?.map(Number) ?? [];
    seekStep(60);
    fireEvent.click(screen.getByRole('group'), { clientX: (x1 + x2) / 2, clientY: (y1 + y2) / 2 });
    expect(app().cursor.step).toBe(arrival - 1);
    expect(appStore.getState().menu?.target).toMatchObject({
      kind: 'message',
      ref: { to: timeline().index.server(arrival) },
    });
  });

  it('has its own controls for causes and effects and for logical clocks', async () => {
    const { container } = render(<SpaceTimeView />);
    await userEvent.click(screen.getByRole('button', { name: en.spacetime.causes, pressed: false }));
    expect(container.querySelectorAll('.st-cone, .st-cone-future')).toHaveLength(2);
    await userEvent.click(screen.getByRole('button', { name: en.spacetime.causes, pressed: true }));
    expect(container.querySelector('.st-cone')).toBeNull();
    await userEvent.selectOptions(screen.getByRole('combobox', { name: en.spacetime.clocks }), 'vector');
    expect(container.querySelector('.st-stamps')).toHaveTextContent('(1,0,0,0,0)');
  });

  it('hides the controls and the future in presentation mode', () => {
    const { container } = render(<SpaceTimeView />);
    seekStep(0);
    expect(container.querySelector('.st-slants')).not.toBeEmptyDOMElement();
    act(() => appStore.setState({ linkOptions: { mode: 'presentation' } }));
    expect(container.querySelector('.st-slants')).toBeEmptyDOMElement();
    expect(screen.queryByRole('combobox')).toBeNull();
  });
});

it('keeps a slow write and the timeout during it in view, despite the burst of messages at its end', async () => {
  await act(() => openSceneAt('outage-slow-disk'));
  seekToMs(3000);
  const { container } = render(<SpaceTimeView />);
  expect(container).toHaveTextContent(en.bars.lasts(en.bars.kinds.write, '2500'));
  expect(container).toHaveTextContent(en.bars.kinds.timeout);
});

describe('the debugger’s diagram', () => {
  const OVERWRITE = 'do=set-x-1@400ms,cut-off-leader@600ms,set-x-2@620ms,set-x-3@1200ms,heal@1400ms';

  function readSpanMs(): number {
    const diagram = screen.getByRole('group', { name: startingWith(en.spacetime.range(ANY, ANY)) });
    const [from = '', to = ''] = diagram.getAttribute('aria-label')?.match(/\d[\d.]*/g) ?? [];
    return Number(to) - Number(from);
  }

  beforeEach(() => {
    openRun(readLink(OVERWRITE));
    seekToMs(1600);
    act(toggleDebugger);
    render(<SpaceTimeView />);
  });

  it('zooms in on the exchange of its event, and then stands still', () => {
    expect(readSpanMs()).toBeGreaterThan(450);
    seekStep(314);
    const spanMs = readSpanMs();
    expect(factTypesAtCursor()).toContain('LogTruncated');
    expect(spanMs).toBeLessThan(200);

    seekStep(315);
    expect(readSpanMs()).toBe(spanMs);
  });

  it('keeps the whole run in view once the user has asked for it', async () => {
    await userEvent.click(screen.getByRole('button', { name: en.spacetime.wholeRun }));
    seekStep(314);
    expect(readSpanMs()).toBeGreaterThan(1500);
  });
});
