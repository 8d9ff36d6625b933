import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { messagesInFlight } from '../../../src/engine/simulation/world.ts';
import { Headline } from '../../../src/page/headline/headline.tsx';
import { openFirstVisitRun } from '../../../src/page/scene/first-run.ts';
import { persistedPanes } from '../../../src/page/store/pane-choice.ts';
import { defaultScenario } from '../../../src/run/scenario/defaults.ts';
import { app, currentLeaderId, factTypesAtCursor, getRaftState, timeline, world } from '../page.tsx';

beforeEach(() => {
  localStorage.clear();
});

function openFirst(): void {
  openFirstVisitRun();
  app().play();
  render(<Headline />);
}

const statusText = () =>
  [...document.querySelectorAll('.headline-main, .headline-below')].map((line) => line.textContent.trim()).join(' ');
const rowText = () => screen.getByRole('group', { name: 'First steps' }).textContent;

/** Advances the run until the status text matches, for at most one virtual second. */
function playUntilText(pattern: RegExp): void {
  for (let waited = 0; waited < 1000 && !pattern.test(statusText()); waited += 5) {
    act(() => app().seekTime(app().cursor.atUs + 5000));
    act(() => app().play());
  }
  expect(statusText()).toMatch(pattern);
}

const press = async (name: RegExp) => userEvent.click(await screen.findByRole('button', { name }, { timeout: 5000 }));

it('starts with two committed entries and a third on its way, none of which the scenario passes on', () => {
  openFirst();
  expect([getRaftState(1).commitIndex, getRaftState(1).log.lastIndex]).toEqual([2, 3]);
  expect(messagesInFlight(world()).map(({ message }) => message.type)).toContain('AppendEntriesRequest');
  expect(app().scenario).toBe(defaultScenario);
});

it('keeps the keyboard focus in the row from the bet to the next step', async () => {
  openFirst();
  screen.getByRole('button', { name: 'Bet on S3' }).focus();
  await userEvent.keyboard('{Enter}');
  expect(screen.getByRole('group', { name: 'First steps' })).toHaveFocus();
  playUntilText(/takes over/);
  expect(await screen.findByRole('button', { name: 'Restart S1' })).toHaveFocus();
});

it('guides through a crash, a restart, a command and a cut, and explains each result', async () => {
  openFirst();
  expect(rowText()).toContain('If S1 crashes, who takes over?');
  act(() => app().act({ do: 'crash', server: 1 }));
  expect(statusText()).toContain('Nobody hears from a leader.');
  playUntilText(/^S\d takes over\. It was the first to miss S1, and S\d and S\d voted for it\.$/);
  await press(/^Restart S1$/);
  playUntilText(/^S1 follows S\d, the leader of term 2\./);
  await press(/^Send a command from C1$/);
  playUntilText(/servers store the command in the leader’s own term 2, so it is committed/);
  await press(/^Cut S\d off from the others$/);
  playUntilText(/won with 3 of 5 votes\. S\d is cut off: without a majority it can commit nothing\.$/);
  await press(/^Connect S\d again$/);
  playUntilText(/^All servers follow S\d, because its term 3 is the newest\.$/);
  timeline().extendTo({ atUs: 5_000_000 });
  expect([app().firstVisit, timeline().violations]).toEqual([true, []]);
  await press(/in ten scenes$/);
  await expect.poll(() => app().view.list).toBe('path');
  expect([app().firstVisit, app().source]).toMatchObject([false, { id: 'same-log' }]);
});

it('crashes the leader after a bet, and reports whether the bet was won', async () => {
  openFirst();
  const outcomes = new Set<boolean>();
  for (let round = 0; round < 8; round++) {
    const before = currentLeaderId();
    const favourite = (before % 5) + 1;
    expect(rowText()).toContain(`If S${before} crashes, who takes over?`);
    await press(new RegExp(`^Bet on S${favourite}$`));
    expect(factTypesAtCursor()).toContain('Crashed');
    expect(rowText()).toContain(`You bet on S${favourite}.`);
    playUntilText(/takes over/);
    expect(statusText()).toMatch(new RegExp(`^S${currentLeaderId()} takes over.*miss S${before}`));
    await screen.findByRole('button', { name: 'Bet again' });
    expect(rowText().includes('You won')).toBe(currentLeaderId() === favourite);
    outcomes.add(currentLeaderId() === favourite);
    await press(/^Bet again$/);
  }
  expect(outcomes.size).toBe(2);
});

it('reports that no server can win when a majority is down, and offers to restart one', async () => {
  openFirst();
  act(() => app().act({ do: 'crash', server: 2 }));
  expect(statusText()).toBe('S1 still reaches 4 of 5 servers. That is a majority, so it goes on leading.');
  act(() => app().act({ do: 'crash', server: 3 }, { do: 'crash', server: 1 }));
  expect(statusText()).toBe('Only 2 of 5 servers reach each other. No server can win without the votes of a majority.');
  await press(/^Restart S1$/);
  expect(statusText()).toContain('Nobody hears from a leader.');
  // The restarted server has the longest log and wins, so it follows nobody.
  playUntilText(/^S1 leads/);
});

it('leads from an election back to its first event, with the details beside it', async () => {
  openFirst();
  act(() => app().act({ do: 'crash', server: 1 }));
  playUntilText(/takes over\./);
  await press(/^See the vote step by step$/);
  expect(factTypesAtCursor()).toContain('RoleChanged');
  expect([currentLeaderId(), app().firstVisit, persistedPanes.get().sidePanes]).toEqual([0, false, ['details']]);
});
