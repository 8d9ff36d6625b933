import { memo, useMemo } from 'react';
import { useStore } from 'zustand';
import { assignmentStore } from '#features/build-raft/state/assignment.ts';
import { getBuildLabels } from '#features/build-raft/texts/labels.ts';
import { Button } from '#page/controls/button.tsx';
import { downloadFile, getCsvSeparator } from '#page/sharing/save-file.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { formatGradeBook } from '../describe/grade-book.ts';
import { describeLayout, listInputNotes, listStepNotes } from '../describe/input.ts';
import { createRowBuilder, formatStudent, type GradeRow, LAB_TASK } from '../describe/rows.ts';
import { type ClassState, cancelGrading, clearGrades, gradeRest, markGradesSaved } from '../state/grading-store.ts';
import { openWork } from '../state/open-work.ts';
import { getGradingTexts } from '../texts/index.ts';

/** The progress of grading, and then the table. After a cancellation, the table has the rows that are finished. */
export function Grades({ state }: { readonly state: ClassState }) {
  const { grading, dialogs } = useFeatureTexts(getGradingTexts);
  const { phase, submissions, outcomes } = state;
  if (phase !== 'grading') return <Results state={state} />;

  const finished = submissions.filter(({ items }) =>
    items.every(({ opened }) => !opened.ok || outcomes.has(opened.value.attempt)),
  );
  const progress = grading.progress(finished.length, submissions.length);

  return (
    <section className="pane place-box place-row">
      <span>{progress}</span>
      <progress value={finished.length} max={submissions.length} aria-label={progress} />
      <Button variant="secondary" onClick={cancelGrading}>
        {dialogs.cancel}
      </Button>
    </section>
  );
}

function Results({ state }: { readonly state: ClassState }) {
  const texts = useFeatureTexts(getGradingTexts);
  const { grading } = texts;
  const { phase, inputs, submissions, outcomes } = state;
  const dueStep = useStore(assignmentStore, (assignment) => assignment.dueStep);

  const bySubmission = useMemo(() => {
    const buildRows = createRowBuilder(submissions, { dueStep, strict: false }, texts);
    return submissions.map((submission) => buildRows(submission, outcomes)).filter((rows) => rows !== null);
  }, [submissions, outcomes, dueStep, texts]);
  const rows = bySubmission.flat();

  const download = (): void => {
    downloadFile('grades.csv', formatGradeBook(rows, getCsvSeparator(), texts), 'text/csv');
    markGradesSaved();
  };
  const notes = new Set([
    ...listStepNotes(submissions, dueStep, texts),
    ...inputs.flatMap((input) => [describeLayout(input, texts), ...listInputNotes(input, grading.tickCanvas, texts)]),
  ]);
  const isDone = phase === 'done';
  const solvedCount = rows.filter(({ solved }) => solved).length;

  return (
    <section className="pane place-box">
      <div className="place-row grading-summary">
        <h2 role="status">
          {isDone
            ? grading.summary(solvedCount, rows.length)
            : grading.cancelled(bySubmission.length, submissions.length)}
        </h2>
        <Button variant="secondary" onClick={clearGrades}>
          {grading.clear}
        </Button>
        {/* A file with some of the rows would look like the whole class. */}
        <Button variant="primary" onClick={isDone ? download : () => gradeRest(state)}>
          {isDone ? grading.download : grading.resume}
        </Button>
      </div>
      {[...notes].map((note) => (
        <p key={note} className="window-note">
          {note}
        </p>
      ))}
      <table className="value-table grading-table">
        <thead>
          <tr>
            <th scope="col">{grading.columns.name}</th>
            <th scope="col">{grading.columns.score}</th>
            <th scope="col">{grading.columns.failure}</th>
            <td />
          </tr>
        </thead>
        <tbody>
          {rows.map((row, position) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two rows can have the same file, name and task
            <Row key={position} row={row} />
          ))}
        </tbody>
      </table>
    </section>
  );
}

const Row = memo(function Row({ row }: { readonly row: GradeRow }) {
  const { grading } = useFeatureTexts(getGradingTexts);
  const { title } = useFeatureTexts(getBuildLabels);
  const { submission, solved, task, score, maxScore, failure, warnings, work } = row;
  const name = formatStudent(submission);

  return (
    <tr data-solved={solved}>
      <th scope="row" translate="no">
        {name}
        <small>{task === LAB_TASK ? title : task}</small>
      </th>
      <td>{score === null || maxScore === null ? grading.notGraded : grading.score(score, maxScore)}</td>
      <td>
        {failure}
        {warnings.map((warning) => (
          <small key={warning}>{grading.remark(warning)}</small>
        ))}
      </td>
      <td>
        {work !== null && (
          <Button variant="secondary" aria-label={grading.openWork(name)} onClick={() => void openWork(row, name)}>
            {grading.open}
          </Button>
        )}
      </td>
    </tr>
  );
});
