import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { type MessageFate, type NetworkFault, toFate } from '#analysis/questions/message-fates.ts';
import type { ClusterEnvelope, ClusterSpec } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { isClient } from '#engine/simulation/types.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { CompiledScript, PlayedLine } from '../compile.ts';
import type { LineEdit } from './edit-lines.ts';
import {
  findExchange,
  findPlayedLine,
  type Rewrite,
  replaceIfPlayed,
  rewriteLine,
  splitElection,
  splitTransfer,
} from './exchange.ts';
import { formatFate } from './format-instructions.ts';

/** Rewrites the line that sends a message, so that the message is lost, delayed or duplicated. */

const TRANSFER_MESSAGE = /^(?:AppendEntries|InstallSnapshot)/;
const VOTE_MESSAGE = /^(?:RequestVote|PreVote)/;

/** Returns null if no line can say what becomes of this message. */
export function writeMessageFate(
  script: CompiledScript,
  envelope: ClusterEnvelope,
  fault: NetworkFault,
): LineEdit | null {
  // A line has one modifier, and these messages owe their state to it.
  if (envelope.copy > 0 || (envelope.held && fault === 'duplicated')) return null;

  // A vote request may wait for a later line.
  const { type } = envelope.message;
  const spec = scenarioToSpec(script.scenario);
  const mayWait = VOTE_MESSAGE.test(type) && !envelope.held;
  const played = findPlayedLine(script, mayWait ? findArrivalStep(spec, envelope) : envelope.sentStep);
  if (played === null) return null;

  if (type === 'TimeoutNowRequest') return appendModifier(script, played, toFate('request', fault));
  if (isClient(envelope.to))
    return countClientReplies(script, spec, played) === 1
      ? appendModifier(script, played, toFate('clientReply', fault))
      : null;

  const exchange = findExchange(script, played, envelope);
  const fate = toFate(type.endsWith('Response') ? 'reply' : 'request', fault);
  if (exchange === null) return null;
  if (TRANSFER_MESSAGE.test(type))
    return rewriteLine(
      script,
      played,
      splitTransfer(exchange, (transfer) => ({ ...transfer, fate })),
    );
  if (!VOTE_MESSAGE.test(type)) return null;

  const keepAnyway: Rewrite = (instruction) => {
    const isForced = instruction.kind === 'voteAnyway' || instruction.kind === 'refuseAnyway';
    return isForced && instruction.server === envelope.from ? [{ ...instruction, fate }] : null;
  };
  return rewriteLine(script, played, keepAnyway, ...splitElection(exchange, toVoteInstruction(envelope, fate)));
}

/** Zero if the script never delivers the message. */
function findArrivalStep({ actions }: ClusterSpec, envelope: ClusterEnvelope): number {
  return actions.findIndex(({ action }) => action.do === 'takeMessage' && isSameMessage(envelope, action.message)) + 1;
}

function countClientReplies({ lines }: CompiledScript, { actions }: ClusterSpec, played: PlayedLine): number {
  const firstStep = lines[lines.indexOf(played) - 1]?.lastStep ?? 0;
  const ofLine = actions.slice(firstStep, played.lastStep);
  return ofLine.filter(({ action }) => 'message' in action && isClient(action.message.to)).length;
}

/** Keeps the user's own words. */
function appendModifier(script: CompiledScript, { line, text }: PlayedLine, fate: MessageFate): LineEdit | null {
  return replaceIfPlayed(script, line, [text.replace(/[.!]$/, '') + formatFate(fate)]);
}

/** Returns the instruction that sends a request for a vote or a pre-vote, or the reply to one. */
export function toVoteInstruction({ from, to, message }: ClusterEnvelope, fate: MessageFate): PlannedInstruction {
  if (message.type === 'RequestVoteResponse') {
    const vote = { server: from, other: to, startsElection: false, fate };
    return message.voteGranted ? { kind: 'vote', ...vote, term: null } : { kind: 'refuse', ...vote };
  }

  const [server, voter] = message.type === 'PreVoteResponse' ? [to, from] : [from, to];
  return { kind: 'requestVotes', server, others: [voter], isPreVote: message.type !== 'RequestVoteRequest', fate };
}
