import './causes.css';
import { RouteLink } from '#page/shell/top-bar.tsx';
import type { SearchEntry } from '#page/store/search-entry.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { toDemonstrationRoute } from '#page/store/view/route.ts';
import { formatSceneLink } from '#scenario/links/scene-link.ts';
import { getLearnTexts } from '../texts/index.ts';
import { CAUSES, type Cause } from './catalog.ts';
import CodeCheck from './code-check.tsx';
import { DESIGN_CHOICES, type DesignChoice } from './design-choices.ts';

export function listFoundCauses(entries: readonly SearchEntry[]): (Cause | DesignChoice)[] {
  return entries
    .filter(({ kind }) => kind === 'cause')
    .flatMap(
      ({ id }) => CAUSES.find(({ rule }) => rule === id) ?? DESIGN_CHOICES.find(({ name }) => name === id) ?? [],
    );
}

/** Each cause links to a run that shows it, and says how it shows and what to check. */
export function CauseList({ causes }: { readonly causes: readonly (Cause | DesignChoice)[] }) {
  return (
    <ul className="pane place-box learn-causes">
      {causes.map((cause) =>
        'rule' in cause ? (
          <BrokenRuleItem key={cause.rule} rule={cause.rule} />
        ) : (
          <DesignChoiceItem key={cause.name} {...cause} />
        ),
      )}
    </ul>
  );
}

function BrokenRuleItem({ rule }: Pick<Cause, 'rule'>) {
  const { brokenRules, causes } = useFeatureTexts(getLearnTexts);
  const { place, part } = toDemonstrationRoute(rule);

  return (
    <li>
      <RouteLink route={place} part={part}>
        <b>{brokenRules[rule]}</b> <span>{causes[rule].sign}</span>
      </RouteLink>
      <CodeCheck rule={rule} />
    </li>
  );
}

function DesignChoiceItem({ name, scene }: DesignChoice) {
  const { symptoms } = useFeatureTexts(getLearnTexts);
  const { title, sign, check } = symptoms.designChoices[name];

  return (
    <li>
      <a href={formatSceneLink({ scene: scene.id, variant: scene.variant, position: null, view: {} })}>
        <b>{title}</b> <span>{sign}</span>
      </a>
      <p>
        <b>{symptoms.check}</b> {check}
      </p>
    </li>
  );
}
