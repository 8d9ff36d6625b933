import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { assert, beforeEach, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { addStopAtCursor } from '#features/lecture/editor/scene-edits.ts';
import { performActions } from '#page/commands/action-command.ts';
import ReaderWords from '#page/reader/reader-words.tsx';
import { exitPresentationMode } from '#page/scene/presentation-exit.ts';
import { startPresenting } from '#page/scene/presenting.ts';
import { toLinkDebug } from '#page/sharing/link-debug.ts';
import { buildScenarioFile } from '#page/sharing/save-file.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import ShareDialog from '#page/sharing/share-dialog.tsx';
import { AppShell } from '#page/shell/shell.tsx';
import { findReceivedOriginal } from '#page/store/current-run.ts';
import { resizeViewport } from '#page/store/view/page-actions.ts';
import { appendLinkDebug, appendLinkNotes, encodeRunLink, parseLink } from '#scenario/links/link.ts';
import { type LinkNote, MAX_NOTE_LENGTH, MAX_NOTES } from '#scenario/links/link-screen.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { getStops } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '#texts/en/index.ts';
import { app, seekToMs, timeline, world } from '../page.tsx';
import { Tab } from '../tab.ts';
import { withoutLinkPart } from './link-parts.ts';

const labels = en.dialogs.share.notes;
const RUN = '#/run?servers=3&do=set-k-7@400ms&at=410ms';
const QUESTION = 'Why <b>not</b> commit?\n为什么 😀 &show=x';

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
  return () => tab.close();
});

const settle = () => act(() => tab.settle());
const listTexts = () => app().notes.map(({ text }) => text);
const getMoment = () => ({ cursor: app().cursor, hash: stateHash(world()) });

async function share(view: LinkViewOptions = {}): Promise<string> {
  const [{ url }] = await Promise.all([buildShareUrl('', view), tab.settle()]);
  return url;
}

async function openShareDialog(): Promise<void> {
  render(<ShareDialog />);
  await settle();
}

/** Types a note into *Share*, and returns the hash of the link that the dialog shows. */
async function send(text: string): Promise<string> {
  await openShareDialog();
  const field = screen.getByPlaceholderText(labels.example);
  for (const value of [text.slice(0, 2), text]) fireEvent.change(field, { target: { value } });
  await settle();

  const link = screen.getByLabelText<HTMLInputElement>(en.dialogs.share.link);
  fireEvent.copy(link);
  cleanup();
  return new URL(link.value).hash;
}

async function receive(link: string): Promise<void> {
  await tab.load(link);
  expect(app().notice).toBeNull();
  await tab.reload();
}

async function showAllNotes(): Promise<HTMLElement[]> {
  resizeViewport({ ...app().viewport, screen: 'laptop' });
  render(<ReaderWords />);
  await settle();
  return screen.getAllByRole('listitem');
}

it('carries a question, a changed run with its answer, and a second question', async () => {
  await tab.load(RUN);
  const asked = getMoment();
  await receive(await send(QUESTION));
  expect(getMoment()).toEqual(asked);

  performActions({ do: 'crash', server: 3 });
  seekToMs(900);
  const answered = getMoment();
  await receive(await send('It does without S3.'));
  expect(findReceivedOriginal(app())?.timeline.spec.actions).toHaveLength(1);

  seekToMs(1000);
  await receive(await send('And without S2?'));
  expect(listTexts()).toEqual([QUESTION, 'It does without S3.', 'And without S2?']);
  expect(findReceivedOriginal(app())).not.toBeNull();

  const [question, answer, latest] = await showAllNotes();
  assert(question !== undefined && answer !== undefined);
  expect(latest).toHaveAttribute('aria-current', 'true');
  expect(question.querySelector('.note-text')?.textContent).toBe(QUESTION);

  fireEvent.click(within(answer).getByRole('button'));
  expect(getMoment()).toEqual(answered);
  fireEvent.click(within(question).getByRole('button'));
  expect(getMoment()).toEqual(asked);
});

it('leads to a moment that only the original has, and says so if no run has it', async () => {
  await tab.load(RUN);
  const asked = getMoment();
  await receive(await send('Look here'));
  seekToMs(300);
  performActions({ do: 'crash', server: 1 });
  const reply = await send('Not without S1');

  await receive(reply);
  await showAllNotes();
  fireEvent.click(screen.getByRole('button', { name: /^Look here/ }));
  expect(getMoment()).toEqual(asked);
  cleanup();

  await receive(withoutLinkPart(reply, 'original'));
  const [question] = await showAllNotes();
  expect(question).toHaveTextContent(labels.withoutMoment);
});

it.each([
  RUN,
  '#/',
  '#/scene/split-vote',
  '#/scene/split-vote?stop=1&list=course',
  '#/task/two-leaders',
  '#/build/2',
  `#/run?script=${encodeURIComponent('A wins\nA commits x=1')}`,
])('keeps a note on %s, also in the address', async (address) => {
  await tab.load(address);
  app().pause();
  const link = await send('Why?');
  await tab.settle();
  expect(location.hash).toContain('notes=');

  await receive(link);
  expect(listTexts()).toEqual(['Why?']);
});

it('keeps a reply whose link was not copied as a draft, which travels in no link', async () => {
  await tab.load(RUN);
  await receive(await send('Question'));
  await openShareDialog();
  fireEvent.change(screen.getByPlaceholderText(labels.example), { target: { value: 'Half a rep' } });
  await settle();
  const address = location.hash;
  await tab.reload();
  cleanup();
  expect([listTexts(), app().noteDrafts]).toMatchObject([['Question'], [{ text: 'Half a rep' }]]);
  expect(await parseLink(address, deflateCompression)).toMatchObject({ value: { notes: [{ text: 'Question' }] } });

  await openShareDialog();
  expect(screen.getByPlaceholderText(labels.example)).toHaveValue('Half a rep');
  cleanup();
  await receive(await send('The whole reply'));
  expect(listTexts()).toEqual(['Question', 'The whole reply']);
});

it('makes sending and removing one undo step each, and keeps the notes with their run', async () => {
  await tab.load(RUN);
  await receive(await send('First'));
  await send('Second');
  await send('Second, edited');
  expect(listTexts()).toEqual(['First', 'Second, edited']);

  await openShareDialog();
  expect(screen.getByText(labels.notInFile)).toBeInTheDocument();
  expect((await buildScenarioFile('speaker')).text).not.toContain('First');
  fireEvent.click(screen.getByRole('button', { name: labels.removeNote(1) }));
  cleanup();
  expect(listTexts()).toEqual(['Second, edited']);
  app().undo();
  app().undo();
  expect(listTexts()).toEqual(['First', 'Second']);

  await tab.settle();
  await tab.visit('#/scene/split-vote');
  expect(listTexts()).toEqual([]);
  await tab.go(-1);
  expect(listTexts()).toEqual(['First', 'Second']);
});

const createNote = (text: string): LinkNote => ({ text, cursor: { step: 0, atUs: 0 }, fingerprint: '' });
const withNotes = (notes: readonly LinkNote[]) => appendLinkNotes('#/scene/split-vote?s=5', notes, deflateCompression);

it('states its limits, and sends no control characters', async () => {
  await tab.load(RUN);
  await receive(await send(`a\u0007${'b'.repeat(MAX_NOTE_LENGTH)}`));
  expect(listTexts()).toEqual([`a ${'b'.repeat(MAX_NOTE_LENGTH - 2)}`]);

  await tab.load(await withNotes(Array.from({ length: MAX_NOTES }, () => createNote('x'))));
  await openShareDialog();
  expect(screen.getByText(labels.atCountLimit(MAX_NOTES))).toBeInTheDocument();
  fireEvent.click(screen.getByRole('button', { name: labels.removeNote(1) }));
  fireEvent.change(screen.getByLabelText(new RegExp(labels.addReply)), {
    target: { value: 'x'.repeat(MAX_NOTE_LENGTH) },
  });
  expect(screen.getByText(labels.atLengthLimit(MAX_NOTE_LENGTH))).toBeInTheDocument();
});

it('opens the run without notes that are damaged or beyond the limits', async () => {
  const links = [
    (await withNotes([createNote('Why?')])).slice(0, -12),
    await withNotes([createNote('x'.repeat(MAX_NOTE_LENGTH + 1))]),
    await withNotes(Array.from({ length: MAX_NOTES + 1 }, () => createNote('x'))),
  ];
  for (const link of links) {
    await tab.load(link);
    expect(app()).toMatchObject({ cursor: { step: 5 }, notes: [], notice: { text: en.links.badNotes } });
  }
});

it('keeps the parts after a damaged note, and repairs a link that mail has wrapped', async () => {
  await tab.load(RUN);
  await receive(await send('Why?'));
  performActions({ do: 'crash', server: 3 });
  const link = await send('Because');

  await receive(`${link.replace(/.{60}/g, '$&\r\n').replaceAll('&', '&amp;')}).`);
  expect(listTexts()).toEqual(['Why?', 'Because']);

  await tab.load(link.replace(/notes=.../, 'notes='));
  expect(app().notice?.text).toBe(en.links.badNotes);
  expect(findReceivedOriginal(app())).not.toBeNull();
});

it('keeps the notes from an audience', async () => {
  await tab.load('#/scene/split-vote?stop=1');
  await send('Private');
  expect(await share({ mode: 'embed' })).not.toContain('notes=');

  startPresenting('presentation');
  expect(await share()).not.toContain('notes=');
  expect(location.hash).not.toContain('notes=');
  exitPresentationMode();
  expect(await share()).toContain('notes=');

  for (const mode of ['embed', 'stage']) {
    await tab.load(
      await appendLinkNotes(`#/scene/split-vote?s=5&m=${mode}`, [createNote('Private')], deflateCompression),
    );
    render(<AppShell />);
    await settle();
    expect(document.body).not.toHaveTextContent('Private');
    expect(await share()).not.toContain('notes=');
    cleanup();
  }
});

it('keeps the sender’s stop, the change and the breakpoint in a reply that is written as a stop', async () => {
  const stop = { afterStep: 30, text: { en: 'Could S2 still save it?' } };
  const position = { step: 30, offsetUs: 0 };
  const breakpoints = [{ source: 'S2.commitIndex > 4', isOn: true, fromHit: 1 }];
  await tab.load('#/run?servers=3&event=30');
  const scenario = { ...app().scenario, beats: [stop] };
  const run = await encodeRunLink(
    { scenario, position, fingerprint: stateHash(world()), branch: null, view: {} },
    deflateCompression,
  );
  await tab.load(await appendLinkDebug(run, { follow: [], breakpoints, watches: [] }, deflateCompression));

  performActions({ do: 'crash', server: 3 });
  addStopAtCursor(false);
  const reply = await send('See my stop.');
  // Released versions skip what follows the run, but only before the parts that they know.
  expect(reply).toMatch(/^#\/run\/v7\.[\w.-]+\?(moment=[\w-]+&)?notes=[\w-]+&debug=[\w-]+&original=[\w-]+$/);
  await receive(reply);

  expect(getStops(app().scenario)).toMatchObject([stop, { afterStep: 31 }]);
  expect(timeline().spec.actions).toHaveLength(1);
  expect(findReceivedOriginal(app())?.timeline.spec.actions).toEqual([]);
  expect(toLinkDebug(app())).toMatchObject({ breakpoints });
});
