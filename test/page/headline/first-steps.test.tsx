import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { FirstSteps } from '#page/headline/first-steps.tsx';
import { Headline } from '#page/headline/headline.tsx';
import { openFirstVisitRun } from '#page/scene/first-run.ts';
import { appStore } from '#page/store/store.ts';
import { persistedPanes } from '#page/store/view/pane-choice.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { consecutive, exactly, inOrder, patternOf, startingWith } from '../../text-patterns.ts';
import { app, currentLeaderId, factTypesAtCursor, getRaftState, timeline, world } from '../page.tsx';

function openFirst(): void {
  openFirstVisitRun();
  app().play();
  render(
    <>
      <FirstSteps />
      <Headline />
    </>,
  );
}

const statusText = () =>
  [...document.querySelectorAll('.headline-main, .headline-below')].map((line) => line.textContent.trim()).join(' ');
const rowText = () => screen.getByRole('group', { name: en.firstSteps.region }).textContent;

/** Advances the run until the condition holds, for at most one virtual second. */
function playUntil(holds: () => boolean): void {
  for (let waited = 0; waited < 1000 && !holds(); waited += 5) {
    act(() => app().seekTime(app().cursor.atUs + 5000));
    act(() => app().play());
  }
}

function playUntilText(pattern: RegExp): void {
  for (let frames = 0; frames < 300 && !pattern.test(statusText()); frames++) act(() => appStore.playhead.frame(100));
  expect(statusText()).toMatch(pattern);
}

const playUntilOffered = (name: RegExp): void => playUntil(() => screen.queryByRole('button', { name }) !== null);

async function accept(name: RegExp): Promise<void> {
  playUntilOffered(name);
  await press(name);
}

const press = async (name: RegExp) => userEvent.click(await screen.findByRole('button', { name }));

it('starts with two committed entries and a third on its way, none of which the scenario passes on', () => {
  openFirst();
  expect([getRaftState(1).commitIndex, getRaftState(1).log.lastIndex]).toEqual([2, 3]);
  expect(messagesInFlight(world()).map(({ message }) => message.type)).toContain('AppendEntriesRequest');
  expect(app().scenario).toBe(defaultScenario);
});

it('keeps the keyboard focus in the row from the bet to the next step', async () => {
  openFirst();
  screen.getByRole('button', { name: fillTemplate(en.firstSteps.bet.on, { who: 'S3' }) }).focus();
  await userEvent.keyboard('{Enter}');
  expect(screen.getByRole('group', { name: en.firstSteps.region })).toHaveFocus();
  playUntilOffered(exactly(patternOf(en.actions.restart.repair, { server: 'S1' })));
  expect(
    await screen.findByRole('button', { name: fillTemplate(en.firstSteps.next.restart, { who: 'S1' }) }),
  ).toHaveFocus();
});

it('guides through a crash, a restart, a command and a cut, and explains each result', async () => {
  openFirst();
  expect(rowText()).toContain(fillTemplate(en.firstSteps.bet.question, { leader: 'S1' }));
  act(() => app().applyActions({ do: 'crash', server: 1 }));
  expect(statusText()).toMatch(
    startingWith(consecutive(patternOf(en.story.faults.Crashed, { who: 'S1' }), en.leadership.none)),
  );
  await accept(exactly(patternOf(en.actions.restart.repair, { server: 'S1' })));
  playUntilText(/^S1 (follows|rejects) S\d/);
  await accept(exactly(patternOf(en.firstSteps.next.command, { who: 'C1' })));
  playUntilText(patternOf(en.story.logs.commits));
  await accept(exactly(patternOf(en.firstSteps.next.cutOff, { who: /S\d+/ })));
  playUntilText(
    exactly(inOrder(patternOf(en.story.elections.wins, { candidate: /S\d/, term: 3 }), en.leadership.leaders.alone)),
  );
  await accept(exactly(patternOf(en.firstSteps.next.reconnect, { who: /S\d+/ })));
  playUntilText(patternOf(en.story.elections.stepsDown.other));
  playUntilOffered(exactly(en.firstSteps.toCourse));
  timeline().extendTo({ atUs: 5_000_000 });
  expect([app().firstVisit, timeline().violations]).toEqual([true, []]);
  await press(exactly(en.firstSteps.toCourse));
  expect(app().route).toEqual({ place: 'learn', part: '' });
});

it('crashes the leader after a bet, and reports whether the bet was won', async () => {
  openFirst();
  const outcomes = new Set<boolean>();
  for (let round = 0; round < 8; round++) {
    const before = currentLeaderId();
    const favourite = (before % 5) + 1;
    expect(rowText()).toContain(fillTemplate(en.firstSteps.bet.question, { leader: `S${before}` }));
    await press(exactly(patternOf(en.firstSteps.bet.on, { who: `S${favourite}` })));
    expect(factTypesAtCursor()).toContain('Crashed');
    expect(rowText()).toContain(fillTemplate(en.firstSteps.bet.placed, { who: `S${favourite}` }));
    playUntilText(patternOf(en.story.elections.wins));
    expect(statusText()).toMatch(patternOf(en.story.elections.wins, { candidate: `S${currentLeaderId()}` }));
    playUntilOffered(exactly(en.firstSteps.bet.again));
    expect(rowText().includes('You won')).toBe(currentLeaderId() === favourite);
    outcomes.add(currentLeaderId() === favourite);
    await press(exactly(en.firstSteps.bet.again));
  }
  expect(outcomes.size).toBe(2);
});

it('explains a lost bet by the winner’s arc', async () => {
  openFirst();
  await press(exactly(patternOf(en.firstSteps.bet.on, { who: 'S3' })));
  playUntilOffered(exactly(en.firstSteps.bet.again));
  expect(rowText()).toContain(
    fillTemplate(en.firstSteps.bet.lostByArc, { who: 'S3', winner: `S${currentLeaderId()}` }),
  );
});

it('says that a leader without a majority still leads, and offers to restart a server', async () => {
  openFirst();
  act(() => app().applyActions({ do: 'crash', server: 2 }, { do: 'crash', server: 3 }, { do: 'crash', server: 4 }));
  expect(statusText()).toMatch(
    startingWith(
      consecutive(
        patternOf(en.story.faults.Crashed, { who: 'S2, S3 and S4' }),
        patternOf(en.leadership.leaders.minority, { server: 'S1', term: 1, answers: 'S5' }),
      ),
    ),
  );
  await press(exactly(patternOf(en.actions.restart.repair, { server: 'S2' })));
  playUntilText(/S1 .*commits (x=7|it)/);
  expect(statusText()).not.toContain('5 of 5');
});

it('says who still hears from a leader that is left with a minority', () => {
  openFirst();
  act(() =>
    app().applyActions({
      do: 'partition',
      groups: [
        [1, 2],
        [3, 4, 5],
      ],
    }),
  );
  expect(statusText()).toBe(
    `${fillTemplate(en.story.faults.split, { sides: 'S1, S2 | S3, S4, S5' })} ${fillTemplate(en.leadership.leaders.minority, { server: 'S1', term: 1, answers: 'S2' })}`,
  );
});

it('leads from an election back to its first event, in the debugger', async () => {
  openFirst();
  act(() => app().applyActions({ do: 'crash', server: 1 }));
  await accept(exactly(en.firstSteps.seeVote));
  expect(factTypesAtCursor()).toContain('RoleChanged');
  expect([currentLeaderId(), app().firstVisit, persistedPanes.get().isDebuggerOpen]).toEqual([0, false, true]);
});

it('spares a newcomer the rule for entries of older terms', () => {
  openFirst();
  act(() => app().applyActions({ do: 'crash', server: 1 }));
  act(() => app().seekTime(app().cursor.atUs + 700_000));
  expect(statusText()).toMatch(
    exactly(
      consecutive(patternOf(en.story.elections.wins, { candidate: /S\d/, term: 2 }), en.story.headlines.winReason),
    ),
  );
});
