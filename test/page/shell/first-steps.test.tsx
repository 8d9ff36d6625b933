import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { handleTutorialClick, leaderBetStore } from '../../../src/page/cluster/tutorial-actions.ts';
import FirstSteps from '../../../src/page/shell/first-steps.tsx';
import { persistedOpenPanels } from '../../../src/page/state/panels.ts';
import { appStore } from '../../../src/page/state/store.ts';
import { app, currentLeaderId, factTypesAtCursor, openDefaultRun } from '../page.tsx';

beforeEach(() => {
  localStorage.clear();
  leaderBetStore.setState(leaderBetStore.getInitialState());
});

function openFirst(): void {
  openDefaultRun({}, 200);
  appStore.setState({ firstVisit: true });
  render(<FirstSteps />);
}

const statusText = () => screen.getByRole('status', { name: '' }).textContent;

/** Advances the run until the status text matches, for at most one virtual second. */
function playUntilText(pattern: RegExp): void {
  for (let waited = 0; waited < 1000 && !pattern.test(statusText()); waited += 5) {
    act(() => app().seekTime(app().cursor.atUs + 5000));
  }
  expect(statusText()).toMatch(pattern);
}

const press = (name: RegExp) => userEvent.click(screen.getByRole('button', { name }));

it('guides through a crash, a restart, a command and a cut, and explains each result', async () => {
  openFirst();
  expect(statusText()).toBe('S1 leads. If it crashes, which server takes over?');
  act(() => app().act({ do: 'crash', server: 1 }));
  expect(statusText()).toContain('Nobody hears from a leader.');
  playUntilText(/^S\d takes over\. It was the first to miss S1, and S\d and S\d voted for it\.$/);
  await press(/^Restart S1$/);
  playUntilText(/^S1 follows S\d, the leader of term 2\./);
  await press(/^Send a command from C1$/);
  playUntilText(/servers have the command in their logs\. That is a majority, so it is committed/);
  await press(/^Cut S\d off from the others$/);
  playUntilText(/won with 3 of 5 votes\. S\d is cut off: without a majority it can commit nothing\.$/);
  await press(/^Connect S\d again$/);
  playUntilText(/^All servers follow S\d, because its term 3 is the newest\.$/);
  expect(app().firstVisit).toBe(true);
  await press(/in ten scenes$/);
  await expect.poll(() => app().view.list).toBe('path');
  expect([app().firstVisit, app().source]).toMatchObject([false, { id: 'same-log' }]);
});

it('treats a click on a follower as a bet, crashes the leader, and reports whether the bet was won', async () => {
  openFirst();
  const outcomes = new Set<boolean>();
  for (let round = 0; round < 8; round++) {
    const before = currentLeaderId();
    const favourite = (before % 5) + 1;
    expect(statusText()).toBe(`S${before} leads. If it crashes, which server takes over?`);
    for (const _ of ['a click', 'the second half of a double click']) act(() => handleTutorialClick(favourite));
    expect(factTypesAtCursor()).toContain('Crashed');
    expect(statusText()).toMatch(new RegExp(`You bet on S${favourite}\\.$`));
    playUntilText(/takes over/);
    expect(statusText()).toMatch(new RegExp(`^S${currentLeaderId()} takes over.*miss S${before}`));
    expect(statusText().includes('You won')).toBe(currentLeaderId() === favourite);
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
  playUntilText(/^S1 follows S\d, the leader of term 3/);
});

it('leads from an election back to its first event, with the details beside it', async () => {
  openFirst();
  act(() => app().act({ do: 'crash', server: 1 }));
  playUntilText(/takes over\./);
  await press(/^See the vote step by step$/);
  expect(factTypesAtCursor()).toContain('RoleChanged');
  expect([currentLeaderId(), app().firstVisit, persistedOpenPanels.get()]).toEqual([0, false, ['details']]);
});
