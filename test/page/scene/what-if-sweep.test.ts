import { expect, it } from 'vitest';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterAction, World } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { isClient } from '#engine/simulation/types.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { performActions } from '#page/commands/action-command.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import type { HeadlineContent } from '#page/headline/headline-content.ts';
import { findAllSceneStops } from '#page/scene/quiz.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { seekToCursor } from '#page/store/store.ts';
import { NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import { getViolationConsequence, sortViolations } from '#story/consequence.ts';
import { describeUserAction } from '#texts/describe/actions.ts';
import { en } from '#texts/en/index.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { app, timeline, world } from '../page.tsx';
import { BUGS, formatHeadline, presentRandomWhatIf, presentScene, readWhatIf } from './what-ifs.ts';

const LECTURES = ['lecture', 'short-lecture', 'short-lecture-2'] as const;
const SCENE_IDS = [...new Set(LECTURES.flatMap((name) => NAMED_PLAYLISTS[name]).map(({ id }) => id))];

/** Returns a crash, a partition, a dropped message, a command and a read, as far as the moment allows them. */
function listInterventions(now: World, dice: RandomStream): ClusterAction[] {
  const servers = listRaftStates(now).map(({ id }) => id);
  const running = servers.filter((id) => now.hosts.some(({ address, up }) => address === id && up));
  const leaders = listRaftStates(now).filter(({ id, role }) => role === 'leader' && running.includes(id));
  const pickServer = (): number => dice.pick([...running, ...leaders.flatMap(({ id }) => running.map(() => id))]);
  const client = now.hosts.find(({ address }) => isClient(address))?.address;
  const isQueued = (envelope: object): boolean =>
    now.hosts.some(({ inbox }) => inbox.some((item) => item === envelope));
  const messages = messagesInFlight(now).filter((envelope) => !envelope.doomed && !isQueued(envelope));
  if (running.length === 0) return [];

  const actions: ClusterAction[] = [{ do: 'crash', server: pickServer() }];
  const alone = pickServer();
  if (servers.length > 1) actions.push({ do: 'partition', groups: [[alone], servers.filter((id) => id !== alone)] });
  if (messages.length > 0) actions.push({ do: 'drop', message: toMessageRef(dice.pick(messages)) });
  if (client === undefined) return actions;

  const write = { operation: { kind: 'set', key: 'q', value: 5 }, server: pickServer() } as const;
  const read = { operation: { kind: 'get', key: 'q' }, server: pickServer(), read: 'readIndex' } as const;
  return [...actions, ...[write, read].map((order): ClusterAction => ({ do: 'tell', address: client, order }))];
}

function describeIntervention(action: ClusterAction, now: World): string {
  const envelope = messagesInFlight(now).find(
    (each) => action.do === 'drop' && JSON.stringify(toMessageRef(each)) === JSON.stringify(action.message),
  );
  return describeUserAction(action, formatAddress, en, envelope?.message);
}

/** Checks the last headline against the servers and clients themselves. */
function findOutcomeProblems({ main, below = '' }: HeadlineContent, action: ClusterAction | null): string[] {
  const text = `${main} ${below}`;
  const now = world();
  const [violation] = sortViolations(timeline().violations.filter(({ step }) => step <= now.step));
  if (violation !== undefined) return text.includes(en.invariants[violation.invariant].title) ? [] : ['no violation'];

  const problems: string[] = [];
  const leader = findCurrentLeader(now);
  const isCommand = action?.do === 'tell';
  const subject = leader === null ? en.leadership.none : formatAddress(leader.raft.id);
  if (isCommand ? !/q=5|get q|\bq\b/.test(text) : !text.includes(subject)) problems.push('no outcome');
  if (action === null && !text.includes('The bug has')) problems.push('nothing about the bug');

  const isCommitted = listRaftStates(now).some(({ log, commitIndex }) =>
    Array.from({ length: commitIndex }, (_, offset) => log.entryAt(offset + 1)?.command).some(
      (command) => command?.kind === 'client' && command.operation.kind === 'set' && command.operation.key === 'q',
    ),
  );
  if (isCommitted && !text.includes('q=5 is committed')) problems.push('the commit is not told');

  const isWaiting = now.hosts.some(({ state }) => state.kind === 'client' && state.pending.size > 0);
  const REASON =
    /cannot|could not|refused|may not|crashed|frozen|lost|no leader|only together|is committed|reads|no value|not yet heard/;
  if (isWaiting && !REASON.test(text)) problems.push('no reason for the wait');
  return problems;
}

function checkWhatIf(
  place: string,
  line: Pick<HeadlineContent, 'tag' | 'above'>,
  action: ClusterAction | null,
): string[] {
  const headlines = readWhatIf();
  const last = headlines.at(-1);

  const problems = headlines
    .filter(
      ({ tag, above = '' }) => tag !== line.tag || !above.toLowerCase().startsWith(line.above?.toLowerCase() ?? ''),
    )
    .map((headline) => `another cause: ${formatHeadline(headline)}`);
  if (last !== undefined)
    problems.push(...findOutcomeProblems(last, action).map((problem) => `${problem}: ${formatHeadline(last)}`));

  returnToOriginal();
  expect(getCurrentRun(app()).kind).not.toBe('whatIf');
  return problems.map((problem) => `${place}, ${problem}`);
}

const SAMPLED = SCENE_IDS.map((id, nth) => ({ id, nth })).filter(
  ({ nth }) => (nth + firstSeed()) % Math.ceil(SCENE_IDS.length / sampleSize(1, SCENE_IDS.length, 2)) === 0,
);

it.each(SAMPLED)('names the lecturer’s change at each stop of $id, and ends on its outcome', async ({ id, nth }) => {
  await presentScene(id);
  if (app().scenario.lesson !== undefined) return;
  const dice = new RandomStream(firstSeed() * 1000 + nth);
  const problems: string[] = [];

  for (const stop of findAllSceneStops(app())) {
    const place = `${id} ${stop.stopIndex + 1}`;
    seekToCursor(stop);
    const now = world();
    for (const action of listInterventions(now, dice)) {
      performActions(action);
      const above = en.scenePlayback.changes([describeIntervention(action, now)]);
      problems.push(...checkWhatIf(place, { tag: en.scenePlayback.whatIf, above }, action));
    }

    const bug = dice.pick(BUGS.filter((name) => app().scenario.broken?.includes(name) !== true));
    applySettings((scenario) => ({ ...scenario, broken: [...(scenario.broken ?? []), bug] }), 'bug');
    problems.push(...checkWhatIf(place, { tag: en.topbar.notRaft, above: `What if ${en.brokenRules[bug]}?` }, null));
  }
  expect(problems).toEqual([]);
});

const SEEDS = Array.from({ length: sampleSize(3, 200, 3) }, (_, index) => firstSeed() + index);

it.each(SEEDS)('ends the random what-if %i on its worst violation', async (seed) => {
  await presentRandomWhatIf(seed);
  const ending = readWhatIf().at(-1)?.main;
  const violations = timeline().violations.filter(({ step }) => step <= app().cursor.step);
  const worst = Math.max(...violations.map(getViolationConsequence));
  const expected = violations
    .filter((violation) => getViolationConsequence(violation) === worst)
    .map(({ invariant }) => en.scenePlayback.outcomes.violated(en.invariants[invariant].title));

  if (violations.length > 0) expect(expected).toContain(ending);
  else expect(ending).not.toMatch(/violat/);
});
