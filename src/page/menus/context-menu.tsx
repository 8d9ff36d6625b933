import { describeMenuTarget } from './target-name.ts';
import './context-menu.css';
import { Fragment, type KeyboardEvent, type RefObject, useId, useLayoutEffect, useRef, useState } from 'react';
import type { DrawnMark } from '#picture/marks/drawn-marks.ts';
import type { Meaning } from '#picture/marks/meaning.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { Card, MarkHeading } from '../cards/card.tsx';
import { HistoryList } from '../cards/history-list.tsx';
import { listCardMessages, MessageCard } from '../cards/message-card.tsx';
import { Tip, usePreviews } from '../cards/tip.tsx';
import { listCommands } from '../commands/commands.ts';
import { MORE_MENU_KEY } from '../commands/improvise-commands.ts';
import { findHistorySubject } from '../commands/mark-subject.ts';
import { runCommand } from '../commands/menu-lifecycle.ts';
import { Button } from '../controls/button.tsx';
import { formatShortcut, getShortcutKey } from '../input/keyboard-layout.ts';
import { focusInSight } from '../input/scrolling.ts';
import { FeatureSlot } from '../loading/feature-slot.tsx';
import { lazyComponent } from '../loading/lazy-component.ts';
import { createCommandContext, hasKey, isEnabled } from '../store/command.ts';
import { getWorldAtCursor, useAppState } from '../store/hooks.ts';
import { isPresentationMode } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import { cancelMenu, closeMenu } from '../store/view/open-menu.ts';
import type { MenuRequest, MenuTarget } from '../store/view/view-types.ts';
import { buildMenuEntries, FULL_MENU_ENTRY_ID, type MenuEntry, type Submenu } from './menu-entries.ts';

const CommandHistoryList = lazyComponent(() => import('../requests/command-history.tsx'));

/** Which controls fold depends on the width and on what else the top bar holds, so its style sheet decides. */
function listTopBarCommands(): string[] {
  const controls = [...document.querySelectorAll<HTMLElement>('.topbar [data-command]')];
  return controls
    .filter((control) => getComputedStyle(control).display !== 'none')
    .flatMap(({ dataset }) => dataset['command'] ?? []);
}

/** Renders the card requested with `openMenu`: a tip, a message's fields, or a menu. Mounted once per page. */
export function ContextMenu() {
  const request = useAppState((state) => state.menu);
  usePreviews();
  if (request === null) return null;

  if (request.target.kind === 'mark' && request.isPreview === true)
    return <Tip key={JSON.stringify(request.at)} request={request} mark={request.target.mark} />;
  if (listCardMessages(request.target, getWorldAtCursor(appStore.getState())).length > 0)
    return <MessageCard key={JSON.stringify(request.target)} request={request} />;

  const identity = request.target.kind === 'mark' ? request.target.mark.meaning : request.target;
  return <Menu key={JSON.stringify([identity, request.at, request.isSmall])} request={request} />;
}

function Menu({ request }: { readonly request: MenuRequest }) {
  const { menus } = useTexts();
  // Subscribes to the whole store, because undo history, selection and more determine which commands are enabled.
  const store = useAppState((state) => state);
  const [isSmall, setSmall] = useState(request.isSmall);
  // Ids of the open submenus, outermost first.
  const [path, setPath] = useState<readonly string[]>([]);
  const menu = useMenuFocus(request, isSmall, path);

  const { target, mark } = request;
  const headingId = useId();
  // A speaker opens a server's card to act, and should cover little of the picture with it.
  const omitsHistory = mark === null || (target.kind === 'server' && isPresentationMode(store));
  const [subject] = useState(() => (omitsHistory ? null : findHistorySubject(mark, store)));
  const context = createCommandContext(getWorldAtCursor(store), store);
  const targetName = describeMenuTarget(target, context);
  const isPage = target.kind === 'page';
  const all = buildMenuEntries(target, context, { isSmall, inTopBar: isPage ? listTopBarCommands() : [] });
  const { label, entries } = path.reduce(findSubmenu, { id: '', label: targetName, entries: all });
  const isInGroup = path.length > 0;
  // The keys of More mean other things outside it, so it shows them after its own key.
  const keyPrefix = target.kind === 'actions' && target.menu === 'improvise' ? `${MORE_MENU_KEY} ` : '';
  const showsMark = mark !== null && !isInGroup && isSmall === request.isSmall;
  const isNamedByMark = showsMark && namesTarget(mark.meaning, target);
  const hasItems = entries.length > 0;

  const back = (): void => setPath(path.slice(0, -1));
  const choose = (entry: MenuEntry): void => {
    if (entry.id === FULL_MENU_ENTRY_ID) setSmall(false);
    else if ('entries' in entry) setPath([...path, entry.id]);
    else if (isEnabled(entry)) runCommand(entry.run, request);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (['Shift', 'Control', 'Alt', 'Meta'].includes(event.key)) return;
    const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey;
    const hidden = listCommands(target, context).filter(({ contextMenu }) => contextMenu === 'hidden');
    const key = getShortcutKey(event.nativeEvent);
    const hinted = [...entries, ...hidden].find((entry) => 'run' in entry && hasKey(entry, key));
    if (isPlain && hinted !== undefined) choose(hinted);
    else if (isInGroup && event.key === 'ArrowLeft') back();
    // Other keys close the menu and reach the page, so the user can keep stepping after clicking on something.
    else if (!isPlain || !handleMenuKey(event, isSmall && !isInGroup)) return closeMenu();
    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <Card
      ref={menu}
      request={request}
      className="menu"
      data-target={target.kind}
      role={hasItems ? 'menu' : 'dialog'}
      aria-describedby={showsMark ? headingId : undefined}
      aria-label={
        ['page', 'speed', 'actions', 'mark', 'command'].includes(target.kind) ? targetName : menus.title(targetName)
      }
      onKeyDown={onKeyDown}
      tabIndex={-1}
    >
      {showsMark && <MarkOrArrival id={headingId} mark={mark} isOwnCard={target.kind === 'mark'} />}
      {showsMark && subject !== null && (
        <HistoryList subject={subject} isBrief={target.kind === 'server'} linkRole={hasItems ? 'menuitem' : 'link'} />
      )}
      {target.kind === 'command' && <CommandHistoryList subject={target.subject} />}
      {isInGroup && (
        <Button role="menuitem" tabIndex={-1} className="menu-title" aria-label={menus.back(label)} onClick={back}>
          <Icon name="previous" /> <span>{label}</span>
        </Button>
      )}
      {entries.map((entry, index) => {
        const heading = index === 0 && !isInGroup && !isPage && !isNamedByMark ? targetName : entry.heading;
        return (
          <Fragment key={entry.id}>
            {heading !== undefined && (
              <div className="menu-title" data-kind={target.kind} aria-hidden="true">
                {heading}
              </div>
            )}
            <Item entry={entry} keyPrefix={keyPrefix} onChoose={() => choose(entry)} />
          </Fragment>
        );
      })}
    </Card>
  );
}

function namesTarget({ server }: Meaning, target: MenuTarget): boolean {
  if (target.kind === 'server' || target.kind === 'client') return server === target.id;
  return target.kind === 'mark' || target.kind === 'entry';
}

function findSubmenu(outer: Submenu, id: string): Submenu {
  return outer.entries.filter((entry) => 'entries' in entry).find((group) => group.id === id) ?? outer;
}

interface ItemProps {
  readonly entry: MenuEntry;
  readonly keyPrefix: string;
  readonly onChoose: () => void;
}

function Item({ entry, keyPrefix, onChoose }: ItemProps) {
  const { menus } = useTexts();
  const isGroup = 'entries' in entry;
  const { reasonIfNot = null, keys: [hint] = [], unsafe = false, isChosen, description } = isGroup ? {} : entry;
  const descriptionId = useId();
  const isDescribed = description !== undefined && reasonIfNot === null;

  return (
    <Button
      role="menuitem"
      tabIndex={-1}
      className="menu-item"
      aria-haspopup={isGroup ? 'menu' : undefined}
      aria-disabled={reasonIfNot !== null}
      aria-current={isChosen}
      aria-describedby={isDescribed ? descriptionId : undefined}
      onClick={onChoose}
    >
      <span>
        {entry.label}
        {isDescribed && (
          <small id={descriptionId} className="menu-description" aria-hidden="true">
            {description}
          </small>
        )}
      </span>{' '}
      {unsafe && <small>{menus.unsafe}</small>}{' '}
      {reasonIfNot !== null && <small className="menu-reason">{menus.notNow(reasonIfNot)}</small>}
      {hint !== undefined && reasonIfNot === null && (
        <small aria-hidden="true">
          <kbd>{keyPrefix + formatShortcut(hint)}</kbd>
        </small>
      )}
      {isGroup && entry.label !== menus.more && <Icon name="next" />}
    </Button>
  );
}

/** Handles a key press in the menu. Returns false if the key should go to the page instead. */
function handleMenuKey({ key, currentTarget }: KeyboardEvent<HTMLElement>, isSmall: boolean): boolean {
  const items = [...currentTarget.querySelectorAll('button')];
  const index = items.findIndex((item) => item.matches(':focus'));
  const item = items[index];
  const firstCommand = items.find((each) => each.matches('.menu-item'));
  if (key === 'ArrowDown' && item === undefined && firstCommand !== undefined) focusInSight(firstCommand);
  else if (key === 'ArrowDown') focusInSight(items[(index + 1) % items.length]);
  else if (key === 'ArrowUp') focusInSight(items.at(Math.max(0, index) - 1));
  else if (key === 'Escape' || key === 'Tab') cancelMenu();
  else if (item === undefined) return false;
  else if (isActivationKey(key, item)) item.click();
  else if (['Home', 'End'].includes(key)) focusInSight(items.at(key === 'Home' ? 0 : -1));
  else if (isSmall) return false;
  else {
    const order = [...items.slice(index + 1), ...items];
    focusInSight(order.find(({ textContent }) => textContent.trim().charAt(0).toLowerCase() === key.toLowerCase()));
  }
  return true;
}

function isActivationKey(key: string, item: Element): boolean {
  return key === 'Enter' || key === ' ' || (key === 'ArrowRight' && item.hasAttribute('aria-haspopup'));
}

/** Focuses the menu when it opens, and when it shows other entries. */
function useMenuFocus(
  { opener }: MenuRequest,
  isSmall: boolean,
  path: readonly string[],
): RefObject<HTMLDivElement | null> {
  const menu = useRef<HTMLDivElement>(null);

  useLayoutEffect(() => {
    const element = menu.current;
    if (element === null) return;
    const first = element.querySelector<HTMLElement>('[aria-current="true"]') ?? element.querySelector('.menu-item');
    // After a click, focus the menu rather than its first item. Otherwise Space would run that item, such as "Crash",
    // instead of resuming playback.
    const isClicked = isSmall && opener === null && path.length === 0;
    focusInSight(isClicked || first === null ? element : first);
  }, [opener, isSmall, path]);

  return menu;
}

/**
 * The heading of a mark's card. A message that has arrived shows the card of its event, in place of a sentence about
 * its arrow.
 */
function MarkOrArrival({
  id,
  mark,
  isOwnCard,
}: {
  readonly id: string;
  readonly mark: DrawnMark;
  readonly isOwnCard: boolean;
}) {
  const heading = <MarkHeading id={id} mark={mark} />;
  const { from, to, ordinal } = mark.meaning;
  if (!isOwnCard || from === undefined || to === undefined || ordinal === undefined) return heading;

  return (
    <FeatureSlot at="arrival" from={from} to={to} ordinal={ordinal}>
      {heading}
    </FeatureSlot>
  );
}
