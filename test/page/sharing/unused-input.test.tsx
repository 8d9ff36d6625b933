import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { appStore } from '#page/store/store.ts';
import { en } from '#texts/en/index.ts';
import { consecutive, exactly, patternOf, startingWith } from '../../text-patterns.ts';
import { openRun } from '../page.tsx';
import { Tab } from '../tab.ts';

const readNotice = (): string => appStore.getState().notice?.text ?? '';

beforeEach(() => {
  openRun({ raftlight: 1, servers: 3 });
  appStore.setState({ notice: null });
});

it.each([
  [{ broken: ['stackChanges'] }, patternOf(en.links.idleBrokenRule, { rule: 'stackChanges', setting: 'membership' })],
  [{ broken: ['stackChanges'], secret: true }, /^$/],
  [{ view: { panels: ['events', 'ring'] } }, startingWith(patternOf(en.links.unknownPanel, { name: 'ring' }))],
])('a file with %j opens with its notice', async (members, notice) => {
  const text = JSON.stringify({ raftlight: 1, servers: 3, ...members });
  const arrayBuffer = () => Promise.resolve(new TextEncoder().encode(text).buffer);
  expect(await openScenarioFile({ name: 'a.json', size: text.length, arrayBuffer } as File)).toEqual({ kind: 'fine' });
  expect(readNotice()).toMatch(notice);
});

it.each([
  [
    '#/run?servers=3&event=0&break=preVotesCount',
    patternOf(en.links.idleBrokenRule, { rule: 'preVotesCount', setting: 'preVote' }),
  ],
  ['#/run?servers=3&event=0&break=preVotesCount&preVote=on', /^$/],
  [
    '#/scene/split-vote?m=embed&p=events,log',
    exactly(
      consecutive(patternOf(en.links.unknownPanel, { name: 'log' }), patternOf(en.links.meant, { meant: 'logs' })),
    ),
  ],
])('the link %s opens with its notice', async (hash, notice) => {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load(hash);

  expect(appStore.getState().firstVisit, 'whether the default run opened instead').toBe(false);
  expect(readNotice()).toMatch(notice);
});
