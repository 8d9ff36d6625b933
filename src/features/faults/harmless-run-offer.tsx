import './retry-offer.css';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getFaultsTexts } from './texts/index.ts';

const ANY_VIOLATION = { kind: 'anyRule' } as const;

/** After random faults in which a changed rule has done no harm, says so and offers the search. */
export default function HarmlessRunOffer() {
  const { randomFaults: labels } = useFeatureTexts(getFaultsTexts);
  return (
    <div className="live-buttons retry-offer">
      <p role="status">{labels.bugNotShown}</p>
      <FeatureSlot at="rule" goal={ANY_VIOLATION} what={labels.changedRule} />
    </div>
  );
}
