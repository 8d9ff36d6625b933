import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { lab } from './lab.ts';
import { practise } from './practise.ts';
import { randomQuestions } from './random-questions.ts';
import { taskTranslations } from './task-translations.ts';
import { tasks } from './tasks.ts';

const own = { lab, randomQuestions, tasks, practise, taskTranslations };

export const messages = own satisfies Translated<typeof english, typeof own> as unknown as typeof english;
