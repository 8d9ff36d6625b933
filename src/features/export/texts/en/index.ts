import { figures } from './figures.ts';
import { premises } from './premises.ts';

export const messages = { figures, premises };
