import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { brokenRule } from '../../../src/engine/broken-rules/broken-rules.ts';
import NotRaft from '../../../src/page/shell/not-raft.tsx';
import { toldBroken } from '../../../src/run/scenario/types.ts';
import { en } from '../../../src/texts/en/index.ts';
import { LAB_RULES } from '../../../src/tools/practise/model/lab.ts';
import LabCard from '../../../src/tools/practise/view/lab-card.tsx';
import { app, openRun, timeline } from '../../page/page.tsx';

const { lab, brokenRules, ruleTitle } = en;

/** Two servers start elections in one term, and the others vote for both. */
beforeEach(() => {
  openRun({
    broken: ['voteTwice'],
    secret: true,
    timers: { frozen: true },
    actions: [
      { at: 10, do: 'fireTimer', server: 'S1', timer: 'election' },
      { at: 11, do: 'fireTimer', server: 'S2', timer: 'election' },
    ],
  });
  render(
    <>
      <NotRaft />
      <LabCard />
    </>,
  );
});

/** Everything that the events of the run say, as the page and the trace have it. */
function allEvents(): string {
  const steps = Array.from({ length: timeline().steps + 1 }, (_, step) => step);
  return JSON.stringify(steps.flatMap((step) => timeline().eventsOf(step)));
}

it('does not say which rule is broken until a safety rule falls, and then says it of all events', async () => {
  expect(toldBroken(app().scenario)).toEqual([]);
  timeline().extendTo({ atUs: 60_000 });
  const [fallen] = timeline().violations;
  act(() => app().seekStep((fallen?.step ?? 0) - 1));
  expect(allEvents()).not.toContain('voteTwice');
  expect(screen.getByText(new RegExp(lab.unknown))).toBeInTheDocument();
  act(() => app().seekStep(fallen?.step ?? 0));
  expect(await screen.findByRole('heading', { name: lab.ends.found })).toBeInTheDocument();
  expect(screen.getByText(lab.here(ruleTitle('oneVotePerTerm'), brokenRules.voteTwice))).toBeInTheDocument();
  expect(screen.getByText(lab.raft(lab.instead.voteTwice))).toBeInTheDocument();
  expect(app().cursor.step).toBe(fallen?.step);
  expect(allEvents()).toContain('voteTwice');
});

it('takes a guess, and says when it is wrong', async () => {
  await userEvent.selectOptions(screen.getByLabelText(lab.guess), brokenRules.commitOldTerm);
  await userEvent.click(screen.getByRole('button', { name: lab.commit }));
  expect(screen.getByText(lab.wrong(brokenRules.commitOldTerm))).toBeInTheDocument();
  await userEvent.selectOptions(screen.getByLabelText(lab.guess), brokenRules.voteTwice);
  await userEvent.click(screen.getByRole('button', { name: lab.commit }));
  expect(await screen.findByRole('heading', { name: lab.ends.guessed })).toBeInTheDocument();
});

it('tells it to whoever gives up', async () => {
  await userEvent.click(screen.getByRole('button', { name: lab.giveUp }));
  expect(await screen.findByRole('heading', { name: lab.ends.gaveUp })).toBeInTheDocument();
  expect(toldBroken(app().scenario)).toEqual(['voteTwice']);
});

it('breaks only rules without which a safety rule falls', () => {
  for (const name of LAB_RULES) expect(brokenRule(name).falls, name).toBeDefined();
});
