import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import EventsView from '../../../src/page/debugger/events-view.tsx';
import { en } from '../../../src/texts/en/index.ts';
import { app, openDefaultRun, seekStep, timeline } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(600, 280);

beforeEach(() => {
  openDefaultRun();
  timeline().extendTo({ atUs: 2_000_000 });
  seekStep(0);
});

it('renders only the visible rows, and goes to the chosen one', async () => {
  render(<EventsView />);
  expect(screen.getAllByRole('listitem').length).toBeLessThan(14);
  await userEvent.click(screen.getByRole('button', { name: /^#5 / }));
  expect(app().cursor.step).toBe(5);
  expect(screen.getByRole('button', { name: /^#5 / })).toHaveAttribute('aria-current', 'step');
});

it('filters by kind of event', async () => {
  render(<EventsView />);
  await userEvent.selectOptions(screen.getByRole('combobox', { name: en.events.kind }), 'role changes');
  const rows = screen.getAllByRole('listitem').map((row) => row.textContent);
  expect(rows).toHaveLength(2);
  expect(rows[0]).toMatch(/S1 starts an election/);
  expect(rows[1]).toMatch(/S1 leads term 1/);
});

it('shows consecutive heartbeats as one row that can be expanded and collapsed', async () => {
  seekStep(60);
  render(<EventsView />);
  const fold = screen.getAllByRole('button', { name: /\d+ heartbeats, up to #\d+$/ })[0];
  if (fold === undefined) throw new Error('expected a fold');
  const [, first, count] = /^#(\d+) .* (\d+) heartbeats/.exec(fold.textContent) ?? [];
  await userEvent.click(fold);
  expect(fold).toHaveAttribute('aria-expanded', 'true');
  expect(screen.getAllByRole('button', { name: new RegExp(`^#${first} `) })).toHaveLength(2);
  expect(Number(count)).toBeGreaterThan(1);
  await userEvent.click(fold);
  expect(screen.getAllByRole('button', { name: new RegExp(`^#${first} `) })).toHaveLength(1);
  await userEvent.click(screen.getByRole('checkbox', { name: en.events.fold }));
  expect(screen.queryByRole('button', { name: /heartbeats, up to/ })).not.toBeInTheDocument();
});

it('expands the events of a step, each of which can be selected', async () => {
  seekStep(1);
  render(<EventsView />);
  await userEvent.click(screen.getByRole('button', { name: 'Events of #1' }));
  const events = timeline().eventsOf(1);
  const rows = screen.getAllByRole('button', { name: /^#1 / });
  expect(rows.length).toBe(Math.min(events.length + 1, 10));
  await userEvent.click(rows[2] as HTMLElement);
  expect(app().selection).toEqual({ kind: 'event', step: 1, i: 1 });
});

it('finds events by text and by condition, and reports an invalid condition', async () => {
  render(<EventsView />);
  const field = screen.getByRole('combobox', { name: en.events.search });
  const grants: string[] = [];
  timeline().visitEvents(0, timeline().steps, (step, events) => {
    for (const { fact } of events) if (fact.type === 'VoteDecided' && fact.granted) grants.push(`#${step}`);
  });
  await userEvent.click(field);
  await userEvent.paste('event.type == "VoteDecided" && event.granted == true');
  expect(await screen.findByText(`${grants.length} found`)).toBeInTheDocument();
  expect(screen.getAllByRole('listitem').map((row) => /^#\d+/.exec(row.textContent)?.[0])).toEqual(grants);
  await userEvent.keyboard('{Enter}');
  expect(app().cursor.step).toBe(Number(grants[0]?.slice(1)));
  await userEvent.keyboard('{Escape}');
  await userEvent.paste('starts an election');
  expect((await screen.findAllByText(/starts an election/)).length).toBeGreaterThan(0);
  await userEvent.keyboard('{Escape}');
  await userEvent.paste('event.tipe == 3');
  expect(screen.getByText('tipe', { selector: 'mark' })).toBeInTheDocument();
});

it('lists what happened to one host', async () => {
  render(<EventsView />);
  await userEvent.click(screen.getByRole('checkbox', { name: en.events.fold }));
  await userEvent.selectOptions(screen.getByRole('combobox', { name: en.events.host }), 'S2');
  const { index } = timeline();
  for (const row of screen.getAllByRole('listitem')) {
    expect(index.server(Number(/^#(\d+)/.exec(row.textContent)?.[1]))).toBe(2);
  }
});
