import * as fc from 'fast-check';
import { openOwnWork } from '#features/build-raft/state/session.ts';
import { tryOwnBug } from '#features/debugger/code/editing/edit-actions.ts';
import { findDraft } from '#features/debugger/code/editing/edit-store.ts';
import { typeIntoDraft } from '#features/debugger/code/editing/follow-program.ts';
import { insertItem, writeSlide } from '#features/learn/playlist-edits.ts';
import { removeItem, replacePlaylist } from '#features/learn/playlist-undo.ts';
import { changeScene, startOwnRun } from '#features/lecture/editing.ts';
import { openTaskByName } from '#features/practise/state/task-attempt.ts';
import { changeRule, closeEditor, openExercise, setSource } from '#features/rules/state/editor.ts';
import { getRuleEditor } from '#features/rules/state/editor-store.ts';
import { editScript, getExample, openText } from '#languages/script/page/editing.ts';
import { startNewCluster } from '#page/commands/improvise-commands.ts';
import { askWhyNot } from '#page/layout/panes.ts';
import { openSceneAside } from '#page/scene/interrupt-lecture.ts';
import { openPlaylist } from '#page/scene/playlist.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import {
  findOwnNoteAtCursor,
  getChosenTitle,
  markDraftAsSent,
  writeNote,
  writeTitle,
} from '#page/sharing/share-draft.ts';
import { isShownToOthers } from '#page/store/current-run.ts';
import { isEditorShown } from '#page/store/script/script.ts';
import { isPresentationMode } from '#page/store/store.ts';
import {
  chooseColumns,
  chooseTimestamps,
  editCommandDraft,
  showEveryEvent,
  unfoldTable,
} from '#page/store/view/view-actions.ts';
import { takeWayBack } from '#page/store/ways-back.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { SlideItem } from '#scenario/library/playlist.ts';
import { getStops, type StopJson } from '#scenario/types.ts';
import { app } from '../page.tsx';
import { choose } from './inputs.ts';

/** The tools, the choices of view and the fields for work that `inputs.ts` lacks. One that is not on offer does nothing. */

/** These open a run that does not depend on the one before. */
export const OPENERS = {
  scene: () => openSceneAside({ id: 'split-vote', variant: null }),
  task: () => openTaskByName('two-leaders'),
  exampleScript: () => (isEditorShown(app()) ? openText(getExample('logs')) : undefined),
} as const;

export const TOOLS = {
  ...OPENERS,
  ownPlaylist: () => openPlaylist(persistedUserPlaylist.get()),
  addRange: () => insertItem({ id: 'split-vote', variant: null, selection: { from: 2, to: 4 } }, 0),
  removeItem: () => {
    const [item] = persistedUserPlaylist.get();
    if (item !== undefined) removeItem(item, 0, '');
  },
  clearPlaylist: () => replacePlaylist([], ''),
  lab: () => openOwnWork(1),
  codeEditor: () => tryOwnBug(),
  newScene: startOwnRun,
  newCluster: () => startNewCluster({ ...defaultScenario, servers: 3 }, 'three servers', false),
  ruleExercise: () => openExercise('win'),
  ruleEditor: () => changeRule('win'),
  closeRuleEditor: () => (getRuleEditor(app()) === undefined ? undefined : closeEditor()),
  resumeLecture: () => (isPresentationMode(app()) ? takeWayBack('lecture') : undefined),
  select: () => app().select({ kind: 'server', id: 2 }),
  askWhyNot: () => askWhyNot({ kind: 'anyLeader' }),
  chooseColumns: () => chooseColumns({ votedFor: true }),
  showEveryEvent: () => showEveryEvent(true),
  showTimestamps: () => chooseTimestamps('lamport'),
  unfoldTable,
  copyLink: () => (isShownToOthers(app()) ? undefined : markDraftAsSent()),
  removeWhatIf: () => app().removeBranch(app().branches.find(({ parent }) => parent !== null)?.id ?? app().branchId),
} as const satisfies Record<string, () => unknown>;

/** The slide's editor is on the Teach page, which covers any run. */
function typeIntoSlide(member: 'title' | 'text', text: string): boolean {
  if (isShownToOthers(app())) return false;
  if (persistedUserPlaylist.get().every(({ slide }) => slide === undefined))
    insertItem({ slide: { title: '', text: '' } }, 0);

  const index = persistedUserPlaylist.get().findIndex(({ slide }) => slide !== undefined);
  const item = persistedUserPlaylist.get()[index] as SlideItem;
  writeSlide(item, index, member, `${item.slide[member]} ${text}`);
  return true;
}

function typeIntoNote(text: string): boolean {
  if (isShownToOthers(app())) return false;
  app().pause();
  writeNote(`${findOwnNoteAtCursor(app())?.text ?? ''} ${text}`);
  return true;
}

/** Each adds a text to a field that holds work, and returns whether that field was on the screen. */
export const WORK_FIELDS = {
  script: (text: string): boolean => {
    if (!isEditorShown(app())) return false;
    const edited = `${app().scriptDraft ?? ''}\n# ${text}`;
    editScript({ text: edited, line: edited.split('\n').length });
    return true;
  },
  code: (text: string): boolean => {
    const draft = findDraft();
    if (draft?.isOpen !== true) return false;
    typeIntoDraft(`${draft.text}\n# ${text}`, 1);
    return true;
  },
  rule: (text: string): boolean => {
    const editor = getRuleEditor(app());
    if (editor !== undefined) setSource(`${editor.source} ${text}`);
    return editor !== undefined;
  },
  sceneTitle: (text: string): boolean =>
    app().sceneEditor !== undefined && changeScene({ title: `${app().scenario.title ?? ''} ${text}` }),
  stop: (text: string): boolean => {
    const stops = getStops(app().scenario);
    const index = app().sceneEditor?.openStop ?? -1;
    const stop = stops[index];
    if (stop === undefined) return false;
    const edited: StopJson = { ...stop, text: { en: `${stop.text.en} ${text}` } };
    return changeScene({ stops: stops.with(index, edited) });
  },
  note: typeIntoNote,
  earlierNote: (text: string): boolean => {
    if (!isShownToOthers(app())) app().stepBack();
    return typeIntoNote(text);
  },
  title: (text: string): boolean => {
    if (isShownToOthers(app())) return false;
    writeTitle(`${getChosenTitle(app()) ?? ''} ${text}`);
    return true;
  },
  slideTitle: (text: string): boolean => typeIntoSlide('title', text),
  slideText: (text: string): boolean => typeIntoSlide('text', text),
  whatIfName: (text: string): boolean => {
    const { id = 0, name = '' } = choose(app().branches, text.length) ?? {};
    app().renameBranch(id, `${name} ${text}`, false);
    return true;
  },
  command: (text: string): boolean => {
    editCommandDraft(`${app().commandDraft ?? ''} ${text}`);
    return true;
  },
} as const;

export type ToolInput =
  | { readonly kind: 'tool'; readonly name: keyof typeof TOOLS }
  /** Types into every field that is on the screen. */
  | { readonly kind: 'write' };

export const TOOL_INPUT: fc.Arbitrary<ToolInput> = fc
  .constantFrom(...(Object.keys(TOOLS) as (keyof typeof TOOLS)[]))
  .map((name) => ({ kind: 'tool', name }));
