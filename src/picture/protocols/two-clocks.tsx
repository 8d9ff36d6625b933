import { useMemo } from 'react';
import { Button } from '../../page/shared/button.tsx';
import { usePacedStep } from '../../page/shared/paced.ts';
import { appStore } from '../../page/state/hooks.ts';
import { useNames, useText } from '../../page/state/text.ts';
import { type LamportAndTermRow, listLamportAndTermRows } from '../../run/timeline/two-clocks.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import { termStyle } from '../figure/term-pattern.ts';
import type { PictureProps } from './picture-panel.tsx';

/** So many steps up to the moment on show are listed: to tell of one means to play the run up to it. */
const STEPS = 80;

/** What Lamport's clock and Raft's term make of the same events, up to the moment on show. */
export default function TwoClocks({ isAsking }: PictureProps) {
  const { twoClocks: words } = useText();
  const { timeline, step } = usePacedStep();
  const from = Math.max(1, step - STEPS + 1);
  const rows = useMemo(() => listLamportAndTermRows(timeline, from, step), [timeline, from, step]);
  return (
    <div className="two-clocks">
      <table>
        {from > 1 && <caption>{words.earlier(from - 1)}</caption>}
        <thead>
          <tr>
            <th scope="col">{words.event}</th>
            <th scope="col" colSpan={2}>
              {words.lamport}
              <span>{words.lamportRule}</span>
            </th>
            <th scope="col" colSpan={2}>
              {words.term}
              <span>{isAsking ? '' : words.termRule}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={row.step} row={row} isCurrent={row.step === step} />
          ))}
        </tbody>
      </table>
      {rows.length === 0 && <p>{words.nothing}</p>}
    </div>
  );
}

function Row({ row, isCurrent }: { readonly row: LamportAndTermRow; readonly isCurrent: boolean }) {
  const text = useText();
  const name = useNames();
  const { twoClocks: words } = text;
  const told = pickPrincipalEvent(row.events);
  const title = told === null ? name(row.address) : text.describe(told, name).title;
  const { own, heard, now } = row.lamport;
  return (
    <tr aria-current={isCurrent ? 'true' : undefined}>
      <th scope="row">
        <Button onClick={() => appStore.getState().seekStep(row.step)}>
          <b>#{row.step}</b> <span>{title}</span>
        </Button>
      </th>
      <td>
        <code>{heard === null ? words.plusOne(own) : words.largerPlusOne(own, heard)}</code>
      </td>
      <td>
        <b>{now}</b>
      </td>
      <TermCells row={row} />
    </tr>
  );
}

function TermCells({ row: { term } }: { readonly row: LamportAndTermRow }) {
  const { twoClocks: words } = useText();
  if (term === null) return <td colSpan={2}>{words.noTerm}</td>;
  return (
    <>
      <td className={term.by === 'stays' ? undefined : 'changed'}>
        <TermWay {...term} />
      </td>
      <td>
        <b className="term-chip" style={termStyle(term.now)}>
          {term.now}
        </b>
      </td>
    </>
  );
}

/** How a term came to be what it is. */
function TermWay({ own, heard, by }: NonNullable<LamportAndTermRow['term']>) {
  const { twoClocks: words } = useText();
  if (by === 'byHand') return words.byHand;
  if (by === 'stands') return <code>{words.plusOne(own)}</code>;
  return heard === null ? words.stays : <code>{words.larger(own, heard)}</code>;
}
