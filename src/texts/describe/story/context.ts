import { formatCommandLabel, formatOperation } from '#engine/cluster/command-text.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Command, Operation } from '#raft/command.ts';
import type { Configuration } from '#raft/configuration.ts';
import type { RuleSources } from '#story/custom-rules.ts';
import type { Objection } from '#story/reasons.ts';
import type { EntrySpan } from '#story/story-step.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { fillTemplate, fillTemplateUnchecked } from '../../template.ts';
import type { TextContext } from '../../types.ts';
import { formatHostList, formatListWithAnd } from '../events/event-context.ts';
import { nameOperation } from '../phrases.ts';
import { toTemplateValues } from '../template-values.ts';

export interface StoryTextContext extends TextContext {
  readonly timeline: Timeline;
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

export function countEntries({ first, last }: EntrySpan): number {
  return last - first + 1;
}

/** Quotes what would not read as a command: a read, and the bare numbers that traces often use. */
function nameCommand(command: Command): string {
  const isRead = command.kind === 'client' && command.operation.kind === 'get';
  const label = isRead ? formatOperation(command.operation) : formatCommandLabel(command);
  return /^\p{L}\S*$/u.test(label) ? label : `“${label}”`;
}

/** Names a span's first command if the entry before it has the same one. */
export function nameRepeatedCommand({ log, first }: EntrySpan): string | null {
  const command = log.entryAt(first)?.command;
  const previous = log.entryAt(first - 1)?.command;
  if (command?.kind !== 'client' || previous?.kind !== 'client') return null;
  return nameCommand(command) === nameCommand(previous) ? nameCommand(command) : null;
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
  // A command that is in the log twice would seem to be copied and committed twice.
  const repeatsPrevious = nameRepeatedCommand(span) !== null;
  const isUnclear = new Set(labels).size < size || repeatsPrevious || context.namesByIndex === true;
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
  const key = objection.kind === 'olderLog' && objection.theirs === 0 ? 'emptyLog' : objection.kind;
  const reason = fillTemplateUnchecked(texts.story.objections[key], values);
  return fillTemplate(texts.story.because, { statement, reason });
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
