import { expect, it, onTestFinished } from 'vitest';
import { switchWorkspace } from '#page/commands/workspace.ts';
import { buildHeadline } from '#page/headline/headline-content.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import { createCommandContext } from '#page/store/command.ts';
import { app, timeline, world } from '../page.tsx';
import { Tab } from '../tab.ts';

function readHeadline() {
  const context = { ...createCommandContext(world(), app()), localize: JSON.stringify };
  return buildHeadline(app(), context, { timeline: timeline(), step: app().cursor.step });
}

it('tells the event at which a link opens the debugger, and not an earlier row of the story', async () => {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load('#/run?servers=3&at=400ms');
  switchWorkspace('debug');
  app().seekStep(8);
  const stepped = readHeadline();

  const [{ url }] = await Promise.all([buildShareUrl(''), tab.settle()]);
  await tab.load(url);
  expect(readHeadline()).toEqual(stepped);
});
