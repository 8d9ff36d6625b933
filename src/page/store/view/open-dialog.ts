import { appStore } from '../store.ts';
import type { DialogRequest } from './view-types.ts';

/** Opens a dialog, replacing any that is already open. */
export function openDialog(dialog: DialogRequest): void {
  appStore.setState({ dialog });
}

export function closeDialog(): void {
  appStore.setState({ dialog: null });
}
