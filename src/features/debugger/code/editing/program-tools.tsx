import { useRef } from 'react';
import { LIMITS } from '#languages/code/model/language/limits.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { Button } from '#page/controls/button.tsx';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { downloadFile } from '#page/sharing/save-file.ts';
import { useAppState } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { decodeFileText } from '#scenario/json/json-text.ts';
import { parseScenario } from '#scenario/parse.ts';
import { chooseAuthorship, getShownText, openFileText, restoreAll } from './edit-actions.ts';

const MAX_FILE_BYTES = LIMITS.lines * LIMITS.lineLength;

/** Returns a file's text, or the code in it if it is a scenario, as Share saves one. */
function findProgramText(text: string): string | undefined {
  if (!text.trimStart().startsWith('{')) return text;

  const parsed = parseScenario(text);
  return parsed.ok ? parsed.value.code : undefined;
}

async function openProgramFile(file: File | undefined): Promise<void> {
  if (file === undefined) return;

  const bytes = file.size > MAX_FILE_BYTES ? null : await file.arrayBuffer().catch(() => null);
  const text = bytes && decodeFileText(new Uint8Array(bytes)).text;
  const program = text === null || text.includes('\0') ? undefined : findProgramText(text);
  if (program !== undefined) {
    openFileText(program.replace(/\r\n?/g, '\n'));
    return;
  }

  const { language, setNotice } = appStore.getState();
  setNotice({ kind: 'problem', text: getListingTexts(language).listing.editing.badFile(file.name, LIMITS.lines) });
}

/** The tools that the editor and the reading view share. */
export function ProgramTools() {
  const { listing, menus, dialogs } = useFeatureTexts(getListingTexts);
  const { editing } = listing;
  const code = useAppState((state) => currentTimeline(state).spec.code);
  const input = useRef<HTMLInputElement>(null);

  return (
    <>
      <PopoverMenu label={editing.file} button={{ className: 'code-mode', children: editing.file }}>
        <Button onClick={() => input.current?.click()}>{dialogs.share.open}</Button>
        <Button onClick={() => downloadFile('raft.py', getShownText())}>{dialogs.share.save}</Button>
        <Button onClick={() => openDialog({ kind: 'work' })}>{menus.work}</Button>
        {code !== undefined && (
          <Button onClick={() => chooseAuthorship(!code.isOwn)}>
            {code.isOwn ? editing.showAsEdit : editing.showAsOwn}
          </Button>
        )}
      </PopoverMenu>
      <input
        ref={input}
        type="file"
        hidden
        aria-label={dialogs.share.open}
        accept=".py,.txt,.json"
        onChange={({ target }) => {
          void openProgramFile(target.files?.[0]);
          // Otherwise, choosing the same file again would fire no event.
          target.value = '';
        }}
      />
      {code?.isOwn !== true && <Button onClick={restoreAll}>{editing.restoreAll}</Button>}
    </>
  );
}
