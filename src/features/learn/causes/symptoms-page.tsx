import { groupBy } from '#base/arrays.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { useLibrarySearch } from '#page/search/use-search.ts';
import { UnknownPageNotice } from '#page/sharing/unknown-page-notice.tsx';
import { RoutePageHeader } from '#page/shell/route-page.tsx';
import { RouteLink } from '#page/shell/top-bar.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { setRouteQuery, useRoute } from '#page/store/view/route.ts';
import { SYMPTOMS, SYMPTOMS_PART, type Symptom, toSymptomPart } from '#scenario/library/demonstrations.ts';
import { getLearnTexts } from '../texts/index.ts';
import { CAUSES } from './catalog.ts';
import { CauseList, listFoundCauses } from './cause-list.tsx';
import { isKnownFailure } from './failure-report.ts';

/** For somebody whose own Raft fails: the symptoms, and the causes of the chosen or described one. */
export function SymptomsPage({ part }: { readonly part: string }) {
  const { symptoms, palette } = useFeatureTexts(getLearnTexts);
  const query = useRoute()?.query ?? '';
  const isKnown = [SYMPTOMS_PART, ...SYMPTOMS.map(toSymptomPart)].includes(part);
  const isBrowsing = query.trim() === '';
  const results = useLibrarySearch(query, 'cause');
  const chosen = isBrowsing ? SYMPTOMS.find((symptom) => toSymptomPart(symptom) === part) : undefined;

  const isWeak = results?.lacksWords === true && !isKnownFailure(query);
  const isUnmatched = isWeak || results?.entries.length === 0;

  const { title, about } = chosen === undefined ? symptoms : symptoms.kinds[chosen];
  let status = isBrowsing ? about : palette.searching;
  if (results !== null) status = isWeak ? symptoms.weakMatch : symptoms.found(results.entries.length);

  const ownBug = (
    <div className="place-actions">
      <FeatureSlot at="ownBug" className="button" />
    </div>
  );

  return (
    <div className="learn-symptoms">
      {!isKnown && <UnknownPageNotice part={part} />}
      <RoutePageHeader title={title} about={<span role="status">{status}</span>}>
        <input
          type="search"
          className="palette-input"
          aria-label={symptoms.search}
          placeholder={symptoms.search}
          value={query}
          onChange={(event) => setRouteQuery(event.target.value)}
        />
      </RoutePageHeader>
      {isUnmatched && ownBug}
      {results !== null && <CauseList causes={listFoundCauses(results.entries)} />}
      {chosen === undefined ? <SymptomList /> : <CausesByFeature symptom={chosen} />}
      {!isUnmatched && ownBug}
      <p className="window-note">{symptoms.limits}</p>
    </div>
  );
}

function SymptomList() {
  const { kinds } = useFeatureTexts(getLearnTexts).symptoms;
  return (
    <ul className="place-tiles learn-symptom-list">
      {SYMPTOMS.map((symptom) => (
        <li key={symptom} className="pane place-tile">
          <RouteLink route="learn" part={toSymptomPart(symptom)}>
            <b>{kinds[symptom].title}</b> <span>{kinds[symptom].about}</span>
          </RouteLink>
        </li>
      ))}
    </ul>
  );
}

function CausesByFeature({ symptom }: { readonly symptom: Symptom }) {
  const { features, all } = useFeatureTexts(getLearnTexts).symptoms;
  const causes = CAUSES.filter(({ symptoms }) => symptoms.includes(symptom));

  return (
    <>
      {groupBy(causes, ({ feature }) => feature).map((group) => (
        <section key={group[0].feature}>
          <h2>{features[group[0].feature].title}</h2>
          <CauseList causes={group} />
        </section>
      ))}
      <div className="place-actions">
        <RouteLink className="quiet" route="learn" part={SYMPTOMS_PART}>
          {all}
        </RouteLink>
      </div>
    </>
  );
}
