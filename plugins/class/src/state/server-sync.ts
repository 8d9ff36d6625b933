import { isDeepEqual } from '#base/deep-equal.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { toSceneStopIndex } from '#page/api/scene.ts';
import { discloseScenario } from '#page/api/sharing.ts';
import {
  type AppState,
  appStore,
  createSceneTextLocalizer,
  currentTimeline,
  getStopFinder,
  toScenarioWithActions,
} from '#page/api/state.ts';
import { encodeRunLink } from '#scenario/links/link.ts';
import type { Scenario, TranslatedTextJson } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { pageState, unlessPageEnds } from '#scheduler/page-lifetime.ts';
import type { Language } from '#texts/index.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { tallyVotes } from '../model/poll.ts';
import type { Ballots, ClassScreen, LecturerRequest, LecturerResponse } from '../model/protocol.ts';
import { getClassTexts } from '../texts/index.ts';
import { type ClassroomState, classroomStore, INITIAL_CLASSROOM_STATE, updateClassroomState } from './class-store.ts';
import {
  buildGroupPhoneViews,
  getDecisionPollId,
  getPendingDecisions,
  isClassPlayingServers,
} from './group-decisions.ts';
import { getCorrectPollAnswer, getCurrentPoll } from './questions.ts';

/**
 * Syncs the lecturer's window with the class server. The window owns the state, including the tally.
 */

const REQUEST_TIMEOUT_MS = 4_000;

/**
 * The maximum length of a take-home link, which carries all texts of its scene. Phones open it with a tap, so it may be
 * longer than one that is sent.
 */
const MAX_TAKE_HOME_LENGTH = 8_000;

/**
 * Builds a link to the current position, without upcoming questions and the actions scheduled for them. Null for
 * recorded runs, or if the link is too long.
 */
async function buildTakeHomeLink(state: AppState): Promise<string | null> {
  const { cursor } = state;
  const timeline = currentTimeline(state);
  if (timeline.spec.recorded !== undefined) return null;
  const { beats: stops = [] } = state.scenario;
  const answered = getStopFinder(state)
    .all()
    .filter((stop) => compareCursors(stop, cursor) <= 0 && state.guesses[stop.stopIndex] !== undefined)
    .map(({ stopIndex }) => toSceneStopIndex(state, stopIndex));
  const isAnswered = (stopIndex: number): boolean => answered.includes(stopIndex);
  const coming = stops.findLastIndex((json, stopIndex) => json.question !== undefined && !isAnswered(stopIndex));
  const last = stops.findLastIndex((_, stopIndex) => isAnswered(stopIndex));
  // The scene's summary is dropped too, because it gives away the answers.
  const { about: _, ...revealed } = { ...state.scenario, beats: stops.slice(0, last + 1) };
  const scenario =
    coming > last
      ? toScenarioWithActions(revealed, timeline.branch(cursor.step, []))
      : toScenarioWithActions(state.scenario, timeline);
  const position = { step: cursor.step, offsetUs: cursor.atUs - timeline.index.atUs(cursor.step) };
  const fingerprint = stateHash(timeline.worldAt(cursor.step));
  const link = {
    scenario: await discloseScenario(scenario, 'students'),
    position,
    fingerprint,
    branch: null,
    view: {},
  };
  const hash = await encodeRunLink(link, deflateCompression);
  if (hash.length > MAX_TAKE_HOME_LENGTH) return null;
  if (state.language === 'en') return hash;
  return encodeRunLink({ ...link, scenario: withTranslations(link.scenario, state.language) }, deflateCompression);
}

/** Embeds the translations of a scenario's texts, because the class server withholds those of the library from phones. */
function withTranslations(scenario: Scenario, language: Language): Scenario {
  const translate = createSceneTextLocalizer(language, scenario.about);
  const { title, about, beats: stops } = scenario;
  const embed = (_: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && 'en' in value
      ? { ...value, [language]: translate(value as TranslatedTextJson) }
      : value;
  return {
    ...scenario,
    ...(stops !== undefined && { beats: JSON.parse(JSON.stringify(stops), embed) as typeof stops }),
    ...(title !== undefined && { title: translate(title) }),
    ...(about !== undefined && { about: translate(about) }),
  };
}

interface SyncState {
  /** The cached link to the most recently revealed run. It stays on the phones until the next question. */
  takeHome: { readonly of: readonly unknown[]; readonly link: string | null };
  shownScreen: ClassScreen | null;
  /** The rounds that had votes in the last response, which the next request acknowledges. */
  receivedPolls: readonly string[];
  queue: Promise<void>;
}

const sync = pageState<SyncState>(() => ({
  takeHome: { of: [], link: null },
  shownScreen: null,
  receivedPolls: [],
  queue: Promise.resolve(),
}));

async function updateTakeHomeLink(state: AppState): Promise<void> {
  const of = [currentTimeline(state), state.cursor.step, state.cursor.atUs];
  if (of.some((part, index) => part !== sync().takeHome.of[index]))
    sync().takeHome = { of, link: await buildTakeHomeLink(state) };
}

async function buildScreen(state: AppState, classState: ClassroomState): Promise<ClassScreen> {
  const idle = { poll: '', isOpen: false, language: state.language, right: null, home: null };
  const poll = getCurrentPoll(state, classState);
  if (poll !== null) {
    const messages = getClassTexts(state.language).theClass;
    const views = [{ ...poll.view, title: poll.round === 2 ? messages.secondRound : '' }];
    const asked = { ...idle, poll: poll.name, firstRound: poll.firstRound, isOpen: poll.isOpen, views };
    if (poll.stage !== 'resolved') return asked;
    if (poll.stopIndex !== null) await updateTakeHomeLink(state);
    return { ...asked, right: getCorrectPollAnswer(state, poll), home: sync().takeHome.link };
  }
  if (!isClassPlayingServers(state, classState)) {
    const question = getClassTexts(state.language).theClass.look;
    return {
      ...idle,
      home: sync().takeHome.link,
      views: [{ title: '', above: '', question, kind: 'one', options: [], logs: null }],
    };
  }
  const round = getPendingDecisions(state, classState);
  const views = buildGroupPhoneViews(state, round);
  if (round.length > 0)
    return { ...idle, poll: getDecisionPollId(classState, round), isOpen: classState.deciding?.isOver !== true, views };
  if (!state.playing && classState.decided !== null) await updateTakeHomeLink(state);
  return { ...idle, home: sync().takeHome.link, views };
}

/** Sends a request to the class server. Returns null if no class server responds. */
async function post(request: LecturerRequest): Promise<LecturerResponse | 'tooMany' | null> {
  try {
    const headers = { 'content-type': 'application/json' };
    const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
    const response = await fetch('./class', { method: 'POST', headers, body: JSON.stringify(request), signal });
    const reply = (await response.json()) as LecturerResponse | { readonly refused?: string } | null;
    if (reply === null || 'votes' in reply) return reply;
    return reply.refused === 'full' ? 'tooMany' : null;
  } catch {
    return null;
  }
}

/** Sends the current screen to the server and fetches the phones' answers. Requests are serialised. */
export function syncWithClassServer(): Promise<void> {
  sync().queue = sync().queue.then(syncNow, syncNow);
  return sync().queue;
}

async function syncNow(): Promise<void> {
  const { key, isDoorOpen } = classroomStore.getState();
  if (key === null) return;
  // While the projector is frozen, the phones keep their screen too.
  const frozenScreen = appStore.getState().overlay.frozen ? sync().shownScreen : null;
  const screen = frozenScreen ?? (await buildScreen(appStore.getState(), classroomStore.getState()));
  sync().shownScreen = screen;
  const reply = await unlessPageEnds(post({ key, isDoorOpen, screen, tallied: collectBallots(screen) }));
  const classState = classroomStore.getState();
  if (classState.key !== key) return;
  if (reply !== null && reply !== 'tooMany') applyResponse(classState, reply);
  else if (classState.server === null) updateClassroomState({ key: null, problem: reply ?? 'noServer' });
  else if (classState.problem === null) updateClassroomState({ problem: reply ?? 'lost' });
}

/** Returns the tallied votes that the server needs: to tell each phone its answer, and to stop relaying those it has sent. */
function collectBallots({ poll, firstRound = poll }: ClassScreen): Ballots {
  const { ballots } = classroomStore.getState();
  const polls = new Set([poll, firstRound, ...sync().receivedPolls]);
  return Object.fromEntries([...polls].flatMap((id) => Object.entries(ballots[id] ?? {})));
}

function applyResponse(classState: ClassroomState, { votes, ...server }: LecturerResponse): void {
  if (votes.length > 0) updateClassroomState(tallyVotes(classState, votes));
  sync().receivedPolls = votes.map(({ poll }) => poll);

  if (classState.server === null) updateClassroomState({ isCodeLarge: true });
  if (classState.problem !== null || !isDeepEqual(server, classState.server))
    updateClassroomState({ server, problem: null, hasPhoneArrived: classState.hasPhoneArrived || server.phones > 0 });
}

export function endClass(): void {
  const { key } = classroomStore.getState();
  updateClassroomState(INITIAL_CLASSROOM_STATE);
  sync().takeHome = { of: [], link: null };
  if (key !== null) void sync().queue.then(() => post({ key, isDoorOpen: false, screen: null }));
}

/**
 * Returns the URLs at which phones may reach the server. On a hosted server, the URL is derived from this page's
 * location.
 */
export function listJoinUrls({ server }: ClassroomState): readonly string[] {
  return location.pathname.endsWith('/lecture/') ? [new URL('../', location.href).href] : (server?.addresses ?? []);
}

export function getSelectedJoinUrl(classState: ClassroomState): string | null {
  const all = listJoinUrls(classState);
  return all.find((address) => address === classState.chosenAddress) ?? all[0] ?? null;
}
