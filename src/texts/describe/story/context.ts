import { groupBy } from '../../../base/arrays.ts';
import { formatCommandLabel, formatOperation } from '../../../engine/cluster/command-text.ts';
import type { TraceEvent } from '../../../engine/cluster/types.ts';
import type { Address } from '../../../engine/simulation/types.ts';
import type { Command } from '../../../raft/command.ts';
import type { Configuration } from '../../../raft/configuration.ts';
import type { RuleSources } from '../../../run/story/custom-rules.ts';
import type { Objection } from '../../../run/story/reasons.ts';
import type { EntrySpan, StoryStep } from '../../../run/story/story-step.ts';
import type { Timeline } from '../../../run/timeline/timeline.ts';
import { fillTemplate, fillTemplateUnchecked } from '../../text.ts';
import type { TextTemplates } from '../../texts.ts';
import type { HostNamer } from '../../types.ts';
import { formatHostList, formatListWithAnd } from '../event-context.ts';
import { describeEvent } from '../events.ts';
import { toTemplateValues } from '../template-values.ts';

export interface StoryTextContext {
  readonly timeline: Timeline;
  readonly name: HostNamer;
  readonly texts: TextTemplates;
  /** Names entries by their index, for a picture whose cells are too narrow for commands. */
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

/**
 * Says each thing once for all hosts that do it. `read` returns what a step does, as plain data, or null. Steps with
 * equal data share one sentence.
 */
export function describeTogether<Data>(
  steps: readonly StoryStep[],
  context: StoryTextContext,
  read: (step: StoryStep) => Data | null | undefined | false,
  describe: (data: Data, subjects: Subjects) => string,
  getHost = (step: StoryStep): Address | null => step.host,
): string[] {
  const found = steps.flatMap((step) => {
    const data = read(step);
    return data === null || data === undefined || data === false ? [] : [{ data, host: getHost(step) }];
  });
  return groupBy(found, ({ data }) => JSON.stringify(data)).map((group) => {
    const hosts = group.map(({ host }) => host);
    return describe(group[0].data, nameHosts(hosts, context));
  });
}

export function countEntries({ first, last }: EntrySpan): number {
  return last - first + 1;
}

/** Quotes what would not read as a command: a read, and the bare numbers that traces often use. */
function nameCommand(command: Command): string {
  const isRead = command.kind === 'client' && command.operation.kind === 'get';
  const label = isRead ? formatOperation(command.operation) : formatCommandLabel(command);
  return /^\p{L}\S*$/u.test(label) ? label : `“${label}”`;
}

/** More entries than this are named by their indexes. */
const MAX_NAMED_ENTRIES = 2;

/** Names entries as their cells show them: `x=1 and x=2`, or else `entries 3 to 7`. */
export function nameEntries(span: EntrySpan, context: StoryTextContext): string {
  const size = countEntries(span);
  if (size > MAX_NAMED_ENTRIES) return nameIndexes(span, context);
  const commands = Array.from({ length: size }, (_, offset) => span.log.entryAt(span.first + offset)?.command);
  const [only] = commands;
  const { newConfiguration, jointConfiguration } = context.texts.story.entries;
  if (size === 1 && only?.kind === 'configuration')
    return only.configuration.old === null ? newConfiguration : jointConfiguration;
  const labels = commands.flatMap((command) => (command?.kind === 'client' ? nameCommand(command) : []));
  const isUnclear = new Set(labels).size < size || context.namesByIndex === true;
  return isUnclear ? nameIndexes(span, context) : formatListWithAnd(labels, context.texts);
}

/** A configuration that is removed is not the new one, so it is named by its index. */
export function nameRemovedEntries(span: EntrySpan, context: StoryTextContext): string {
  const isConfiguration = span.log.entryAt(span.first)?.command.kind === 'configuration';
  return isConfiguration ? nameIndexes(span, context) : nameEntries(span, context);
}

export function nameIndexes({ first, last }: EntrySpan, { texts }: StoryTextContext): string {
  const { entry, pair, range } = texts.story.entries;
  return fillTemplate(first === last ? entry : last === first + 1 ? pair : range, { first, last });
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
  const reason = fillTemplateUnchecked(texts.story.objections[objection.kind], values);
  return fillTemplate(texts.story.because, { statement, reason });
}

/** Describes events with their usual titles, and says once what several hosts do alike. */
export function describeAlike(
  events: readonly Pick<TraceEvent, 'server' | 'fact'>[],
  context: StoryTextContext,
): string[] {
  const { name, texts } = context;
  return groupBy(events, ({ fact }) => JSON.stringify(fact)).map(([first, ...others]) => {
    const sentence = describeEvent(first, name, texts, null).title + texts.fullStop;
    const hosts = others.map(({ server }) => server).filter((server) => server !== first.server);
    if (hosts.length === 0) return sentence;
    return fillTemplate(texts.story.messages.likewise, { ...nameHosts(hosts, context), sentence });
  });
}
