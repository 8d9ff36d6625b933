import './rules.css';
import { useSyncExternalStore } from 'react';
import { Button } from '#page/controls/button.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { EXERCISES } from '../model/exercises.ts';
import { openExercise } from '../state/editor.ts';
import { solvedRules } from '../state/solved-rules.ts';
import { getRuleTexts } from '../texts/index.ts';

/** Lists the seven rule exercises on the exercises page. */
export default function ExerciseCard() {
  const { rules } = useFeatureTexts(getRuleTexts);
  const solved = useSyncExternalStore(solvedRules.subscribe, solvedRules.get);

  return (
    <div>
      <div>
        <h2>{rules.title}</h2>
        <p>{rules.pitch}</p>
        <ol className="rule-exercises">
          {EXERCISES.map((name, index) => (
            <li key={name}>
              <Button
                variant={solved[name] === undefined ? 'secondary' : 'tinted'}
                title={rules.questions[name]}
                aria-label={`${index + 1}. ${solved[name] === undefined ? rules.questions[name] : rules.solved(rules.questions[name])}`}
                onClick={() => openExercise(name)}
              >
                {index + 1}
              </Button>
            </li>
          ))}
        </ol>
      </div>
      <Button variant="secondary" onClick={() => openExercise()}>
        {rules.start}
      </Button>
    </div>
  );
}
