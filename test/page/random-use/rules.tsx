import { renderToStaticMarkup } from 'react-dom/server';
import { expect, vi } from 'vitest';
import { omit } from '#base/omit.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { LineNote } from '#features/editor/decorations.ts';
import { useNotes } from '#features/editor/use-notes.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { WhatIfActions } from '#page/headline/headline-actions.tsx';
import { buildHeadline } from '#page/headline/headline-content.ts';
import { getPlaylistLinkView } from '#page/scene/playlist.ts';
import { isAtSceneEnd } from '#page/scene/presenting.ts';
import { getSharedDebug } from '#page/sharing/disclosure.ts';
import { toLinkDebug } from '#page/sharing/link-debug.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { createCommandContext } from '#page/store/command.ts';
import { getCurrentRun, hasStops, isShownToOthers } from '#page/store/current-run.ts';
import { getScriptLine } from '#page/store/script/script.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { en } from '#texts/en/index.ts';
import { app, timeline, world } from '../page.tsx';
import { withoutLinkPart } from '../sharing/link-parts.ts';
import type { Tab } from '../tab.ts';
import { pressKey } from './play-input.ts';
import { readPlace } from './read-place.ts';

/** The five things that hold after any sequence of inputs (docs/contributing/architecture.md). */

/** Renders once, without effects. Such a render reads the store's initial state, so that is made the current one. */
function renderOnce(element: React.ReactNode): string {
  const initialState = vi.spyOn(appStore, 'getInitialState').mockImplementation(app);
  const html = renderToStaticMarkup(element);
  initialState.mockRestore();
  return html;
}

function NoteCollector({ text, notes }: { text: string; notes: LineNote[] }) {
  notes.push(...useNotes(text, () => undefined));
  return null;
}

function readNotes(): readonly LineNote[] {
  const text = app().scriptDraft;
  if (text === null) return [];

  const notes: LineNote[] = [];
  renderOnce(<NoteCollector text={text} notes={notes} />);
  return notes;
}

/** Leaves out the story's headline, which also depends on whether the user has stepped or played to the moment. */
function readHeadline(): string {
  const context = { ...createCommandContext(world(), app()), localize: JSON.stringify };
  const { kind, verdict, main } = buildHeadline(app(), context, { timeline: timeline(), step: app().cursor.step });
  return ['question', 'answer', 'stop', 'broken'].includes(kind) || verdict !== undefined ? `${verdict} ${main}` : '';
}

/** Leaves out *Side by side*, which depends on the debugger's tab. An edit of code changes that, and undoing it does not. */
function readWayBack(): string[] {
  const { body } = new DOMParser().parseFromString(renderOnce(<WhatIfActions />), 'text/html');
  const labels = [...body.querySelectorAll('button')].map((button) => button.textContent);
  return labels.filter((label) => label !== en.branches.compare);
}

const readMoment = () => ({ ...app().cursor, stateHash: stateHash(world()), line: getScriptLine(app()) });
const readWork = (): string => JSON.stringify(canonicalScenario(toScenarioWithActions(app().scenario, timeline())));

/** What the user has in front of them. */
export function observe() {
  return {
    page: app().route,
    moment: readMoment(),
    work: readWork(),
    text: app().scriptDraft,
    notes: readNotes().map(({ line, kind, message }) => `${line} ${kind} ${message}`),
    headline: readHeadline(),
    wayBack: readWayBack(),
    mode: app().linkOptions.mode,
    form: app().sceneEditor,
    debug: toLinkDebug(app()),
    linkNotes: app().notes,
  };
}

export type Observation = ReturnType<typeof observe>;

/** Rule 1. The last line with a verdict stands for all, since each state follows from the one before. */
export function expectVerdictsOfShownRun(): void {
  const notes = readNotes();
  const played = getDraft(app().scriptDraft ?? '').script?.compiled.lines ?? [];
  const marked = played.filter(({ line }) => notes.some((note) => note.line === line && note.mark !== undefined));

  const last = marked.at(-1);
  if (last !== undefined) {
    timeline().extendTo({ steps: last.world.step });
    const shown = timeline().worldAt(Math.min(last.world.step, timeline().steps));
    expect(stateHash(shown), `rule 1: the picture runs line ${last.line}`).toBe(stateHash(last.world));
  }
  if (marked.length < played.length)
    expect(notes.find(({ kind }) => kind === 'departed')?.actions, 'rule 1: the way back').toHaveLength(1);
}

/** Rule 2. */
export async function expectHistoryKeepsPage(tab: Tab, now: Observation): Promise<void> {
  const expected = { ...now, place: readPlace() };
  if ((await tab.go(-1)) && (await tab.go(1)))
    expect({ ...observe(), place: readPlace() }, 'rule 2: Back, then Forward').toEqual(expected);
  await tab.reload();
  expect({ ...observe(), place: readPlace() }, 'rule 2: reload').toEqual(expected);
}

/** Rule 3, after an input that has changed the run or its text. The mode, a form and the debugger's setup are not part of the work. */
export function expectUndoRestores(before: Observation, now: Observation): void {
  const { mode, form, debug } = now;
  const state = app();
  pressKey('Ctrl Z');
  expect({ ...observe(), mode, form, debug }, 'rule 3: undo').toEqual({ ...before, mode, form, debug });
  pressKey('Ctrl Y');
  expect({ ...observe(), form, debug }, 'rule 3: redo').toEqual(now);
  // The sequence goes on as if nobody had undone anything.
  appStore.setState(state, true);
}

/** The run behind another page is not on the screen. */
function readLinkedScreen() {
  const { route } = app();
  if (route !== null) return { route };

  const { line: _, ...moment } = readMoment();
  const position = {
    ...moment,
    debug: getSharedDebug(app()),
    notes: isShownToOthers(app()) ? [] : app().notes.map((note) => omit(note, 'isOwn')),
  };
  // A changed scene arrives as a run of its own, outside the course.
  const isUnchangedScene = app().source.kind === 'scene' && app().branches.length === 1;
  return isUnchangedScene ? { route, ...position, ...getPlaylistLinkView(app()) } : { route, ...position };
}

/** Rule 4. */
export async function expectLinksOpenScreen(tab: Tab): Promise<void> {
  const shown = readLinkedScreen();
  const address = location.hash;
  // A link opens at the first note that its sender added. Without naming that note, it opens at its position.
  const hasOwnNote = app().notes.some(({ isOwn }) => isOwn);
  const atPosition = (link: string): string => (hasOwnNote ? withoutLinkPart(link, 'moment') : link);
  const [{ url: shared }] = await Promise.all([buildShareUrl(''), tab.settle()]);

  await tab.load(atPosition(address));
  expect(readLinkedScreen(), 'rule 4: the address bar').toMatchObject(shown);
  if (shared === address) return;

  await tab.load(atPosition(shared));
  expect(readLinkedScreen(), 'rule 4: Share').toMatchObject(shown);
}

const MAX_PRESSES = 200;

function isAtEnd(): boolean {
  return hasStops(app()) && isAtSceneEnd(app());
}

/** Rule 5. Returns the work that the presentation ends in. Null unless something that has an end is presented. */
export async function finishPresentation(tab: Tab): Promise<string | null> {
  const { kind, base, original } = getCurrentRun(app());
  const hasEnd = (base === 'scene' || base === 'script') && (kind !== 'whatIf' || original !== null);
  if (!isPresentationMode(app()) || !hasEnd || app().route !== null) return null;

  for (let presses = 0; !isAtEnd(); presses++) {
    expect(presses, 'rule 5: presses of → to the end').toBeLessThan(MAX_PRESSES);
    const before = app();
    pressKey('→');
    // The press may wait for a chunk, or for a long search.
    if (app() === before || app().progress !== null) await tab.settle();
    // Where the run reaches no further stop, it plays on.
    if (app().playing) break;
  }
  return readWork();
}
