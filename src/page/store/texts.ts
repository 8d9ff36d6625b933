import { weakMemoize } from '#base/memoize.ts';
import { formatMs } from '#base/time.ts';
import type { ClusterOrder } from '#engine/cluster/types.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { TranslatedTextJson } from '#scenario/types.ts';
import { formatScriptLine } from '#texts/describe/phrases.ts';
import { getHostNamer, getNamerAt } from '#texts/host-namer.ts';
import { getTexts, type Language } from '#texts/index.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer, TextContext } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getCodeExercise } from './current-run.ts';
import { useAppState } from './hooks.ts';
import { showsEveryEvent } from './playback/stepping.ts';
import { currentTimeline } from './selectors.ts';
import type { AppState } from './types.ts';

/**
 * A shared selector for the language, which most components read. With a selector that keeps its identity, React does
 * less for each of their renders.
 */
const selectLanguage = (state: AppState): Language => state.language;

/** Returns the UI texts in the user's language. */
export function useTexts(): Texts {
  return getTexts(useAppState(selectLanguage));
}

/** Returns a feature's texts in the user's language. `getTexts` comes from the feature's `texts` folder. */
export function useFeatureTexts<T>(getTexts: (language: Language) => T): T {
  return getTexts(useAppState(selectLanguage));
}

/** Returns a function that translates a scenario's text into the user's language, falling back to the original. */
export function useSceneTextLocalizer(): (text: TranslatedTextJson | string) => string {
  const language = useAppState(selectLanguage);
  const about = useAppState((state) => state.scenario.about);
  return createSceneTextLocalizer(language, about);
}

/**
 * Returns a function that translates a scene's texts. The scenario's `about` selects its own translation of words that
 * scenes translate differently.
 */
export function createSceneTextLocalizer(
  language: Language,
  about: string | undefined,
): (text: TranslatedTextJson | string) => string {
  const { sayings } = getTexts(language);
  return (text) => {
    if (typeof text === 'string') return sayings[text] ?? text;
    const translated: string | undefined = (text as Partial<TranslatedTextJson>)[language];
    return translated ?? sayings[`${about}\n${text.en}`] ?? sayings[text.en] ?? text.en;
  };
}

const listMemberChanges = weakMemoize(({ actions }: Timeline['spec']) =>
  actions.filter(({ action }) => action.do === 'join' || (action.do === 'tell' && mayRemoveServer(action.order))),
);

function mayRemoveServer(order: ClusterOrder): boolean {
  return (
    'type' in order && order.type === 'ChangeConfiguration' && ['removeServer', 'setVoters'].includes(order.change.kind)
  );
}

/** Returns the scenario's title. The default title counts the servers, so it is dropped once one joins or is removed. */
export function getScenarioTitle(state: AppState): string | undefined {
  if (state.source.kind === 'slide') return state.source.slide.title || getTexts(state.language).presentation.slide;

  const title = state.scenario.title ?? getCodeExercise(state)?.title;
  const isOutdated = title === defaultScenario.title && listMemberChanges(currentTimeline(state).spec).length > 0;
  return isOutdated ? undefined : title;
}

/** Returns the localized title of the current scenario. */
export function useScenarioTitle(): string {
  const localize = useSceneTextLocalizer();
  const { topbar } = useTexts();
  const title = useAppState(getScenarioTitle);
  return title === undefined ? topbar.untitled : localize(title);
}

/** Returns what names the tab and the top bar: the title of a shared moment, or else the scenario's. */
export function usePageTitle(): string {
  const scenarioTitle = useScenarioTitle();
  return useAppState(({ sharedMoment }) => sharedMoment?.title) ?? scenarioTitle;
}

/** Returns the namer for the moment at the cursor. With every event shown, a script's run is described like any other. */
export function getCurrentNamer(state: AppState): HostNamer {
  const { scenario, cursor } = state;
  if (showsEveryEvent(state)) return getHostNamer(scenario);
  return getNamerAt(scenario, currentTimeline(state).spec, cursor.step);
}

export function useHostNamer(): HostNamer {
  return useAppState(getCurrentNamer);
}

/** Says briefly when a step is: its script line, such as `line 4`, or else its time. */
export function formatStepPosition({ index }: Timeline, step: number, name: HostNamer, texts: Texts): string {
  const line = name.script?.findLine(step) ?? null;
  return line === null ? `${formatMs(index.atUs(step))} ms` : formatScriptLine(line, { name, texts });
}

/** Adds `localize`, which picks the current language from a scene's translated text. */
export interface PageTextContext extends TextContext {
  readonly localize: ReturnType<typeof useSceneTextLocalizer>;
}

export function useTextContext(): PageTextContext {
  return { texts: useTexts(), localize: useSceneTextLocalizer(), name: useHostNamer() };
}
