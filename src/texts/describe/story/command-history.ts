import type { CommandFate } from '#story/commands/fate.ts';
import type { CommandHistory, CommandRow } from '#story/commands/history.ts';
import { fillTemplate } from '../../template.ts';
import { formatListWithAnd } from '../events/event-context.ts';
import { nameHosts, nameOperations, type StoryTextContext } from './context.ts';
import { describeFacts } from './story.ts';

/** Says what has become of a command, and then what holds it up or did. */
export function describeCommandOutcome(history: CommandHistory, context: StoryTextContext): string[] {
  const command = nameOperations([history.command.operation], context);
  const client = context.name(history.command.client);
  const fate = describeFate(history.fate, { command, client }, context);
  return history.obstacle === null ? [fate] : [fate, ...describeObstacle(history, history.obstacle, command, context)];
}

export function describeCommandRow({ facts }: CommandRow, context: StoryTextContext): string {
  return describeFacts(facts, context).filter(Boolean).join(context.texts.betweenSentences);
}

function describeFate(
  fate: CommandFate,
  names: { readonly command: string; readonly client: string },
  context: StoryTextContext,
): string {
  const { fates } = context.texts.commandHistory;
  switch (fate.kind) {
    case 'committed': {
      const indexes = formatListWithAnd(fate.indexes.map(String), context.texts);
      const values = { ...names, indexes, count: fate.indexes.length };
      if (fate.isErased) return fillTemplate(fates.committedAndErased, names);
      return fillTemplate(fate.isKnown ? fates.committed : fates.committedUnknown, values);
    }
    case 'replaced': {
      const { rival, index, isFinal } = fate;
      const { rivals } = context.texts.commandHistory;
      const isNamed = rival.label !== null && rival.label !== names.command;
      const values = { rival: isNamed ? rival.label : rivals.unnamed, index: rival.index };
      const reason = fillTemplate(rival.index === index ? rivals.sameIndex : rivals.newerTerm, values);
      return fillTemplate(isFinal ? fates.lost : fates.replaced, { ...names, reason });
    }
    case 'stored':
      return fillTemplate(fates.stored, { ...names, ...nameHosts(fate.holders, context), index: fate.index });
    case 'erased':
    case 'unappended':
      return fillTemplate(fates[fate.kind], names);
    case 'read':
      return fillTemplate(fate.isAnswered ? fates.answered : fates.unanswered, names);
  }
}

function describeObstacle(
  { fate }: CommandHistory,
  obstacle: NonNullable<CommandHistory['obstacle']>,
  command: string,
  context: StoryTextContext,
): string[] {
  const { obstacles } = context.texts.commandHistory;
  const tense = obstacle.isCurrent ? obstacles.current : obstacles.past;
  const values = { server: context.name(obstacle.server), command };
  const isRead = fate.kind === 'read';

  switch (obstacle.kind) {
    case 'noMajority': {
      const { cutOff, stopped, isPartition } = obstacle;
      const sentences = [fillTemplate(isRead ? tense.unconfirmed : tense.noMajority, values)];
      const cut = { ...values, ...nameHosts(cutOff, context) };
      if (cutOff.length > 0) sentences.push(fillTemplate(isPartition ? tense.partition : tense.cutOff, cut));
      if (stopped.length > 0) sentences.push(fillTemplate(tense.stopped, nameHosts(stopped, context)));
      return sentences;
    }
    case 'frozen':
      return [fillTemplate(tense.frozen, values)];
    case 'crashed':
      return [fillTemplate(isRead ? obstacles.crashedBeforeAnswer : obstacles.crashedBeforeCommit, values)];
    case 'noOwnEntry':
      return [fillTemplate(isRead ? obstacles.readNeedsOwnEntry : obstacles.needsOwnEntry, values)];
    case 'undelivered':
      return [fillTemplate(obstacle.isReceiverDown ? obstacles.receiverDown : obstacles.requestLost, values)];
  }
}
