import { groupBy } from '#base/arrays.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import { getRequestOutcome, isReply, type RequestOutcome } from '#story/exchanges.ts';
import { findLoneCommitFault } from '#story/facts/notes.ts';
import type { RowTelling } from '#story/facts/telling.ts';
import type { StoryFact } from '#story/facts/types.ts';
import type { StoryRow } from '#story/rows.ts';
import { getReceived, getSenderChange, type StoryStep, startsElection } from '#story/story-step.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** A request between two servers, or a lost message. A reply is drawn only if it comes late or twice. */
export interface Arrow {
  readonly from: Address;
  readonly to: Address;
  readonly outcome: RequestOutcome | 'lost';
  readonly isWrong: boolean;
  /** A small protocol's reply, which passes below the row's line to keep clear of its request. */
  readonly isReturn?: boolean;
  /** The step in which it arrives or is lost. */
  readonly step: number;
  /** The step that sent the message, if it is late or its sender has since crashed or stepped down. */
  readonly lateSince: number | null;
}

/** What the lanes of a row show, in either layout. */
export interface RowMarks {
  readonly arrows: readonly Arrow[];
  /** The steps that get a diamond, because they start an election or a round of pre-votes. */
  readonly campaigns: readonly StoryStep[];
  /** The numbers of the steps that answer a request as Raft would, and go wrong only in their commitIndex. */
  readonly commitFaults: readonly number[];
}

type Kind = StoryFact['kind'];

const LOSSES: ReadonlySet<Kind> = new Set<Kind>(['lost', 'replyLost']);
const REFUSALS: ReadonlySet<Kind> = new Set<Kind>(['refuses', 'rejects', 'mismatches']);
/** The facts that tell a message's arrival, or what its receiver makes of it. */
const ARRIVALS: ReadonlySet<Kind> = new Set<Kind>([
  ...REFUSALS,
  ...(['receives', 'votes', 'follows', 'stepsDown', 'toldToTakeOver', 'askedForReadIndex', 'confirmsLeader'] as const),
  ...(['stores', 'erases', 'installs', 'receivesSnapshot', 'acknowledgesCopy'] as const),
  ...(['acceptsHeartbeat', 'acknowledges', 'movesCommitIndex'] as const),
]);

/** Derives a row's marks from the facts that it tells, so that no mark goes without an explanation. */
export function listRowMarks(row: StoryRow, { shown }: RowTelling, timeline: Timeline): RowMarks {
  const listSteps = (matches: (kind: Kind) => boolean): StoryStep[] => {
    const told = new Set(
      shown.filter(({ kind }) => matches(kind)).flatMap(({ steps }) => steps.map(({ step }) => step)),
    );
    // A fact may also name a cause from an earlier row.
    return [...row.steps, ...row.losses].filter(({ step }) => told.has(step));
  };

  const refusals = listSteps((kind) => REFUSALS.has(kind));
  const isAboutVotes = shown.some(({ kind }) => kind === 'wins' || kind === 'votes');
  const received = listSteps((kind) => ARRIVALS.has(kind))
    .filter((step) => isDrawn(step, isAboutVotes))
    .flatMap((step) => toArrow(step, row, refusals.includes(step)));
  const lost = listSteps((kind) => LOSSES.has(kind)).flatMap(({ transit, step }): Arrow[] =>
    transit === null ? [] : [{ ...transit.envelope, outcome: 'lost', isWrong: false, step, lateSince: null }],
  );

  // A lane has room for one outcome: the wrong one, or else the last.
  const arrows = groupBy([...lost, ...received], ({ from, to }) => `${from}>${to}`)
    .map((alike) => alike.find(({ isWrong }) => isWrong) ?? alike.at(-1) ?? alike[0])
    .filter(({ from, to }) => from !== to && !isClient(from) && !isClient(to));
  const commitFaults = row.steps.filter((step) => findLoneCommitFault(step, timeline) !== null).map(({ step }) => step);
  return { arrows, campaigns: listSteps((kind) => kind === 'campaigns'), commitFaults };
}

function isDrawn(step: StoryStep, isAboutVotes: boolean): boolean {
  const message = getReceived(step)?.message;
  if (message === undefined || (message.type === 'Telling' && message.isQuiet)) return false;
  if (isReply(message))
    return (step.transit?.isLate === true || step.transit?.isByUser === true) && !startsElection(step);

  // Beside a win or a vote, the tick of a heartbeat would look like a vote.
  return !isAboutVotes || message.type !== 'AppendEntriesRequest';
}

/**
 * Returns the arrow of the message that a step receives, if any. A cross needs a told refusal. Without one, the sign
 * shows only that the message has arrived.
 */
function toArrow(step: StoryStep, row: StoryRow, isRefused: boolean): Arrow[] {
  const envelope = getReceived(step);
  if (envelope === null) return [];

  const { from, to, message, sentStep } = envelope;
  const agreement = getRequestOutcome(step) === 'accepted' ? 'accepted' : 'unanswered';
  const wasSentEarlier = step.transit?.isLate === true || getSenderChange(step) !== null;
  const isReturn =
    message.type === 'Telling' && row.steps.some((other) => other.step === sentStep && getReceived(other)?.from === to);
  return [
    {
      from,
      to,
      outcome: isRefused ? 'refused' : agreement,
      isReturn,
      isWrong: step.differsFromEngine,
      step: step.step,
      lateSince: wasSentEarlier ? sentStep : null,
    },
  ];
}
