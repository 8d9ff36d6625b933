import { createStore } from 'zustand/vanilla';
import type { Address, MessageRef } from '../../engine/simulation/types.ts';

/** Maps each kind of dialog to its parameters. Tools add their own dialogs by augmenting this in their tool.tsx. */
export interface DialogParams {
  /** `written` is the initial text of the input field. */
  command: { readonly client: Address | null; readonly server: Address | null; readonly written?: string };
  link: { readonly from: Address; readonly to: Address };
  delay: { readonly message: MessageRef };
  edit: { readonly server: Address };
  partition: object;
  settings: object;
  share: object;
  present: object;
  /** Shows a link as a large QR code. */
  code: { readonly url: string; readonly title: string };
  branches: object;
  help: object;
  palette: object;
}

export type DialogRequest = { [K in keyof DialogParams]: { readonly kind: K } & DialogParams[K] }[keyof DialogParams];

/** The kinds of dialog that take no parameters. */
export type ParameterlessDialogKind = {
  [K in keyof DialogParams]: object extends DialogParams[K] ? K : never;
}[keyof DialogParams];

export const openDialogStore = createStore<DialogRequest | null>()(() => null);

/** Opens a dialog, replacing any that is already open. */
export function openDialog(request: DialogRequest): void {
  openDialogStore.setState(request, true);
}

export function closeDialog(): void {
  openDialogStore.setState(null, true);
}
