import { getVerdict } from '../../../run/story/exchanges.ts';
import type { StoryRow } from '../../../run/story/rows.ts';
import {
  getLeaderCommit,
  getLogChange,
  getReceived,
  getServerStates,
  isWrongStep,
  type StoryStep,
} from '../../../run/story/story-step.ts';
import { isAgainstRaft } from '../../../run/timeline/decisions.ts';
import { fillTemplateUnchecked, type TemplateValues } from '../../text.ts';
import { describeTogether, nameRemovedEntries, type StoryTextContext } from './context.ts';

type DetailReader = (step: StoryStep, context: StoryTextContext) => TemplateValues | false;

/** Reads the changes that are routine under Raft, and may be the whole point where a step goes wrong. */
const DETAIL_READERS: { readonly [Name in keyof StoryTextContext['texts']['story']['details']]: DetailReader } = {
  loses: (step, context) => {
    const { removed } = getLogChange(step);
    return (
      step.isDeviation &&
      step.after?.up === false &&
      removed !== null && { entries: nameRemovedEntries(removed, context) }
    );
  },
  accepts: (step, { name }) => {
    const { from, message } = getReceived(step) ?? {};
    const isHeartbeat = message?.type === 'AppendEntriesRequest' && message.entries.count === 0;
    // The sentence about a late message has named it already.
    const isNews = isHeartbeat && step.transit?.isLate === false && getVerdict(step) === 'accepted';
    return isNews && from !== undefined && { leader: name(from) };
  },
  forgetsVote: (step) => {
    const { was, is } = getServerStates(step) ?? {};
    return (
      is?.votedFor === null && was?.votedFor !== null && was?.currentTerm === is.currentTerm && { term: is.currentTerm }
    );
  },
  commitIndex: (step) => {
    const { was, is } = getServerStates(step) ?? {};
    const isFollowing = getReceived(step) !== null && getLeaderCommit(step) === null;
    return (
      isFollowing &&
      is !== undefined &&
      was !== undefined &&
      is.commitIndex !== was.commitIndex && { before: was.commitIndex, index: is.commitIndex }
    );
  },
  acknowledges: (step) => {
    const request = getReceived(step)?.message;
    const reply = step.sent.at(-1)?.message;
    if (request?.type !== 'AppendEntriesRequest' || reply?.type !== 'AppendEntriesResponse' || !reply.success)
      return false;
    // The copy says it, if the reply covers just what was added.
    return reply.matchIndex !== getLogChange(step).added?.last && reply.matchIndex > 0 && { index: reply.matchIndex };
  },
  matchIndex: (step, { name }) => {
    const { was, is } = getServerStates(step) ?? {};
    const follower = getReceived(step)?.from;
    if (was?.role !== 'leader' || is?.role !== 'leader' || follower === undefined) return false;
    const index = is.matchIndex[follower] ?? 0;
    // The copies are not in doubt where only the commit is wrong.
    const isWrongCommit = step.facts.some((fact) => fact.type === 'CommitDecided' && isAgainstRaft(fact.decision));
    const isInDoubt =
      (step.isDeviation && !isWrongCommit) || step.violations.some(({ invariant }) => invariant === 'matchIndexIsTrue');
    return isInDoubt && index !== (was.matchIndex[follower] ?? 0) && { follower: name(follower), index };
  },
  answers: (step, { name }) => {
    const done = step.sent.find(
      ({ message }) => message.type === 'ClientResponse' && message.status === 'ok' && !message.read,
    );
    return step.isDeviation && done !== undefined && getLeaderCommit(step) === null && { client: name(done.to) };
  },
};

/** Describes what the steps that go against Raft or violate an invariant change. */
export function describeDetails({ steps }: StoryRow, context: StoryTextContext): string[] {
  const wrong = steps.filter(isWrongStep);
  const { details } = context.texts.story;
  return (Object.keys(DETAIL_READERS) as (keyof typeof details)[]).flatMap((name) =>
    describeTogether(
      wrong,
      context,
      (step) => DETAIL_READERS[name](step, context),
      (values, who) => fillTemplateUnchecked(details[name], { ...values, ...who }),
    ),
  );
}
