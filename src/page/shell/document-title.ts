import { useEffect } from 'react';
import { useAppState } from '../store/hooks.ts';
import { usePageTitle, useTexts } from '../store/texts.ts';
import { isLibraryRoute, useRoute } from '../store/view/route.ts';

/** The title of index.html. */
const APP_NAME = document.title;

/** Names what is open in the tab's title, and so in bookmarks and the history. */
export function useDocumentTitle(): void {
  const { topbar } = useTexts();
  const route = useRoute();
  const title = usePageTitle();
  const isOpening = useAppState((state) => state.isOpeningLink);
  const hasName = !useAppState((state) => state.firstVisit) && !isOpening;
  const pageName = route && (isLibraryRoute(route) ? topbar.scenes : topbar.places[route.place]);
  const name = pageName ?? (hasName && title);
  useEffect(() => {
    document.title = name === false ? APP_NAME : `${name} · ${APP_NAME}`;
  }, [name]);
}
