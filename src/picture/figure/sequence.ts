import { formatMs } from '../../base/time.ts';
import { formatAddress } from '../../engine/cluster/names.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { LaneChange } from '../../run/timeline/changes.ts';
import { listMessageTransits, type MessageTransit } from '../../run/timeline/message-transits.ts';
import { StepMark } from '../../run/timeline/step-index.ts';
import { lookOf } from './message-look.ts';
import { notRaftText } from './not-raft.ts';
import { oneLine } from './one-line.ts';
import { addressesIn, type Subject } from './subject.ts';

/** What happened in a stretch, line by line: a message that ended, or what became of a server. */
type Line =
  | { readonly kind: 'message'; readonly atUs: number; readonly step: number; readonly passage: MessageTransit }
  | {
      readonly kind: 'note';
      readonly atUs: number;
      readonly step: number;
      readonly who: Address;
      readonly text: string;
    };

/** A message stands where it arrived or was lost. Heartbeats that changed nothing are left out, also lost ones. */
function linesOf(subject: Subject): Line[] {
  const { timeline, step, fromUs } = subject;
  const first = timeline.index.stepAt(fromUs);
  const messages = listMessageTransits(timeline, first, step).flatMap((passage): Line[] => {
    const { endStep, endAtUs, fate, envelope } = passage;
    if (endStep === null || endStep <= first) return [];
    if ((timeline.index.marks(fate === 'lost' ? envelope.sentStep : endStep) & StepMark.heartbeat) !== 0) return [];
    return [{ kind: 'message', atUs: endAtUs, step: endStep, passage }];
  });
  const notes = timeline.laneChanges
    .filter((change) => change.step > first && change.step <= step)
    .map((change): Line => ({ kind: 'note', ...change, who: change.address, text: stateText(change, subject) }));
  const commitments = timeline.commitments.between(first, step).flatMap((commitment): Line[] => {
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

function stateText({ step, address, state, role, term }: LaneChange, { timeline, name, text }: Subject): string {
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
export function mermaidOf(subject: Subject): string {
  const { name, text } = subject;
  const body = linesOf(subject).map((line) => {
    if (line.kind === 'note') return `Note over ${formatAddress(line.who)}: ${inMermaid(line.text)}`;
    const { envelope, fate } = line.passage;
    const { message } = envelope;
    const isReply = lookOf(message).reply;
    // Among servers the kind of a message is enough to follow. Of clients one wants to know what they asked, and what they got.
    const isOfClient = message.type === 'ClientRequest' || message.type === 'ClientResponse';
    const words = isOfClient ? text.thingOf(message) : text.nounOf(message);
    const arrow = `${isReply ? '--' : '-'}${fate === 'lost' ? 'x' : '>>'}`;
    return `${formatAddress(envelope.from)}${arrow}${formatAddress(envelope.to)}: ${inMermaid(words)}`;
  });
  const addresses = addressesIn(subject);
  const hosts = addresses.map((address) => `participant ${formatAddress(address)} as ${inMermaid(name(address))}`);
  const [first, last] = [addresses[0] ?? 0, addresses.at(-1) ?? 0].map(formatAddress);
  const warning = notRaftText(subject);
  if (warning !== '') hosts.push(`Note over ${first},${last}: ${inMermaid(warning)}`);
  return `${['sequenceDiagram', ...[...hosts, ...body].map((line) => `    ${line}`)].join('\n')}\n`;
}

/** The same as a table, which reads well as plain text, too. */
export function markdownOf(subject: Subject): string {
  const { name, text } = subject;
  const { figures, cluster } = text;
  const rows = linesOf(subject).map((line) => {
    const who =
      line.kind === 'note' ? name(line.who) : `${name(line.passage.envelope.from)} → ${name(line.passage.envelope.to)}`;
    const what = line.kind === 'note' ? line.text : text.thingOf(line.passage.envelope.message);
    const isLost = line.kind === 'message' && line.passage.fate === 'lost';
    const cells = [formatMs(line.atUs), who, isLost ? `${what} (${cluster.lost})` : what];
    return `| ${cells.map(inMarkdown).join(' | ')} |`;
  });
  const warning = notRaftText(subject);
  const above = warning === '' ? [] : [inMarkdown(warning), ''];
  return `${[...above, `| ms | ${figures.who} | ${figures.what} |`, '|--:|---|---|', ...rows].join('\n')}\n`;
}

/** In Mermaid, `#` and a number write any character. These would end a line, begin a comment or be read as HTML. */
function inMermaid(text: string): string {
  return oneLine(text).replace(/[#;:%<>&"`\\]/g, (sign) => `#${sign.codePointAt(0)};`);
}

function inMarkdown(text: string): string {
  return oneLine(text).replace(/[\\`*_{}[\]<>|~#$&]/g, '\\$&');
}
