import { LIBRARY } from 'virtual:library';
import { type KeyboardEvent, useId, useLayoutEffect, useMemo, useState } from 'react';
import { at } from '#base/assert.ts';
import { msToUs, parseDurationMs } from '#base/time.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { isSmallProtocol, serverCount } from '#scenario/types.ts';
import { requestPageFrame } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import { getKeywordTexts } from '#texts/keywords.ts';
import type { Texts } from '#texts/texts.ts';
import { applySettings } from '../commands/apply-settings.ts';
import { listCommands } from '../commands/commands.ts';
import { CLUSTER_SETTINGS_FIELDS, withServers } from '../commands/settings-form.ts';
import { ModalDialog } from '../controls/modal-dialog.tsx';
import { scrollIntoSight } from '../input/scrolling.ts';
import { takeTypedAhead } from '../input/type-ahead.ts';
import { describeMenuTarget } from '../menus/target-name.ts';
import { openSceneAside } from '../scene/interrupt-lecture.ts';
import { toSceneEntry } from '../search/scene-entries.ts';
import { compareMatches, SearchIndex } from '../search/search-index.ts';
import { useLibrarySearch } from '../search/use-search.ts';
import type { CommandContext, UiCommand } from '../store/command.ts';
import { createCommand, createCommandContext, isEnabled, replayBlockedReason, withOptions } from '../store/command.ts';
import { useWorldAtCursor } from '../store/hooks.ts';
import type { SearchDocument, SearchEntry } from '../store/search-entry.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import type { AppStore } from '../store/types.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { closeRoute } from '../store/view/route.ts';
import type { MenuTarget } from '../store/view/view-types.ts';

const MAX_RESULTS = 60;
/** Among similar matches, actions come first and the variants of scenes last. */
const ACTION_BOOST = 3;
const VARIANT_BOOST = 0.5;

/** The command palette: finds actions, scenes and event numbers by name, followed by the library's results. */
export default function CommandPaletteDialog() {
  const texts = useTexts();
  const { palette } = texts;
  const { world } = useWorldAtCursor();
  const [query, setQuery] = useState('');
  const [index, setIndex] = useState(0);
  const list = useId();
  useLayoutEffect(() => takeTypedAhead(setQuery), []);

  const items = useMemo(() => paletteItems(world, appStore.getState()), [world]);
  const named = searchItems(items, query, appStore.getState());
  const isNumber = named.found[0]?.palette === 'event';
  const library = useLibrarySearch(isNumber ? '' : query);
  const { manual = [], entries = [] } = library ?? {};
  const found = appendLibraryItems(named.found, [...manual, ...entries], appStore.getState());
  const isNear = named.isNear && library?.isNear !== false && manual.length === 0;
  const current = Math.min(index, found.length - 1);

  const describeResults = (): string => {
    if (found.length === 0) return library === null ? palette.searching : palette.noMatch;
    return isNear ? palette.near : palette.found(found.length);
  };
  const runItem = (item: PaletteItem | undefined): void => {
    if (item === undefined || !isEnabled(item)) return;
    closeDialog();
    if (item.keepsRoute !== true) closeRoute();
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
      <p className={isNear || found.length === 0 ? 'window-note' : 'visually-hidden'} role="status">
        {describeResults()}
      </p>
      {library?.isPartial === true && <p className="window-note">{palette.partial}</p>}
      <div id={list} role="listbox" aria-label={palette.title} className="palette-list" tabIndex={-1}>
        {found.map((item, row) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the input above handles the keyboard.
          <div
            key={item.id}
            id={`${list}-${row}`}
            role="option"
            tabIndex={-1}
            aria-selected={row === current}
            aria-disabled={!isEnabled(item)}
            className="palette-item"
            ref={(element) => {
              if (row === current && element !== null) {
                // Deferred, because scrolling now would force a layout that the next frame does anyway.
                requestPageFrame(() => scrollIntoSight(element));
              }
            }}
            onClick={() => runItem(item)}
          >
            <span>{item.label}</span>
            <small>{describeItem(item, texts)}</small>
          </div>
        ))}
      </div>
    </ModalDialog>
  );
}

/** A command with the words by which it is found. */
type PaletteItem = UiCommand & Partial<SearchDocument>;

/** Returns the item's category, or why it is disabled. */
function describeItem({ reasonIfNot, palette: category = 'action' }: PaletteItem, { menus, palette }: Texts): string {
  if (reasonIfNot !== null) return menus.notNow(reasonIfNot);
  return category === 'hidden' ? '' : palette.groups[category];
}

/** Without a query, actions come first, then scenes, then broken rules. */
function paletteItems(world: World, store: AppStore): readonly PaletteItem[] {
  const context = createCommandContext(world, store);
  const items = [...commandItems(context), ...sceneItems(store)];
  return ['action', 'scene', 'broken'].flatMap((category) =>
    items.filter(({ palette = 'action' }) => palette === category),
  );
}

const isPhrase = (keyword: string): boolean => keyword.includes(' ');

function commandItems(context: CommandContext): PaletteItem[] {
  const {
    world,
    texts: { palette },
  } = context;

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

  const keywordTexts = getKeywordTexts(context.store.language).keywords;
  const roles = new Map(listRaftStates(world).map(({ id, role }) => [id, role]));
  const commands = targets.flatMap((target, index) =>
    listCommands(target, context).map((command) => {
      const id = `${index}.${command.id}`;
      const label =
        target.kind === 'cluster' ? command.label : palette.onThing(command.label, describeMenuTarget(target, context));
      const role = target.kind === 'server' ? roles.get(target.id) : undefined;
      const keywords = [command.palette ?? command.id, `${command.id}.${role}`].flatMap(
        (key) => keywordTexts[key]?.split(', ') ?? [],
      );
      return { ...command, id, label, topics: keywords.filter(isPhrase), summary: keywords };
    }),
  );
  const speeds = listCommands({ kind: 'speed' }, context).map((command) => ({
    ...command,
    label: palette.speed(command.label),
    summary: [palette.speedAlso],
  }));
  return [...commands, ...speeds.reverse(), ...resizeItems(context)];
}

/** The settings' field for the number of servers, as one item for each other number. */
function resizeItems(context: CommandContext): PaletteItem[] {
  const { store, texts } = context;
  if (isSmallProtocol(store.scenario)) return [];

  const counts = Array.from({ length: CLUSTER_SETTINGS_FIELDS.servers.most }, (_, index) => index + 1);
  return counts
    .filter((count) => count !== serverCount(store.scenario))
    .map((count) => {
      const name = texts.branches.variant.value(texts.dialogs.settings.servers, String(count));
      const run = (): void => applySettings((scenario) => withServers(scenario, count), name);
      const label = texts.palette.replayWith(count);
      const command = createCommand(`servers.${count}`, label, run, { reasonIfNot: replayBlockedReason(context) });
      return { ...command, topics: [texts.dialogs.newClusters.cluster(count)] };
    });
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
  const { palette, sayings } = getTexts(store.language);
  const localize = (text: string): string => sayings[text] ?? text;
  return LIBRARY.flatMap((listed) => {
    const { id, title, variants } = listed;
    const scene = (variant: string | null, label: string): PaletteItem => {
      const open = (): void => void openSceneAside({ id, variant });
      return createCommand(`scene.${id}.${variant ?? ''}`, label, open, { palette: 'scene', keepsRoute: true });
    };
    const { titles, topics, summary, boost } = toSceneEntry(listed, store.language);
    const keywords = [...topics, ...summary];
    // A single keyword, such as "PreVote", more likely means a command than a scene.
    const phrases = topics.filter(isPhrase);
    return [
      { ...scene(null, localize(title)), titles, topics: phrases, summary: keywords, boost },
      ...variants.map((variant) => ({
        ...scene(variant.id, palette.variant(localize(title), localize(variant.title))),
        body: keywords,
        boost: VARIANT_BOOST,
      })),
    ];
  });
}

/** Turns a number into "go to event" and "go to time" items. A number with a unit gives only the time. */
function numberItems(query: string, store: AppStore): PaletteItem[] {
  const plain = query.normalize('NFKC').trim().toLowerCase();
  const [, sign, value = ''] = /^(?:go to )?(#|event )?(.*)$/.exec(plain) ?? [];
  const ms = parseDurationMs(/^[\d.]+$/.test(value) ? `${value}ms` : value);
  if (ms === null) return [];
  const { palette } = getTexts(store.language);
  const us = sign === undefined ? msToUs(ms) : null;
  const step = /^\d+$/.test(value) ? Number(value) : null;

  const items: PaletteItem[] = [];
  if (step !== null) items.push(createCommand('go.step', palette.goToEvent(step), () => store.seekStep(step)));
  if (us !== null) items.push(createCommand('go.time', palette.goToTime(String(ms)), () => store.seekTime(us)));
  return withOptions({ palette: 'event' }, items);
}

function sortEnabledFirst(items: readonly PaletteItem[]): PaletteItem[] {
  return [...items].sort((a, b) => Number(isEnabled(b)) - Number(isEnabled(a)));
}

interface ItemDocument extends SearchDocument {
  /** Equal for documents with the same texts. */
  readonly key: string;
}

function toDocument(item: PaletteItem, texts: Texts): ItemDocument {
  const { label, titles = [label], topics = [], summary = [], body = [], palette: category = 'action' } = item;
  const boost = item.boost ?? (category === 'action' ? ACTION_BOOST : 1);
  const document = { titles, topics, summary, body: [...body, describeItem(item, texts)], boost };
  return { ...document, key: JSON.stringify(document) };
}

/** The items of the last search. Few of them change with an event, or from one opening of the palette to the next. */
const itemIndex = new SearchIndex<ItemDocument>();
const indexIdsByKey = new Map<string, number>();

/** Makes the index hold exactly these documents, so that earlier searches do not affect the ranking. */
function updateItemIndex(documents: readonly ItemDocument[]): void {
  for (const document of documents) {
    if (!indexIdsByKey.has(document.key)) indexIdsByKey.set(document.key, itemIndex.add(document));
  }

  const keys = new Set(documents.map(({ key }) => key));
  for (const [key, id] of indexIdsByKey) {
    if (keys.has(key)) continue;
    itemIndex.remove(id);
    indexIdsByKey.delete(key);
  }
}

/** Finds the items that have all words of a query. It needs no download, so Enter works at once. */
export function searchItems(
  items: readonly PaletteItem[],
  query: string,
  store: AppStore,
): { found: PaletteItem[]; isNear: boolean } {
  if (query.trim() === '') return { found: sortEnabledFirst(items), isNear: false };

  const texts = getTexts(store.language);
  const documents = items.map((item) => toDocument(item, texts));
  updateItemIndex(documents);

  const { matches, isNear } = itemIndex.search(query, { isNameLookup: true });
  const matchesByKey = new Map(matches.map((match) => [match.document.key, match]));
  const matched = items.flatMap((item, position) => {
    const match = matchesByKey.get(at(documents, position).key);
    return match?.hasAllWords === true ? { item, match } : [];
  });
  // Items that match equally well keep their order.
  const found = matched.sort((a, b) => compareMatches(a.match, b.match)).map(({ item }) => item);

  const numbers = numberItems(query, store);
  return { found: [...numbers, ...sortEnabledFirst(found)], isNear: isNear && numbers.length === 0 };
}

/** The library's results arrive later. They go last, so that the selected row stays what it is. */
function appendLibraryItems(
  named: readonly PaletteItem[],
  entries: readonly SearchEntry[],
  store: AppStore,
): PaletteItem[] {
  const listed = named.slice(0, MAX_RESULTS);
  const added = entries.flatMap(({ kind, id, getLabel, open }) => {
    const label = getLabel(store.language);
    if (kind === 'belief' || listed.some((item) => item.label === label)) return [];
    return createCommand(`library.${kind}.${id}`, label, open, { palette: kind, keepsRoute: true });
  });
  return [...listed, ...added];
}
