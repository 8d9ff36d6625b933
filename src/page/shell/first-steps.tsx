import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { findCurrentLeader, highestTerm } from '../../engine/cluster/leader.ts';
import type { ClusterAction, World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { countVotersAmong, majorityOf } from '../../raft/configuration.ts';
import type { Leader, Server } from '../../raft/server.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { fillTemplate } from '../../texts/text.ts';
import {
  getPredictedLeader,
  getTutorialAction,
  isLeaderBetOpen,
  leaderBetStore,
  runTutorialAction,
  type TutorialAction,
} from '../cluster/tutorial-actions.ts';
import { isLinkCut, listClientAddresses, listServerAddresses } from '../menus/topology.ts';
import { Button } from '../shared/button.tsx';
import { lazyComponent } from '../shared/lazy-component.ts';
import { useAppState, useCurrentTimeline } from '../state/hooks.ts';
import { openPanel } from '../state/panels.ts';
import { withLoadError } from '../state/resource-loading.ts';
import { appStore, currentTimeline } from '../state/store.ts';
import { useHostNamer, useText } from '../state/text.ts';

const LogsView = lazyComponent(async () => ({ default: (await import('../logs/logs-view.tsx')).LogsView }));

/**
 * Playback speeds in virtual seconds per real second: while only a timer runs, while a response is pending, and
 * otherwise (slow enough to read).
 */
const WAITING_SPEED = 0.05;
const RESPONSE_SPEED = 0.02;
const READING_SPEED = 0.01;

const SPEED_BY_PHASE: { readonly [S in TutorialState['phase']]?: number } = {
  noHeartbeats: WAITING_SPEED,
  candidate: READING_SPEED,
  restarted: RESPONSE_SPEED,
  sent: RESPONSE_SPEED,
  reconnected: RESPONSE_SPEED,
};

/** The first-visit tutorial: asks for a bet on the next leader, explains each result and suggests what to try next. */
export default function FirstVisitTutorial() {
  const { firstSteps, shell } = useText();
  const name = useHostNamer();
  const timeline = useCurrentTimeline();
  const step = useAppState((state) => state.cursor.step);
  const language = useAppState((state) => state.language);
  const currentBet = useStore(leaderBetStore);
  const tutorial = getTutorialState(timeline, step);
  const { phase, leader, other, first, voters = [], ...numbers } = tutorial;
  const isAsking = useAppState((state) => isLeaderBetOpen(state, currentBet)) && leader !== undefined;
  const favourite = useAppState((state) => getPredictedLeader(state, currentBet));
  // Never speed up at step 0. It is displayed while a link is still loading, and the linked run would inherit the
  // faster speed.
  useAutomaticSpeed(step === 0 ? READING_SPEED : (SPEED_BY_PHASE[phase] ?? READING_SPEED));
  const nameOf = (who: number | undefined): string => (who === undefined ? '' : name(who));
  const names = { leader: nameOf(leader), other: nameOf(other), first: nameOf(first) };
  // Skip Intl.ListFormat while there are no voters: its first use loads locale data and would delay the first click.
  const voted = voters.length === 0 ? '' : new Intl.ListFormat(language).format(voters.map(name));
  const outcome = leader === undefined ? 'placed' : leader === favourite ? 'won' : 'lost';
  return (
    <>
      {(phase === 'sent' || phase === 'committed') && (
        <section className="first-logs" aria-label={shell.logs}>
          <LogsView />
        </section>
      )}
      <div className="first-words">
        <p className="first-hint" role="status">
          {isAsking
            ? shell.hint(names.leader)
            : fillTemplate(firstSteps[phase], { ...numbers, ...names, voters: voted })}
          {favourite !== null && <small> {fillTemplate(firstSteps.bet[outcome], { who: name(favourite) })}</small>}
        </p>
        <div className="ways">
          {isAsking && <p>{shell.howToBet}</p>}
          {isAsking || timeline.actionsUntil(step).length === 0 ? (
            <details>
              <summary className="quiet">{firstSteps.whatFor}</summary>
              <p className="first-purpose">{firstSteps.purpose}</p>
            </details>
          ) : (
            <NextSteps tutorial={tutorial} next={suggestNextAction(timeline, step, tutorial)} />
          )}
        </div>
      </div>
    </>
  );
}

/** Offers the next of the five tutorial steps and, after the last one, the ten-scene learning path. */
function NextSteps({
  tutorial: { phase },
  next,
}: {
  readonly tutorial: TutorialState;
  readonly next: TutorialAction | null;
}) {
  const { firstSteps } = useText();
  const name = useHostNamer();
  const hasTakenOver = phase === 'elected' || phase === 'electedLater';
  const isElected = hasTakenOver || phase === 'cutLeader';
  const isDone = next === null && SPEED_BY_PHASE[phase] === undefined;
  return (
    <>
      {next !== null && (
        <Button className="way primary" onClick={() => runTutorialAction(next)}>
          {fillTemplate(firstSteps.next[next.name], { who: name(next.who) })}
        </Button>
      )}
      {isDone && (
        <Button className="way primary" onClick={() => void openPath()}>
          {firstSteps.toPath}
        </Button>
      )}
      {hasTakenOver && next?.name === 'restart' && (
        <Button className="way" onClick={() => betAgain(next)}>
          {firstSteps.bet.again}
        </Button>
      )}
      <Button className="quiet" onClick={() => openFullView(isElected)}>
        {isElected ? firstSteps.seeVote : firstSteps.more}
      </Button>
    </>
  );
}

/** Opens the learning path. The playlist code is loaded on demand. */
async function openPath(): Promise<void> {
  const [{ openPlaylist }, { NAMED_PLAYLISTS }] = await withLoadError(
    'scene',
    Promise.all([import('../state/playlist.ts'), import('../../run/scenario/playlist.ts')]),
  );
  await openPlaylist(NAMED_PLAYLISTS.path);
}

/** Starts a new bet. Restarts the crashed server first, so that repeated bets never exhaust the cluster. */
function betAgain(restart: TutorialAction): void {
  runTutorialAction(restart);
  const state = appStore.getState();
  leaderBetStore.setState({ after: currentTimeline(state).actionsUntil(state.cursor.step).length, server: null });
}

/**
 * Leaves the tutorial for the full page, optionally seeking to the start of the election that the last action caused.
 */
function openFullView(atElection: boolean): void {
  const state = appStore.getState();
  const election = atElection ? findFirstElection(currentTimeline(state), state.cursor.step) : null;
  state.pause();
  state.setSpeed(READING_SPEED);
  if (election !== null) state.seekStep(election.step);
  openPanel('details');
}

/** Sets the playback speed automatically until the user picks one. */
function useAutomaticSpeed(pace: number): void {
  const lastAutomaticSpeed = useRef(appStore.getState().speed);
  useEffect(() => {
    const { speed, setSpeed } = appStore.getState();
    if (speed !== lastAutomaticSpeed.current) return;
    lastAutomaticSpeed.current = pace;
    setSpeed(lastAutomaticSpeed.current);
  }, [pace]);
}

/** The tutorial's view of a moment: which text to show, and the servers and counts that it mentions. */
interface TutorialState {
  readonly phase:
    | 'leads'
    | 'noMajority'
    | 'noHeartbeats'
    | 'candidate'
    | 'elected'
    | 'electedLater'
    | 'goesOn'
    | 'restarted'
    | 'follows'
    | 'sent'
    | 'committed'
    | 'cutLeader'
    | 'reconnected'
    | 'followsAgain';
  readonly leader?: Address;
  /** The target of the last action, the previous leader, or the current candidate. */
  readonly other?: Address;
  /** After a leader crash: the server that started the first election. `voters` are those that voted for the winner. */
  readonly first?: Address;
  readonly voters?: readonly Address[];
  readonly term: number;
  /** Number of servers that voted, are reachable or store the entry, depending on the phase. */
  readonly count: number;
  readonly servers: number;
}

/** Derives the tutorial state from the last action and the cluster's actual state at `step`. */
function getTutorialState(timeline: Timeline, step: number): TutorialState {
  const world = timeline.worldAt(step);
  const servers = listServerAddresses(world);
  const basics = { term: highestTerm(world), servers: servers.length };
  const leading = findCurrentLeader(world);
  const reached = leading === null ? 0 : listReachableServers(world, leading.host.address).length;
  if (leading === null || reached < majorityOf(servers.length)) return getLeaderlessState(world, basics);
  const leader = leading.host.address;
  const facts = { ...basics, term: leading.raft.currentTerm, leader, count: reached };
  const last = timeline.actionsUntil(step).at(-1)?.action;
  switch (last?.do) {
    case 'crash':
    case 'partition': {
      const other = getAffectedServer(last);
      if (other === null) break;
      const before = findPreviousLeader(timeline, step, facts.term);
      if (before !== other) return { phase: 'goesOn', ...facts, other };
      const votes = countVotersAmong(servers, leading.raft.votesGranted);
      if (last.do === 'partition') return { phase: 'cutLeader', ...facts, other, count: votes };
      return { ...facts, other, ...describeTakeover(leading.raft, timeline, step) };
    }
    case 'restart': {
      const isFollowing = findRunningServer(world, last.server)?.leaderId === leader;
      return { phase: isFollowing ? 'follows' : 'restarted', ...facts, other: last.server };
    }
    case 'healAll': {
      const isAgreed = listReachableServers(world, leader).every(
        (server) => findRunningServer(world, server)?.leaderId === leader,
      );
      return { phase: isAgreed ? 'followsAgain' : 'reconnected', ...facts };
    }
    case 'tell': {
      const index = answeredIndex(world, last.address);
      if (index === null) return { phase: 'sent', ...facts, other: last.address };
      const holders = servers.filter((server) => (findRunningServer(world, server)?.log.lastIndex ?? 0) >= index);
      return { phase: 'committed', ...facts, other: last.address, count: holders.length };
    }
    default:
  }
  return { phase: 'leads', ...facts };
}

/** Returns who voted for the new leader, and whether it won the first election after the crash. */
function describeTakeover(
  leader: Leader,
  timeline: Timeline,
  step: number,
): Pick<TutorialState, 'phase' | 'voters' | 'first'> {
  const voters = leader.votesGranted.filter((voter) => voter !== leader.id).toSorted((a, b) => a - b);
  const first = findFirstElection(timeline, step)?.candidate ?? leader;
  const isAtOnce = first.id === leader.id && first.currentTerm === leader.currentTerm;
  return { phase: isAtOnce ? 'elected' : 'electedLater', voters, first: first.id };
}

function getLeaderlessState(world: World, basics: Pick<TutorialState, 'term' | 'servers'>): TutorialState {
  const groups = listServerAddresses(world).map((server) => listReachableServers(world, server));
  const largest = groups.reduce((best, group) => (group.length > best.length ? group : best), []);
  const facts = { ...basics, count: largest.length };
  if (largest.length < majorityOf(basics.servers)) return { phase: 'noMajority', ...facts };
  const candidate = largest.find((server) => findRunningServer(world, server)?.role === 'candidate');
  return candidate === undefined
    ? { phase: 'noHeartbeats', ...facts }
    : { phase: 'candidate', ...facts, other: candidate };
}

/** Returns this server and the running servers connected to it in both directions. Empty if it is not running. */
function listReachableServers(world: World, server: Address): Address[] {
  const isUp = (address: Address): boolean => findRunningServer(world, address) !== null;
  if (!isUp(server)) return [];
  return listServerAddresses(world).filter(
    (other) =>
      other === server || (isUp(other) && !isLinkCut(world, server, other) && !isLinkCut(world, other, server)),
  );
}

function findRunningServer(world: World, address: Address): Server | null {
  const host = world.hosts.find((other) => other.address === address);
  return host?.up === true && !host.paused && host.state.kind === 'server' ? host.state.raft : null;
}

/** Returns the server that the action crashes or isolates, or null. */
function getAffectedServer(action: ClusterAction): Address | null {
  if (action.do === 'crash') return action.server;
  return action.do === 'partition' ? (action.groups.find((group) => group.length === 1)?.[0] ?? null) : null;
}

/**
 * Finds the step and the candidate of the first election after the last action. Skips other role changes, such as an
 * earlier candidate stepping down.
 */
function findFirstElection(
  timeline: Timeline,
  step: number,
): { readonly step: number; readonly candidate: Server } | null {
  const after = (from: number): number => timeline.nearest(from, ['roleChanged'], 1) ?? Infinity;
  const acted = timeline.appliedActions.findLast((action) => action.step <= step)?.step ?? 0;
  for (let at = after(acted); at <= step; at = after(at)) {
    const candidate = findRunningServer(timeline.worldAt(at), timeline.index.server(at) ?? 0);
    if (candidate?.role === 'candidate') return { step: at, candidate };
  }
  return null;
}

/** Returns the most recent leader of a term before `term`, or null. */
function findPreviousLeader(timeline: Timeline, step: number, term: number): Address | null {
  for (let at = timeline.nearest(step + 1, ['roleChanged'], -1); at !== null && at > 0; ) {
    const before = findCurrentLeader(timeline.worldAt(at - 1));
    if (before !== null && before.raft.currentTerm < term) return before.host.address;
    at = timeline.nearest(at, ['roleChanged'], -1);
  }
  return null;
}

/** Returns the log index of the client's last command, or null until that command has succeeded. */
function answeredIndex(world: World, client: Address): number | null {
  const state = world.hosts.find(({ address }) => address === client)?.state;
  if (state?.kind !== 'client') return null;
  const last = state.finished.get(state.finished.length - 1);
  return last?.request === state.requestCount && last.outcome === 'ok' ? last.index : null;
}

/** Suggests the next untried tutorial action, or one that restores a majority. */
function suggestNextAction(timeline: Timeline, step: number, { phase, leader }: TutorialState): TutorialAction | null {
  const world = timeline.worldAt(step);
  const done = timeline.actionsUntil(step).map(({ action }) => action.do);
  const crashed = world.hosts.find((host) => !host.up);
  const restart = crashed === undefined ? null : getTutorialAction(world, crashed.address);
  const alone = listServerAddresses(world).find(
    (server) => findRunningServer(world, server) !== null && listReachableServers(world, server).length === 1,
  );
  const reconnect: TutorialAction | null =
    alone === undefined ? null : { name: 'reconnect', who: alone, action: { do: 'healAll' } };
  if (phase === 'noMajority') return restart ?? reconnect;
  if (leader === undefined || ['restarted', 'sent', 'reconnected'].includes(phase)) return null;
  const client = listClientAddresses(world)[0];
  if (!done.includes('crash')) return getTutorialAction(world, leader);
  if (restart !== null) return restart;
  if (!done.includes('tell') && client !== undefined) return getTutorialAction(world, client);
  if (reconnect !== null) return reconnect;
  if (done.includes('partition')) return null;
  const others = listServerAddresses(world).filter((server) => server !== leader);
  return { name: 'cutOff', who: leader, action: { do: 'partition', groups: [[leader], others] } };
}
