import { assertNever } from '../../base/assert.ts';
import { formatOperation } from '../../engine/cluster/command-text.ts';
import type { CommandResult } from '../../engine/cluster/sessions.ts';
import type { WireMessage } from '../../engine/cluster/types.ts';
import type { words as english } from '../en/words.ts';
import { fill } from '../text.ts';

/** What is said of messages: the first picture needs no other sentences. */
export type Words = typeof english;

/** `index 4`, `indexes 4 to 6`. */
export function indexesText(first: number, last: number, words: Words): string {
  return first === last ? fill(words.index, { first }) : fill(words.indexes, { first, last });
}

/** A message with its article and what matters in it. */
export function thingOf(message: WireMessage, words: Words): string {
  const { things } = words;
  switch (message.type) {
    case 'RequestVoteRequest':
      return fill(message.byTransfer ? things.requestVoteAsTold : things.RequestVoteRequest, message);
    case 'RequestVoteResponse':
      return fill(message.voteGranted ? things.vote : things.refusedVote, message);
    case 'PreVoteResponse':
      return fill(message.voteGranted ? things.preVote : things.refusedPreVote, message);
    case 'AppendEntriesRequest': {
      const { term, entries } = message;
      if (entries.count === 0) return fill(things.heartbeat, message);
      const indexes = indexesText(entries.first, entries.first + entries.count - 1, words);
      return fill(things.AppendEntriesRequest, { term, indexes });
    }
    case 'AppendEntriesResponse':
      if (!message.success) return fill(things.rejection, message);
      return message.matchIndex === 0 ? things.acknowledgement : fill(things.acknowledgedIndex, message);
    case 'ReadIndexResponse': {
      const { readIndex } = message;
      return readIndex === null ? things.refusedReadIndex : fill(things.readIndex, { readIndex });
    }
    case 'InstallSnapshotRequest': {
      const { lastIndex, offset, data, done } = message;
      if (offset === 0 && done) return fill(things.wholeSnapshot, { lastIndex });
      const items = { lastIndex, first: offset + 1, last: offset + data.count };
      return fill(data.count === 1 ? things.snapshotItem : things.snapshotItems, items);
    }
    case 'InstallSnapshotResponse':
      return message.matchIndex > 0 ? fill(things.installedSnapshot, message) : fill(things.receivedItems, message);
    case 'ClientRequest':
      return fill(things.ClientRequest, { operation: formatOperation(message.operation) });
    case 'ClientResponse': {
      const answer = message.status === 'ok' ? resultOf(message.result, words) : words.answers[message.status];
      return fill(things.ClientResponse, { answer });
    }
    case 'PreVoteRequest':
    case 'TimeoutNowRequest':
      return fill(things[message.type], message);
    case 'ReadIndexRequest':
    case 'RegisterClientRequest':
      return things[message.type];
    case 'KeepAliveRequest':
      return fill(things.KeepAliveRequest, message);
    case 'Telling':
      return fill(things.Telling, message);
    default:
      return assertNever(message);
  }
}

/** What a command came to: its value, or a word. */
export function resultOf(result: CommandResult, { results }: Words): string {
  if (!result.ok) return results[result.error];
  return result.value === null ? results.done : String(result.value);
}
