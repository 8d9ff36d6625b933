import type { ReactNode } from 'react';
import type { RuleName } from '#raft/rules/catalog.ts';

declare module '#page/store/feature.ts' {
  interface FeatureSlotProps {
    /** Beside a check of an event, and in the card of a line of the code. */
    decision: { readonly rule: RuleName };
    /** Below edited code. `children` are further remarks for the list of tests. */
    codeVerdict: { readonly children?: ReactNode };
  }
}
