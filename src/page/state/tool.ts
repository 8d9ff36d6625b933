import type { ComponentType, ReactNode } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { BrokenRuleName } from '../../engine/broken-rules/broken-rules.ts';
import type { InvariantName } from '../../engine/safety/invariants.ts';
import type { SearchGoal } from '../../run/query/goal.ts';
import type { LinkToolRequest } from '../../run/scenario/handwritten-link.ts';
import type { Playlist } from '../../run/scenario/playlist.ts';
import type { LinkViewOptions } from '../../run/scenario/scene-link.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { CommandContext, MenuCommand } from './command.ts';
import type { DialogParams, DialogRequest } from './open-dialog.ts';
import type { MenuTarget } from './open-menu.ts';
import type { RouteName } from './route.ts';
import type { App } from './store.ts';
import type { AppState, ScenarioOrigin } from './types.ts';

/**
 * What a tool gives the page. The page knows its tools by nothing else, so that each can be taken out with its folder and
 * its line in src/tools/list.ts. It only names what is loaded when somebody asks for it.
 */
export interface ToolPlugin {
  readonly windows?: { readonly [K in keyof DialogParams]?: ComponentType<{ readonly request: RequestFor<K> }> };
  /** What it shows in the slots that the page has for tools. */
  readonly parts?: { readonly [P in keyof ToolSlotProps]?: ComponentType<ToolSlotProps[P]> };
  /** What can be done with it to a thing, for the menu of the thing. */
  readonly commands?: (target: MenuTarget, context: CommandContext) => readonly MenuCommand[];
  /** What else people find when they look for it by name. */
  readonly paletteCommands?: (context: CommandContext) => readonly MenuCommand[];
  /** Opens files that are no scenario; false if it does not know them either. */
  readonly openFiles?: (files: readonly File[]) => Promise<boolean>;
  /** What it has to say about the moment on show, in place of these parts of the headline. */
  readonly headline?: (
    state: AppState,
    content: { readonly main: string },
  ) => (Partial<Record<'tag' | 'above' | 'main' | 'below', string>> & { readonly kind?: 'broken' | 'question' }) | null;
  /** An arrow was pressed. True if the tool has used the press, so that the run stays where it is. */
  readonly onArrowKey?: (direction: 1 | -1) => boolean;
  /** A link was opened, with all that it says. The answer is a sentence about what the tool did not understand. */
  readonly openLink?: (view: LinkViewOptions, request: LinkToolRequest | null) => Promise<string | null> | undefined;
  /** The link to the moment on show, if the tool has made the run and needs a link of its own for it. */
  readonly getLinkHash?: (app: App, view: LinkViewOptions) => Promise<string> | null;
  /** What follows a scene that this tool has made; null if it has not made it. */
  readonly next?: (source: ScenarioOrigin) => ((app: App) => Promise<void>) | null;
  /** A question of the scene on show was answered. */
  readonly onAnswered?: (source: ScenarioOrigin, isRight: boolean) => void;
}

type RequestFor<K extends keyof DialogParams> = Extract<DialogRequest, { readonly kind: K }>;

/** Where tools can show something, and what a part is told there. Each place is such a slot, and tells which of its pages is open. */
export interface ToolSlotProps extends Record<RouteName, { readonly part: string }> {
  /** At the top of the page, after the title. */
  title: object;
  /** In the column beside the cluster. */
  card: object;
  /** Beside the headline. */
  head: object;
  /** In place of the answers to a question. `children` are the page's own, which the part may show instead. */
  answers: { readonly children: ReactNode };
  /** What only a speaker sees, in place of the page; and in that window, above the notes. */
  speaker: object;
  speakerNotes: object;
  /** Beside the sentence about an event; within it; and beside a safety rule that has fallen there. */
  event: { readonly timeline: Timeline; readonly step: number };
  sentence: { readonly timeline: Timeline; readonly step: number };
  violation: { readonly timeline: Timeline; readonly step: number; readonly rule: InvariantName };
  /** Behind the marks of the timeline, which has this size in pixels and stands for so many microseconds. */
  timeline: { readonly timeline: Timeline; readonly span: number; readonly width: number; readonly base: number };
  /** Beside the name of a rule or property. `breaking`: a rule that servers would break. */
  rule: {
    readonly goal: SearchGoal;
    readonly breaking?: BrokenRuleName;
    readonly what: string;
    readonly isShort?: boolean;
  };
  /** Under a question that this tool has made: how it goes so far, and the way to the next one. */
  nextQuestion: object;
  /** Beside a scene or a list of scenes in Learn, under its name. */
  scenes: { readonly name: string; readonly list: Playlist };
  /** Where a link to the moment on show is made. */
  share: object;
}

/** None until the first picture is there. */
const toolStore = createStore<readonly ToolPlugin[]>()(() => []);

export function registerTools(all: readonly ToolPlugin[]): void {
  toolStore.setState(all, true);
}

/** A tool has something else to say in the headline, although the moment on show is the same. */
export function notifyToolsChanged(): void {
  registerTools([...getTools()]);
}

export function getTools(): readonly ToolPlugin[] {
  return toolStore.getState();
}

export function useTools(): readonly ToolPlugin[] {
  return useStore(toolStore);
}

/** What follows the scene on show, if a tool has made it. */
export function findNextSceneGenerator(source: ScenarioOrigin): ((app: App) => Promise<void>) | null {
  for (const { next } of getTools()) {
    const generator = next?.(source) ?? null;
    if (generator !== null) return generator;
  }
  return null;
}
