import { type AsyncJob, type Job, withProgress } from '#base/job.ts';
import { stateHashIncrementally } from '#engine/cluster/encode.ts';
import { prepareScenario } from '#scenario/checks/check-code.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import type { RunLink } from '#scenario/links/link.ts';
import { applyScenarioPatch, createScenarioPatch, type LinkOriginal } from '#scenario/links/link-screen.ts';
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

/** Returns the received run if the current one answers it, however many what-ifs lie between the two. */
function findAnsweredBranch(state: Disclosed['state']): Branch | null {
  const received = findReceivedBranch(state);
  const { base } = getCurrentRun(state);
  return received?.id === state.branchId || base === 'task' || base === 'recording' ? null : received;
}

/** Returns the last step that two branches share: the earliest fork on the way from one to the other. */
function findSharedStep(state: Disclosed['state'], other: Branch): number {
  const [own, others] = [listLineage(state), listLineage({ ...state, branchId: other.id })];
  const way = [...own, ...others].filter((branch) => own.includes(branch) !== others.includes(branch));
  return Math.min(...way.map(({ forkStep }) => forkStep));
}

export const writeOriginal: FieldWriter = async ({ state, hasOriginal }, { rule }) => {
  // A comparison has both runs already, and the rule editor opens runs of its own.
  if (!hasOriginal || getBesideBranch(state) !== null || rule !== undefined) return {};
  return { original: (await runJob(describeOriginal(state))) ?? undefined };
};

/** Returns null if the current run is neither a reply nor a what-if with a way back. */
function* describeOriginal(state: Disclosed['state']): Job<LinkOriginal | null> {
  const original = findAnsweredBranch(state) ?? findReceivedOriginal(state) ?? getCurrentRun(state).original;
  const run = original && describeRun(state, original);
  if (original === null || run === null) return null;

  const forkStep = findSharedStep(state, original);
  const { step, atUs, tie } = original.cursor;
  const cursor = { step, atUs, ...(tie !== undefined && { tie }) };
  const described = { run, forkStep, cursor, fingerprint: yield* computeFingerprint(original.timeline, cursor) };

  const { writtenAs } = original;
  return writtenAs === undefined || state.scenario.script === undefined ? described : { ...described, writtenAs };
}

function describeRun(state: Disclosed['state'], original: Branch): LinkOriginal['run'] | null {
  const scenario = getBranchScenario(state, original);
  const { source } = original.setup ?? state;

  if (listLineage(state).some(({ isDetour }) => isDetour)) return null;
  if (source.kind === 'scene' && hasOnlyOwnActions(scenario, original.timeline))
    return { scene: source.id, variant: source.variant };

  // An earlier text of the user's own may have comments that they have deleted since.
  const isOtherText = scenario.script?.text !== state.scenario.script?.text;
  if (isOtherText && findReceivedBranch(state) === null) return null;

  return createScenarioPatch(
    toScenarioWithActions(state.scenario, getCurrentBranch(state).timeline),
    toScenarioWithActions(scenario, original.timeline),
  );
}

/** Simulates up to the cursor's step or time, whichever comes first, and yields its progress from 0 to 1. */
function* computeFingerprint(timeline: Timeline, { step, atUs }: RunCursor): Job<string, number | undefined> {
  while (timeline.extendTo({ steps: step, atUs, maxSteps: STEPS_PER_BUDGET_CHECK }) > 0) yield timeline.steps / step;

  return yield* withProgress(stateHashIncrementally(timeline.worldAt(Math.min(step, timeline.steps))), () => undefined);
}

export interface OriginalRun {
  readonly scenario: Scenario;
  readonly source: ScenarioOrigin;
  readonly timeline: Timeline;
  readonly cursor: RunCursor;
  readonly forkStep: number;
  readonly writtenAs: string | undefined;
}

/** Restores the run that the sender had, unless this version cannot read it or runs it differently. */
export async function* loadOriginal(
  whatIf: Scenario,
  original: LinkOriginal,
): AsyncJob<OriginalRun | 'damaged' | 'differs', number | undefined> {
  const { run, forkStep, cursor, fingerprint, writtenAs } = original;
  const isScene = 'scene' in run;
  const parsed = await (isScene
    ? loadSceneScenario(run.scene, run.variant)
    : prepareScenario(applyScenarioPatch(whatIf, run)));
  if (!parsed.ok) return 'damaged';

  const scenario = parsed.value;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  if ((yield* computeFingerprint(timeline, cursor)) !== fingerprint) return 'differs';

  const source: ScenarioOrigin = isScene ? { kind: 'scene', id: run.scene, variant: run.variant } : { kind: 'link' };
  return {
    scenario,
    source,
    timeline,
    forkStep,
    writtenAs,
    cursor: { ...cursor, ...clampCursorToRun(timeline, cursor) },
  };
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
