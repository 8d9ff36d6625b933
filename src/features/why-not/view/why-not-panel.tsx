import { useMemo, useState } from 'react';
import type { PanelQuestion, WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import { Button } from '#page/controls/button.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { getRunRules } from '#page/store/current-run.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { listOffers, type Offer, type Offers } from '../describe/offers.ts';
import { describeWhyNotDetails } from '../describe/outlook.ts';
import { describeExperiment } from '../describe/repairs.ts';
import { describeWhyNotAnswer } from '../describe/why-answer.ts';
import { diagnoseWhyNotAt } from '../model/finding.ts';
import type { WhyNotForecast } from '../model/forecast.ts';
import { getWhyNotTexts } from '../texts/index.ts';
import { AnswerCard } from './answer-card.tsx';
import { FateAnswer, PlayableEndings } from './endings.tsx';
import { QuestionHistory } from './question-history.tsx';
import { takeOffer } from './take-offer.ts';
import { useWhyNotForecast } from './use-why-not-forecast.ts';
import { ConditionList } from './why-not-conditions.tsx';
import { WinnersAnswer } from './winners-answer.tsx';

/** Answers a question about the moment at the cursor. */
export default function WhyNotPanel({ question }: { readonly question: PanelQuestion }) {
  const { whyNot } = useFeatureTexts(getWhyNotTexts);
  const { spec } = useDisplayedStep().timeline;

  if (question.kind === 'lose') return <FateAnswer entry={question} />;
  if (question.kind === 'winners') return <WinnersAnswer />;
  if (!hasKnownHandlers(spec))
    return <AnswerCard title={whyNot.title} sentences={[whyNot.editedCode]} isBusy={false} />;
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
  // The cursor can stand between two events, and a trial has to act at the same time as the user.
  const atUs = useAppState(({ playing, cursor }) =>
    playing || cursor.step !== step ? timeline.index.atUs(step) : cursor.atUs,
  );
  const writesLines = useAppState((state) => getRunRules(state).action === 'line');
  const outlook = useWhyNotForecast(timeline, step, question, { atUs, writesLines, isPaused: isStopped });
  const finding = { ...present, outlook };
  const sentences = describeWhyNotAnswer(finding, context);
  const report = describeExperiment(finding, context);
  const details = describeWhyNotDetails(finding, sentences, context);
  const remedies = report?.helping.map(({ text }) => text) ?? [];
  const offers = listOffers(finding, atUs, context);
  if (report !== null && remedies.length > 0) details.push(report.heading, ...remedies);
  const fate = present.isCommitted ? null : outlook.fate;
  const isBusy = !outlook.isComplete;
  // Remedies come first as long as one could still save the entry.
  const isPastHelp = fate?.verdict === 'doomed' || fate?.verdict === 'lost';
  const isTriedInVain = isPastHelp && report?.helping.length === 0;

  return (
    <AnswerCard title={whyNot.title} sentences={sentences} isBusy={!outlook.isKnown && !isStopped}>
      <Remedies offers={offers} />
      {fate !== null && 'endings' in fate && <PlayableEndings endings={fate.endings} />}
      {isPastHelp && <QuestionHistory question={question} />}
      {isBusy && <SearchProgress outlook={outlook} isStopped={isStopped} onToggle={() => setStopped(!isStopped)} />}
      {!isPastHelp && <QuestionHistory question={question} />}
      <Collapsed summary={texts.whyAnswers.details} lines={details} />
      {report !== null && !isTriedInVain && <Collapsed summary={report.summary} lines={report.tried} />}
      {present.conditions.length > 0 && (
        <ConditionList answer={present} outlook={outlook} offers={offers} timeline={timeline} step={step} />
      )}
    </AnswerCard>
  );
}

interface SearchProgressProps {
  readonly outlook: WhyNotForecast;
  readonly isStopped: boolean;
  readonly onToggle: () => void;
}

function SearchProgress({ outlook, isStopped, onToggle }: SearchProgressProps) {
  const { whyNot, dialogs } = useFeatureTexts(getWhyNotTexts);
  const trials = outlook.experiment?.trials ?? 0;
  const running = outlook.isKnown ? whyNot.outlook.searching(trials) : whyNot.outlook.playing;
  return (
    <p className="looking">
      <progress value={outlook.experiment?.spent ?? 0} aria-label={whyNot.outlook.playing} />{' '}
      <span>{isStopped ? whyNot.outlook.stopped(trials) : running}</span>{' '}
      <Button variant="secondary" onClick={onToggle}>
        {isStopped ? dialogs.breakpoints.goOnLooking : dialogs.breakpoints.stopLooking}
      </Button>
    </p>
  );
}

/** Offers the first step of the plan, with the later ones below it, and then the other ways. */
function Remedies({ offers: { plan, alternatives } }: { readonly offers: Offers }) {
  const { whyAnswers, outages } = useFeatureTexts(getWhyNotTexts);

  return (
    <>
      {plan.length > 0 && (
        <ol className="whynot-next whynot-plan" aria-label={whyAnswers.steps.label}>
          {plan.map((step, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a plan can take the same step twice
            <li key={index}>{index === 0 ? <OfferButton offer={step} /> : step.text}</li>
          ))}
        </ol>
      )}
      {alternatives.length > 0 && (
        <ul className="whynot-next whynot-repairs" aria-label={outages.trials.suggestions}>
          {alternatives.map((offer) => (
            <li key={offer.text}>
              <OfferButton offer={offer} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function OfferButton({ offer }: { readonly offer: Offer }) {
  return (
    <Button variant="secondary" onClick={() => takeOffer(offer)}>
      {offer.text}
    </Button>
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
