import { act, render, screen } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import { runCode } from '#features/debugger/code/editing/run-code.ts';
import { getRaftText } from '#features/debugger/model/text-edits.ts';
import { changeScene } from '#features/lecture/editor/scene-edits.ts';
import { withScriptVersion } from '#languages/script/page/versions.ts';
import { performActions } from '#page/commands/action-command.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import ShareDialog from '#page/sharing/share-dialog.tsx';
import { getTitleText } from '#page/sharing/share-draft.ts';
import { compareWith } from '#page/store/branches/comparison.ts';
import { openVariant } from '#page/store/branches/variants.ts';
import { findReceivedOriginal, getCurrentRun } from '#page/store/current-run.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { en } from '#texts/en/index.ts';
import { app, seekToMs, timeline } from '../page.tsx';
import { Tab } from '../tab.ts';
import { Conversation, unpack } from './conversation.ts';
import { withoutLinkPart } from './link-parts.ts';

const RUN = '#/run?servers=3&do=set-x-1@400ms&at=900ms';
const labels = en.dialogs.share.notes;

let tab: Tab;
let conversation: Conversation;
beforeEach(async () => {
  await scriptRuntimePort.load();
  tab = new Tab();
  conversation = new Conversation(tab);
  await tab.load(RUN);
  return () => tab.close();
});

function writeAt(atMs: number, text: string): void {
  seekToMs(atMs);
  conversation.write(text);
}

function crashAt(atMs: number, server: number): void {
  seekToMs(atMs);
  performActions({ do: 'crash', server });
}

/** Writes one note in the run and one in its what-if, and returns to the first. */
async function writeInBothRuns(): Promise<void> {
  writeAt(800, 'In the run');
  crashAt(300, 1);
  writeAt(700, 'In the what-if');
  await conversation.click('In the run');
}

async function expectShareToSay(sentence: string): Promise<void> {
  const { unmount } = render(<ShareDialog />);
  await act(() => tab.settle());
  expect(screen.getByRole('alert')).toHaveTextContent(sentence);
  unmount();
}

it('carries the changed run of a reply that goes on in the received one', async () => {
  for (const atMs of [420, 500, 800]) writeAt(atMs, `At ${atMs}`);
  await conversation.send();

  crashAt(500, 3);
  conversation.write('I crashed S3');
  await conversation.click('At 800');
  conversation.write('And here?');
  await conversation.send();

  expect(findReceivedOriginal(app())).toBeNull();
  await conversation.click('I crashed S3');
  expect(findReceivedOriginal(app())?.timeline.spec.actions).toHaveLength(1);
});

it('carries a what-if that is not on the screen, and all runs of a reply to a reply', async () => {
  await writeInBothRuns();
  await conversation.send();
  crashAt(750, 2);
  conversation.write('A further change');
  await conversation.send();

  expect(app().branches.map(({ parent }) => parent)).toEqual([null, 1, 2]);
  app().restartRun();
  await conversation.send();
});

it('adds nothing to a link whose own runs have all moments', async () => {
  crashAt(300, 1);
  writeAt(700, 'In the what-if');
  app().switchBranch(1);
  writeAt(100, 'Before the fork');
  await conversation.click('In the what-if');
  expect((await conversation.send()).url).not.toContain('runs=');
});

it('keeps a comparison beside the run of a note, also after a reload', async () => {
  await writeInBothRuns();
  crashAt(500, 2);
  compareWith(1);
  await tab.load((await conversation.share()).url);
  await tab.reload();
  expect(app().branches).toHaveLength(3);
  expect([app().branchId, app().besideId].toSorted()).toEqual([1, 3]);
});

it('opens the link’s own run, and says so, if the others are damaged', async () => {
  await writeInBothRuns();
  const { url } = await conversation.share();
  await tab.load(url.replace(/runs=.../, 'runs='));
  expect([app().notice?.text, app().notes.length, app().branches.length]).toEqual([en.links.badRuns, 2, 1]);

  await tab.load(withoutLinkPart(url, 'runs'));
  expect(app().notice).toBeNull();
});

it('keeps the moment of a note when the user acts just before it', async () => {
  writeAt(100, 'No leader yet');
  await tab.reload();
  crashAt(50, 1);
  expect((await conversation.send()).strandedNotes).toEqual([]);
});

it('names a note whose run has been removed', async () => {
  await writeInBothRuns();
  app().removeBranch(2);
  await expectShareToSay(labels.stranded.gone('In the what-if'));
  await conversation.send();
});

it('withholds a run that shows a hidden rule, and names its note', async () => {
  openVariant((scenario) => ({ ...scenario, seed: 4, broken: ['voteTwice'] }), 'rule');
  writeAt(700, 'With the rule');
  openVariant((scenario) => ({ ...scenario, seed: 5 }), 'seed');
  changeScene({ secret: true });
  await expectShareToSay(labels.stranded.secret('With the rule'));
  await conversation.send();
});

it('names a note on another attempt at a task', async () => {
  await tab.load('#/task/two-leaders');
  writeAt(800, 'First attempt');
  crashAt(100, 1);
  await expectShareToSay(labels.stranded.exercise('First attempt'));
  await conversation.send();
});

it('leaves speaker notes and deleted comments out of a note’s run', async () => {
  const { compileScript } = scriptRuntimePort.get();
  const earlier = '# Oldtitle\nservers: 3\nS1 wins # Deleted\nnote: Whisper\nS1 commits x=1 # Kept';
  app().openScenario(compileScript(earlier, defaultScenario), { kind: 'custom' });
  app().seekStep(timeline().steps);
  conversation.write('In the earlier text');
  const later = compileScript('servers: 3\nS2 wins\nS1 commits x=1 # Kept', defaultScenario);
  app().reviseRun((run) => withScriptVersion(run, later, String), 'push');

  for (const purpose of ['recipient', 'speaker', 'students', 'qrCode'] as const)
    expect(unpack((await conversation.share(purpose)).url), purpose).not.toMatch(/Oldtitle|Deleted|Whisper/);
  expect((await conversation.send()).url).toContain('runs=');
  expect(app().scenario.script?.text).toContain('# Kept');
});

it('leaves a deleted comment out of the code of a note’s run', async () => {
  const run = (code: string) => Promise.all([runCode(code), tab.settle()]);
  const raft = getRaftText(timeline().spec);
  await run(raft.replace('resetElectionTimer()', 'pass  # Deleted'));
  writeAt(850, 'With my code');
  app().switchBranch(1);
  crashAt(100, 1);

  const { url } = await conversation.send();
  expect(url).toContain('runs=');
  expect(unpack(url)).not.toContain('Deleted');
});

it('carries the speaker notes of a note’s run only if they are ticked', async () => {
  const beats = [{ at: 50, text: { en: 'Look' }, notes: { en: 'Whisper' } }];
  app().openScenario({ raftlight: 1, servers: 3, beats }, { kind: 'link' });
  writeAt(800, 'In the scene');
  crashAt(300, 1);
  conversation.write('In the what-if');
  await tab.load((await conversation.share('speaker')).url);
  await conversation.click('In the what-if');
  crashAt(400, 2);

  expect(unpack((await conversation.share('speaker')).url)).toContain('Whisper');
  expect(unpack((await conversation.send()).url)).not.toContain('Whisper');
});

it('tells of a changed run only after a what-if or a reply, and not after setting up a cluster', async () => {
  const addClient = (clients: number): void => applySettings((scenario) => ({ ...scenario, clients }), 'new client');
  addClient(2);
  writeAt(800, 'From C2');
  await conversation.send();
  expect([getCurrentRun(app()).kind, findReceivedOriginal(app())]).toEqual(['free', null]);

  addClient(3);
  writeAt(850, 'From C3');
  await conversation.send();
  expect(findReceivedOriginal(app())).not.toBeNull();
});

it('keeps the title that it has suggested for the first note', async () => {
  writeAt(450, 'First');
  await tab.settle();
  const suggested = getTitleText(app());
  writeAt(100, 'Second');

  expect(suggested).toContain('x=1');
  expect(getTitleText(app())).toBe(suggested);
  await conversation.send();
  expect(app().sharedMoment?.title).toBe(suggested);
});
