import { assertNever } from '../../base/assert.ts';
import { weakMemoize } from '../../base/memoize.ts';
import { encodeWorld } from '../../engine/cluster/encode.ts';
import { formatAddress } from '../../engine/cluster/names.ts';
import type { ClusterEnvelope, World } from '../../engine/cluster/types.ts';
import { type Address, isClient, type MessageRef } from '../../engine/simulation/types.ts';
import { formatMessageName, messagesInFlight } from '../../engine/simulation/world.ts';
import { parseCondition } from '../../run/query/compile.ts';
import { type QueryServers, renameServer } from '../../run/query/server-names.ts';
import { defaultScenario } from '../../run/scenario/defaults.ts';
import { StepMark } from '../../run/timeline/step-index.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { listLanguages } from '../../texts/index.ts';
import { LANGUAGE_NAMES } from '../../texts/languages.ts';
import { loadTextsForLanguage } from '../../texts/lessons.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import { DEBUGGER_PANES } from '../layout/layout.ts';
import {
  askWhyNot,
  openEventSearch,
  openPane,
  openQueryList,
  openWhatIfs,
  showSceneDiagram,
  startManualScheduling,
} from '../layout/panes.ts';
import { getSceneDiagram, getTimestampMode } from '../scene/diagram-options.ts';
import { getAdjacentScene, getPlaylistPosition, leavePlaylist, openSceneByRef } from '../scene/playlist.ts';
import { exitPresentationMode } from '../scene/presenting.ts';
import { createBreakpoint } from '../store/breakpoints.ts';
import { type CommandContext, createMenuCommand, type MenuCommand, replayBlockedReason } from '../store/command.ts';
import { openDialog } from '../store/open-dialog.ts';
import { isSelection } from '../store/open-menu.ts';
import { formatPlaybackSpeed, PLAYBACK_SPEEDS } from '../store/playback-speed.ts';
import { getQueryServers } from '../store/query-servers.ts';
import { withLoadError } from '../store/resource-loading.ts';
import { appStore, currentTimeline, isPresentationMode } from '../store/store.ts';
import { getTools } from '../store/tool.ts';
import type { AppStore } from '../store/types.ts';
import type { MenuTarget, QueryKind } from '../store/view-types.ts';
import { createActionCommand, findActionRefusal } from './action-command.ts';
import { listActionMenuCommands } from './bar-commands.ts';
import { buildLinkActions, listAddServerCommands, listServerCommands } from './server-commands.ts';
import { runToBreakpointHit, runToFirstLogDivergence, stepOut, stepOver } from './stepping.ts';
import { isLinkCut } from './topology.ts';
import { listWhyNotQuestions } from './why-not.ts';

export type { MenuCommand } from '../store/command.ts';

/** Returns all commands and questions for a menu target at the cursor. Disabled commands carry a reason. */
export function listMenuCommands(target: MenuTarget, context: CommandContext): readonly MenuCommand[] {
  if (target.kind === 'page') return listMenuCommands({ kind: 'cluster' }, context);
  const toolCommands = getTools().flatMap(({ commands }) => commands?.(target, context) ?? []);
  return [
    ...targetCommands(target, context),
    ...toolCommands,
    ...whyNotCommands(target, context),
    ...detailsCommands(target, context),
  ];
}

function detailsCommands(target: MenuTarget, { store, text }: CommandContext): readonly MenuCommand[] {
  // Presentation mode has no panels. Only log entries can be selected there, which highlights them in all logs.
  if (!isSelection(target) || (isPresentationMode(store) && target.kind !== 'entry')) return [];
  const show = (): void => {
    store.select(target);
    appStore.setState({ whyNot: null, isChoosing: false, hover: null });
    openPane(isPresentationMode(store) ? 'logs' : 'details');
  };
  return [createMenuCommand('details', target.kind === 'entry' ? text.menus.showEntry : text.menus.details, show)];
}

function targetCommands(target: MenuTarget, context: CommandContext): readonly MenuCommand[] {
  switch (target.kind) {
    case 'server': {
      const host = context.world.hosts.find((other) => other.address === target.id);
      return host === undefined ? [] : listServerCommands(host, context);
    }
    case 'client':
      return clientCommands(target.id, context);
    case 'link':
      return linkCommands(target.from, target.to, context);
    case 'message':
      return messageCommands(target.ref, context);
    case 'entry':
      return entryCommands(target.index, target.term, context);
    case 'event':
      return eventCommands(target.step, target.i, context);
    case 'messages':
      return [];
    case 'actions':
      return listActionMenuCommands(target.menu, context);
    case 'speed':
      return PLAYBACK_SPEEDS.toReversed().map((speed) => ({
        ...createMenuCommand(`speed.${speed}`, formatPlaybackSpeed(speed), () => context.store.setSpeed(speed)),
        isChosen: speed === context.store.speed,
      }));
    case 'page':
    case 'cluster':
      return clusterCommands(context);
    default:
      return assertNever(target);
  }
}

/** Returns the display name of a menu's target. */
export function describeMenuTarget(target: MenuTarget, { world, text, name }: CommandContext): string {
  const { menus } = text;
  switch (target.kind) {
    case 'server':
    case 'client':
      return name(target.id);
    case 'link':
      return menus.link(name(target.from), name(target.to));
    case 'message': {
      const envelope = findMessageInFlight(world, target.ref);
      const noun = envelope === null ? text.inspector.message : text.nounOf(envelope.message);
      return menus.message(noun, name(target.ref.from), name(target.ref.to));
    }
    case 'entry':
      return menus.entry(target.index, target.term);
    case 'event':
      return menus.event(target.step);
    case 'messages':
      return menus.messages(target.refs.length);
    case 'page':
    case 'speed':
      return menus[target.kind];
    case 'actions':
      return text.actionBar.menus[target.menu];
    case 'cluster':
      return menus.cluster;
    default:
      return assertNever(target);
  }
}

/** Returns the in-flight message with this reference, or null if it has been delivered or lost. */
export function findMessageInFlight(world: World, ref: MessageRef): ClusterEnvelope | null {
  return messagesByName(world).get(formatMessageName(ref, String)) ?? null;
}

/** Indexed once per world, because the command palette looks up every message and there can be thousands. */
const messagesByName = weakMemoize(
  (world: World) => new Map(messagesInFlight(world).map((envelope) => [formatMessageName(envelope, String), envelope])),
);

function clientCommands(client: Address, { item }: CommandContext): readonly MenuCommand[] {
  return [item('sendCommand', () => openDialog({ kind: 'command', client, server: null }))];
}

function linkCommands(
  a: Address,
  b: Address,
  { world, store, text, name, item, why }: CommandContext,
): readonly MenuCommand[] {
  const { menus } = text;
  const both = [[a, b] as const, [b, a] as const];
  const cuts = buildLinkActions(world, 'cut', both);
  const heals = buildLinkActions(world, 'heal', both);
  const oneWay = both.map(([from, to]) => {
    const already = isLinkCut(world, from, to) ? why.cutAlready : null;
    return createMenuCommand(
      from === a ? 'cutThere' : 'cutBack',
      menus.cutOneWay(name(from), name(to)),
      () => store.act({ do: 'cut', from, to }),
      already,
    );
  });
  return [
    item('cutBoth', () => store.act(...cuts), cuts.length === 0 ? why.cutAlready : null),
    ...oneWay,
    item('healBoth', () => store.act(...heals), heals.length === 0 ? why.notCut : null),
    item('editLink', () => openDialog({ kind: 'link', from: a, to: b })),
  ];
}

function messageCommands(ref: MessageRef, context: CommandContext): readonly MenuCommand[] {
  const { world, text, item, why } = context;
  const envelope = findMessageInFlight(world, ref);
  // A message in the inbox of a paused server has already left the network.
  const isWaiting = world.hosts.some((host) => host.inbox.some((item) => item === envelope));
  const gone = envelope === null || isWaiting ? why.arrived : null;
  const action = (what: 'drop' | 'hold' | 'release' | 'deliver' | 'duplicate'): MenuCommand =>
    createActionCommand(context, what, text.menus[what], [{ do: what, message: ref }], gone);
  const delayRefusal = findActionRefusal(context, [{ do: 'delay', message: ref, byUs: 1 }]);
  return [
    { ...action('drop'), hint: 'Delete' },
    { ...action(envelope?.held === true ? 'release' : 'hold'), hint: 'H' },
    action('deliver'),
    action('duplicate'),
    createActionCommand(context, 'takeNext', text.menus.takeNext, [{ do: 'takeMessage', message: ref }], gone),
    item('delay', () => openDialog({ kind: 'delay', message: ref }), delayRefusal ?? gone),
  ];
}

function entryCommands(index: number, term: number, { store, item }: CommandContext): readonly MenuCommand[] {
  return [
    item('firstEvent', () => {
      const step = findFirstStepWithEntry(index, term, currentTimeline(store));
      if (step === null) return;
      store.seekStep(step);
      store.select({ kind: 'entry', index, term });
    }),
  ];
}

/** Returns the first simulated step after which some server stores the entry, or null if there is none. */
function findFirstStepWithEntry(index: number, term: number, timeline: Timeline): number | null {
  const holds = (step: number): boolean =>
    timeline.worldAt(step).hosts.some(({ state }) => state.kind === 'server' && state.raft.log.termAt(index) === term);
  if (holds(0)) return 0;
  let step = timeline.index.nearest(0, StepMark.logChanged, 1);
  while (step !== null && !holds(step)) step = timeline.index.nearest(step, StepMark.logChanged, 1);
  return step;
}

function eventCommands(step: number, i: number, context: CommandContext): readonly MenuCommand[] {
  const { store, item, why } = context;
  const go = (): void => {
    store.seekStep(step);
    store.select({ kind: 'event', step, i });
  };
  const timeline = currentTimeline(store);
  const servers = getQueryServers(timeline, context.name);
  const parsed = parseCondition(buildSimilarEventCondition(step, i, timeline, servers) ?? '', servers);
  return [
    item('goThere', go),
    item(
      'stopAtSuch',
      () => {
        if ('query' in parsed) store.setBreakpoints([...store.breakpoints, createBreakpoint(parsed.query)]);
      },
      'query' in parsed ? null : why.arrived,
    ),
    item('copyLink', () => {
      go();
      openDialog({ kind: 'share' });
    }),
  ];
}

/** Builds a breakpoint condition that matches events with the same type, server and message type as this one. */
function buildSimilarEventCondition(step: number, i: number, timeline: Timeline, servers: QueryServers): string | null {
  const event = timeline.eventsOf(step)[i];
  if (event === undefined) return null;
  const { fact, server } = event;
  const at = server === null ? '' : ` && event.server == ${renameServer(servers, formatAddress(server))}`;
  const message = 'envelope' in fact ? ` && event.message == "${fact.envelope.message.type}"` : '';
  return `event.type == "${fact.type}"${at}${message}`;
}

/** Commands that switch the logical timestamps shown in the space-time diagram. */
function stampCommands({ store, text }: CommandContext): readonly MenuCommand[] {
  const { stamps, stampNames } = text.spacetime;
  const current = getTimestampMode(store);
  return (['none', 'lamport', 'vector'] as const)
    .filter((name) => name !== current)
    .map((name) =>
      createMenuCommand(`stamps.${name}`, stamps(stampNames[name]), () => appStore.setState({ timestamps: name })),
    );
}

/** Commands that switch which diagram is displayed in place of the logs. */
function pictureCommands({ store, text }: CommandContext): readonly MenuCommand[] {
  const { names, show, toLogs } = text.pictures;
  const current = getSceneDiagram(store);
  if (store.scenario.lesson !== undefined) return [];
  const pictures = (['elections', 'vote', 'clocks', 'roles'] as const)
    .filter((picture) => picture !== current)
    .map((picture) => createMenuCommand(`picture.${picture}`, show(names[picture]), () => showSceneDiagram(picture)));
  if (current === 'none') return pictures;
  return [...pictures, createMenuCommand('picture.none', toLogs, () => showSceneDiagram('none'))];
}

function showQueries(kind: QueryKind): void {
  if (isPresentationMode(appStore.getState())) exitPresentationMode();
  openQueryList(kind);
}

function clusterCommands(context: CommandContext): readonly MenuCommand[] {
  const { world, store, item, why } = context;
  const servers = world.hosts.filter((host) => !isClient(host.address)).length;
  const stops = store.breakpoints.some(({ isOn }) => isOn) ? null : why.noBreakpoint;
  const open = (
    kind: 'partition' | 'settings' | 'present' | 'share' | 'palette' | 'help',
    reason: string | null = null,
    hint: string | null = null,
  ): MenuCommand => item(kind, () => openDialog({ kind }), reason, hint);
  const isLesson = store.scenario.lesson !== undefined;
  const send = item('sendCommand', () => openDialog({ kind: 'command', client: null, server: null }));
  return [
    ...(isLesson ? [] : [send]),
    open('partition', servers < 2 ? why.alone : null),
    item('healAll', () => store.act({ do: 'healAll' }), world.links.some((link) => link.cut) ? null : why.notCut),
    ...listAddServerCommands(context),
    item('branches', openWhatIfs),
    item('undo', () => store.undo(), store.undoStack.length > 0 ? null : why.nothingToUndo, 'Ctrl Z'),
    item('redo', () => store.redo(), store.redoStack.length > 0 ? null : why.nothingToRedo, 'Ctrl Y'),
    item('startAgain', () => store.openScenario(store.scenario, store.source), replayBlockedReason(context)),
    // The settings dialog configures Raft, so it is not offered for lesson protocols.
    ...(isLesson ? [] : [open('settings', replayBlockedReason(context))]),
    open('present'),
    item('summary', () => openPane('rules'), null, 'S'),
    ...DEBUGGER_PANES.map((panel) =>
      createMenuCommand(`panel.${panel}`, context.text.actionBar.showPanel(context.text.shell[panel]), () =>
        openPane(panel),
      ),
    ),
    ...playlistCommands(context),
    open('share'),
    open('palette', null, 'Ctrl K'),
    item('newCluster', () => {
      store.openScenario(defaultScenario, { kind: 'custom' });
      store.play();
    }),
    item('lightCones', () => toggleCurrentEventSelection(store), null, 'L'),
    item('searchEvents', openEventSearch, null, 'E'),
    item('choose', startManualScheduling, null, 'N'),
    item('breakpoints', () => showQueries('breakpoints')),
    ...(isLesson ? [] : (['watches', 'properties'] as const).map((key) => item(key, () => showQueries(key)))),
    ...stampCommands(context),
    ...pictureCommands(context),
    ...jumpCommands(context),
    item('copyState', () => void copyStateToClipboard(context)),
    item('runOn', () => runToBreakpointHit(1), stops, 'F8'),
    item('runBack', () => runToBreakpointHit(-1), stops, 'Shift F8'),
    item('stepOver', () => stepOver(), null, 'F10'),
    item('stepOut', () => stepOut(), null, 'Shift F11'),
    open('help', null, '?'),
    item('theme', () =>
      store.setPreferences({ theme: document.documentElement.dataset['theme'] === 'dark' ? 'light' : 'dark' }),
    ),
    ...languageCommands(context),
  ];
}

/** The kinds of event that the "jump to next/previous" commands can seek to. */
export const JUMP_EVENT_KINDS = ['roleChanged', 'delivered', 'committed', 'clientAnswered', 'violation'] as const;

function jumpCommands({ store, text: { transport, logs } }: CommandContext): readonly MenuCommand[] {
  const jumps = JUMP_EVENT_KINDS.flatMap((mark) => [
    createMenuCommand(`jump.${mark}.1`, transport.jumpNext(transport.kinds[mark]), () => store.jump([mark], 1)),
    createMenuCommand(`jump.${mark}.-1`, transport.jumpPrevious(transport.kinds[mark]), () => store.jump([mark], -1)),
  ]);
  if (store.scenario.lesson !== undefined) return jumps;
  return [...jumps, createMenuCommand('jump.logsDiffer', logs.toDifference, () => runToFirstLogDivergence())];
}

/** Commands for navigating and leaving a playlist. */
function playlistCommands({ store, text }: CommandContext): readonly MenuCommand[] {
  const { playlists } = text;
  const isIn = getPlaylistPosition(store) !== null;
  const navigate = (direction: 1 | -1, label: string, atEnd: string): MenuCommand => {
    const ref = isIn ? getAdjacentScene(store, direction) : null;
    const reason = ref === null ? (isIn ? atEnd : playlists.notIn) : null;
    return createMenuCommand(`playlist.${direction}`, label, () => ref !== null && void openSceneByRef(ref), reason);
  };
  return [
    navigate(1, playlists.nextScene, playlists.noNext),
    navigate(-1, playlists.previousScene, playlists.noPrevious),
    createMenuCommand(
      'playlist.leave',
      playlists.leave,
      () => leavePlaylist(),
      store.view.list === undefined ? playlists.notIn : null,
    ),
  ];
}

/** Commands that switch the UI language. Each language is labelled with its native name. */
function languageCommands({ store, text }: CommandContext): readonly MenuCommand[] {
  return listLanguages()
    .filter((language) => language !== store.language)
    .map((language) =>
      createMenuCommand(`language.${language}`, text.menus.language(LANGUAGE_NAMES[language]), () => {
        void withLoadError('language', loadTextsForLanguage(language)).then(() => {
          // Setting `lang` triggers a font lookup. Switch the texts one frame later, since both are too slow for one
          // frame.
          document.documentElement.lang = language;
          requestAnimationFrame(() => setTimeout(() => store.setPreferences({ language })));
        });
      }),
    );
}

/** Returns the "why not?" questions for a target, covering only things that have not happened to it. */
function whyNotCommands(target: MenuTarget, context: CommandContext): readonly MenuCommand[] {
  // The answer appears in the Details panel, which presentation mode does not have.
  const offers = isPresentationMode(context.store) ? [] : listWhyNotQuestions(target, context);
  return offers.map(({ id, label, question }, index) =>
    createMenuCommand(id, label, () => askWhyNot(question), null, index === 0 ? 'W' : null),
  );
}

/** Copies the current state as indented JSON. This is the input of `stateHash` (see docs/traces.md). */
export async function copyStateToClipboard({ world, store, text }: CommandContext): Promise<void> {
  const { menus } = text;
  try {
    await navigator.clipboard.writeText(`${JSON.stringify(encodeWorld(world), null, 2)}\n`);
    store.setNotice({ kind: 'info', text: menus.stateCopied(world.step) });
  } catch {
    store.setNotice({ kind: 'problem', text: menus.stateNotCopied });
  }
}

/** Selects the current event, which highlights its causes and effects, or deselects it if it is already selected. */
export function toggleCurrentEventSelection(store: AppStore): void {
  const { selection, cursor } = store;
  const event = pickPrincipalEvent(currentTimeline(store).eventsOf(cursor.step));
  const isSelected = selection?.kind === 'event' && selection.step === cursor.step;
  store.pause();
  store.select(isSelected || event === null ? null : { kind: 'event', step: event.step, i: event.i });
}
