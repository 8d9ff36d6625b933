import './links.css';
import { createCommand } from '#page/store/command.ts';
import type { Feature } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getSiteUrl, toScenePageUrl } from './address.ts';
import { openManual } from './open-manual.ts';
import { getArticleLabels } from './texts/labels.ts';

/** The article feature: the build writes the article, the manual and a page for each scene, and the app links to them. */
export const articleFeature: Feature = {
  slots: { title: FirstVisitLink, help: ManualLinks, courseLinks: CourseLink },
  commands: ({ kind }, { store }) => {
    if (kind !== 'cluster') return [];

    const site = getSiteUrl();
    const labels = getArticleLabels(store.language);
    // A phone's menu is full, so there the help leads to the manual.
    const commands = [
      createCommand('manual', labels.manual, () => openManual(), {
        mainMenu: ['app', 4],
        needsLargeScreen: true,
        keepsRoute: true,
      }),
    ];
    if (site !== null)
      commands.push(
        createCommand('article', labels.read, () => location.assign(`${site}article/`), { mainMenu: ['app', 3] }),
      );
    return commands;
  },
  openManual,
  getCourseSteps: () => {
    const site = getSiteUrl();
    if (site === null) return null;
    return { kind: 'article', open: (path) => location.assign(site + path) };
  },
  loadSearchEntries: async () => {
    const site = getSiteUrl();
    if (site === null) return [];

    const { listArticleEntries, listManualEntries } = await import('./search-entries.ts');
    return [...listArticleEntries(site), ...listManualEntries(openManual)];
  },
  toShareUrl: toScenePageUrl,
};

function ManualLinks() {
  const labels = useFeatureTexts(getArticleLabels);
  const site = getSiteUrl();
  if (site === null) return <p className="window-note">{labels.manualElsewhere('manual/')}</p>;

  return (
    <p className="manual-links">
      {Object.entries({ '': labels.manual, ...labels.manualPages }).map(([path, label]) => (
        <a key={path} href={`${site}manual/${path}`} hrefLang="en" target="_blank" rel="noopener">
          {label}
        </a>
      ))}
    </p>
  );
}

function CourseLink() {
  const { read } = useFeatureTexts(getArticleLabels);
  const site = getSiteUrl();
  return (
    site !== null && (
      <a className="quiet" href={`${site}article/`} hrefLang="en">
        {read}
      </a>
    )
  );
}

function FirstVisitLink() {
  const { invitation, shortInvitation } = useFeatureTexts(getArticleLabels);
  const site = getSiteUrl();
  return (
    useAppState((state) => state.firstVisit) &&
    site !== null && (
      <a className="article-invitation" data-command="article" href={`${site}article/`} hrefLang="en">
        <span>{invitation}</span>
        <span>{shortInvitation}</span>
      </a>
    )
  );
}
