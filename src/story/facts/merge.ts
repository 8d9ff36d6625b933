import type { WireMessage } from '#engine/cluster/types.ts';
import type { EntrySpan, StoryStep } from '../story-step.ts';
import { isTurningFact } from './importance.ts';
import type { Occurrence, Statement, StoryFact } from './types.ts';

export function toFact(statement: Statement, step: StoryStep): StoryFact {
  const envelope = step.transit?.envelope;
  const host = (statement.kind === 'replyLost' ? envelope?.from : envelope?.to) ?? step.host;
  return { ...statement, steps: [step], hosts: host === null ? [] : [host] };
}

/** Returns a key that is equal for values that read alike, whoever they are about and whenever they happen. */
export function getContentKey(content: object): string {
  return JSON.stringify(content, (member, value: unknown) => {
    if (member === 'steps' || member === 'hosts') return undefined;
    if (typeof value !== 'object' || value === null) return value;
    if (member === 'message') return summarizeMessage(value as WireMessage);
    if (!('log' in value && 'last' in value)) return value;
    const { log, first, last } = value as EntrySpan;
    return [first, last, log.entryAt(first), log.entryAt(last)];
  });
}

function summarizeMessage(message: WireMessage): unknown {
  if (message.type === 'Telling') return message.name;
  if (message.type === 'AppendEntriesRequest') return [message.type, message.entries.count > 0];
  return [message.type, 'success' in message && message.success, 'voteGranted' in message && message.voteGranted];
}

function joinOccurrences(earlier: Occurrence, later: Occurrence): Occurrence {
  return { steps: [...earlier.steps, ...later.steps], hosts: [...new Set([...earlier.hosts, ...later.hosts])] };
}

/** A fact is compared with this many earlier ones, which bounds the cost of a very long row. */
const MAX_MERGE_DISTANCE = 12;

/**
 * Says once what several hosts do alike, and what one host does with several commands. A fact never moves before a
 * turning point, or before something else that its own host did first.
 * Nor does the loss of a client's request move before its sending.
 */
export function mergeFacts(facts: readonly StoryFact[]): StoryFact[] {
  const merged: StoryFact[] = [];
  for (const fact of facts) if (!mergeInto(merged, fact)) merged.push(fact);
  return merged;
}

function mergeInto(merged: StoryFact[], fact: StoryFact): boolean {
  for (const earlier of merged.slice(-MAX_MERGE_DISTANCE).reverse()) {
    const combined = combine(earlier, fact);
    if (combined !== null) {
      merged[merged.lastIndexOf(earlier)] = { ...combined, ...joinOccurrences(earlier, fact) };
      return true;
    }

    const isSameHost = earlier.hosts.some((host) => fact.hosts.includes(host));
    if (isTurningFact(earlier) || isSameHost || sendsLostRequest(earlier, fact)) return false;
  }
  return false;
}

function sendsLostRequest(earlier: StoryFact, later: StoryFact): boolean {
  const sentStep = later.steps[0].transit?.envelope.sentStep;
  return earlier.kind === 'sends' && later.kind === 'lost' && earlier.steps.some(({ step }) => step === sentStep);
}

function combine(earlier: StoryFact, later: StoryFact): Statement | null {
  if (earlier.kind !== later.kind) return null;
  const isSameHost = earlier.hosts.join() === later.hosts.join();
  const isList = 'operations' in earlier || earlier.kind === 'edited' || earlier.kind === 'appends';
  if (isList) return isSameHost ? concatenate(earlier, later) : null;

  const canShare = isSameHost || !SINGLE_HOST_KINDS.has(earlier.kind);
  return canShare && getContentKey(earlier) === getContentKey(later) ? earlier : null;
}

/** Joins the commands, edits or entries of two facts about one host. */
function concatenate(earlier: StoryFact, later: StoryFact): Statement | null {
  if ('operations' in earlier && 'operations' in later) {
    const hasResult = earlier.kind === 'finishes' && earlier.result !== null;
    const isAlike = getContentKey({ ...earlier, operations: [] }) === getContentKey({ ...later, operations: [] });
    return isAlike && !hasResult ? { ...earlier, operations: [...earlier.operations, ...later.operations] } : null;
  }
  if (earlier.kind === 'edited' && later.kind === 'edited')
    return { ...earlier, edits: [...earlier.edits, ...later.edits] };
  if (earlier.kind !== 'appends' || later.kind !== 'appends' || earlier.isRepeat || later.isRepeat) return null;

  const isNext = later.entries.first === earlier.entries.last + 1;
  return isNext ? { ...later, entries: { ...later.entries, first: earlier.entries.first } } : null;
}

const SINGLE_HOST_KINDS: ReadonlySet<Statement['kind']> = new Set(['wins', 'commits', 'turnsAway', 'servesRead']);
