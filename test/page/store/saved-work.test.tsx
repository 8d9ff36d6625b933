import { fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, onTestFinished, vi } from 'vitest';
import { editScript, openText } from '#languages/script/page/editing.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import WorkDialog from '#page/dialogs/work-dialog.tsx';
import ShareDialog from '#page/sharing/share-dialog.tsx';
import { writeNote } from '#page/sharing/share-draft.ts';
import { savedNotes, savedScenes, savedScripts } from '#page/store/saved-work.ts';
import { en } from '../../english.ts';
import { app, applyActions, openDefaultRun, seekStep, serverUpStates } from '../page.tsx';
import { addPiece, listAllTexts, listTexts } from '../saved-work.ts';

function typeKeyByKey(text: string, write: (typed: string) => void): void {
  for (let length = 1; length <= text.length; length++) write(text.slice(0, length));
}

const writeScript = (text: string): void => editScript({ text, line: 1 });

it('keeps a note when another run’s note passes through its text', () => {
  for (const text of ['Why?', 'Why? Seven', 'Why?']) {
    openDefaultRun();
    typeKeyByKey(text, writeNote);
  }
  expect(listAllTexts(savedNotes).sort()).toEqual(['Why?', 'Why?', 'Why? Seven']);
});

it('keeps a script when another passes through its text', () => {
  for (const text of ['# a', '# a b']) {
    openText('');
    typeKeyByKey(text, writeScript);
  }
  expect(listAllTexts(savedScripts).sort()).toEqual(['# a', '# a b']);
});

it('keeps an earlier version of a script when typing passes through it', () => {
  const first = '# This is the first of two long texts';
  openText('');
  writeScript(first);
  writeScript('');
  typeKeyByKey(`${first}!`, writeScript);
  expect(listAllTexts(savedScripts)).toEqual([`${first}!`, first]);
});

it('takes a script back with undo, and keeps what was undone', () => {
  openText('');
  writeScript('# one');
  writeScript('# two');
  app().undo();
  expect(listAllTexts(savedScripts)).toEqual(['# one', '# two']);
  app().redo();
  expect(listTexts(savedScripts)).toEqual(['# two']);
});

it('lists the scripts that a tab of version 0.16.0 writes, and goes on with the one that is opened', async () => {
  const writeInOldTab = (...texts: string[]): void => localStorage.setItem('raftlight.scripts', JSON.stringify(texts));
  addPiece(savedScripts, '# new');
  writeInOldTab('# ol', '# other');
  writeInOldTab('# old', '# other');
  expect(listTexts(savedScripts)).toEqual(['# new', '# old', '# other']);

  const { unmount } = render(<WorkDialog />);
  fireEvent.click(screen.getByRole('button', { name: '# old' }));
  unmount();
  await expect.poll(() => app().scriptDraft).toBe('# old');
  writeScript('# older');
  expect(listAllTexts(savedScripts).sort()).toEqual(['# new', '# older', '# other']);
  expect(localStorage.getItem('raftlight.scripts')).toBe('["# other"]');
});

it('writes back unchanged what it cannot read', () => {
  const unknown = { format: 2, blocks: ['later'] };
  localStorage.setItem('raftlight.scenes', JSON.stringify([unknown]));
  addPiece(savedScenes, '{}');
  expect(listTexts(savedScenes)).toEqual(['{}']);
  expect(JSON.parse(localStorage.getItem('raftlight.scenes') ?? '')).toContainEqual(unknown);
});

it('keeps a draft while the browser refuses the clipboard', async () => {
  const refuse = vi.fn().mockRejectedValue(new DOMException('refused', 'NotAllowedError'));
  userEvent.setup();
  vi.spyOn(navigator.clipboard, 'write').mockImplementation(refuse);
  vi.spyOn(navigator.clipboard, 'writeText').mockImplementation(refuse);
  onTestFinished(() => void vi.restoreAllMocks());
  openDefaultRun();
  writeNote('Why?');
  render(<ShareDialog />);

  const copy = await screen.findByRole('button', { name: en.dialogs.share.copy });
  await expect.poll(() => copy).toBeEnabled();
  await userEvent.click(copy);
  expect(refuse).toHaveBeenCalled();
  expect([listTexts(savedNotes), app().noteDrafts.length, app().notes]).toEqual([['Why?'], 1, []]);
});

it('keeps a crash that has just happened when a smaller cluster leaves out the one before it', () => {
  openDefaultRun();
  seekStep(30);
  applyActions({ do: 'crash', server: 5 });
  applyActions({ do: 'crash', server: 1 });
  applySettings((scenario) => ({ ...scenario, servers: 3 }), 'three servers');
  expect(serverUpStates()).toEqual([false, true, true]);

  applyActions({ do: 'crash', server: 2 });
  expect(serverUpStates()).toEqual([false, false, true]);
});
