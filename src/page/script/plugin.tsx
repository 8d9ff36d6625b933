import { useEffect } from 'react';
import { lazyComponent } from '../controls/lazy-component.ts';
import { createCommand } from '../store/command.ts';
import { useAppState } from '../store/hooks.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import { isEditorShown } from '../store/script.ts';
import { isEmbedded } from '../store/store.ts';
import type { ToolPlugin } from '../store/tool.ts';
import { scriptRuntime, startScriptFromLogs, toggleScriptEditor } from './open.ts';

const ScriptPane = lazyComponent(() => import('./script-pane.tsx'));
const LogAnswer = lazyComponent(() => import('./log-answer.tsx'));

/** Scripts use the extension points of tools, so that the folders below this one need not know them. */
export const scriptPlugin: ToolPlugin = {
  parts: { side: ScriptPaneSlot, head: RuntimeLoader, picture: LogAnswer },
  commands: ({ kind }, { store, text, why }) => {
    if (kind !== 'cluster' || isEmbedded(store)) return [];
    return [
      createCommand('script', text.actionBar.script, toggleScriptEditor, { mainMenu: ['tools', 0], keys: ['J'] }),
      // A phone has no button for the editor, so its main menu also offers it directly.
      createCommand('scriptOnPhone', text.actionBar.script, toggleScriptEditor, {
        mainMenu: ['phone'],
        palette: 'hidden',
      }),
      createCommand('scriptFromLogs', text.actionBar.fromLogs, startScriptFromLogs, {
        reasonIfNot: store.scenario.lesson === undefined ? null : why.onlyRaft,
      }),
    ];
  },
  replaceServerCommands: (server) => scriptRuntime.peek()?.listLineCommands(server) ?? null,
  onActions: (actions) => scriptRuntime.peek()?.writeActionsAsLines(actions) ?? false,
  onRulesChanged: (changed) => scriptRuntime.peek()?.writeRulesAsLines(changed) ?? false,
  onLineMoved: (line, to) => scriptRuntime.peek()?.rearrangeLine(line, to),
  onArrowKey: (direction) => scriptRuntime.peek()?.stepByLine(direction) ?? false,
  replacesPicture: (state) => scriptRuntime.peek()?.showsLogAnswer(state) ?? false,
  headline: (state) => scriptRuntime.peek()?.getScriptHeadline(state) ?? null,
};

function ScriptPaneSlot() {
  const text = useAppState((state) => (isEditorShown(state) ? state.scriptDraft : null));
  return text !== null && <ScriptPane text={text} />;
}

function RuntimeLoader() {
  const hasScript = useAppState(({ scenario }) => scenario.script !== undefined);
  useEffect(() => {
    if (hasScript) void loadWithRetry('rest', scriptRuntime.load);
  }, [hasScript]);
  return null;
}
