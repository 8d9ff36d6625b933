import { expect, it } from 'vitest';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { buildScenarioFile } from '#page/sharing/save-file.ts';
import { getSharingTexts } from '#page/sharing/texts/index.ts';
import { getScriptLine } from '#page/store/script/script.ts';
import { en } from '#texts/en/index.ts';
import { app, openDefaultRun } from '../page.tsx';

const { notAScenario } = en.links;

async function readProblem(name: string, text: string): Promise<string | null> {
  const result = await openScenarioFile(new File([text], name));
  return result.kind === 'problem' ? result.message : null;
}

it.each([
  ['empty.json', ''],
  ['notes.json', 'Raft is a consensus algorithm.'],
  ['page.html', '<!doctype html><title>Raft in pictures</title>'],
  ['list.json', '[1, 2]'],
  ['picture.png', 'PNG\r\n\0\0\0\rIHDR some words'],
])('says what a file should be instead of %s', async (name, text) => {
  expect(await readProblem(name, text)).toBe(notAScenario);
});

it('says to export slides in Markdown as a PDF', async () => {
  const deck = '---\nmarp: true\n---\n\n# Terms\n\n---\n\n# Votes\n';
  expect(await readProblem('week.md', deck)).toBe(getSharingTexts('en').markdownDeck);
});

it('also says what another JSON object lacks', async () => {
  const [first, second] = (await readProblem('mine.json', '{ "servers": 3 }'))?.split('\n') ?? [];
  expect(first).toBe(notAScenario);
  expect(second).toContain('raftlight');
});

it('gives only the position of the mistake in a scenario', async () => {
  expect(await readProblem('mine.json', '{ "raftlight": 1, "servers": }')).toMatch(/^line 1, column 30: [^\n]+$/);
});

it('opens a saved script with its text in the editor, at its last line', async () => {
  const script = 'S1 wins\nS1 commits x=1\nS1 crashes';
  await openScenarioFile(new File([script], 'crash.raft'));
  const { cursor } = app();
  const { name, text } = await buildScenarioFile('speaker');
  openDefaultRun();

  expect(await openScenarioFile(new File([text], name))).toEqual({ kind: 'fine' });
  expect(app()).toMatchObject({ scriptDraft: script, cursor });
  expect(getScriptLine(app())).toBe(3);
});
