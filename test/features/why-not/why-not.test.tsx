import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import Inspector from '#features/debugger/inspector/inspector.tsx';
import { openText } from '#languages/script/page/editing.ts';
import { listCommands } from '#page/commands/commands.ts';
import { listWhyNotQuestions } from '#page/commands/why-not.ts';
import { closeWhyNotPanel } from '#page/layout/panes.ts';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { createCommandContext } from '#page/store/command.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import type { MenuTarget } from '#page/store/view/view-types.ts';
import type { Scenario } from '#scenario/types.ts';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../english.ts';
import {
  app,
  applyActions,
  currentLeaderId,
  mountLazyComponents,
  openDefaultRun,
  openSceneAt,
  seekStep,
  seekToMs,
  select,
  timeline,
  world,
} from '../../page/page.tsx';
import { ANY, consecutive, inOrder, patternOf, startingWith } from '../../text-patterns.ts';

const CLIENT = CLIENT_ADDRESS_BASE + 1;

beforeEach(() => {
  act(closeWhyNotPanel);
  openDefaultRun({}, 300);
  render(<Inspector />);
});

async function answer() {
  await mountLazyComponents();
  return screen.findByRole('region', { name: en.whyNot.region, busy: false });
}

function askAbout(item: MenuTarget, question: string): void {
  const asking = listCommands(item, createCommandContext(world(), app())).filter(({ label }) => label === question);
  act(at(asking, 0).run);
}

/** Returns the top-level conditions as a screen reader reads them, without their subconditions. */
async function conditions(): Promise<readonly string[]> {
  const list = (await answer()).querySelector('.whynot-list');
  return [...(list?.children ?? [])].map((item) => item.querySelector('p')?.textContent ?? '');
}

it('explains why a server is not the leader, and lists what is missing first', async () => {
  const other = currentLeaderId() === 1 ? 2 : 1;
  askAbout({ kind: 'server', id: other }, en.whyNot.questions.lead);
  const region = await answer();
  expect(within(region).getByRole('heading', { name: en.whyNot.title })).toHaveFocus();
  expect(region).toHaveTextContent(
    consecutive(
      patternOf(en.whyNotTexts.notHappened.lead, { server: `S${other}` }),
      patternOf(en.whyAnswers.rules.timerReset, { server: `S${other}` }),
    ),
  );
  expect(region).toHaveTextContent(
    fillTemplate(en.leadership.leaders.followed, { server: `S${currentLeaderId()}`, term: 1 }),
  );
  const said = await conditions();
  expect(said[2]).toMatch(
    startingWith(consecutive(en.whyNot.holds, patternOf(en.whyNotTexts.conditions.running, { server: `S${other}` }))),
  );
  expect(said[0]).toMatch(startingWith(consecutive(en.whyNot.missing, en.whyNotTexts.conditions.timerRuns)));
  expect(said[1]).toMatch(
    startingWith(
      consecutive(
        en.whyNot.missing,
        patternOf(en.whyNotTexts.conditions.votesNeeded, {
          server: `S${other}`,
          needed: 3,
          all: 5,
          votes: en.whyNotTexts.votes.votes,
        }),
        en.whyNot.enough(ANY),
      ),
    ),
  );
});

it('applies the action that would make a condition true, and updates the answer', async () => {
  const other = currentLeaderId() === 1 ? 2 : 1;
  applyActions({ do: 'crash', server: other });
  askAbout({ kind: 'server', id: other }, en.whyNot.questions.lead);
  expect((await conditions())[0]).toMatch(
    startingWith(consecutive(en.whyNot.missing, patternOf(en.whyNotTexts.conditions.down, { server: `S${other}` }))),
  );
  await userEvent.click(
    await within(await answer()).findByRole('button', {
      name: fillTemplate(en.actions.restart.repair, { server: `S${other}` }),
    }),
  );
  expect((await conditions()).join()).toContain(
    `${en.whyNot.holds} ${fillTemplate(en.whyNotTexts.conditions.running, { server: `S${other}` })}`,
  );
  await userEvent.click(
    await within(await answer()).findByRole('button', { name: en.whyNot.acts.timeOut(`S${other}`) }),
  );
  expect((await conditions()).join()).toMatch(consecutive(en.whyNot.holds, en.whyNotTexts.conditions.timerOut));
});

it('shows since when a condition has held, and jumps there', async () => {
  const other = currentLeaderId() === 1 ? 2 : 1;
  applyActions({ do: 'crash', server: other });
  const { step } = app().cursor;
  seekToMs(330);
  askAbout({ kind: 'server', id: other }, en.whyNot.questions.lead);
  const [link] = await within(await answer()).findAllByRole('button', { name: startingWith(en.transport.event(step)) });
  await userEvent.click(link as HTMLElement);
  expect(app().cursor.step).toBe(step);
  expect(await answer()).toHaveTextContent(fillTemplate(en.whyNotTexts.conditions.down, { server: `S${other}` }));
});

it('names the voters that an entry needs to commit, and reports when it does commit', async () => {
  const id = currentLeaderId();
  const others = [1, 2, 3, 4, 5].filter((other) => other !== id);
  applyActions(...others.slice(0, 2).map((server) => ({ do: 'crash', server }) as const));
  applyActions({ do: 'pause', server: others[2] ?? 0 });
  applyActions({ do: 'tell', address: CLIENT, order: { operation: { kind: 'set', key: 'x', value: 1 }, server: id } });
  seekToMs(350);
  askAbout({ kind: 'entry', index: 1, term: 1 }, en.whyNot.questions.commit);
  expect(await answer()).toHaveTextContent(
    inOrder(
      patternOf(en.whyAnswers.fate.uncommitted, {
        entry: fillTemplate(en.whyAnswers.fate.named, { label: 'x=1', index: 1 }),
        holders: patternOf(en.whyAnswers.fate.onSome, { count: 2, all: 5 }),
      }),
      patternOf(en.whyAnswers.quorum.copies, {
        share: fillTemplate(en.whyAnswers.quorum.share, { needed: 3, all: 5 }),
      }),
    ),
  );
  await within(await answer()).findByText(
    startingWith(
      patternOf(en.outages.causes.found, { causes: patternOf(en.leadership.causes.tooFewRun, { needed: 3, all: 5 }) }),
    ),
    {},
  );
  const paused = others[2] ?? 0;
  await userEvent.click(
    await within(await answer()).findByRole('button', {
      name: fillTemplate(en.actions.resume.repair, { server: `S${paused}` }),
    }),
  );
  seekToMs(390);
  expect(await answer()).toHaveTextContent(fillTemplate(en.whyNotTexts.happened.commit, { index: 1, term: 1 }));
});

it('shows the facts at once, and lets the search for the cause be stopped and resumed', async () => {
  applyActions(...[1, 2, 3, 4, 5].map((server) => ({ do: 'crash', server }) as const));
  askAbout({ kind: 'cluster' }, en.whyNot.questions.anyLeader);
  const region = await screen.findByRole('region', { name: en.whyNot.region });
  expect(region).toHaveTextContent(
    consecutive(en.leadership.none, patternOf(en.leadership.causes.crashed, { names: 'S1, S2, S3, S4 and S5' })),
  );
  expect(within(region).getByRole('progressbar')).toBeInTheDocument();
  fireEvent.click(within(region).getByRole('button', { name: en.dialogs.breakpoints.stopLooking }));
  expect(within(await answer()).queryByText(startingWith(en.outages.causes.found))).toBeNull();
  expect(region).toHaveTextContent(en.whyNot.outlook.stopped(0).replace(/.*\. (?=\w)/, ''));
  fireEvent.click(within(region).getByRole('button', { name: en.dialogs.breakpoints.goOnLooking }));
  await within(region).findByText(/^Cause: There is no majority/);
  expect(within(region).queryByRole('progressbar')).toBeNull();
});

it('shows what a client’s response is waiting for', async () => {
  const id = currentLeaderId();
  applyActions({ do: 'cut', from: id, to: CLIENT });
  applyActions({ do: 'tell', address: CLIENT, order: { operation: { kind: 'set', key: 'x', value: 1 }, server: id } });
  seekToMs(340);
  askAbout({ kind: 'client', id: CLIENT }, en.whyNot.questions.answer('set x 1'));
  expect(await answer()).toHaveTextContent(
    fillTemplate(en.requests.sentence, { client: 'C1', command: 'x=1', belief: en.requests.belief.waiting }),
  );
  expect(
    (await conditions()).some((said) =>
      said.startsWith(
        `${en.whyNot.missing} ${fillTemplate(en.whyNotTexts.conditions.linkCut, { from: `S${id}`, to: 'C1' })}`,
      ),
    ),
  ).toBe(true);
});

it('asks about the refused vote of an event in which a leader also steps down', () => {
  const actions: NonNullable<Scenario['actions']> = [
    { at: 1, do: 'fireTimer', server: 'S1', timer: 'election' },
    { at: 100, do: 'partition', groups: [['S1', 'S2'], ['S3']] },
    { at: 110, do: 'submit', client: 'C1', server: 'S1', command: 'set x 1' },
    { at: 200, do: 'healAll' },
    { at: 200, do: 'fireTimer', server: 'S3', timer: 'election' },
  ];
  openDefaultRun({ servers: 3, network: { latencyMs: 10 }, actions }, 230);
  const steps = Array.from({ length: app().cursor.step }, (_, index) => timeline().eventsOf(index + 1));
  const { step, i } = at(
    steps.flat().filter(({ fact }) => fact.type === 'RoleChanged' && fact.from === 'leader'),
    0,
  );

  const questions = listWhyNotQuestions({ kind: 'event', step, i }, createCommandContext(world(), app()));
  expect(questions.map(({ question }) => question)).toEqual([{ kind: 'vote', voter: 1, candidate: 3 }]);
});

it('explains a refused vote where it was refused', async () => {
  await openSceneAt('old-term-trap');
  seekStep(32);
  render(<ContextMenu />);
  await userEvent.click(screen.getByRole('button', { name: en.card.menu }));
  await userEvent.click(screen.getByRole('menuitem', { name: en.whyNot.questions.voteFor('S5') }));
  expect(await answer()).toHaveTextContent(
    consecutive(
      patternOf(en.whyNotTexts.notHappened.vote, { candidate: 'S5', voter: 'S2' }),
      patternOf(en.whyAnswers.rules.upToDate, {
        voter: 'S2',
        lastIndex: 2,
        lastTerm: 2,
        candidate: 'S5',
        candidateLastIndex: 1,
        candidateLastTerm: 1,
      }),
    ),
  );
});

it('opens by a key for the selection, and closes on Esc or another selection', async () => {
  select({ kind: 'server', id: currentLeaderId() === 1 ? 2 : 1 });
  await userEvent.keyboard('w');
  await answer();
  await userEvent.keyboard('{Escape}');
  expect(screen.queryByRole('region', { name: en.whyNot.region })).toBeNull();
  select({ kind: 'server', id: currentLeaderId() === 1 ? 2 : 1 });
  await userEvent.keyboard('w');
  await answer();
  select({ kind: 'server', id: currentLeaderId() });
  expect(screen.queryByRole('region', { name: en.whyNot.region })).toBeNull();
});

it.each([
  [
    'kept',
    patternOf(en.whyAnswers.fate.verdicts.safe, {
      entry: fillTemplate(en.whyAnswers.fate.named, { label: 'x=7', index: 1 }),
    }),
  ],
  [
    'lost',
    patternOf(en.whyAnswers.fate.verdicts.doomed, {
      entry: fillTemplate(en.whyAnswers.fate.named, { label: 'x=7', index: 1 }),
    }),
  ],
] as const)('opens the ending in which an entry is %s as a what-if', async (outcome, afterwards) => {
  const { titles, show } = en.whyAnswers.fate;
  await openSceneAt('half-copied');
  seekToMs(50);
  askAbout({ kind: 'entry', index: 1, term: 1 }, en.whyNot.questions.lose);
  const ending = within(await answer()).getByRole('region', { name: titles[outcome] });
  await userEvent.click(within(ending).getByRole('button', { name: show }));
  expect(app().branches).toHaveLength(2);
  expect(await answer()).toHaveTextContent(afterwards);
});

it('says who can win', async () => {
  await openSceneAt('half-copied');
  seekToMs(50);
  askAbout({ kind: 'cluster' }, en.whyNot.questions.winners);
  expect(await answer()).toHaveTextContent(/S2, S3, S4 (and|or) S5/);
});

it('reports when nothing is pending for the selection', async () => {
  select({ kind: 'server', id: currentLeaderId() });
  await userEvent.keyboard('w');
  await screen.findByRole('complementary');
  expect(app().notice?.text).toBe(en.whyNot.nothingOpen);
});

it('describes the past outage of a cluster that works', async () => {
  applyActions(...[1, 2, 3].map((server) => ({ do: 'crash', server }) as const));
  seekToMs(2000);
  applyActions({ do: 'restart', server: 1 });
  seekToMs(4000);
  await userEvent.keyboard('w');

  await within(await answer()).findByText(patternOf(en.whyAnswers.past.noMajority, { needed: 3, all: 5 }));
});

/** Clicks the first step of the plan until the server leads, and returns the labels. */
async function followPlan(server: number): Promise<string[]> {
  askAbout({ kind: 'server', id: server }, en.whyNot.questions.lead);
  const labels: string[] = [];

  while (listRaftStates(world())[server - 1]?.role !== 'leader' && labels.length < 8) {
    const region = await answer();
    await waitFor(() => expect(within(region).queryByRole('progressbar')).toBeNull());
    const offered = [...region.querySelectorAll('.whynot-next button')].map(({ textContent }) => textContent);
    expect(offered).toEqual([...new Set(offered)]);

    const button = within(within(region).getByRole('list', { name: en.whyAnswers.steps.label })).getByRole('button');
    labels.push(button.textContent);
    await userEvent.click(button);
  }
  expect(await answer()).toHaveTextContent(patternOf(en.whyNotTexts.happened.lead, { server: `S${server}` }));
  return labels;
}

it('lets a server catch up before it times out', async () => {
  const leader = currentLeaderId();
  const other = leader === 1 ? 2 : 1;
  const order = { operation: { kind: 'set', key: 'x', value: 1 }, server: leader } as const;
  applyActions({ do: 'crash', server: other }, { do: 'tell', address: CLIENT, order });
  seekToMs(1200);

  expect(await followPlan(other)).toEqual([
    fillTemplate(en.actions.restart.repair, { server: `S${other}` }),
    expect.stringMatching(patternOf(en.whyAnswers.steps.catchUp, { server: `S${other}` })),
    en.whyNot.acts.timeOut(`S${other}`),
    expect.stringContaining(en.whyNot.outlook.goThere('').replace(/ +ms$/, '')),
  ]);
});

it('says that a timer is overdue, and offers no time in the past', async () => {
  const other = currentLeaderId() === 1 ? 2 : 1;
  applyActions({ do: 'pause', server: other });
  seekToMs(1500);
  applyActions({ do: 'resume', server: other });
  askAbout({ kind: 'server', id: other }, en.whyNot.questions.lead);

  const region = await answer();
  await waitFor(() => expect(within(region).queryByRole('progressbar')).toBeNull());
  expect(region).toHaveTextContent(fillTemplate(en.whyNotTexts.conditions.timerOverdue, { server: `S${other}` }));
  expect(region).not.toHaveTextContent(/(?:to|until|at) \d{3}(?:\.\d+)? ms/);
});

it('keeps the answer open while its steps become lines of a script', async () => {
  await act(async () => {
    await scriptRuntimePort.load();
    openText('S1 becomes leader\nS3 crashes\nS1 commits x=1');
  });

  await followPlan(3);
  expect(app().scriptDraft).toMatch(/S3 restarts\ntime passes\nS3 becomes leader$/);
});

it('counts the conditions that it lists, with the nested ones', async () => {
  applyActions({ do: 'crash', server: 1 }, { do: 'crash', server: 2 }, { do: 'crash', server: 3 });
  seekToMs(1200);
  askAbout({ kind: 'server', id: 5 }, en.whyNot.questions.lead);
  const region = await answer();

  const count = (selector: string) => region.querySelectorAll(selector).length;
  expect(count('.whynot-condition .whynot-missing')).toBeGreaterThan(2);
  expect(region).toHaveTextContent(
    en.whyNot.count(count('.whynot-condition:not(.whynot-holds)'), count('.whynot-condition')),
  );
});
