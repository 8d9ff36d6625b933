import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { type ClusterAction, ELECTION_TIMER } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { isQuorum } from '#raft/configuration.ts';
import { defaultScenario, emptyClusterScenario } from '#scenario/defaults.ts';
import { createMessyLogsScenario } from '#scenario/library/messy-logs.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import type { Scenario } from '#scenario/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { nameWhatIf } from '#texts/describe/what-if-name.ts';
import { getTexts } from '#texts/index.ts';
import type { Texts } from '#texts/texts.ts';
import { createVariant } from '#timeline/editing/variant.ts';
import { listRemovedServers } from '#timeline/removed-servers.ts';
import { openTool } from '../scene/tools.ts';
import { applyActionsAtCursor, withDetour } from '../store/branches/branching.ts';
import {
  type CommandContext,
  createCommand,
  replayBlockedReason,
  type UiCommand,
  withOptions,
} from '../store/command.ts';
import { getCurrentRun, getRunRules, isSceneDraft } from '../store/current-run.ts';
import { createInitialDocument } from '../store/new-place.ts';
import { extendTimeline } from '../store/playback/playhead.ts';
import { currentTimeline, isPresentationMode } from '../store/selectors.ts';
import { appStore, keepEditedScene, seekToCursor } from '../store/store.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { openMenu } from '../store/view/open-menu.ts';
import type { ActionMenuName } from '../store/view/view-types.ts';
import { createActionCommand, findActionRefusal, performActions } from './action-command.ts';
import { listCrashedMembers } from './bar-commands.ts';
import {
  createSnapshotCommand,
  getLeaderUnavailableReason,
  isMembershipChangeEnabled,
  requestChange,
} from './server-commands.ts';
import { findSplitVoteActions } from './split-vote.ts';
import { findPartitionSides, listServerAddresses } from './topology.ts';

/** What a lecturer asks for on the spur of the moment. Each is ordinary actions or settings, so a link carries it. */

const MAX_SERVERS = 9;
const CLUSTER_SIZES = [3, 5, 7];
export const MORE_MENU_KEY = 'M';

/** The commands of *More*. Their keys work while the menu is open. Small protocols have none of these. */
export function listImproviseCommands(context: CommandContext): readonly UiCommand[] {
  if (isSmallProtocol(context.store.scenario)) return [];

  // The settings have the buttons for a new cluster.
  const newClusters = withOptions({ contextMenu: 'hidden' }, listNewClusterCommands(context));
  return [...listClusterChanges(context), ...newClusters, createSettingsCommand(context)];
}

export function listClusterChanges(context: CommandContext): readonly UiCommand[] {
  return [
    { ...createSplitVoteCommand(context), keys: ['V'] },
    { ...createRestartAllCommand(context), keys: ['R'] },
    { ...createLeaderSnapshotCommand(context), keys: ['S'] },
    { ...createAddServerCommand(context), keys: ['A'] },
    { ...createRemoveServerCommand(context), keys: ['X'] },
  ];
}

/**
 * Returns the commands that start a new cluster. The caller can pass shorter labels, for use below a heading that says
 * "New cluster".
 */
export function listNewClusterCommands(
  { world, texts }: CommandContext,
  { messyLogs, cluster }: Pick<Texts['actionBar']['improvise'], 'messyLogs' | 'cluster'> = texts.actionBar.improvise,
): readonly UiCommand[] {
  const startAgain = (id: string, label: string, key: string, scenario: Scenario): UiCommand =>
    createCommand(id, label, () => startNewCluster(scenario, label, appStore.getState().playing), { keys: [key] });

  return [
    startAgain('messyLogs', messyLogs, 'L', createMessyLogsScenario(listServerAddresses(world).length)),
    ...CLUSTER_SIZES.map((size) =>
      startAgain(
        `cluster.${size}`,
        cluster(size),
        String(size),
        size === defaultScenario.servers ? defaultScenario : emptyClusterScenario(size),
      ),
    ),
  ];
}

/**
 * Returns the command that opens the settings. Experiments and searches use them too, but their pages have no action
 * bar, so there the command is in the main menu.
 */
export function createSettingsCommand(context: CommandContext): UiCommand {
  return context.item('settings', () => openDialog({ kind: 'settings' }), {
    description: context.texts.menus.descriptions.settings,
    reasonIfNot: replayBlockedReason(context),
    ...(context.store.route !== null && { mainMenu: ['run', 0] }),
  });
}

export function openImproviseMenu(): void {
  openAboveButton('improvise');
}

/** Opens a menu above the button *More* or, where the action bar has none, at the bottom of the window. */
function openAboveButton(menu: ActionMenuName): void {
  const { left = innerWidth / 2, top = innerHeight } =
    document.querySelector('.action-improvise')?.getBoundingClientRect() ?? {};
  openMenu({ kind: 'actions', menu }, { x: left, y: top - 4 });
}

/**
 * Replaces the run with a new cluster. In a presentation or a Raft scene, it opens as a what-if, which has a way back.
 */
export function startNewCluster(scenario: Scenario, name: string, playing: boolean): void {
  const state = appStore.getState();
  const isInScene = getCurrentRun(state).base === 'scene' && !isSceneDraft(state) && !isSmallProtocol(state.scenario);

  if (isInScene || isPresentationMode(state)) {
    const cluster = createInitialDocument(scenario, { kind: 'custom' }, getTexts(state.language).shell);
    state.reviseRun((_, now) => withDetour(now, cluster, name));
  } else openTool('scene', { scenario, source: { kind: 'custom' } });
  if (playing) state.play();
}

/** Plays on, also after work that has paused the run, because the point of these actions is what follows them. */
function actAndPlay(actions: readonly ClusterAction[]): void {
  performActions(...actions);
  appStore.getState().play();
}

function createSplitVoteCommand(context: CommandContext): UiCommand {
  const { splitVote, noSplitVote } = context.texts.actionBar.improvise;
  const run = (): void => {
    appStore.getState().pause();
    appStore.playhead.runTask(findSplitVoteActions(appStore.getState()), (actions) => {
      if (actions === null) appStore.getState().setNotice({ kind: 'info', text: noSplitVote });
      else actAndPlay(actions);
    });
  };
  const refusal = findActionRefusal(context, [
    { do: 'fireTimer', server: 1, timer: ELECTION_TIMER },
    { do: 'crash', server: 1 },
  ]);
  return createCommand('splitVote', splitVote, run, { reasonIfNot: refusal ?? replayBlockedReason(context) });
}

/** Restarts the crashed servers. If there are none, all crash first, as in a power failure. */
function createRestartAllCommand(context: CommandContext): UiCommand {
  const { restartAll, crashAndRestartAll } = context.texts.actionBar.improvise;
  const crashed = listCrashedMembers(context.world).map(({ address }) => address);
  const removed = listRemovedServers(context.world);
  const all = listServerAddresses(context.world).filter((server) => !removed.includes(server));
  const toActions = (what: 'crash' | 'restart', servers: readonly Address[]): ClusterAction[] =>
    servers.map((server) => ({ do: what, server }));
  return crashed.length > 0
    ? createActionCommand(context, 'restartAll', restartAll, toActions('restart', crashed))
    : createActionCommand(context, 'restartAll', crashAndRestartAll, [
        ...toActions('crash', all),
        ...toActions('restart', all),
      ]);
}

function getSelectedServer({ store: { selection } }: CommandContext): Address | undefined {
  return selection?.kind === 'server' ? selection.id : undefined;
}

/**
 * Returns the command that makes the selected server take a snapshot, or else the leader. Without either, the user
 * chooses one.
 */
function createLeaderSnapshotCommand(context: CommandContext): UiCommand {
  const { world, texts, name } = context;
  const host =
    world.hosts.find(({ address }) => address === getSelectedServer(context)) ?? findCurrentLeader(world)?.host;
  if (host === undefined)
    return createCommand('snapshot', texts.actionBar.improvise.chooseSnapshot, () => openAboveButton('snapshot'));
  return { ...createSnapshotCommand(host, context), label: texts.actionBar.improvise.snapshot(name(host.address)) };
}

interface Arrival {
  readonly actions: readonly ClusterAction[];
  /** Tells the user where the server is, if any connection is cut. */
  readonly report: () => void;
}

/**
 * Returns the actions that start a new server, and a function that reports its arrival. Connected to all others, it
 * would bridge a partition, so it goes to the leader's side.
 */
function planArrival({ world, store, texts, name }: CommandContext, server: Address): Arrival {
  const { joinsSide, joinsUncut } = texts.actionBar.improvise;
  const actions: ClusterAction[] = [{ do: 'join', server }];
  let text = world.links.some(({ cut }) => cut) ? joinsUncut(name(server)) : null;

  const leader = findCurrentLeader(world)?.host.address;
  // A script has one line for adding a server, which cannot name a side.
  const sides = getRunRules(store).action === 'line' ? null : findPartitionSides(world);
  const own = sides?.find((side) => leader !== undefined && side.includes(leader));
  if (sides !== null && own !== undefined) {
    actions.push({ do: 'partition', groups: sides.map((side) => (side === own ? [...side, server] : side)) });
    text = joinsSide(name(server), own.map(name).join(texts.common.signs.name));
  }

  const report = (): void => {
    if (text !== null) appStore.getState().setNotice({ kind: 'info', text });
  };
  return { actions, report };
}

function createAddServerCommand(context: CommandContext): UiCommand {
  const server: Address = listServerAddresses(context.world).length + 1;
  const arrival = planArrival(context, server);
  const actions = [...arrival.actions, ...requestChange(context, { kind: 'addServer', server })];
  const command = createMembershipCommand(context, 'newServer', context.texts.menus.newServer, actions, arrival.report);
  return server > MAX_SERVERS ? { ...command, reasonIfNot: context.why.noMoreServers } : command;
}

/**
 * Returns the command that starts a server outside the configuration. Empty unless membership changes are on, because
 * only then can the server be added later.
 */
export function listWaitingServerCommands(context: CommandContext): readonly UiCommand[] {
  if (!isMembershipChangeEnabled(context)) return [];
  const server: Address = listServerAddresses(context.world).length + 1;
  const reasonIfNot = server > MAX_SERVERS ? context.why.noMoreServers : replayBlockedReason(context);
  const run = (): void => {
    const { actions, report } = planArrival(context, server);
    performActions(...actions);
    report();
  };
  return [context.item('newWaitingServer', run, { reasonIfNot })];
}

/**
 * Removes the selected server, or else the last voter that does not lead. A follower is shut down, if the others are a
 * majority: it would not learn of its removal, and would depose every leader with its elections.
 */
function createRemoveServerCommand(context: CommandContext): UiCommand {
  const { world, texts, name, why } = context;
  const leader = findCurrentLeader(world)?.raft;
  const voters = leader?.configuration.voters ?? listServerAddresses(world);
  const selected = voters.find((id) => id === getSelectedServer(context));
  const server = selected ?? voters.findLast((id) => id !== leader?.id) ?? voters[0] ?? 1;
  const running = world.hosts.filter(({ up }) => up).map(({ address }) => address);
  const others = running.filter((id) => id !== server);
  const shutsDown =
    leader !== undefined && server !== leader.id && running.includes(server) && isQuorum(leader.configuration, others);

  const actions: ClusterAction[] = [];
  if (shutsDown) actions.push({ do: 'crash', server });
  actions.push(...requestChange(context, { kind: 'removeServer', server }));

  const label = texts.actionBar.improvise[shutsDown ? 'shutDownAndRemove' : 'remove'](name(server));
  const command = createMembershipCommand(context, 'removeServer', label, actions);
  return voters.length < 2 ? { ...command, reasonIfNot: why.alone } : command;
}

/**
 * Returns why the members cannot be changed at the moment, or null. A leader refuses a change until the last one is
 * committed.
 */
function getChangeBlockedReason(context: CommandContext): string | null {
  const leader = findCurrentLeader(context.world)?.raft;
  const isChanging = leader !== undefined && leader.configurationIndex > leader.commitIndex;
  return getLeaderUnavailableReason(context) ?? (isChanging ? context.why.changeUnderWay : null);
}

/**
 * Returns a command that changes the members. If membership changes are off, it first continues in the same run with
 * joint consensus switched on.
 */
function createMembershipCommand(
  context: CommandContext,
  id: string,
  label: string,
  actions: readonly ClusterAction[],
  onDone?: () => void,
): UiCommand {
  const reasonIfNot =
    replayBlockedReason(context) ?? findActionRefusal(context, actions) ?? getChangeBlockedReason(context);

  const run = (): void => {
    if (isMembershipChangeEnabled(context)) {
      actAndPlay(actions);
      return onDone?.();
    }
    appStore.getState().pause();
    const state = appStore.getState();
    const variant = createVariant(state.scenario, currentTimeline(state), (scenario) => ({
      ...scenario,
      raft: { ...scenario.raft, membership: 'joint' },
    }));
    if (!variant.ok)
      return state.setNotice({ kind: 'problem', text: variant.error.map(formatScenarioProblem).join(' ') });
    appStore.playhead.runTask(extendTimeline(variant.value.timeline, { steps: state.cursor.step }), () => {
      state.openVariantBranch(variant.value, context.texts.actionBar.improvise.withMembership);
      seekToCursor(state.cursor);
      // The user has given one command, so its actions share the variant's undo step.
      const name = nameWhatIf(actions, undefined, context);
      state.reviseRun(
        (_, now) => keepEditedScene(applyActionsAtCursor(now, actions, { name, mayJoin: true })),
        'amend',
      );
      state.play();
      onDone?.();
    });
  };

  return createCommand(id, label, run, { reasonIfNot });
}
