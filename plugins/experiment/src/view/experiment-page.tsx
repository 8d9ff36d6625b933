import { useCallback, useEffect, useState } from 'react';
import { useResultLink } from '#page/api/sharing.ts';
import { appStore, useAppState, useFeatureTexts } from '#page/api/state.ts';
import {
  Button,
  InheritedRunNote,
  RoutePageHeader,
  SelectField,
  TextField,
  ValidationErrorList,
} from '#page/api/ui.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { isSmallProtocol, type Scenario, serverCount } from '#scenario/types.ts';
import { fillTemplate } from '#texts/template.ts';
import { describeExperimentError, getSettingLabel } from '../describe.ts';
import { MAX_EXPERIMENT_RUNS } from '../model/experiment.ts';
import { DISSERTATION_FIGURE_NAMES } from '../model/figures.ts';
import { EXPERIMENT_MEASURE_NAMES } from '../model/measures.ts';
import {
  EXPERIMENT_SETTING_NAMES,
  type ExperimentError,
  listLinkSettingNames,
  NETWORK_PRESET_NAMES,
} from '../model/settings.ts';
import { clearExperiment, startExperiment, useExperimentState } from '../state/experiment-store.ts';
import { type ExperimentTexts, getExperimentTexts } from '../texts/index.ts';
import {
  buildExperimentFromForm,
  buildExperimentLinkHash,
  type ExperimentFormState,
  getSelectedClusterScenario,
  getSelectedFigureName,
  getSuggestedSettingValues,
  hasVariableSettings,
  parseExperimentForm,
  parseFormRunCount,
  switchExperimentQuestion,
  withSuggestedTimeouts,
} from './form-state.ts';
import { ExperimentResults } from './results.tsx';

/**
 * The experiment page. It starts an experiment on opening; the default one finds an election timeout for the current
 * cluster.
 */
export default function ExperimentPage() {
  const texts = useFeatureTexts(getExperimentTexts);
  const { experiments: messages } = texts;
  const { now, problem } = useExperimentState();
  const [written, setWritten] = useState<ExperimentFormState>(() =>
    parseExperimentForm(appStore.getState().linkOptions.experiment),
  );
  /** Setting a new object restarts the experiment, even if its content is equal. */
  const [submitted, setSubmitted] = useState(written);
  // The small teaching protocols have no settings to measure, so they fall back to the default scenario.
  const own = useAppState(({ scenario }) => (isSmallProtocol(scenario) ? defaultScenario : scenario));

  const hasRuns = hasValidRunCount(written);
  const begin = (next: ExperimentFormState): void => {
    setWritten(next);
    if (hasValidRunCount(next)) setSubmitted({ ...next });
  };

  useEffect(() => {
    startExperiment(buildExperimentFromForm(submitted, own));
    return clearExperiment;
  }, [submitted, own]);
  useResultLink(useCallback(() => buildExperimentLinkHash(submitted, own), [submitted, own]));

  const problems = [
    ...(problem === null ? [] : [describeExperimentError(withSettingLabel(problem, texts), texts)]),
    ...(hasRuns ? [] : [fillTemplate(messages.problems.badRuns, { most: MAX_EXPERIMENT_RUNS })]),
  ];
  const questions = listQuestions(texts);
  const current = questions.find(({ question }) => question === written.question);
  const choose = (question: ExperimentFormState['question'], button: Element): void => {
    begin(switchExperimentQuestion(written, question, own));
    button.closest('main')?.scrollTo(0, 0);
  };

  return (
    <section>
      <RoutePageHeader title={current?.title ?? ''} about={current?.about} />
      <div className="pane place-box">
        {getSelectedFigureName(written) === null && (
          <QuestionForm written={written} own={own} onChange={setWritten} onChoice={begin} />
        )}
        {getSelectedFigureName(written) === null && written.cluster === 'own' && <InheritedRunNote />}
        <ValidationErrorList problems={problems} />
        {now !== null && <ExperimentResults playing={now} written={submitted} own={own} />}
      </div>
      <div className="pane place-box">
        <h2>{messages.others}</h2>
        <ul className="place-grid place-list experiment-questions">
          {questions.map(({ question, title }) => (
            <li key={question}>
              <Button
                aria-current={question === written.question}
                onClick={(event) => choose(question, event.currentTarget)}
              >
                {question === 'timeout' ? messages.bestTimeout : title}
              </Button>
            </li>
          ))}
        </ul>
      </div>
    </section>
  );
}

function listQuestions({ experiments: messages }: ExperimentTexts) {
  const createPreset = (question: ExperimentFormState['question'], title: string, about: string) => ({
    question,
    title,
    about,
  });
  return [
    createPreset('timeout', messages.whichTimeout, messages.about),
    ...EXPERIMENT_MEASURE_NAMES.map((name) =>
      createPreset(name, messages.measures[name], messages.measuresAbout[name]),
    ),
    ...DISSERTATION_FIGURE_NAMES.map((name) =>
      createPreset(`figure ${name}`, messages.figures[name], messages.figuresAbout[name]),
    ),
  ];
}

/** Replaces the setting's name in an error with the label that the page uses for it. */
function withSettingLabel(problem: ExperimentError, texts: ExperimentTexts): ExperimentError {
  return 'name' in problem ? { ...problem, name: getSettingLabel(problem.name, texts) } : problem;
}

function hasValidRunCount(written: ExperimentFormState): boolean {
  const runs = parseFormRunCount(written);
  return runs >= 1 && runs <= MAX_EXPERIMENT_RUNS;
}

interface Props {
  readonly written: ExperimentFormState;
  /** The scenario that is currently open. */
  readonly own: Scenario;
  readonly onChange: (written: ExperimentFormState) => void;
  /** Called when the input is complete and the experiment should start. */
  readonly onChoice: (written: ExperimentFormState) => void;
}

/** The form for choosing the cluster and the experiment's options. */
function QuestionForm({ written, own, onChange, onChoice }: Props) {
  const { experiments: messages } = useFeatureTexts(getExperimentTexts);
  const clusters = [
    { value: 'own', label: messages.clusterOnShow },
    ...NETWORK_PRESET_NAMES.map((value) => ({ value, label: messages.networks[value] })),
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
        label={messages.cluster}
        value={cluster}
        options={clusters}
        about={cluster === 'own' ? undefined : messages.networksAbout[cluster]}
        onChange={(value) => onChoice(withSuggestedTimeouts({ ...written, cluster: value as typeof cluster }, own))}
      />
      {hasVariableSettings(written) && <ExperimentOptions written={written} own={own} onChange={onChange} />}
    </form>
  );
}

/** The fields for the settings to vary and the number of runs. */
function ExperimentOptions({ written, onChange, own }: Pick<Props, 'written' | 'onChange' | 'own'>) {
  const texts = useFeatureTexts(getExperimentTexts);
  const { experiments: messages } = texts;
  const switches: { readonly [name: string]: string } = texts.dialogs.settings.switches;
  const scenario = getSelectedClusterScenario(written, own);
  const options = [
    { value: '', label: messages.varyNothing },
    ...[...EXPERIMENT_SETTING_NAMES, ...listLinkSettingNames(serverCount(scenario))].map((value) => ({
      value,
      label: switches[value] ?? getSettingLabel(value, texts),
    })),
  ];

  return (
    <>
      <SelectField
        label={messages.vary}
        value={written.along}
        options={options}
        onChange={(along) => onChange({ ...written, along, alongValues: getSuggestedSettingValues(along, scenario) })}
      />
      {written.along !== '' && (
        <TextField
          label={messages.values}
          value={written.alongValues}
          about={messages.valuesAbout}
          onChange={(alongValues) => onChange({ ...written, alongValues })}
        />
      )}
      <SelectField
        label={messages.varyAlso}
        value={written.curves}
        options={options}
        onChange={(curves) =>
          onChange({ ...written, curves, curvesValues: getSuggestedSettingValues(curves, scenario) })
        }
      />
      {written.curves !== '' && (
        <TextField
          label={messages.values}
          value={written.curvesValues}
          onChange={(curvesValues) => onChange({ ...written, curvesValues })}
        />
      )}
      <TextField
        label={messages.runs}
        value={written.runs}
        inputMode="numeric"
        onChange={(runs) => onChange({ ...written, runs })}
      />
      <Button type="submit" variant="primary">
        {messages.start}
      </Button>
    </>
  );
}
