import type { SearchableItem } from '../../page/api/scene.ts';
import { toDemonstrationRoute, useAppState, useToolTexts } from '../../page/api/state.ts';
import { RouteLink } from '../../page/api/ui.ts';
import {
  DEMONSTRATIONS,
  type Demonstration,
  getDemonstrationTitle,
  SYMPTOMS,
  translateDemonstration,
} from '../../run/scenario/demonstrations.ts';
import { getLearnTexts } from './texts/index.ts';

function useDemonstrationTitle(): (demonstration: Demonstration) => string {
  const language = useAppState((state) => state.language);
  return (demonstration) => getDemonstrationTitle(translateDemonstration(demonstration, language));
}

/** Returns the demonstrations as items of the library's search, which finds them by symptom, title and mistake. */
export function useSearchableDemonstrations(): (SearchableItem & { readonly demonstration: Demonstration })[] {
  const { learn, brokenRules } = useToolTexts(getLearnTexts);
  const getTitle = useDemonstrationTitle();

  return DEMONSTRATIONS.map((demonstration) => {
    const { title, words } = learn.symptoms[demonstration.symptom];
    return {
      label: getTitle(demonstration),
      also: [title, words, demonstration.rule].join(' '),
      said: brokenRules[demonstration.rule],
      demonstration,
    };
  });
}

/** Lists demonstrations under their symptoms. */
export function DemonstrationList({ demonstrations }: { readonly demonstrations: readonly Demonstration[] }) {
  const { learn, brokenRules } = useToolTexts(getLearnTexts);
  const getTitle = useDemonstrationTitle();

  return SYMPTOMS.map((symptom) => {
    const listed = demonstrations.filter((demonstration) => demonstration.symptom === symptom);
    if (listed.length === 0) return null;

    return (
      <section key={symptom} className="learn-demonstrations">
        <h2>{learn.symptoms[symptom].title}</h2>
        <ul className="place-grid">
          {listed.map((demonstration) => {
            const { place, part } = toDemonstrationRoute(demonstration.rule);
            return (
              <li key={demonstration.rule}>
                <RouteLink route={place} part={part}>
                  <b>{getTitle(demonstration)}</b>
                  <small>{brokenRules[demonstration.rule]}</small>
                </RouteLink>
              </li>
            );
          })}
        </ul>
      </section>
    );
  });
}
