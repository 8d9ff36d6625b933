import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { buildProgress } from '#features/build-raft/state/progress.ts';
import { leaveExample } from '#features/debugger/code/editing/edit-actions.ts';
import { findDraft } from '#features/debugger/code/editing/edit-store.ts';
import { EXERCISE_PROGRAM_ID, findProgram } from '#features/debugger/code/editing/programs.ts';
import { listCourseSteps } from '#features/learn/course.ts';
import { isStepDone, listAnswerResults } from '#features/learn/step-result.ts';
import { editFormerLecture } from '#features/lecture/editor/lectures.ts';
import { listOwnLectures, toLecture } from '#features/lecture/saved-lectures.ts';
import { labRulesFoundByUser } from '#features/practise/state/found-rules.ts';
import { getRuleEditor } from '#features/rules/state/editor-store.ts';
import { leaveEditor } from '#languages/script/page/leaving.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { locateNote } from '#page/scene/note-moments.ts';
import { openItem } from '#page/scene/playlist.ts';
import { serializeTab } from '#page/sharing/history-entry.ts';
import { pickShareDrafts } from '#page/store/place.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { savedNotes, savedPlaylists, savedPrograms, savedScenes, savedScripts } from '#page/store/saved-work.ts';
import { getRunStops, getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { persistedPanes } from '#page/store/view/pane-choice.ts';
import { persistedPreferences } from '#page/store/view/preferences.ts';
import { takeWayBack } from '#page/store/ways-back.ts';
import { app, playUntilPaused } from '../page/page.tsx';
import { addPiece, listTexts } from '../page/saved-work.ts';
import { Tab } from '../page/tab.ts';
import { startTestPage } from '../page/test-page.ts';
import STORED_BY_0_6 from './records/4b3821f9-storage.json' with { type: 'json' };
import STORED_BY_0_11 from './records/4eb6c184-storage.json' with { type: 'json' };
import TAB_OF_0_11 from './records/4eb6c184-tab-storage.json' with { type: 'json' };
import STORED_BY_0_9 from './records/928e9ab0-storage.json' with { type: 'json' };
import TAB_OF_0_9 from './records/928e9ab0-tab-storage.json' with { type: 'json' };
import TAB_OF_0_13 from './records/941c5397f-tab-storage.json' with { type: 'json' };
import TAB_OF_0_15 from './records/0760ba453-tab-storage.json' with { type: 'json' };
import STORED_BY_0_12 from './records/6831a7f1-storage.json' with { type: 'json' };
import TAB_OF_0_12 from './records/6831a7f1-tab-storage.json' with { type: 'json' };
import STORED_BY_0_8 from './records/d8c7f5af-storage.json' with { type: 'json' };
import STORED_BY_0_16 from './records/e521e76a1-storage.json' with { type: 'json' };
import TAB_OF_0_16 from './records/e521e76a1-tab-storage.json' with { type: 'json' };
import STORED_BY_0_14 from './records/f09974880-storage.json' with { type: 'json' };
import TABS_OF_0_14 from './records/f09974880-tab-storage.json' with { type: 'json' };
import TAB_OF_0_10 from './records/fa0a7893-tab-storage.json' with { type: 'json' };

/** What a release has left in the browser's storage keeps its meaning. 0.10.0 has the localStorage of 0.9.0. */

function fillStorage(stored: Record<string, string>, storage: Storage = localStorage): void {
  for (const [name, text] of Object.entries(stored)) storage.setItem(`raftlight.${name}`, text);
}

describe.each([
  ['0.6.0', STORED_BY_0_6],
  ['0.8.0', STORED_BY_0_8],
  ['0.9.0', STORED_BY_0_9],
])('the storage of version %s', (_, stored) => {
  beforeEach(() => fillStorage(stored));

  it('keeps the progress in the course', () => {
    const done = listCourseSteps().filter(isStepDone);
    expect(done.map(({ name }) => name)).toEqual(['win', 'too-far-behind', 'run-it-twice']);
    expect(listAnswerResults('asked-twice')).toEqual([true, undefined]);
  });

  it('keeps the preferences, the panes and the recent scripts', () => {
    expect(persistedPreferences.get().theme).toBe('dark');
    expect(persistedPanes.get().isDebuggerOpen).toBe(true);
    expect(listTexts(savedScripts)).toEqual(['# My draft\nsay: A leader is elected.\nS1 wins']);
  });

  it('opens the script of a playlist with a stop for each line, and without a notice', async () => {
    dispatchEvent(new StorageEvent('storage'));
    const playlist = listOwnLectures().flatMap((lecture) => toLecture(lecture).list);
    expect(playlist.map(({ id }) => id)).toEqual(['too-far-behind', 'own-1']);

    await scriptRuntimePort.load();
    for (const scene of playlist) await openItem({ item: scene });

    const stops = getRunStops(app()).filter(({ isResult }) => isResult !== true);
    expect(stops.map(({ question }) => question !== undefined)).toEqual([false, false, false, true]);
    expect(stops[1]?.text.en).toContain('Two servers get x=1.');
    expect(app().notice).toBeNull();
  });
});

it.each([
  ['0.8.0', STORED_BY_0_8],
  ['0.9.0', STORED_BY_0_9],
])('keeps the unsaved edits, the solved labs and the side panes of version %s', (_, stored) => {
  fillStorage(stored);
  dispatchEvent(new StorageEvent('storage'));
  expect(listOwnLectures().map(({ entries }) => entries.length)).toEqual([2]);
  expect(listTexts(savedScripts)).toContainEqual(expect.stringMatching(/time passes$/));
  expect(labRulesFoundByUser.get()).toEqual(['forgetVoteOnRestart', 'skipConsistencyCheck']);
  expect(persistedPanes.get().sidePanes).toEqual(['code']);
});

/** Reloads a tab in whose sessionStorage a release has left these values. */
async function reloadTabOfRelease(stored: { readonly left: string }): Promise<void> {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load('#/run?servers=2');

  // `from` identifies the tab.
  const left = JSON.stringify({ ...(JSON.parse(stored.left) as object), from: `${history.length} ${location.href}` });
  // This listener runs after the page's own, and replaces what that has saved.
  addEventListener('pagehide', () => fillStorage({ ...stored, left }, sessionStorage), { once: true });
  await tab.reload();
}

it('keeps the run, the breakpoints and the watches when a tab of version 0.9.0 reloads into this version', async () => {
  await reloadTabOfRelease(TAB_OF_0_9);

  expect(app().scenario).toMatchObject({ seed: 4, servers: 3 });
  expect(serializeTab(app())).toMatchObject({
    breakpoints: [
      { source: 'S2.currentTerm > 3', isOn: false, fromHit: 2 },
      { line: { id: 'vote.record', servers: [] }, isOn: true },
      { line: { id: 'append.timer', servers: [3] }, isOn: true },
    ],
    watches: ['S1.commitIndex'],
  });

  app().play();
  playUntilPaused();
  expect(app().notice?.text).toContain('votedFor = candidateId');
});

it('keeps the edited code and its invalid draft when a tab of version 0.10.0 reloads into this version', async () => {
  await reloadTabOfRelease(TAB_OF_0_10);

  expect(app().scenario.code).toContain('# resetElectionTimer()');
  expect(findDraft()?.text).toContain('persits()');
  expect(findDraft()?.isOpen).toBe(true);
  expect(serializeTab(app())).toMatchObject({
    breakpoints: [{ line: { id: 'vote.record', servers: [] }, isOn: true }],
    watches: [expect.stringContaining('S1.commitIndex')],
  });
});

it('keeps the programs, scripts and scenes of version 0.11.0, and the progress and code of its lab', async () => {
  fillStorage(STORED_BY_0_11);
  const { text, code, ...progress } = JSON.parse(STORED_BY_0_11.build) as { text: string; code: string };
  const pieces = JSON.parse(STORED_BY_0_11.programs) as { text: string }[];
  // The second start finds what the first has migrated.
  await startTestPage();
  await startTestPage();

  expect(findProgram(EXERCISE_PROGRAM_ID)).toMatchObject({ text, ranText: code, title: 'Build Raft, step 4' });
  const others = savedPrograms.get().filter(({ id }) => id !== EXERCISE_PROGRAM_ID);
  expect(others).toMatchObject(pieces.filter((each) => each.text !== text));
  expect(savedScenes.get()).toMatchObject(JSON.parse(STORED_BY_0_11.scenes));
  expect(listTexts(savedScripts)).toEqual(JSON.parse(STORED_BY_0_11.scripts));
  expect(buildProgress.get()).toEqual(progress);
});

it('keeps the lab’s code and its invalid draft when a tab of version 0.11.0 reloads into this version', async () => {
  fillStorage(STORED_BY_0_11);
  await reloadTabOfRelease(TAB_OF_0_11);

  expect(app().scenario.code).toContain('# My lab work');
  expect(findDraft()?.text).toContain('def unfinished(');
});

it('keeps the programs of version 0.12.0 with their earlier versions, its scripts and its progress in the lab', async () => {
  fillStorage(STORED_BY_0_12);
  await startTestPage();

  expect(savedPrograms.get()).toMatchObject(JSON.parse(STORED_BY_0_12.programs));
  expect(findProgram(EXERCISE_PROGRAM_ID)?.earlier?.[0]?.text).toContain('# My first try');
  expect(listTexts(savedScripts)).toEqual(JSON.parse(STORED_BY_0_12.scripts));
  expect(buildProgress.get()).toEqual({ step: 4, passedStep: 4, editedSteps: [2, 4] });
});

it('keeps the lab’s code and its invalid draft when a tab of version 0.12.0 reloads into this version', async () => {
  fillStorage(STORED_BY_0_12);
  await reloadTabOfRelease(TAB_OF_0_12);

  expect(app().scenario.code).toContain('# My lab work');
  expect(findDraft()?.text).toContain('def unfinished(');
});

it('keeps a received note, the reply and its what-if when a tab of version 0.13.0 reloads into this version', async () => {
  await reloadTabOfRelease(TAB_OF_0_13);

  const { notes } = app();
  expect(notes.map(({ text, isOwn }) => [text, isOwn])).toEqual([
    ['Why is k=7 not committed yet?', undefined],
    ['It commits without S3.', true],
  ]);
  expect(notes.map((note) => runToCompletion(locateNote(app(), note))?.id)).toEqual([1, 2]);
});

it('keeps the programs, scripts and scenes of version 0.14.0, and its progress in the lab', async () => {
  fillStorage(STORED_BY_0_14);
  await startTestPage();

  expect(savedPrograms.get()).toMatchObject(JSON.parse(STORED_BY_0_14.programs));
  expect(listTexts(savedScripts)).toEqual(JSON.parse(STORED_BY_0_14.scripts));
  expect(savedScenes.get()).toMatchObject(JSON.parse(STORED_BY_0_14.scenes));
  expect(buildProgress.get()).toEqual(JSON.parse(STORED_BY_0_14.build));
});

describe('a tab of version 0.14.0 that reloads into this version', () => {
  it('returns from a script to a link, with its panes, its question and its breakpoint', async () => {
    await reloadTabOfRelease(TABS_OF_0_14.script);
    expect(app().scriptDraft).toBe('servers: 3\nS1 becomes leader\n');
    expect(serializeTab(app()).watches).toEqual(['logsDiffer']);

    leaveEditor();
    expect(app()).toMatchObject({
      source: { kind: 'link' },
      cursor: { atUs: 400_000 },
      panes: { isDebuggerOpen: true },
      selection: { kind: 'server', id: 2 },
      whyNot: { kind: 'anyLeader' },
      columns: { votedFor: true },
      followedServers: [1],
      linkedQueries: { breakpoints: [{ trigger: { stored: { line: { id: 'vote.persist' } } } }] },
    });
  });

  it('returns from a test to the user’s edited run', async () => {
    await reloadTabOfRelease(TABS_OF_0_14.example);
    expect(app().source).not.toHaveProperty('example.ownRun');

    leaveExample();
    expect(app().branches.map(({ timeline }) => timeline.spec.code !== undefined)).toEqual([false, true]);
  });

  it('returns to the lecture that a scene has interrupted', async () => {
    await reloadTabOfRelease(TABS_OF_0_14.lecture);
    expect(app().source).toEqual({ kind: 'scene', id: 'lease', variant: null });

    takeWayBack('lecture');
    expect(app()).toMatchObject({
      source: { id: 'up-to-date-log' },
      linkOptions: { mode: 'presentation', list: 'course' },
    });
    expect(app().cursor.step).toBeGreaterThan(0);
  });

  it('has the editor of its exercise', async () => {
    await reloadTabOfRelease(TABS_OF_0_14.rule);
    expect(getRuleEditor(app())).toMatchObject({ name: 'win', source: app().scenario.rules?.win, isExercise: true });
  });

  it('has the scene editor with its open stop', async () => {
    await reloadTabOfRelease(TABS_OF_0_14.sceneEditor);
    expect([getLayout(app()).shell, getStopAtCursor(app())]).toEqual(['feature', app().scenario.beats?.[0]]);
    expect(app().scenario.beats?.[0]?.text.en).toContain('Who leads?');
  });
});

it('keeps a received note and the draft of a reply when a tab of version 0.15.0 reloads into this version', async () => {
  await reloadTabOfRelease(TAB_OF_0_15);

  expect(app().notes.map(({ text }) => text)).toEqual(['Is k=7 safe here?']);
  expect(JSON.stringify(pickShareDrafts(app()))).toMatch(/Half a reply.*My title/);
});

describe('the storage of version 0.16.0', () => {
  beforeEach(() => fillStorage(STORED_BY_0_16));

  it('opens whole, and keeps each piece’s ID when the list is written', () => {
    expect(listTexts(savedScripts)).toEqual(JSON.parse(STORED_BY_0_16.scripts));
    expect(listOwnLectures().map(({ title, entries }) => [title, entries.length])).toEqual([
      ['Week 2', 0],
      ['Week 1', 1],
    ]);

    const lists = { scenes: savedScenes, unsentNotes: savedNotes, formerPlaylists: savedPlaylists };
    for (const [name, list] of Object.entries(lists)) {
      const pieces = list.get();
      expect(pieces).toMatchObject(JSON.parse(STORED_BY_0_16[name as keyof typeof lists]) as object[]);
      addPiece(list, 'new');
      expect(list.get().slice(1)).toEqual(pieces);
    }
  });

  it('opens a removed slide as a lecture', async () => {
    await editFormerLecture(savedPlaylists.get()[0]?.text ?? '');
    expect(app().source).toMatchObject({ slide: { title: 'Removed slide' } });
  });

  it('lists what a tab of that version saves afterwards', () => {
    addPiece(savedNotes, 'From the new tab');
    // It keeps the members of other pieces, and writes its own without an ID.
    const stored = JSON.parse(localStorage.getItem('raftlight.unsentNotes') ?? '') as object[];
    fillStorage({ unsentNotes: JSON.stringify([{ text: 'From the old tab', title: '', savedAtMs: 2e12 }, ...stored]) });
    expect(listTexts(savedNotes)).toEqual(['From the old tab', 'From the new tab', 'Why S2?']);
  });

  it('keeps the draft of a tab that reloads into this version', async () => {
    await reloadTabOfRelease(TAB_OF_0_16);
    expect([app().scenario.seed, app().noteDrafts.map(({ text }) => text)]).toEqual([3, ['Why S2?']]);
  });
});
