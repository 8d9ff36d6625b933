import './links.css';
import { createCommand, type ToolPlugin, useAppState, useToolTexts } from '../../page/api/state.ts';
import { getSiteUrl, toScenePageUrl } from './address.ts';
import { getArticleLabels } from './texts/labels.ts';

/** The article tool: the build writes the article and a page for each scene, and the app links to them. */
export const articleTool: ToolPlugin = {
  parts: { title: FirstVisitLink, learnIntro: LearnLink },
  commands: ({ kind }, { store }) => {
    const site = getSiteUrl();
    if (kind !== 'cluster' || site === null) return [];
    return [createCommand('article', getArticleLabels(store.language).read, () => location.assign(`${site}article/`))];
  },
  toShareUrl: toScenePageUrl,
};

function FirstVisitLink() {
  const { invitation } = useToolTexts(getArticleLabels);
  return useAppState((state) => state.firstVisit) && <ArticleLink className="article-invitation" label={invitation} />;
}

function LearnLink() {
  return <ArticleLink className="article-teaser" label={useToolTexts(getArticleLabels).teaser} />;
}

function ArticleLink({ className, label }: { readonly className: string; readonly label: string }) {
  const site = getSiteUrl();
  return (
    site !== null && (
      <a className={className} href={`${site}article/`} hrefLang="en">
        {label}
      </a>
    )
  );
}
