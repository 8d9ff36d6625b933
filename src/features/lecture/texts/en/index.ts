import { author } from './author.ts';
import { importing } from './importing.ts';
import { lectures } from './lectures.ts';
import { speaker } from './speaker.ts';
import { webPage } from './web-page.ts';

export const messages = { author, importing, lectures, speaker, webPage };
