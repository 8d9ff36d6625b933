import { act, render, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { listStepChoices } from '#engine/simulation/choice.ts';
import StoryPane from '#features/debugger/story/story-pane.tsx';
import { performActions } from '#page/commands/action-command.ts';
import { startManualScheduling, stopManualScheduling } from '#page/layout/panes.ts';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../english.ts';
import { app, openDefaultRun, select, timeline } from '../../page/page.tsx';
import { ANY, consecutive, inOrder, patternOf } from '../../text-patterns.ts';

// Preload the lazy panel, so that a slow import on a busy machine cannot time out the tests.
beforeAll(() => import('#features/debugger/event/choices-panel.tsx'));

beforeEach(() => {
  act(stopManualScheduling);
  openDefaultRun({ servers: 3 });
  render(<StoryPane />);
});

const panel = () => screen.findByRole('region', { name: en.choices.region });

const appliedActions = () => timeline().appliedActions.map(({ action }) => action);

async function scheduling(): Promise<HTMLElement> {
  act(startManualScheduling);
  return panel();
}

it('lists the possible steps by server with their effects, and runs the chosen one', async () => {
  const region = await scheduling();
  await waitFor(() => expect(within(region).getByRole('heading', { name: en.choices.title })).toHaveFocus());
  const first = within(within(region).getByRole('region', { name: 'S1' })).getByRole('button');
  expect(first).toHaveTextContent(
    inOrder(
      en.choices.election,
      en.choices.due(ANY),
      consecutive(patternOf(en.eventTitles.timesOut, { who: 'S1', term: 1 }), /1$/),
    ),
  );
  await userEvent.click(first);
  expect(appliedActions()).toEqual([{ do: 'takeTimer', server: 1, timer: 0 }]);
  expect(within(region).getByRole('region', { name: 'S2' })).toHaveTextContent(
    inOrder(/RequestVote.*S1/, patternOf(en.eventTitles.voteGranted, { who: 'S2', candidate: 'S1' })),
  );
});

it('works by keyboard: a number chooses, Backspace undoes, and focus is never lost', async () => {
  const region = await scheduling();
  await userEvent.keyboard('{ArrowDown}{ArrowDown}');
  expect(document.activeElement).toHaveTextContent(fillTemplate(en.eventTitles.timesOut, { who: 'S2', term: 1 }));
  expect(app().hover).toEqual({ kind: 'server', id: 2 });
  await userEvent.keyboard('{Enter}');
  expect(appliedActions()).toEqual([{ do: 'takeTimer', server: 2, timer: 0 }]);
  expect(region).toContainElement(document.activeElement as HTMLElement);
  await userEvent.keyboard('1');
  expect(appliedActions()).toHaveLength(2);
  await userEvent.keyboard('{Backspace}{Backspace}');
  expect(appliedActions()).toEqual([]);
  expect(app().branches).toHaveLength(1);
  expect(region).toContainElement(document.activeElement as HTMLElement);
});

it('highlights the row of what is selected elsewhere', async () => {
  const region = await scheduling();
  await userEvent.keyboard('1');
  const [message] = listStepChoices(timeline().worldAt(1)).filter((choice) => choice.do === 'takeMessage');
  if (message?.do !== 'takeMessage') throw new Error('a candidate asks for votes');
  select({ kind: 'message', ref: message.message });
  expect(
    within(region).getByRole('button', {
      name: inOrder(/RequestVote.*S1/, patternOf(en.eventTitles.voteGranted, { who: 'S2', candidate: 'S1' })),
    }),
  ).toHaveClass('choice-lit');
});

it('offers a client command even when all timers are frozen', async () => {
  act(() => app().openScenario({ raftlight: 1, servers: 3, timers: { frozen: true }, clients: 1 }, { kind: 'custom' }));
  const region = await scheduling();
  expect(within(region).getByRole('region', { name: 'S1' })).toHaveTextContent(
    `${en.choices.election} ${en.choices.frozen}`,
  );
  expect(within(region).getByRole('button', { name: en.choices.command })).toBeInTheDocument();
});

it('ends when playback starts or the user leaves', async () => {
  const region = await scheduling();
  await userEvent.click(within(region).getByRole('button', { name: en.choices.leave }));
  expect(screen.queryByRole('region', { name: en.choices.region })).toBeNull();
  await scheduling();
  act(() => app().play());
  expect(screen.queryByRole('region', { name: en.choices.region })).toBeNull();
  act(() => app().pause());
});

it('does not offer the write of a hanging disk', async () => {
  act(() => {
    performActions({ do: 'setDisk', server: 1, speed: 'hangs' }, { do: 'fireTimer', server: 1, timer: 0 });
  });
  const region = await scheduling();

  expect(listStepChoices(timeline().worldAt(2))).toContainEqual({ do: 'takeWrite', server: 1, write: 1 });
  expect(within(within(region).getByRole('region', { name: 'S1' })).getAllByRole('button')).toHaveLength(2);
});
