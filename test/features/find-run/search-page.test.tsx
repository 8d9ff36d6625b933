import { act, cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import {
  openSearchPage,
  requestSearch,
  type SearchPageRequest,
  stopSearch,
} from '#features/find-run/state/search-store.ts';
import { labels as searchLabels } from '#features/find-run/texts/en/labels.ts';
import { listOwnLectures, toLecture } from '#features/lecture/saved-lectures.ts';
import { labels as lectureLabels } from '#features/lecture/texts/en/labels.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { getCurrentBranch, hasStops } from '#page/store/current-run.ts';
import {
  app,
  getFirstPaletteResult,
  getRaftState,
  openDefaultRun,
  renderRoute,
  timeline,
  world,
} from '../../page/page.tsx';
import { patternOf, startingWith } from '../../text-patterns.ts';
import { en } from './texts.ts';

/** No worker can start in this environment, so the search runs on the main thread. */
beforeEach(() => {
  openDefaultRun({}, 300);
});

async function searchFor(request: SearchPageRequest, name: string): Promise<HTMLElement> {
  const place = await renderRoute('experiment', 'search');
  act(() => openSearchPage(request));
  expect(screen.getByRole('heading', { name })).toBeVisible();
  return place;
}

async function showFoundRun(): Promise<void> {
  await userEvent.click(await screen.findByRole('button', { name: en.findRun.show }));
  expect(screen.queryByRole('main')).not.toBeInTheDocument();
}

it('opens with examples, each of which starts a search', async () => {
  const place = await renderRoute('experiment', 'search');
  await userEvent.click(within(place).getByRole('button', { name: startingWith(en.brokenRules.voteTwice) }));
  expect(screen.getByRole('heading', { name: en.findRun.titles.broken })).toBeVisible();
  expect(app().searchRequest?.breaking).toBe('voteTwice');
});

it('shows what goes wrong without a rule as a script, beside Raft, and opens it in the editor', async () => {
  const request = { aim: { kind: 'rule', rule: 'electionSafety' }, breaking: 'voteTwice' } as const;
  const place = await searchFor(request, en.findRun.titles.broken);
  const { counterexample } = en.story;
  const open = await screen.findByRole('button', { name: counterexample.openScript });

  const lines = within(screen.getByRole('region', { name: counterexample.title })).getAllByRole('listitem');
  expect(lines[1]).toHaveTextContent(patternOf(en.story.deviations.votes, { who: /S\d+/ }));
  expect(place.querySelector('.counterexample-harm')).toHaveTextContent(en.invariants.electionSafety.title);
  expect(place.querySelector('.counterexample-raft')).toHaveTextContent(patternOf(en.story.elections.refuses));

  await userEvent.click(open);
  expect(app().scriptDraft).toMatch(/^servers: 3\nbreak: voteTwice\n/);
  expect(timeline().violations.map(({ invariant }) => invariant)).toContain('electionSafety');
});

it.each(['voteTwice', 'countUnwritten'])('adds the demonstration %s to a lecture, and plays it', async (rule) => {
  await renderRoute('experiment', `bug-${rule}`);
  const add = await screen.findByRole('button', { name: lectureLabels.addToLecture });
  await userEvent.click(add);
  await expect.poll(listOwnLectures).toHaveLength(1);

  await userEvent.click(screen.getByRole('button', { name: en.story.counterexample.play }));
  expect([app().route, hasStops(app()), app().scenario.broken]).toEqual([null, true, [rule]]);
  const items = listOwnLectures().flatMap((lecture) => toLecture(lecture).list);
  expect(items.map(({ own }) => own?.scenario.title)).toEqual([app().scenario.title]);
});

it('still has its result when Back returns from the run that it found', async () => {
  const request = { aim: { kind: 'rule', rule: 'electionSafety' }, breaking: 'voteTwice' } as const;
  await searchFor(request, en.findRun.titles.broken);
  // The first run that is found will do.
  await screen.findByRole('button', { name: en.findRun.show });
  act(stopSearch);
  await screen.findByRole('button', { name: en.findRun.show });
  act(stopSearch);
  const open = await screen.findByRole('button', { name: en.story.counterexample.openScript });
  const result = screen.getByRole('status').textContent;
  const entry = app().searchRequest;
  await userEvent.click(open);
  cleanup();

  await renderRoute('experiment', 'search');
  act(() => requestSearch(entry));
  expect(screen.getByRole('status')).toHaveTextContent(result);
  expect(screen.queryByRole('progressbar')).toBeNull();
});

it('continues to the other violations that the broken rule causes', async () => {
  const request = { aim: { kind: 'anyRule' }, breaking: 'voteTwice' } as const;
  await searchFor(request, en.findRun.titles.broken);
  await userEvent.click(await screen.findByRole('button', { name: en.invariants.electionSafety.title }));
  // The second search finds a run almost immediately, so only the violated invariant distinguishes the two results.
  const found = patternOf(en.findRun.script.found(2, en.invariants.electionSafety.title));
  expect(await screen.findByText(found, undefined)).toBeVisible();
});

it('opens a branch from the displayed moment, right before the event that breaks a property', async () => {
  const from = app().cursor.step;
  const source = 'always all(currentTerm < 3)';
  await searchFor({ aim: { kind: 'always', source } }, en.findRun.titles.always);
  await showFoundRun();
  expect(getCurrentBranch(app()).forkStep).toBe(from);
  const terms = () => [1, 2, 3, 4, 5].map((id) => getRaftState(id).currentTerm);
  expect(Math.max(...terms())).toBe(2);
  app().seekStep(app().cursor.step + 1);
  expect(Math.max(...terms())).toBe(3);
});

it('finds two leaders at the same time with one click', async () => {
  await renderRoute('experiment', 'search');
  await userEvent.click(screen.getByRole('button', { name: en.findRun.aims.twoLeaders }));
  await showFoundRun();
  app().seekStep(app().cursor.step + 1);
  expect([1, 2, 3, 4, 5].filter((id) => getRaftState(id).role === 'leader')).toHaveLength(2);
});

it('does not search for a condition that already holds', async () => {
  const aim = { kind: 'always', source: 'always all(currentTerm < 1)' } as const;
  const place = await searchFor({ aim }, en.findRun.titles.always);
  expect(place).toHaveTextContent(en.findRun.already.always);
  expect(screen.queryByRole('button', { name: en.findRun.stop })).toBeNull();
});

it('removes the events that the state does not depend on', async () => {
  const whole = app().cursor.step;
  await searchFor({ aim: { kind: 'state' } }, en.findRun.titles.state);
  await showFoundRun();
  expect(app().cursor.step).toBeLessThan(whole);
  expect([1, 2, 3, 4, 5].map((id) => getRaftState(id).role)).toContain('leader');
});

it.each([
  ['broken more than once', startingWith(en.brokenRules.voteTwice)],
  [en.findRun.buttonShort, startingWith(searchLabels.anyRule)],
])('is found by the words that people type: %s', async (words, found) => {
  expect(await getFirstPaletteResult(words)).toMatch(found);
});

it('shares the script that it has found, for as long as it is shown', async () => {
  await searchFor({ aim: { kind: 'rule', rule: 'electionSafety' }, breaking: 'voteTwice' }, en.findRun.titles.broken);
  const open = await screen.findByRole('button', { name: en.story.counterexample.openScript });
  await expect.poll(() => app().resultLinks).toEqual([expect.stringContaining('script=')]);
  const [link = ''] = app().resultLinks;
  await userEvent.click(open);
  const found = app().scriptDraft;
  expect(app().resultLinks).toEqual([]);

  openDefaultRun();
  await act(() => openUrlHash(link));
  expect(app().scriptDraft).toBe(found);
});

it('shares a found run that is no script', async () => {
  await searchFor({ aim: { kind: 'state' } }, en.findRun.titles.state);
  await screen.findByRole('button', { name: en.findRun.show });
  act(stopSearch);
  await expect.poll(() => app().resultLinks).toHaveLength(1);
  const [link = ''] = app().resultLinks;
  await showFoundRun();
  const found = stateHash(world());

  openDefaultRun();
  expect(await act(() => openUrlHash(link))).toEqual({ kind: 'fine' });
  expect(stateHash(world())).toBe(found);
});

it.each([
  ['at once', (): boolean => true],
  ['after its first report', (value: number): boolean => value > 0],
  ['after a second', (value: number): boolean => value > 1000],
])('says that it was stopped %s, and not that nothing was found', async (_, isDue) => {
  const place = await searchFor({ aim: { kind: 'anyRule' } }, en.findRun.titles.anyRule);
  await waitFor(() => expect(isDue(screen.getByRole<HTMLProgressElement>('progressbar').value)).toBe(true));
  act(stopSearch);

  expect(place).toHaveTextContent(new RegExp(en.findRun.stopped(7).replace('7', String.raw`\d+`)));
  expect(place).not.toHaveTextContent(en.findRun.none.anyRule);
});

it('names the run that it plays after a rule that this run violates', async () => {
  openDefaultRun({ broken: ['voteTwice'] }, 300);
  await searchFor({ aim: { kind: 'anyRule' } }, en.findRun.titles.anyRule);
  await screen.findByRole('button', { name: en.findRun.show });
  act(stopSearch);
  await userEvent.click(await screen.findByRole('button', { name: en.story.counterexample.play }));

  timeline().extendTo({ atUs: 5_000_000 });
  const titles = timeline().violations.map(({ invariant }) => en.findRun.branch(en.invariants[invariant].title));
  expect(titles).toContain(app().scenario.title);
});

it('says that a script found from the current moment starts with a new cluster', async () => {
  openDefaultRun({ broken: ['voteTwice'] }, 300);
  const place = await searchFor({ aim: { kind: 'rule', rule: 'electionSafety' } }, en.findRun.titles.rule);
  await screen.findByRole('button', { name: en.findRun.show });
  expect(place).toHaveTextContent(`after event ${app().cursor.step}`);

  act(stopSearch);
  await screen.findByRole('button', { name: en.story.counterexample.openScript });
  expect(place).toHaveTextContent(en.findRun.script.fromStart);
  expect(place).not.toHaveTextContent(en.branches.inherited('').slice(0, 20));
});
