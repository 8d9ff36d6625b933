import { CUSTOM_RULE_NAMES, type CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { type SavedPiece, savedRules } from '#page/store/saved-work.ts';
import { appStore } from '#page/store/store.ts';
import { getRuleLabels } from '../texts/labels.ts';
import type { RuleEditorState } from './editor-store.ts';
import { solvedRules } from './solved-rules.ts';

/** Keeps what is typed into the rule editor in "Your work", valid or not. A piece's ID says which editor it is from. */

type RuleOwner = Pick<RuleEditorState, 'name' | 'isExercise'>;

function getIdPrefix({ name, isExercise }: RuleOwner): string {
  return `${name} ${isExercise ? 'exercise' : 'run'} `;
}

export function parseRuleId(id = ''): RuleOwner | null {
  const [written, place] = id.split(' ');
  const name = CUSTOM_RULE_NAMES.find((ruleName) => ruleName === written);
  return name === undefined ? null : { name, isExercise: place === 'exercise' };
}

function listTypedRules(owner: RuleOwner): SavedPiece[] {
  return savedRules.get().filter(({ id }) => id?.startsWith(getIdPrefix(owner)));
}

export function findLatestAnswer(name: CustomRuleName): string | undefined {
  return listTypedRules({ name, isExercise: true })[0]?.text;
}

/** An edit replaces the text that it started from, unless that has solved the exercise. */
export function saveTypedRule(editor: RuleEditorState, text: string): void {
  const { name, source } = editor;
  if (text === source) return;

  const savedAtMs = Date.now();
  const isSolution = solvedRules.get()[name] === source;
  const edited = isSolution ? undefined : listTypedRules(editor).find((piece) => piece.text === source);
  const id = edited?.id ?? getIdPrefix(editor) + crypto.getRandomValues(new Uint32Array(1)).join('');
  const labels = getRuleLabels(appStore.getState().language);
  const title = labels.typedRule(labels.rules[name], text);
  savedRules.update((pieces) => [{ id, text, title, savedAtMs }, ...pieces.filter((piece) => piece.id !== id)]);
}
