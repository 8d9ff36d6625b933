import { Button } from '../controls/button.tsx';
import { InvariantStatus } from '../headline/safety-rules.tsx';
import type { Layout } from '../layout/layout.ts';
import { LegendButton } from '../legend/legend-button.tsx';
import { ErrorBoundary } from '../loading/error-boundary.tsx';
import { ActionBar } from '../menus/action-bar.tsx';
import { replayBlockedReason } from '../store/command.ts';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { NoticeArea } from './notice-area.tsx';

/** The foot of the picture's pane: the actions, under the cluster that they act on. */
export function Footer({ layout }: { readonly layout: Layout }) {
  return (
    <div className="live-foot">
      <NoticeArea at="foot" />
      <ErrorBoundary>
        <ActionBar />
      </ErrorBoundary>
      <div className="foot-end">
        {layout.hasSafetyStatus && !layout.isComparison && <InvariantStatus />}
        {layout.hasLegendButton && <LegendButton />}
        {layout.hasSettingsButton && <SettingsButton />}
      </div>
    </div>
  );
}

function SettingsButton() {
  const { menus } = useTexts();
  const reasonIfNot = useAppState((store) => replayBlockedReason({ store, why: menus.why }));

  return (
    <Button
      variant="quiet"
      aria-disabled={reasonIfNot !== null}
      title={reasonIfNot ?? menus.descriptions.settings}
      onClick={() => reasonIfNot === null && openDialog({ kind: 'settings' })}
    >
      {menus.settingsButton}
    </Button>
  );
}
