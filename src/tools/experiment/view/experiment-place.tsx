import { useEffect, useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { RoutePageHeader } from '../../../page/shell/route-page.tsx';
import { appStore, useAppState } from '../../../page/state/hooks.ts';
import { useText } from '../../../page/state/text.ts';
import { SelectField, TextField } from '../../../page/windows/fields.tsx';
import { ValidationErrorList } from '../../../page/windows/modal-dialog.tsx';
import { defaultScenario } from '../../../run/scenario/defaults.ts';
import { type Scenario, serverCount } from '../../../run/scenario/types.ts';
import type { Messages } from '../../../texts/index.ts';
import { fillTemplate } from '../../../texts/text.ts';
import { MOST_RUNS } from '../model/experiment.ts';
import { FIGURE_NAMES } from '../model/figures.ts';
import { MEASURE_NAMES } from '../model/measures.ts';
import { connectionNames, type ExperimentProblem, NETWORK_NAMES, SETTING_NAMES } from '../model/settings.ts';
import { experimentProblemText, settingText } from '../say.ts';
import { beginExperiment, forgetExperiment, usePlaying } from '../state/playing.ts';
import {
  clusterOf,
  experimentOf,
  figureOf,
  hasDetails,
  readQuestion,
  runsIn,
  usualValues,
  type WrittenQuestion,
  withQuestion,
  withUsualTimeouts,
} from './question.ts';
import { Results } from './results.tsx';

/** Asks thousands of runs a question, as soon as the place opens: which election timeout suits the cluster on show? */
export default function ExperimentPlace() {
  const text = useText();
  const { experiments: words } = text;
  const { now, problem } = usePlaying();
  const [written, setWritten] = useState<WrittenQuestion>(() => readQuestion(appStore.getState().view.experiment));
  /** A new object begins anew, also if it says the same. */
  const [asked, setAsked] = useState(written);
  // A small protocol has no settings to measure.
  const own = useAppState(({ scenario }) => (scenario.lesson === undefined ? scenario : defaultScenario));
  const hasRuns = isCount(written);
  const begin = (next: WrittenQuestion): void => {
    setWritten(next);
    if (isCount(next)) setAsked({ ...next });
  };
  useEffect(() => {
    beginExperiment(experimentOf(asked, own));
    return forgetExperiment;
  }, [asked, own]);
  const problems = [
    ...(problem === null ? [] : [experimentProblemText(calledAsHere(problem, text), text)]),
    ...(hasRuns ? [] : [fillTemplate(words.problems.badRuns, { most: MOST_RUNS })]),
  ];
  const questions = questionsIn(text);
  const current = questions.find(({ question }) => question === written.question);
  const choose = (question: WrittenQuestion['question'], button: Element): void => {
    begin(withQuestion(written, question, own));
    button.closest('main')?.scrollTo(0, 0);
  };
  return (
    <section>
      <RoutePageHeader title={current?.title ?? ''} about={current?.about} />
      {figureOf(written) === null && (
        <QuestionForm written={written} own={own} onChange={setWritten} onChoice={begin} />
      )}
      <ValidationErrorList problems={problems} />
      {now !== null && <Results playing={now} written={asked} own={own} />}
      <h2>{words.others}</h2>
      <ul className="place-grid place-list experiment-questions">
        {questions.map(({ question, title }) => (
          <li key={question}>
            <Button
              aria-current={question === written.question}
              onClick={(event) => choose(question, event.currentTarget)}
            >
              {question === 'timeout' ? words.bestTimeout : title}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}

function questionsIn({ experiments: words }: Messages) {
  const one = (question: WrittenQuestion['question'], title: string, about: string) => ({ question, title, about });
  return [
    one('timeout', words.whichTimeout, words.about),
    ...MEASURE_NAMES.map((name) => one(name, words.measures[name], words.measuresAbout[name])),
    ...FIGURE_NAMES.map((name) => one(`figure ${name}`, words.figures[name], words.figuresAbout[name])),
  ];
}

/** The page calls settings by other names than files do. */
function calledAsHere(problem: ExperimentProblem, text: Messages): ExperimentProblem {
  return 'name' in problem ? { ...problem, name: settingText(problem.name, text) } : problem;
}

function isCount(written: WrittenQuestion): boolean {
  const runs = runsIn(written);
  return runs >= 1 && runs <= MOST_RUNS;
}

interface Props {
  readonly written: WrittenQuestion;
  /** The cluster on show. */
  readonly own: Scenario;
  readonly onChange: (written: WrittenQuestion) => void;
  /** What was chosen needs no more words, and can begin. */
  readonly onChoice: (written: WrittenQuestion) => void;
}

/** Which cluster is measured, and how. */
function QuestionForm({ written, own, onChange, onChoice }: Props) {
  const { experiments: words } = useText();
  const clusters = [
    { value: 'own', label: words.clusterOnShow },
    ...NETWORK_NAMES.map((value) => ({ value, label: words.networks[value] })),
  ];
  const { cluster } = written;
  return (
    <form
      className="experiment-form"
      onSubmit={(event) => {
        event.preventDefault();
        onChoice(written);
      }}
    >
      <SelectField
        label={words.cluster}
        value={cluster}
        options={clusters}
        about={cluster === 'own' ? undefined : words.networksAbout[cluster]}
        onChange={(value) => onChoice(withUsualTimeouts({ ...written, cluster: value as typeof cluster }, own))}
      />
      {hasDetails(written) && <Details written={written} own={own} onChange={onChange} />}
    </form>
  );
}

/** The settings to vary, and how often to play. */
function Details({ written, onChange, own }: Pick<Props, 'written' | 'onChange' | 'own'>) {
  const text = useText();
  const { experiments: words } = text;
  const switches: { readonly [name: string]: string } = text.dialogs.settings.switches;
  const scenario = clusterOf(written, own);
  const options = [
    { value: '', label: words.varyNothing },
    ...[...SETTING_NAMES, ...connectionNames(serverCount(scenario))].map((value) => ({
      value,
      label: switches[value] ?? settingText(value, text),
    })),
  ];
  return (
    <>
      <SelectField
        label={words.vary}
        value={written.along}
        options={options}
        onChange={(along) => onChange({ ...written, along, alongValues: usualValues(along, scenario) })}
      />
      {written.along !== '' && (
        <TextField
          label={words.values}
          value={written.alongValues}
          about={words.valuesAbout}
          onChange={(alongValues) => onChange({ ...written, alongValues })}
        />
      )}
      <SelectField
        label={words.varyAlso}
        value={written.curves}
        options={options}
        onChange={(curves) => onChange({ ...written, curves, curvesValues: usualValues(curves, scenario) })}
      />
      {written.curves !== '' && (
        <TextField
          label={words.values}
          value={written.curvesValues}
          onChange={(curvesValues) => onChange({ ...written, curvesValues })}
        />
      )}
      <TextField
        label={words.runs}
        value={written.runs}
        inputMode="numeric"
        onChange={(runs) => onChange({ ...written, runs })}
      />
      <button type="submit" className="button primary">
        {words.start}
      </button>
    </>
  );
}
