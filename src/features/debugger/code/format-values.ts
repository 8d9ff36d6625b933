import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { Pass, Visit } from '#languages/code/model/language/interpreter.ts';
import { type Detail, formatItems, hasType, isList, type Value } from '#languages/code/model/language/values.ts';
import type { HandledInput } from '#languages/code/model/paths/replay.ts';
import type { ListingTexts } from '#languages/code/texts/listing.ts';
import { relabelHost } from '#texts/host-namer.ts';
import type { HostNamer } from '#texts/types.ts';
import type { SentDetail } from '../model/code-path.ts';

export interface ValueContext {
  readonly texts: ListingTexts;
  readonly name: HostNamer;
  readonly handled: HandledInput;
  /** Whether the event's messages wait for a write that has not finished. */
  readonly areMessagesHeld: boolean;
  /** The visits from the handler down to the line that crashed the server. Empty if none did. */
  readonly crashStack: readonly Visit[];
  /** The visits down to the line that must be in sight: that one, the subject of a jump, or a deviation. */
  readonly keyStack: readonly Visit[];
  /** What the event does against the paper, and the visit at which that is said. */
  readonly deviation: { readonly sentence: string; readonly visit: Visit | undefined } | null;
  /** The messages of all handlers of the event. */
  readonly sends: readonly SentDetail[];
}

/** The most items that are shown of a collection, which is enough for all servers of a cluster. */
const MAX_LISTED_ITEMS = 9;

/** Says what a line compared or changed. For a loop, `round` is the one that is shown. */
export function formatVisit(visit: Visit, round: Pass | undefined, context: ValueContext): string {
  const { kind } = visit.block.statement;
  const details = (kind === 'for' || kind === 'while' ? round?.details : undefined) ?? visit.details;
  const parts = details.map((detail) => formatDetail(detail, context));
  return parts.filter((part) => part !== '').join(', ');
}

function formatDetail(detail: Detail, context: ValueContext): string {
  const format = (value: Value): string => formatValue(value, context);

  switch (detail.kind) {
    case 'comparison':
      return `${format(detail.left)} ${detail.operator} ${format(detail.right)}`;
    case 'change': {
      const before = format(detail.before);
      const after = format(detail.after);
      // Before a start, the variables had no values.
      return before === after || context.handled.input.type === 'Started' ? after : `${before} → ${after}`;
    }
    case 'named':
      return `${detail.name}\u00a0${format(detail.value)}`;
    case 'value':
      return formatWithIndex(detail.value, context);
    case 'appended':
      return `+ ${formatWithIndex(detail.value, context)}`;
    case 'deleted':
      return `− ${format(detail.value)}`;
    case 'sent':
      return formatSending(detail, context);
  }
}

/** Formats a sent message's values, and when it leaves. The receiver stands on the button beside them. */
function formatSending({ fields, position }: SentDetail, context: ValueContext): string {
  const { listing, common } = context.texts;
  const content = fields.map((field) => formatValue(field, context)).join(', ');
  const parts = content === '' ? [] : [`(${content})`];

  const leaves = context.handled.outcome.effects.filter((each) => each.type === 'Send')[position]?.leaves;
  if (typeof leaves === 'string') parts.push(listing.leavesEarly[leaves]);
  if (leaves === undefined && context.areMessagesHeld) parts.push(listing.waitsForDisk);
  return parts.join(common.signs.part);
}

function formatWithIndex(value: Value, context: ValueContext): string {
  const text = formatValue(value, context);
  return hasType(value, 'entry') ? context.texts.listing.entryAt(text, value.index) : text;
}

function formatValue(value: Value, context: ValueContext): string {
  const format = (inner: Value): string => formatValue(inner, context);

  if (typeof value !== 'object' || value === null) return relabelHost(String(value ?? 'none'), context.name);
  if (isList(value) || value.type === 'tuple' || value.type === 'set')
    return formatItems(value, format, MAX_LISTED_ITEMS);

  switch (value.type) {
    case 'host':
      return context.name(value.address);
    case 'client':
      return context.name(value.tag.client);
    case 'read': {
      const client = context.name(value.tag.client);
      return value.asker.type === 'client'
        ? `${client} ${formatCommandLabel(value.asker.command, context.name)}`
        : client;
    }
    case 'log':
      return context.texts.listing.entryCount(value.log.lastIndex - value.log.baseIndex);
    case 'table': {
      const items = value.items
        .entries()
        .slice(0, MAX_LISTED_ITEMS)
        .map(([key, item]) => `${format(key)}:${format(item)}`);
      if (value.items.size > MAX_LISTED_ITEMS) items.push('…');
      return `{${items.join(' ')}}`;
    }
    case 'entry':
    case 'command':
      return formatCommandLabel(value.command, context.name);
    case 'snapshot':
      return `Snapshot(${value.snapshot.lastIndex}, ${value.snapshot.lastTerm}, …)`;
    case 'data':
      return '{…}';
    case 'hint':
      return `Hint(${format(value.term)}, ${format(value.index)})`;
    case 'message':
    case 'result':
      return '';
  }
}
