import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, describe, expect, it } from 'vitest';
import StoryPane from '#features/debugger/story/story-pane.tsx';
import { switchWorkspace } from '#page/commands/workspace.ts';
import { showStoryAbout, toggleDebugger } from '#page/layout/panes.ts';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { getCurrentBranch, hasStops } from '#page/store/current-run.ts';
import { appStore } from '#page/store/store.ts';
import type { Scenario } from '#scenario/types.ts';
import { fillTemplate } from '#texts/template.ts';
import { getOutcomeLabel } from '../../decision-outcome.ts';
import { en } from '../../english.ts';
import {
  app,
  factTypesAtCursor,
  getRaftState,
  goToNextStop,
  openDefaultRun,
  openSceneAt,
  seekStep,
  seekToMs,
  timeline,
} from '../../page/page.tsx';
import { stubElementSize } from '../../page/stub-element-size.ts';
import { ANY, anyOf, patternOf, startingWith } from '../../text-patterns.ts';

stubElementSize(900, 900);

const { workbench, menus, events } = en;

const RUN = {
  servers: 3,
  actions: [
    { at: 300, do: 'submit', client: 'C1', server: 'S1', command: 'set k 4' },
    { at: 400, do: 'crash', server: 'S3' },
    { at: 450, do: 'restart', server: 'S3' },
  ],
} as const satisfies Partial<Scenario>;

const rows = () => [...document.querySelectorAll('.story-row')].map((row) => row.getAttribute('aria-label'));
const currentRow = () => document.querySelector('.story-row[aria-current]')?.getAttribute('aria-label');
const lines = () =>
  [...document.querySelectorAll('.story-lines li')].map((line) => Number(/#(\d+)/.exec(line.textContent)?.[1]));
const press = (name: string | RegExp) => userEvent.click(screen.getAllByRole('button', { name })[0] as HTMLElement);
const doings = () => timeline().spec.actions.map(({ action, off }) => (off ? `off ${action.do}` : action.do));

async function choose(...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await userEvent.click(screen.getByRole('menuitem', { name }));
}

function show() {
  return render(
    <>
      <StoryPane />
      <ContextMenu />
    </>,
  );
}

it('ends with its last row, not with the heartbeats that a crashed server is going to miss', () => {
  openDefaultRun({ actions: [{ at: 500, do: 'crash', server: 'S1' }] });
  seekToMs(900);
  const { container } = show();
  const pauses = [...container.textContent.matchAll(/(\d+) ms, \d+ heartbeats/g)];
  expect(rows().at(-1)).toBe(fillTemplate(en.story.elections.wins, { candidate: 'S4', term: 2 }));
  expect(pauses.map(([, ms]) => ms)).toEqual(['316']);
});

it('keeps every row in its place while the cursor moves', () => {
  openDefaultRun(RUN, 460);
  act(() => toggleDebugger());
  show();
  const listPlaces = () => [...document.querySelectorAll('.story-rows > li')].map((row) => row.getAttribute('style'));
  const places = listPlaces();

  for (let step = app().cursor.step; step >= 0; step--) {
    seekStep(step);
    expect(listPlaces()).toEqual(places);
  }
});

it('leaves to the marks what they show, and keeps the deciding vote and the reply to a client', () => {
  openDefaultRun(RUN, 460);
  show();
  const drawn = document.querySelector('.story-canvas > svg')?.textContent;

  expect(drawn).toContain(fillTemplate(en.story.elections.decidedBy, { voter: 'S2' }));
  expect(drawn).toContain(fillTemplate(en.story.clients.tells, { server: 'S1', client: 'C1' }));
  expect(drawn).not.toContain('C1 sends');
  expect(screen.getAllByText('k=4', { selector: '.entry-command' })).toHaveLength(3);
});

it('finds refused votes by the story’s word for them', async () => {
  const actions = ['S1', 'S2'].map((server) => ({ at: 1, do: 'fireTimer', server, timer: 'election' }) as const);
  openDefaultRun({ servers: 2, actions }, 40);
  show();
  expect(rows().join()).toContain('refuse');

  await userEvent.click(screen.getByRole('combobox', { name: events.search }));
  await userEvent.paste('refuses');
  const refusal = fillTemplate(en.eventTitles.voteRefused, { who: 'S2', candidate: 'S1' });
  await expect.poll(() => document.querySelector('.story-lines')?.textContent).toContain(refusal);
});

it('hangs a what-if from the row at which it forks, and shows it on a click', async () => {
  openDefaultRun(RUN, 200);
  act(() => app().applyActions({ do: 'crash', server: 2 }));
  act(() => app().switchBranch(1));
  show();
  await press(en.branches.switchToName('if S2 crashes'));
  expect(app().branchId).toBe(2);
});

it('draws the rows of the future paler', () => {
  openDefaultRun(RUN);
  seekToMs(460);
  show();
  const countPale = () => document.querySelectorAll('.story-future').length;
  const atEnd = countPale();

  seekToMs(250);
  expect(countPale()).toBeGreaterThan(atEnd + 2);
  expect(countPale()).toBeLessThan(rows().length);
});

describe('the story of a short run', () => {
  beforeEach(() => {
    openDefaultRun(RUN);
    show();
  });

  it('is told to its end without playing the run, and a click goes to a row', async () => {
    expect(rows()).toEqual([
      fillTemplate(en.story.elections.wins, { candidate: 'S1', term: 1 }),
      `${fillTemplate(en.story.clients.sends, { client: 'C1', command: 'k=4', server: 'S1' })} ${fillTemplate(en.story.logs.appends, { who: 'S1', entries: 'k=4' })}`,
      expect.stringMatching(
        startingWith(patternOf(en.story.logs.copiesAndCommits, { leader: 'S1', entries: 'k=4', who: 'S2 and S3' })),
      ),
      fillTemplate(en.story.faults.Crashed, { who: 'S3', count: 1 }),
      fillTemplate(en.story.faults.Restarted, { who: 'S3', count: 1 }),
    ]);
    expect(timeline().steps).toBe(0);
    await press(fillTemplate(en.story.faults.Crashed, { who: 'S3', count: 1 }));
    expect(factTypesAtCursor()).toContain('Crashed');
    await userEvent.keyboard('{ArrowUp}{ArrowUp}');
    expect(currentRow()).toBe(
      `${fillTemplate(en.story.clients.sends, { client: 'C1', command: 'k=4', server: 'S1' })} ${fillTemplate(en.story.logs.appends, { who: 'S1', entries: 'k=4' })}`,
    );
    await userEvent.keyboard('{ArrowDown}');
    expect(currentRow()).toMatch(
      startingWith(
        anyOf(
          patternOf(en.story.logs.copies, { leader: 'S1' }),
          patternOf(en.story.logs.copiesAndCommits, { leader: 'S1' }),
        ),
      ),
    );
  });

  it('lists the events of a row, or every event, on request', async () => {
    await press(fillTemplate(en.story.elections.wins, { candidate: 'S1', term: 1 }));
    await press(workbench.eventsOfRow);
    expect(lines().slice(0, 3)).toEqual([1, 2, 3]);
    await press(workbench.eventsOfRow);
    expect(lines()).toEqual([]);
    await userEvent.click(screen.getByRole('checkbox', { name: workbench.everyEvent }));
    expect(lines().length).toBeGreaterThan(30);
    await press(/^#20 /);
    expect(app().cursor.step).toBe(20);
  });

  it('finds events by condition and by words, and reports an invalid condition', async () => {
    await userEvent.click(screen.getByRole('combobox', { name: events.search }));
    await userEvent.paste('event.type == "VoteDecided"');
    expect(await screen.findByText(events.found(2))).toBeInTheDocument();
    expect(lines()).toEqual([2, 3]);
    await userEvent.keyboard('{Enter}{Enter}');
    expect(app().selection).toMatchObject({ kind: 'event', step: 3 });
    await userEvent.keyboard('{Enter}');
    expect(app().cursor.step).toBe(2);
    await userEvent.keyboard('{Escape}');
    await userEvent.paste('S3 crashed');
    await expect.poll(() => lines().length).toBeGreaterThan(0);
    await userEvent.keyboard('{Escape}');
    await userEvent.paste('event.tipe == 3');
    expect(screen.getByText('tipe', { selector: 'mark' })).toBeInTheDocument();
  });

  it('folds what did not lead to its subject, and opens a fold on a click', async () => {
    await press(
      `${fillTemplate(en.story.clients.sends, { client: 'C1', command: 'k=4', server: 'S1' })} ${fillTemplate(en.story.logs.appends, { who: 'S1', entries: 'k=4' })}`,
    );
    act(() => showStoryAbout(app().cursor.step));
    expect(rows()).toEqual([
      fillTemplate(en.story.elections.wins, { candidate: 'S1', term: 1 }),
      `${fillTemplate(en.story.clients.sends, { client: 'C1', command: 'k=4', server: 'S1' })} ${fillTemplate(en.story.logs.appends, { who: 'S1', entries: 'k=4' })}`,
      fillTemplate(en.story.folds.unrelated, { size: 3 }),
    ]);
    await press(fillTemplate(en.story.folds.unrelated, { size: 3 }));
    expect(rows()).toHaveLength(5);
  });

  it('inserts an action on a lane, and keeps the later ones', async () => {
    await press(fillTemplate(en.story.elections.wins, { candidate: 'S1', term: 1 }));
    screen.getByRole('button', { name: workbench.actHere('S2') }).focus();
    await userEvent.keyboard('{Enter}');
    await choose(menus.crash);
    expect(rows().slice(0, 3)).toEqual([
      fillTemplate(en.story.elections.wins, { candidate: 'S1', term: 1 }),
      fillTemplate(en.story.faults.Crashed, { who: 'S2', count: 1 }),
      `${fillTemplate(en.story.clients.sends, { client: 'C1', command: 'k=4', server: 'S1' })} ${fillTemplate(en.story.logs.appends, { who: 'S1', entries: 'k=4' })}`,
    ]);
    expect(doings()).toEqual(['crash', 'tell', 'crash', 'restart']);
    await press(en.branches.compareName(en.shell.mainBranch));
    expect(app().besideId).toBe(1);
  });

  it('switches an action off and on again', async () => {
    await press(workbench.change(fillTemplate(en.eventTitles.Restarted, { who: 'S3' })));
    await choose(menus.switchOff);
    expect([getCurrentBranch(app()).name, doings()]).toEqual(['without: restart S3', ['tell', 'crash', 'off restart']]);
    expect(rows()).not.toContain(fillTemplate(en.story.faults.Restarted, { who: 'S3', count: 1 }));
    await userEvent.click(within(screen.getByRole('region', { name: en.branches.notDone })).getByRole('checkbox'));
    expect(rows()).toContain(fillTemplate(en.story.faults.Restarted, { who: 'S3', count: 1 }));
  });

  it('moves and deletes an action by keyboard', async () => {
    await press(workbench.change(fillTemplate(en.eventTitles.Crashed, { who: 'S3' })));
    await choose(menus.groups.move, menus.moveUp);
    expect(rows().slice(1, 3)).toEqual([
      `${fillTemplate(en.story.clients.sends, { client: 'C1', command: 'k=4', server: 'S1' })} ${fillTemplate(en.story.logs.appends, { who: 'S1', entries: 'k=4' })}`,
      fillTemplate(en.story.faults.Crashed, { who: 'S3', count: 1 }),
    ]);
    screen
      .getByRole('button', { name: workbench.change(fillTemplate(en.eventTitles.Restarted, { who: 'S3' })) })
      .focus();
    await userEvent.keyboard('{Delete}');
    expect(doings()).toEqual(['tell', 'crash']);
  });

  it.each([
    [
      [startingWith(en.menus.drop)],
      patternOf(en.story.messages.lost, { message: en.nouns.AppendEntriesRequest, who: 'S2' }),
    ],
    [[menus.shorten(0)], anyOf(en.story.messages.emptied, en.eventSentences.shortenedToNothing)],
    [
      [menus.groups.move, menus.moveDown],
      anyOf(
        patternOf(en.story.messages.arrives.late, { from: 'S1', who: 'S2' }),
        startingWith(patternOf(en.story.logs.copies, { leader: 'S1', entries: 'k=4', who: 'S2' })),
      ),
    ],
  ])('changes an arrival by %s', async (path, row) => {
    await press(
      startingWith(en.workbench.change(fillTemplate(en.eventTitles.EntriesAppended, { who: 'S2', indexes: ANY }))),
    );
    await choose(...path);
    expect(rows()).toContainEqual(expect.stringMatching(row));
    expect(rows()).toContain(fillTemplate(en.story.faults.Restarted, { who: 'S3', count: 1 }));
  });

  it('lets a server decide otherwise from here on', async () => {
    await press(
      startingWith(en.workbench.change(fillTemplate(en.eventTitles.voteGranted, { who: 'S2', candidate: ANY }))),
    );
    await choose(menus.groups.decide, workbench.flipAlways(getOutcomeLabel('voteRule', 'no')));
    expect(timeline().spec.actions[0]?.action).toMatchObject({
      order: { rule: 'voteRule', answer: false, isLasting: true },
    });
    expect(rows()).toContainEqual(expect.stringContaining(fillTemplate(en.story.deviations.refuses, { who: 'S2' })));
  });
});

it('shows every event in a frame that asks for the events', () => {
  openDefaultRun(RUN);
  appStore.setState({ linkOptions: { mode: 'embed', panels: ['events'] } });
  show();
  expect(lines().slice(0, 3)).toEqual([1, 2, 3]);
});

it('tells only a window of a long run, and pages over its quiet part', async () => {
  openDefaultRun(RUN);
  seekStep(20_000);
  show();
  expect(rows()).toEqual([expect.stringMatching(/heartbeats$/)]);
  await press(workbench.earlier);
  expect(rows()).toContain(fillTemplate(en.story.faults.Restarted, { who: 'S3', count: 1 }));
});

it('is hidden by a question, and tells nothing that a later one asks about', async () => {
  await openSceneAt('old-term-trap');
  show();
  while (screen.queryByText(workbench.hidden) === null) {
    expect(document.querySelector('.story-rows li:last-child .story-row:not([aria-current])')).toBeNull();
    goToNextStop();
  }
  expect(rows()).toEqual([]);
  seekToMs(10_000);
  expect(rows()).not.toEqual([]);
});

it('tells of the current row only what has happened, and fades the rest', () => {
  openDefaultRun(RUN, 390);
  render(<StoryPane />);
  const getDrawnText = () => document.querySelector('.story-canvas > svg')?.textContent;
  expect(getDrawnText()).toContain('commits');
  const countPale = () => document.querySelectorAll('.story-canvas > svg > g > .story-future').length;
  expect(countPale()).toBe(0);

  while (getRaftState(2).log.lastIndex + getRaftState(3).log.lastIndex > 1) seekStep(app().cursor.step - 1);
  expect(getDrawnText()).not.toContain('commits');
  expect(countPale()).toBeGreaterThan(0);
});

it('goes on with the cursor after the last line of a script', async () => {
  await act(() => openUrlHash(`#/run?script=${encodeURIComponent('S1 wins\nS1 crashes')}`));
  act(() => switchWorkspace('debug'));
  await expect.poll(() => hasStops(app())).toBe(true);
  render(<StoryPane />);
  const scripted = rows();

  seekToMs(3000);
  expect(rows().slice(scripted.length)).toContainEqual(expect.stringContaining('wins term 2'));
});
