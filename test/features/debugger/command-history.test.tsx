import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, describe, expect, it } from 'vitest';
import BreakpointsPane from '#features/debugger/breakpoints/breakpoints-pane.tsx';
import Inspector from '#features/debugger/inspector/inspector.tsx';
import StoryPane from '#features/debugger/story/story-pane.tsx';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { askWhyNot, openPane } from '#page/layout/panes.ts';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { narrator } from '#page/scene/narration.ts';
import { openCommandHistory, openMenu } from '#page/store/view/open-menu.ts';
import { Pins } from '#page/timeline/scrubber.tsx';
import { PlaybackBar } from '#page/timeline/timeline-bar.tsx';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../english.ts';
import {
  app,
  factTypesAtCursor,
  goToNextStop,
  mountLazyComponents,
  openDefaultRun,
  openSceneAt,
  seekStep,
  seekToMs,
  select,
  timeline,
} from '../../page/page.tsx';
import { stubElementSize } from '../../page/stub-element-size.ts';
import { LOST_WRITE } from '../../story/lost-write.ts';
import { patternOf } from '../../text-patterns.ts';

stubElementSize(900, 3000);

const { commandHistory } = en;
const TITLE = fillTemplate(commandHistory.title, { command: 'y=3' });
const LOST = patternOf(commandHistory.fates.lost, { command: 'y=3' });
const PARTITION = fillTemplate(commandHistory.obstacles.past.partition, { server: 'S1', who: 'S3, S4 and S5' });

beforeEach(() => {
  openDefaultRun(LOST_WRITE, 1000);
  render(<ContextMenu />);
});

async function expectHistoryCard(): Promise<HTMLElement> {
  const card = await screen.findByRole('dialog', { name: commandHistory.ofCommand });
  await within(card).findByText(TITLE);
  expect(card).toHaveTextContent(LOST);
  expect(card).toHaveTextContent(PARTITION);
  return card;
}

async function find(words: string): Promise<void> {
  render(<StoryPane />);
  await userEvent.click(screen.getByRole('combobox', { name: en.events.search }));
  await userEvent.paste(words);
}

describe('the history of a command that no log has', () => {
  it('opens from its client, whose details keep its own knowledge apart from the fate', async () => {
    select({ kind: 'client', id: 101 });
    render(<Inspector />);
    const button = screen.getByRole('button', { name: TITLE });
    const item = button.closest('li');
    expect(item).toHaveTextContent(en.inspector.outcomes.unknown + en.reasons.leadershipLost);
    await expect.poll(() => item?.querySelector('.insp-fate')?.textContent).toMatch(LOST);

    await userEvent.click(button);
    await expectHistoryCard();
  });

  it('opens from Find, and each row leads to its moment', async () => {
    await find('set y 3');
    await userEvent.click(screen.getByRole('button', { name: TITLE }));
    const card = await expectHistoryCard();

    await userEvent.click(within(card).getByRole('link', { name: patternOf(en.story.faults.split) }));
    expect(factTypesAtCursor()).toContain('Partitioned');
  });

  it('opens from its pin, which before the command still leads there', async () => {
    await Pins.code.load();
    render(<PlaybackBar />);
    const press = async (): Promise<void> => {
      act(() => screen.getByRole('slider', { name: /y=3/ }).focus());
      await userEvent.keyboard('{Enter}');
    };
    seekToMs(200);
    await press();
    expect([app().cursor.atUs, app().menu]).toEqual([310_000, null]);

    seekToMs(1000);
    await press();
    await expectHistoryCard();
  });

  it('opens from its entry', async () => {
    act(() => openMenu({ kind: 'entry', index: 2, term: 1 }, { x: 0, y: 0 }));
    await userEvent.click(screen.getByRole('menuitem', { name: commandHistory.ofCommand }));
    await expectHistoryCard();
  });
});

it('answers why an entry is not committed with its history, and dates its rival', async () => {
  seekToMs(810);
  act(() => askWhyNot({ kind: 'commit', index: 2, term: 1 }));
  render(<Inspector />);
  await mountLazyComponents();
  const answer = await screen.findByRole('region', { name: en.whyNot.region, busy: false });

  await within(answer).findByText(TITLE);
  expect(answer).toHaveTextContent(PARTITION);
  const unmet = () => answer.querySelector('.whynot-list > li .whynot-since')?.textContent;
  await expect.poll(unmet).toMatch(/\b610 ms/);
});

it('hides a history while a question is open', async () => {
  await openSceneAt('two-leaders');
  const findCommand = () =>
    timeline().appliedActions.findLast(({ action, step }) => action.do === 'tell' && step <= app().cursor.step);
  goToNextStop(5);

  act(() => openCommandHistory({ sentStep: findCommand()?.step ?? 0 }, { x: 0, y: 0 }));
  expect(await screen.findByText(en.requestCard.hidden)).toBeInTheDocument();
  expect(screen.queryByRole('link')).toBeNull();
});

it.each(['y=3', 'steps down', 'replaces', 'too few to commit'])('finds the rows that say “%s”', async (words) => {
  await find(words);
  const readRows = (selector: string) =>
    [...document.querySelectorAll(selector)].map((row) => row.getAttribute('aria-label'));
  const saying = readRows('.story-row').filter((label) => label?.includes(words));
  expect(saying).not.toEqual([]);
  await expect.poll(() => readRows('.story-row[data-found]')).toEqual(expect.arrayContaining(saying));
  expect(screen.queryByText(en.events.found(0))).toBeNull();
});

it('gives the story’s times their unit, and an answered write one spelling', async () => {
  await find('x=1 is done');
  expect(document.querySelector('.story-canvas svg')).toHaveTextContent(/ms40S1 wins/);
  const told = fillTemplate(en.eventTitles.writeDone, { who: 'C1', operation: 'x=1' });
  await expect.poll(() => document.querySelector('.story-lines')?.textContent).toContain(`140 ms ${told}`);
});

it('offers the line that deletes for a breakpoint on a deleted entry, and no invalid condition', async () => {
  render(<BreakpointsPane />);
  await userEvent.click(screen.getByLabelText(en.dialogs.breakpoints.condition));
  await userEvent.paste('y=3 is deleted');

  expect(document.querySelector('.query-new')).not.toHaveTextContent('&&');
  await userEvent.click(
    within(document.querySelector('.query-lines') as HTMLElement).getAllByRole('button')[0] as HTMLElement,
  );
  expect(app().breakpoints.map(({ trigger }) => trigger.stored)).toMatchObject([{ line: { id: 'append.delete' } }]);
});

it('marks the message by which a crashed server has spread its term as an earlier one', async () => {
  await narrator.load();
  const actions = [...(LOST_WRITE.actions ?? []), { at: 790, do: 'crash', server: 'S3' } as const];
  openDefaultRun({ ...LOST_WRITE, actions }, 1000);
  act(() => openPane('story'));
  seekStep(timeline().laneChanges.find(({ address, term }) => address === 1 && term === 2)?.step ?? 0);

  render(<ClusterView />);
  const label = en.cluster.term(2);
  expect(screen.getByText(en.trail.earlier(label), { selector: 'svg *' })).toBeInTheDocument();
});
