import type { ComponentType } from 'react';
import { type Slots, useTools } from '../state/tool.ts';

/** What the tools show in this slot of the page. */
export function ToolParts<P extends keyof Slots>({ at, ...told }: { readonly at: P } & Slots[P]) {
  return useTools().map(({ parts }, place) => {
    // The table pairs each slot with what it tells; TypeScript cannot see that through the type parameter.
    const Part = parts?.[at] as ComponentType<object> | undefined;
    // biome-ignore lint/suspicious/noArrayIndexKey: the list of tools never changes
    return Part && <Part key={place} {...told} />;
  });
}
