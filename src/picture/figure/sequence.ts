import { formatMs } from '../../base/time.ts';
import { formatAddress } from '../../engine/cluster/names.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { LaneChange } from '../../run/timeline/changes.ts';
import { listMessageTransits, type MessageTransit } from '../../run/timeline/message-transits.ts';
import { StepMark } from '../../run/timeline/step-index.ts';
import { getMessageAppearance } from './message-appearance.ts';
import { formatNotRaftWarning } from './not-raft.ts';
import { sanitizeToSingleLine } from './one-line.ts';
import { type FigureInput, listLaneAddresses } from './subject.ts';

/** What happened in a stretch, line by line: a message that ended, or what became of a server. */
type SequenceItem =
  | { readonly kind: 'message'; readonly atUs: number; readonly step: number; readonly passage: MessageTransit }
  | {
      readonly kind: 'note';
      readonly atUs: number;
      readonly step: number;
      readonly who: Address;
      readonly text: string;
    };

/** A message stands where it arrived or was lost. Heartbeats that changed nothing are left out, also lost ones. */
function listSequenceItems(subject: FigureInput): SequenceItem[] {
  const { timeline, step, fromUs } = subject;
  const first = timeline.index.stepAt(fromUs);
  const messages = listMessageTransits(timeline, first, step).flatMap((passage): SequenceItem[] => {
    const { endStep, endAtUs, fate, envelope } = passage;
    if (endStep === null || endStep <= first) return [];
    if ((timeline.index.marks(fate === 'lost' ? envelope.sentStep : endStep) & StepMark.heartbeat) !== 0) return [];
    return [{ kind: 'message', atUs: endAtUs, step: endStep, passage }];
  });
  const notes = timeline.laneChanges
    .filter((change) => change.step > first && change.step <= step)
    .map(
      (change): SequenceItem => ({ kind: 'note', ...change, who: change.address, text: stateText(change, subject) }),
    );
  const commitments = timeline.commitments.between(first, step).flatMap((commitment): SequenceItem[] => {
    const who = timeline.index.server(commitment.step);
    const atUs = timeline.index.atUs(commitment.step);
    const text = subject.text.logs.committedShort(commitment.index);
    return who === null ? [] : [{ kind: 'note', atUs, step: commitment.step, who, text }];
  });
  // What a message does to a server stands below it.
  return [...messages, ...notes, ...commitments].sort(
    (a, b) => a.step - b.step || Number(a.kind === 'note') - Number(b.kind === 'note'),
  );
}

function stateText({ step, address, state, role, term }: LaneChange, { timeline, name, text }: FigureInput): string {
  const { common, cluster } = text;
  if (state === 'down') return common.down;
  const member = timeline.worldAt(step).hosts.find((host) => host.address === address)?.state;
  const parts =
    member?.kind === 'process'
      ? [text.headlineOf(member.values, member.leads, name)]
      : [common.roles[role], cluster.term(term)];
  return [...parts, ...(state === 'paused' ? [common.paused] : [])].join(common.signs.part);
}

/** The stretch as a sequence diagram of Mermaid, which GitHub, GitLab and many wikis draw. */
export function toMermaidSequenceDiagram(subject: FigureInput): string {
  const { name, text } = subject;
  const body = listSequenceItems(subject).map((line) => {
    if (line.kind === 'note') return `Note over ${formatAddress(line.who)}: ${escapeMermaid(line.text)}`;
    const { envelope, fate } = line.passage;
    const { message } = envelope;
    const isReply = getMessageAppearance(message).reply;
    // Among servers the kind of a message is enough to follow. Of clients one wants to know what they asked, and what they got.
    const isOfClient = message.type === 'ClientRequest' || message.type === 'ClientResponse';
    const label = isOfClient ? text.thingOf(message) : text.nounOf(message);
    const arrow = `${isReply ? '--' : '-'}${fate === 'lost' ? 'x' : '>>'}`;
    return `${formatAddress(envelope.from)}${arrow}${formatAddress(envelope.to)}: ${escapeMermaid(label)}`;
  });
  const addresses = listLaneAddresses(subject);
  const hosts = addresses.map((address) => `participant ${formatAddress(address)} as ${escapeMermaid(name(address))}`);
  const [first, last] = [addresses[0] ?? 0, addresses.at(-1) ?? 0].map(formatAddress);
  const warning = formatNotRaftWarning(subject);
  if (warning !== '') hosts.push(`Note over ${first},${last}: ${escapeMermaid(warning)}`);
  return `${['sequenceDiagram', ...[...hosts, ...body].map((line) => `    ${line}`)].join('\n')}\n`;
}

/** The same as a table, which reads well as plain text, too. */
export function toMarkdownEventTable(subject: FigureInput): string {
  const { name, text } = subject;
  const { figures, cluster } = text;
  const rows = listSequenceItems(subject).map((line) => {
    const who =
      line.kind === 'note' ? name(line.who) : `${name(line.passage.envelope.from)} → ${name(line.passage.envelope.to)}`;
    const what = line.kind === 'note' ? line.text : text.thingOf(line.passage.envelope.message);
    const isLost = line.kind === 'message' && line.passage.fate === 'lost';
    const cells = [formatMs(line.atUs), who, isLost ? `${what} (${cluster.lost})` : what];
    return `| ${cells.map(escapeMarkdown).join(' | ')} |`;
  });
  const warning = formatNotRaftWarning(subject);
  const above = warning === '' ? [] : [escapeMarkdown(warning), ''];
  return `${[...above, `| ms | ${figures.who} | ${figures.what} |`, '|--:|---|---|', ...rows].join('\n')}\n`;
}

/** In Mermaid, `#` and a number write any character. These would end a line, begin a comment or be read as HTML. */
function escapeMermaid(text: string): string {
  return sanitizeToSingleLine(text).replace(/[#;:%<>&"`\\]/g, (character) => `#${character.codePointAt(0)};`);
}

function escapeMarkdown(text: string): string {
  return sanitizeToSingleLine(text).replace(/[\\`*_{}[\]<>|~#$&]/g, '\\$&');
}
