import { groupBy } from '#base/arrays.ts';
import type { WriteDecision } from '#story/commands/decision.ts';
import type { CommandFate } from '#story/commands/fate.ts';
import type { CommandHistory, CommandRow } from '#story/commands/history.ts';
import { fillTemplate } from '../../template.ts';
import type { TextContext } from '../../types.ts';
import { formatListWithAnd } from '../events/event-context.ts';
import { nameOperation } from '../phrases.ts';
import { nameHosts, type StoryTextContext } from './context.ts';
import { describeFacts } from './story.ts';

interface Names {
  readonly command: string;
  readonly client: string;
}

/** Says what has become of a command, and then what holds it up or did. Of a read, the value is the news. */
export function describeCommandOutcome(history: CommandHistory, context: StoryTextContext): string[] {
  const facts = history.rows.flatMap((row) => row.facts);
  const answer = facts.find((fact) => fact.kind === 'finishes' && fact.isRead && fact.outcome === 'ok');
  if (answer !== undefined) return describeFacts([answer], context);

  const names = {
    command: nameOperation(history.command.operation),
    client: context.name(history.command.client),
  };
  const obstacles = history.obstacles.flatMap((obstacle) => describeObstacle(obstacle, history.fate, names, context));
  return [describeFate(history.fate, names, context), ...describeSkippedEntries(facts, context), ...obstacles];
}

/** A committed command reads as a success, so the outcome has to say where the state machine did not run it. */
function describeSkippedEntries(facts: CommandRow['facts'], { name, texts }: StoryTextContext): string[] {
  const skips = facts.flatMap((fact) => {
    const [server] = fact.hosts;
    if (fact.kind !== 'event' || fact.event.type !== 'CommandExpired' || server === undefined) return [];
    return { server: name(server), index: fact.event.index };
  });
  // A leader that replays its log skips the same entry again.
  return groupBy(skips, ({ index }) => index).map(([first]) => fillTemplate(texts.commandHistory.fates.skipped, first));
}

export function describeCommandRow({ facts, decision }: CommandRow, context: StoryTextContext): string {
  // The sentence about the deciding copy says who stores the entry.
  const told = decision?.kind === 'copy' ? facts.filter(({ kind }) => kind !== 'stores') : facts;
  const sentences = describeFacts(told, context).filter(Boolean);
  if (decision !== undefined) sentences.push(...describeDecision(decision, facts, context));
  return sentences.join(context.texts.betweenSentences);
}

function describeDecision(decision: WriteDecision, facts: CommandRow['facts'], { texts, name }: TextContext): string[] {
  const { decisions } = texts.commandHistory;
  const command = nameOperation(decision.operation);
  switch (decision.kind) {
    case 'copy':
      return [fillTemplate(decisions.copy, { command, server: name(decision.server) }), decisions.isSafe];
    case 'laterEntry':
      return [fillTemplate(decisions.laterEntry, { command }), decisions.isSafe];
    case 'commit': {
      const sentences = facts.some(({ kind }) => kind === 'commits')
        ? []
        : [fillTemplate(decisions.commit, { command })];
      if (decision.isFinal) sentences.push(decisions.isSafe);
      return sentences;
    }
    case 'ruledOut':
      return [fillTemplate(decisions.ruledOut, { command, index: decision.index })];
  }
}

function describeFate(fate: CommandFate, names: Names, context: StoryTextContext): string {
  const { fates } = context.texts.commandHistory;
  switch (fate.kind) {
    case 'committed': {
      const indexes = formatListWithAnd(fate.indexes.map(String), context.texts);
      const values = { ...names, indexes, count: fate.indexes.length };
      if (fate.isErased) return fillTemplate(fates.committedAndErased, names);
      return fillTemplate(fate.isKnown ? fates.committed : fates.committedUnknown, values);
    }
    case 'replaced': {
      const { rival, rivalCommand, index, isFinal } = fate;
      const { rivals } = context.texts.commandHistory;
      const rivalName = rivalCommand?.kind === 'client' ? nameOperation(rivalCommand.operation) : null;
      const isNamed = rivalName !== null && !rival.isLabelShared && rivalName !== names.command;
      const values = { rival: isNamed ? rivalName : rivals.unnamed, index: rival.index };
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
  obstacle: CommandHistory['obstacles'][number],
  fate: CommandFate,
  names: Names,
  context: StoryTextContext,
): string[] {
  const { obstacles } = context.texts.commandHistory;
  const tense = obstacle.isCurrent ? obstacles.current : obstacles.past;
  const values = { ...names, server: context.name(obstacle.server) };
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
    case 'diskHangs':
      return [fillTemplate(obstacles.diskHangs, values)];
    case 'crashed':
      return [fillTemplate(isRead ? obstacles.crashedBeforeAnswer : obstacles.crashedBeforeCommit, values)];
    case 'noOwnEntry':
      return [fillTemplate(isRead ? obstacles.readNeedsOwnEntry : obstacles.needsOwnEntry, values)];
    case 'turnedAway':
      return [fillTemplate(obstacles[obstacle.status], values)];
    case 'replyLost':
    case 'steppedDown':
      return [fillTemplate(obstacles[obstacle.kind], values)];
    case 'undelivered':
      return [fillTemplate(obstacle.isReceiverDown ? obstacles.receiverDown : obstacles.requestLost, values)];
  }
}
