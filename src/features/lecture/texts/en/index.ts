import { author } from './author.ts';
import { lectures } from './lectures.ts';
import { speaker } from './speaker.ts';

export const messages = { author, lectures, speaker };
