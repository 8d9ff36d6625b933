import { groupBy } from '#base/arrays.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { Address } from '#engine/simulation/types.ts';
import { findStoryStep } from '#story/rows.ts';
import { findFact, getReceived, getServerStates, type StoryStep, winsElection } from '#story/story-step.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { nameEntries, withLogsOf } from '#texts/describe/story/context.ts';
import { fillTemplate } from '#texts/template.ts';
import { ClusterView, dryRunRaftStep } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import {
  describeClientReply,
  describeVote,
  describeVoters,
  findStepDifference,
  type StepDifference,
} from './step-differences.ts';

/** The few words on a counterexample's lanes. They show what arrows and logs do not: votes, variables and replies. */

export interface LaneLabel {
  readonly step: number;
  readonly server: Address;
  readonly text: string;
  /** `instead` is what Raft does in place of the mistake. */
  readonly kind: 'plain' | 'mistake' | 'instead' | 'harm';
}

/** The first wrong decision, and how it differs from Raft's. */
export interface Mistake {
  readonly step: StoryStep;
  readonly difference: StepDifference | null;
  /** The same step under Raft. */
  readonly twin?: StoryStep;
}

/** The runs are compared only if the same server takes the same input in this step of both. */
export function compareMistake(step: StoryStep, context: StoryTextContext, raft: Timeline | undefined): Mistake {
  const twin = raft && findTwin(step, raft);
  if (raft === undefined || twin === undefined) return { step, difference: null };
  return {
    step,
    twin,
    difference: findStepDifference({ ...context, step }, { ...context, timeline: raft, step: twin }),
  };
}

/** Returns the step of the same number in another run, if the same server takes the same kind of input in it. */
export function findTwin(step: StoryStep, other: Timeline): StoryStep | undefined {
  const twin = other.steps < step.step ? undefined : findStoryStep(other, step.step);
  return twin !== undefined && summarizeInput(twin) === summarizeInput(step) ? twin : undefined;
}

function summarizeInput(step: StoryStep): string {
  const envelope = getReceived(step);
  return [step.host, step.action?.do, envelope?.from, envelope?.message.type].join();
}

function labelStep({ step, host }: StoryStep, text: string | null, kind: LaneLabel['kind']): LaneLabel[] {
  return host === null || text === null ? [] : [{ step, server: host, text, kind }];
}

/** Labels the successful replies to clients, and the votes if they matter. */
export function listPlainLabels(
  steps: readonly StoryStep[],
  showsVotes: boolean,
  context: StoryTextContext,
): LaneLabel[] {
  const replies = steps
    .filter(({ sent }) => sent.some(({ message }) => message.type === 'ClientResponse' && message.status === 'ok'))
    .flatMap((step) => labelStep(step, describeClientReply(step, context), 'plain'));
  return showsVotes ? [...replies, ...listVoteLabels(steps, context)] : replies;
}

/** Labels each vote once, although its reply may be repeated, or appear again in the step that saves the vote. */
function listVoteLabels(steps: readonly StoryStep[], context: StoryTextContext): LaneLabel[] {
  const votes = steps.flatMap((step) =>
    step.sent.flatMap(({ to, message }) =>
      message.type === 'RequestVoteResponse' && message.voteGranted ? { step, candidate: to, term: message.term } : [],
    ),
  );
  return groupBy(votes, ({ step, candidate, term }) => `${step.host} ${candidate} ${term}`).flatMap(([first]) =>
    labelStep(first.step, describeVote(first.candidate, context), 'plain'),
  );
}

export function listMistakeLabels({ step, difference }: Mistake, context: StoryTextContext): LaneLabel[] {
  const text = difference?.own ?? describeClientReply(step, context);
  return [...listCircumstances(step, difference, context), ...labelStep(step, text, 'mistake')];
}

/** Labels what Raft does in place of the mistake, under the same circumstances. */
export function listInsteadLabels({ twin, difference }: Mistake, context: StoryTextContext): LaneLabel[] {
  if (twin === undefined) return [];
  return [...listCircumstances(twin, difference, context), ...labelStep(twin, difference?.raft ?? null, 'instead')];
}

/** For a run that ends before its mistake, labels each candidate whose next timeout would start an election only under Raft. */
export function listComingMistakeLabels(
  step: number,
  { timeline, texts }: StoryTextContext,
): Record<'own' | 'raft', LaneLabel[]> {
  const world = timeline.worldAt(step);
  const ownView = new ClusterView(timeline.spec, world);
  const raftView = new ClusterView({ ...timeline.spec, broken: [] }, world);
  const stuck = listRaftStates(world).filter((server) => {
    const triesAgain = (view: ClusterView): boolean =>
      dryRunRaftStep(view, server, { type: 'ElectionTimerFired' }).server.currentTerm > server.currentTerm;
    return server.role === 'candidate' && triesAgain(raftView) && !triesAgain(ownView);
  });

  const { laneLabels } = texts.story;
  return {
    own: stuck.map(({ id }) => ({ step, server: id, text: laneLabels.ignoresTimeout, kind: 'mistake' })),
    raft: stuck.map(({ id }) => ({ step, server: id, text: laneLabels.triesAgain, kind: 'instead' })),
  };
}

/** Labels what makes a decision a mistake: whom the server should count, an unfinished write, or a candidate's older log. */
function listCircumstances(step: StoryStep, difference: StepDifference | null, context: StoryTextContext): LaneLabel[] {
  const labels: LaneLabel[] = [];
  const configuration = getServerStates(step)?.was.configuration;
  const changesMembers = listRaftStates(step).some(({ configurationIndex, log }) => configurationIndex > log.baseIndex);
  // An order, such as to remove a server, involves no counting and may replace the voters.
  const isOrder = step.action?.do === 'tell';
  if (
    changesMembers &&
    !isOrder &&
    configuration !== undefined &&
    configuration.voters.length > 0 &&
    difference?.aspect !== 'voters'
  )
    labels.push(...labelStep(step, describeVoters(configuration, context), 'plain'));

  const isWriting = step.scriptLine === null && step.after !== null && step.after.writes.length > 0;
  const isAboutFinishedWrite = difference?.aspect === 'disk';
  if (isWriting && !isAboutFinishedWrite)
    labels.push(...labelStep(step, context.texts.story.laneLabels.writing, 'plain'));

  const vote = findFact(step, 'VoteDecided')?.decision.values;
  if (difference?.aspect === 'answer' && vote !== undefined && vote.candidateLastLogTerm < vote.lastLogTerm) {
    const terms = { theirs: vote.candidateLastLogTerm, own: vote.lastLogTerm };
    labels.push(...labelStep(step, fillTemplate(context.texts.story.laneLabels.olderLastTerm, terms), 'plain'));
  }
  return labels;
}

/** Labels the last harm that a lane can show: a leader that should be none, or a wrong reply. */
export function listHarmLabels(steps: readonly StoryStep[], context: StoryTextContext): LaneLabel[] {
  const { laneLabels } = context.texts.story;

  const labels = steps.flatMap((step) =>
    step.violations.flatMap(({ invariant, index = 0, term = 0 }) => {
      if (invariant === 'electionSafety')
        return labelStep(step, fillTemplate(laneLabels.secondLeader, { term }), 'harm');
      if (winsElection(step) && (invariant === 'leaderCompleteness' || invariant === 'acknowledgedStays'))
        return labelStep(
          step,
          fillTemplate(laneLabels.lacksEntry, { entries: nameLostEntry(step, index, context) }),
          'harm',
        );
      if (invariant !== 'linearizability') return [];

      const reply = findStoryStep(context.timeline, getReceived(step)?.sentStep ?? 0);
      return reply === undefined ? [] : labelStep(reply, describeClientReply(reply, context), 'harm');
    }),
  );
  return labels.slice(-1);
}

/** Names the entry as a server that has committed it stores it, or else by its index. */
function nameLostEntry(step: StoryStep, index: number, context: StoryTextContext): string {
  const holder = listRaftStates(step).find(({ id, commitIndex }) => id !== step.host && commitIndex >= index);
  if (holder === undefined) return fillTemplate(context.texts.entryNames.entry, { first: index });
  return nameEntries({ log: holder.log, first: index, last: index }, withLogsOf([step], context));
}
