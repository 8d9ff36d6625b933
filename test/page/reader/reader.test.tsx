import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { performActions } from '#page/commands/action-command.ts';
import { openPane } from '#page/layout/panes.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { openShare } from '#page/sharing/open-share.ts';
import { buildScenarioFile } from '#page/sharing/save-file.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import { markDraftAsSent, withSentDraft, writeNote, writeTitle } from '#page/sharing/share-draft.ts';
import { AppShell } from '#page/shell/shell.tsx';
import { hasStops } from '#page/store/current-run.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { resizeViewport } from '#page/store/view/page-actions.ts';
import type { ScreenSize } from '#page/store/view/view-types.ts';
import { en } from '#texts/en/index.ts';
import { app, getFirstPaletteResult, openDefaultRun, seekToMs, world } from '../page.tsx';
import { withoutLinkPart } from '../sharing/link-parts.ts';
import { stubElementSize } from '../stub-element-size.ts';
import { Tab } from '../tab.ts';

stubElementSize(1280, 720);

const { reader, topbar } = en;
const { share } = en.dialogs;
const LOST_WRITE =
  '#/run?do=set-x-7@400ms,partition-S1-S2/S3-S4-S5@670ms,set-x-8@680ms,set-x-9@1000ms,heal-all@1250ms&at=1400ms';
const NOTES = [
  { atMs: 720, text: 'Only S2 has x=8.' },
  { atMs: 1100, text: 'The other side goes on.' },
  { atMs: 1300, text: 'Where is x=8?' },
];

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
  return () => tab.close();
});

/** Lazy components load in rounds. */
async function settle(): Promise<void> {
  for (let round = 0; round < 3; round++) await act(() => tab.settle());
}

async function press(name: string | RegExp): Promise<void> {
  fireEvent.click(screen.getByRole('button', { name }));
  await settle();
}

async function copyLink(): Promise<string> {
  const [{ url }] = await Promise.all([buildShareUrl('', {}, { sent: withSentDraft(app()) }), tab.settle()]);
  markDraftAsSent();
  return url;
}

/** Writes the notes, and returns their link with the state at each. */
async function explain(notes = NOTES, address = LOST_WRITE): Promise<{ link: string; moments: string[] }> {
  await tab.load(address);
  const moments = notes.map(({ atMs, text }) => {
    seekToMs(atMs);
    writeNote(text);
    return stateHash(world());
  });
  return { link: await copyLink(), moments };
}

async function receive(link: string, size: ScreenSize): Promise<void> {
  cleanup();
  await tab.load('#/run?servers=3');
  resizeViewport({ ...app().viewport, screen: size });
  await Promise.all([openUrlHash(link), tab.settle()]);
  render(<AppShell />);
  await settle();
}

const readNote = () => document.querySelector('.note-card:not([aria-hidden]) .note-text')?.textContent;
const readHeadline = () => document.querySelector('.headline-main')?.textContent ?? '';
const readLine = () => document.querySelector('.lead-up')?.textContent.trim();

it('opens at the first note, leads to each at its moment, and ends in a reply', async () => {
  const { link, moments } = await explain();
  await receive(link, 'phone');
  expect(screen.queryByRole('tab')).toBeNull();

  for (const [index, { text }] of NOTES.entries()) {
    if (index > 0) await press(reader.next);
    expect([readNote(), stateHash(world())]).toEqual([text, moments[index]]);
  }
  await press(reader.back);
  expect([readNote(), stateHash(world())]).toEqual([NOTES[1]?.text, moments[1]]);

  await press(reader.next);
  await press(reader.reply);
  expect(screen.getByPlaceholderText(share.notes.example)).toHaveFocus();
});

it('opens a link that names no note at its moment, and shows that earlier notes exist', async () => {
  const { link, moments } = await explain();
  await receive(withoutLinkPart(link, 'moment'), 'phone');
  expect(stateHash(world())).toBe(moments[2]);
  expect(screen.getByRole('region', { name: share.notes.region })).toHaveTextContent(reader.position(3, 3));
});

it('tells what has led to each note, and prefers what the note names', async () => {
  await receive((await explain()).link, 'phone');
  const lines = [readLine()];
  for (const _ of NOTES.slice(1)) {
    await press(reader.next);
    lines.push(readLine());
  }
  expect(lines.map((line) => line?.includes('x=8'))).toEqual([true, false, true]);
  expect(lines).toMatchSnapshot();
});

it('names a preset instead of its switches', async () => {
  await receive((await explain([{ atMs: 300, text: 'One' }], '#/run?preset=dissertation&at=500ms')).link, 'phone');
  expect(readLine()).toContain(en.branches.received.settings('dissertation, everything on'));
});

it('names an unusual setting once, and a violation at every note after it', async () => {
  const notes = [
    { atMs: 300, text: 'One' },
    { atMs: 400, text: 'Two' },
  ];
  await receive((await explain(notes, '#/run?preVote=on&at=500ms')).link, 'phone');
  expect(readLine()).toMatch(/PreVote/);
  await press(reader.next);
  expect(readLine()).not.toMatch(/runs with/i);

  cleanup();
  await tab.load('#/run?at=500ms');
  openDefaultRun({ actions: [{ at: 400, do: 'edit', server: 'S2', role: 'leader' }] }, 500);
  writeNote('Two leaders');
  await receive(await copyLink(), 'phone');
  expect(readLine()).toContain(en.narration.brokenNow(en.invariants.electionSafety.title));
  expect(screen.getByText(topbar.notRaft)).toBeInTheDocument();
});

it('says what a reply has changed, and names the original on the way back to it', async () => {
  const { link, moments } = await explain();
  await tab.load(link);
  performActions({ do: 'crash', server: 3 });
  seekToMs(1000);
  writeNote('Not without S3.');
  await receive(await copyLink(), 'phone');
  expect(readNote()).toBe('Not without S3.');
  expect(readLine()).toMatch(new RegExp(`^${reader.changed('')}.*crash S3`));

  await press(reader.back);
  expect([readNote(), stateHash(world())]).toEqual([NOTES[2]?.text, moments[2]]);
});

it('shows Raftlight’s own sentence away from the notes, and leads back to them', async () => {
  const { link, moments } = await explain();
  await receive(link, 'phone');
  await press(en.actionBar.unfold);
  await press(en.actionBar.crash('S1'));
  expect(readNote()).toBeUndefined();
  expect(readHeadline()).toContain('S1');

  const { step } = app().cursor;
  await press(reader.next);
  expect([app().branchId, app().cursor.step > step]).toEqual([2, true]);
  await press(reader.toNote(1));
  expect([app().branchId, stateHash(world())]).toEqual([1, moments[0]]);
});

it.each(['phone', 'laptop'] as const)(
  'has the sender’s debugger one tap away, and the notes one more: %s',
  async (size) => {
    await tab.load(LOST_WRITE);
    openPane('code');
    writeNote('Why?');
    await receive(await copyLink(), size);
    expect(getLayout(app())).toMatchObject({ column: 'notes', isDebugging: false });

    await press(topbar.debug);
    const { tabs, main } = getLayout(app());
    expect((tabs ?? main).active).toBe('code');
    await press(topbar.watch);
    expect(getLayout(app()).column).toBe('notes');
  },
);

it('covers the panes of a link without notes only on a phone, where Next walks the story', async () => {
  await tab.load(LOST_WRITE);
  seekToMs(700);
  openPane('story');
  const link = await copyLink();
  await receive(link, 'laptop');
  expect(getLayout(app())).toMatchObject({ isReader: false, isDebugging: true });

  await receive(link, 'sideways');
  expect(getLayout(app())).toMatchObject({ isReader: true, isDebugging: false });
  const sentence = readHeadline();
  expect(screen.getByRole('heading', { level: 1 })).not.toHaveTextContent(sentence.slice(0, -1));
  await press(reader.next);
  expect(readHeadline()).not.toBe(sentence);
});

it('opens the debugger from the top bar of a phone, and from the search', async () => {
  await receive('#/scene/split-vote', 'phone');
  await press(topbar.debug);
  expect(getLayout(app()).isDebugging).toBe(true);
  await press(topbar.watch);
  expect(getLayout(app()).isDebugging).toBe(false);

  cleanup();
  tab.close();
  expect(await getFirstPaletteResult('debug')).toContain(en.menus.debugger);
});

it('shows a note in a scene at its moment, and leaves the scene’s stops as they are', async () => {
  await tab.load('#/scene/first-election?stop=1');
  const stops = getRunStops(app());
  writeNote('Look here');
  await receive(await copyLink(), 'laptop');
  expect([readNote(), hasStops(app()), getRunStops(app())]).toEqual(['Look here', true, stops]);

  await press(en.transport.nextStop);
  expect(readNote()).toBeUndefined();
});

it('offers a reply in a what-if of a scene that came with a note', async () => {
  await tab.load('#/scene/first-election?stop=1');
  writeNote('Look here');
  await receive(await copyLink(), 'phone');
  act(() => performActions({ do: 'crash', server: 1 }));
  await settle();
  expect(readNote()).toBeUndefined();

  await press(reader.reply);
  expect(app().dialog).toMatchObject({ kind: 'share' });
});

it('keeps Share open on a laptop while the user moves in time, and copies all its notes', async () => {
  await receive(LOST_WRITE, 'laptop');
  act(openShare);
  for (const { atMs, text } of NOTES) {
    act(() => seekToMs(atMs));
    await settle();
    fireEvent.change(screen.getByPlaceholderText(share.notes.example), { target: { value: text } });
  }
  await settle();
  expect(screen.getByRole('button', { name: share.notes.copy(3) })).toBeEnabled();
  expect(app().notes).toEqual([]);

  await receive(new URL(screen.getByLabelText<HTMLInputElement>(share.link).value).hash, 'laptop');
  expect(app().notes.map(({ text }) => text)).toEqual(NOTES.map(({ text }) => text));
});

it('gives a file the title, and says so once the file has a script’s speaker notes', async () => {
  await receive(`#/run?script=${encodeURIComponent('S1 wins\nnote: Whisper')}`, 'laptop');
  act(openShare);
  act(() => writeTitle('Who wins'));
  await settle();
  expect(screen.queryByText(share.fileHasSpeakerNotes)).toBeNull();
  fireEvent.click(screen.getByLabelText(share.withSpeakerNotes));
  expect(screen.getByText(share.fileHasSpeakerNotes)).toBeInTheDocument();

  const { name, text } = await buildScenarioFile('speaker', app().titleDraft);
  expect([name, JSON.parse(text)]).toMatchObject(['who-wins.raftlight.json', { title: 'Who wins' }]);
  expect(text).toContain('Whisper');
});

const readRemarks = () =>
  [...document.querySelectorAll('.story-remarks > li')].map((remark) =>
    [...remark.querySelectorAll('.story-fork span, .note-text')].map(({ textContent }) => textContent),
  );

/** Answers the second note with a what-if in which S5 crashes. */
async function reply(): Promise<string> {
  await receive((await explain()).link, 'laptop');
  await press(reader.next);
  act(() => performActions({ do: 'crash', server: 5 }));
  writeNote('Now nobody leads.');
  return copyLink();
}

it('hangs each note of a conversation on its row, or below the fork of its run, in Debug', async () => {
  await receive(await reply(), 'laptop');
  const inWhatIf = [[NOTES[0]?.text], [NOTES[1]?.text], ['original', NOTES[2]?.text], ['Now nobody leads.']];
  await press(topbar.debug);
  expect(readRemarks()).toEqual(inWhatIf);

  await press(en.branches.switchToName('original'));
  expect(readRemarks()).toEqual([
    [NOTES[0]?.text],
    [NOTES[1]?.text],
    ['if S5 crashes', 'Now nobody leads.'],
    [NOTES[2]?.text],
  ]);

  await press(en.branches.compareName('if S5 crashes'));
  expect(getLayout(app()).isComparison).toBe(true);
});

it('calls a reply so, and names the run of each note', async () => {
  const link = await reply();
  await receive(link, 'phone');
  expect(screen.getByRole('region', { name: share.notes.region })).toHaveTextContent(
    'Reply: note 4 of 4 run “if S5 crashes”',
  );

  await receive(link, 'laptop');
  const last = document.querySelector('.notes > :last-child');
  expect(last).toHaveAttribute('data-heading', reader.groups.reply);
  expect(last).toHaveTextContent('run “if S5 crashes”');
});

it('leads from a note in the story to its run and its moment', async () => {
  const { moments } = await explain();
  await receive(await reply(), 'laptop');
  await press(topbar.debug);
  await press(/Where is x=8/);
  expect(stateHash(world())).toBe(moments[2]);
});

it('gives the terms no bare numbers beside those of the notes, and offers no folding of the table', async () => {
  await receive((await explain()).link, 'phone');
  const labels = [...document.querySelectorAll('.scrub-future text')].map(({ textContent }) => textContent);
  expect(labels.filter((label) => !label.startsWith('term'))).toEqual([]);
  expect(getLayout(app()).table.canFold).toBe(false);
});

it('gives a phone’s debugger three tabs, and the others under More', async () => {
  await receive((await explain()).link, 'phone');
  await press(topbar.debug);
  expect(screen.getAllByRole('tab').map(({ textContent }) => textContent)).toEqual(['Cluster', 'Story', 'Code']);

  fireEvent.click(screen.getByText(en.shell.watches));
  await settle();
  expect(getLayout(app()).main.active).toBe('list-watches');
  expect(document.querySelector('.more-tabs')).toHaveTextContent(en.shell.watches);
});

it('focuses the field of the list that a click opens', async () => {
  await receive((await explain()).link, 'laptop');
  await press(topbar.debug);
  await press(en.shell.breakpoints);
  expect(screen.getByRole('region', { name: en.shell.breakpoints })).toContainElement(
    document.activeElement as HTMLElement,
  );
});
