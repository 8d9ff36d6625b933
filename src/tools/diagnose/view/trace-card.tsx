import './own-raft.css';
import { formatCommandLabel } from '../../../engine/cluster/command-text.ts';

import { Button } from '../../../page/shared/button.tsx';
import { appStore, useAppState } from '../../../page/state/hooks.ts';
import { showRuleInSummary } from '../../../page/state/panels.ts';
import { currentTimeline } from '../../../page/state/store.ts';
import { useHostNamer, useText } from '../../../page/state/text.ts';
import type { AppState } from '../../../page/state/types.ts';
import { drawLogEntry } from '../../../picture/figure/log-row.ts';
import { SvgCanvas, SvgMarks } from '../../../picture/marks/drawing.tsx';
import { getMessages } from '../../../texts/index.ts';
import { fillTemplate } from '../../../texts/text.ts';
import { byUrgency, type Difference } from '../model/own-raft/findings.ts';
import { actionFor, stepOfLine } from '../model/own-raft/recorded-run.ts';
import { clusterName, differenceText, mistakeText, verdictOf } from '../say/own-raft.ts';
import { showLine, traceOf } from '../state/opened-trace.ts';

const isWhatIf = (state: AppState): boolean => currentTimeline(state).spec.actions.length > 0;

/** The line on show, unless the run plays or Raft has taken over. */
function placeOf(state: AppState) {
  const event = traceOf(state)?.played[state.cursor.step - 1];
  return state.playing || isWhatIf(state) || event?.ends?.doomed ? undefined : event?.line.place;
}

export function headlineOf(state: AppState) {
  const [cluster, place, text] = [traceOf(state)?.cluster, placeOf(state), getMessages(state.language)];
  if (cluster === undefined) return null;
  const { ownRaft: words } = text;
  if (currentTimeline(state).appliedActions.length === 1) return { above: words.takesOver };
  const isFlawed = cluster.mistakes.some((one) => one.place.nth === place?.nth);
  if (isFlawed || state.cursor.step === 0)
    return { above: '', main: cluster.isJudged ? verdictOf(cluster, text) : words.flawed };
  if (place === undefined) return null;
  const danger = cluster.dangers.find((one) => one.place.nth === place.nth);
  if (danger === undefined) return { tag: fillTemplate(words.line, place) };
  const above = fillTemplate(danger === cluster.dangers[0] ? words.first : words.later, {
    place: fillTemplate(words.line, place),
  });
  return { kind: 'broken' as const, above, main: differenceText(danger, cluster, text).did, below: '' };
}

/** Beside the cluster: both outcomes of the step on show, and all that was found in the trace. */
export function TraceCard() {
  const text = useText();
  const { ownRaft: words } = text;
  const [trace, place] = [useAppState(traceOf), useAppState(placeOf)];
  if (useAppState(isWhatIf) || trace === undefined) return null;
  const { cluster, played, part } = trace;
  const here = [...cluster.dangers, ...cluster.harmless].find((one) => one.place.nth === place?.nth);
  const said = here && differenceText(here, cluster, text);
  const goTo = ({ place: { nth } }: Difference): void => {
    if (stepOfLine(played, nth) > 0) appStore.getState().seekStep(stepOfLine(played, nth));
    else void showLine(trace, cluster, nth);
  };
  const lists = { dangersTitle: cluster.dangers.filter((one) => one !== here), harmlessTitle: cluster.harmless };
  return (
    <section className="trace-card" aria-label={words.title}>
      {cluster.mistakes
        .map((mistake) => mistakeText(mistake, text))
        .map((line) => (
          <p key={line}>{line}</p>
        ))}
      {here && said && (
        <>
          <div className="trace-outcomes">
            <Outcome of={here} side="own" />
            <Outcome of={here} side="raft" title={said.raft ?? 'Raft'} />
          </div>
          <table>
            <tbody>
              <tr>
                <th colSpan={2}>
                  <Button className="quiet" onClick={() => showRuleInSummary(said.rule)}>
                    {text.ruleAndSource(said.rule)}
                  </Button>
                </th>
                <td>{said.rows.some(({ inTrace }) => inTrace !== null) && words.fromZero}</td>
              </tr>
              {said.rows.map(({ name, label, value, inTrace }) => (
                <tr key={name}>
                  <th scope="row">{label}</th>
                  <td>{value}</td>
                  <td>{inTrace}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </>
      )}
      {place && (
        <details>
          <summary>{place.text}</summary>
        </details>
      )}
      {(['dangersTitle', 'harmlessTitle'] as const).map((title) => (
        <div key={title} hidden={lists[title].length === 0}>
          <h3>{words[title]}</h3>
          {lists[title].map((one) => (
            <p key={one.kind}>
              <Button className="quiet" onClick={() => goTo(one)}>
                {fillTemplate(words.times, { ...one.place, count: one.count })}
              </Button>{' '}
              {differenceText(one, cluster, text).did}
            </p>
          ))}
        </div>
      ))}
      {cluster.outlived > 0 && <small>{fillTemplate(words.outlived, { count: cluster.outlived })}</small>}
      <small>{words.untold}</small>
      {part !== null && <small>{fillTemplate(words.window, part)}</small>}
    </section>
  );
}

const CELL = { width: 48, height: 26, letters: 2 };
const CELLS = 5;

/** A server after the step, with the entries around the one that matters. */
function Outcome({
  of,
  side,
  title,
}: {
  readonly of: Difference;
  readonly side: 'own' | 'raft';
  readonly title?: string;
}) {
  const [{ ownRaft: words, roleNames, decisions }, name] = [useText(), useHostNamer()];
  const { role, currentTerm: term, votedFor, commitIndex, log, id } = of[side];
  const last = of.values.index ?? (of.own.commitIndex === of.raft.commitIndex ? log.lastIndex : of.own.commitIndex);
  const indexes = Array.from({ length: CELLS }, (_, nth) => Math.max(1, last - CELLS + 1) + nth);
  const vote = votedFor === null ? decisions.none : name(votedFor);
  return (
    <div>
      <b>{title ?? fillTemplate(words.yours, { who: name(id) })}</b>
      <SvgCanvas viewBox={`0 0 ${CELLS * (CELL.width + 3)} 42`} aria-hidden="true">
        {indexes.map((index, nth) => {
          const [entry, state] = [log.entryAt(index), index > commitIndex ? 'open' : 'committed'] as const;
          return (
            <g key={index} transform={`translate(${nth * (CELL.width + 3)} 15)`}>
              <text x={CELL.width / 2} y={-4}>
                {entry && index}
              </text>
              {entry && (
                <SvgMarks
                  marks={drawLogEntry({ ...CELL, ...entry, command: formatCommandLabel(entry.command), state })}
                />
              )}
            </g>
          );
        })}
      </SvgCanvas>
      {fillTemplate(words.state, { role: roleNames[role], term, vote, commitIndex })}
    </div>
  );
}

/** Raft takes the step on show in place of the traced server, and all that follow. */
export function PlayOn() {
  const { playOn } = useText().ownRaft;
  const begin = (): void => {
    const state = appStore.getState();
    const afterStep = Math.max(0, state.cursor.step - 1);
    const action = actionFor(traceOf(state)?.played[afterStep]);
    state.openBranch(currentTimeline(state).branch(afterStep, [{ place: { afterStep }, action }]), afterStep, 'Raft');
    state.seekStep(afterStep + 1);
    state.play();
  };
  return (
    !useAppState(isWhatIf) && (
      <Button className="way" onClick={begin}>
        {playOn}
      </Button>
    )
  );
}

export function ClusterChoice() {
  const [text, trace] = [useText(), useAppState(traceOf)];
  if (trace === undefined || trace.clusters.length < 2) return null;
  const { clusters, cluster } = trace;
  const choose = (nth: string): void => void showLine(trace, clusters[Number(nth)] ?? cluster);
  return (
    <select
      className="trace-clusters"
      aria-label={text.ownRaft.clusters}
      value={clusters.indexOf(cluster)}
      onChange={({ target }) => choose(target.value)}
    >
      {clusters.toSorted(byUrgency).map((one) => (
        <option key={one.place.nth} value={clusters.indexOf(one)}>
          {clusterName(one, clusters.indexOf(one), text)}: {verdictOf(one, text)}
        </option>
      ))}
    </select>
  );
}

export function ShareNote() {
  return <p className="window-note">{useText().ownRaft.share}</p>;
}
