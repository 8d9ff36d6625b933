import { weakMemoize } from '../../base/memoize.ts';
import { getHostLabel, type Scenario, type TranslatedTextJson } from '../../run/scenario/types.ts';
import { getMessages, type Language, type Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { useApp } from './hooks.ts';

/** The text of the page in the person's language. */
export function useText(): Messages {
  return getMessages(useApp((state) => state.language));
}

/**
 * Words that a tool brings itself, by language: for a few it needs no file among the texts of the page.
 * @public
 */
export function useOwn<T>(words: { readonly [L in Language]: T }): T {
  return words[useApp((state) => state.language)];
}

/** A text of a scenario, as its author wrote it: in the person's language, or as written. */
export function useSay(): (text: TranslatedTextJson | string) => string {
  return sayIn(useApp((state) => state.language));
}

export function sayIn(language: Language): (text: TranslatedTextJson | string) => string {
  const { sayings } = getMessages(language);
  return (text) => {
    if (typeof text === 'string') return sayings[text] ?? text;
    const own: string | undefined = (text as Partial<TranslatedTextJson>)[language];
    return own ?? sayings[text.en] ?? text.en;
  };
}

/** What the scenario on show is called. */
export function useTitle(): string {
  const say = useSay();
  const { topbar } = useText();
  const title = useApp((state) => state.scenario.title);
  return title === undefined ? topbar.untitled : say(title);
}

/** What the page calls servers and clients of a scenario; the same function for the same scenario. */
export const namesOf = weakMemoize((scenario: Scenario): HostNamer => {
  const isLesson = scenario.lesson !== undefined;
  return Object.assign((address: number) => getHostLabel(scenario, address), { isLesson });
});

export function useNames(): HostNamer {
  return namesOf(useApp((state) => state.scenario));
}
