import './author.css';
import { useId, useState } from 'react';
import { omit } from '../../base/omit.ts';
import { formatAddress } from '../../engine/cluster/names.ts';
import { CheckboxField } from '../../page/dialogs/fields.tsx';
import { ModalDialog, ValidationErrorList } from '../../page/dialogs/modal-dialog.tsx';
import { downloadScenario } from '../../page/dialogs/save-file.ts';
import { Button } from '../../page/shared/button.tsx';
import { useAppState } from '../../page/state/hooks.ts';
import { closeDialog } from '../../page/state/open-dialog.ts';
import { seekToStop } from '../../page/state/presenting.ts';
import { toScenarioWithActions } from '../../page/state/scenario-actions.ts';
import { appStore, currentTimeline } from '../../page/state/store.ts';
import { useToolTexts } from '../../page/state/text.ts';
import { type SceneProblem, validateScene } from '../../run/questions/check.ts';
import { triggerFromJson } from '../../run/scenario/action-json.ts';
import { parseScenario } from '../../run/scenario/parse.ts';
import { formatScenarioProblem } from '../../run/scenario/problem.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import type { Scenario, StopJson, TriggerJson } from '../../run/scenario/types.ts';
import { StopFinder } from '../../run/timeline/stop-finder.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import { QuestionAnswerEditor } from './answer-fields.tsx';
import { getLectureTexts } from './texts/index.ts';

const NO_BEATS: readonly StopJson[] = [];

/**
 * The scene editor. Stops are added at the current position of the run, and the scene is validated by simulating it.
 */
export default function SceneEditorDialog() {
  const { author, sceneProblem } = useToolTexts(getLectureTexts);
  const formatPosition = usePositionFormatter();
  const beats = useAppState((state) => state.scenario.beats) ?? NO_BEATS;
  const title = useAppState((state) => state.scenario.title) ?? '';
  const [problems, setProblems] = useState<readonly string[]>([]);
  const [status, setStatus] = useState('');
  const [open, setOpen] = useState<number | null>(null);
  const { broken = [], secret = false } = useAppState((state) => state.scenario);
  const change = (next: readonly StopJson[], more?: Pick<Scenario, 'title' | 'secret'>): boolean => {
    const wrong = setStops(next, more);
    setProblems(wrong);
    setStatus('');
    return wrong.length === 0;
  };
  const add = (): void => {
    const fresh: StopJson = { ...getCursorPosition(), text: { en: '…' } };
    if (!change([...beats, fresh])) return;
    const updated = appStore.getState().scenario.beats ?? NO_BEATS;
    setOpen(updated.findIndex((beat) => !beats.some((known) => JSON.stringify(known) === JSON.stringify(beat))));
  };
  const check = (): void => {
    const found = checkScene().map(sceneProblem);
    setProblems(found);
    setStatus(found.length === 0 ? author.fine : '');
  };
  return (
    <ModalDialog title={author.title} wide>
      <p className="window-note">{author.about}</p>
      <label className="author-line">
        {author.sceneTitle}
        <input value={title} onChange={(event) => change(beats, { title: event.target.value })} />
      </label>
      {broken.length > 0 && (
        <CheckboxField label={author.secret} checked={secret} onChange={(next) => change(beats, { secret: next })} />
      )}
      <div className="share-row">
        <Button className="button primary" onClick={add}>
          {author.addHere}
        </Button>
        <Button className="button" onClick={check}>
          {author.check}
        </Button>
        <Button className="button" onClick={downloadScenario}>
          {author.save}
        </Button>
      </div>
      <ValidationErrorList problems={problems} />
      <p role="status">{status}</p>
      <h3>{author.stops}</h3>
      <ol className="author-beats">
        {beats.map((beat, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a stop is identified by its index
          <li key={index}>
            <div className="author-head">
              <Button aria-expanded={open === index} onClick={() => setOpen(open === index ? null : index)}>
                <b>{author.stop(index + 1)}</b> <span>{formatPosition(beat)}</span> {(beat.question ?? beat.text).en}
              </Button>
              <Button
                onClick={() => {
                  closeDialog();
                  seekToStop(index);
                }}
              >
                {author.go}
              </Button>
              <Button
                onClick={() => {
                  setOpen(null);
                  change(beats.toSpliced(index, 1));
                }}
              >
                {author.remove}
              </Button>
            </div>
            {open === index && <StopEditor beat={beat} onChange={(next) => change(beats.with(index, next))} />}
          </li>
        ))}
      </ol>
    </ModalDialog>
  );
}

interface Props {
  readonly beat: StopJson;
  readonly onChange: (beat: StopJson) => void;
}

/** Edits a stop's text and question. Changes apply immediately, and invalid input is reported at its field. */
function StopEditor({ beat, onChange }: Props) {
  const { author } = useToolTexts(getLectureTexts);
  const { text, question } = beat;
  const line = (member: 'because' | 'notes') => (
    <TextAreaField
      label={author[member]}
      value={beat[member]?.en ?? ''}
      onChange={(en) => onChange(withField(beat, member, en === '' ? undefined : { ...beat[member], en }))}
    />
  );
  return (
    <div className="author-fields">
      <TextAreaField
        label={author.text}
        value={text.en}
        onChange={(en) => onChange({ ...beat, text: { ...text, en } })}
      />
      <HighlightField beat={beat} onChange={onChange} />
      <TextAreaField
        label={author.question}
        value={question?.en ?? ''}
        onChange={(en) =>
          onChange(
            en === ''
              ? omit(beat, 'question', 'choices', 'answer', 'tap', 'reveal', 'because')
              : { ...beat, question: { ...question, en } },
          )
        }
      />
      {question !== undefined && <AnswerSection beat={beat} onChange={onChange} />}
      {question !== undefined && line('because')}
      {line('notes')}
    </div>
  );
}

/** Returns the stop with a field set, or with the field removed if the value is undefined. */
function withField<K extends keyof StopJson>(beat: StopJson, key: K, value: StopJson[K] | undefined): StopJson {
  const { [key]: _, ...rest } = beat;
  return (value === undefined ? rest : { ...rest, [key]: value }) as StopJson;
}

function TextAreaField(props: {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}) {
  const id = useId();
  return (
    <div className="author-line">
      <label htmlFor={id}>{props.label}</label>
      <textarea id={id} rows={1} value={props.value} onChange={(event) => props.onChange(event.target.value)} />
    </div>
  );
}

/** A button that makes the stop highlight whatever is currently selected in the diagram. */
function HighlightField({ beat, onChange }: Props) {
  const { author } = useToolTexts(getLectureTexts);
  const highlightSelection = (): void => {
    const { selection } = appStore.getState();
    const light =
      selection?.kind === 'server' || selection?.kind === 'client'
        ? formatAddress(selection.id)
        : selection?.kind === 'entry'
          ? { index: selection.index, term: selection.term }
          : undefined;
    onChange(withField(beat, 'focus', light === undefined ? undefined : { ...beat.focus, light }));
  };
  const light = beat.focus?.light;
  return (
    <p className="author-light">
      <Button className="button" onClick={highlightSelection}>
        {author.lightSelected}
      </Button>
      {light !== undefined && author.lit(typeof light === 'string' ? light : `${light.index} (${light.term})`)}
    </p>
  );
}

/** Edits how the question is answered, and at which point of the run the answer is revealed. */
function AnswerSection({ beat, onChange }: Props) {
  const { author } = useToolTexts(getLectureTexts);
  const formatPosition = usePositionFormatter();
  return (
    <fieldset className="author-choices">
      <legend>{author.choices}</legend>
      <QuestionAnswerEditor beat={beat} onChange={onChange} />
      <Button className="button" onClick={() => onChange({ ...beat, reveal: getCursorPosition() })}>
        {author.revealHere}
      </Button>
      {beat.reveal !== undefined && <span>{author.revealAt(formatPosition(beat.reveal))}</span>}
    </fieldset>
  );
}

/** Returns the cursor's position in scenario format: after a step, or at a time between two steps. */
function getCursorPosition(): TriggerJson {
  const { step, atUs } = appStore.playhead.position();
  const { index } = currentTimeline(appStore.getState());
  return atUs > index.atUs(step) ? { at: atUs / 1000 } : { afterStep: step };
}

/**
 * Replaces the current scenario's stops, sorted in run order, without changing the run. If they are invalid, changes
 * nothing and returns the error messages.
 */
function setStops(beats: readonly StopJson[], more: Pick<Scenario, 'title' | 'secret'> = {}): readonly string[] {
  const { scenario } = appStore.getState();
  const sorted = sortStops(currentTimeline(appStore.getState()), beats);
  const parsed = parseScenario({ ...scenario, beats: sorted, ...more });
  if (!parsed.ok) return parsed.error.map(formatScenarioProblem);
  appStore.setState({ scenario: parsed.value, source: { kind: 'custom' }, guesses: {}, told: null });
  return [];
}

/** Sorts the stops that the run has reached in run order, followed by the rest. */
function sortStops(timeline: Timeline, beats: readonly StopJson[]): readonly StopJson[] {
  const reached = new StopFinder(timeline, beats.map(triggerFromJson)).all().map(({ beat }) => beat);
  const later = beats.map((_, beat) => beat).filter((beat) => !reached.includes(beat));
  return [...reached, ...later].map((beat) => beats[beat]).filter((beat) => beat !== undefined);
}

/** Validates the current branch as a standalone scene and returns its problems. */
function checkScene(): readonly SceneProblem[] {
  const state = appStore.getState();
  const scenario: Scenario = toScenarioWithActions(state.scenario, currentTimeline(state));
  return validateScene(Timeline.of(scenarioToSpec(scenario)), scenario);
}

/** Returns a function that formats a stop's position. */
function usePositionFormatter(): (position: TriggerJson) => string {
  const { author } = useToolTexts(getLectureTexts);
  return ({ at, afterStep, when }) => {
    if (at !== undefined) return author.at(at);
    if (afterStep !== undefined) return author.after(afterStep);
    return author.onEvent(when?.type ?? '');
  };
}
