import { isDeepEqual } from '#base/deep-equal.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterSpec, WireMessage } from '#engine/cluster/types.ts';
import { listNotRaftReasons } from '#picture/not-raft.ts';
import { getVisibleBrokenRules } from '#scenario/types.ts';
import { nameChanges } from '#texts/describe/action-groups.ts';
import type { TextContext } from '#texts/types.ts';
import { listDrivenSequences } from '#timeline/driven-steps.ts';
import { anchorToTime } from '#timeline/editing/edit.ts';
import { listScriptReleases } from '#timeline/source-map.ts';
import { findSteeringCommand, startsUserAction } from '#timeline/steering.ts';
import type { AppliedAction, Timeline } from '#timeline/timeline.ts';
import { getBranchScenario } from '../store/branches/branching.ts';
import { getCurrentBranch, isShownToOthers, listLineage } from '../store/current-run.ts';
import type { AppState, Branch } from '../store/types.ts';

/** Tells the user's changes in a what-if from what its original would have done anyway. */

/** Returns the what-ifs that lead from the original to the current run, each with the run that it branched from. */
function listForks(state: AppState, original: Branch): (readonly [branch: Branch, parent: Branch])[] {
  const lineage = listLineage(state);
  const length = lineage.findIndex(({ id }) => id === original.id);
  return lineage
    .slice(0, length)
    .map((branch, position) => [branch, lineage[position + 1] ?? original] as const)
    .reverse();
}

const toSettings = ({ actions: _, script: __, broken: ___, ...settings }: ClusterSpec): object => settings;

/** Whether two runs differ in more than their actions and broken rules. */
function haveOtherSettings({ timeline: a }: Branch, { timeline: b }: Branch): boolean {
  return !isDeepEqual(toSettings(a.spec), toSettings(b.spec));
}

/** Returns the actions that the user has added or moved, as far as the what-if has applied them. */
export function listOwnActions(state: AppState, original: Branch): AppliedAction[] {
  const { timeline } = getCurrentBranch(state);
  const [first] = listForks(state, original)[0] ?? [];
  // After a reload, the run may not have been simulated as far as its fork.
  if (first === undefined || first.forkStep > timeline.steps) return [];

  // Leaving a script first restarts the timers that it had frozen.
  const { forkStep } = first;
  const releases = listScriptReleases(original.timeline.spec, timeline.worldAt(forkStep));
  const isRelease = ({ step, action }: AppliedAction): boolean => isDeepEqual(action, releases[step - forkStep - 1]);

  // An edit keeps a later action's time. After a reload, the two runs have equal actions instead of the same ones.
  const isKept = (placed: ClusterPlacedAction, planned: ClusterPlacedAction): boolean =>
    isDeepEqual(placed.action, planned.action) &&
    [planned, anchorToTime(original.timeline, planned, -1)].some(({ place }) => isDeepEqual(place, placed.place));
  const planned = original.timeline.spec.actions;
  const kept = new Set<ClusterAction>(
    timeline.spec.actions
      .filter((placed) => planned.some((other) => isKept(placed, other)))
      .map(({ action }) => action),
  );

  // The user may do just what the scene would have done next.
  const isFirstInput = ({ step, action }: AppliedAction): boolean =>
    step === forkStep + releases.length + 1 &&
    first.setup === undefined &&
    planned.every((other) => other.action !== action);
  return timeline.appliedActions.filter(
    (applied) => applied.step > forkStep && !isRelease(applied) && (!kept.has(applied.action) || isFirstInput(applied)),
  );
}

/**
 * Returns the run without the user's changes. Acting in the past also leaves out the original's later actions, and what
 * those would have done is no effect of the change. That run is then the what-if without its own actions.
 */
export function getUnchangedRun(state: AppState, original: Branch): Timeline {
  const { timeline } = getCurrentBranch(state);
  const own = listOwnActions(state, original);
  const unchangedSteps = countUnchangedSteps(state, original);
  const releaseCount = unchangedSteps - findForkStep(state, original);

  const hasOnlyActed = listForks(state, original).every(([{ setup }]) => setup === undefined);
  if (!hasOnlyActed || own[0]?.step !== unchangedSteps + 1) return original.timeline;

  const ownActions = new Set(own.map(({ action }) => action));
  const others = timeline.spec.actions.filter(({ action }) => !ownActions.has(action));
  const keepsLaterActions = others.length >= original.timeline.spec.actions.length + releaseCount;
  return keepsLaterActions ? original.timeline : timeline.branchWithActionList(unchangedSteps, others);
}

/** Returns the rules that are broken in the what-if, and not in its original. */
export function listOwnBrokenRules(state: AppState, original: Branch): ReturnType<typeof getVisibleBrokenRules> {
  const before = getBranchScenario(state, original).broken ?? [];
  return getVisibleBrokenRules(state.scenario).filter((rule) => !before.includes(rule));
}

/** The headline names only this many of the user's changes: wiped disks, and then the most recent. */
const MAX_NAMED_CHANGES = 3;

function describeOwnActions(state: AppState, own: readonly AppliedAction[], { texts, name }: TextContext): string[] {
  const { timeline } = getCurrentBranch(state);
  const { spec } = timeline;
  const past = summarizeDrivenSequences(own.filter(({ action }) => startsUserAction(spec, action)))
    .filter(({ step }) => step <= state.cursor.step)
    .map(({ action, step }) => ({
      action,
      partOf: findSteeringCommand(spec, action)?.name,
      atUs: timeline.index.atUs(step),
      findMessage: () => ('message' in action ? findMessageOfStep(timeline, step) : undefined),
    }));

  // A repeated command is named once.
  const changes = nameChanges(past, { texts, name, serverCount: spec.servers });
  // A wiped disk voids Raft's guarantees, so it explains a violation where no later change does.
  const isWipe = ({ first }: (typeof changes)[number]): boolean => first.action.do === 'wipe';
  const kept = changes.toSorted((a, b) => Number(isWipe(a)) - Number(isWipe(b))).slice(-MAX_NAMED_CHANGES);
  const named = [...new Set(changes.filter((change) => kept.includes(change)).map(({ text }) => text))];
  const unnamed = new Set(changes.map(({ text }) => text).filter((text) => !named.includes(text)));
  return unnamed.size === 0 ? named : [...named, texts.scenePlayback.moreChanges(unnamed.size)];
}

/** Replaces what the driver has played without a name, such as an entry's ending, by the timeouts in it. */
function summarizeDrivenSequences(own: readonly AppliedAction[]): AppliedAction[] {
  const driven = new Set(listDrivenSequences(own).flat());
  return own.flatMap((applied): AppliedAction[] => {
    const { action, step } = applied;
    if (!driven.has(applied) || action.do === 'fireTimer') return [applied];
    return action.do === 'takeTimer' ? [{ step, action: { ...action, do: 'fireTimer' } }] : [];
  });
}

function findMessageOfStep(timeline: Timeline, step: number): WireMessage | undefined {
  const facts = timeline.eventsOf(step).map(({ fact }) => fact);
  return facts.find((fact) => 'envelope' in fact)?.envelope.message;
}

/** Returns the step after which the current run has left its original. */
export function findForkStep(state: AppState, original: Branch): number {
  return listForks(state, original)[0]?.[0].forkStep ?? 0;
}

/** Counts the steps before the user's first change. Leaving a script first restarts the timers that it had frozen. */
export function countUnchangedSteps(state: AppState, original: Branch): number {
  const forkStep = findForkStep(state, original);
  const world = getCurrentBranch(state).timeline.worldAt(forkStep);
  return forkStep + listScriptReleases(original.timeline.spec, world).length;
}

/** Returns the line above a what-if's headline: what the user has changed up to the cursor, and whether that is Raft. */
export function describeWhatIf(
  state: AppState,
  original: Branch,
  context: TextContext,
): { readonly tag: string; readonly above: string } {
  const { texts } = context;
  const { whatIf, changes, bugs, withSettings } = texts.scenePlayback;
  const { name: title, isDetour = false, timeline } = getCurrentBranch(state);

  const before = listNotRaftReasons(getBranchScenario(state, original), original.timeline, original.cursor.step, texts);
  const reasons = listNotRaftReasons(state.scenario, timeline, state.cursor.step, texts);
  const rules = listOwnBrokenRules(state, original).map((rule) => texts.brokenRules[rule]);
  const isRaft = rules.length === 0 && reasons.every((reason) => before.includes(reason));
  const toLine = (question: string) =>
    isRaft
      ? { tag: whatIf, above: question }
      : { tag: texts.topbar.notRaft, above: texts.scenePlayback.inFull(question) };

  // The actions of a counterexample, or of a scene that is replayed under other code, are not the speaker's.
  const presentsEdit = isShownToOthers(state) && timeline.spec.code?.text !== original.timeline.spec.code?.text;
  const { source } = state;
  const isNewCluster = isDetour && isRaft && source.kind === 'custom' && source.example === undefined;
  if (isNewCluster && !presentsEdit) return toLine(changes([texts.scenePlayback.newCluster(timeline.spec.servers)]));
  if (isDetour || presentsEdit) return { tag: isRaft ? whatIf : texts.topbar.notRaft, above: title };

  const isFixed = ([branch, parent]: readonly [Branch, Branch]): boolean =>
    parent.timeline.spec.broken.some((rule) => !branch.timeline.spec.broken.includes(rule));
  const variants = listForks(state, original).filter((fork) => haveOtherSettings(...fork) || isFixed(fork));
  const own = listOwnActions(state, original);
  const settings = variants.map(([{ name }]) => name).join(texts.common.signs.part);
  const actions = [
    ...(variants.length > 0 ? [withSettings(settings)] : []),
    ...describeOwnActions(state, own, context),
  ];

  if (rules.length > 0) return toLine(bugs(rules, actions));
  if (actions.length > 0) return toLine(changes(actions));
  // What is left is an action that was removed, which the what-if's name says.
  return { tag: whatIf, above: own.length === 0 ? title : '' };
}
