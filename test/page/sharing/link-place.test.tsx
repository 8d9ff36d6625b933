import { act, render, screen } from '@testing-library/react';
import { assert, beforeEach, describe, expect, expectTypeOf, it } from 'vitest';
import { runToCompletion, runToCompletionAsync } from '#base/job.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { tryOwnBug } from '#features/debugger/code/editing/edit-actions.ts';
import { findDraft } from '#features/debugger/code/editing/edit-store.ts';
import { editScript } from '#languages/script/page/editing.ts';
import { performActions } from '#page/commands/action-command.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import ReceivedChanges from '#page/headline/received-changes.tsx';
import { askWhyNot, openPane } from '#page/layout/panes.ts';
import { locateNote } from '#page/scene/note-moments.ts';
import { toggleScriptEditor } from '#page/script/open.ts';
import { disclose } from '#page/sharing/disclosure.ts';
import type { LINK_FIELDS, LinkFieldTable } from '#page/sharing/link-fields.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { readLink } from '#page/sharing/read-link.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import { compareWith } from '#page/store/branches/comparison.ts';
import { findReceivedOriginal } from '#page/store/current-run.ts';
import { type FieldName, listFields, type Scope } from '#page/store/fields.ts';
import type { Disclosed } from '#page/store/link-types.ts';
import { pickShareDrafts } from '#page/store/place.ts';
import { appStore, capturePlace } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { chooseColumns, editShareDraft, followServers } from '#page/store/view/view-actions.ts';
import { en } from '#texts/en/index.ts';
import { app, serverUpStates, world } from '../page.tsx';
import { readPlace } from '../random-use/read-place.ts';
import { Tab } from '../tab.ts';
import { startTestPage } from '../test-page.ts';

const RUN = '#/run?servers=3&do=set-k-7@400ms&at=500ms';

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
  return () => tab.close();
});

async function share(): Promise<string> {
  const [{ url }] = await Promise.all([buildShareUrl(''), tab.settle()]);
  return url;
}

async function perform(action: () => unknown): Promise<void> {
  await Promise.all([action(), tab.settle()]);
}

function addNote(text: string, title = 'A question'): void {
  const { notes, branchId, cursor, editRemarks } = app();
  const note = { text, cursor, fingerprint: stateHash(world()), isOwn: true } as const;
  editRemarks({ notes: [...notes, note], sharedMoment: { title, branchId, cursor } });
}

const crash = (server: number): void => performActions({ do: 'crash', server });

describe('the types', () => {
  type Rows = typeof LINK_FIELDS;
  type Visible = FieldName<Scope, 'projector' | 'recipient'>;
  type Covers<Table, Name extends string> = Table extends LinkFieldTable<Name> ? true : false;

  it('ask for a row for each field that a recipient may see', () => {
    expectTypeOf<Covers<Rows, Visible>>().toEqualTypeOf<true>();
    expectTypeOf<Covers<Rows, Visible | 'added'>>().toEqualTypeOf<false>();
    expectTypeOf<Covers<Omit<Rows, 'selection'>, Visible>>().toEqualTypeOf<false>();
    expectTypeOf<Covers<Omit<Rows, 'notes'> & { notes: { write: 'run' } }, Visible>>().toEqualTypeOf<false>();
  });

  it('keep private fields from the writers of links, and so does the value', async () => {
    type Private = FieldName<Scope, 'owner'> | 'scriptDraft' | 'wayBack' | 'guesses';
    expectTypeOf<Extract<keyof Disclosed['state'], Private>>().toBeNever();

    const { state } = await disclose(app(), 'speaker');
    const owned = listFields(['document', 'view', 'tab', 'address', 'browser', 'transient'], 'owner');
    expect([...owned, 'scriptDraft', 'wayBack', 'guesses'].filter((name) => name in state)).toEqual([]);
  });
});

describe('opening a link', () => {
  /** Returns each state that opening a link writes, in a page that has loaded what it needs. */
  async function listWrites(hash: string): Promise<AppState[]> {
    await tab.load(hash);
    await startTestPage();

    const writes: AppState[] = [];
    const unsubscribe = appStore.subscribe((state) => writes.push(state));
    await perform(() => openUrlHash(hash));
    unsubscribe();
    return writes;
  }

  async function createDebuggedReply(): Promise<string> {
    await tab.load(RUN);
    addNote('Is k=7 safe?');
    await tab.load(await share());
    crash(1);
    addNote('Yes.');
    openPane('code');
    followServers([2]);
    chooseColumns({ votedFor: true });
    app().select({ kind: 'server', id: 2 });
    askWhyNot({ kind: 'anyLeader' });
    return share();
  }

  async function createComparison(): Promise<string> {
    await tab.load(RUN);
    applySettings((scenario) => ({ ...scenario, seed: 2 }), 'seed 2');
    compareWith(1);
    return share();
  }

  it.each<[string, () => Promise<string> | string]>([
    ['a reply from the debugger', createDebuggedReply],
    ['a comparison', createComparison],
    ['a stop of a scene, in a language', () => '#/scene/split-vote?stop=3&language=en'],
    ['a run that plays', () => '#/run?servers=3'],
    ['a script', () => '#/run?script=S1+wins%0AS1+crashes&event=4'],
    ['a task with a move', () => '#/task/two-leaders?do=freeze-S1@20ms&at=50ms'],
  ])('is one write to the store, and one undo step: %s', async (_, createLink) => {
    expect(await listWrites(await createLink())).toHaveLength(1);
    expect(app().undoStack).toHaveLength(1);
  });

  it('shows the run before it seeks to a distant moment, and the notes there', async () => {
    await tab.load('#/run?servers=3&event=5000');
    addNote('Still S1?');
    const [first] = await listWrites(await share());

    expect(first).toMatchObject({ scenario: { servers: 3 }, cursor: { step: 0 } });
    expect(app()).toMatchObject({ cursor: { step: 5000 }, notes: [{ text: 'Still S1?' }] });
    expect(app().undoStack).toHaveLength(1);
  });

  it('leaves the store alone while it reads', async () => {
    const hash = await createDebuggedReply();
    const before = app();
    const [read] = await Promise.all([runToCompletionAsync(readLink(hash, before)), tab.settle()]);

    expect(read).toMatchObject({ value: { flaws: [], place: { followedServers: [2] } } });
    expect(app()).toBe(before);
  });

  it('closes the code editor of the place before, to which Back returns', async () => {
    await tab.load(RUN);
    await perform(tryOwnBug);
    expect(findDraft()?.isOpen).toBe(true);

    await tab.visit('#/run?seed=2&at=1s');
    expect(findDraft()?.isOpen).toBe(false);
    await tab.go(-1);
    expect(findDraft()?.isOpen).toBe(true);
  });
});

it('reloads into the latest state after the back/forward cache and a crash of the tab', async () => {
  await tab.load(RUN);
  for (const type of ['pagehide', 'pageshow']) dispatchEvent(new PageTransitionEvent(type, { persisted: true }));
  await perform(() => crash(1));

  await tab.reloadAfterCrash();
  expect(serverUpStates()).toEqual([false, true, true]);
});

it('returns to the first visit when a changed setting is undone', async () => {
  await tab.load('#/');
  const before = readPlace();
  await perform(() => applySettings((scenario) => ({ ...scenario, servers: 3 }), 'three'));
  expect(app().firstVisit).toBe(false);

  app().undo();
  expect(readPlace()).toEqual({ ...before, firstVisit: true });
});

describe('a conversation', () => {
  async function receiveQuestion(address = RUN): Promise<void> {
    await tab.load(address);
    addNote('Is k=7 safe?');
    await tab.load(await share());
    editShareDraft({ titleDraft: 'Half a reply' });
  }

  async function addLine(line: string): Promise<void> {
    const text = `${app().scriptDraft?.trimEnd()}\n${line}`;
    await perform(() => editScript({ text, line: text.split('\n').length }));
  }

  const locateAllNotes = () => app().notes.map((note) => runToCompletion(locateNote(app(), note)));

  it.each<[string, string, () => Promise<void>]>([
    ['a line in Script', RUN, () => perform(toggleScriptEditor).then(() => addLine('S1 crashes'))],
    [
      'a line in a scene',
      '#/scene/first-election?stop=3',
      () => perform(toggleScriptEditor).then(() => addLine('S2 crashes')),
    ],
    ['an action, and Start again', RUN, () => perform(() => crash(1)).then(app().restartRun)],
    [
      'a setting, and Start again',
      RUN,
      () => perform(() => applySettings((scenario) => ({ ...scenario, seed: 2 }), 'seed 2')).then(app().restartRun),
    ],
  ])('goes on after %s', async (_, address, change) => {
    await receiveQuestion(address);
    const drafts = pickShareDrafts(app());
    await change();
    await tab.reload();

    expect(app().sharedMoment?.title).toBe('A question');
    expect(pickShareDrafts(app())).toEqual(drafts);

    addNote('Yes.');
    await tab.load(await share());
    expect(app().notice).toBeNull();
    expect(app().notes.map(({ text }) => text)).toEqual(['Is k=7 safe?', 'Yes.']);
    expect(locateAllNotes()).not.toContain(null);
  });

  it('says which line a reply has added to the script of the run', async () => {
    await receiveQuestion();
    await perform(toggleScriptEditor);
    await addLine('S1 crashes');
    const lineCount = app().scriptDraft?.split('\n').length ?? 0;
    await tab.load(await share());

    const original = findReceivedOriginal(app());
    assert(original !== null);
    render(<ReceivedChanges original={original} />);
    await act(() => tab.settle());
    const { scriptTag, rewritten, addedAtLine } = en.branches.received;
    expect(screen.getByText(scriptTag).parentElement).toHaveTextContent(
      `${rewritten} ${addedAtLine('“S1 crashes”', lineCount)}`,
    );
  });

  it('returns from an untouched script to the run, unless a reply has been typed there', async () => {
    await receiveQuestion();
    const { runId } = capturePlace();
    await perform(toggleScriptEditor);
    await perform(toggleScriptEditor);
    expect(app().runId).toBe(runId);

    await perform(toggleScriptEditor);
    editShareDraft({ titleDraft: 'A whole reply' });
    await perform(toggleScriptEditor);
    expect(app()).toMatchObject({ scriptDraft: null, titleDraft: 'A whole reply' });
  });
});
