import { runToCompletion } from '#base/job.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { removeCodeLine, restoreAll } from '#features/debugger/code/editing/edit-actions.ts';
import { allowsEditing } from '#features/debugger/code/editing/edit-store.ts';
import { toggleLineBreakpoint } from '#features/debugger/code/line-breakpoints.ts';
import { runCodeTest } from '#features/find-run/model/code/run-test.ts';
import { getCodeSubject } from '#features/find-run/model/code/subject.ts';
import { showTest } from '#features/find-run/state/example-run.ts';
import { addStopAtCursor } from '#features/lecture/editor/scene-edits.ts';
import { getListing } from '#languages/code/model/listing.ts';
import { applyEdit, endTypedEdit } from '#languages/script/page/editing.ts';
import { followCaret } from '#languages/script/page/typing.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { listCommands } from '#page/commands/commands.ts';
import { flipDecision, moveScriptLine } from '#page/commands/edit-commands.ts';
import { listPageCommands } from '#page/commands/page-commands.ts';
import { getScenarioSettings, withSettings } from '#page/commands/settings-form.ts';
import { switchWorkspace, type Workspace } from '#page/commands/workspace.ts';
import { openPane } from '#page/layout/panes.ts';
import { getMomentAtCursor } from '#page/scene/note-moments.ts';
import { goToNote } from '#page/scene/note-navigation.ts';
import { exitPresentationMode } from '#page/scene/presentation-exit.ts';
import { startPresenting } from '#page/scene/presenting.ts';
import { getAnswerKeyHandler } from '#page/scene/quiz.ts';
import { ActionEdit } from '#page/store/branches/action-edit.ts';
import { setWatches } from '#page/store/breakpoints/debug-queries.ts';
import { type CommandContext, createCommandContext, isEnabled, type UiCommand } from '#page/store/command.ts';
import { isShownToOthers } from '#page/store/current-run.ts';
import { findMovableLine, isEditorShown } from '#page/store/script/script.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { closeRoute, openRoute, parseRouteHash } from '#page/store/view/route.ts';
import { followServers } from '#page/store/view/view-actions.ts';
import { parseQuery } from '#scenario/conditions/compile.ts';
import { MAX_NOTES } from '#scenario/links/link-screen.ts';
import { serverCount } from '#scenario/types.ts';
import { listDecisionsAt } from '#timeline/decisions.ts';
import { findMovable, planMove } from '#timeline/editing/move.ts';
import { app, timeline, world } from '../page.tsx';
import type { Tab } from '../tab.ts';
import { choose, type Input } from './inputs.ts';

/** Plays an input through the commands that the page's menus and keys run. One that is not on offer does nothing. */

const getContext = (): CommandContext => createCommandContext(world(), app());

function runOne(commands: readonly UiCommand[], pick: number): void {
  choose(commands.filter(isEnabled), pick)?.run();
}

export function pressKey(key: string): void {
  runOne(
    listPageCommands(getContext()).filter(({ keys }) => keys?.includes(key)),
    0,
  );
}

/** Crashes and the like, which a line can say, and clocks and disks, which none can. */
const SERVER_ACTIONS = /^(line\.|crash|restart|timeOut|pause|resume|clockBack|diskSlow|send$)/;

function actOnServer(pick: number): void {
  const id = (pick % serverCount(app().scenario)) + 1;
  const commands = listCommands({ kind: 'server', id }, getContext());
  runOne(
    commands.filter((command) => SERVER_ACTIONS.test(command.id)),
    Math.floor(pick / 10),
  );
}

/** Returns what `find` gives for the first event that has something, among a few from a chosen one on. */
function findNear<T>(pick: number, find: (step: number) => T | null | undefined): { step: number; found: T } | null {
  const { steps } = timeline();
  for (let offset = 0; offset < Math.min(steps, 12); offset++) {
    const step = ((pick + offset) % steps) + 1;
    const found = find(step) ?? null;
    if (found !== null) return { step, found };
  }
  return null;
}

function overrideDecision(pick: number): void {
  const near = findNear(pick, (step) => listDecisionsAt(timeline(), step).find(({ canBeFlipped }) => canBeFlipped));
  if (near !== null) flipDecision(near.step, near.found, pick % 2 === 0, getContext());
}

/** Drags a line up by one, or else an action or an arrival to a later time, in two moves of the pointer. */
function drag(pick: number): void {
  const line = findNear(pick, (step) => findMovableLine(app(), step))?.found;
  if (line !== undefined) return moveScriptLine(line, Math.max(1, line - 1));

  const near = findNear(pick, (step) => findMovable(timeline(), step));
  if (near === null) return;
  const edit = new ActionEdit();
  for (const laterUs of [3_000, 20_000]) {
    const { replacements, added } = planMove(edit.original, near.found, edit.original.index.atUs(near.step) + laterUs);
    edit.apply(replacements, 'moved', added);
  }
}

function dropMessage(pick: number): void {
  const envelope = choose(messagesInFlight(world()), pick);
  if (envelope === undefined) return;
  runOne(
    listCommands({ kind: 'message', ref: toMessageRef(envelope) }, getContext()).filter(({ id }) => id === 'drop'),
    0,
  );
}

function changeSettings(change: Partial<ReturnType<typeof getScenarioSettings>>): void {
  const settings = getScenarioSettings(app().scenario);
  // The dialog closes if nothing has changed.
  if (JSON.stringify({ ...settings, ...change }) === JSON.stringify(settings)) return;
  applySettings((scenario) => withSettings(scenario, { ...settings, ...change }, scenario.broken ?? []), 'changed');
}

/** Types a new last line, with a rest in the middle in which the address is written. */
async function typeLine(tab: Tab, typed: string): Promise<void> {
  if (!isEditorShown(app())) return;
  const before = app().scriptDraft ?? '';
  const line = before.split('\n').length + 1;

  applyEdit({ text: `${before}\n`, line });
  applyEdit({ text: `${before}\n${typed.slice(0, 4)}`, line, isTyping: true });
  await tab.settle();
  applyEdit({ text: `${before}\n${typed}`, line, isTyping: true });
  endTypedEdit();
}

function playAWhile(): void {
  for (let frame = 0; frame < 20 && app().playing; frame++) appStore.playhead.frame(100);
  if (app().playing) app().pause();
}

function clickLine(pick: number): void {
  const lineCount = (app().scriptDraft ?? '').split('\n').length;
  if (isEditorShown(app())) followCaret((pick % lineCount) + 1);
}

/** A presentation has no links to other pages. */
function clickLink(address: string): void {
  const route = parseRouteHash(address);
  if (route !== null && !isPresentationMode(app())) openRoute(route.place, route.part);
}

/** A presentation has no switch. */
function clickSwitch(workspace: Workspace): void {
  if (!isPresentationMode(app())) switchWorkspace(workspace);
}

const CODE_LINES = ['vote.persist', 'vote.timer', 'append.delete', 'append.accept'];

function editCode(input: Input): void {
  if (!allowsEditing(app())) return;
  const subject = getCodeSubject(app().scenario);

  if (input.kind === 'removeLine') {
    const { spec } = timeline();
    const lines = getListing(spec.raft, spec).lines.filter(
      ({ id, removedBy }) => CODE_LINES.includes(id) && !removedBy,
    );
    const line = choose(lines, input.pick);
    if (line !== undefined) removeCodeLine(line.id);
  } else if (subject !== null) {
    // A test opens in the same way as a counterexample, and needs no search.
    if (input.kind === 'showTest') showTest(runToCompletion(runCodeTest('firstElection', subject)));
    else restoreAll();
  }
}

function setUpDebugger(kind: 'follow' | 'breakpoint' | 'watch', pick: number): void {
  if (isPresentationMode(app())) return;
  openPane('code');

  const watch = parseQuery('logsDiffer');
  if (kind === 'follow') followServers(choose([[1], [1, 2], []], pick) ?? []);
  else if (kind === 'breakpoint') toggleLineBreakpoint(choose(CODE_LINES, pick) ?? '');
  else if ('query' in watch) setWatches(app().watches.length === 0 ? [watch.query] : []);
}

export const removesNote = (pick: number): boolean => pick % 4 === 2;

/** Mostly writes a note. Otherwise removes one, or goes to the moment of one. */
function handleNotes(pick: number): void {
  const state = app();
  if (isShownToOthers(state)) return;

  const { notes, editRemarks } = state;
  const note = choose(notes, Math.floor(pick / 4));
  if (note === undefined || (pick % 4 < 2 && notes.length < MAX_NOTES))
    return editRemarks({
      notes: [...notes, { text: `Note ${pick}: <为什么>?`, ...getMomentAtCursor(state), isOwn: true }],
    });
  if (removesNote(pick)) return editRemarks({ notes: notes.toSpliced(notes.indexOf(note), 1) });

  goToNote(note);
}

/** The other inputs wait for the history, or for a rest in the typing. */
type InstantInput = Exclude<Input, { kind: 'open' | 'clickLink' | 'type' | 'reload' | 'back' | 'forward' }>;

function playAtOnce(input: InstantInput): void {
  switch (input.kind) {
    case 'wait':
      return;
    case 'setServers':
      return changeSettings({ servers: input.count });
    case 'setSeed':
      return changeSettings({ seed: input.seed });
    case 'togglePreVote':
      return changeSettings({ preVote: !getScenarioSettings(app().scenario).preVote });
    case 'press':
      return pressKey(input.key);
    case 'act':
      return actOnServer(input.pick);
    case 'drop':
      return dropMessage(input.pick);
    case 'override':
      return overrideDecision(input.pick);
    case 'drag':
      return drag(input.pick);
    case 'clickLine':
      return clickLine(input.pick);
    case 'seek':
      return app().seekStep(input.pick % (timeline().steps + 1));
    case 'answer':
      return getAnswerKeyHandler((input.pick % 2) + 1)?.();
    case 'play':
      return app().play();
    case 'present':
      return isPresentationMode(app()) ? exitPresentationMode() : startPresenting('presentation');
    case 'switch':
      return clickSwitch(input.to);
    case 'showCode':
      return openPane('code');
    case 'nextHit':
      return pressKey('F8');
    case 'removeLine':
    case 'backToRaft':
    case 'showTest':
      return editCode(input);
    case 'follow':
    case 'breakpoint':
    case 'watch':
      return setUpDebugger(input.kind, input.pick);
    case 'note':
      return handleNotes(input.pick);
    case 'addQuestion':
      return addStopAtCursor(true);
  }
}

/** Leaves the page paused. */
export async function playInput(tab: Tab, input: Input): Promise<void> {
  if (input.kind === 'open') await tab.visit(input.address);
  else if (input.kind === 'clickLink') clickLink(input.address);
  else if (input.kind === 'reload') await tab.reload();
  else if (input.kind === 'back') await tab.go(-1);
  else if (input.kind === 'forward') await tab.go(1);
  // The other inputs need the picture, so on another page the user goes back to it instead.
  else if (app().route !== null && input.kind !== 'wait') closeRoute();
  else if (input.kind === 'type') await typeLine(tab, input.line);
  else playAtOnce(input);

  await tab.settle();
  if (!app().playing) return;
  playAWhile();
  await tab.settle();
}
