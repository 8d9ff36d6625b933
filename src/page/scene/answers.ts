import { formatSceneRef, resolveMergedScene } from '#scenario/library/playlist.ts';
import { persistedWork } from '../store/persisted-work.ts';

/** Whether each question was answered correctly, by scene and stop. */
interface AnswerResults {
  readonly [scene: string]: { readonly [stopIndex: number]: boolean };
}

export const persistedAnswers = persistedWork<AnswerResults>('answers', { read, write: JSON.stringify, merge });

function merge(stored: AnswerResults, copy: AnswerResults): AnswerResults {
  const scenes = Object.keys({ ...stored, ...copy });
  return Object.fromEntries(scenes.map((scene) => [scene, { ...stored[scene], ...copy[scene] }]));
}

function read(text: string | null): AnswerResults {
  const parsed: unknown = JSON.parse(text ?? '{}');
  const scenes = typeof parsed === 'object' && parsed !== null ? Object.entries(parsed as AnswerResults) : [];
  // Migrates the answers of a scene that has become a variant of another scene.
  const current = (name: string): string => formatSceneRef(resolveMergedScene({ id: name, variant: null }));
  return Object.fromEntries(scenes.map(([name, given]) => [current(name), given]));
}

export function getSceneAnswerKey(id: string, variant: string | null): string {
  return variant === null ? id : `${id}/${variant}`;
}

export function saveAnswerResult(id: string, variant: string | null, stopIndex: number, isRight: boolean): void {
  const name = getSceneAnswerKey(id, variant);
  persistedAnswers.update((all) => ({ ...all, [name]: { ...all[name], [stopIndex]: isRight } }));
}
