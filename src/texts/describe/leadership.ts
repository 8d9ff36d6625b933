import type {
  LeadershipStatus,
  StallCause,
  UnavailableVoters,
  VoterUnavailableReason,
} from '#analysis/preconditions/stall.ts';
import { groupBy } from '#base/arrays.ts';
import { assertNever } from '#base/assert.ts';
import { majorityOf, type ServerId } from '#raft/configuration.ts';
import { fillTemplate, fillTemplateUnchecked } from '../template.ts';
import type { TextContext } from '../types.ts';
import { formatHostList } from './events/event-context.ts';

const STOPPED: readonly VoterUnavailableReason[] = ['crashed', 'frozen', 'neverStarted', 'hanging', 'emptied'];

/** Describes which servers lead and whether they can make progress. */
export function describeLeadership({ leaders, candidates, cause }: LeadershipStatus, context: TextContext): string {
  const { leadership, narration, betweenSentences } = context.texts;
  const sentences = describeLeaders(leaders, context);
  if (leaders.length === 0) sentences.push(leadership.none);
  // If there are leaders, omit causes about connectivity: their sentences already say which servers they reach.
  if (cause !== null && (leaders.length === 0 || cause.key === 'tooFewRun'))
    sentences.push(describeStallCause(cause, context));
  else if (candidates.length > 0) sentences.push(narration.candidates(candidates.map(context.name)));
  return sentences.join(betweenSentences);
}

/** Gives each leader a sentence. Leaders of the same term share one, since none of them works as a leader should. */
export function describeLeaders(leaders: LeadershipStatus['leaders'], context: TextContext): string[] {
  const { leadership } = context.texts;
  return groupBy(leaders, ({ term }) => term).map((rivals) => {
    const [{ server, term, answers, state }] = rivals;
    const names = formatHostList(
      rivals.map((rival) => rival.server),
      context,
    );
    if (rivals.length > 1) return fillTemplate(leadership.rivals, { names, term });

    const values = { server: context.name(server), term, answers: formatHostList(answers, context) };
    return fillTemplate(leadership.leaders[state], values);
  });
}

export function describeStallCause(cause: StallCause, context: TextContext): string {
  const { leadership, betweenSentences } = context.texts;
  const text = describeCause(cause, context);
  if (!('joint' in cause)) return text;
  const halves = { old: formatHostList(cause.joint.old, context), voters: formatHostList(cause.joint.voters, context) };
  return fillTemplate(leadership.causes.joint, halves) + betweenSentences + text;
}

function describeCause(cause: StallCause, context: TextContext): string {
  const { causes } = context.texts.leadership;
  const names = (ids: readonly ServerId[]): string => formatHostList(ids, context);
  switch (cause.key) {
    case 'tooFewRun': {
      const { half, voters } = cause;
      const values = { needed: majorityOf(voters.length), all: voters.length, voters: names(voters) };
      const template = half === null ? causes.tooFewRun : half === 'new' ? causes.tooFewNew : causes.tooFewOld;
      return [fillTemplateUnchecked(template, values), ...describeUnavailable(cause, context)].join(
        context.texts.betweenSentences,
      );
    }
    case 'split': {
      const sentences = cause.reach.flatMap(({ server: id, others, unheard }) => {
        const values = { server: context.name(id), others: names(others), unheard: names(unheard) };
        const oneWay =
          unheard.length === 0 ? [] : [fillTemplate(causes.reachesOneWay, { ...values, count: unheard.length })];
        if (others.length > 0) return [fillTemplate(causes.reaches, values), ...oneWay];
        return oneWay.length > 0 ? oneWay : [fillTemplate(causes.reachesNobody, values)];
      });
      return [causes.split, ...describeUnavailable(cause, context), ...sentences].join(context.texts.betweenSentences);
    }
    case 'outdated': {
      const { able, newer } = cause;
      const values = { able: names(able), count: able.length, newer: names(newer), others: newer.length };
      return fillTemplate(causes.outdated, values);
    }
    case 'heldBack': {
      const { leader, hears, answers } = cause;
      const values = {
        leader: context.name(leader),
        hears: names(hears),
        count: hears.length,
        answers: names(answers),
      };
      return answers.length === 0 ? fillTemplate(causes.heldBackAlone, values) : fillTemplate(causes.heldBack, values);
    }
    case 'leaderHangs':
      return fillTemplate(causes.leaderHangs, { leader: context.name(cause.leader) });
    case 'timersStopped':
      return fillTemplate(causes.timersStopped, { names: names(cause.servers), count: cause.servers.length });
    default:
      return assertNever(cause);
  }
}

export function describeUnavailable(voters: UnavailableVoters, context: TextContext): string[] {
  return STOPPED.filter((state) => voters[state].length > 0).map((state) =>
    fillTemplate(context.texts.leadership.causes[state], {
      names: formatHostList(voters[state], context),
      count: voters[state].length,
    }),
  );
}
