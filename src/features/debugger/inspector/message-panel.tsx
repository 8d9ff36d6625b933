import { formatMs } from '#base/time.ts';
import type { ClusterEnvelope, World } from '#engine/cluster/types.ts';
import { findLink } from '#engine/simulation/links.ts';
import type { Address, MessageRef } from '#engine/simulation/types.ts';
import { formatMessageName } from '#engine/simulation/world.ts';
import { type Field, listMessageFields } from '#page/cards/message-fields.ts';
import { findMessageInFlight } from '#page/commands/message-commands.ts';
import { InspectorHeader, NameValueSection } from '#page/controls/inspector/inspector-components.tsx';
import { getHiddenValues } from '#page/scene/focus.ts';
import { useAppState, useWorldAtCursor } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { formatScriptLine, getMessageNoun } from '#texts/describe/phrases.ts';
import type { HostNamer } from '#texts/types.ts';
import ArrivalCard from '../event/arrival-card.tsx';
import { type DebuggerTexts, getDebuggerTexts } from '../texts/index.ts';

/** Details panel for a message: its RPC fields and its delivery status. */
export function MessagePanel({ messageRef }: { readonly messageRef: MessageRef }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const hidden = useAppState(getHiddenValues);
  const { inspector } = texts;

  const envelope = findMessageInFlight(world, messageRef);
  if (envelope === null) {
    return (
      <>
        <InspectorHeader title={formatMessageName(messageRef, name)} />
        <ArrivalCard {...messageRef}>
          <p className="insp-why">{inspector.outdated}</p>
        </ArrivalCard>
      </>
    );
  }

  const { message, from, to } = envelope;
  return (
    <>
      <InspectorHeader
        title={texts.menus.message(getMessageNoun(message, texts), name(from), name(to)).replace(/^the /, '')}
        about={formatMessageName(envelope, name)}
      />
      <NameValueSection title={message.type} rows={listMessageFields(message, texts, name, hidden)} />
      <NameValueSection title={inspector.progress} rows={listDeliveryFields(envelope, world, texts, name)} />
    </>
  );
}

function listDeliveryFields(
  envelope: ClusterEnvelope,
  world: World,
  texts: DebuggerTexts,
  name: HostNamer,
): readonly Field[] {
  const { inspector } = texts;
  const waiting = world.hosts.some((host) => host.inbox.some((item) => item === envelope));
  const fate = waiting ? 'waiting' : getTransitFate(envelope, world);
  const line = name.script?.findLine(envelope.sentStep) ?? null;
  if (line !== null)
    return [
      [inspector.fate, inspector.fates[fate]],
      [inspector.sent, `${formatScriptLine(line, { name, texts })}, #${envelope.sentStep}`],
    ];

  const ms = (us: number): string => `${formatMs(us)} ms`;

  const fields: Field[] = [
    [inspector.fate, inspector.fates[fate]],
    [inspector.sent, `${ms(envelope.sentAtUs)}, #${envelope.sentStep}`],
  ];
  if (!envelope.held && !waiting) fields.push([inspector.arrives, ms(envelope.arriveAtUs)]);
  fields.push([inspector.latency, ms(envelope.roadUs)]);
  if (envelope.copy !== 0) fields.push(['copy', inspector.copy(envelope.copy)]);
  return fields;
}

function getTransitFate(envelope: ClusterEnvelope, world: World): 'held' | 'working' | 'doomed' | 'moving' {
  if (envelope.held) return 'held';
  if (envelope.sentAtUs > world.nowUs) return 'working';
  return envelope.doomed ? 'doomed' : 'moving';
}

/** Details panel for both directions of a network link. */
export function LinkPanel({ from, to }: { readonly from: Address; readonly to: Address }) {
  const { inspector } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  return (
    <>
      <InspectorHeader title={inspector.link(name(from), name(to))} />
      <Direction from={from} to={to} />
      <Direction from={to} to={from} />
    </>
  );
}

function Direction({ from, to }: { readonly from: Address; readonly to: Address }) {
  const { inspector, dialogs } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { world } = useWorldAtCursor();

  const link = findLink(world, from, to);
  if (link === null) return null;
  const range =
    link.lowUs === link.highUs ? formatMs(link.lowUs) : `${formatMs(link.lowUs)} – ${formatMs(link.highUs)}`;

  return (
    <NameValueSection
      title={dialogs.link.direction(name(from), name(to))}
      end={link.cut ? inspector.cut : inspector.open}
      rows={[
        [inspector.latency, `${range} ms`],
        [inspector.loss, `${link.lossPpm / 10_000}%`],
        [inspector.duplicates, `${link.duplicatePpm / 10_000}%`],
      ]}
    />
  );
}
