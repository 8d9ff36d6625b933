import type { ReactNode } from 'react';
import { HomeLink, MainMenuButton } from '#page/shell/top-bar.tsx';
import { useTexts } from '#page/store/texts.ts';

/** The top bar of a screen that takes the place of the app. */
export function ScreenBar({ start, children }: { readonly start: ReactNode; readonly children?: ReactNode }) {
  return (
    <header className="topbar lecture-bar" data-wraps={children !== undefined || undefined}>
      <div className="topbar-start">
        <HomeLink />
        {start}
      </div>
      {children}
      <nav aria-label={useTexts().topbar.region}>
        <MainMenuButton />
      </nav>
    </header>
  );
}
