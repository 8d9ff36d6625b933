import { causes } from './causes.ts';
import { course } from './course.ts';
import { learn } from './learn.ts';
import { symptoms } from './symptoms.ts';

export const messages = { course, learn, symptoms, causes };
