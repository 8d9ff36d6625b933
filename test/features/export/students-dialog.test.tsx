import { act, cleanup, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { figures } from '#features/export/texts/en/figures.ts';
import { labels } from '#features/export/texts/en/labels.ts';
import { addStopAtCursor } from '#features/lecture/editor/scene-edits.ts';
import { loadScriptStops } from '#page/scene/script-stops.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { en } from '#texts/en/index.ts';
import { app, applyActions, openDefaultRun, openSceneAt, renderDialog } from '../../page/page.tsx';

const SCRIPT = '# Week 4\nservers: A B C\nA wins\nnote: Ask Kim.\nA appends k=1\nis k=1 committed?\nwho can win?';

async function getStudentsHash(): Promise<string> {
  await renderDialog({ kind: 'share' }, en.dialogs.share.title);
  await userEvent.click(screen.getByRole('button', { name: labels.students }));
  const field = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: figures.course.link });
  await waitFor(() => expect(field.value).toContain('#'));
  return new URL(field.value).hash;
}

it('gives students a script’s handout, and a link with its questions and without its notes', async () => {
  vi.spyOn(window, 'print').mockReturnValue();
  await openUrlHash(`#/run?script=${encodeURIComponent(SCRIPT)}`);
  await loadScriptStops(app().scenario);
  const hash = await getStudentsHash();

  await waitFor(() => expect(screen.getByRole('button', { name: figures.handout.print.handout })).toBeEnabled());
  await userEvent.click(screen.getByRole('button', { name: figures.handout.print.handout }));
  expect(document.querySelector('.handout h1')).toHaveTextContent('Week 4');
  expect(document.querySelectorAll('.printed-part[data-own-page="false"]')).toHaveLength(2);

  cleanup();
  await act(() => openUrlHash(hash));
  expect(JSON.stringify([app().scenario, app().linkOptions])).not.toContain('Kim');
  expect([app().cursor.step, app().scriptDraft]).toEqual([0, null]);
  expect(getRunStops(app()).filter(({ question }) => question !== undefined)).toHaveLength(2);
});

it('gives students the scene that a what-if has left', async () => {
  await openSceneAt('split-vote', null, 100);
  applyActions({ do: 'crash', server: 2 });
  expect(await getStudentsHash()).toBe('#/scene/split-vote');
});

it('leaves the notes of a conversation out of the link for students', async () => {
  await openSceneAt('split-vote', null, 100);
  app().editRemarks({ notes: [{ text: 'Ask Kim.', cursor: app().cursor, fingerprint: '' }] });

  expect(await getStudentsHash()).toBe('#/scene/split-vote');
  expect(app().notes).toHaveLength(1);
});

it('offers nothing for students in free play', async () => {
  openDefaultRun();
  await renderDialog({ kind: 'share' }, en.dialogs.share.title);
  expect(screen.queryByRole('button', { name: labels.students })).toBeNull();
});

it('gives students the start of a scene that is being written', async () => {
  openDefaultRun({}, 300);
  addStopAtCursor(false);
  const hash = await getStudentsHash();

  cleanup();
  await act(() => openUrlHash(hash));
  expect(app()).toMatchObject({ cursor: { step: 0 }, scenario: { beats: [{ at: 300 }] } });
});
