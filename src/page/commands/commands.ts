import { assertNever } from '#base/assert.ts';
import type { Job } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { isLinkCut } from '#engine/simulation/links.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Command } from '#raft/command.ts';
import type { Server } from '#raft/server.ts';
import { nameOperation } from '#texts/describe/phrases.ts';
import { fillTemplate } from '#texts/template.ts';
import { type EntryCopy, searchEntryHistory } from '#timeline/history/value-history.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { askWhyNot, openPane } from '../layout/panes.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { type CommandContext, createCommand, isEnabled, type UiCommand, withOptions } from '../store/command.ts';
import { getFeatures } from '../store/feature.ts';
import { formatPlaybackSpeed, getFixedSpeed, PLAYBACK_SPEEDS } from '../store/playback/playback-speed.ts';
import { scriptRuntimePort } from '../store/ports.ts';
import { currentTimeline, isEmbedded, isPresentationMode } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { isSelection, openCommandHistory } from '../store/view/open-menu.ts';
import { hideWhyNotAnswer } from '../store/view/view-actions.ts';
import type { MenuTarget } from '../store/view/view-types.ts';
import { performActions } from './action-command.ts';
import { createHealAllCommand } from './bar-commands.ts';
import { listActionMenuCommands } from './bar-menu-commands.ts';
import { listClientCommands } from './client-commands.ts';
import { listEventCommands } from './event-commands.ts';
import { listImproviseCommands } from './improvise-commands.ts';
import { listMessageCommands } from './message-commands.ts';
import { listPageCommands } from './page-commands.ts';
import { buildLinkActions, listServerCommands } from './server-commands.ts';
import { listValueCommands } from './value-commands.ts';
import { listProspectQuestions, listWhyNotQuestions } from './why-not.ts';

/** Returns all commands and questions for a target at the cursor, in the order of its menu. */
export function listCommands(target: MenuTarget, context: CommandContext): readonly UiCommand[] {
  if (target.kind === 'page' || target.kind === 'cluster')
    return [...listPageCommands(context), ...whyNotCommands({ kind: 'cluster' }, context)];
  const details = detailsCommands(target, context);
  const questions = whyNotCommands(target, context);
  const own = targetCommands(target, context);
  const added = getFeatures().flatMap((feature) => feature.commands?.(target, context) ?? []);
  // *More* ends with new clusters and the settings.
  const commands = target.kind === 'actions' ? [...added, ...own] : [...own, ...added];
  // An event has a question only if it is a refusal, and then the question matters most.
  const others = target.kind === 'event' ? [...questions, ...commands] : [...commands, ...questions];
  // Seeing who has an entry is the main reason to click on it.
  if (target.kind === 'entry') return withOptions({ contextMenu: 'compact' }, [...details, ...others]);
  return withOptions({ contextMenu: 'full' }, [...others, ...details]);
}

function detailsCommands(target: MenuTarget, { store, texts }: CommandContext): readonly UiCommand[] {
  // Presentation mode has no panels. Only log entries can be selected there, which highlights them in all logs.
  if (!isSelection(target) || (isPresentationMode(store) && target.kind !== 'entry')) return [];
  const show = (): void => {
    store.select(target);
    hideWhyNotAnswer();
    openPane(isPresentationMode(store) ? 'logs' : 'details');
  };
  return [createCommand('details', target.kind === 'entry' ? texts.menus.showEntry : texts.menus.details, show)];
}

function targetCommands(
  target: Exclude<MenuTarget, { kind: 'page' | 'cluster' }>,
  context: CommandContext,
): readonly UiCommand[] {
  switch (target.kind) {
    case 'server': {
      const lines = scriptRuntimePort.peek()?.listLineCommands(target.id) ?? null;
      if (lines !== null) return lines;

      const host = context.world.hosts.find((other) => other.address === target.id);
      return host === undefined ? [] : listServerCommands(host, context);
    }
    case 'client':
      return listClientCommands(target.id, context);
    case 'link':
      return linkCommands(target.from, target.to, context);
    case 'message':
      return listMessageCommands(target.ref, context);
    case 'event':
      return listEventCommands(target.step, target.i, context);
    case 'entry':
      return entryCommands(target, context);
    case 'messages':
    case 'command':
      return [];
    case 'mark':
      return listValueCommands(target.mark, context);
    case 'actions':
      return target.menu === 'improvise'
        ? listImproviseCommands(context)
        : listActionMenuCommands(target.menu, context);
    case 'speed':
      return speedCommands(context);
    default:
      return assertNever(target);
  }
}

function entryCommands(entry: Extract<MenuTarget, { kind: 'entry' }>, context: CommandContext): readonly UiCommand[] {
  const { store, world, texts, item } = context;
  // A card's history, or the one that it leads to, has a link to that event.
  const commands = store.menu?.mark ? [] : [item('firstEvent', () => goToFirstEvent(entry))];

  const { spec } = currentTimeline(store);
  const findCommand = (servers: readonly Server[]): Command | undefined =>
    servers.map(({ log }) => log.entryAt(entry.index)).find((held) => held?.term === entry.term)?.command;
  // Undefined if no log has the entry any more.
  const command = findCommand(listRaftStates(world));
  const isInitial = findCommand(listRaftStates(currentTimeline(store).worldAt(0))) !== undefined;
  if (command !== undefined && command.kind !== 'client') return commands;
  if (isInitial || spec.recorded !== undefined || getHiddenValues(store).outcomes) return commands;

  const { title, ofCommand } = texts.commandHistory;
  const label = command === undefined ? ofCommand : fillTemplate(title, { command: nameOperation(command.operation) });
  const at = store.menu?.at ?? { x: innerWidth / 2, y: innerHeight / 2 };
  const open = (): void => openCommandHistory({ index: entry.index, term: entry.term }, at);
  return [createCommand('commandHistory', label, open), ...commands];
}

function speedCommands({ store, texts }: CommandContext): readonly UiCommand[] {
  const fixedSpeeds = PLAYBACK_SPEEDS.toReversed();
  const speeds = isEmbedded(store) ? fixedSpeeds : [null, ...fixedSpeeds];

  return speeds.map((speed) => {
    const label = speed === null ? texts.menus.automatic : formatPlaybackSpeed(speed);
    const isChosen = speed === getFixedSpeed(store);
    return createCommand(`speed.${speed ?? 'automatic'}`, label, () => store.setSpeed(speed), { isChosen });
  });
}

function linkCommands(a: Address, b: Address, context: CommandContext): readonly UiCommand[] {
  const { world, texts, name, item, why } = context;
  const { menus } = texts;
  const both = [[a, b] as const, [b, a] as const];
  const cuts = buildLinkActions(world, 'cut', both);
  const heals = buildLinkActions(world, 'heal', both);

  const oneWay = both.map(([from, to]) => {
    const already = isLinkCut(world, from, to) ? why.cutAlready : null;
    return createCommand(
      from === a ? 'cutThere' : 'cutBack',
      menus.cutOneWay(name(from), name(to)),
      () => performActions({ do: 'cut', from, to }),
      { reasonIfNot: already, group: 'oneWay' },
    );
  });

  const cut = item('cutBoth', () => performActions(...cuts), {
    reasonIfNot: cuts.length === 0 ? why.cutAlready : null,
  });
  const heal = item('healBoth', () => performActions(...heals), {
    reasonIfNot: heals.length === 0 ? why.notCut : null,
  });
  // Several cut links are usually drawn as a single line, so its menu also heals them all.
  const healAll: UiCommand = { ...createHealAllCommand(context), palette: 'hidden' };
  const edit = item('editLink', () => openDialog({ kind: 'link', from: a, to: b }));

  const isCut = isEnabled(heal);
  const primary = isCut ? [heal, healAll] : [cut];
  const opposite = isCut ? cut : heal;
  return [...withOptions({ contextMenu: 'compact' }, [...primary, ...oneWay, edit]), opposite];
}

function* findCreationStep(timeline: Timeline, entry: EntryCopy): Job<number | null, number> {
  for (const milestone of searchEntryHistory(timeline, entry, timeline.steps)) {
    if (milestone?.kind === 'created') return milestone.step;
    yield 0;
  }
  return null;
}

function goToFirstEvent(entry: Extract<MenuTarget, { kind: 'entry' }>): void {
  const { seekStep, select } = appStore.getState();
  appStore.playhead.runTask(findCreationStep(currentTimeline(appStore.getState()), entry), (step) => {
    if (step === null) return;
    seekStep(step);
    select(entry);
  });
}

/** Returns the questions about what has not happened to a target, and about what still may. */
function whyNotCommands(target: MenuTarget, context: CommandContext): readonly UiCommand[] {
  // The answer appears in the Details panel, which presentation mode does not have.
  if (isPresentationMode(context.store)) return [];

  const open = listWhyNotQuestions(target, context);
  const offers = [...open, ...listProspectQuestions(target, context)];
  const contextMenu = target.kind === 'server' || target.kind === 'event' ? 'full' : 'compact';
  return offers.map(({ id, label, question }) =>
    createCommand(id, label, () => askWhyNot(question), {
      group: 'why',
      contextMenu,
      keys: id === open[0]?.id ? ['W'] : [],
    }),
  );
}
