import { learn } from './learn.ts';
import { playlistCards } from './playlist-cards.ts';

export const messages = { learn, playlistCards };
