import { expect, it } from 'vitest';
import { performActions } from '#page/commands/action-command.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { navigateByArrowKey } from '#page/commands/arrow-keys.ts';
import { findAllSceneStops } from '#page/scene/quiz.ts';
import { editActions } from '#page/store/branches/action-edit.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { seekToCursor } from '#page/store/store.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { patternOf } from '../../text-patterns.ts';
import { app, timeline } from '../page.tsx';
import { presentScene, readHeadline, readWhatIf } from './what-ifs.ts';

const { scenePlayback, story, commandHistory } = en;

it('names the bug that the lecturer has switched on at every moment, and none of the scene’s actions', async () => {
  await presentScene('up-to-date-log');
  applySettings((scenario) => ({ ...scenario, broken: ['longerLogWins'] }), 'bug');
  const headlines = readWhatIf();

  const line = `${en.topbar.notRaft}: ${scenePlayback.inFull(scenePlayback.bugs([en.brokenRules.longerLogWins], []))}`;
  for (const { tag, above } of headlines) expect(`${tag}: ${above}`.slice(0, line.length)).toBe(line);
  expect(timeline().appliedActions.length).toBeGreaterThan(1);
  const refusal = headlines.find(({ below }) =>
    below?.startsWith(fillTemplate(story.deviations.refuses, { who: 'S5' })),
  );
  expect(refusal?.main).toMatch(/^S5 .* steps down\. S5 refuses/);
  expect(headlines.at(-1)?.main).toBe(scenePlayback.outcomes.violated(en.invariants.leaderCompleteness.title));
});

it('ends a read at a leader in the minority on why it cannot answer, and only then returns', async () => {
  await presentScene('two-leaders');
  seekToCursor(findAllSceneStops(app()).findLast(({ atUs }) => atUs <= 545_000) ?? app().cursor);
  const sentUs = app().cursor.atUs;
  performActions({
    do: 'tell',
    address: 101,
    order: { operation: { kind: 'get', key: 'x' }, server: 1, read: 'readIndex' },
  });

  const { main, below } = readWhatIf().at(-1) ?? {};
  expect(main).toBe(fillTemplate(commandHistory.fates.unanswered, { client: 'C1', command: '“get x”' }));
  expect(below).toMatch(patternOf(commandHistory.obstacles.current.unconfirmed, { server: 'S1' }));
  expect(below).toMatch(patternOf(commandHistory.obstacles.current.partition, { who: 'S3, S4 and S5' }));
  // The request, a heartbeat and its reply take 15 ms each.
  expect(app().cursor.atUs).toBe(sentUs + 45_000);

  navigateByArrowKey(1);
  await expect.poll(() => getCurrentRun(app()).kind).toBe('scene');
});

it('tells each row after a dropped vote request', async () => {
  await presentScene('first-election');
  performActions({ do: 'drop', message: { from: 1, to: 3, ordinal: 1, copy: 0 } });
  expect(readWhatIf().map(({ main }) => main)).toEqual([
    expect.stringMatching(patternOf(story.messages.lost, { who: 'S3' })),
    fillTemplate(story.elections.wins, { candidate: 'S1', term: 1 }),
    fillTemplate(story.elections.starts, { candidate: 'S3', term: 1 }),
    fillTemplate(story.elections.givesUp, { who: 'S3', count: 1, leader: 'S1' }),
    fillTemplate(en.leadership.leaders.followed, { server: 'S1', term: 1 }),
  ]);
});

it('names a changed setting, and a removed action', async () => {
  await presentScene('two-leaders', 4);
  applySettings((scenario) => ({ ...scenario, raft: { ...scenario.raft, preVote: true } }), 'pre-vote on');
  expect(readHeadline().above).toBe(scenePlayback.changes([scenePlayback.withSettings('pre-vote on')]));

  await presentScene('two-leaders', 4);
  editActions(
    new Map(
      timeline()
        .spec.actions.slice(0, 1)
        .map((placed) => [placed, []]),
    ),
    'without: x=7',
  );
  expect(readHeadline().above).toBe('without: x=7');
});

it('gives one name to crashing and restarting all servers', async () => {
  await presentScene('first-election');
  const servers = Array.from({ length: timeline().spec.servers }, (_, index) => index + 1);
  performActions(...(['crash', 'restart'] as const).flatMap((what) => servers.map((server) => ({ do: what, server }))));

  expect(readWhatIf().at(-1)?.above).toBe(scenePlayback.changes([en.actionGroups.crashAndRestartAll]));
});

it('names the scene’s cuts in an outcome that they have shaped', async () => {
  await presentScene('old-term-trap', 7);
  performActions({ do: 'restart', server: 5 });

  expect(readWhatIf().at(-1)?.below).toContain(en.branches.stillCut(['S1 → S2, S3 and S4']));
});

it('does not call the user’s own partition a cut from before', async () => {
  await presentScene('two-leaders', 4);
  performActions({
    do: 'partition',
    groups: [
      [1, 3],
      [2, 4, 5],
    ],
  });

  expect(readWhatIf().at(-1)?.below).not.toMatch(patternOf(en.branches.stillCut(['{cuts}'])));
});

it('keeps a violated rule out of the line that names the bug', async () => {
  await presentScene('old-term-trap', 7);
  applySettings((scenario) => ({ ...scenario, broken: ['commitOldTerm'] }), 'bug');
  const headlines = readWhatIf();

  const question = scenePlayback.inFull(scenePlayback.bugs([en.brokenRules.commitOldTerm], []));
  expect(new Set(headlines.map(({ above }) => above))).toEqual(new Set([question]));
  expect(headlines.some(({ kind, below }) => kind === 'whatIf' && /is violated at \d+ ms/.test(below ?? ''))).toBe(
    true,
  );
});
