import type { RuleName } from '#raft/rules/catalog.ts';

declare module '#page/store/feature.ts' {
  interface FeatureSlotProps {
    /** Where somebody's bug may not be on offer, for a button that opens the code editor, at the line of `rule`. */
    ownBug: { readonly className: string; readonly rule?: RuleName; readonly onOpen?: () => void };
  }
}
