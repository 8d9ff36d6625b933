import { assert } from '#base/assert.ts';
import { withCurrentBranch, withoutBranch, withVariantBranch } from '#page/store/branches/branching.ts';
import { getCurrentBranch } from '#page/store/current-run.ts';
import type { Branch, RunCursor, RunDocument } from '#page/store/types.ts';
import type { Variant } from '#timeline/editing/variant.ts';

/**
 * If an edit has opened the current branch, returns the one that it was made in. Further edits then replace the current
 * branch, unless that has what-ifs of its own.
 */
export function findUneditedBranch(snapshot: RunDocument): Branch | null {
  const { branches } = snapshot;
  const { id, parent, timeline, isDetour = false } = getCurrentBranch(snapshot);
  if (isDetour || branches.some((other) => other.parent === id)) return null;

  // The versions of a script have no parents.
  const before = branches.findLast((other) =>
    parent === null ? other.parent === null && other.id < id : other.id === parent,
  );
  return before !== undefined && before.timeline.spec.code?.text !== timeline.spec.code?.text ? before : null;
}

/** Returns to the branch that the edits were made in, and drops their what-if. */
export function withoutEdits(snapshot: RunDocument, unedited: Branch): RunDocument {
  const returned = withCurrentBranch(snapshot, unedited.id) ?? snapshot;
  return { ...returned, branches: withoutBranch(returned.branches, snapshot.branchId), besideId: null };
}

/** A branch's run under other code. */
export interface Rerun {
  readonly variant: Variant;
  readonly cursor: RunCursor;
}

/**
 * Replaces the run of each branch by its entry in `reruns`, by branch ID. In an exercise, an edit is no what-if,
 * because going back to another branch would bring back older code.
 */
export function withReruns(snapshot: RunDocument, reruns: ReadonlyMap<number, Rerun>): RunDocument {
  const branches = snapshot.branches.map((branch) => {
    const rerun = reruns.get(branch.id);
    if (rerun === undefined) return branch;

    const { timeline, scenario } = rerun.variant;
    const replaced = { ...branch, timeline, cursor: rerun.cursor, forkStep: 0 };
    return branch.setup === undefined ? replaced : { ...replaced, setup: { ...branch.setup, scenario } };
  });

  const current = reruns.get(snapshot.branchId);
  assert(current !== undefined, 'the current branch has been run again');
  return { ...snapshot, scenario: current.variant.scenario, cursor: current.cursor, branches };
}

interface EditedRun extends Rerun {
  readonly name: string;
  /** Whether it is another version of a script that is being written, so that the script's lines stay editable. */
  readonly isVersion: boolean;
}

export function withEditedRun(snapshot: RunDocument, { variant, name, cursor, isVersion }: EditedRun): RunDocument {
  const { scenario, timeline } = variant;
  const isFirstEdit = findUneditedBranch(snapshot) === null;
  const next = isFirstEdit ? withVariantBranch(snapshot, variant, name, cursor) : { ...snapshot, scenario, cursor };

  const edited = { ...getCurrentBranch(next), timeline, setup: { scenario, source: next.source } };
  if (isFirstEdit) edited.parent = isVersion ? null : snapshot.branchId;
  if (timeline.spec.code?.isOwn !== getCurrentBranch(snapshot).timeline.spec.code?.isOwn) edited.name = name;

  const keepsDraft = snapshot.scriptDraft === null || scenario.script?.text === snapshot.scenario.script?.text;
  return {
    ...next,
    branches: next.branches.map((branch) => (branch.id === edited.id ? edited : branch)),
    scriptDraft: keepsDraft ? snapshot.scriptDraft : (scenario.script?.text ?? null),
  };
}
