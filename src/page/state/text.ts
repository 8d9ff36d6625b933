import { weakMemoize } from '../../base/memoize.ts';
import { getHostLabel, type Scenario, type TranslatedTextJson } from '../../run/scenario/types.ts';
import { getMessages, type Language, type Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { useAppState } from './hooks.ts';

/** The text of the page in the person's language. */
export function useText(): Messages {
  return getMessages(useAppState((state) => state.language));
}

/**
 * Words that a tool brings itself, by language: for a few it needs no file among the texts of the page.
 * @public
 */
export function useToolTexts<T>(translations: { readonly [L in Language]: T }): T {
  return translations[useAppState((state) => state.language)];
}

/** A text of a scenario, as its author wrote it: in the person's language, or as written. */
export function useSceneTextLocalizer(): (text: TranslatedTextJson | string) => string {
  return createSceneTextLocalizer(useAppState((state) => state.language));
}

export function createSceneTextLocalizer(language: Language): (text: TranslatedTextJson | string) => string {
  const { sayings } = getMessages(language);
  return (text) => {
    if (typeof text === 'string') return sayings[text] ?? text;
    const translated: string | undefined = (text as Partial<TranslatedTextJson>)[language];
    return translated ?? sayings[text.en] ?? text.en;
  };
}

/** What the scenario on show is called. */
export function useScenarioTitle(): string {
  const localize = useSceneTextLocalizer();
  const { topbar } = useText();
  const title = useAppState((state) => state.scenario.title);
  return title === undefined ? topbar.untitled : localize(title);
}

/** What the page calls servers and clients of a scenario; the same function for the same scenario. */
export const getHostNamer = weakMemoize((scenario: Scenario): HostNamer => {
  const isLesson = scenario.lesson !== undefined;
  return Object.assign((address: number) => getHostLabel(scenario, address), { isLesson });
});

export function useHostNamer(): HostNamer {
  return getHostNamer(useAppState((state) => state.scenario));
}
