import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { createFailingLabScenario, createLabScenario, LAB_BROKEN_RULES } from '#features/practise/model/lab.ts';
import { labRulesFoundByUser } from '#features/practise/state/found-rules.ts';
import LabCard, { openNextLabExercise } from '#features/practise/view/lab-card.tsx';
import { NotRaftWarning } from '#page/shell/not-raft.tsx';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getVisibleBrokenRules, type Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import { app, openDefaultRun, playUntilPaused, timeline } from '../../page/page.tsx';
import { en } from './texts.ts';

const { lab, brokenRules, ruleTitle } = en;

/** Two servers start elections in one term, and the others vote for both. */
beforeEach(() => {
  openDefaultRun({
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
      <NotRaftWarning />
      <LabCard />
    </>,
  );
});

/** Returns the text of all events of the run, as shown on the page and in the trace. */
function allEvents(): string {
  const steps = Array.from({ length: timeline().steps + 1 }, (_, step) => step);
  return JSON.stringify(steps.flatMap((step) => timeline().eventsOf(step)));
}

async function guess(rule: keyof typeof brokenRules): Promise<void> {
  await userEvent.selectOptions(screen.getByLabelText(lab.guess), brokenRules[rule]);
  await userEvent.click(screen.getByRole('button', { name: lab.commit }));
}

it('shows only the symptom until the user names the broken rule, and then shows the rule for all events', async () => {
  expect(getVisibleBrokenRules(app().scenario)).toEqual([]);
  timeline().extendTo({ atUs: 60_000 });
  const [fallen] = timeline().violations;
  act(() => app().seekStep((fallen?.step ?? 0) - 1));
  expect(allEvents()).not.toContain('voteTwice');
  expect(screen.getByText(new RegExp(en.secretBrokenRule))).toBeInTheDocument();
  act(() => app().seekStep(fallen?.step ?? 0));
  expect(screen.getByText(lab.findCause)).toBeInTheDocument();
  expect(allEvents()).not.toContain('voteTwice');
  await guess('voteTwice');
  expect(await screen.findByRole('heading', { name: lab.ends.found })).toBeInTheDocument();
  expect(screen.getByText(lab.here(ruleTitle('oneVotePerTerm'), brokenRules.voteTwice))).toBeInTheDocument();
  expect(screen.getByText(lab.raft(lab.instead.voteTwice))).toBeInTheDocument();
  expect(app().cursor.step).toBe(fallen?.step);
  expect(allEvents()).toContain('voteTwice');
});

it('accepts a guess, and reports a wrong one', async () => {
  await userEvent.selectOptions(screen.getByLabelText(lab.guess), brokenRules.commitOldTerm);
  await userEvent.click(screen.getByRole('button', { name: lab.commit }));
  expect(screen.getByText(lab.wrong(brokenRules.commitOldTerm))).toBeInTheDocument();
  await userEvent.selectOptions(screen.getByLabelText(lab.guess), brokenRules.voteTwice);
  await userEvent.click(screen.getByRole('button', { name: lab.commit }));
  expect(await screen.findByRole('heading', { name: lab.ends.guessed })).toBeInTheDocument();
});

it('reveals the rule when the user gives up, and plays the run in which it fails', async () => {
  await userEvent.click(screen.getByRole('button', { name: lab.giveUp }));
  expect(await screen.findByRole('heading', { name: lab.ends.gaveUp })).toBeInTheDocument();
  expect(getVisibleBrokenRules(app().scenario)).toEqual(['voteTwice']);
  playUntilPaused();
  expect(timeline().violations[0]?.step).toBe(app().cursor.step);
  expect(allEvents()).toContain('voteTwice');
});

function violationsIn(scenario: Scenario): number {
  const run = Timeline.of(scenarioToSpec(scenario));
  run.extendTo({ atUs: 400_000 });
  return run.violations.length;
}

it.each(LAB_BROKEN_RULES)(
  '%s: a safety rule is violated after the suggested actions, but not without them, and not in Raft',
  (rule) => {
    const failing = createFailingLabScenario('', rule);
    expect(violationsIn(failing)).toBeGreaterThan(0);
    expect(violationsIn(createLabScenario('', rule))).toBe(0);
    expect(violationsIn({ ...failing, broken: [] })).toBe(0);
  },
);

it('starts with a rule that fails after one action, names the action, and continues once it is found', async () => {
  labRulesFoundByUser.update(() => []);
  act(() => openNextLabExercise());
  expect(screen.getByText(lab.toTry.forgetVoteOnRestart)).toBeInTheDocument();
  act(() => app().applyActions({ do: 'restart', server: 5 }));
  await guess('forgetVoteOnRestart');
  expect(await screen.findByRole('heading', { name: lab.ends.found })).toBeInTheDocument();
  act(() => openNextLabExercise());
  expect(app().scenario.broken).toEqual([LAB_BROKEN_RULES[1]]);
});
