import { escapeMarkdown } from '#base/markdown.ts';
import { formatFixedMs } from '#base/time.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type FigureInput, listLaneAddresses } from '#picture/figure-input.ts';
import { getMessageAppearance } from '#picture/messages/message-appearance.ts';
import { formatNotRaftWarning } from '#picture/not-raft.ts';
import { withCausingMessages } from '#picture/space-time/idle-messages.ts';
import { countsTowardsRead, findProducingStep } from '#story/origins.ts';
import { findStoryStep } from '#story/rows.ts';
import { describeWireMessage } from '#texts/describe/events/message.ts';
import { getMessageNoun } from '#texts/describe/phrases.ts';
import { getProtocolFormatters } from '#texts/protocols/formatters.ts';
import type { LaneChange } from '#timeline/changes.ts';
import { listMessageTransits, type MessageTransit } from '#timeline/history/message-transits.ts';
import { StepMark } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { sanitizeToSingleLine } from './one-line.ts';

/** One row of a sequence: a message that was delivered or lost, or a change on a server. */
type SequenceItem =
  | { readonly kind: 'message'; readonly atUs: number; readonly step: number; readonly passage: MessageTransit }
  | {
      readonly kind: 'note';
      readonly atUs: number;
      readonly step: number;
      readonly who: Address;
      readonly text: string;
    };

/** Lists the messages that end after `first` and by `last`. Heartbeats that lead to nothing are omitted, even lost ones. */
export function listSequenceMessages(timeline: Timeline, first: number, last: number): MessageTransit[] {
  const { index } = timeline;
  const ended = listMessageTransits(timeline, first, last).filter(({ endStep }) => (endStep ?? 0) > first);

  const effective = ended.filter(({ envelope: { message, sentStep }, endStep, fate }) => {
    const step = fate === 'lost' ? sentStep : (endStep ?? 0);
    if ((index.marks(step) & StepMark.heartbeat) === 0) return true;

    const answersRound = message.type === 'AppendEntriesResponse' && (message.round ?? 0) > 0;
    const arrival = answersRound ? findStoryStep(timeline, step) : undefined;
    return arrival !== undefined && countsTowardsRead(arrival);
  });

  // Only a message that has waited for a disk needs a replay.
  return withCausingMessages(effective, ended, (envelope) =>
    index.kind(envelope.sentStep) === StepKind.write
      ? (findProducingStep(timeline, envelope)?.step ?? 0)
      : envelope.sentStep,
  );
}

/** Messages are listed at the step where they arrived or were lost. */
function listSequenceItems(subject: FigureInput): SequenceItem[] {
  const { timeline, step, fromUs } = subject;
  const first = timeline.index.stepAt(fromUs);
  const messages = listSequenceMessages(timeline, first, step).map(
    (passage): SequenceItem => ({ kind: 'message', atUs: passage.endAtUs, step: passage.endStep ?? step, passage }),
  );

  const notes = timeline.laneChanges
    .filter((change) => change.step > first && change.step <= step)
    .map(
      (change): SequenceItem => ({ kind: 'note', ...change, who: change.address, text: stateText(change, subject) }),
    );

  const commitments = timeline.commitments.between(first, step).flatMap((commitment): SequenceItem[] => {
    const who = timeline.index.server(commitment.step);
    const atUs = timeline.index.atUs(commitment.step);
    const text = subject.texts.logs.committedShort(commitment.index);
    return who === null ? [] : [{ kind: 'note', atUs, step: commitment.step, who, text }];
  });

  // Within a step, list the message before its effects on the server.
  return [...messages, ...notes, ...commitments].sort(
    (a, b) => a.step - b.step || Number(a.kind === 'note') - Number(b.kind === 'note'),
  );
}

function stateText({ step, address, state, role, term }: LaneChange, { timeline, name, texts }: FigureInput): string {
  const { common, cluster } = texts;
  if (state === 'down') return common.down;
  const member = timeline.worldAt(step).hosts.find((host) => host.address === address)?.state;
  const parts =
    member?.kind === 'process'
      ? [getProtocolFormatters().summarizeProcessState(member.values, member.leads, { name, texts })]
      : [common.roles[role], cluster.term(term)];
  return [...parts, ...(state === 'paused' ? [common.paused] : [])].join(common.signs.part);
}

/** Exports the time range as a Mermaid sequence diagram, which GitHub, GitLab and many wikis render. */
export function toMermaidSequenceDiagram(subject: FigureInput): string {
  const { name, texts } = subject;
  const body = listSequenceItems(subject).map((line) => {
    if (line.kind === 'note') return `Note over ${formatAddress(line.who)}: ${escapeMermaid(line.text)}`;
    const { envelope, fate } = line.passage;
    const { message } = envelope;
    const isReply = getMessageAppearance(message).reply;
    // The type is enough for messages between servers. For clients, include the command and its result.
    const isOfClient = message.type === 'ClientRequest' || message.type === 'ClientResponse';
    const label = isOfClient ? describeWireMessage(message, texts) : getMessageNoun(message, texts);
    const marked = envelope.copy === 0 ? label : texts.figureLabels.duplicate(label);
    const arrow = `${isReply ? '--' : '-'}${fate === 'lost' ? 'x' : '>>'}`;
    return `${formatAddress(envelope.from)}${arrow}${formatAddress(envelope.to)}: ${escapeMermaid(marked)}`;
  });

  const addresses = listLaneAddresses(subject);
  const hosts = addresses.map((address) => `participant ${formatAddress(address)} as ${escapeMermaid(name(address))}`);
  const [first, last] = [addresses[0] ?? 0, addresses.at(-1) ?? 0].map(formatAddress);
  const warning = formatNotRaftWarning(subject);
  if (warning !== '') hosts.push(`Note over ${first},${last}: ${escapeMermaid(warning)}`);
  return `${['sequenceDiagram', ...[...hosts, ...body].map((line) => `    ${line}`)].join('\n')}\n`;
}

/** Exports the time range as a Markdown table, which is also readable as plain text. */
export function toMarkdownEventTable(subject: FigureInput): string {
  const { name, texts } = subject;
  const { figureLabels, cluster } = texts;
  const rows = listSequenceItems(subject).map((line) => {
    const who =
      line.kind === 'note' ? name(line.who) : `${name(line.passage.envelope.from)} → ${name(line.passage.envelope.to)}`;
    const text = line.kind === 'note' ? line.text : describeWireMessage(line.passage.envelope.message, texts);
    const what = line.kind === 'message' && line.passage.envelope.copy > 0 ? figureLabels.duplicate(text) : text;
    const isLost = line.kind === 'message' && line.passage.fate === 'lost';
    const cells = [formatFixedMs(line.atUs), who, isLost ? `${what} (${cluster.lost})` : what];
    return `| ${cells.map(toMarkdownText).join(' | ')} |`;
  });
  const warning = formatNotRaftWarning(subject);
  const above = warning === '' ? [] : [toMarkdownText(warning), ''];
  return `${[...above, `| ms | ${figureLabels.who} | ${figureLabels.what} |`, '|--:|---|---|', ...rows].join('\n')}\n`;
}

/**
 * Writes as Mermaid entity codes (`#35;`) the characters that would end a line, start a comment or be parsed as HTML.
 */
function escapeMermaid(text: string): string {
  return sanitizeToSingleLine(text).replace(/[#;:%<>&"`\\]/g, (character) => `#${character.codePointAt(0)};`);
}

function toMarkdownText(text: string): string {
  return escapeMarkdown(sanitizeToSingleLine(text));
}
