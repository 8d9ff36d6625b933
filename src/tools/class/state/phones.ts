import { stateHash } from '../../../engine/cluster/encode.ts';
import { deflateCompression } from '../../../page/state/compression.ts';
import { appStore } from '../../../page/state/hooks.ts';
import { overlayStore } from '../../../page/state/presentation-overlay.ts';
import { compareCursors } from '../../../page/state/quiz.ts';
import { getStopFinder } from '../../../page/state/scene-stops.ts';
import { toScenarioWithActions } from '../../../page/state/session.ts';
import { currentTimeline } from '../../../page/state/store.ts';
import { createSceneTextLocalizer } from '../../../page/state/text.ts';
import type { AppState } from '../../../page/state/types.ts';
import { encodeRunLink, isLinkTooLong } from '../../../run/scenario/link.ts';
import type { Scenario, TranslatedTextJson } from '../../../run/scenario/types.ts';
import { getMessages, type Language } from '../../../texts/index.ts';
import { totalOf } from '../model/poll.ts';
import type { Counts, LecturerAsks, LecturerHears, Screen } from '../model/wire.ts';
import { pollOf, rightOf } from './questions.ts';
import { groupViews, openRound, playsServers, pollNameOf } from './servers.ts';
import { change, NO_CLASS, type Shared, shared } from './shared.ts';

/** The line between the lecturer's window and the class server. The window knows everything, and tells it each time. */

const PATIENCE_MS = 4_000;
/** After a restart of the server, phones need a few seconds to bring their answers back. */
const RECOVERY_MS = 10_000;

/** The link to the moment on show. Questions that are still to come are left out, with what is planned for them. */
async function homeLink(state: AppState): Promise<string | null> {
  const { cursor } = state;
  const whole = currentTimeline(state);
  if (whole.spec.recorded !== undefined) return null;
  const { beats = [] } = state.scenario;
  const passed = getStopFinder(state)
    .all()
    .filter((stop) => compareCursors(stop, cursor) <= 0);
  const isAnswered = (beat: number): boolean =>
    passed.some((stop) => stop.beat === beat) && state.guesses[beat] !== undefined;
  const coming = beats.findLastIndex((json, beat) => json.question !== undefined && !isAnswered(beat));
  const last = beats.findLastIndex((_, beat) => isAnswered(beat));
  // The summary of a scene tells its answers, too.
  const { about: _, ...told } = { ...state.scenario, beats: beats.slice(0, last + 1) };
  const scenario =
    coming > last
      ? toScenarioWithActions(told, whole.branch(cursor.step, []))
      : toScenarioWithActions(state.scenario, whole);
  const position = { step: cursor.step, offsetUs: cursor.atUs - whole.index.atUs(cursor.step) };
  const fingerprint = stateHash(whole.worldAt(cursor.step));
  const link = { scenario, position, fingerprint, branch: null, view: {} };
  const hash = await encodeRunLink(link, deflateCompression);
  if (isLinkTooLong(hash)) return null;
  if (state.language === 'en') return hash;
  return encodeRunLink({ ...link, scenario: withTranslations(scenario, state.language) }, deflateCompression);
}

/** Embeds the translations of a scenario's texts, because the class server withholds those of the library from phones. */
function withTranslations(scenario: Scenario, language: Language): Scenario {
  const translate = createSceneTextLocalizer(language);
  const { title, about, beats } = scenario;
  const embed = (_: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && 'en' in value
      ? { ...value, [language]: translate(value as TranslatedTextJson) }
      : value;
  return {
    ...scenario,
    ...(beats !== undefined && { beats: JSON.parse(JSON.stringify(beats), embed) as typeof beats }),
    ...(title !== undefined && { title: translate(title) }),
    ...(about !== undefined && { about: translate(about) }),
  };
}

/** The last run that the class has seen revealed. It stays on the phones until the next question. */
let home: { readonly of: readonly unknown[]; readonly link: string | null } = { of: [], link: null };

async function offerHome(state: AppState): Promise<void> {
  const of = [currentTimeline(state), state.cursor.step, state.cursor.atUs];
  if (of.some((part, nth) => part !== home.of[nth])) home = { of, link: await homeLink(state) };
}

async function screenOf(state: AppState, now: Shared): Promise<Screen> {
  const idle = { poll: '', isOpen: false, language: state.language, right: null, home: null };
  const poll = pollOf(state, now);
  if (poll !== null) {
    const words = getMessages(state.language).theClass;
    const views = [{ ...poll.view, title: poll.round === 2 ? words.secondRound : '' }];
    const asked = { ...idle, poll: poll.name, isOpen: poll.isOpen, views };
    if (poll.stage !== 'resolved') return asked;
    await offerHome(state);
    return { ...asked, right: rightOf(state, poll), home: home.link };
  }
  if (!playsServers(state, now)) {
    const question = getMessages(state.language).theClass.look;
    return {
      ...idle,
      home: home.link,
      views: [{ title: '', above: '', question, kind: 'one', options: [], logs: null }],
    };
  }
  const round = openRound(state, now);
  const views = groupViews(state, round);
  if (round.length > 0) return { ...idle, poll: pollNameOf(now, round), isOpen: now.deciding?.isOver !== true, views };
  if (!state.playing && now.decided !== null) await offerHome(state);
  return { ...idle, home: home.link, views };
}

/** Null if no class server has answered. */
async function post(asks: LecturerAsks): Promise<LecturerHears | 'tooMany' | null> {
  try {
    const headers = { 'content-type': 'application/json' };
    const signal = AbortSignal.timeout(PATIENCE_MS);
    const response = await fetch('./class', { method: 'POST', headers, body: JSON.stringify(asks), signal });
    const heard = (await response.json()) as LecturerHears | { readonly refused?: string } | null;
    if (heard === null || 'life' in heard) return heard;
    return heard.refused === 'full' ? 'tooMany' : null;
  } catch {
    return null;
  }
}

let shownScreen: Screen | null = null;
let restartedMs = -Infinity;
let queue = Promise.resolve();

/** Tells the server what the phones are to show, and takes their answers. Requests never overtake each other. */
export function exchange(): Promise<void> {
  queue = queue.then(exchangeNow, exchangeNow);
  return queue;
}

async function exchangeNow(): Promise<void> {
  const { key, isDoorOpen } = shared.getState();
  if (key === null) return;
  // What the speaker tries behind a frozen picture is not for the phones either.
  const kept = overlayStore.getState().frozen ? shownScreen : null;
  const screen = kept ?? (await screenOf(appStore.getState(), shared.getState()));
  shownScreen = screen;
  const heard = await post({ key, isDoorOpen, screen });
  const now = shared.getState();
  if (now.key !== key) return;
  if (heard !== null && heard !== 'tooMany') take(now, screen, heard);
  else if (now.server === null) change({ key: null, trouble: heard ?? 'noServer' });
  else if (now.trouble === null) change({ trouble: heard ?? 'lost' });
}

function take(now: Shared, { poll, isOpen }: Screen, { counts, ...server }: LecturerHears): void {
  if (now.server !== null && now.server.life !== server.life) restartedMs = Date.now();
  const sum = (groups: readonly Counts[] = []): number => groups.reduce((all, group) => all + totalOf(group), 0);
  const mayHaveForgotten = !isOpen || Date.now() - restartedMs < RECOVERY_MS;
  const isKept = poll === '' || (mayHaveForgotten && sum(counts) < sum(now.heard[poll]));
  const next = {
    server,
    trouble: null,
    hasPhoneArrived: now.hasPhoneArrived || server.phones > 0,
    ...(now.server === null && { isCodeLarge: true }),
    ...(!isKept && { heard: { ...now.heard, [poll]: counts } }),
  };
  if (JSON.stringify({ ...now, ...next }) !== JSON.stringify(now)) change(next);
}

export function endClass(): void {
  const { key } = shared.getState();
  change(NO_CLASS);
  home = { of: [], link: null };
  if (key !== null) void queue.then(() => post({ key, isDoorOpen: false, screen: null }));
}

/** Where phones may reach the server. A hosted copy knows that best from the address of this page. */
export function addressesOf({ server }: Shared): readonly string[] {
  return location.pathname.endsWith('/lecture/') ? [new URL('../', location.href).href] : (server?.addresses ?? []);
}

export function addressOf(now: Shared): string | null {
  const all = addressesOf(now);
  return all.find((address) => address === now.chosenAddress) ?? all[0] ?? null;
}
