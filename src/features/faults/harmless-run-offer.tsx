import './retry-offer.css';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getFaultsTexts } from './texts/index.ts';

const ANY_VIOLATION = { kind: 'anyRule' } as const;

/** Offers the counterexample search when random faults have not exposed a changed rule. */
export default function HarmlessRunOffer() {
  const { randomFaults: labels } = useFeatureTexts(getFaultsTexts);
  return (
    <div className="live-buttons retry-offer">
      <p role="status">{labels.bugNotShown}</p>
      <FeatureSlot at="rule" goal={ANY_VIOLATION} what={labels.changedRule} />
    </div>
  );
}
