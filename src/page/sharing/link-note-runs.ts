import type { AsyncJob, Job } from '#base/job.ts';
import { type LinkNote, type LinkRuns, MAX_BRANCH_NAME_LENGTH } from '#scenario/links/link-screen.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { getStops } from '#scenario/types.ts';
import { getTexts } from '#texts/index.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import { locateNote } from '../scene/note-moments.ts';
import { getBranchScenario } from '../store/branches/branching.ts';
import { getComparedBranches } from '../store/branches/comparison.ts';
import { getCodeExercise, getCurrentBranch, listLineage } from '../store/current-run.ts';
import type { Disclosed } from '../store/link-types.ts';
import type { Branch, Place } from '../store/types.ts';
import { findInvalidQuestion } from './invalid-question.ts';
import { describeOtherRun, findLinkedOriginal, findSharedStep, getBranchRun, loadOtherRun } from './link-original.ts';
import type { ReadContext } from './link-parts.ts';
import { revealsSecretRule } from './secret-rules.ts';

/**
 * A link carries every run that one of its notes is on. Those that its other parts lack travel in the part `runs`, which
 * also says how all of them branch from each other. Only links with notes load this.
 */

type SharedState = Disclosed['state'];

/** A note whose run a link does not carry. */
export interface StrandedNote {
  readonly note: LinkNote;
  /** No run has its moment, its run would reveal a hidden rule, or an exercise replaces the runs of its link. */
  readonly reason: 'gone' | 'secret' | 'exercise';
}

interface RunPlan {
  /** The runs that only a note needs. */
  readonly added: readonly Branch[];
  readonly stranded: readonly StrandedNote[];
}

/** Returns the link's own run, and then the one beside it, if there is one. */
function listShownRuns(state: SharedState): readonly [Branch, Branch?] {
  return getComparedBranches(state) ?? [getCurrentBranch(state)];
}

/** Returns why a link with these runs may not carry a further one, or null. */
function findObstacle(state: SharedState, carried: readonly Branch[], branch: Branch): StrandedNote['reason'] | null {
  if (state.source.kind === 'task' || getCodeExercise(state) !== undefined) return 'exercise';

  const scenario = getBranchScenario(state, branch);
  return carried.some((other) => revealsSecretRule(scenario, getBranchScenario(state, other))) ? 'secret' : null;
}

function* planRuns(state: SharedState, original: Branch | null): Job<RunPlan, number> {
  const shown = listShownRuns(state).filter((branch) => branch !== undefined);
  const carried = original === null || findObstacle(state, shown, original) === 'secret' ? shown : [...shown, original];
  const added: Branch[] = [];
  const stranded: StrandedNote[] = [];

  for (const note of state.notes) {
    const runs = [...carried, ...added];
    if ((yield* locateNote({ ...state, branches: runs }, note)) !== null) continue;

    const branch = yield* locateNote(state, note);
    const reason = branch === null ? 'gone' : findObstacle(state, runs, branch);
    if (reason !== null) stranded.push({ note, reason });
    else if (branch !== null) added.push(branch);
  }
  return { added, stranded };
}

export function* listStrandedNotes(content: Disclosed, view: LinkViewOptions): Job<readonly StrandedNote[], number> {
  return (yield* planRuns(content.state, findLinkedOriginal(content, view))).stranded;
}

/** Returns the earlier run that a branch hangs from in a link. The first run and a script's versions have none. */
function findLinkedParent(state: SharedState, branch: Branch, earlier: readonly Branch[]): Branch | undefined {
  const ancestor = listLineage({ ...state, branchId: branch.id }).find((other) => earlier.includes(other));
  return ancestor ?? (findScriptEnd(branch.timeline.spec) === null ? earlier[0] : undefined);
}

/** Returns undefined if the link's other parts have the moment of every note that can travel. */
export function* describeRuns(content: Disclosed, view: LinkViewOptions): Job<LinkRuns | undefined> {
  const { state } = content;
  const original = findLinkedOriginal(content, view);
  const { added } = yield* planRuns(state, original);
  if (added.length === 0) return undefined;

  const [own, second = original] = listShownRuns(state);
  const branches = state.branches.filter((branch) => [own, second, ...added].includes(branch));
  const runs: LinkRuns[number][] = [];
  for (const [index, branch] of branches.entries()) {
    const parent = findLinkedParent(state, branch, branches.slice(0, index));
    const position = {
      name: branch.name.slice(0, MAX_BRANCH_NAME_LENGTH),
      ...(parent && { parent: branches.indexOf(parent) }),
      forkStep: parent === undefined ? 0 : findSharedStep(state, branch, parent),
    };
    if (added.includes(branch)) runs.push({ ...position, ...(yield* describeOtherRun(state, own, branch)) });
    else runs.push({ ...position, run: branch === own ? 'own' : 'second' });
  }
  return runs;
}

/** A branch with its own scenario, as all have once a link brings more than its original. */
type WholeBranch = Branch & Required<Pick<Branch, 'setup'>>;

function withOwnSetup(place: Place, branch: Branch): WholeBranch {
  const { source } = branch.id === place.branchId ? place : (branch.setup ?? place);
  return { ...branch, setup: { scenario: getBranchScenario(place, branch), source } };
}

/** Returns the place with all runs of its link. A run that cannot be restored is reported, and left out. */
export async function* withRuns(place: Place, runs: LinkRuns, { page, report }: ReadContext): AsyncJob<Place> {
  const opened = place.branches.map((branch) => withOwnSetup(place, branch));
  const own = withOwnSetup(place, listShownRuns(place)[0]);
  const ownRun = getBranchRun(place, own);
  const branches: WholeBranch[] = [];
  /** Maps the IDs of the open branches to their new ones. A run's ID is its position in the part, counted from 1. */
  const newIds = new Map<number | null, number>();

  for (const [index, entry] of runs.entries()) {
    const id = index + 1;
    const parent = branches.find((branch) => branch.id - 1 === entry.parent);
    const position = { id, name: entry.name, parent: parent?.id ?? null, forkStep: entry.forkStep };
    const isReceived = branches.length > 0;

    if (!('cursor' in entry)) {
      const open = opened.find((branch) => (branch.id === own.id) === (entry.run === 'own'));
      if (open === undefined || newIds.has(open.id)) continue;

      const openParent = newIds.get(open.parent);
      const fork = openParent === undefined ? {} : { parent: openParent, forkStep: open.forkStep };
      branches.push({ ...open, ...position, ...fork, isReceived });
      newIds.set(open.id, id);
      continue;
    }

    const loaded = yield* loadOtherRun(ownRun, entry, (parent ?? own).timeline.spec.actions);
    if (typeof loaded === 'string' || (yield* findInvalidQuestion(loaded.scenario, page.language)) !== null) {
      report({ kind: 'badRuns' });
      continue;
    }

    const { scenario, timeline, cursor } = loaded;
    if (opened.some(({ setup }) => revealsSecretRule(scenario, setup.scenario))) continue;
    // A script is shown in the same way in all its versions.
    const source = loaded.source.kind === 'link' && own.setup.source.kind === 'link' ? own.setup.source : loaded.source;
    branches.push({
      ...position,
      timeline,
      cursor,
      stops: getStops(scenario),
      setup: { scenario, source },
      isReceived,
    });
  }

  const branchId = newIds.get(place.branchId);
  if (branchId === undefined || newIds.size < opened.length) {
    report({ kind: 'badRuns' });
    return place;
  }

  // A what-if may be named after the rule that it breaks.
  const hasSecret = branches.some(({ setup }) => setup.scenario.secret === true);
  const { branchName } = getTexts(page.language).shell;
  const named = hasSecret ? branches.map((branch) => ({ ...branch, name: branchName(branch.id) })) : branches;
  return { ...place, branches: named, branchId, besideId: newIds.get(place.besideId) ?? null };
}
