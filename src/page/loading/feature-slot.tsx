import type { ComponentType } from 'react';
import type { PaneProps } from '../store/feature.ts';
import { type ToolSlotProps, useTools } from '../store/feature.ts';
import { LoadingPlaceholder } from './error-boundary.tsx';

/** Renders the components that the tools contribute to the slot named by `at`. */
export function ToolSlot<P extends keyof ToolSlotProps>({ at, ...slotProps }: { readonly at: P } & ToolSlotProps[P]) {
  return useTools().map(({ parts }, index) => {
    // `ToolSlotProps` pairs each slot with its props, but TypeScript cannot correlate the two through the type
    // parameter.
    const Component = parts?.[at] as ComponentType<object> | undefined;
    // biome-ignore lint/suspicious/noArrayIndexKey: the list of tools never changes
    return Component && <Component key={index} {...slotProps} />;
  });
}

/** Renders the pane `id` of the tool that owns it, and a placeholder until the tools have loaded. */
export function ToolPane<P extends keyof PaneProps>({ id, ...paneProps }: { readonly id: P } & PaneProps[P]) {
  const tools = useTools();
  if (tools.length === 0) return <LoadingPlaceholder />;

  const Pane = tools.find(({ panes }) => panes?.[id])?.panes?.[id] as ComponentType<object> | undefined;
  return Pane && <Pane {...paneProps} />;
}
