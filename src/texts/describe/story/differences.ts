import { groupBy } from '#base/arrays.ts';
import { listDifferencesAtStart } from '#story/raft-twin.ts';
import type { DifferenceFromRaft, DifferingValue, EntrySpan } from '#story/story-step.ts';
import { fillTemplate } from '../../template.ts';
import { describeEvent } from '../events/events.ts';
import { getMessageNoun, getTimerLabel } from '../phrases.ts';
import { formatDurationMs } from '../template-values.ts';
import { countEntries, nameEntries, nameHosts, type StoryTextContext } from './context.ts';

/** Writes a value as the code does. */
function formatValue(value: DifferingValue, { name }: StoryTextContext): string {
  if (value === null || typeof value !== 'object') return String(value ?? 'none');
  if ('servers' in value) return `[${value.servers.map(name).join(', ')}]`;
  return value.server === null ? 'none' : name(value.server);
}

/** Says what edited code does on the server `who`, and what the original code would do. */
export function describeDifference(difference: DifferenceFromRaft, who: string, context: StoryTextContext): string {
  const { name, texts } = context;
  const { differences } = texts.story;
  const format = ({ own, raft }: Record<'own' | 'raft', DifferingValue>): Record<'who' | 'own' | 'raft', string> => ({
    who,
    own: formatValue(own, context),
    raft: formatValue(raft, context),
  });
  const nameTimer = (timer: number): string => getTimerLabel(timer, { self: null, name, texts });

  switch (difference.kind) {
    case 'variable': {
      const variable = difference.peer === undefined ? difference.name : `${difference.name}[${name(difference.peer)}]`;
      return fillTemplate(differences.variable, { ...format(difference), variable });
    }
    case 'role': {
      const { roles } = texts.common;
      return fillTemplate(differences.role, { who, own: roles[difference.own], raft: roles[difference.raft] });
    }
    case 'wins':
      return fillTemplate(differences.wins, { who, votes: formatValue({ servers: difference.votes }, context) });
    case 'answer': {
      const answers = difference.isVote ? differences.vote : differences.request;
      return fillTemplate(difference.isYes ? answers.yes : answers.no, { who, to: name(difference.to) });
    }
    case 'keeps': {
      const { entries, replacement } = difference;
      const logsInSight = [...(context.logsInSight ?? []), entries.log, (replacement ?? entries).log];
      const nameSpan = (span: EntrySpan): string => nameEntries(span, { ...context, logsInSight });

      const values = { who, entries: nameSpan(entries), size: countEntries(entries) };
      if (replacement === null) return fillTemplate(differences.keeps, values);
      return fillTemplate(differences.keepsInstead, { ...values, replacement: nameSpan(replacement) });
    }
    case 'adds':
      return fillTemplate(differences.adds, { who, index: difference.entries.first, term: difference.term });
    case 'lacks': {
      const { entries } = difference;
      return fillTemplate(differences.lacks, {
        who,
        entries: nameEntries(entries, context),
        size: countEntries(entries),
      });
    }
    case 'unsaved':
      return fillTemplate(differences.unsaved[difference.what], { who });
    case 'machine':
      return fillTemplate(differences.machine, { ...format(difference), key: difference.key });
    case 'message': {
      const to = nameHosts(difference.receivers, context).who;
      const message = getMessageNoun(difference.message, texts);
      return fillTemplate(differences.messages[difference.change], { who, to, message });
    }
    case 'field': {
      const values = { who, to: name(difference.to), message: getMessageNoun(difference.message, texts) };
      return fillTemplate(differences.field, { ...values, ...format(difference), field: difference.name });
    }
    case 'timer':
      return fillTemplate(differences.timers[difference.change], { who, timer: nameTimer(difference.timer) });
    case 'timeout': {
      const durations = { own: formatDurationMs(difference.ownUs), raft: formatDurationMs(difference.raftUs) };
      return fillTemplate(differences.timeout, { ...durations, who, timer: nameTimer(difference.timer) });
    }
  }
}

/** Tells the crashes of edited code at the start of a run, which has no row, or else its first difference from Raft. */
export function describeCodeAtStart(context: StoryTextContext): string[] {
  const { timeline, name, texts } = context;
  if (timeline.spec.code === undefined) return [];

  const failures = timeline.eventsOf(0).filter(({ fact }) => fact.type === 'CodeFailed');
  if (failures.length > 0)
    return groupBy(failures, ({ fact }) => JSON.stringify(fact)).map(([first, ...others]) => {
      const { sentence } = describeEvent(first, name, texts, null);
      const subjects = nameHosts(
        others.map(({ server }) => server),
        context,
      );
      return others.length === 0 ? sentence : fillTemplate(texts.story.messages.likewise, { ...subjects, sentence });
    });

  if (timeline.spec.code.isOwn) return [];

  const [first] = listDifferencesAtStart(timeline);
  return first === undefined ? [] : [describeDifference(first.difference, name(first.address), context)];
}
