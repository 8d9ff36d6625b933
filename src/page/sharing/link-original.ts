import { type AsyncJob, type Job, withProgress } from '#base/job.ts';
import { stateHashIncrementally } from '#engine/cluster/encode.ts';
import { prepareScenario } from '#scenario/checks/check-code.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import type { RunLink } from '#scenario/links/link.ts';
import { applyScenarioPatch, createScenarioPatch, type LinkOtherRun } from '#scenario/links/link-screen.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { runJob } from '#scheduler/run-job.ts';
import { getTexts, type Language } from '#texts/index.ts';
import { shareActions } from '#timeline/editing/lapsed-actions.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import { getBranchScenario, withNewBranch } from '../store/branches/branching.ts';
import { getBesideBranch } from '../store/branches/comparison.ts';
import { hasOnlyOwnActions, toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import {
  findReceivedBranch,
  findReceivedOriginal,
  getCurrentBranch,
  getCurrentRun,
  listLineage,
  listLinkedBranches,
  type RunState,
} from '../store/current-run.ts';
import type { Disclosed } from '../store/link-types.ts';
import { clampCursorToRun, STEPS_PER_BUDGET_CHECK } from '../store/playback/playhead.ts';
import type { Branch, RunCursor, RunDocument, ScenarioOrigin } from '../store/types.ts';
import type { FieldWriter } from './link-parts.ts';

/**
 * Converts between the run that a what-if has left and what its link says about that run.
 *
 * For example, a user removes a line of the code in free play. The link's own run has the code, and its `original` is the
 * patch `{ members: { code: null } }` with the moment to return to. The recipient's place has the original as its first branch,
 * and the link's run as a what-if of it.
 */

/** Returns the received run that the current one answers, however many what-ifs of the user's lie between the two. */
function findAnsweredBranch(state: Disclosed['state']): Branch | null {
  const linked = listLinkedBranches(state);
  const { base } = getCurrentRun(state);
  if (linked.includes(getCurrentBranch(state)) || base === 'task' || base === 'recording') return null;
  return listLineage(state).find((branch) => linked.includes(branch)) ?? findReceivedBranch(state);
}

/** Returns the run that the user's what-if has left. Setting up a cluster of one's own is no what-if. */
function findLeftBranch(state: Disclosed['state']): Branch | null {
  const { base, original } = getCurrentRun(state);
  return base === 'free' && getCurrentBranch(state).isSetup === true ? null : original;
}

/** Returns the run that a link carries as `original`. Null unless it is of a reply, or of a what-if with a way back. */
export function findLinkedOriginal({ state, hasOriginal }: Disclosed, { rule }: LinkViewOptions): Branch | null {
  // A comparison has both runs already, and the rule editor opens runs of its own.
  if (!hasOriginal || getBesideBranch(state) !== null || rule !== undefined) return null;
  if (listLineage(state).some(({ isDetour }) => isDetour)) return null;
  return findAnsweredBranch(state) ?? findReceivedOriginal(state) ?? findLeftBranch(state);
}

/** Returns the last step that two branches share: the earliest fork on the way from one to the other. */
export function findSharedStep(state: Disclosed['state'], one: Branch, other: Branch): number {
  const ones = listLineage({ ...state, branchId: one.id });
  const others = listLineage({ ...state, branchId: other.id });
  const way = [...ones, ...others].filter((branch) => ones.includes(branch) !== others.includes(branch));
  return Math.min(...way.map(({ forkStep }) => forkStep));
}

export const writeOriginal: FieldWriter = async (content, view) => {
  const original = findLinkedOriginal(content, view);
  if (original === null) return {};

  const { state } = content;
  const whatIf = getCurrentBranch(state);
  const { writtenAs } = original;
  return {
    original: {
      ...(await runJob(describeOtherRun(state, whatIf, original))),
      forkStep: findSharedStep(state, whatIf, original),
      ...(writtenAs !== undefined && state.scenario.script !== undefined && { writtenAs }),
    },
  };
};

/** Describes a further run of a link whose own run is `own`. */
export function* describeOtherRun(state: Disclosed['state'], own: Branch, other: Branch): Job<LinkOtherRun> {
  const { step, atUs, tie } = other.id === state.branchId ? state.cursor : other.cursor;
  const cursor = { step, atUs, ...(tie !== undefined && { tie }) };
  const { source } = other.setup ?? state;
  const isScene =
    source.kind === 'scene' &&
    other.parent === null &&
    hasOnlyOwnActions(getBranchScenario(state, other), other.timeline);

  const run = isScene
    ? { scene: source.id, variant: source.variant }
    : createScenarioPatch(getBranchRun(state, own), getBranchRun(state, other));
  return { run, cursor, fingerprint: yield* computeFingerprint(other.timeline, cursor) };
}

/** Returns a branch's scenario with its actions. */
export function getBranchRun(state: RunState, branch: Branch): Scenario {
  return toScenarioWithActions(getBranchScenario(state, branch), branch.timeline);
}

/** Simulates up to the cursor's step or time, whichever comes first, and yields its progress from 0 to 1. */
function* computeFingerprint(timeline: Timeline, { step, atUs }: RunCursor): Job<string, number | undefined> {
  while (timeline.extendTo({ steps: step, atUs, maxSteps: STEPS_PER_BUDGET_CHECK }) > 0) yield timeline.steps / step;

  return yield* withProgress(stateHashIncrementally(timeline.worldAt(Math.min(step, timeline.steps))), () => undefined);
}

export interface OtherRun {
  readonly scenario: Scenario;
  readonly source: ScenarioOrigin;
  readonly timeline: Timeline;
  readonly cursor: RunCursor;
}

export interface OriginalRun extends OtherRun {
  readonly forkStep: number;
  readonly writtenAs: string | undefined;
}

/**
 * Restores the run that the sender had, unless this version cannot read it or runs it differently. It shares those of
 * its actions that are among `known`.
 */
export async function* loadOtherRun(
  own: Scenario,
  { run, cursor, fingerprint }: LinkOtherRun,
  known: Timeline['spec']['actions'] = [],
): AsyncJob<OtherRun | 'damaged' | 'differs', number | undefined> {
  const isScene = 'scene' in run;
  const parsed = await (isScene
    ? loadSceneScenario(run.scene, run.variant)
    : prepareScenario(applyScenarioPatch(own, run)));
  if (!parsed.ok) return 'damaged';

  const scenario = parsed.value;
  const timeline = Timeline.of(shareActions(scenarioToSpec(scenario), known));
  if ((yield* computeFingerprint(timeline, cursor)) !== fingerprint) return 'differs';

  const source: ScenarioOrigin = isScene ? { kind: 'scene', id: run.scene, variant: run.variant } : { kind: 'link' };
  return { scenario, source, timeline, cursor: { ...cursor, ...clampCursorToRun(timeline, cursor) } };
}

/** Adds the link's own run to the fresh place of its original, and switches to it. */
export function branchFromOriginal(
  opened: RunDocument,
  original: OriginalRun,
  { scenario, branch }: RunLink,
  language: Language,
): RunDocument {
  const whatIf = {
    name: branch ?? getTexts(language).shell.branchName(2),
    timeline: Timeline.of(shareActions(scenarioToSpec(scenario), original.timeline.spec.actions)),
    forkStep: original.forkStep,
    cursor: { step: 0, atUs: 0 },
    isReceived: true,
  };

  // A what-if with other settings carries its own scenario. One with only other actions shares the original's.
  const { members } = createScenarioPatch(original.scenario, scenario);
  const hasOwnSettings = Object.keys(members).some((name) => name !== 'beats');

  const { source } = opened;
  const { cursor, writtenAs } = original;
  if (!hasOwnSettings) return withNewBranch({ ...opened, cursor }, whatIf, getStops(scenario));

  const branches = [{ ...getCurrentBranch(opened), writtenAs, setup: { scenario: original.scenario, source } }];
  const setup: Branch['setup'] = { scenario, source: source.kind === 'link' ? source : { kind: 'link' } };
  const next = { ...withNewBranch({ ...opened, cursor, branches }, { ...whatIf, setup }), ...setup };

  // A reply that has edited a script is a later version of it, which plays its own lines.
  const isVersion = 'script' in members && findScriptEnd(whatIf.timeline.spec) !== null;
  return isVersion ? { ...next, branches: next.branches.map((each) => ({ ...each, parent: null })) } : next;
}
