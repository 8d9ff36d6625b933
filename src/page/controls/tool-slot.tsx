import type { ComponentType } from 'react';
import { type ToolSlotProps, useTools } from '../store/tool.ts';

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
