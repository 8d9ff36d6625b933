import { lostReply, randomFaults } from './faults.ts';

export const messages = { lostReply, randomFaults };
