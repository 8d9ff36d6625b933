import { beforeEach, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { compareWith } from '#page/store/branches/comparison.ts';
import { openVariant } from '#page/store/branches/variants.ts';
import { appStore } from '#page/store/store.ts';
import type { Branch } from '#page/store/types.ts';
import { app, applyActions, openRun, timeline } from '../page.tsx';

/** Finishes the running seek, and returns the hash of the state at which it has arrived. */
function finishSeek(): string {
  while (app().progress !== null) appStore.playhead.frame(16);
  return stateHash(timeline().worldAt(app().cursor.step));
}

const listSimulated = (branches: readonly Branch[] = app().branches): number[] =>
  branches.flatMap((branch, position) => (branch.timeline.steps > 0 ? [position] : []));

let hashes: string[] = [];

/** Five long runs, each a what-if of the one before. */
beforeEach(() => {
  openRun({ raftlight: 1, seed: 10, servers: 3 });
  app().seekStep(5_500);
  finishSeek();
  applyActions({ do: 'crash', server: 3 });
  hashes = [finishSeek()];

  for (const seed of [11, 12, 13, 14]) {
    openVariant((scenario) => ({ ...scenario, seed }), `seed ${seed}`);
    hashes.push(finishSeek());
  }
});

it('only the shown run, its original, the one beside it and the last one left stay simulated', () => {
  expect(listSimulated()).toEqual([3, 4]);
  expect(listSimulated(app().undoStack.at(-1)?.place.branches)).toEqual([3]);

  app().switchBranch(at(app().branches, 0).id);
  finishSeek();
  expect(listSimulated()).toEqual([0, 4]);

  compareWith(at(app().branches, 4).id);
  app().switchBranch(at(app().branches, 2).id);
  finishSeek();
  expect(listSimulated()).toEqual([0, 2, 4]);
});

it('every what-if opens where it was left, in time slices', () => {
  const reopened = app().branches.map(({ id }) => {
    app().switchBranch(id);
    expect(app().progress).toBe(0);
    return finishSeek();
  });
  expect(reopened).toEqual(hashes);
});

it('undo leads back through every run', () => {
  for (const hash of hashes.slice(0, -1).reverse()) {
    app().undo();
    expect(finishSeek()).toBe(hash);
  }
});
