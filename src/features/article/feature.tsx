import './links.css';
import { createCommand } from '#page/store/command.ts';
import type { Feature } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getSiteUrl, toScenePageUrl } from './address.ts';
import { getArticleLabels } from './texts/labels.ts';

/** The article feature: the build writes the article and a page for each scene, and the app links to them. */
export const articleFeature: Feature = {
  slots: { title: FirstVisitLink },
  commands: ({ kind }, { store }) => {
    const site = getSiteUrl();
    if (kind !== 'cluster' || site === null) return [];
    return [createCommand('article', getArticleLabels(store.language).read, () => location.assign(`${site}article/`))];
  },
  getCourseSteps: () => {
    const site = getSiteUrl();
    if (site === null) return null;
    return { kind: 'article', open: (path) => location.assign(site + path) };
  },
  loadSearchEntries: async () => {
    const site = getSiteUrl();
    return site === null ? [] : (await import('./search-entries.ts')).listArticleEntries(site);
  },
  toShareUrl: toScenePageUrl,
};

function FirstVisitLink() {
  const { invitation } = useFeatureTexts(getArticleLabels);
  const site = getSiteUrl();
  return (
    useAppState((state) => state.firstVisit) &&
    site !== null && (
      <a className="article-invitation" href={`${site}article/`} hrefLang="en">
        {invitation}
      </a>
    )
  );
}
