import { path } from './path.ts';

/**
 * The texts that the tool shows before its chunks have loaded. They include the learning path's texts, because those
 * appear in a scene's first headline.
 */
export const labels = {
  onPath: (place: number, all: number) => `Scene ${place} of ${all}`,
  aboutSafetyRules:
    'What Raft must always keep true is called a safety rule. The page checks these rules at every step.',
  toSafeEnding: 'See the safe ending',
  toRecap: 'Recap: the rules of Raft',
  path,
};
