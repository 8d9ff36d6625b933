import { fireEvent, render, screen } from '@testing-library/react';
import { assert, beforeEach, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { ELECTION_TIMER } from '#engine/cluster/types.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { labels } from '#features/steering/texts/en/labels.ts';
import { getScriptTexts } from '#languages/script/texts/index.ts';
import { performActions } from '#page/commands/action-command.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { listCommands } from '#page/commands/commands.ts';
import { buildHeadline } from '#page/headline/headline-content.ts';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { narrator } from '#page/scene/narration.ts';
import { goToAdjacentRow } from '#page/scene/row-stepping.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { createCommandContext } from '#page/store/command.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { openMenu } from '#page/store/view/open-menu.ts';
import { usePins } from '#page/timeline/pin-list.ts';
import Pins from '#page/timeline/pins.tsx';
import { formatScenario } from '#scenario/format.ts';
import { parseLink } from '#scenario/links/link.ts';
import { parseScenario } from '#scenario/parse.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '#texts/en/index.ts';
import { app, applyActions, getRaftState, openDefaultRun, seekToMs, timeline, world } from '../../page/page.tsx';
import { Tab } from '../../page/tab.ts';
import { runTimeline } from '../../run-timeline.ts';
import { patternOf } from '../../text-patterns.ts';

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
  return () => tab.close();
});

const listServerCommands = (id: number) => listCommands({ kind: 'server', id }, createCommandContext(world(), app()));

async function choose(server: number, id: string): Promise<void> {
  const command = listServerCommands(server).find((other) => other.id === id);
  assert(command !== undefined && command.reasonIfNot === null, `S${server} offers ${id}`);
  command.run();
  await tab.settle();
}

function getHeadline(): ReturnType<typeof buildHeadline> {
  const context = { ...createCommandContext(world(), app()), localize: String };
  return buildHeadline(app(), context, { timeline: timeline(), step: app().cursor.step });
}

function listLogTerms(): string[] {
  return [1, 2, 3, 4, 5].map((id) => {
    const { log } = getRaftState(id);
    return Array.from({ length: log.lastIndex }, (_, index) => log.termAt(index + 1)).join('');
  });
}

it('builds Figure 8, and its link gives the same run', async () => {
  await tab.load('#/run?servers=5&at=3ms');
  await choose(2, 'makeLeader');
  await choose(2, 'send');
  await choose(2, 'copyLog');

  await choose(1, 'makeLeader');
  await choose(1, 'send');
  await choose(1, 'copyLog.2');
  expect(listLogTerms(), '(a)').toEqual(['12', '12', '1', '1', '1']);

  await choose(1, 'crash');
  await choose(5, 'makeLeader');
  await choose(5, 'send');
  await choose(1, 'restart');
  await choose(1, 'makeLeader');
  await choose(5, 'crash');
  await choose(1, 'copyLog.3');
  expect(listLogTerms(), '(c)').toEqual(['12', '12', '12', '1', '13']);

  await choose(1, 'crash');
  await choose(5, 'restart');
  await choose(5, 'makeLeader');
  await choose(1, 'restart');
  await choose(5, 'copyLog');
  expect(listLogTerms(), '(d)').toEqual(['13', '13', '13', '13', '13']);
  expect([getRaftState(5).currentTerm, timeline().violations, app().branches.length]).toEqual([5, [], 1]);

  const [{ url }] = await Promise.all([buildShareUrl(''), tab.settle()]);
  const link = await parseLink(url, deflateCompression);
  assert(link.ok && link.value.kind === 'run');
  const { step } = link.value.position;
  expect(stateHash(runTimeline(link.value.scenario, { steps: step }).worldAt(step))).toBe(stateHash(world()));
});

it('is in the small menu, leaves a playing run paused, and is one undo step', async () => {
  await tab.load('#/run?servers=5&at=403ms');
  const before = stateHash(world());
  app().play();
  openMenu({ kind: 'server', id: 3 }, { x: 0, y: 0 }, true);
  render(<ContextMenu />);

  fireEvent.click(screen.getByRole('menuitem', { name: labels.makeLeader }));
  await tab.settle();
  expect([getRaftState(3).role, app().playing]).toEqual(['leader', false]);
  expect(world().hosts.filter(({ frozen }) => frozen[ELECTION_TIMER])).toEqual([]);

  app().undo();
  expect([stateHash(world()), app().cursor.atUs, timeline().spec.actions]).toEqual([before, 403_000, []]);
});

it('names only the follower that has got the copy', async () => {
  await tab.load('#/run?servers=5&at=0ms');
  await choose(1, 'makeLeader');
  await choose(1, 'send');
  await choose(1, 'copyLog.2');
  expect(getHeadline().main).toMatch(/^S1 copies \S+ to S2\.$/);
});

it('says that the logs match, and changes nothing once neither side has anything to learn', async () => {
  await tab.load('#/run?servers=3&at=0ms');
  await choose(1, 'makeLeader');
  await choose(1, 'send');
  await choose(1, 'copyLog.2');
  expect(app().notice).toBeNull();

  await choose(1, 'copyLog.2');
  expect([app().notice?.text, getRaftState(2).commitIndex]).toEqual([labels.logsMatch.exchanged('S1', 'S2'), 1]);
  const { editId } = app();

  await choose(1, 'copyLog.2');
  expect([app().notice?.text, app().editId]).toEqual([labels.logsMatch.unchanged('S1', 'S2'), editId]);
});

it('changes nothing if Raft refuses, and says why', async () => {
  await tab.load('#/run?servers=3&at=0ms');
  await choose(1, 'makeLeader');
  await choose(1, 'send');
  await choose(1, 'copyLog.2');
  const { editId } = app();

  await choose(3, 'makeLeader');
  expect(app().editId).toBe(editId);
  expect(app().notice?.text).toMatch(`${labels.refusals.elect('S3')} S1 refuses`);
});

it('keeps the messages that the user holds, and the timers that the user has frozen', async () => {
  await tab.load('#/run?servers=5&at=0ms');
  await choose(1, 'makeLeader');
  await choose(1, 'timeOut');
  const [heartbeat] = messagesInFlight(world());
  assert(heartbeat !== undefined);
  applyActions({ do: 'hold', message: toMessageRef(heartbeat) }, { do: 'freezeTimer', server: 4, timer: 0 });

  await choose(3, 'makeLeader');
  expect(world().held.map(toMessageRef)).toEqual([toMessageRef(heartbeat)]);
  expect(world().hosts.filter(({ frozen }) => frozen[ELECTION_TIMER])).toMatchObject([{ address: 4 }]);
});

it('lets a steady load go on', async () => {
  await tab.load('#/run?servers=5&at=400ms');
  const order = { operation: { kind: 'set', key: 'x', value: 1 }, server: null } as const;
  app().repeat({ do: 'tell', address: 101, order }, { everyUs: 100_000, forUs: 5_000_000 });

  await choose(3, 'makeLeader');
  const { role, log } = getRaftState(3);
  seekToMs(2000);
  expect(role).toBe('leader');
  expect(getRaftState(3).log.lastIndex).toBeGreaterThan(log.lastIndex + 5);
});

it.each(['#/scene/first-election?stop=1', '#/scene/first-election?stop=1&m=stage'])(
  'starts a what-if in %s',
  async (address) => {
    await tab.load(address);
    await choose(4, 'makeLeader');
    expect([getRaftState(4).role, getCurrentRun(app()).kind]).toEqual(['leader', 'whatIf']);

    const { above, main } = getHeadline();
    expect(above).toContain(`${en.pins.steering.elect.sentence('S4')}?`);
    expect(main).toMatch(/^S4 .*(leader|wins)/);
  },
);

it('gives the reason for a crashed server or receiver', async () => {
  await tab.load('#/run?servers=3&at=0ms');
  await choose(1, 'makeLeader');
  await choose(2, 'crash');
  expect(listServerCommands(2)).toContainEqual(
    expect.objectContaining({ id: 'makeLeader', reasonIfNot: en.menus.why.down }),
  );
  expect(listServerCommands(1)).toContainEqual(
    expect.objectContaining({ id: 'copyLog.2', reasonIfNot: en.menus.why.down }),
  );
});

it.each(['#/task/1', '#/scene/bully'])('is not offered in %s', async (address) => {
  await tab.load(address);
  const ids = [1, 2, 3].flatMap(listServerCommands).map(({ id }) => id);
  expect(ids).toContain('crash');
  expect(ids.filter((id) => /makeLeader|copyLog/.test(id))).toEqual([]);
});

function RunPins() {
  return <Pins pins={usePins(Infinity)} span={2_000_000} width={2000} />;
}

const MAKE_S4_LEADER = en.pins.steering.elect.sentence('S4');
const S4_WINS = patternOf(en.story.elections.wins, { candidate: 'S4', term: 2 });

it.each(['makeLeader', 'copyLog'])('elects a leader after %s, a step back and a crash', async (command) => {
  await tab.load('#/run?servers=5&at=403ms');
  await choose(4, 'makeLeader');
  if (command === 'copyLog') {
    await choose(4, 'send');
    await choose(4, 'copyLog');
  }
  goToAdjacentRow(-1);
  performActions({ do: 'crash', server: 4 });
  await tab.settle();
  expect(app().notice).toBeNull();

  seekToMs(3000);
  expect(findCurrentLeader(world())).not.toBeNull();
  expect(world().hosts.filter(({ frozen }) => frozen[ELECTION_TIMER])).toEqual([]);
});

it('goes on telling of the election when the run is played, also in a link', async () => {
  await narrator.load();
  await tab.load('#/run?servers=5&at=403ms');
  await choose(4, 'makeLeader');
  const [{ url }] = await Promise.all([buildShareUrl(''), tab.settle()]);
  await tab.load(url.slice(url.indexOf('#')));

  expect(getHeadline().main).toMatch(S4_WINS);
  seekToMs(app().cursor.atUs / 1000 + 15);
  expect(getHeadline().main).toMatch(S4_WINS);
});

it('is one pin, which leads to the result, stays in place and removes the whole command', async () => {
  await tab.load('#/run?servers=5&at=403ms');
  await choose(4, 'makeLeader');
  const { step } = app().cursor;
  seekToMs(900);
  render(<RunPins />);

  const pin = screen.getByRole('slider', { name: MAKE_S4_LEADER });
  expect([screen.getAllByRole('slider').length, pin.textContent]).toEqual([1, en.pins.steering.elect.label('S4')]);
  fireEvent.keyDown(pin, { key: 'ArrowRight' });
  fireEvent.keyDown(pin, { key: 'Enter' });
  expect([app().cursor.step, app().branches.length]).toEqual([step, 1]);

  fireEvent.keyDown(pin, { key: 'Delete' });
  expect(timeline().spec.actions).toEqual([]);
});

it('says in one sentence that it fails under other settings, and nothing if it still works', async () => {
  const getNoticeAfter = async (change: Parameters<typeof applySettings>[0]): Promise<string | undefined> => {
    await tab.load('#/run?servers=5&at=0ms');
    await choose(4, 'makeLeader');
    applySettings(change, 'variant');
    await tab.settle();
    return app().notice?.text;
  };
  const opened = en.branches.variant.opened(en.shell.mainBranch);

  const withPreVote = await getNoticeAfter((scenario) => ({ ...scenario, raft: { preVote: true } }));
  expect(withPreVote).toBe(`${opened} ${en.pins.steering.fails(MAKE_S4_LEADER)}`);
  expect(await getNoticeAfter((scenario) => ({ ...scenario, servers: 4 }))).toBe(opened);
});

it('names its actions in a file, which changes nothing in the run', async () => {
  await tab.load('#/run?servers=5&at=403ms');
  await choose(4, 'makeLeader');
  const text = formatScenario(toScenarioWithActions(app().scenario, timeline()));
  const { step } = app().cursor;

  const saved = JSON.parse(text) as { actions: { partOf?: string }[] };
  expect(new Set(saved.actions.map(({ partOf }) => partOf))).toEqual(new Set(['elect S4']));
  const unnamed = parseScenario(
    JSON.stringify({ ...saved, actions: saved.actions.map(({ partOf: _, ...rest }) => rest) }),
  );
  assert(unnamed.ok);
  expect(stateHash(runTimeline(unnamed.value, { steps: step }).worldAt(step))).toBe(stateHash(world()));
  expect(parseScenario(text.replace('elect S4', 'crown S4')).ok).toBe(false);
});

it('blames the losses of a network that is not cut', async () => {
  openDefaultRun({ servers: 3, network: { lossPercent: 100 } });
  await choose(1, 'makeLeader');
  const { requestsAreLost } = getScriptTexts('en').scriptTexts.remarks;
  expect(app().notice?.text).toMatch(patternOf(requestsAreLost, { server: 'S1', others: 'S2 and S3' }));
});

it('names the command in flight that makes a voter’s log longer', async () => {
  await tab.load('#/run?servers=3&at=0ms');
  await choose(1, 'makeLeader');
  await choose(2, 'crash');
  await choose(1, 'send');
  await choose(3, 'makeLeader');
  const { appendsFirst } = getScriptTexts('en').scriptTexts.remarks;
  expect(app().notice?.text).toMatch(patternOf(appendsFirst, { server: 'S1', value: 'x=1' }));
});
