import { act, fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { openOwnWork } from '#features/build-raft/state/session.ts';
import BranchesDialog from '#features/debugger/what-ifs/branches-dialog.tsx';
import { changeRule, closeEditor, setSource } from '#features/rules/state/editor.ts';
import { listPageCommands } from '#page/commands/page-commands.ts';
import WorkDialog from '#page/dialogs/work-dialog.tsx';
import { getLayout } from '#page/layout/use-layout.ts';
import { openSceneAside } from '#page/scene/interrupt-lecture.ts';
import { openSceneByRef } from '#page/scene/playlist.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import { markDraftAsSent, pointNoteAt, writeNote, writeTitle } from '#page/sharing/share-draft.ts';
import { MAX_UNDO_DEPTH } from '#page/store/change-place.ts';
import { createCommandContext } from '#page/store/command.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { savedNotes } from '#page/store/saved-work.ts';
import { takeWayBack } from '#page/store/ways-back.ts';
import { en } from '#texts/en/index.ts';
import { app, applyActions, openDefaultRun, seekStep, world } from '../page.tsx';
import type { Input } from '../random-use/inputs.ts';
import { playInput } from '../random-use/play-input.ts';
import { readPlace } from '../random-use/read-place.ts';
import { TOOLS } from '../random-use/tools.ts';
import { Tab } from '../tab.ts';

const listDrafts = () => app().noteDrafts.map(({ text }) => text);

vi.mock('#features/find-run/state/code-verdict-store.ts', async (load) => ({
  ...(await load<object>()),
  requestCodeVerdict: () => undefined,
}));

const RUN = '#/run?servers=3&at=400ms';
const UNDO = { kind: 'press', key: 'Ctrl Z' } as const;

describe('in a tab', () => {
  let tab: Tab;
  beforeEach(async () => {
    await scriptRuntimePort.load();
    tab = new Tab();
  });
  afterEach(() => tab.close());

  async function play(...inputs: readonly (Input | (() => unknown))[]): Promise<void> {
    for (const input of inputs) {
      if (typeof input === 'function') await Promise.all([input(), tab.settle()]);
      await playInput(tab, typeof input === 'function' ? { kind: 'wait' } : input);
    }
  }

  async function openDebuggingLink(): Promise<void> {
    await tab.load(RUN);
    await play({ kind: 'follow', pick: 0 }, { kind: 'breakpoint', pick: 0 });
    await tab.load(location.hash);
    expect([app().followedServers, app().linkedQueries.breakpoints.length]).toEqual([[1], 1]);
  }

  it('keeps a reply as a draft through a reload, and behind another link', async () => {
    await tab.load(RUN);
    await play(() => writeNote('Why S2?'), { kind: 'reload' });
    expect([listDrafts(), app().notes]).toEqual([['Why S2?'], []]);

    await play({ kind: 'open', address: '#/scene/split-vote' });
    expect(listDrafts()).toEqual([]);
    await play({ kind: 'back' });
    expect(listDrafts()).toEqual(['Why S2?']);
  });

  it('stores what was changed just before another run opened', async () => {
    await tab.load(RUN);
    await play(() => {
      writeNote('Why S2?');
      TOOLS.task();
    });
    await play({ kind: 'reload' }, { kind: 'back' });
    expect(listDrafts()).toEqual(['Why S2?']);
  });

  it('keeps what was typed just before Back, for Forward', async () => {
    await tab.load(RUN);
    await play(TOOLS.scene, () => writeNote('Why S'));
    writeNote('Why S2?');
    await play({ kind: 'back' }, { kind: 'forward' });
    expect(listDrafts()).toEqual(['Why S2?']);
  });

  it('keeps what was typed just before a reload, for Back', async () => {
    await tab.load(RUN);
    await play(() => writeNote('Why S'));
    writeNote('Why S2?');
    await play({ kind: 'reload' }, TOOLS.scene, { kind: 'back' });
    expect(listDrafts()).toEqual(['Why S2?']);
  });

  it('keeps a name that was typed in a task’s rule editor, for Back', async () => {
    await tab.load('#/task/two-leaders');
    const rename = () => app().renameBranch(app().branchId, 'Mine', 'push');
    await play(TOOLS.ruleEditor, rename, TOOLS.closeRuleEditor, { kind: 'reload' }, { kind: 'back' });
    expect(app().branches.map(({ name }) => name)).toEqual(['Mine']);
  });

  it('keeps an unsent note in "Your work", also once its history entry is gone, until it is sent', async () => {
    await tab.load(RUN);
    await play(
      TOOLS.scene,
      () => writeNote('Why'),
      () => writeNote('Why S2?'),
    );
    await play({ kind: 'back' }, { kind: 'reload' }, TOOLS.scene);
    expect(savedNotes.get().map(({ text }) => text)).toEqual(['Why S2?']);

    render(<WorkDialog />);
    await play(() => fireEvent.click(screen.getByRole('button', { name: /^Why S2/ })), markDraftAsSent);
    expect([savedNotes.get(), app().notes.length]).toEqual([[], 1]);
  });

  it('reopens a whole draft from "Your work": its title, and each note with its moment and its mark', async () => {
    await tab.load(RUN);
    await play(
      () => writeTitle('Two questions'),
      () => writeNote('Why S2?'),
      () => pointNoteAt({ kind: 'server', id: 3 }),
      () => app().stepBack(),
      () => writeNote('And before?'),
    );
    const { noteDrafts } = app();
    const moment = stateHash(world());
    expect(noteDrafts).toMatchObject([{ mark: { id: 3 } }, { text: 'And before?' }]);

    await play(TOOLS.scene);
    render(<WorkDialog />);
    await play(() => fireEvent.click(screen.getByRole('button', { name: /^Two questions Why S2/ })));
    expect(app()).toMatchObject({ noteDrafts, titleDraft: 'Two questions' });
    expect(stateHash(world())).toBe(moment);
    expect(app().isShareDocked || app().dialog?.kind === 'share').toBe(true);
  });

  it('reopens a note that an older release has saved, at the moment of its link', async () => {
    await tab.load(RUN);
    const { cursor } = app();
    savedNotes.update(() => [{ id: 'old', text: 'Why S2?', title: 'Why S2?', link: location.hash, savedAtMs: 1 }]);
    await play(TOOLS.scene);
    render(<WorkDialog />);
    await play(() => fireEvent.click(screen.getByRole('button', { name: /^Why S2/ })));
    expect(app().noteDrafts).toMatchObject([{ text: 'Why S2?', cursor }]);
  });

  it('undoes Back, so that a new action does not take the later work with it', async () => {
    await tab.load(RUN);
    await play(TOOLS.scene, () => writeNote('Why S2?'), { kind: 'back' }, TOOLS.task, UNDO, UNDO);
    expect([app().source, listDrafts()[0]]).toEqual([{ kind: 'scene', id: 'split-vote', variant: null }, 'Why S2?']);
  });

  it('returns from the lab to the course by undo, without the lab’s debugger', async () => {
    await tab.load('#/scene/up-to-date-log?list=course');
    const course = readPlace();
    await play(() => openOwnWork(1));
    expect([app().linkOptions.list, getLayout(app()).isDebugging]).toEqual([undefined, true]);

    await play(UNDO);
    expect(readPlace()).toEqual(course);
  });

  it.each<[string, Input | (() => unknown)]>([
    ['from the page', TOOLS.task],
    ['by its link', { kind: 'open', address: '#/task/two-leaders' }],
  ])('restores a link’s breakpoint and Follow when a task that was opened %s is undone', async (_, open) => {
    await openDebuggingLink();
    const linked = readPlace();
    await play(open);
    expect([app().source.kind, app().followedServers, app().breakpoints]).toEqual(['task', [], []]);

    await play(UNDO);
    expect(readPlace()).toEqual(linked);
  });

  it('restores them on the way back from a test of edited code, also after a reload', async () => {
    await openDebuggingLink();
    await play({ kind: 'removeLine', pick: 0 });
    const own = readPlace();

    await play({ kind: 'showTest' }, { kind: 'showTest' }, { kind: 'reload' }, { kind: 'press', key: 'R' });
    expect(readPlace()).toEqual(own);
  });

  it('returns to a test with one undo, although its edited code has come along', async () => {
    await tab.load(RUN);
    await play({ kind: 'removeLine', pick: 0 }, { kind: 'showTest' }, { kind: 'removeLine', pick: 5 });
    const example = readPlace();
    const { code } = app().scenario;

    await play({ kind: 'press', key: 'R' });
    expect([app().wayBack, app().scenario.code]).toEqual([null, code]);

    await play(UNDO);
    expect(readPlace()).toEqual(example);
  });

  it('leaves the panes alone when an edit is undone', async () => {
    await tab.load('#/scene/split-vote?stop=2');
    await play({ kind: 'setServers', count: 3 }, { kind: 'showCode' }, TOOLS.showTimestamps, UNDO);
    expect(app()).toMatchObject({ source: { kind: 'scene' }, tabs: ['code'], timestamps: 'lamport' });
  });

  it('leaves a question behind when another scene opens', async () => {
    await tab.load(RUN);
    await play(TOOLS.askWhyNot, () => openSceneByRef({ id: 'split-vote', variant: null }));

    const [{ url }] = await Promise.all([buildShareUrl(''), tab.settle()]);
    await tab.load(url);
    expect([app().source.kind, app().whyNot]).toEqual(['scene', null]);
  });

  it('keeps the chosen columns for the next scene, but shows a link as its sender saw it', async () => {
    await tab.load(RUN);
    await play(TOOLS.chooseColumns, TOOLS.scene);
    expect(app().columns).toEqual({ votedFor: true });

    await play({ kind: 'open', address: '#/scene/first-election' });
    expect(app().columns).toEqual({});
  });

  it('keeps every event and the timestamps through a reload', async () => {
    await tab.load(RUN);
    await play(TOOLS.showEveryEvent, TOOLS.showTimestamps, { kind: 'reload' });
    expect(app()).toMatchObject({ everyEvent: true, timestamps: 'lamport' });
  });

  it('leaves a run’s notes behind when a task opens by its link', async () => {
    await tab.load(RUN);
    await play({ kind: 'note', pick: 0 }, { kind: 'open', address: '#/task/two-leaders' });
    expect(app().notes).toEqual([]);
  });

  it('runs an example script under Raft’s code', async () => {
    await tab.load(RUN);
    await play({ kind: 'switch', to: 'script' }, { kind: 'removeLine', pick: 0 });
    expect(app().scenario.code).toBeDefined();

    await play(TOOLS.exampleScript);
    expect([app().scenario.script === undefined, app().scenario.code]).toEqual([false, undefined]);
  });

  it('returns through a rule and a scene to the lecture that they have interrupted, after a reload', async () => {
    await tab.load('#/scene/up-to-date-log?list=course&stop=2');
    await play({ kind: 'present' });
    const lecture = readPlace();

    await play(() => openSceneAside({ id: 'lease', variant: null }));
    const aside = readPlace();
    await play(
      () => changeRule('win'),
      () => setSource('votes > 1'),
      { kind: 'reload' },
    );
    expect(app().ruleEditor?.source).toBe('votes > 1');

    await play(closeEditor);
    expect(readPlace()).toEqual(aside);
    await play(() => takeWayBack('lecture'));
    expect(readPlace()).toEqual(lecture);
  });

  it('does not end a presentation by undo', async () => {
    await tab.load(RUN);
    await play(TOOLS.scene, { kind: 'present' }, UNDO);
    expect([app().source.kind, app().linkOptions.mode]).toEqual(['link', 'presentation']);
  });
});

it('says that the limit is reached when undo cannot go further back', () => {
  const findReason = () =>
    listPageCommands(createCommandContext(world(), app())).find(({ id }) => id === 'undo')?.reasonIfNot;
  openDefaultRun();
  expect(findReason()).toBe(en.menus.why.nothingToUndo);

  for (let count = 0; count <= MAX_UNDO_DEPTH; count++) applyActions({ do: 'crash', server: 1 });
  while (app().undoStack.length > 0) app().undo();
  expect(findReason()).toBe(en.menus.why.undoLimit(MAX_UNDO_DEPTH));
});

describe('the names of what-ifs', () => {
  const listNames = () => app().branches.map(({ name }) => name);

  function addWhatIf(): void {
    app().switchBranch(1);
    seekStep(10);
    applyActions({ do: 'crash', server: 1 });
  }

  beforeEach(() => {
    openDefaultRun({}, 300);
    addWhatIf();
    addWhatIf();
  });

  it('stay distinct after one has been deleted', () => {
    app().removeBranch(2);
    addWhatIf();
    expect(listNames()).toEqual(['original', 'if S1 crashes (2)', 'if S1 crashes']);
  });

  it('are never empty or taken, whatever the user types', async () => {
    render(<BranchesDialog />);
    const rename = () =>
      userEvent.click(screen.getByRole('button', { name: en.branches.renameName('if S1 crashes (2)') }));
    await rename();
    await userEvent.keyboard('{Backspace}{Enter}');
    expect(listNames()).toEqual(['original', 'if S1 crashes', 'if S1 crashes (2)']);
    expect(screen.queryByRole('textbox')).toBeNull();

    await rename();
    await userEvent.keyboard('original{Enter}');
    expect(listNames()).toEqual(['original', 'if S1 crashes', 'original (2)']);

    act(() => app().undo());
    expect(listNames()).toEqual(['original', 'if S1 crashes', 'if S1 crashes (2)']);
  });

  it.each([
    [[{ do: 'partition', groups: [[2], [1, 3, 4, 5]] }], 'if S2 is cut off'],
    [
      [
        {
          do: 'partition',
          groups: [
            [1, 3, 4],
            [2, 5],
          ],
        },
      ],
      'if S2 and S5 are cut off',
    ],
    [[{ do: 'partition', groups: [[1], [2], [3, 4, 5]] }], 'if the network splits'],
    [
      [
        { do: 'crash', server: 2 },
        { do: 'crash', server: 3 },
      ],
      'if S2 and S3 crash',
    ],
  ] as const)('say what %j does', (actions, name) => {
    seekStep(5);
    applyActions(...actions);
    expect(listNames().at(-1)).toBe(name);
  });
});
