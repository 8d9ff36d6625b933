import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { appStore } from '../../../page/state/hooks.ts';
import { getStorageKey } from '../../../page/state/persisted.ts';
import { overlayStore } from '../../../page/state/presentation-overlay.ts';
import type { ToolPlugin } from '../../../page/state/tool.ts';
import type { RunCursor } from '../../../page/state/types.ts';
import type { ServerDecision } from '../model/decisions.ts';
import type { AnswerCounts, LecturerResponse } from '../model/protocol.ts';

/** How far the class is with a question. */
export interface PollProgress {
  readonly round: 1 | 2;
  readonly hasBars: boolean;
}

/** What one group has decided. `isNamed`: it is large enough that nobody can be singled out. */
export interface GroupVerdict {
  readonly message: string;
  readonly server: number;
  readonly raft: boolean;
  readonly answer: boolean;
  /** Null where the lecturer has entered the answer. */
  readonly votes: readonly [yes: number, no: number] | null;
  readonly isNamed: boolean;
}

/** All that is known of the class. The speaker's window and the room's share it, and a reload brings it back. */
export interface ClassroomState {
  /** Null while there is no class. It makes the names of polls, so that they tell phones nothing. */
  readonly salt: string | null;
  /** By question. */
  readonly progress: { readonly [question: string]: PollProgress };
  /** By poll. What phones have answered is counted by group. */
  readonly typed: { readonly [poll: string]: AnswerCounts };
  readonly heard: { readonly [poll: string]: readonly AnswerCounts[] };

  /** Null while the class has no phones. */
  readonly key: string | null;
  readonly server: Omit<LecturerResponse, 'counts'> | null;
  readonly trouble: 'noServer' | 'lost' | 'tooMany' | null;
  readonly chosenAddress: string | null;
  readonly hasPhoneArrived: boolean;
  readonly isDoorOpen: boolean;
  readonly isCodeLarge: boolean;

  /** Null: as the scene says. */
  readonly playsServers: boolean | null;
  /** Counts the rounds of decisions, so that one which is played again starts without answers. */
  readonly attempt: number;
  /** `endsAtMs` is null without phones. `hands`: what the lecturer has entered, by server. */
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
  } | null;
  /** The messages whose decision may be told with the name of its group. */
  readonly named: readonly string[];
}

export const INITIAL_CLASSROOM_STATE: ClassroomState = {
  salt: null,
  progress: {},
  typed: {},
  heard: {},
  key: null,
  server: null,
  trouble: null,
  chosenAddress: null,
  hasPhoneArrived: false,
  isDoorOpen: true,
  isCodeLarge: false,
  playsServers: null,
  attempt: 0,
  deciding: null,
  decided: null,
  named: [],
};

const STORAGE_KEY = getStorageKey('class');

function loadState(): ClassroomState {
  try {
    return {
      ...INITIAL_CLASSROOM_STATE,
      ...(JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '{}') as Partial<ClassroomState>),
    };
  } catch {
    return INITIAL_CLASSROOM_STATE;
  }
}

export const classroomStore = createStore<ClassroomState>()(loadState);

classroomStore.subscribe((state) => {
  try {
    if (state.salt === null) sessionStorage.removeItem(STORAGE_KEY);
    else sessionStorage.setItem(STORAGE_KEY, JSON.stringify(state));
  } catch {
    // Without storage, a reload ends the class for this window.
  }
});

export function useClassroomStore<T>(selector: (state: ClassroomState) => T): T {
  return useStore(classroomStore, selector);
}

/** What the class does to headline and arrows. Empty until its program has been loaded. */
export const classToolHooks: { hooks: Pick<ToolPlugin, 'headline' | 'onArrowKey'> } = { hooks: {} };

function generateSecret(): string {
  return [...crypto.getRandomValues(new Uint32Array(4))].map((part) => part.toString(16).padStart(8, '0')).join('');
}

/** Only with phones does the page send anything, and only to the server that it came from. */
export function beginClass(withPhones: boolean): void {
  const { salt, key } = classroomStore.getState();
  updateClassroomState({
    salt: salt ?? generateSecret(),
    trouble: null,
    ...(withPhones && { key: key ?? generateSecret() }),
  });
  appStore.setState({ firstVisit: false });
}

let channel: BroadcastChannel | null = null;

/** Changes the class in this window and the other one. A frozen room hears of it later. */
export function updateClassroomState(patch: Partial<ClassroomState>): void {
  classroomStore.setState(patch);
  if (!overlayStore.getState().frozen) channel?.postMessage(patch);
}

/** Each window tells the other what it changes. The speaker's also tells everything when the room's needs it. Returns how to stop. */
export function syncClassWithOtherWindow(isSpeaker: boolean): () => void {
  const ownChannel = new BroadcastChannel(STORAGE_KEY);
  channel = ownChannel;
  const requestOrSendFullState = (): void =>
    isSpeaker ? updateClassroomState(classroomStore.getState()) : ownChannel.postMessage('hello');
  ownChannel.onmessage = ({ data }: MessageEvent<Partial<ClassroomState> | 'hello'>) => {
    if (data !== 'hello') classroomStore.setState(data);
    else if (isSpeaker) requestOrSendFullState();
  };
  const stop = overlayStore.subscribe(({ frozen }, before) => before.frozen && !frozen && requestOrSendFullState());
  requestOrSendFullState();
  return () => {
    stop();
    ownChannel.close();
    if (channel === ownChannel) channel = null;
  };
}
