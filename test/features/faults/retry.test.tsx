import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { assert, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { findLostReply, tryRemedy } from '#features/faults/model/lost-reply.ts';
import { messages } from '#features/faults/texts/en/index.ts';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { startPresenting } from '#page/scene/presenting.ts';
import { advanceWhatIf } from '#page/scene/row-stepping.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { app, applyActions, getRaftState, openSceneAt, playUntilPaused, seekStep, timeline } from '../../page/page.tsx';

const labels = messages.lostReply;

/** In this scene, S1 has just sent its reply to C1. */
async function dropReply(): Promise<void> {
  await openSceneAt('lagging-commit');
  seekStep(19);
  applyActions({ do: 'drop', message: { from: 1, to: 101, ordinal: 1, copy: 0 } });
  render(<FeatureSlot at="card" />);
}

async function accept(offer: string): Promise<void> {
  await userEvent.click(await screen.findByRole('button', { name: offer }));
}

it('offers a retry in which the command runs twice, and then one in which it runs once', async () => {
  await dropReply();

  await accept(labels.offerRetry('C1'));
  playUntilPaused();
  expect(timeline().spec.raft).toMatchObject({ clientRetries: 1, sessions: 'off' });
  expect(getRaftState(1).lastApplied).toBe(2);
  expect(screen.getByRole('status')).toHaveTextContent(labels.ranTwice('C1', 'shl', 1, 2));

  await accept(labels.offerScan);
  playUntilPaused();
  expect(timeline().spec.raft).toMatchObject({ clientRetries: 1, sessions: 'scanLog' });
  expect(getRaftState(1).lastApplied).toBe(1);
  expect(screen.getByRole('status')).toHaveTextContent(labels.ranOnce('C1', 'shl', 1));
  expect(screen.queryByRole('button')).toBeNull();

  act(returnToOriginal);
  expect(getCurrentRun(app()).kind).toBe('scene');
});

it('lets a presented retry reach its reply with the arrow key', async () => {
  await dropReply();
  act(() => startPresenting('presentation'));
  await accept(labels.offerRetry('C1'));

  act(() => {
    app().pause();
    while (advanceWhatIf());
  });
  expect(screen.getByRole('status')).toHaveTextContent(labels.ranTwice('C1', 'shl', 1, 2));
});

async function findRetry(actions: string) {
  await openUrlHash(`#/run?servers=3&latency=10ms&do=${actions}&at=2100ms`);
  const lost = findLostReply(timeline(), app().cursor.step);
  assert(lost !== null);
  return runToCompletion(tryRemedy(app().scenario, timeline(), lost, 'retry'));
}

it('offers no retry if the replay would change an earlier event', async () => {
  expect(await findRetry('set-x-1@2s,drop-S1-C1-1@2035ms')).not.toBeNull();
  // With retries, the client would not have given up on the command that it sent before the first election.
  expect(await findRetry('set-y-1-at-S2@10ms,set-x-1@2s,drop-S1-C1-1@2035ms')).toBeNull();
});

it('sees no lost reply in a lost request or a lost answer to a read', async () => {
  for (const actions of ['set-x-1@2s,drop-C1-S1-1@2005ms', 'get-x@2s,drop-S1-C1-1@2035ms']) {
    await openUrlHash(`#/run?servers=3&latency=10ms&do=${actions}&at=2100ms`);
    expect(findLostReply(timeline(), app().cursor.step)).toBeNull();
  }
});
