import { expect, test } from 'vitest';
import { interpreterPort } from '#scenario/code.ts';
import { en } from '../../../../english.ts';
import { runTimeline } from '../../../../run-timeline.ts';
import { History } from '../history.ts';
import { checkCards } from './check-cards.ts';
import { RARE_RUNS } from './rare-runs.ts';

const {
  eventTitles: titles,
  eventSentences: said,
  decisions: { whys },
} = en;

/** What the cards of 500 random runs have never shown. */
const RARE_MESSAGES = [
  ...[titles.diskChanged, titles.diskWorks, titles.SwitchesSet, titles.editOrdered].map((title) => `${title}.`),
  ...[said.MessageShortened, said.shortenedToNothing, said.ClockSet, said.clockForward, said.clockBack, said.diskHangs],
  ...[said.Joined, said.DiskWiped, said.EditedByHand, said.EditRefused, said.CodeFailed, said.VoteWithheld],
  ...[said.LogRegained, said.FollowerLostLog, said.replaced, said.ordered],
  ...[whys.votesAreForgotten, whys.snapshotPossible, whys.nothingApplied, whys.nothingNewApplied],
  ...[whys.changesAreOff, whys.transfersAreOff, whys.nothingToHandOver],
];

test('the cards that random runs do not produce are true', async () => {
  await interpreterPort.load();
  const checks = Object.values(RARE_RUNS).map((scenario) => {
    const timeline = runTimeline(scenario, { atUs: 1_000_000 });
    return checkCards(timeline, new History(timeline.spec).advanceTo(timeline.steps));
  });
  expect(checks.flatMap(({ problems }) => problems)).toEqual([]);
  expect(RARE_MESSAGES.filter((message) => !checks.some(({ messages }) => messages.has(message)))).toEqual([]);
});
