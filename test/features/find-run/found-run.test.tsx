import { expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { searchJob } from '#features/find-run/state/search-job.ts';
import { createSearchTask } from '#features/find-run/state/search-store.ts';
import type { FoundScenario, SearchTask } from '#features/find-run/state/task.ts';
import { describeNonDefaultSettings, openFoundRun } from '#features/find-run/view/found-run.tsx';
import { buildScenarioFile } from '#page/sharing/save-file.ts';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { startJob } from '#scheduler/background-job.ts';
import { Timeline } from '#timeline/timeline.ts';
import { openRun } from '../../page/page.tsx';
import { startTestPage } from '../../page/test-page.ts';
import { consecutive, exactly, patternOf } from '../../text-patterns.ts';
import { en } from './texts.ts';

const cluster: Scenario = { raftlight: 1, seed: 10, servers: 5, clients: 1 };

/** Searches from the current step for a run that reaches the given term, and shows it. */
function showRunTo(term: number): Promise<FoundScenario> {
  return show(
    createSearchTask(appStore.getState(), { kind: 'always', source: `always all(currentTerm < ${term})` }, null),
  );
}

/** Passes the result as a copy, as a worker would. */
async function show(task: SearchTask): Promise<FoundScenario> {
  const found = await new Promise<FoundScenario>((resolve) => {
    const work = startJob(searchJob, { ...task, way: 'random' }, (report) => {
      if (report.found === null || !report.isComplete) return;
      work.stop();
      resolve(structuredClone(report.found));
    });
  });
  openFoundRun(task, found, '');
  return found;
}

it('opens the result of a search that started from another result, exactly as the search ran it', async () => {
  openRun(cluster);
  appStore.getState().seekTime(300_000);
  await showRunTo(3);
  appStore.getState().stepForward();
  const { scenario, step } = await showRunTo(5);
  const played = Timeline.of(scenarioToSpec(scenario));
  played.extendTo({ steps: step });
  expect(stateHash(currentTimeline(appStore.getState()).worldAt(step))).toBe(stateHash(played.worldAt(step)));
});

it('narrates the run when its file is opened, including what the next event violates', async () => {
  openRun(cluster);
  await show(createSearchTask(appStore.getState(), { kind: 'rule', rule: 'termsAndVotes' }, 'voteTwice'));
  const { step } = appStore.getState().cursor;
  const file = parseScenario((await buildScenarioFile('speaker')).text);
  await startTestPage();
  if (file.ok) appStore.getState().openScenario(file.value, { kind: 'link' });
  appStore.getState().seekStep(step);
  expect(getStopAtCursor(appStore.getState())?.text.en).toMatch(
    exactly(
      consecutive(
        patternOf(en.story.elections.starts, { term: 1 }),
        en.findRun.next.rules([en.invariants.termsAndVotes.title]),
        consecutive(en.eventTitles.voteGranted, /\./),
        en.departures.behaviours.voteGiven,
      ),
    ),
  );
  appStore.getState().jumpToStop(-1);
  expect(getStopAtCursor(appStore.getState())?.text.en).toMatch(
    exactly(
      consecutive(
        patternOf(en.story.elections.starts, { candidate: /S\d/, term: 1 }),
        patternOf(en.story.elections.votes, { who: /S\d/, candidate: /S\d/ }),
      ),
    ),
  );
  appStore.getState().stepForward();
  appStore.getState().stepForward();
  expect(currentTimeline(appStore.getState()).violations).toHaveLength(1);
});

it('keeps the stops before the search, and leaves all stops of the original run intact', async () => {
  const before = { at: 100, text: { en: 'Nobody leads.' } };
  const after = { at: 5000, text: { en: 'The same server still leads.' } };
  openRun({ ...cluster, beats: [before, after] });
  appStore.getState().seekTime(1_000_000);
  await showRunTo(3);
  const { beats: stops = [] } = appStore.getState().scenario;
  expect(stops[0]).toBe(before);
  expect(stops).not.toContain(after);
  expect(stops.at(-1)?.text.en).toContain(en.findRun.next.always('always all(currentTerm < 3)'));
  appStore.getState().switchBranch(1);
  expect(appStore.getState().scenario.beats).toEqual([before, after]);
  appStore.getState().switchBranch(2);
  expect(appStore.getState().scenario.beats).toEqual(stops);
});

it('drops the stops at later events when the user branches off', async () => {
  openRun(cluster);
  await show(createSearchTask(appStore.getState(), { kind: 'rule', rule: 'termsAndVotes' }, 'voteTwice'));
  const stops = appStore.getState().scenario.beats;
  expect(stops).toHaveLength(2);
  appStore.getState().seekStep(1);
  appStore.getState().applyActions({ do: 'crash', server: 1 });
  expect(appStore.getState().scenario.beats).toBeUndefined();
  appStore.getState().switchBranch(1);
  expect(appStore.getState().scenario.beats).toEqual(stops);
});

it('names the settings without which a run would do no harm, and no others', () => {
  const { switches } = en.dialogs.settings;
  const cluster = emptyClusterScenario(4);
  expect(describeNonDefaultSettings(cluster, en)).toEqual([]);
  const special = {
    ...cluster,
    configuration: ['S1', 'S3'],
    network: { latencyMs: 51 },
    raft: { ...cluster.raft, electionTimeoutMs: [150, 160], preVote: true, reads: 'lease', clockDriftPercent: 100 },
  } as const;
  expect(describeNonDefaultSettings(special, en)).toEqual([
    en.findRun.voters(['S1', 'S3']),
    'Election timeout: 150 to 160 ms',
    'One-way latency: 51 ms',
    switches.preVote,
    `${switches.reads}: ${en.dialogs.settings.options['lease']}`,
    `${switches.clockDriftPercent}: 100`,
  ]);
});
