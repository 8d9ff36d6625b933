import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { findCurrentLeader, highestTerm } from '../../engine/cluster/leader.ts';
import type { ClusterAction, World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import {
  getPredictedLeader,
  getTutorialAction,
  isLeaderBetOpen,
  leaderBetStore,
  runTutorialAction,
  type TutorialAction,
} from '../../picture/cluster/tutorial-actions.ts';
import { countVotersAmong, majorityOf } from '../../raft/configuration.ts';
import type { Leader, Server } from '../../raft/server.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { fillTemplate } from '../../texts/text.ts';
import { clientsOf, isCut, serversOf } from '../menus/who.ts';
import { Button } from '../shared/button.tsx';
import { later } from '../shared/later.ts';
import { appStore, useApp, useTimeline } from '../state/hooks.ts';
import { naming } from '../state/missing.ts';
import { openPanel } from '../state/panels.ts';
import { currentTimeline } from '../state/store.ts';
import { useNames, useText } from '../state/text.ts';

const LogsView = later(async () => ({ default: (await import('../../picture/logs/logs-view.tsx')).LogsView }));

/** Virtual seconds per real second where nothing but a timer runs, where an answer is awaited, and otherwise: slow enough to read. */
const WHILE_WAITING = 0.05;
const WHILE_ANSWERED = 0.02;
const AT_REST = 0.01;

const PACES: { readonly [S in Lesson['says']]?: number } = {
  noHeartbeats: WHILE_WAITING,
  candidate: AT_REST,
  restarted: WHILE_ANSWERED,
  sent: WHILE_ANSWERED,
  reconnected: WHILE_ANSWERED,
};

/** On a first visit: a bet, then what the last thing showed and one thing to try next. The rest of the page opens on request. */
export default function FirstSteps() {
  const { firstSteps, shell } = useText();
  const name = useNames();
  const timeline = useTimeline();
  const step = useApp((state) => state.cursor.step);
  const language = useApp((state) => state.language);
  const placed = useStore(leaderBetStore);
  const lesson = lessonAt(timeline, step);
  const { says, leader, other, first, voters = [], ...numbers } = lesson;
  const isAsking = useApp((state) => isLeaderBetOpen(state, placed)) && leader !== undefined;
  const favourite = useApp((state) => getPredictedLeader(state, placed));
  // The start is on show while a slow link opens, whose run would keep the faster pace.
  usePace(step === 0 ? AT_REST : (PACES[says] ?? AT_REST));
  const nameOf = (who: number | undefined): string => (who === undefined ? '' : name(who));
  const names = { leader: nameOf(leader), other: nameOf(other), first: nameOf(first) };
  // The first use of it loads the data of the language, for which a first click should not wait.
  const voted = voters.length === 0 ? '' : new Intl.ListFormat(language).format(voters.map(name));
  const outcome = leader === undefined ? 'placed' : leader === favourite ? 'won' : 'lost';
  return (
    <>
      {(says === 'sent' || says === 'committed') && (
        <section className="first-logs" aria-label={shell.logs}>
          <LogsView />
        </section>
      )}
      <div className="first-words">
        <p className="first-hint" role="status">
          {isAsking
            ? shell.hint(names.leader)
            : fillTemplate(firstSteps[says], { ...numbers, ...names, voters: voted })}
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
            <NextSteps lesson={lesson} next={nextTry(timeline, step, lesson)} />
          )}
        </div>
      </div>
    </>
  );
}

/** The next of the five steps, and after the last one the path of ten scenes. */
function NextSteps({ lesson: { says }, next }: { readonly lesson: Lesson; readonly next: TutorialAction | null }) {
  const { firstSteps } = useText();
  const name = useNames();
  const hasTakenOver = says === 'elected' || says === 'electedLater';
  const isElected = hasTakenOver || says === 'cutLeader';
  const isDone = next === null && PACES[says] === undefined;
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
      <Button className="quiet" onClick={() => lookCloser(isElected)}>
        {isElected ? firstSteps.seeVote : firstSteps.more}
      </Button>
    </>
  );
}

/** Lists of scenes come later than the first steps. */
async function openPath(): Promise<void> {
  const [{ openPlaylist }, { NAMED_PLAYLISTS }] = await naming(
    'scene',
    Promise.all([import('../state/playlist.ts'), import('../../run/scenario/playlist.ts')]),
  );
  await openPlaylist(appStore, NAMED_PLAYLISTS.path);
}

/** The crashed server comes back first, so that the cluster never runs out of servers. */
function betAgain(restart: TutorialAction): void {
  runTutorialAction(restart);
  const state = appStore.getState();
  leaderBetStore.setState({ after: currentTimeline(state).actionsUntil(state.cursor.step).length, server: null });
}

/** Leaves the first steps for the whole page: here, or where the election began that the last act brought about. */
function lookCloser(atElection: boolean): void {
  const state = appStore.getState();
  const election = atElection ? firstElection(currentTimeline(state), state.cursor.step) : null;
  state.pause();
  state.setSpeed(AT_REST);
  if (election !== null) state.seekStep(election.step);
  openPanel('details');
}

/** Waiting is short and what matters is slow, until the person chooses a speed. */
function usePace(pace: number): void {
  const given = useRef(appStore.getState().speed);
  useEffect(() => {
    const { speed, setSpeed } = appStore.getState();
    if (speed !== given.current) return;
    given.current = pace;
    setSpeed(given.current);
  }, [pace]);
}

/** What the first steps say about a moment: the sentence, and who and how many are in it. */
interface Lesson {
  readonly says:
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
  /** The server or client that something was done to, or that led before. */
  readonly other?: Address;
  /** After a crash of the leader: who started the first election, and who voted for the winner. */
  readonly first?: Address;
  readonly voters?: readonly Address[];
  readonly term: number;
  /** How many servers voted, run, or hold the entry. */
  readonly count: number;
  readonly servers: number;
}

/** What the cluster shows after what was done to it last. Only what is true at this moment is said. */
function lessonAt(timeline: Timeline, step: number): Lesson {
  const world = timeline.worldAt(step);
  const servers = serversOf(world);
  const basics = { term: highestTerm(world), servers: servers.length };
  const leading = findCurrentLeader(world);
  const reached = leading === null ? 0 : groupOf(world, leading.host.address).length;
  if (leading === null || reached < majorityOf(servers.length)) return withoutLeader(world, basics);
  const leader = leading.host.address;
  const facts = { ...basics, term: leading.raft.currentTerm, leader, count: reached };
  const last = timeline.actionsUntil(step).at(-1)?.action;
  switch (last?.do) {
    case 'crash':
    case 'partition': {
      const other = takenAway(last);
      if (other === null) break;
      const before = leaderBefore(timeline, step, facts.term);
      if (before !== other) return { says: 'goesOn', ...facts, other };
      const votes = countVotersAmong(servers, leading.raft.votesGranted);
      if (last.do === 'partition') return { says: 'cutLeader', ...facts, other, count: votes };
      return { ...facts, other, ...takeOverBy(leading.raft, timeline, step) };
    }
    case 'restart': {
      const isFollowing = serverAt(world, last.server)?.leaderId === leader;
      return { says: isFollowing ? 'follows' : 'restarted', ...facts, other: last.server };
    }
    case 'healAll': {
      const isAgreed = groupOf(world, leader).every((server) => serverAt(world, server)?.leaderId === leader);
      return { says: isAgreed ? 'followsAgain' : 'reconnected', ...facts };
    }
    case 'tell': {
      const index = answeredIndex(world, last.address);
      if (index === null) return { says: 'sent', ...facts, other: last.address };
      const holders = servers.filter((server) => (serverAt(world, server)?.log.lastIndex ?? 0) >= index);
      return { says: 'committed', ...facts, other: last.address, count: holders.length };
    }
    default:
  }
  return { says: 'leads', ...facts };
}

/** Who voted for a new leader, and whether it won the first election after the crash. */
function takeOverBy(leader: Leader, timeline: Timeline, step: number): Pick<Lesson, 'says' | 'voters' | 'first'> {
  const voters = leader.votesGranted.filter((voter) => voter !== leader.id).toSorted((a, b) => a - b);
  const first = firstElection(timeline, step)?.candidate ?? leader;
  const isAtOnce = first.id === leader.id && first.currentTerm === leader.currentTerm;
  return { says: isAtOnce ? 'elected' : 'electedLater', voters, first: first.id };
}

function withoutLeader(world: World, basics: Pick<Lesson, 'term' | 'servers'>): Lesson {
  const groups = serversOf(world).map((server) => groupOf(world, server));
  const largest = groups.reduce((most, group) => (group.length > most.length ? group : most), []);
  const facts = { ...basics, count: largest.length };
  if (largest.length < majorityOf(basics.servers)) return { says: 'noMajority', ...facts };
  const candidate = largest.find((server) => serverAt(world, server)?.role === 'candidate');
  return candidate === undefined
    ? { says: 'noHeartbeats', ...facts }
    : { says: 'candidate', ...facts, other: candidate };
}

/** The servers that run and that this one can talk to, and itself. None if it does not run. */
function groupOf(world: World, server: Address): Address[] {
  const isUp = (address: Address): boolean => serverAt(world, address) !== null;
  if (!isUp(server)) return [];
  return serversOf(world).filter(
    (other) => other === server || (isUp(other) && !isCut(world, server, other) && !isCut(world, other, server)),
  );
}

function serverAt(world: World, address: Address): Server | null {
  const host = world.hosts.find((other) => other.address === address);
  return host?.up === true && !host.paused && host.state.kind === 'server' ? host.state.raft : null;
}

/** The server that crashed, or that a partition leaves alone. */
function takenAway(action: ClusterAction): Address | null {
  if (action.do === 'crash') return action.server;
  return action.do === 'partition' ? (action.groups.find((group) => group.length === 1)?.[0] ?? null) : null;
}

/** Where the first election after the last act began, and who began it. Before it, an earlier candidate may still give up. */
function firstElection(timeline: Timeline, step: number): { readonly step: number; readonly candidate: Server } | null {
  const after = (from: number): number => timeline.nearest(from, ['roleChanged'], 1) ?? Infinity;
  const acted = timeline.appliedActions.findLast((deed) => deed.step <= step)?.step ?? 0;
  for (let at = after(acted); at <= step; at = after(at)) {
    const candidate = serverAt(timeline.worldAt(at), timeline.index.server(at) ?? 0);
    if (candidate?.role === 'candidate') return { step: at, candidate };
  }
  return null;
}

/** Who led before the leader of this term. */
function leaderBefore(timeline: Timeline, step: number, term: number): Address | null {
  for (let at = timeline.nearest(step + 1, ['roleChanged'], -1); at !== null && at > 0; ) {
    const before = findCurrentLeader(timeline.worldAt(at - 1));
    if (before !== null && before.raft.currentTerm < term) return before.host.address;
    at = timeline.nearest(at, ['roleChanged'], -1);
  }
  return null;
}

/** Where in the log the last command of a client is, once the client has its answer. */
function answeredIndex(world: World, client: Address): number | null {
  const state = world.hosts.find(({ address }) => address === client)?.state;
  if (state?.kind !== 'client') return null;
  const last = state.finished.get(state.finished.length - 1);
  return last?.request === state.requestCount && last.outcome === 'ok' ? last.index : null;
}

/** The next of the five things that has not been tried in this run, or what brings a majority back. */
function nextTry(timeline: Timeline, step: number, { says, leader }: Lesson): TutorialAction | null {
  const world = timeline.worldAt(step);
  const done = timeline.actionsUntil(step).map(({ action }) => action.do);
  const crashed = world.hosts.find((host) => !host.up);
  const restart = crashed === undefined ? null : getTutorialAction(world, crashed.address);
  const alone = serversOf(world).find(
    (server) => serverAt(world, server) !== null && groupOf(world, server).length === 1,
  );
  const reconnect: TutorialAction | null =
    alone === undefined ? null : { name: 'reconnect', who: alone, action: { do: 'healAll' } };
  if (says === 'noMajority') return restart ?? reconnect;
  if (leader === undefined || ['restarted', 'sent', 'reconnected'].includes(says)) return null;
  const client = clientsOf(world)[0];
  if (!done.includes('crash')) return getTutorialAction(world, leader);
  if (restart !== null) return restart;
  if (!done.includes('tell') && client !== undefined) return getTutorialAction(world, client);
  if (reconnect !== null) return reconnect;
  if (done.includes('partition')) return null;
  const others = serversOf(world).filter((server) => server !== leader);
  return { name: 'cutOff', who: leader, action: { do: 'partition', groups: [[leader], others] } };
}
