import { beforeEach, expect, it } from 'vitest';
import { buildQuizItems } from '#features/export/quiz/quiz-items.ts';
import { getPicturesTexts } from '#features/export/texts/index.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildScenarioFile } from '#page/sharing/save-file.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { createCommandContext } from '#page/store/command.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { createSceneTextLocalizer } from '#page/store/texts.ts';
import { interpreterPort } from '#scenario/code.ts';
import { app, openDefaultRun, openRun, world } from '../../../page/page.tsx';
import { editCode } from '../programs.ts';

const code = editCode({ 'vote.persist': null });
const openScript = (text: string) => openRun(getDraft(text, 'en', { code }).scenario);

beforeEach(async () => {
  await Promise.all([interpreterPort.load(), scriptRuntimePort.load()]);
});

it('keeps the code in the link of a script that would otherwise shrink to its text', async () => {
  openScript(['S1 wins', ...Array.from({ length: 80 }, (_, value) => `S1 commits x=${value}`)].join('\n'));
  const link = await buildLinkHash();
  expect(link.length).toBeGreaterThan(2000);

  openDefaultRun();
  await openUrlHash(link);
  expect(app().scenario.code).toBe(code);
});

it('keeps the code in a saved file, and opens a bare script under Raft', async () => {
  openScript('S1 wins');
  const { name, text } = await buildScenarioFile('speaker');

  await openScenarioFile(new File(['S1 wins'], 'plain.raft'));
  expect(app().scenario.code).toBeUndefined();
  await openScenarioFile(new File([text], name));
  expect(app().scenario.code).toBe(code);
});

it('gives the changed lines with an exported question', async () => {
  openScript('S1 wins\ncan S2 win?');
  const context = { ...createCommandContext(world(), app()), localize: createSceneTextLocalizer('en', undefined) };
  expect(JSON.stringify(await buildQuizItems(app(), { ...context, texts: getPicturesTexts('en') }))).toContain(
    '− RequestVote: persist()',
  );
});
