import { assertNever } from '#base/assert.ts';
import type { CommandResult } from '#engine/cluster/sessions.ts';
import type { WireMessage } from '#engine/cluster/types.ts';
import type { words as english } from '../../en/words.ts';
import { fillTemplate } from '../../template.ts';
import { nameOperation } from '../phrases.ts';

/** The texts that describe messages, which are the only event texts that the first render needs. */
export type MessageTexts = typeof english;

/** Formats a range such as `index 4` or `indexes 4 to 6`. */
export function formatIndexRange(first: number, last: number, texts: MessageTexts): string {
  return first === last ? fillTemplate(texts.index, { first }) : fillTemplate(texts.indexes, { first, last });
}

/** Describes a message as a noun phrase with an article and its key fields. */
export function describeWireMessage(message: WireMessage, texts: MessageTexts): string {
  const { things } = texts;
  switch (message.type) {
    case 'RequestVoteRequest':
      return fillTemplate(message.byTransfer ? things.requestVoteByTransfer : things.RequestVoteRequest, message);
    case 'RequestVoteResponse':
      return fillTemplate(message.voteGranted ? things.vote : things.refusedVote, message);
    case 'PreVoteResponse':
      return fillTemplate(message.voteGranted ? things.preVote : things.refusedPreVote, message);
    case 'AppendEntriesRequest': {
      const { term, entries, prevLogIndex } = message;
      if (entries.count === 0) return fillTemplate(things.heartbeat, message);
      const indexes = formatIndexRange(prevLogIndex + 1, prevLogIndex + entries.count, texts);
      return fillTemplate(things.AppendEntriesRequest, { term, indexes });
    }
    case 'AppendEntriesResponse':
      if (!message.success) return fillTemplate(things.rejection, message);
      return message.matchIndex === 0 ? things.acknowledgement : fillTemplate(things.acknowledgedIndex, message);
    case 'ReadIndexResponse': {
      const { readIndex } = message;
      return readIndex === null ? things.refusedReadIndex : fillTemplate(things.readIndex, { readIndex });
    }
    case 'InstallSnapshotRequest': {
      const { lastIndex, offset, data, done } = message;
      if (offset === 0 && done) return fillTemplate(things.wholeSnapshot, { lastIndex });
      const items = { lastIndex, first: offset + 1, last: offset + data.count };
      return fillTemplate(data.count === 1 ? things.snapshotItem : things.snapshotItems, items);
    }
    case 'InstallSnapshotResponse':
      return message.matchIndex > 0
        ? fillTemplate(things.installedSnapshot, message)
        : fillTemplate(things.receivedItems, message);
    case 'ClientRequest':
      return fillTemplate(things.ClientRequest, { operation: nameOperation(message.operation) });
    case 'ClientResponse': {
      const answer =
        message.status === 'ok' ? formatCommandResult(message.result, texts) : texts.answers[message.status];
      return fillTemplate(things.ClientResponse, { answer });
    }
    case 'PreVoteRequest':
    case 'TimeoutNowRequest':
      return fillTemplate(things[message.type], message);
    case 'ReadIndexRequest':
    case 'RegisterClientRequest':
      return things[message.type];
    case 'KeepAliveRequest':
      return fillTemplate(things.KeepAliveRequest, message);
    case 'Telling':
      return fillTemplate(things.Telling, message);
    default:
      return assertNever(message);
  }
}

/** Formats a command's result: its value, or a word for success or failure. */
export function formatCommandResult(result: CommandResult, { results }: MessageTexts): string {
  if (!result.ok) return results[result.error];
  return result.value === null ? results.done : String(result.value);
}
