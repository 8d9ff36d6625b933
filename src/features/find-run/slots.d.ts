import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { Scenario } from '#scenario/types.ts';

declare module '#page/store/feature.ts' {
  interface FeatureSlotProps {
    /** Beside the harm in the demonstration of a broken rule. */
    cause: { readonly rule: BrokenRuleName; readonly scenario: Scenario };
    /** Among the buttons of a counterexample, which have this class. */
    counterexample: { readonly className: string; readonly getScenario: () => Scenario };
  }
}
