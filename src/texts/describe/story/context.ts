import { chooseEntryName, type EntryName, listLogs } from '#analysis/logs/entry-name.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Operation } from '#raft/command.ts';
import type { Configuration } from '#raft/configuration.ts';
import type { Log } from '#raft/log.ts';
import type { RuleSources } from '#story/custom-rules.ts';
import { findInstalledSnapshot } from '#story/erasures.ts';
import type { Objection } from '#story/reasons.ts';
import { type EntrySpan, getLogChange, type StoryStep } from '#story/story-step.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { fillTemplate, fillTemplateUnchecked } from '../../template.ts';
import type { TextContext } from '../../types.ts';
import { formatEntryIndexes, formatEntryName } from '../entry-name.ts';
import { formatHostList, formatListWithAnd } from '../events/event-context.ts';
import { nameOperation } from '../phrases.ts';
import { toTemplateValues } from '../template-values.ts';

export interface StoryTextContext extends TextContext {
  readonly timeline: Timeline;
  /** An entry's name must fit no other entry of these logs. */
  readonly logsInSight?: readonly Log[];
  /** Names entries by their index, for a figure of the article that shows no commands. */
  readonly namesByIndex?: boolean;
  /** The sources of the run's custom rules. With them, a note quotes the values that such a rule compared. */
  readonly rules?: RuleSources | undefined;
}

/** The placeholders for the servers that a sentence is about. */
export interface Subjects {
  readonly who: string;
  readonly count: number;
}

export function nameHosts(hosts: readonly (Address | null)[], context: StoryTextContext): Subjects {
  const distinct = [...new Set(hosts)].filter((host) => host !== null).sort((a, b) => a - b);
  return { who: formatHostList(distinct, context), count: distinct.length };
}

export function countEntries({ first, last }: EntrySpan): number {
  return last - first + 1;
}

/**
 * Adds the logs that a reader sees beside a sentence about these steps: all logs after the last one, and each log that
 * one of them has shortened, because a row also draws the removed entries.
 */
export function withLogsOf<Context extends StoryTextContext>(steps: readonly StoryStep[], context: Context): Context {
  const logs = new Set(context.logsInSight);
  for (const log of listLogs({ hosts: steps.at(-1)?.hosts ?? [] })) logs.add(log);

  for (const step of steps) {
    const former = getRaftState(step.before)?.log;
    const isShortened = getLogChange(step).removed !== null || findInstalledSnapshot(step) !== null;
    if (former !== undefined && isShortened) logs.add(former);
  }
  return { ...context, logsInSight: [...logs] };
}

export function chooseName(span: EntrySpan, { logsInSight = [], namesByIndex }: StoryTextContext): EntryName {
  const name = chooseEntryName(span, logsInSight);
  return namesByIndex === true ? { ...name, commands: null } : name;
}

/** Names entries by their commands, or else by their indexes and, where needed, their terms. */
export function nameEntries(span: EntrySpan, context: StoryTextContext): string {
  return formatEntryName(chooseName(span, context), context.texts);
}

/**
 * Names entries that are removed. A configuration among them is not "the new configuration", so it is named by its
 * index.
 */
export function nameRemovedEntries(span: EntrySpan, context: StoryTextContext): string {
  const name = chooseName(span, context);
  const hasNew = name.commands?.some(
    (command) => command.kind === 'configuration' && command.configuration.old === null,
  );
  return hasNew === true ? formatEntryIndexes(name, context.texts) : formatEntryName(name, context.texts);
}

/** Names removed entries at the start of a sentence. A command keeps its case, and any other name gets a capital. */
export function nameAsSubject(span: EntrySpan, context: StoryTextContext): string {
  const name = nameRemovedEntries(span, context);
  const startsWithCommand =
    chooseName(span, context).commands?.[0]?.kind === 'client' && name !== nameIndexes(span, context);
  return startsWithCommand ? name : name.charAt(0).toUpperCase() + name.slice(1);
}

export function nameIndexes(span: EntrySpan, context: StoryTextContext): string {
  return formatEntryIndexes(chooseName(span, context), context.texts);
}

/** The custom rule that takes the place of Raft's comparison, for each objection that one can replace. */
const REPLACING_RULES: { readonly [Kind in Objection['kind']]?: 'vote' | 'accept' } = {
  voted: 'vote',
  votedForItself: 'vote',
  olderLog: 'vote',
  shorterLog: 'vote',
  missingEntry: 'accept',
  otherEntry: 'accept',
};

/** Whether an objection is only Raft's. Edited code or a custom rule may refuse without comparing those values. */
export function isOnlyRaftsReason({ kind }: Objection, { timeline: { spec } }: StoryTextContext): boolean {
  const rule = REPLACING_RULES[kind];
  return !hasKnownHandlers(spec) || (rule !== undefined && spec.rules?.[rule] !== undefined);
}

export function nameConfiguration({ voters, learners, old }: Configuration, context: StoryTextContext): string {
  const { entries } = context.texts.story;
  const format = (servers: readonly Address[]): string => `{${servers.map(context.name).join(', ')}}`;
  const configuration =
    old === null
      ? fillTemplate(entries.configuration, { voters: format(voters) })
      : fillTemplate(entries.joint, { old: format(old), voters: format(voters) });
  if (learners.length === 0) return configuration;
  const { who, count } = nameHosts(learners, context);
  return fillTemplate(entries.withLearners, { configuration, learners: who, count });
}

/** Completes a statement about `count` receivers with their reason against the request of `sender`, if there is one. */
export function addObjection(
  statement: string,
  objection: Objection | null,
  { sender, count }: { readonly sender: string; readonly count: number },
  { name, texts }: StoryTextContext,
): string {
  if (objection === null) return statement + texts.fullStop;
  const values = { ...toTemplateValues(objection, name), sender, count };
  const reason = fillTemplateUnchecked(texts.story.objections[chooseObjectionKey(objection)], values);
  return fillTemplate(texts.story.because, { statement, reason });
}

function chooseObjectionKey(objection: Objection): keyof StoryTextContext['texts']['story']['objections'] {
  if (objection.kind !== 'olderLog' && objection.kind !== 'shorterLog') return objection.kind;
  const key = objection.kind === 'olderLog' && objection.theirs === 0 ? 'emptyLog' : objection.kind;
  return objection.isOutdated === true ? `${key}Then` : key;
}

/** More commands than this are only counted. */
const MAX_NAMED_COMMANDS = 3;

export function nameOperations(operations: readonly Operation[], { texts }: StoryTextContext): string {
  const { clients } = texts.story;
  const labels = operations.map(nameOperation);
  const isCounted = labels.length > MAX_NAMED_COMMANDS || new Set(labels).size < labels.length;
  return isCounted ? fillTemplate(clients.several, { size: labels.length }) : formatListWithAnd(labels, texts);
}

/** Returns the word for a line of the run's script. Under edited code, "line" means a line of the code. */
export function getScriptLineLabel({ timeline, texts }: StoryTextContext): string {
  return timeline.spec.code === undefined ? texts.story.line : texts.story.scriptStep;
}
