import './causes.css';
import { RouteLink } from '#page/shell/top-bar.tsx';
import type { SearchEntry } from '#page/store/search-entry.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { toDemonstrationRoute } from '#page/store/view/route.ts';
import { getLearnTexts } from '../texts/index.ts';
import { CAUSES, type Cause } from './catalog.ts';
import CodeCheck from './code-check.tsx';

export function listFoundCauses(entries: readonly SearchEntry[]): Cause[] {
  return entries.flatMap(({ kind, id }) => CAUSES.filter(({ rule }) => kind === 'cause' && rule === id));
}

/** Each cause links to its demonstration, and says how it shows and what to check. */
export function CauseList({ causes }: { readonly causes: readonly Cause[] }) {
  const texts = useFeatureTexts(getLearnTexts);

  return (
    <ul className="learn-causes">
      {causes.map(({ rule }) => {
        const { place, part } = toDemonstrationRoute(rule);
        return (
          <li key={rule}>
            <RouteLink route={place} part={part}>
              <b>{texts.brokenRules[rule]}</b> <span>{texts.causes[rule].sign}</span>
            </RouteLink>
            <CodeCheck rule={rule} />
          </li>
        );
      })}
    </ul>
  );
}
