import { messages } from '#features/rules/texts/en/index.ts';
import { en } from '../../../english.ts';
import { placeholder } from '../../../text-patterns.ts';

/** The only messages that may go unchecked, because they state no fact about a run. */
export const FACTLESS_MESSAGES: readonly string[] = [
  // A rule of Raft
  // How to read the picture
  en.narration.situation.timers,
  // How far a search has gone
  messages.rules.verdicts.nothingFound,
  messages.rules.verdicts.stopped(placeholder('events')),
];
