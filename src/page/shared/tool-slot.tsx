import type { ComponentType } from 'react';
import { type ToolSlotProps, useTools } from '../state/tool.ts';

/** What the tools show in this slot of the page. */
export function ToolSlot<P extends keyof ToolSlotProps>({ at, ...slotProps }: { readonly at: P } & ToolSlotProps[P]) {
  return useTools().map(({ parts }, index) => {
    // The table pairs each slot with what it tells; TypeScript cannot see that through the type parameter.
    const Component = parts?.[at] as ComponentType<object> | undefined;
    // biome-ignore lint/suspicious/noArrayIndexKey: the list of tools never changes
    return Component && <Component key={index} {...slotProps} />;
  });
}
