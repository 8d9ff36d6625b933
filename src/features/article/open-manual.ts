import { appStore } from '#page/store/store.ts';
import { getSiteUrl } from './address.ts';
import { getArticleLabels } from './texts/labels.ts';

/** Opens a path below `manual/` in a new tab, so that it can be read beside the run. Without a site, says where it is. */
export function openManual(path = ''): void {
  const site = getSiteUrl();
  if (site !== null) {
    window.open(`${site}manual/${path}`, '_blank', 'noopener');
    return;
  }

  const { language, setNotice } = appStore.getState();
  setNotice({ kind: 'info', text: getArticleLabels(language).manualElsewhere(`manual/${path}`) });
}
