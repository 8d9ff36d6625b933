import { SCENES } from 'virtual:scenes';
import { act, render } from '@testing-library/react';
import * as fc from 'fast-check';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { findRaftState } from '#engine/cluster/hosts.ts';
import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import { openText } from '#languages/script/page/editing.ts';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { LogsView } from '#page/logs/logs-view.tsx';
import { findAllSceneStops, getActiveQuestion } from '#page/scene/quiz.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { storeGuess, withdrawGuess } from '#page/store/scene/scene-actions.ts';
import { findRevealByIndex, getRunStops } from '#page/store/scene/scene-stops.ts';
import { seekToCursor } from '#page/store/store.ts';
import { getCurrentNamer } from '#page/store/texts.ts';
import { distance, minBy } from '#picture/layout/point.ts';
import type { StopJson, TriggerJson } from '#scenario/types.ts';
import { findHeadline } from '#story/headlines.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { findStops } from '#timeline/stop-finder.ts';
import { firstSeed, sampleCases, sampleSize } from '../../level.ts';
import { app, mountLazyComponents, openDefaultRun, openSceneAt, seekToMs, timeline } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

/** Holds the violet arrows and comparisons on the screen against the trace. It does not ask what the page takes for the subject. */

stubElementSize(620, 460);

const moments = { all: 0, withoutAccent: 0 };
afterAll(() =>
  console.log(`${moments.withoutAccent} of ${moments.all} moments have no accented message or comparison`),
);

beforeEach(async () => {
  await scriptRuntimePort.load();
  openDefaultRun();
  render(
    <>
      <ClusterView />
      <LogsView />
    </>,
  );
});

const readNumbers = (text: string | null): number[] => text?.match(/-?[\d.]+/g)?.map(Number) ?? [];

/** Returns the accented arrows as `from>to`, judging by the hosts that their ends point at. */
function readArrows(): string[] {
  const hosts = [...document.querySelectorAll<SVGElement>('.server-node, .client-node')].map((host) => {
    const [x = 0, y = 0] = readNumbers(host.getAttribute('transform'));
    return { x, y, address: host.dataset['server'] ?? host.dataset['client'] };
  });
  const findHost = ([x = 0, y = 0]: number[], [fromX = 0, fromY = 0]: number[]) => {
    const scale = 30 / Math.hypot(x - fromX, y - fromY);
    return minBy(hosts, (host) => distance(host, { x: x + scale * (x - fromX), y: y + scale * (y - fromY) }))?.address;
  };

  // A small protocol draws the way of a lookup or an election as a trail, which is its state.
  const selector = app().scenario.lesson === undefined ? '.road-arrived, .trail' : '.road-arrived';
  return [...document.querySelectorAll(selector)].map((arrow) => {
    const numbers = readNumbers(arrow.getAttribute('d'));
    return `${findHost(numbers, numbers.slice(2))}>${findHost(numbers.slice(-2), numbers.slice(-4))}`;
  });
}

const listFacts = (step: number) =>
  timeline()
    .eventsOf(step)
    .map(({ fact }) => fact);
const listStepsSoFar = (): number[] => Array.from({ length: app().cursor.step }, (_, index) => index + 1);

/** Lists the connections of the messages that a step has received or counted, and of those that have brought it a term. */
function listCauses(step: number): string[] {
  const host = timeline().index.server(step) ?? 0;
  const was = findRaftState(timeline().worldAt(step - 1), host);
  const is = findRaftState(timeline().worldAt(step), host);
  const received = listFacts(step).flatMap((fact) => (fact.type === 'MessageReceived' ? fact.envelope : []));
  const senders = received.map(({ from }) => from);

  if (was?.role === 'candidate' && is?.role === 'leader') senders.push(...was.votesGranted);
  if (was?.role === 'leader' && is !== null && is.commitIndex > was.commitIndex)
    senders.push(...was.matchIndex.flatMap((index, id) => (index >= is.commitIndex ? id : [])));
  const causes = senders.map((sender) => `${sender}>${host}`);

  const adoption = timeline().laneChanges.find(
    ({ address, term }) => address === senders[0] && term === is?.currentTerm,
  );
  const isPassedOn = was?.currentTerm !== is?.currentTerm && adoption !== undefined && adoption.step > 0;
  return isPassedOn && adoption.step < step ? [...causes, ...listCauses(adoption.step)] : causes;
}

/** A small protocol also stresses the delivered rest of a broadcast, and the request of a process that still waits. */
function listProtocolCauses(deciding: readonly number[]): string[] {
  if (app().scenario.lesson === undefined) return [];

  const sendSteps = deciding.map((step) => timeline().index.sendStep(step));
  const waiting = timeline()
    .worldAt(app().cursor.step)
    .hosts.filter(({ state }) => state.kind === 'process' && state.values['standing'] === 'waiting');
  return listStepsSoFar()
    .flatMap(listFacts)
    .flatMap((fact) => (fact.type === 'MessageReceived' ? fact.envelope : []))
    .filter(({ sentStep, from }) => sendSteps.includes(sentStep) || waiting.some(({ address }) => address === from))
    .map(({ from, to }) => `${from}>${to}`);
}

function expectAccentOnlyOn(steps: readonly number[], where: string): void {
  const violation = timeline().violations.findLast(({ step }) => step <= app().cursor.step);
  const deciding = [...steps, violation?.step ?? 0].filter((step) => step > 0);
  const causes = [...deciding.flatMap(listCauses), ...listProtocolCauses(deciding)];
  const arrows = readArrows();
  expect
    .soft(
      arrows.filter((arrow) => !causes.includes(arrow)),
      where,
    )
    .toEqual([]);

  const caption = document.querySelector('.compared-cell')?.closest('[aria-label]')?.getAttribute('aria-label');
  // A scene may compare two logs itself, as long as it does not say that a server has.
  const isByScene = /^\S+ vs /.test(caption ?? '') && getActiveQuestion(app())?.stage !== 'asked';
  if (caption && !isByScene) {
    const name = getCurrentNamer(app());
    const comparers = deciding
      .filter((step) => listFacts(step).some(({ type }) => /VoteDecided|ConsistencyChecked/.test(type)))
      .map((step) => name(timeline().index.server(step) ?? 0));
    expect.soft(comparers, `${where}: ${caption}`).toContain(caption.split(' ')[0]);
  }

  moments.all++;
  if (arrows.length === 0 && !caption) moments.withoutAccent++;
}

/** The steps of the script's line, or of the headline's fact. */
function listToldSteps(): number[] {
  const { spec, index } = timeline();
  const line = findScriptLine(spec, app().cursor.step);
  if (line !== null) return listStepsSoFar().filter((step) => findScriptLine(spec, step) === line);

  const fact = findHeadline(timeline(), app().cursor.step)?.fact;
  if (fact === undefined) return [];
  const [{ step }] = fact.steps;
  return fact.kind === 'stores'
    ? listStepsSoFar().filter((other) => index.sendStep(other) === index.sendStep(step))
    : [step];
}

/** The event that a stop names or waits for, and the deposals and snapshots of the servers that it names. */
function listStopSteps({ focus, text }: StopJson, trigger: TriggerJson): number[] {
  if (app().scenario.script !== undefined) return listToldSteps();

  const servers = focus?.servers?.map(parseAddressOrThrow) ?? [];
  const named = listStepsSoFar().filter(
    (step) =>
      servers.includes(timeline().index.server(step) ?? 0) &&
      listFacts(step).some(
        (fact) => fact.type === 'SnapshotInstalled' || (fact.type === 'RoleChanged' && fact.from === 'leader'),
      ),
  );
  const event = focus?.event ?? trigger;
  return event.at === undefined ? [...named, findStops(timeline(), [{ ...event, text }])[0]?.step ?? 0] : named;
}

const SCENE_IDS = [
  ...new Set([
    'going-back',
    'who-resets-the-timer',
    'how-could-f-happen',
    ...sampleCases(SCENES, 8, 'release').map(({ id }) => id),
  ]),
];

it.each(SCENE_IDS)('the accent is on the subject at each stop and answer of %s', async (id) => {
  await act(() => openSceneAt(id));
  await mountLazyComponents();
  const stops = getRunStops(app());
  simulateToLastStop(timeline(), stops);

  for (const position of findAllSceneStops(app())) {
    const { stopIndex } = position;
    const stop = stops[stopIndex] as StopJson;
    act(() => seekToCursor(position));
    expectAccentOnlyOn(listStopSteps(stop, stop), `stop ${stopIndex + 1}`);
    if (stop.question === undefined) continue;

    act(() => storeGuess(stopIndex, 0));
    act(() => seekToCursor(findRevealByIndex(app(), stopIndex) ?? position));
    if (getActiveQuestion(app())?.stopIndex === stopIndex)
      expectAccentOnlyOn(
        listStopSteps({ ...stop, focus: stop.answerFocus ?? stop.focus ?? {} }, stop.reveal ?? stop),
        `answer ${stopIndex + 1}`,
      );
    act(() => withdrawGuess(stopIndex));
  }
});

const submit = (at: number, command: string) => ({ at, do: 'submit', client: 'C1', command }) as const;

it('a commit has its accent on the two replies that it counted, and not on those that came later', () => {
  openDefaultRun({ actions: [{ ...submit(390, 'set k 1'), server: 'S1' }] });
  seekToMs(433);
  expectAccentOnlyOn(listToldSteps(), 'after the commit');
  expect(readArrows()).toHaveLength(2);
});

const SEEDS = Array.from({ length: sampleSize(2, 25, 3) }, (_, index) => firstSeed() + index);

it.each(SEEDS)('the accent is on the headline at twelve pauses of free play with seed %i', async (seed) => {
  const groups = [
    ['S1', 'S2'],
    ['S3', 'S4', 'S5'],
  ];
  const faults = [
    { at: 500, do: 'partition', groups },
    { at: 1100, do: 'healAll' },
    { at: 1300, do: 'crash', server: 'leader' },
  ] as const;
  const commands = [380, 520, 950, 1280].map((at) => submit(at, `set k ${at}`));
  const actions = [...faults, ...commands].sort((a, b) => a.at - b.at);
  openDefaultRun({ seed, actions, raft: { preVote: seed % 3 === 0 }, network: { lossPercent: 10 * (seed % 2) } });

  for (const atMs of await fc.sample(fc.noBias(fc.integer({ min: 150, max: 1700 })), { seed, numRuns: 12 })) {
    seekToMs(atMs);
    expectAccentOnlyOn(listToldSteps(), `${atMs} ms`);
  }
});

it.each(SEEDS)('the accent is on the line in a script with seed %i', async (seed) => {
  const [[a, b, c, d, e] = []] = await fc.sample(
    fc.shuffledSubarray(['S1', 'S2', 'S3', 'S4', 'S5'], { minLength: 5 }),
    {
      seed,
      numRuns: 1,
    },
  );
  const endings = [
    [`${a} crashes`, `${d} times out`, `${b} wins`, `${b} commits z=3`],
    [`${a} replicates to ${d}, reply lost`, `${e} times out`, `${c} wins`, `${c} commits z=3`],
    [`${a} is isolated`, `${c} wins`, `${c} commits z=3`, `${c} sends a heartbeat to ${b}`],
  ];
  const opening = [
    `${a} times out`,
    `${b} votes for ${a}`,
    `${c} votes for ${a}`,
    `${a} commits x=1 with ${b}, ${c}`,
    `${a} appends y=2`,
  ];
  act(() => openText(['servers: 5', ...opening, ...(endings[seed % 3] ?? [])].join('\n')));

  const lines = timeline().spec.script?.lines ?? [];
  expect(lines).toHaveLength(9);
  for (const { line, lastStep } of lines) {
    act(() => app().openAt(lastStep, 0));
    expectAccentOnlyOn(listToldSteps(), `line ${line}`);
  }
});
