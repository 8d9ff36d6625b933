import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { causes } from './causes.ts';
import { course } from './course.ts';
import { learn } from './learn.ts';
import { symptoms } from './symptoms.ts';

const own = { course, learn, symptoms, causes };

export const messages = own satisfies Translated<typeof english, typeof own>;
