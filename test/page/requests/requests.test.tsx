import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { InvariantStatus } from '#page/headline/safety-rules.tsx';
import { isPaneInView } from '#page/layout/panes.ts';
import { reserveRequestRows } from '#page/layout/picture-split.ts';
import { LogsView } from '#page/logs/logs-view.tsx';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { hasMoment } from '#page/scene/note-moments.ts';
import { writeNote } from '#page/sharing/share-draft.ts';
import { DialogHost } from '#page/shell/dialog-host.tsx';
import { appStore } from '#page/store/store.ts';
import { getRequestDemand } from '#picture/requests/row-count.ts';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../english.ts';
import { playLink, readLink } from '../../story/link-runs.ts';
import { STALE_READ } from '../../story/requests/stale-read.ts';
import { patternOf } from '../../text-patterns.ts';
import { app, factTypesAtCursor, mountLazyComponents, openRun, seekToMs, timeline } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(650, 460);

const { requests, requestCard } = en;

beforeEach(async () => {
  openRun(readLink(STALE_READ));
  appStore.setState({ firstVisit: false });
  seekToMs(1223);
  render(
    <>
      <ClusterView />
      <LogsView />
      <InvariantStatus />
      <ContextMenu />
      <DialogHost />
    </>,
  );
  await screen.findByRole('group', { name: requests.title });
});

const getRow = (name: RegExp) => screen.getByRole('button', { name });
const readRows = (root: Element = screen.getByRole('group', { name: requests.title })) =>
  [...root.querySelectorAll('[aria-expanded]')].map((row) => row.getAttribute('aria-label'));

it('shows a write that still waits and the two requests that have ended since, in place of the client’s label', async () => {
  await mountLazyComponents();
  expect(readRows()).toMatchSnapshot();
  expect(document.querySelector('.client-words')).toBeNull();
  expect(document.querySelector('.client-node')).toHaveTextContent(en.marks.waiting);
});

it('keeps the table in place from one line to three rows', () => {
  const measure = () => [
    document.querySelector('.log-table')?.getAttribute('viewBox'),
    document.querySelector('.log-box')?.getAttribute('style'),
  ];
  seekToMs(100);
  const before = measure();
  seekToMs(250);
  expect([readRows().length, measure()]).toEqual([1, before]);
  seekToMs(1300);
  expect([readRows().length, measure()]).toEqual([3, before]);
});

it.each([
  ['a laptop', 648, 456, 3],
  ['a low laptop', 648, 353, 1],
  ['a small phone', 344, 182, 1],
  ['a sideways phone', 396, 122, 0],
])('reserves what fits on %s', (_, width, height, rows) => {
  expect(
    reserveRequestRows({ width, height }, 5, {
      stage: null,
      isDebugging: false,
      requestDemand: { needed: 3, useful: 3 },
    }).rows,
  ).toBe(rows);
});

it('gives a run without faults several rows only out of room that the table cannot use', () => {
  const { spec } = playLink('do=set-x-1@400ms,set-x-2@500ms,set-x-3@600ms', 0);
  const layout = { stage: null, isDebugging: false, requestDemand: getRequestDemand(spec) };
  const sizes = [
    { width: 648, height: 486 },
    { width: 931, height: 736 },
  ];
  expect(sizes.map((size) => reserveRequestRows(size, 5, layout).rows)).toEqual([1, 3]);
});

it('makes the steps that decided a request the notes of a link, and keeps a note of the user’s', async () => {
  seekToMs(1300);
  await userEvent.click(getRow(/sent x=8/));
  const steps = await screen.findAllByRole('link');
  expect(steps).toHaveLength(6);
  await userEvent.click(screen.getByRole('link', { name: patternOf(en.story.faults.split) }));
  act(() => writeNote('Look here'));

  seekToMs(1300);
  await userEvent.click(getRow(/sent x=8/));
  await userEvent.click(await screen.findByRole('button', { name: fillTemplate(requestCard.share, { count: 6 }) }));

  const { noteDrafts, isShareDocked, dialog } = app();
  expect(noteDrafts.map(({ text }) => text)).toMatchSnapshot();
  for (const note of noteDrafts) expect(runToCompletion(hasMoment(timeline(), note))).toBe(true);
  expect(isShareDocked || dialog?.kind === 'share').toBe(true);
});

it('leads from a stale read to the line that answered it, also by keyboard', async () => {
  act(() => getRow(/sent “get x”/).focus());
  await userEvent.keyboard('{Enter}');
  await userEvent.click(await screen.findByRole('button', { name: requestCard.code }));
  expect(factTypesAtCursor()).toContain('ReadServed');
  expect(isPaneInView(app(), 'code')).toBe(true);
  expect(app().lastJump?.subject).toEqual({ receiver: parseAddressOrThrow('C1') });
});

it('lists all requests, and closes that list to go to a step', async () => {
  await userEvent.click(screen.getByRole('button', { name: fillTemplate(requests.all, { count: 6 }) }));
  const dialog = await screen.findByRole('dialog', { name: requests.title });
  expect(readRows(dialog)).toHaveLength(6);

  await userEvent.click(within(dialog).getByRole('button', { name: /sent y=2/ }));
  await userEvent.click(await within(dialog).findByRole('link', { name: /commits y=2/ }));
  expect(app().dialog).toBeNull();
  expect(factTypesAtCursor()).toContain('Applied');
});

it('does not say that all rules hold beside a command that ran although it had failed', () => {
  openRun(readLink('servers=3&break=failWhenDeposed&do=set-x-1@400ms,cut-off-S1@430ms,set-y-2@1000ms,heal@1100ms'));
  seekToMs(1400);
  expect(screen.getByRole('button', { name: en.narration.falseFailures(1) })).toBeInTheDocument();
});
