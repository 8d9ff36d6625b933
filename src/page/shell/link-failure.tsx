import './link-failure.css';
import { Button } from '../controls/button.tsx';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import { LIBRARY_PART } from '../store/view/route.ts';
import { RouteLink } from './top-bar.tsx';

/** Says why a link has opened nothing. It stands in place of the default run, which would pass for the link's. */
export default function LinkFailure({ reason }: { readonly reason: string }) {
  const { links, menus, topbar } = useTexts();

  return (
    <main className="pane link-failure">
      <h1>{links.cannotOpen}</h1>
      <p role="alert">{reason}</p>
      <div className="live-buttons">
        <Button variant="primary" onClick={() => appStore.getState().play()}>
          {menus.newCluster}
        </Button>
        <RouteLink className="button" route="learn" part={LIBRARY_PART}>
          {topbar.scenes}
        </RouteLink>
      </div>
    </main>
  );
}
