import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { applyEdit } from '#languages/script/page/editing.ts';
import { performActions } from '#page/commands/action-command.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { getStepAfterLine } from '#page/store/script/script.ts';
import { appStore } from '#page/store/store.ts';
import { getStops } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { app, timeline } from '../page.tsx';
import { Tab } from '../tab.ts';
import type { Input } from './inputs.ts';
import { playInput, pressKey } from './play-input.ts';
import { finishPresentation, observe } from './rules.tsx';

/** Short sequences in which two features meet, with what each must lead to. */

const WRITE = 'servers: 3\nS1 wins\nS1 commits k=1\nS1 crashes\nS2 wins';
const STALE_READ = 'servers: P Q R\nwith: reads=local\nP wins\nP is isolated\nQ wins\nQ commits k=2\nP reads k';

let tab: Tab;
const openScript = (text: string): Promise<void> => tab.load(`#/run?script=${encodeURIComponent(text)}`);
const listNoteKinds = (): string[] => observe().notes.map((note) => note.split(' ', 2).join(' '));

async function play(...inputs: readonly Input[]): Promise<void> {
  for (const input of inputs) await playInput(tab, input);
}

beforeEach(async () => {
  await Promise.all([scriptRuntimePort.load(), import('#features/practise/state/task-attempt.ts')]);
});
beforeEach(() => {
  tab = new Tab();
});
afterEach(() => tab.close());

it.each([
  [WRITE, 7, WRITE.replace('3', '7')],
  ['# Title\nS1 wins', 5, '# Title\nservers: 5\nS1 wins'],
  ['servers: P Q R # three\nP wins', 5, 'servers: P Q R S T # three\nP wins'],
  ['servers: n1 n2\nn1 wins', 3, 'servers: n1 n2 n3\nn1 wins'],
  ['servers: 1 2 3\n1 wins', 4, 'servers: 1 2 3 4\n1 wins'],
  ['servers: Ann Bob\nAnn wins', 3, 'servers: Ann Bob S3\nAnn wins'],
  ['A: 1 1\nB: 1\nC: 1\nA wins', 2, 'A: 1 1\nB: 1\nservers: A B\nA wins'],
])('writes the number of servers into %j', async (text, count, expected) => {
  await openScript(text);
  await play({ kind: 'setServers', count });

  expect([app().scriptDraft, getCurrentRun(app()).kind, app().notice]).toEqual([expected, 'script', null]);
  expect(timeline().spec.servers).toBe(count);
  expect(listNoteKinds().join()).not.toMatch(/mistake|refused|departed/);
});

it('takes every verdict away under a setting that no line can say, without a list of actions', async () => {
  await openScript(WRITE);
  await play({ kind: 'setSeed', seed: 9 });
  expect(listNoteKinds()).toEqual(['2 departed']);
  expect(app().notice?.text).toBe(en.branches.variant.opened(en.shell.mainBranch));
});

it('keeps the verdicts before an override, and the way back, across a reload', async () => {
  await openScript(WRITE);
  await play({ kind: 'override', pick: getStepAfterLine(app(), 4) }, { kind: 'reload' });
  expect(listNoteKinds()).toEqual(['2 done', '3 done', '4 done', '5 departed']);
  expect(observe().wayBack).toContain(en.scenePlayback.toScript);

  pressKey('R');
  expect(listNoteKinds()).toEqual(['2 done', '3 done', '4 done', '5 done']);
});

it("leads back to the script from a what-if's link, which does not have the original", async () => {
  await openScript(WRITE);
  await play({ kind: 'override', pick: getStepAfterLine(app(), 4) });
  await tab.load(location.hash);
  expect(listNoteKinds().at(-1)).toBe('5 departed');

  pressKey('R');
  expect([getCurrentRun(app()).kind, listNoteKinds().at(-1)]).toEqual(['script', '5 done']);
});

it("adds a question to the moment of a script's what-if, and undo returns to that what-if", async () => {
  await openScript(WRITE);
  await play({ kind: 'switch', to: 'watch' }, { kind: 'override', pick: 0 });
  const { moment, work } = observe();

  await play({ kind: 'addQuestion' });
  expect(observe().moment.stateHash).toBe(moment.stateHash);
  expect(getStops(app().scenario)).toMatchObject([{ question: { en: '' } }]);

  pressKey('Ctrl Z');
  expect(observe()).toMatchObject({ moment, work });
});

it('writes the clicks that came before the script chunk as lines, in order', async () => {
  await openScript('S1 wins');
  const peek = vi.spyOn(scriptRuntimePort, 'peek').mockReturnValue(null);
  performActions({ do: 'crash', server: 3 });
  performActions({ do: 'crash', server: 2 });
  expect(app().scriptDraft).toBe('S1 wins');

  peek.mockRestore();
  await tab.settle();
  expect([app().scriptDraft, app().branches.length]).toEqual(['S1 wins\nS3 crashes\nS2 crashes', 1]);
});

it("refuses a task's forbidden action from any control", async () => {
  await tab.load('#/task/two-leaders');
  performActions({ do: 'wipe', server: 1 });
  expect(timeline().spec.actions).toEqual([]);
  expect(app().notice?.text).toContain(en.menus.why.task);
});

it('keeps the warning about a later stale read after a reload in the middle of the script', async () => {
  await openScript(STALE_READ);
  await play({ kind: 'seek', pick: 5 }, { kind: 'reload' });
  expect(listNoteKinds()).toContain('7 violation');
  expect(timeline().appliedActions).toHaveLength(timeline().spec.actions.length);
});

it('makes one history entry of what is typed, so that Back skips the half-typed lines', async () => {
  await openScript('S1 wins\nS1 crashes');
  for (const typed of ['S1 cra', 'S1 c', 'S1 commits k', 'S1 commits k=', 'S1 commits k=1']) {
    applyEdit({ text: `S1 wins\n${typed}`, line: 2, isTyping: true });
    await tab.settle();
  }
  expect(tab.historyLength).toBe(2);

  await play({ kind: 'back' });
  expect(app().scriptDraft).toBe('S1 wins\nS1 crashes');
  await play({ kind: 'forward' });
  expect(app().scriptDraft).toBe('S1 wins\nS1 commits k=1');
});

it('keeps the form of a new question open across a reload', async () => {
  await tab.load('#/run?servers=3&at=300ms');
  await play({ kind: 'addQuestion' }, { kind: 'reload' });
  expect(app().sceneEditor).toMatchObject({ focusRequests: 1 });
});

it('undoes one added question at a time, also at stops that the scene already has', async () => {
  await tab.load('#/scene/first-election');
  const [first = 0, second = 0] = getStops(app().scenario).flatMap(({ question }, index) => (question ? [] : [index]));
  seekToStop(first);
  await play({ kind: 'addQuestion' });
  seekToStop(second);
  await tab.settle();
  const { work } = observe();

  await play({ kind: 'addQuestion' });
  expect(observe().work).not.toBe(work);
  pressKey('Ctrl Z');
  expect(observe().work).toBe(work);
});

it('writes the moment of a playing run when the address bar takes the focus', async () => {
  await tab.load('#/run?servers=3&at=300ms');
  app().play();
  for (let frame = 0; frame < 20; frame++) appStore.playhead.frame(100);
  const moment = appStore.playhead.position();
  await tab.settle();

  dispatchEvent(new Event('blur'));
  await tab.settle();
  await tab.load(location.hash);
  expect(app().cursor).toEqual(moment);
  expect(moment.atUs).toBeGreaterThan(300_000);
});

it.each([`#/run?script=${encodeURIComponent(WRITE)}`, '#/scene/first-election'])(
  'returns from a crash during the presentation of %s with → alone',
  async (address) => {
    await tab.load(address);
    await play({ kind: 'seek', pick: 0 }, { kind: 'present' }, { kind: 'press', key: '→' });
    const { work } = observe();

    performActions({ do: 'crash', server: 3 });
    expect(getCurrentRun(app()).kind).toBe('whatIf');
    expect(await finishPresentation(tab)).toBe(work);
  },
);

it('lets → pass a question whose answer never comes, because the author has changed the run', async () => {
  await tab.load('#/scene/first-election');
  await play({ kind: 'addQuestion' }, { kind: 'act', pick: 0 }, { kind: 'present' });
  expect(app().scenario.beats).toBeDefined();

  await finishPresentation(tab);
  expect(app().cursor.atUs).toBeGreaterThanOrEqual(400_000);
});

it('lets → pass a question whose answer comes before it, because the author has changed the run', async () => {
  await tab.load('#/scene/shared-voter');
  await play({ kind: 'addQuestion' }, { kind: 'act', pick: 170 }, { kind: 'override', pick: 0 });
  await play({ kind: 'drag', pick: 0 }, { kind: 'present' });

  await finishPresentation(tab);
  expect(app().cursor.atUs).toBeGreaterThanOrEqual((app().scenario.beats?.at(-1)?.at ?? Infinity) * 1000);
});

it('keeps the warning at a later line after a reload, in a scene that was made from a script', async () => {
  await openScript(STALE_READ);
  await play({ kind: 'addQuestion' }, { kind: 'press', key: 'J' }, { kind: 'seek', pick: 5 }, { kind: 'reload' });
  expect(listNoteKinds()).toContain('7 violation');
});
