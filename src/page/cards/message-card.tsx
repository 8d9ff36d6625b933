import { getMarkTexts } from '#picture/legend/texts/index.ts';
import './message-card.css';
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { usToMs } from '#base/time.ts';
import type { ClusterEnvelope, World } from '#engine/cluster/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import { describeKind } from '#picture/legend/describe-mark.ts';
import { getMessageMeaning, getMessageName, getPayloadAppearance } from '#picture/messages/message-appearance.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { listCommands } from '../commands/commands.ts';
import { runCommand } from '../commands/menu-lifecycle.ts';
import { findMessageInFlight } from '../commands/message-commands.ts';
import { Button } from '../controls/button.tsx';
import { getShortcutKey } from '../input/keyboard-layout.ts';
import { focusInSight } from '../input/scrolling.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { type CommandContext, createCommandContext, hasKey, isEnabled, type UiCommand } from '../store/command.ts';
import { isShownToOthers } from '../store/current-run.ts';
import { getWorldAtCursor, useAppState } from '../store/hooks.ts';
import { withLoadError } from '../store/resource-loading.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { cancelMenu, closeMenu, pinPreview } from '../store/view/open-menu.ts';
import type { MenuRequest, MenuTarget } from '../store/view/view-types.ts';
import { Card } from './card.tsx';
import { listMessageFields } from './message-fields.ts';

/** The longest value that shares a row with other fields. A longer one gets a row of its own. */
const MAX_SHORT_VALUE_LENGTH = 10;

/** Returns the messages in flight that a menu target stands for. */
export function listCardMessages(target: MenuTarget, world: World): ClusterEnvelope[] {
  const refs = target.kind === 'message' ? [target.ref] : target.kind === 'messages' ? target.refs : [];
  return refs.flatMap((ref) => findMessageInFlight(world, ref) ?? []);
}

/** Shows a message's fields and what can be done with it. It pages through a stack, and through messages that overlap. */
export function MessageCard({ request }: { readonly request: MenuRequest }) {
  const store = useAppState((state) => state);
  const [index, setIndex] = useState(0);
  const [isExpanded, setExpanded] = useState(false);
  const card = useRef<HTMLDivElement>(null);
  // The card itself takes the focus, so that Space resumes playback and does not drop the message.
  useEffect(() => {
    if (request.isPreview !== true) focusInSight(card.current);
  }, [request]);

  const context = createCommandContext(getWorldAtCursor(store), store);
  const { texts, name, world } = context;
  const envelopes = listCardMessages(request.target, world);
  const envelope = envelopes[index];
  // The selection shows which of several messages the card is about.
  useEffect(() => {
    if (envelope !== undefined && request.target.kind === 'messages' && request.isPreview !== true)
      appStore.getState().select({ kind: 'message', ref: toMessageRef(envelope) });
  }, [envelope, request]);
  if (envelope === undefined) return null;

  const { message, from, to } = envelope;
  const hidden = getHiddenValues(store);
  const labels = getMarkTexts(store.language).messageCard;
  const title = labels.title(getMessageName(message, texts, hidden), name(from), name(to));
  const { spec } = currentTimeline(store);
  const { kind } = getMessageMeaning(envelope, getPayloadAppearance(message, { spec, texts, name, hidden }));
  const commands = listCommands({ kind: 'message', ref: toMessageRef(envelope) }, context);
  const shown = isExpanded ? commands : commands.filter(({ contextMenu }) => contextMenu === 'compact');
  const reasons = new Set(shown.flatMap(({ reasonIfNot }) => reasonIfNot ?? []));

  const choose = (command: UiCommand): void => {
    if (isEnabled(command)) runCommand(command.run, request);
  };
  // The arrival could answer an open question, and a lecturer moves by stops.
  const leadsToEnds = !hidden.outcomes && !isShownToOthers(store);
  const goTo = (end: 'goToSending' | 'goToArrival'): void => {
    closeMenu();
    void withLoadError('rest', import('./message-ends.ts')).then((ends) => ends[end](envelope));
  };
  const turnPage = (by: number): void => setIndex((index + by + envelopes.length) % envelopes.length);
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (['Shift', 'Control', 'Alt', 'Meta'].includes(event.key)) return;
    const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey;
    const hinted = commands.find((command) => hasKey(command, getShortcutKey(event.nativeEvent)));
    if (isPlain && hinted !== undefined) choose(hinted);
    // As with a menu, other keys close the card and reach the page.
    else if (!isPlain || !handleCardKey(event)) return closeMenu();
    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <Card
      ref={card}
      request={request}
      className="message-card"
      role="dialog"
      aria-label={title}
      tabIndex={-1}
      onKeyDown={onKeyDown}
      onPointerDown={pinPreview}
    >
      <div className="message-card-head">
        <strong>{title}</strong> <span>{describeDelivery(envelope, context)}</span>
        <p>{describeKind(kind, getMarkTexts(context.store.language))}</p>
      </div>
      {envelopes.length > 1 && (
        <div className="message-card-pages">
          <Button variant="icon" aria-label={labels.previous} onClick={() => turnPage(-1)}>
            <Icon name="previous" />
          </Button>
          <span role="status">{labels.position(index + 1, envelopes.length)}</span>
          <Button variant="icon" aria-label={labels.next} onClick={() => turnPage(1)}>
            <Icon name="next" />
          </Button>
        </div>
      )}
      <dl translate="no">
        {listMessageFields(message, texts, name, hidden).map(([field, value]) => (
          <div key={field} className={value.length > MAX_SHORT_VALUE_LENGTH ? 'wide' : undefined}>
            <dt>{field}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <div className="message-card-actions">
        {shown.map((command) => (
          <Button
            key={command.id}
            variant="secondary"
            aria-disabled={!isEnabled(command)}
            aria-description={command.reasonIfNot ?? undefined}
            aria-keyshortcuts={command.keys?.[0]}
            onClick={() => choose(command)}
          >
            {command.label}
          </Button>
        ))}
        <Button variant="quiet" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? labels.fewer : texts.menus.more}
        </Button>
      </div>
      {leadsToEnds && (
        <div className="message-card-actions message-card-ends">
          <Button variant="quiet" onClick={() => goTo('goToSending')}>
            {labels.toSending(name(from))}
          </Button>
          <Button variant="quiet" onClick={() => goTo('goToArrival')}>
            {envelope.doomed ? labels.toLoss : labels.toArrival(name(to))}
          </Button>
        </div>
      )}
      {[...reasons].map((reason) => (
        <p key={reason}>{texts.menus.notNow(reason)}</p>
      ))}
    </Card>
  );
}

function describeDelivery(envelope: ClusterEnvelope, { world, store, texts }: CommandContext): string {
  const { fates } = texts.inspector;
  if (world.hosts.some(({ inbox }) => inbox.some((item) => item === envelope))) return fates.waiting;
  if (envelope.held) return fates.held;
  if (envelope.doomed) return fates.doomed;
  return getMarkTexts(store.language).messageCard.arrivesIn(
    usToMs(Math.max(0, envelope.arriveAtUs - store.cursor.atUs)).toFixed(1),
  );
}

/** Handles a key press in the card. Returns false if the key should go to the page instead. */
function handleCardKey({ key, shiftKey, currentTarget }: KeyboardEvent<HTMLElement>): boolean {
  const buttons = [...currentTarget.querySelectorAll('button')];
  const index = buttons.findIndex((button) => button.matches(':focus'));
  if (key === 'Escape') cancelMenu();
  else if (key === 'ArrowDown' || (key === 'Tab' && !shiftKey)) focusInSight(buttons[(index + 1) % buttons.length]);
  else if (key === 'ArrowUp' || key === 'Tab') focusInSight(buttons.at(Math.max(0, index) - 1));
  else if (index >= 0 && (key === 'Enter' || key === ' ')) buttons[index]?.click();
  else return false;
  return true;
}
