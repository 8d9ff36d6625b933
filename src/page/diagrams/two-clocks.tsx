import { useMemo } from 'react';
import { getTermCssVariables } from '#picture/marks/term-pattern.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { type LamportAndTermRow, listLamportAndTermRows } from '#timeline/causality/two-clocks.ts';
import { Button } from '../controls/button.tsx';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import type { SceneDiagramProps } from '../scene/diagram-options.ts';
import { appStore } from '../store/store.ts';
import { useFeatureTexts, useHostNamer } from '../store/texts.ts';
import { getDiagramTexts } from './texts/index.ts';

/** Number of steps listed up to the cursor. Limited because describing each one requires replaying the run up to it. */
const MAX_ROWS = 80;

/** Compares how a Lamport clock and Raft's term change over the same events, up to the cursor. */
export default function LamportVersusTermTable({ isAsking }: SceneDiagramProps) {
  const { twoClocks: labels } = useFeatureTexts(getDiagramTexts);
  const { timeline, step } = useDisplayedStep();
  const from = Math.max(1, step - MAX_ROWS + 1);
  const rows = useMemo(() => listLamportAndTermRows(timeline, from, step), [timeline, from, step]);

  return (
    <div className="two-clocks">
      <table>
        {from > 1 && <caption>{labels.earlier(from - 1)}</caption>}
        <thead>
          <tr>
            <th scope="col">{labels.event}</th>
            <th scope="col" colSpan={2}>
              {labels.lamport}
              <span>{labels.lamportRule}</span>
            </th>
            <th scope="col" colSpan={2}>
              {labels.term}
              <span>{isAsking ? '' : labels.termRule}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={row.step} row={row} isCurrent={row.step === step} />
          ))}
        </tbody>
      </table>
      {rows.length === 0 && <p>{labels.nothing}</p>}
    </div>
  );
}

function Row({ row, isCurrent }: { readonly row: LamportAndTermRow; readonly isCurrent: boolean }) {
  const texts = useFeatureTexts(getDiagramTexts);
  const name = useHostNamer();
  const { twoClocks: labels } = texts;

  const principal = pickPrincipalEvent(row.events);
  const title = principal === null ? name(row.address) : describeEvent(principal, name, texts, null, row.events).title;
  const { own, heard, now } = row.lamport;

  return (
    <tr aria-current={isCurrent ? 'true' : undefined}>
      <th scope="row">
        <Button onClick={() => appStore.getState().seekStep(row.step)}>
          <b>#{row.step}</b> <span>{title}</span>
        </Button>
      </th>
      <td>
        <code>{heard === null ? labels.plusOne(own) : labels.largerPlusOne(own, heard)}</code>
      </td>
      <td>
        <b>{now}</b>
      </td>
      <TermCells row={row} />
    </tr>
  );
}

function TermCells({ row: { term } }: { readonly row: LamportAndTermRow }) {
  const { twoClocks: labels } = useFeatureTexts(getDiagramTexts);
  if (term === null) return <td colSpan={2}>{labels.noTerm}</td>;
  return (
    <>
      <td className={term.by === 'stays' ? undefined : 'changed'}>
        <TermFormula {...term} />
      </td>
      <td>
        <b className="term-chip" style={getTermCssVariables(term.now)}>
          {term.now}
        </b>
      </td>
    </>
  );
}

/** Shows how the term's new value was computed. */
function TermFormula({ own, heard, by }: NonNullable<LamportAndTermRow['term']>) {
  const { twoClocks: labels } = useFeatureTexts(getDiagramTexts);
  if (by === 'byHand') return <>{labels.byHand}</>;
  if (by === 'stands') return <code>{labels.plusOne(own)}</code>;
  return <>{heard === null ? labels.stays : <code>{labels.larger(own, heard)}</code>}</>;
}
