import { formatCommand } from '../../engine/cluster/command-text.ts';
import type { EditProblem, ServerEdit } from '../../engine/cluster/edit.ts';
import { fill } from '../text.ts';
import { type Scene, type SomeTellers, tell } from './scene.ts';

/** What was set, and to what: `nextIndex[S2] = 3`. */
export function editText(edit: ServerEdit, scene: Pick<Scene, 'name' | 'texts'>): string {
  const { editTexts } = scene.texts;
  if (edit.field === 'log' && edit.value === null) return fill(editTexts.logCut, edit);
  if (edit.field === 'contents' && edit.value === null) return fill(editTexts.keyRemoved, edit);
  return `${placeText(edit, scene)} = ${valueText(edit, scene)}`;
}

function valueText(
  edit: ServerEdit,
  { name, texts: { editTexts, betweenNames } }: Pick<Scene, 'name' | 'texts'>,
): string {
  switch (edit.field) {
    case 'votedFor':
    case 'leaderId':
      return edit.value === null ? editTexts.nobody : name(edit.value);
    case 'votes':
      return edit.value.map(name).join(betweenNames) || editTexts.none;
    case 'log':
      if (edit.value === null) return editTexts.none;
      return fill(editTexts.entry, { command: formatCommand(edit.value.command), term: edit.value.term });
    default:
      return String(edit.value);
  }
}

function placeText(edit: ServerEdit, { name, texts }: Pick<Scene, 'name' | 'texts'>): string {
  switch (edit.field) {
    case 'nextIndex':
    case 'matchIndex':
      return `${edit.field}[${name(edit.of)}]`;
    case 'log':
      return `log[${edit.index}]`;
    case 'contents':
      return fill(texts.editTexts.key, edit);
    default:
      return edit.field;
  }
}

/** Why a value cannot be that, and what it can be. */
export function editProblemText(
  edit: ServerEdit,
  problem: EditProblem,
  scene: Pick<Scene, 'who' | 'name' | 'texts'>,
): string {
  const { problems } = scene.texts.editTexts;
  const values = { who: scene.who, place: placeText(edit, scene), low: 0, high: 0, ...problem };
  const nothingLeft = problem.reason === 'committed' && problem.low > problem.high;
  const isIndex = problem.reason === 'outside' && edit.field === 'log';
  return fill(problems[nothingLeft ? 'allCommitted' : isIndex ? 'outsideLog' : problem.reason], values);
}

export const editEvents = {
  EditedByHand: ({ edit }, scene) => tell('EditedByHand', { edit: editText(edit, scene) }),
  EditRefused: ({ edit, problem }, scene) => tell('EditRefused', { problem: editProblemText(edit, problem, scene) }),
} satisfies SomeTellers;
