import { assertNever } from '#base/assert.ts';
import { getMarkTexts } from '#picture/legend/texts/index.ts';
import { getMessageName } from '#picture/messages/message-appearance.ts';
import { getMessageNoun } from '#texts/describe/phrases.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { findMessageInFlight } from '../commands/message-commands.ts';
import { getHiddenValues } from '../scene/focus.ts';
import type { CommandContext } from '../store/command.ts';
import { currentTimeline } from '../store/selectors.ts';
import type { MenuTarget } from '../store/view/view-types.ts';

/** Names the message that arrives in a step, or else the step's number. */
function describeStep(step: number, { store, texts, name }: CommandContext): string {
  const timeline = currentTimeline(store);
  const received = step <= timeline.steps ? findReceivedAt(timeline, step) : undefined;
  if (received === undefined) return texts.menus.event(step);

  const kind = getMessageName(received.message, texts, getHiddenValues(store));
  return texts.workbench.receives(name(received.to), kind, name(received.from));
}

/** Returns the display name of a menu's target. */
export function describeMenuTarget(target: MenuTarget, context: CommandContext): string {
  const { world, texts, name } = context;
  const { menus } = texts;
  switch (target.kind) {
    case 'server':
    case 'client':
      return name(target.id);
    case 'link':
      return menus.link(name(target.from), name(target.to));
    case 'message': {
      const envelope = findMessageInFlight(world, target.ref);
      const noun = envelope === null ? texts.inspector.message : getMessageNoun(envelope.message, texts);
      return menus.message(noun, name(target.ref.from), name(target.ref.to));
    }
    case 'entry':
      return menus.entry(target.index, target.term);
    case 'event':
      return describeStep(target.step, context);
    case 'messages':
      return menus.messages(target.refs.length);
    case 'mark':
      return getMarkTexts(context.store.language).markKinds[target.mark.meaning.kind].name;
    case 'command':
      return texts.commandHistory.ofCommand;
    case 'page':
      return menus.page;
    case 'speed':
      return menus.speed;
    case 'actions':
      return texts.actionBar.menus[target.menu];
    case 'cluster':
      return menus.cluster;
    default:
      return assertNever(target);
  }
}
