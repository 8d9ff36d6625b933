import { openFile } from '../state/share.ts';
import type { App } from '../state/store.ts';
import { tools } from '../state/tool.ts';

/** Files dropped anywhere on the page are opened: a scenario, or what a tool knows. */
export function listenToDrops(app: App): void {
  const carriesFile = (event: DragEvent): boolean => event.dataTransfer?.types.includes('Files') ?? false;
  document.addEventListener('dragover', (event) => {
    if (carriesFile(event)) event.preventDefault();
  });
  document.addEventListener('drop', (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    void open(app, files);
  });
}

/** A single file may be a scenario; what cannot be read is answered with a sentence. */
async function open(app: App, files: readonly File[]): Promise<void> {
  const [file, ...more] = files;
  const outcome = file === undefined || more.length > 0 ? null : await openFile(app, file);
  if (outcome !== null && outcome.kind !== 'problem') return;
  for (const { openFiles } of tools()) if ((await openFiles?.(files)) === true) return;
  if (file === undefined || outcome === null) return;
  app.getState().setNotice({ kind: 'problem', text: `${file.name}: ${outcome.message}` });
}
