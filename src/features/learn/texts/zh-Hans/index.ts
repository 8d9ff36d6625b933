import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { causes } from './causes.ts';
import { course } from './course.ts';
import { learn, teach } from './learn.ts';
import { playlistCards } from './playlist-cards.ts';
import { symptoms } from './symptoms.ts';

const own = { course, learn, teach, playlistCards, symptoms, causes };

export const messages = own satisfies Translated<typeof english, typeof own>;
