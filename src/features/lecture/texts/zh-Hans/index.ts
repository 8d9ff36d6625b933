import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { author } from './author.ts';
import { importing } from './importing.ts';
import { lectures } from './lectures.ts';
import { speaker } from './speaker.ts';
import { webPage } from './web-page.ts';

const own = { author, importing, lectures, speaker, webPage };

export const messages = own satisfies Translated<typeof english, typeof own>;
