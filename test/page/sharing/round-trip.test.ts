import * as fc from 'fast-check';
import { assert, expect, it, onTestFinished, vi } from 'vitest';
import { type Job, runToCompletionAsync } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { getPaneChoice } from '#page/layout/layout-inputs.ts';
import { narrator } from '#page/scene/narration.ts';
import { getPlaylistLinkView } from '#page/scene/playlist.ts';
import * as readerEntry from '#page/sharing/enter-reader.ts';
import type { CarriedField } from '#page/sharing/link-fields.ts';
import { findTitleAtCursor } from '#page/sharing/link-moment.ts';
import { readLink } from '#page/sharing/read-link.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import { compareWith, getComparedBranches } from '#page/store/branches/comparison.ts';
import { serializeActions, toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { serializeQueries } from '#page/store/breakpoints/debug-queries.ts';
import { getCurrentBranch, getCurrentRun, hasStops, isShownToOthers } from '#page/store/current-run.ts';
import { toPlaceUpdate } from '#page/store/place.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { getScriptLine } from '#page/store/script/script.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState, Place } from '#page/store/types.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { app } from '../page.tsx';
import { ADDRESSES, INPUTS, type Input } from '../random-use/inputs.ts';
import { playInput } from '../random-use/play-input.ts';
import { TOOLS } from '../random-use/tools.ts';
import { Tab } from '../tab.ts';

/** Writes the link of random places, reads it, and compares each field that the table of link fields marks as carried. */

/** The reader moves on from the link's moment. This stand-in only shows which note it was asked for. */
function* markOpeningNote(place: Place, { openingNote }: readerEntry.ReaderOptions): Job<Place, number> {
  yield 1;
  return openingNote === undefined ? place : { ...place, openNote: openingNote };
}

const PLACES = sampleSize(25, 2000, 150);
const INPUTS_PER_SEQUENCE = 12;

/** What the other random tests do not do, or do rarely. */
const CHANGES = {
  select: TOOLS.select,
  askWhyNot: TOOLS.askWhyNot,
  chooseColumns: TOOLS.chooseColumns,
  compare: () => compareWith(app().branches.find(({ id }) => id !== app().branchId)?.id ?? null),
  giveTitle: () =>
    app().editRemarks({ sharedMoment: { title: '为什么?', branchId: app().branchId, cursor: app().cursor } }),
  chooseLanguage: () => app().setLanguageFromLink('en'),
} satisfies Record<string, () => void>;

const SEQUENCE = fc.record({
  // A task has a readable link of its own, which holds only the moves and the moment.
  address: fc.constantFrom(...ADDRESSES.filter((address) => !address.startsWith('#/task')), '#/run?seed=4&at=900ms'),
  inputs: fc.array(
    fc.oneof<fc.WeightedArbitrary<Input | keyof typeof CHANGES>[]>(
      {
        weight: 3,
        arbitrary: fc.oneof(...INPUTS).filter(({ kind }) => !['open', 'clickLink', 'present'].includes(kind)),
      },
      { weight: 1, arbitrary: fc.constantFrom(...(Object.keys(CHANGES) as (keyof typeof CHANGES)[])) },
    ),
    { minLength: INPUTS_PER_SEQUENCE, maxLength: INPUTS_PER_SEQUENCE },
  ),
});

/** The user's own breakpoints, watches and followed servers travel only from the debugger. */
function ifDebugging<Value>(read: (state: AppState) => Value): (state: AppState) => Value | null {
  return (state) => (getPaneChoice(state, false).isDebuggerOpen ? read(state) : null);
}

/** The value of each field, without what differs between any two pages, such as the objects that hold a run. */
const VALUES: Record<CarriedField, (state: AppState) => unknown> = {
  scenario: (state) => {
    const { beats, ...scenario } = canonicalScenario(toScenarioWithActions(state.scenario, currentTimeline(state)));
    // The gate keeps the speaker notes back.
    return [scenario, beats?.map((stop) => omit(stop, 'notes'))];
  },
  // A changed scene arrives as a run of its own, outside the course.
  linkOptions: (state) => {
    const isScene = state.source.kind === 'scene' && getCurrentRun(state).kind === 'scene';
    return isScene && getComparedBranches(state) === null ? getPlaylistLinkView(state).list : undefined;
  },
  language: ({ language }) => language,
  // A script with edited code opens in the debugger without stops.
  source: (state) => state.scriptDraft === null && state.scenario.code === undefined && hasStops(state),
  branchId: (state) => {
    // Neither a comparison nor a cluster that was only set up has an original, unless a note brings that along.
    const { base, original } = getCurrentRun(state);
    const mayLackIt = base === 'free' && (getCurrentBranch(state).isSetup === true || state.notes.length > 0);
    return original === null || mayLackIt || getComparedBranches(state) !== null
      ? null
      : serializeActions(original.timeline.spec);
  },
  besideId: (state) =>
    getComparedBranches(state)?.map(({ id, name, timeline }) => [
      name,
      id === state.branchId,
      serializeActions(timeline.spec),
    ]),
  branches: (state) => (state.scenario.script === undefined && !hasStops(state) ? currentTimeline(state).steps : null),
  cursor: (state) => [state.cursor, stateHash(currentTimeline(state).worldAt(state.cursor.step))],
  followedServers: ifDebugging(({ followedServers }) => followedServers),
  breakpoints: ifDebugging((state) => serializeQueries(state).breakpoints),
  watches: ifDebugging((state) => serializeQueries(state).watches),
  linkedQueries: ifDebugging(serializeQueries),
  selection: ({ selection }) => selection,
  whyNot: ({ whyNot }) => whyNot,
  panes: (state) => getPaneChoice(state, false).isDebuggerOpen,
  // A question brings its own tab, which the user may have closed.
  tabs: ({ tabs, whyNot }) => (whyNot === null ? tabs : null),
  columns: ({ columns }) => columns,
  scriptDraft: ({ scriptDraft }) => scriptDraft !== null,
  // The link has the text that the run was made from, without the lines that the caret may have gone on to.
  chosenLine: (state) => {
    const lineCount = state.scenario.script?.text.split('\n').length ?? 0;
    return state.scriptDraft === null ? null : Math.min(getScriptLine(state) ?? 0, lineCount);
  },
  notes: ({ notes }) => notes.map((note) => omit(note, 'isOwn')),
  sharedMoment: findTitleAtCursor,
  // The senders here have written all their notes, so the reader opens at the first.
  openNote: ({ notes, openNote }) => (notes.some(({ isOwn }) => isOwn) ? 0 : notes.length > 0 && openNote),
};

function readValues(state: AppState): Record<string, unknown> {
  return Object.fromEntries(Object.entries(VALUES).map(([name, read]) => [name, read(state)]));
}

async function readSharedLink(tab: Tab, newPage: AppState): Promise<AppState> {
  const roundTrip = async () => {
    const { url } = await buildShareUrl('', { language: app().language });
    return runToCompletionAsync(readLink(url, newPage));
  };
  const [read] = await Promise.all([roundTrip(), tab.settle()]);
  assert(read.ok);

  const { place, settings, flaws, deferred } = read.value;
  expect([flaws.filter(({ kind }) => kind !== 'written'), deferred]).toEqual([[], undefined]);
  await Promise.all([...read.value.effects.map((effect) => effect()), tab.settle()]);
  return { ...newPage, ...settings, ...toPlaceUpdate(newPage, place) };
}

it(`reads from the links of ${PLACES} random places what they carry`, { timeout: 0 }, async () => {
  // Modules stay loaded, so without this a sequence would play differently the first time.
  await scriptRuntimePort.load();
  const newPage = app();
  const tab = new Tab();
  onTestFinished(() => tab.close());
  // The story's sentences are not compared, and take most of the time.
  vi.spyOn(narrator, 'peek').mockReturnValue(null);
  vi.spyOn(readerEntry, 'enterReader').mockImplementation(markOpeningNote);

  const seen = new Set<string>();
  for (let seed = firstSeed(); seen.size < PLACES; seed++) {
    for (const { address, inputs } of await fc.sample(fc.noBias(SEQUENCE), { seed, numRuns: 1 })) {
      localStorage.clear();
      await tab.load(address);

      for (const [index, input] of inputs.entries()) {
        if (typeof input === 'string') CHANGES[input]();
        await playInput(tab, typeof input === 'string' ? { kind: 'wait' } : input);
        if (app().route !== null || isShownToOthers(app())) continue;

        const sent = readValues({ ...app(), cursor: appStore.playhead.position() });
        if (seen.has(JSON.stringify(sent))) continue;
        seen.add(JSON.stringify(sent));

        const way = `seed ${seed}, from ${address}: ${JSON.stringify(inputs.slice(0, index + 1))}`;
        expect(readValues(await readSharedLink(tab, newPage)), way).toEqual(sent);
      }
    }
  }
});
