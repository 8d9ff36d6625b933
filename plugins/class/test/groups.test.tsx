import { act, render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { Headline } from '#page/headline/headline.tsx';
import { openSceneByRef } from '#page/scene/playlist.ts';
import { advanceScene } from '#page/scene/presenting.ts';
import { findOriginalSceneBranch } from '#page/store/current-run.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore, seekToCursor } from '#page/store/store.ts';
import { fillTemplate } from '#texts/template.ts';
import { getRoundPosition, NO_OPTION, YES_OPTION } from '../src/model/decisions.ts';
import type { AnswerCounts } from '../src/model/protocol.ts';
import { startClassController } from '../src/state/class-controller.ts';
import { classroomStore, INITIAL_CLASSROOM_STATE } from '../src/state/class-store.ts';
import {
  applyGroupDecisions,
  buildGroupPhoneViews,
  getGroupDecisionHeadline,
  getPendingDecisions,
  getUpcomingDecisions,
} from '../src/state/group-decisions.ts';
import { ClassAnswers } from '../src/view/class-slots.tsx';
import { en } from './texts.ts';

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

/** Lets `yes` students of S2 and of S3 grant a second vote in term 1. */
async function voteTwice(yes: number): Promise<void> {
  await open('class-is-the-cluster');
  decide();
  decide({}, { [YES_OPTION]: yes }, { [YES_OPTION]: yes });
}

it('stops at a round of decisions on the way to the next stop, also with reduced motion', async () => {
  await open('class-is-the-cluster');
  startClassController();
  const first = getUpcomingDecisions(appStore.getState(), classroomStore.getState());
  const getPending = () => getPendingDecisions(appStore.getState(), classroomStore.getState());

  for (let presses = 0; presses < 3 && getPending().length === 0; presses++) await advanceScene();

  expect(first).not.toEqual([]);
  expect(getPending()).toEqual(first);
});

const VOTED_TWICE = en.theClass.votedTwice('S2 and S3', 'S1', 'S5', 1);

it.each([
  [5, en.theClass.split(5, 0)],
  [4, ''],
])('says who voted twice, and shows the counts of a group of %i only if it is large enough', async (yes, counts) => {
  await voteTwice(yes);
  expect(headline()).toMatchObject({
    above: en.theClass.unlikeRaft,
    main: VOTED_TWICE,
    below: en.theClass.raftWould.vote.no('S1, S2, S3, S4'),
  });
  const { container } = render(<ClassAnswers>{null}</ClassAnswers>);
  const rows = [...container.querySelectorAll('.class-against')].map(({ textContent }) => textContent);
  expect(rows).toEqual([`S2 Yes${counts}`, `S3 Yes${counts}`]);
});

it('says what came of the second votes, until the next stop', async () => {
  await voteTwice(1);
  const timeline = currentTimeline(appStore.getState());
  timeline.extendTo({ atUs: 110_000 });
  const seekTo = (rule: string): void =>
    appStore.getState().seekStep(timeline.violations.findLast(({ invariant }) => invariant === rule)?.step ?? 0);
  seekTo('termsAndVotes');
  expect(headline()).toMatchObject({ main: VOTED_TWICE });
  seekTo('electionSafety');
  expect(headline()).toEqual({
    kind: 'broken',
    above: '',
    main: `${VOTED_TWICE} ${en.theClass.outcome(fillTemplate(en.findings.electionSafety, { first: 'S5', second: 'S1', term: 1 }))}`,
    below: en.theClass.breaks(en.invariants.electionSafety.title),
  });
  const { container } = render(<Headline />);
  const getKind = () => container.querySelector('.headline')?.getAttribute('data-kind');
  expect(getKind()).toBe('broken');
  for (const [atUs, kind] of [
    [99_000, 'stop'],
    [105_000, 'state'],
  ] as const) {
    act(() => appStore.getState().seekTime(atUs));
    expect([getKind(), headline()]).toEqual([kind, null]);
  }
});

it('says that a vote went to a candidate with an older log', async () => {
  await open('class-is-the-cluster');
  while (!toNextRound().some(({ kind, message }) => kind === 'vote' && message.from === 4)) decide();
  decide({}, { [YES_OPTION]: 1 });
  expect(headline()?.main).toBe(en.theClass.culprit.vote.yes('S2', 'S4', 2));
});

it('shows each group only what its own server knows', async () => {
  await open('class-is-the-cluster');
  decide();
  const round = toNextRound();
  const views = buildGroupPhoneViews(appStore.getState(), round);
  expect(views.map(({ logs }) => logs?.rows.map(({ name }) => name))).toEqual([['S1'], ['S2'], ['S3'], ['S4'], ['S5']]);
  expect(views[1]).toMatchObject({
    above: [
      en.theClass.wantsVote('S5', 1),
      en.theClass.itsLog(0, 0),
      en.theClass.yourLog(0, 0),
      en.theClass.votedFor('S1', 1),
    ].join(' '),
    question: en.theClass.ask.vote,
    options: [en.theClass.yes, en.theClass.no],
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
