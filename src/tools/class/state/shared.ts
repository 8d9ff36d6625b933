import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { appStore } from '../../../page/state/hooks.ts';
import { getStorageKey } from '../../../page/state/persisted.ts';
import { overlayStore } from '../../../page/state/presentation-overlay.ts';
import type { ToolPlugin } from '../../../page/state/tool.ts';
import type { RunCursor } from '../../../page/state/types.ts';
import type { Choice } from '../model/decisions.ts';
import type { Counts, LecturerHears } from '../model/wire.ts';

/** How far the class is with a question. */
export interface Progress {
  readonly round: 1 | 2;
  readonly hasBars: boolean;
}

/** What one group has decided. `isNamed`: it is large enough that nobody can be singled out. */
export interface Verdict {
  readonly message: string;
  readonly server: number;
  readonly raft: boolean;
  readonly answer: boolean;
  /** Null where the lecturer has entered the answer. */
  readonly votes: readonly [yes: number, no: number] | null;
  readonly isNamed: boolean;
}

/** All that is known of the class. The speaker's window and the room's share it, and a reload brings it back. */
export interface Shared {
  /** Null while there is no class. It makes the names of polls, so that they tell phones nothing. */
  readonly salt: string | null;
  /** By question. */
  readonly progress: { readonly [question: string]: Progress };
  /** By poll. What phones have answered is counted by group. */
  readonly typed: { readonly [poll: string]: Counts };
  readonly heard: { readonly [poll: string]: readonly Counts[] };

  /** Null while the class has no phones. */
  readonly key: string | null;
  readonly server: Omit<LecturerHears, 'counts'> | null;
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
    readonly kind: Choice['kind'];
    readonly verdicts: readonly Verdict[];
  } | null;
  /** The messages whose decision may be told with the name of its group. */
  readonly named: readonly string[];
}

export const NO_CLASS: Shared = {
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

const NAME = getStorageKey('class');

function recalled(): Shared {
  try {
    return { ...NO_CLASS, ...(JSON.parse(sessionStorage.getItem(NAME) ?? '{}') as Partial<Shared>) };
  } catch {
    return NO_CLASS;
  }
}

export const shared = createStore<Shared>()(recalled);

shared.subscribe((now) => {
  try {
    if (now.salt === null) sessionStorage.removeItem(NAME);
    else sessionStorage.setItem(NAME, JSON.stringify(now));
  } catch {
    // Without storage, a reload ends the class for this window.
  }
});

export function useShared<T>(selector: (state: Shared) => T): T {
  return useStore(shared, selector);
}

/** What the class does to headline and arrows. Empty until its program has been loaded. */
export const running: { hooks: Pick<ToolPlugin, 'headline' | 'onArrowKey'> } = { hooks: {} };

function secret(): string {
  return [...crypto.getRandomValues(new Uint32Array(4))].map((part) => part.toString(16).padStart(8, '0')).join('');
}

/** Only with phones does the page send anything, and only to the server that it came from. */
export function beginClass(withPhones: boolean): void {
  const { salt, key } = shared.getState();
  change({ salt: salt ?? secret(), trouble: null, ...(withPhones && { key: key ?? secret() }) });
  appStore.setState({ firstVisit: false });
}

let channel: BroadcastChannel | null = null;

/** Changes the class in this window and the other one. A frozen room hears of it later. */
export function change(part: Partial<Shared>): void {
  shared.setState(part);
  if (!overlayStore.getState().frozen) channel?.postMessage(part);
}

/** Each window tells the other what it changes. The speaker's also tells everything when the room's needs it. Returns how to stop. */
export function shareWithOtherWindow(isSpeaker: boolean): () => void {
  const own = new BroadcastChannel(NAME);
  channel = own;
  const tellAll = (): void => (isSpeaker ? change(shared.getState()) : own.postMessage('hello'));
  own.onmessage = ({ data }: MessageEvent<Partial<Shared> | 'hello'>) => {
    if (data !== 'hello') shared.setState(data);
    else if (isSpeaker) tellAll();
  };
  const stop = overlayStore.subscribe(({ frozen }, before) => before.frozen && !frozen && tellAll());
  tellAll();
  return () => {
    stop();
    own.close();
    if (channel === own) channel = null;
  };
}
