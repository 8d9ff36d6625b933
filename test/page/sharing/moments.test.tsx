import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import * as fc from 'fast-check';
import { beforeEach, expect, it } from 'vitest';
import { isDeepEqual } from '#base/deep-equal.ts';
import { runToCompletion } from '#base/job.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { editScript } from '#languages/script/page/editing.ts';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import { switchWorkspace } from '#page/commands/workspace.ts';
import ReceivedChanges from '#page/headline/received-changes.tsx';
import { getPictureFocus } from '#page/scene/narration.ts';
import { locateNote } from '#page/scene/note-moments.ts';
import { findPointedStop } from '#page/scene/pointed-stop.ts';
import { toNoteMark } from '#page/sharing/note-marks.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import ShareDialog from '#page/sharing/share-dialog.tsx';
import { discardNote, pointNoteAt, withSentDraft, writeNote, writeTitle } from '#page/sharing/share-draft.ts';
import { AppShell } from '#page/shell/shell.tsx';
import { serializeActions } from '#page/store/branches/scenario-actions.ts';
import { findReceivedOriginal, hasStops } from '#page/store/current-run.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { savedNotes } from '#page/store/saved-work.ts';
import type { NoteMark } from '#scenario/links/link-screen.ts';
import { en } from '#texts/en/index.ts';
import { findActionChanges } from '#timeline/editing/action-changes.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { app, timeline, world } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';
import { Tab } from '../tab.ts';

stubElementSize(1280, 720);

const { share } = en.dialogs;
const { marks } = share.notes;
const RUN = '#/run?servers=3&do=set-k-7@400ms,crash-S3@450ms,set-k-8@500ms&at=505ms';
const SCRIPT = 'servers: 3\nS1 wins\nS1 commits x=1';

let tab: Tab;
beforeEach(async () => {
  await scriptRuntimePort.load();
  tab = new Tab();
  return () => tab.close();
});

const settle = () => act(() => tab.settle());
const type = (field: HTMLElement, value: string) => fireEvent.change(field, { target: { value } });

/** Returns the hash of the link that *Share* shows after `fill`, and copies it. */
async function copyLink(fill: () => void = () => undefined): Promise<string> {
  render(<ShareDialog />);
  await settle();
  fill();
  await settle();

  const link = screen.getByLabelText<HTMLInputElement>(share.link);
  fireEvent.copy(link);
  cleanup();
  return new URL(link.value).hash;
}

async function buildReply(text: string): Promise<string> {
  writeNote(text);
  const [{ url }] = await Promise.all([buildShareUrl('', {}, { sent: withSentDraft(app()) }), tab.settle()]);
  return url;
}

it('suggests a title from the story, which names the recipient’s tab', async () => {
  await tab.load('#/run?servers=3&at=300ms');
  let suggested = '';
  await tab.load(await copyLink(() => (suggested = screen.getByLabelText<HTMLInputElement>(share.momentTitle).value)));

  expect(suggested).toMatch(/S1/);
  render(<AppShell />);
  await settle();
  expect(document.title).toContain(suggested);
});

it('keeps a typed title as text in the tab and in embed code, and in no link of another moment', async () => {
  const title = '<img src=x> "Why?" & 为什么';
  await tab.load(RUN);
  let code = '';
  const link = await copyLink(() => type(screen.getByLabelText(share.momentTitle), title));
  await copyLink(() => (code = screen.getByLabelText<HTMLTextAreaElement>(en.embed.code).value));

  const { body } = new DOMParser().parseFromString(code, 'text/html');
  expect([body.children.length, body.querySelector('iframe')?.title]).toEqual([1, en.embed.iframeTitle(title)]);
  for (const hash of [new URL(body.querySelector('iframe')?.src ?? '').hash, link]) {
    await tab.load(hash);
    render(<AppShell />);
    await settle();
    expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent(title);
    cleanup();
  }

  app().stepForward();
  await tab.settle();
  await tab.load(location.hash);
  expect(app().sharedMoment).toBeNull();
});

function findRequestToS2(): NoteMark | undefined {
  const request = messagesInFlight(world()).find(({ from, to }) => from === 1 && to === 2);
  return request && { kind: 'message', ref: toMessageRef(request) };
}

it.each<[string, () => NoteMark | undefined, object]>([
  ['S2', () => ({ kind: 'server', id: 2 }), { servers: [2] }],
  [marks.message('AppendEntries', 'S1', 'S2'), findRequestToS2, { messages: [{ from: 1, to: 2 }] }],
  [marks.entry(1, 1, 'k=7'), () => ({ kind: 'entry', index: 1, term: 1 }), { entries: [{ index: 1, term: 1 }] }],
  [marks.values.commitIndex('S2'), () => ({ kind: 'value', server: 2, column: 'commitIndex' }), { servers: [2] }],
])('lets a note point at %s, for as long as the run is at its moment', async (name, findMark, focus) => {
  await tab.load(RUN.replace('505ms', '518ms'));
  const link = await copyLink(() => {
    type(screen.getByPlaceholderText(share.notes.example), 'Why?');
    act(() => pointNoteAt(findMark()));
  });

  await tab.load(link);
  render(<AppShell />);
  await settle();
  await settle();
  expect(screen.getByRole('region', { name: share.notes.region })).toHaveTextContent(marks.pointsAt(name));
  expect(getPictureFocus(app())).toMatchObject(focus);
  expect(document.querySelector('.pointed-value') !== null).toBe(name.includes('commitIndex'));

  expect(findPointedStop(app())?.focus?.ranges?.map(({ server }) => server)).toEqual(
    name.includes('k=7') ? ['S1', 'S2', 'S3'] : undefined,
  );

  act(() => app().stepBack());
  expect(getPictureFocus(app())).toMatchObject({ servers: [], messages: [], entries: [] });
});

it('lets a note point at the message that has just arrived, but not at an earlier one', async () => {
  await tab.load(RUN.replace('505ms', '518ms'));
  const request = findRequestToS2() as Extract<NoteMark, { kind: 'message' }>;
  while (isDeepEqual(findRequestToS2(), request)) app().stepForward();
  expect(toNoteMark(request, app())).toEqual(request);

  app().stepForward();
  expect(toNoteMark(request, app())).toBeUndefined();
});

it('keeps a title without a note in Your work, as one draft', async () => {
  await tab.load(RUN);
  writeTitle('A lost write');
  expect(savedNotes.get().map(({ draft }) => draft)).toEqual([{ notes: [], title: 'A lost write' }]);

  writeNote('Why?');
  expect(savedNotes.get().map(({ title }) => title)).toEqual(['A lost write Why?']);
});

it('offers a removed draft back', async () => {
  await tab.load(RUN);
  writeNote('First');
  app().stepForward();
  writeNote('Second');
  const drafts = app().noteDrafts;

  drafts.slice(0, 1).forEach(discardNote);
  expect(app().noteDrafts).toEqual([drafts[1]]);
  app().notice?.action?.run();
  expect(app().noteDrafts).toEqual(drafts);
});

it('gives the recipient the sender’s timeline', async () => {
  await tab.load('#/run?servers=3&event=253');
  app().seekStep(112);
  await tab.load(await copyLink());
  expect([app().cursor.step, timeline().steps]).toEqual([112, 253]);
});

it('shows a script event by event if its sender has seen it so', async () => {
  await tab.load('#/run?servers=3&at=400ms');
  switchWorkspace('script');
  await tab.settle();
  editScript({ text: SCRIPT, line: 3 });
  switchWorkspace('debug');
  await tab.settle();
  expect([hasStops(app()), app().scriptDraft]).toEqual([false, null]);

  await tab.load(await copyLink());
  expect([hasStops(app()), app().scenario.script?.text]).toEqual([false, SCRIPT]);
});

it('says which line a reply has added to a script, whose note still leads to its own line', async () => {
  await tab.load(`#/run?script=${encodeURIComponent(SCRIPT)}`);
  await tab.load(await buildReply('What if S1 fails?'));
  editScript({ text: `${SCRIPT}\nS1 crashes`, line: 4 });
  editScript({ text: `${SCRIPT}\nS1 crashes\nS2 wins`, line: 5 });

  await tab.load(await buildReply('S2 takes over.'));
  expect([app().notice, app().scriptDraft]).toEqual([null, `${SCRIPT}\nS1 crashes\nS2 wins`]);
  expect(app().notes.map((note) => runToCompletion(locateNote(app(), note))?.id)).toEqual([1, 2]);

  const original = findReceivedOriginal(app());
  render(original && <ReceivedChanges original={original} />);
  await settle();
  expect(document.body).toHaveTextContent(en.branches.received.addedAtLine('“S1 crashes”; “S2 wins”', 4));
});

const CHANGE = fc.record({ server: fc.integer({ min: 1, max: 5 }), forward: fc.nat(12), back: fc.nat(8) });
const EXCHANGE = fc.record({
  address: fc.constantFrom(
    '#/run?servers=5&do=set-k-7@400ms&at=450ms',
    '#/run?servers=5&seed=3&at=1s',
    '#/scene/first-election?stop=4',
    `#/run?script=${encodeURIComponent('servers: 5\nS1 wins\nS1 commits x=1')}`,
  ),
  replies: fc.array(fc.array(CHANGE, { minLength: 1, maxLength: 3 }), { minLength: 3, maxLength: 3 }),
});

const listFaults = (actions: readonly ClusterAction[]): string[] =>
  actions.filter((action) => ['crash', 'restart'].includes(action.do)).map((action) => JSON.stringify(action));

function readRun() {
  const { spec } = timeline();
  const faults = listFaults(spec.actions.map(({ action }) => action));
  return { actions: serializeActions(spec), faults, moment: stateHash(world()) };
}

it('compares each of three replies with the run that it answers, and leads back to that', { timeout: 0 }, async () => {
  const property = fc.property(EXCHANGE, async ({ address, replies }) => {
    await tab.load(address);
    await tab.load(await buildReply('Why?'));

    for (const changes of replies) {
      const received = readRun();
      for (const { server, forward, back } of changes) {
        app().seekStep(app().cursor.step + forward);
        app().seekStep(Math.max(1, app().cursor.step - back));
        app().applyActions({ do: world().hosts[server - 1]?.up ? 'crash' : 'restart', server });
      }
      const sent = readRun();

      await tab.load(await buildReply('Because.'));
      expect([app().notice, readRun()]).toEqual([null, sent]);
      const original = findReceivedOriginal(app());
      if (original === null) throw new Error('the reply has no original');
      expect(serializeActions(original.timeline.spec)).toEqual(received.actions);

      const { added, removed } = runToCompletion(findActionChanges(original.timeline, timeline()));
      const listed = (actions: typeof added) => listFaults(actions.map(({ action }) => action));
      expect([...received.faults, ...listed(added)].sort()).toEqual([...sent.faults, ...listed(removed)].sort());

      const { branchId } = app();
      returnToOriginal();
      expect(readRun().actions).toEqual(received.actions);
      app().switchBranch(branchId);
    }
  });
  await fc.assert(property, { seed: firstSeed(), numRuns: sampleSize(2, 200), plugins: [fc.unbiased()] });
});
