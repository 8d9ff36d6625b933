import { getOpenSlide } from '../store/current-run.ts';
import './workspace-switch.css';
import { findScriptBlockedReason, getWorkspace, switchWorkspace, type Workspace } from '../commands/workspace.ts';
import { Button } from '../controls/button.tsx';
import { isPaneProvided, useFeatures, useHasStarted } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { isEmbedded } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import { openDialog } from '../store/view/open-dialog.ts';

/** *Watch*, *Debug*, *Script* and *Present*. An embedded page has only the first two. */
export function WorkspaceSwitch() {
  const { topbar, actionBar, menus } = useTexts();
  const features = useFeatures();
  const current = useAppState(getWorkspace);
  const isEmbed = useAppState(isEmbedded);
  const slideReason = useAppState(getOpenSlide) === null ? null : menus.why.slideIsOpen;
  const scriptReason = useAppState((state) => findScriptBlockedReason(state, menus.why));

  const hasDebugger = isPaneProvided('story', features);
  if (isEmbed && !hasDebugger) return null;

  const renderPosition = (workspace: Workspace, label: string, key?: string, reason: string | null = null) => {
    const refusal = reason === null ? null : actionBar.unavailable(reason);
    // A touch screen shows no tooltip, so a click gives the reason too.
    const choose = (): void =>
      refusal === null ? switchWorkspace(workspace) : appStore.getState().setNotice({ kind: 'info', text: refusal });
    return (
      <Button
        data-command={workspace}
        aria-pressed={workspace === current}
        aria-disabled={refusal !== null}
        aria-keyshortcuts={key}
        title={refusal ?? topbar.hints[workspace]}
        onClick={choose}
      >
        {label}
      </Button>
    );
  };

  return (
    <fieldset className="workspace-switch" aria-label={topbar.workspace}>
      {renderPosition('watch', topbar.watch)}
      {hasDebugger && renderPosition('debug', topbar.debug, 'P', slideReason)}
      {!isEmbed && isPaneProvided('script', features) && renderPosition('script', actionBar.script, 'J', scriptReason)}
      {!isEmbed && (
        <Button
          data-command="present"
          aria-haspopup="dialog"
          title={topbar.hints.present}
          onClick={() => openDialog({ kind: 'present' })}
        >
          {menus.present}
        </Button>
      )}
    </fieldset>
  );
}

/** A phone's part of the switch: one button that leads to the debugger, and back from it. */
export function DebugButton() {
  const { topbar } = useTexts();
  const hasStarted = useHasStarted();
  const hasDebugger = isPaneProvided('story', useFeatures());
  const isSlide = useAppState(getOpenSlide) !== null;
  const target = useAppState(getWorkspace) === 'watch' ? 'debug' : 'watch';
  // It shows until the features have loaded, to avoid a layout shift.
  if (isSlide || (hasStarted && !hasDebugger)) return null;

  return (
    <Button className="topbar-debug" data-command={target} onClick={() => switchWorkspace(target)}>
      <span>{topbar[target]}</span>
    </Button>
  );
}
