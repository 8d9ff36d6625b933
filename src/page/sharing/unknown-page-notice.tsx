import { useEffect } from 'react';
import { useTexts } from '../store/texts.ts';
import { reloadIfOutdated } from './offline.ts';

/** For a subpage that a feature does not know. A newer version may have it, so a page from the cache updates itself. */
export function UnknownPageNotice({ part }: { readonly part: string }) {
  useEffect(() => void reloadIfOutdated(), []);
  return (
    <p className="window-note" role="alert">
      {useTexts().links.noPage(part)}
    </p>
  );
}
