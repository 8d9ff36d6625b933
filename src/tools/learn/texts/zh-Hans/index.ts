import type { Translated } from '../../../../texts/text.ts';
import type { messages as english } from '../en/index.ts';
import { learn } from './learn.ts';
import { playlistCards } from './playlist-cards.ts';

const own = { learn, playlistCards };

export const messages = own satisfies Translated<typeof english, typeof own>;
