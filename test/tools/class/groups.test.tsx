import { afterEach, beforeAll, expect, it } from 'vitest';
import { findOriginalSceneBranch } from '../../../src/page/state/branching.ts';
import { openSceneByRef } from '../../../src/page/state/playlist.ts';
import { appStore, currentTimeline, seekToCursor } from '../../../src/page/state/store.ts';
import { loadMessages } from '../../../src/texts/index.ts';
import { getRoundPosition, NO_OPTION, YES_OPTION } from '../../../src/tools/class/model/decisions.ts';
import type { AnswerCounts } from '../../../src/tools/class/model/protocol.ts';
import { classroomStore, INITIAL_CLASSROOM_STATE } from '../../../src/tools/class/state/class-store.ts';
import {
  applyGroupDecisions,
  buildGroupPhoneViews,
  getGroupDecisionHeadline,
  getPendingDecisions,
  getUpcomingDecisions,
} from '../../../src/tools/class/state/group-decisions.ts';

beforeAll(() => loadMessages('en'));
afterEach(() => classroomStore.setState(INITIAL_CLASSROOM_STATE));

const headline = () => getGroupDecisionHeadline(appStore.getState(), classroomStore.getState());

async function open(id: string): Promise<void> {
  await openSceneByRef({ id, variant: null });
  classroomStore.setState({ ...INITIAL_CLASSROOM_STATE, salt: 'salt', playsServers: true });
}

function toNextRound() {
  seekToCursor(
    getRoundPosition(getUpcomingDecisions(appStore.getState(), classroomStore.getState())) ?? { step: 0, atUs: 0 },
  );
  return getPendingDecisions(appStore.getState(), classroomStore.getState());
}

/** Submits the answer counts of the student groups that play S1, S2 and so on. */
function decide(...groups: readonly AnswerCounts[]): void {
  const round = toNextRound();
  classroomStore.setState({
    deciding: { poll: 'poll', endsAtMs: null, isOver: true, hands: {} },
    heard: { poll: groups },
  });
  applyGroupDecisions(classroomStore.getState(), round);
}

async function secondVoteOfS2(yes: number) {
  await open('class-is-the-cluster');
  decide();
  decide({}, { [YES_OPTION]: yes });
  const afterRound = headline();
  const timeline = currentTimeline(appStore.getState());
  timeline.extendTo({ atUs: 50_000 });
  appStore.getState().seekStep(timeline.violations[0]?.step ?? 0);
  return [afterRound?.above, headline()];
}

it('names a group of five that has broken a safety rule', async () => {
  expect(await secondVoteOfS2(5)).toEqual([
    'The class decides against Raft.',
    { above: 'The group of S2 voted for S5 in term 1.' },
  ]);
});

it('names only the rule if the group had fewer than five answers', async () => {
  expect(await secondVoteOfS2(4)).toEqual(['', { above: '', below: '' }]);
});

it('shows each group only what its own server knows', async () => {
  await open('class-is-the-cluster');
  decide();
  const round = toNextRound();
  const views = buildGroupPhoneViews(appStore.getState(), round);
  expect(views.map(({ logs }) => logs?.rows.map(({ name }) => name))).toEqual([['S1'], ['S2'], ['S3'], ['S4'], ['S5']]);
  expect(views[1]).toMatchObject({
    above: 'S5 wants your vote for term 1. Its log is empty. Your log is empty. You voted for S1 in term 1.',
    question: 'Grant your vote?',
    options: ['Yes', 'No'],
  });
  expect(views[4]?.options).toEqual([]);
});

it('keeps the stops of the class scene after a mistake, and suspends those of any other scene', async () => {
  const isWhatIf = async (id: string): Promise<boolean> => {
    await open(id);
    decide({}, { [NO_OPTION]: 9 });
    return findOriginalSceneBranch(appStore.getState()) !== null;
  };
  expect([await isWhatIf('class-is-the-cluster'), await isWhatIf('first-election')]).toEqual([false, true]);
});
