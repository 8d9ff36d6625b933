import { createWeakCache } from '#base/memoize.ts';
import { openSceneByRef } from '#page/scene/playlist.ts';
import type { QueryRating, SearchEntry } from '#page/store/search-entry.ts';
import { openRoute, toDemonstrationRoute } from '#page/store/view/route.ts';
import { getDemonstrationTitle } from '#scenario/library/demonstrations.ts';
import type { Language } from '#texts/index.ts';
import { getLearnTexts } from '../texts/index.ts';
import { CAUSES, type Cause } from './catalog.ts';
import { DESIGN_CHOICES, type DesignChoice } from './design-choices.ts';
import { type FailureReport, parseFailureReport } from './failure-report.ts';

/** Scenes come first, unless the query reports a failure. */
const QUERY_FACTORS = { failure: 10, possibleFailure: 2, topic: 0.3 };
/** The catalog begins with the common mistakes. The boost of a cause falls with this power of its rank there. */
const RANK_EXPONENT = -0.15;
/** For a cause that cannot have the symptom which the query names. */
const OTHER_SYMPTOM_FACTOR = 0.25;

/** All causes rate the same query, which may be a long log. */
const cacheReport = createWeakCache<typeof CAUSES, FailureReport>();

function getReport(query: string): FailureReport {
  return cacheReport(CAUSES, [query], () => parseFailureReport(query));
}

export function listCauseEntries(language: Language): SearchEntry[] {
  return [...listBrokenRuleEntries(language), ...DESIGN_CHOICES.map(toDesignChoiceEntry)];
}

/** Only a lab's output finds a design choice, because anywhere else it is no mistake. */
function toDesignChoiceEntry({ name, scene }: DesignChoice): SearchEntry {
  return {
    kind: 'cause',
    id: name,
    titles: [],
    rate: (query) => ({ factor: 0, bonus: getReport(query).labScores.get(name) ?? 0 }),
    getLabel: (language) => getLearnTexts(language).symptoms.designChoices[name].title,
    open: () => void openSceneByRef(scene),
  };
}

function listBrokenRuleEntries(language: Language): SearchEntry[] {
  const tables = [getLearnTexts('en'), getLearnTexts(language)];

  return CAUSES.map((cause, rank) => {
    const { rule, feature, demonstration } = cause;
    const { place, part } = toDemonstrationRoute(rule);
    return {
      kind: 'cause',
      id: rule,
      titles: [rule, ...tables.map(({ brokenRules }) => brokenRules[rule])],
      summary: tables.flatMap(({ causes, symptoms }) => [
        causes[rule].sign,
        symptoms.kinds[demonstration.symptom].words,
        symptoms.features[feature].words,
      ]),
      body: tables.flatMap(({ causes, symptoms }) => [
        getDemonstrationTitle(demonstration),
        causes[rule].check,
        ...cause.symptoms.map((symptom) => symptoms.kinds[symptom].words),
      ]),
      boost: (rank + 1) ** RANK_EXPONENT,
      rate: (query) => rateCause(cause, query),
      getLabel: (pageLanguage) => getLearnTexts(pageLanguage).brokenRules[rule],
      open: () => openRoute(place, part),
    };
  });
}

function rateCause(cause: Cause, query: string): QueryRating {
  const { kind, symptoms, labScores } = getReport(query);
  const fitsSymptom = symptoms.length === 0 || symptoms.some((symptom) => cause.symptoms.includes(symptom));
  return {
    factor: QUERY_FACTORS[kind] * (fitsSymptom ? 1 : OTHER_SYMPTOM_FACTOR),
    bonus: labScores.get(cause.rule) ?? 0,
  };
}
