import { useStore } from 'zustand';
import {
  appStore,
  createPageStore,
  endFirstVisit,
  type Feature,
  getStorageKey,
  type RunCursor,
  sessionValue,
  watchStore,
} from '#page/api/state.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import type { ServerDecision } from '../model/decisions.ts';
import type { Mistake } from '../model/mistakes.ts';
import type { PhoneVotes } from '../model/poll.ts';
import type { AnswerCounts, LecturerResponse } from '../model/protocol.ts';

/** The stage that the class has reached in a question. */
export interface PollProgress {
  readonly round: 1 | 2;
  readonly hasBars: boolean;
}

/** One group's decision. */
export interface GroupVerdict {
  readonly message: string;
  readonly server: number;
  readonly raft: boolean;
  readonly answer: boolean;
  /** Null if the lecturer entered the answer by hand. */
  readonly votes: readonly [yes: number, no: number] | null;
}

/** The state of the class. It is shared between the speaker and projector windows, and survives a reload. */
export interface ClassroomState extends PhoneVotes {
  /** Random salt for poll IDs, so that they reveal nothing to phones. Null if no class is running. */
  readonly salt: string | null;
  /** The stage reached in each question, keyed by question hash. */
  readonly progress: { readonly [question: string]: PollProgress };
  /** The answer counts that the lecturer has entered, keyed by poll ID. */
  readonly typed: { readonly [poll: string]: AnswerCounts };

  /** The secret that identifies the class to the server. Null if the class does not use phones. */
  readonly key: string | null;
  readonly server: Omit<LecturerResponse, 'votes'> | null;
  readonly problem: 'noServer' | 'lost' | 'tooMany' | null;
  readonly chosenAddress: string | null;
  readonly hasPhoneArrived: boolean;
  readonly isDoorOpen: boolean;
  readonly isCodeLarge: boolean;

  /** Whether the groups play the servers. Null uses the scene's default. */
  readonly playsServers: boolean | null;
  /** Counts the rounds of decisions, so that a replayed round gets a new poll ID and starts without answers. */
  readonly attempt: number;
  /**
   * The round being decided. `endsAtMs` is null without phones. `hands` holds the answers entered by the lecturer, by
   * server.
   */
  readonly deciding: {
    readonly poll: string;
    readonly endsAtMs: number | null;
    readonly isOver: boolean;
    readonly hands: { readonly [server: number]: boolean };
  } | null;
  readonly decided: {
    readonly at: RunCursor;
    readonly kind: ServerDecision['kind'];
    readonly verdicts: readonly GroupVerdict[];
    /** Absent in the state that an older version left in this tab. */
    readonly mistakes?: readonly Mistake[];
  } | null;
}

export const INITIAL_CLASSROOM_STATE: ClassroomState = {
  salt: null,
  progress: {},
  typed: {},
  heard: {},
  ballots: {},
  key: null,
  server: null,
  problem: null,
  chosenAddress: null,
  hasPhoneArrived: false,
  isDoorOpen: true,
  isCodeLarge: false,
  playsServers: null,
  attempt: 0,
  deciding: null,
  decided: null,
};

const STORAGE_KEY = getStorageKey('class');
const storedState = sessionValue<Partial<ClassroomState>>(STORAGE_KEY);

export const classroomStore = createPageStore<ClassroomState>(() => ({
  ...INITIAL_CLASSROOM_STATE,
  ...storedState.get(),
}));

// Without storage, a reload ends the class for this window.
watchStore(classroomStore, (state) => storedState.set(state.salt === null ? null : state));

export function useClassroomStore<T>(selector: (state: ClassroomState) => T): T {
  return useStore(classroomStore, selector);
}

/** The class feature's hooks for the headline and the arrow keys. Empty until the class controller has loaded. */
export const classFeatureHooks: { hooks: Pick<Feature, 'headline' | 'onArrowKey'> } = { hooks: {} };

function generateSecret(): string {
  return [...crypto.getRandomValues(new Uint32Array(4))].map((part) => part.toString(16).padStart(8, '0')).join('');
}

/** Starts a class. The page sends requests only if `withPhones` is true, and only to its own origin. */
export function beginClass(withPhones: boolean): void {
  const { salt, key } = classroomStore.getState();
  updateClassroomState({
    salt: salt ?? generateSecret(),
    problem: null,
    ...(withPhones && { key: key ?? generateSecret() }),
  });
  endFirstVisit();
}

const otherWindow = pageState<{ channel: BroadcastChannel | null }>(() => ({ channel: null }));

/**
 * Updates the class state in this window and the other one. While the projector is frozen, the broadcast is deferred.
 */
export function updateClassroomState(patch: Partial<ClassroomState>): void {
  classroomStore.setState(patch);
  if (!appStore.getState().overlay.frozen) otherWindow().channel?.postMessage(patch);
}

/**
 * Exchanges state changes with the other window. The speaker window also sends its full state whenever the projector
 * window needs it. Returns a function that stops syncing.
 */
export function syncClassWithOtherWindow(isSpeaker: boolean): () => void {
  const ownChannel = new BroadcastChannel(STORAGE_KEY);
  otherWindow().channel = ownChannel;
  const requestOrSendFullState = (): void =>
    isSpeaker ? updateClassroomState(classroomStore.getState()) : ownChannel.postMessage('hello');
  ownChannel.onmessage = ({ data }: MessageEvent<Partial<ClassroomState> | 'hello'>) => {
    if (data !== 'hello') classroomStore.setState(data);
    else if (isSpeaker) requestOrSendFullState();
  };
  const stop = appStore.subscribe(
    ({ overlay }, before) => before.overlay.frozen && !overlay.frozen && requestOrSendFullState(),
  );
  requestOrSendFullState();
  return () => {
    stop();
    ownChannel.close();
    if (otherWindow().channel === ownChannel) otherWindow().channel = null;
  };
}
