import { formatSceneRef, resolveMergedScene } from '../../run/scenario/playlist.ts';
import { keptValue } from './kept.ts';

/** What was answered right and wrong, by scene. */
interface KeptAnswers {
  readonly [scene: string]: { readonly [beat: number]: boolean };
}

export const answers = keptValue<KeptAnswers>('answers', read, JSON.stringify);

function read(text: string | null): KeptAnswers {
  const kept: unknown = JSON.parse(text ?? '{}');
  const scenes = typeof kept === 'object' && kept !== null ? Object.entries(kept as KeptAnswers) : [];
  // Answers go with a scene that has become a variant of another one.
  const current = (name: string): string => formatSceneRef(resolveMergedScene({ id: name, variant: null }));
  return Object.fromEntries(scenes.map(([name, given]) => [current(name), given]));
}

export function nameOfScene(id: string, variant: string | null): string {
  return variant === null ? id : `${id}/${variant}`;
}

export function keepAnswer(id: string, variant: string | null, beat: number, isRight: boolean): void {
  const name = nameOfScene(id, variant);
  answers.change((all) => ({ ...all, [name]: { ...all[name], [beat]: isRight } }));
}
