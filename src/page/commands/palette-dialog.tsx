import { LIBRARY } from 'virtual:library';
import { type KeyboardEvent, useId, useMemo, useState } from 'react';
import { msToUs, parseDurationMs } from '../../base/time.ts';
import type { World } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import { getMessages } from '../../texts/index.ts';
import { ModalDialog } from '../controls/modal-dialog.tsx';
import { openSceneByRef } from '../scene/playlist.ts';
import { type SearchableItem, searchItems, toSearchableScene } from '../scene/search.ts';
import { createCommandContext } from '../store/command.ts';
import { useWorldAtCursor } from '../store/hooks.ts';
import { closeDialog } from '../store/open-dialog.ts';
import { formatPlaybackSpeed, PLAYBACK_SPEEDS } from '../store/playback-speed.ts';
import { closeRoute } from '../store/route.ts';
import { appStore } from '../store/store.ts';
import { useText } from '../store/text.ts';
import { getTools } from '../store/tool.ts';
import type { AppStore } from '../store/types.ts';
import type { MenuTarget } from '../store/view-types.ts';
import { describeMenuTarget, listMenuCommands } from './commands.ts';
import { toggleComparedEvent } from './keyboard-shortcuts.ts';

const MAX_RESULTS = 60;
/**
 * Ids of the items that keep a route page (such as Learn) open. All other items close it, because their effect shows in
 * the cluster view that it covers.
 */
const ROUTE_INDEPENDENT_IDS = /^(scene|broken|0\.(theme|language|help|share|search))/;

/** The command palette: searches actions, scenes, jumps and event numbers by name. */
export default function CommandPaletteDialog() {
  const { palette } = useText();
  const { world } = useWorldAtCursor();
  const [query, setQuery] = useState('');
  const [index, setIndex] = useState(0);
  const list = useId();
  const items = useMemo(() => paletteItems(world, appStore.getState()), [world]);
  const { found, isNear } = searchPaletteItems(items, query, appStore.getState());
  const current = Math.min(index, found.length - 1);
  const runItem = (item: PaletteItem | undefined): void => {
    if (item?.enabled !== true) return;
    closeDialog();
    if (!ROUTE_INDEPENDENT_IDS.test(item.id)) closeRoute();
    item.run();
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'ArrowDown') setIndex(Math.min(found.length - 1, current + 1));
    else if (event.key === 'ArrowUp') setIndex(Math.max(0, current - 1));
    else if (event.key === 'Enter') runItem(found[current]);
    else return;
    event.preventDefault();
  };
  return (
    <ModalDialog title={palette.title}>
      <input
        className="palette-input"
        role="combobox"
        aria-expanded="true"
        aria-controls={list}
        aria-label={palette.title}
        aria-activedescendant={current < 0 ? undefined : `${list}-${current}`}
        placeholder={palette.placeholder}
        value={query}
        autoComplete="off"
        spellCheck={false}
        onKeyDown={onKey}
        onChange={(event) => {
          setQuery(event.target.value);
          setIndex(0);
        }}
      />
      <p className={isNear ? 'window-note' : 'visually-hidden'} role="status">
        {found.length === 0 ? palette.noMatch : isNear ? palette.near : palette.found(found.length)}
      </p>
      <div id={list} role="listbox" aria-label={palette.title} className="palette-list" tabIndex={-1}>
        {found.map((item, row) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the input above handles the keyboard.
          <div
            key={item.id}
            id={`${list}-${row}`}
            role="option"
            tabIndex={-1}
            aria-selected={row === current}
            aria-disabled={!item.enabled}
            className="palette-item"
            ref={(element) => {
              if (row === current && element !== null && 'scrollIntoView' in element) {
                // Deferred, because scrolling now would force a layout that the next frame does anyway.
                requestAnimationFrame(() => element.scrollIntoView({ block: 'nearest' }));
              }
            }}
            onClick={() => runItem(item)}
          >
            <span>{item.label}</span>
            <small>{item.about}</small>
          </div>
        ))}
      </div>
    </ModalDialog>
  );
}

/** A searchable item of the command palette. */
interface PaletteItem extends SearchableItem {
  readonly id: string;
  /** The item's category, or the reason why it is disabled. */
  readonly about: string;
  readonly enabled: boolean;
  readonly run: () => void;
}

/** Creates an item that is always enabled. */
function item(id: string, label: string, about: string, run: () => void, also = ''): PaletteItem {
  return { id, label, about, also, enabled: true, run };
}

/** Returns all palette items: commands, view options, scenes and tool commands. */
function paletteItems(world: World, store: AppStore): readonly PaletteItem[] {
  return [...commandItems(world, store), ...viewItems(store), ...sceneItems(store), ...toolItems(world, store)];
}

/** Returns the palette-only commands of the tools. */
function toolItems(world: World, store: AppStore): PaletteItem[] {
  const context = createCommandContext(world, store);
  const { groups, also } = context.text.palette;
  return getTools()
    .flatMap(({ paletteCommands }) => paletteCommands?.(context) ?? [])
    .map(({ id, label, run }) => item(id, label, groups.broken, run, also['broken']));
}

/** Returns items for features that have a shortcut or control but no menu entry. */
function viewItems({ language, setSpeed }: AppStore): PaletteItem[] {
  const { palette } = getMessages(language);
  const { action } = palette.groups;
  return [
    item('compare', palette.compare, action, () => toggleComparedEvent(), palette.also['compare']),
    ...PLAYBACK_SPEEDS.map((speed) =>
      item(
        `speed.${speed}`,
        palette.speed(formatPlaybackSpeed(speed)),
        action,
        () => setSpeed(speed),
        palette.speedAlso,
      ),
    ),
  ];
}

function commandItems(world: World, store: AppStore): PaletteItem[] {
  const context = createCommandContext(world, store);
  const { palette, menus } = context.text;
  const targets: MenuTarget[] = [{ kind: 'cluster' }];
  for (const { address } of world.hosts) targets.push({ kind: isClient(address) ? 'client' : 'server', id: address });
  for (const { from, to, ordinal, copy } of messagesInFlight(world)) {
    targets.push({ kind: 'message', ref: { from, to, ordinal, copy } });
  }
  for (const { address: from } of world.hosts) {
    for (const { address: to } of world.hosts) {
      if (from < to && !isClient(to)) targets.push({ kind: 'link', from, to });
    }
  }
  targets.push(...uncommittedEntries(world));
  return targets.flatMap((target, index) =>
    listMenuCommands(target, context).map((command) => ({
      id: `${index}.${command.id}`,
      label:
        target.kind === 'cluster' ? command.label : palette.onThing(command.label, describeMenuTarget(target, context)),
      about: command.reasonIfNot === null ? palette.groups.action : menus.notNow(command.reasonIfNot),
      also: palette.also[command.id] ?? '',
      enabled: command.enabled,
      run: () => command.run(),
    })),
  );
}

const MAX_LISTED_ENTRIES = 5;

/** Returns the first few uncommitted entries of each leader. Other entries can be reached through the log view. */
function uncommittedEntries(world: World): MenuTarget[] {
  const found = new Map<string, MenuTarget>();
  for (const { state } of world.hosts) {
    if (state.kind !== 'server' || state.raft.role !== 'leader') continue;
    const { log, commitIndex } = state.raft;
    const last = Math.min(log.lastIndex, commitIndex + MAX_LISTED_ENTRIES);
    for (let index = commitIndex + 1; index <= last; index++) {
      const term = log.termAt(index) ?? 0;
      found.set(`${index}.${term}`, { kind: 'entry', index, term });
    }
  }
  return [...found.values()];
}

function sceneItems(store: AppStore): PaletteItem[] {
  const { palette, sayings } = getMessages(store.language);
  const localize = (text: string): string => sayings[text] ?? text;
  return LIBRARY.flatMap((listed) => {
    const { id, title, variants } = listed;
    const scene = (variant: string | null, label: string): PaletteItem => {
      const open = (): void => void openSceneByRef({ id, variant });
      return item(`scene.${id}.${variant ?? ''}`, label, palette.groups.scene, open);
    };
    // A single keyword, such as "PreVote", more likely means a command than a scene.
    const { topics = [], isPreferred: _, ...searchable } = toSearchableScene(listed, localize);
    return [
      { ...scene(null, title), ...searchable, topics: topics.filter((topic) => topic.includes(' ')) },
      ...variants.map((variant) => scene(variant.id, palette.variant(localize(title), localize(variant.title)))),
    ];
  });
}

/** Turns a number into "go to event" and "go to time" items. A number with a unit gives only the time. */
function numberItems(query: string, store: AppStore): PaletteItem[] {
  const plain = query.normalize('NFKC').trim().toLowerCase();
  const [, sign, value = ''] = /^(?:go to )?(#|event )?(.*)$/.exec(plain) ?? [];
  const ms = parseDurationMs(/^[\d.]+$/.test(value) ? `${value}ms` : value);
  if (ms === null) return [];
  const { palette } = getMessages(store.language);
  const about = palette.groups.event;
  const us = sign === undefined ? msToUs(ms) : null;
  const step = /^\d+$/.test(value) ? Number(value) : null;
  return [
    ...(step === null ? [] : [item('go.step', palette.goToEvent(step), about, () => store.seekStep(step))]),
    ...(us === null ? [] : [item('go.time', palette.goToTime(String(ms)), about, () => store.seekTime(us))]),
  ];
}

/** Searches the palette's items. Enabled items are listed first. */
export function searchPaletteItems(items: readonly PaletteItem[], query: string, store: AppStore) {
  const numbers = numberItems(query, store);
  const described = items.map((one) => ({ ...one, said: `${one.about} ${one.said ?? ''}` }));
  const { found, isNear } = searchItems(described, query);
  if (isNear && numbers.length > 0) return { found: numbers, isNear: false };
  found.sort((a, b) => Number(b.enabled) - Number(a.enabled));
  return { found: [...numbers, ...found].slice(0, MAX_RESULTS), isNear };
}
