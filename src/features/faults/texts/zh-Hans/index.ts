import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { lostReply, randomFaults } from './faults.ts';

const own = { lostReply, randomFaults };

export const messages = own satisfies Translated<typeof english, typeof own>;
