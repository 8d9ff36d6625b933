import { formatCommand } from '#engine/cluster/command-text.ts';
import type { EditProblem, ServerEdit } from '#engine/cluster/edit.ts';
import type { CodeFailure } from '#engine/cluster/types.ts';
import { fillTemplate } from '../template.ts';
import type { TextContext } from '../types.ts';
import { chooseEventText, type EventDescriberMap, type EventTextContext } from './events/event-context.ts';

/** Describes a manual edit, such as `nextIndex[S2] = 3`. */
export function describeManualEdit(edit: ServerEdit, context: TextContext): string {
  const { editTexts } = context.texts;
  if (edit.field === 'log' && edit.value === null) return fillTemplate(editTexts.logCut, edit);
  if (edit.field === 'contents' && edit.value === null) return fillTemplate(editTexts.keyRemoved, edit);
  return `${formatEditTarget(edit, context)} = ${formatEditValue(edit, context)}`;
}

function formatEditValue(edit: ServerEdit, { name, texts: { editTexts, betweenNames } }: TextContext): string {
  switch (edit.field) {
    case 'votedFor':
    case 'leaderId':
      return edit.value === null ? editTexts.nobody : name(edit.value);
    case 'votes':
      return edit.value.map(name).join(betweenNames) || editTexts.none;
    case 'log':
      if (edit.value === null) return editTexts.none;
      return fillTemplate(editTexts.entry, { command: formatCommand(edit.value.command), term: edit.value.term });
    default:
      return String(edit.value);
  }
}

function formatEditTarget(edit: ServerEdit, { name, texts }: TextContext): string {
  switch (edit.field) {
    case 'nextIndex':
    case 'matchIndex':
      return `${edit.field}[${name(edit.of)}]`;
    case 'log':
      return `log[${edit.index}]`;
    case 'contents':
      return fillTemplate(texts.editTexts.key, edit);
    default:
      return edit.field;
  }
}

/** Explains why a value was rejected and which values are allowed. */
export function describeEditProblem(
  edit: ServerEdit,
  problem: EditProblem,
  context: Pick<EventTextContext, 'who' | 'name' | 'texts'>,
): string {
  const { problems } = context.texts.editTexts;
  const values = { who: context.who, place: formatEditTarget(edit, context), low: 0, high: 0, ...problem };
  const nothingLeft = problem.reason === 'committed' && problem.low > problem.high;
  const isIndex = problem.reason === 'outside' && edit.field === 'log';
  return fillTemplate(problems[nothingLeft ? 'allCommitted' : isIndex ? 'outsideLog' : problem.reason], values);
}

/** Says what is wrong with a program, before it runs or when it crashes. */
export function describeCodeProblem({ kind, values, message }: CodeFailure, { edits }: TextContext['texts']): string {
  const template = edits.codeProblem(kind);
  return template === null ? message : fillTemplate(template, values);
}

export const editEventDescribers = {
  EditedByHand: ({ edit }, context) => chooseEventText('EditedByHand', { edit: describeManualEdit(edit, context) }),
  EditRefused: ({ edit, problem }, context) =>
    chooseEventText('EditRefused', { problem: describeEditProblem(edit, problem, context) }),
  CodeFailed: ({ line, source, failure }, { texts }) =>
    chooseEventText('CodeFailed', { line, source, problem: describeCodeProblem(failure, texts) }),
} satisfies EventDescriberMap;
