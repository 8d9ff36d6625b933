import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { ActionBar } from '#page/menus/action-bar.tsx';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { SharePane } from '#page/sharing/share-dialog.tsx';
import { DialogHost } from '#page/shell/dialog-host.tsx';
import { TopBar } from '#page/shell/top-bar.tsx';
import { PlaybackBar } from '#page/timeline/timeline-bar.tsx';
import { en } from '#texts/en/index.ts';
import { ANY, exactly, patternOf } from '../text-patterns.ts';
import { app, getRaftState, openDefaultRun, replaceFieldText, seekToMs, serverUpStates, world } from './page.tsx';

/** The visualizer's main job, done through its controls. Each test starts with five servers, led by S1. */

beforeEach(() => {
  openDefaultRun({}, 200);
  render(
    <>
      <TopBar />
      <ActionBar />
      <PlaybackBar />
      <ContextMenu />
      <DialogHost />
    </>,
  );
});

const SERVERS = [1, 2, 3, 4, 5];

const press = (name: string) => userEvent.click(screen.getByRole('button', { name }));
const listLeaders = () => SERVERS.filter((id) => getRaftState(id).role === 'leader');

it('crashes the leader, and another server takes over', async () => {
  await press(en.actionBar.crash('S1'));
  seekToMs(1500);

  expect(serverUpStates()).toEqual([false, true, true, true, true]);
  expect(
    screen.getByRole('button', { name: exactly(patternOf(en.actionBar.crash(ANY), { any: /S[2-5]/ })) }),
  ).toBeInTheDocument();
});

it('partitions the network, and each side has a leader', async () => {
  await press(en.actionBar.partition);
  await userEvent.click(screen.getByRole('menuitem', { name: /minority: S1, S2/ }));
  seekToMs(1500);

  expect(listLeaders()).toEqual([1, expect.toBeOneOf([3, 4, 5])]);
});

it('submits a command, and every server commits it', async () => {
  await replaceFieldText(screen.getByRole('textbox'), 'x=7{Enter}');
  seekToMs(500);

  for (const { log, commitIndex } of SERVERS.map(getRaftState))
    expect(log.entryAt(commitIndex)?.command).toMatchObject({ operation: { key: 'x', value: 7 } });
});

it('steps back over a crash, and forward into it again', async () => {
  await press(en.actionBar.crash('S1'));

  await press(en.transport.stepBack);
  expect(serverUpStates()[0]).toBe(true);

  await press(en.transport.stepForward);
  expect(serverUpStates()[0]).toBe(false);
});

it('shares a link that opens the same moment', async () => {
  await press(en.actionBar.crash('S1'));
  seekToMs(400);
  const shared = { step: app().cursor.step, hash: stateHash(world()) };

  await press(en.topbar.share);
  render(app().isShareDocked && <SharePane />);
  const link = await screen.findByDisplayValue<HTMLInputElement>(/^http.*#\/run\//);
  const { hash } = new URL(link.value);

  openDefaultRun({ servers: 3 });
  await act(() => openUrlHash(hash));
  expect({ step: app().cursor.step, hash: stateHash(world()) }).toEqual(shared);
});
