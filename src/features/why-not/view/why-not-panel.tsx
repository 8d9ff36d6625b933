import { useMemo, useState } from 'react';
import type { PanelQuestion, WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { formatMs } from '#base/time.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import { performActions } from '#page/commands/action-command.ts';
import { Button } from '#page/controls/button.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { describeWhyNotDetails } from '../describe/outlook.ts';
import { describeExperiment, type ExperimentReport, formatRemedy, listFullRemedies } from '../describe/repairs.ts';
import { describeWhyNotAnswer } from '../describe/why-answer.ts';
import { diagnoseWhyNotAt, type WhyNotFinding } from '../model/finding.ts';
import type { WhyNotForecast } from '../model/forecast.ts';
import { getWhyNotTexts } from '../texts/index.ts';
import { AnswerFrame } from './answer-frame.tsx';
import { FateAnswer, PlayableEndings } from './endings.tsx';
import { QuestionHistory } from './question-history.tsx';
import { useWhyNotForecast } from './use-why-not-forecast.ts';
import { ConditionList, TimeButton } from './why-not-conditions.tsx';
import { WinnersAnswer } from './winners-answer.tsx';

/** Answers a question about the moment at the cursor. */
export default function WhyNotPanel({ question }: { readonly question: PanelQuestion }) {
  const { whyNot } = useFeatureTexts(getWhyNotTexts);
  const { spec } = useDisplayedStep().timeline;

  if (question.kind === 'lose') return <FateAnswer entry={question} />;
  if (question.kind === 'winners') return <WinnersAnswer />;
  if (!hasKnownHandlers(spec))
    return <AnswerFrame title={whyNot.title} sentences={[whyNot.editedCode]} isBusy={false} />;
  return <Explanation question={question} />;
}

/** Explains why something has not happened: the short answer at once, what helps as it is found, and the conditions. */
function Explanation({ question }: { readonly question: WhyNotQuestion }) {
  const texts = useFeatureTexts(getWhyNotTexts);
  const { whyNot } = texts;
  const context = { name: useHostNamer(), texts };
  const { timeline, step } = useDisplayedStep();
  const [isStopped, setStopped] = useState(false);

  const present = useMemo(() => diagnoseWhyNotAt(timeline, step, question), [timeline, step, question]);
  const outlook = useWhyNotForecast(timeline, step, question, isStopped);
  const finding = { ...present, outlook };
  const sentences = describeWhyNotAnswer(finding, context);
  const report = describeExperiment(finding, context);
  const details = describeWhyNotDetails(finding, sentences, context);
  const remedies = report === null ? [] : listFullRemedies(report);
  if (report !== null && remedies.length > 0) details.push(report.heading, ...remedies);
  const fate = present.isCommitted ? null : (outlook?.fate ?? null);
  const isBusy = outlook?.isComplete === false;
  // Remedies come first as long as one could still save the entry.
  const isPastHelp = fate?.verdict === 'doomed' || fate?.verdict === 'lost';
  const isTriedInVain = isPastHelp && report?.helping.length === 0;

  return (
    <AnswerFrame title={whyNot.title} sentences={sentences} isBusy={outlook?.isKnown === false && !isStopped}>
      {fate !== null && 'endings' in fate && <PlayableEndings endings={fate.endings} />}
      {isPastHelp && <QuestionHistory question={question} />}
      {isBusy && <SearchProgress outlook={outlook} isStopped={isStopped} onToggle={() => setStopped(!isStopped)} />}
      <Remedies finding={finding} report={report} nowUs={timeline.index.atUs(step)} />
      {!isPastHelp && <QuestionHistory question={question} />}
      <Collapsed summary={texts.whyAnswers.details} lines={details} />
      {report !== null && !isTriedInVain && <Collapsed summary={report.summary} lines={report.tried} />}
      {present.conditions.length > 0 && (
        <ConditionList answer={present} outlook={outlook} timeline={timeline} step={step} />
      )}
    </AnswerFrame>
  );
}

interface SearchProgressProps {
  readonly outlook: WhyNotForecast;
  readonly isStopped: boolean;
  readonly onToggle: () => void;
}

function SearchProgress({ outlook, isStopped, onToggle }: SearchProgressProps) {
  const { whyNot, dialogs } = useFeatureTexts(getWhyNotTexts);
  return (
    <p className="looking">
      <progress value={outlook.experiment?.spent ?? 0} aria-label={whyNot.outlook.playing} />{' '}
      <span>
        {outlook.isKnown ? whyNot.outlook.searching(outlook.experiment?.trials ?? 0) : whyNot.outlook.playing}
      </span>{' '}
      <Button variant="secondary" onClick={onToggle}>
        {isStopped ? dialogs.breakpoints.goOnLooking : dialogs.breakpoints.stopLooking}
      </Button>
    </p>
  );
}

interface RemediesProps {
  readonly finding: WhyNotFinding;
  readonly report: ExperimentReport | null;
  readonly nowUs: number;
}

/** Offers to wait until the event happens by itself, and the changes that have helped in trial runs. */
function Remedies({ finding, report, nowUs }: RemediesProps) {
  const texts = useFeatureTexts(getWhyNotTexts);
  const { whyNot } = texts;
  // In a script, nothing happens by waiting.
  const waiting = useHostNamer().script === undefined ? (finding.outlook?.waiting ?? null) : null;
  const isAwaited = !finding.happened || finding.question.kind === 'anyLeader';

  return (
    <>
      {report?.helping.some(({ actions }) => actions !== null) === true && (
        <ul className="whynot-next whynot-repairs" aria-label={texts.outages.trials.suggestions}>
          {report.helping.map((remedy) => {
            const { text, actions } = remedy;
            if (actions === null) return null;
            return (
              <li key={text}>
                <Button variant="secondary" onClick={() => performActions(...actions)}>
                  {formatRemedy(remedy, texts)}
                </Button>
              </li>
            );
          })}
        </ul>
      )}
      {isAwaited && waiting !== null && waiting.leads !== 'now' && waiting.atUs > nowUs && (
        <p className="text-buttons">
          <TimeButton text={whyNot.outlook.goThere(formatMs(waiting.atUs))} atUs={waiting.atUs} />
        </p>
      )}
    </>
  );
}

function Collapsed({ summary, lines }: { readonly summary: string; readonly lines: readonly string[] }) {
  if (lines.length === 0) return null;
  return (
    <details>
      <summary>{summary}</summary>
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </details>
  );
}
