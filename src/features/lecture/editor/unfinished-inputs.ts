import { useAppState } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { isClaimChoice, type StopJson } from '#scenario/types.ts';
import { type Answers, updateSceneEditor } from '../editor-state.ts';

/**
 * A formula or a wrong answer enters its stop only when it is valid. Until then, what the author has typed is in the
 * editor's state, which outlasts a reload and a visit to another stop.
 */

/** One of the fields of a stop that accept only valid input. */
export interface CheckedField {
  readonly key: string;
  /** What the stop has for it. */
  readonly value: string;
}

/** Returns the key of a stop's field. A stop's index changes when others are added, so its moment identifies it. */
function toKey({ at, afterStep, when }: StopJson, name: string): string {
  return JSON.stringify([at, afterStep, when, name]);
}

function toField(stop: StopJson, name: string, value: string): CheckedField {
  return { key: toKey(stop, name), value };
}

export function getChoiceField(stop: StopJson, index: number): CheckedField {
  const choice = stop.choices?.[index];
  return toField(stop, `choice ${index}`, choice !== undefined && isClaimChoice(choice) ? choice.holds : '');
}

export function getTapField(stop: StopJson): CheckedField {
  const { tap = { servers: '' } } = stop;
  return toField(stop, 'tap', 'index' in tap ? tap.index : tap.servers);
}

export function getWrongAnswerField(stop: StopJson, index: number): CheckedField {
  return toField(stop, `reply ${index}`, [stop.tap?.replies?.[index]?.to ?? []].flat().join(', '));
}

/**
 * Returns what the user has typed into a field. Input that was typed over another value is outdated, as after an undo.
 */
function findInput({ sceneEditor }: AppState, { key, value }: CheckedField) {
  const input = sceneEditor?.inputs?.[key];
  return input?.value === value ? input : undefined;
}

export function hasInvalidInput(state: AppState, stop: StopJson): boolean {
  const fields = [
    ...(stop.choices ?? []).map((_, index) => getChoiceField(stop, index)),
    ...(stop.tap?.replies ?? []).map((_, index) => getWrongAnswerField(stop, index)),
    getTapField(stop),
  ];
  return fields.some((field) => findInput(state, field)?.isValid === false);
}

export function useFieldText(field: CheckedField): string {
  return useAppState((state) => findInput(state, field)?.text) ?? field.value;
}

/**
 * Stores what the user has typed into a field. `accepted` is the value that the stop gets for this text, or null if the
 * text is invalid.
 */
export function setFieldText({ key, value }: CheckedField, text: string, accepted: string | null): void {
  const input = { text, value: accepted ?? value, isValid: accepted !== null };
  updateSceneEditor({ inputs: { ...appStore.getState().sceneEditor?.inputs, [key]: input } });
}

/** Keeps a question's answers for when the author switches back to this answer type. */
export function keepFormerAnswers(stop: StopJson, mode: string): void {
  const { formerAnswers } = appStore.getState().sceneEditor ?? {};
  updateSceneEditor({ formerAnswers: { ...formerAnswers, [toKey(stop, mode)]: stop } });
}

export function findFormerAnswers(stop: StopJson, mode: string): Answers | undefined {
  return appStore.getState().sceneEditor?.formerAnswers?.[toKey(stop, mode)];
}
