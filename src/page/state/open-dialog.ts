import { createStore } from 'zustand/vanilla';
import type { Address, MessageRef } from '../../engine/simulation/types.ts';

/** The windows of the page, each with what it needs to know. A tool adds its own here, in its tool.tsx. */
export interface DialogParams {
  /** `written`: what stands in it at first. */
  command: { readonly client: Address | null; readonly server: Address | null; readonly written?: string };
  link: { readonly from: Address; readonly to: Address };
  delay: { readonly message: MessageRef };
  edit: { readonly server: Address };
  partition: object;
  settings: object;
  share: object;
  /** A link as a code that fills the window. */
  code: { readonly url: string; readonly title: string };
  branches: object;
  /** The branch on show beside another one. */
  sideBySide: { readonly other: number };
  breakpoints: object;
  watches: object;
  properties: object;
  help: object;
  palette: object;
}

export type DialogRequest = { [K in keyof DialogParams]: { readonly kind: K } & DialogParams[K] }[keyof DialogParams];

/** The windows that need to know nothing. */
export type ParameterlessDialogKind = {
  [K in keyof DialogParams]: object extends DialogParams[K] ? K : never;
}[keyof DialogParams];

export const openDialogStore = createStore<DialogRequest | null>()(() => null);

/** Opens a window over the page; another one that is open closes. */
export function openDialog(request: DialogRequest): void {
  openDialogStore.setState(request, true);
}

export function closeDialog(): void {
  openDialogStore.setState(null, true);
}
