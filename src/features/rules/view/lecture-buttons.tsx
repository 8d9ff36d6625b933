import './rules.css';
import { useMemo } from 'react';
import { Button } from '#page/controls/button.tsx';
import { useAppState, useCurrentTimeline } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { listNearbyRules } from '../model/decisions.ts';
import { getRuleLabels } from '../texts/labels.ts';

/** More would push the other what-ifs out of the speaker's window. */
const MAX_BUTTONS = 2;

interface Props {
  readonly onChange: (name: ReturnType<typeof listNearbyRules>[number]) => void;
}

/** Offers to change the rules by which the servers decide at this moment of a lecture. */
export default function LectureButtons({ onChange }: Props) {
  const labels = useFeatureTexts(getRuleLabels);
  const timeline = useCurrentTimeline();
  const step = useAppState(({ playing, cursor }) => (playing ? null : cursor.step));
  const names = useMemo(() => (step === null ? [] : listNearbyRules(timeline, step)), [timeline, step]);
  return (
    names.length > 0 && (
      <div className="rule-bar">
        {names.slice(0, MAX_BUTTONS).map((name) => (
          <Button key={name} variant="secondary" onClick={() => onChange(name)}>
            {labels.changeThis(labels.rules[name])}
          </Button>
        ))}
      </div>
    )
  );
}
