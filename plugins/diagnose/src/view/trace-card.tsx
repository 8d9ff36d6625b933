import './own-raft.css';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import {
  type AppState,
  appStore,
  currentTimeline,
  showRuleInCode,
  useAppState,
  useFeatureTexts,
  useHostNamer,
} from '#page/api/state.ts';
import { Button } from '#page/api/ui.ts';
import { drawEntryCell } from '#picture/logs/entry-cell.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { fillTemplate } from '#texts/template.ts';
import {
  describeEnding,
  describeHarm,
  describeRaftDeviation,
  describeStall,
  describeTraceDefect,
  formatTracedClusterName,
  summarizeTraceResult,
} from '../describe/own-raft.ts';
import { compareResultsBySeverity, type RaftDeviation } from '../model/own-raft/findings.ts';
import { findStepOfTraceLine, getRaftTakeoverAction } from '../model/own-raft/recorded-run.ts';
import { getOpenedTrace, openTraceAtLine } from '../state/opened-trace.ts';
import { getDiagnoseTexts } from '../texts/index.ts';

const hasRaftTakenOver = (state: AppState): boolean => currentTimeline(state).spec.actions.length > 0;

/**
 * Returns the location of the current trace line. Undefined during playback or after the built-in Raft has taken over.
 */
function getCurrentLineLocation(state: AppState) {
  const event = getOpenedTrace(state)?.played[state.cursor.step - 1];
  return state.playing || hasRaftTakenOver(state) || event?.ends?.doomed ? undefined : event?.line.place;
}

export function getTraceHeadline(state: AppState) {
  const cluster = getOpenedTrace(state)?.cluster;
  const location = getCurrentLineLocation(state);
  const texts = getDiagnoseTexts(state.language);
  if (cluster === undefined) return null;

  const { ownRaft: messages } = texts;
  if (currentTimeline(state).appliedActions.length === 1) return { above: messages.takesOver };
  const isFlawed = cluster.mistakes.some((mistake) => mistake.place.nth === location?.nth);
  if (isFlawed) return { above: '', main: cluster.isJudged ? messages.alsoFlawed : messages.flawed };
  if (state.cursor.step === 0)
    return { above: '', main: cluster.isJudged ? summarizeTraceResult(cluster, texts) : messages.flawed };

  if (location === undefined) return null;
  const stall = cluster.stalls.find((candidate) => candidate.place.nth === location.nth);
  if (stall !== undefined) {
    const above = fillTemplate(messages.stalledAt, { place: fillTemplate(messages.line, location) });
    return { kind: 'broken' as const, above, main: describeStall(stall, cluster, texts).what, below: '' };
  }

  const danger = cluster.dangers.find((candidate) => candidate.place.nth === location.nth);
  if (danger === undefined) return { tag: fillTemplate(messages.line, location) };
  const above = fillTemplate(danger === cluster.dangers[0] ? messages.first : messages.later, {
    place: fillTemplate(messages.line, location),
  });
  return { kind: 'broken' as const, above, main: describeRaftDeviation(danger, cluster, texts).did, below: '' };
}

/** Shows the traced and the correct outcome of the current step, and lists all deviations in the trace. */
export function TraceCard() {
  const texts = useFeatureTexts(getDiagnoseTexts);
  const { ownRaft: messages } = texts;
  const trace = useAppState(getOpenedTrace);
  const location = useAppState(getCurrentLineLocation);
  if (useAppState(hasRaftTakenOver) || trace === undefined) return null;

  const { cluster, played, part } = trace;
  const here = [...cluster.dangers, ...cluster.harmless].find((deviation) => deviation.place.nth === location?.nth);
  const description = here && describeRaftDeviation(here, cluster, texts);
  const stall = cluster.stalls.find((candidate) => candidate.place.nth === location?.nth);
  const otherStalls = cluster.stalls.filter((candidate) => candidate !== stall);

  const seekToFinding = ({ place: { nth } }: Pick<RaftDeviation, 'place'>): void => {
    if (findStepOfTraceLine(played, nth) > 0) appStore.getState().seekStep(findStepOfTraceLine(played, nth));
    else void openTraceAtLine(trace, cluster, nth);
  };

  const toParagraph = (line: string) => <p key={line}>{line}</p>;
  const defects = cluster.mistakes.map((mistake) => toParagraph(describeTraceDefect(mistake, texts)));
  const lists = { dangersTitle: cluster.dangers.filter((danger) => danger !== here), harmlessTitle: cluster.harmless };

  return (
    <section className="trace-card" aria-label={messages.title}>
      {!cluster.isJudged && defects}
      {stall && <p>{describeStall(stall, cluster, texts).hint}</p>}
      {here && description && (
        <>
          <div className="trace-outcomes">
            <Outcome of={here} side="own" />
            <Outcome of={here} side="raft" title={description.raft ?? 'Raft'} />
          </div>
          <table>
            <tbody>
              <tr>
                <th colSpan={2}>
                  <Button variant="quiet" onClick={() => showRuleInCode(description.rule)}>
                    {texts.ruleAndSource(description.rule)}
                  </Button>
                </th>
                <td>{description.rows.some(({ inTrace }) => inTrace !== null) && messages.fromZero}</td>
              </tr>
              {description.rows.map(({ name, label, value, inTrace }) => (
                <tr key={name}>
                  <th scope="row">{label}</th>
                  <td>{value}</td>
                  <td>{inTrace}</td>
                </tr>
              ))}
            </tbody>
          </table>
          {here === cluster.dangers[0] && <p>{describeHarm(here.kind, cluster, texts)}</p>}
        </>
      )}
      {location && (
        <details>
          <summary>{location.text}</summary>
        </details>
      )}
      {cluster.isJudged && defects}
      <div hidden={otherStalls.length === 0}>
        <h3>{messages.stallsTitle}</h3>
        {otherStalls.map((otherStall) => (
          <p key={`${otherStall.kind} ${otherStall.place.nth}`}>
            <Button variant="quiet" onClick={() => seekToFinding(otherStall)}>
              {fillTemplate(messages.line, otherStall.place)}
            </Button>{' '}
            {describeStall(otherStall, cluster, texts).what}
          </p>
        ))}
      </div>
      {describeEnding(cluster, texts).map(toParagraph)}
      {(['dangersTitle', 'harmlessTitle'] as const).map((title) => (
        <div key={title} hidden={lists[title].length === 0}>
          <h3>{messages[title]}</h3>
          {lists[title].map((deviation) => (
            <p key={deviation.kind}>
              <Button variant="quiet" onClick={() => seekToFinding(deviation)}>
                {fillTemplate(messages.times, { ...deviation.place, count: deviation.count })}
              </Button>{' '}
              {describeRaftDeviation(deviation, cluster, texts).did}
            </p>
          ))}
        </div>
      ))}
      {cluster.outlived > 0 && <small>{fillTemplate(messages.outlived, { count: cluster.outlived })}</small>}
      <small>{messages.traceLimits}</small>
      {part !== null && (
        <small>{fillTemplate(messages.window, { ...part.from, lastLine: part.to.line, lastFile: part.to.file })}</small>
      )}
    </section>
  );
}

const CELL = { width: 45, height: 26, letters: 2 };
const CELL_COUNT = 5;
const CELL_GAP = 3;
const LOG_WIDTH = CELL_COUNT * CELL.width + (CELL_COUNT - 1) * CELL_GAP;

/** Shows a server's state after the step, with the log entries up to the relevant one. */
function Outcome({
  of,
  side,
  title,
}: {
  readonly of: RaftDeviation;
  readonly side: 'own' | 'raft';
  readonly title?: string;
}) {
  const { ownRaft: messages, roleNames, decisions } = useFeatureTexts(getDiagnoseTexts);
  const name = useHostNamer();

  const { role, currentTerm: term, votedFor, commitIndex, log, id } = of[side];
  const last = of.values.index ?? (of.own.commitIndex === of.raft.commitIndex ? log.lastIndex : of.own.commitIndex);
  const indexes = Array.from({ length: CELL_COUNT }, (_, position) => Math.max(1, last - CELL_COUNT + 1) + position);
  const vote = votedFor === null ? decisions.none : name(votedFor);

  return (
    <div>
      <b>{title ?? fillTemplate(messages.yours, { who: name(id) })}</b>
      <SvgCanvas viewBox={`0 0 ${LOG_WIDTH} 42`} aria-hidden="true">
        {indexes.map((index, position) => {
          const entry = log.entryAt(index);
          const look = index > commitIndex ? 'uncommitted' : 'committed';
          return (
            <g key={index} transform={`translate(${position * (CELL.width + CELL_GAP)} 15)`}>
              <text x={CELL.width / 2} y={-4}>
                {entry && index}
              </text>
              {entry && (
                <SvgMarks
                  marks={drawEntryCell({ ...CELL, ...entry, command: formatCommandLabel(entry.command), look })}
                />
              )}
            </g>
          );
        })}
      </SvgCanvas>
      {fillTemplate(messages.state, { role: roleNames[role], term, vote, commitIndex })}
    </div>
  );
}

/** A button that lets the built-in Raft take over from the traced servers, starting with the current step. */
export function PlayOn() {
  const { playOn } = useFeatureTexts(getDiagnoseTexts).ownRaft;
  const begin = (): void => {
    const state = appStore.getState();
    const afterStep = Math.max(0, state.cursor.step - 1);
    const action = getRaftTakeoverAction(getOpenedTrace(state)?.played[afterStep]);
    state.openBranch(currentTimeline(state).branch(afterStep, [{ place: { afterStep }, action }]), afterStep, 'Raft');
    state.seekStep(afterStep + 1);
    state.play();
  };
  return (
    !useAppState(hasRaftTakenOver) && (
      <Button variant="secondary" onClick={begin}>
        {playOn}
      </Button>
    )
  );
}

export function ClusterChoice() {
  const texts = useFeatureTexts(getDiagnoseTexts);
  const trace = useAppState(getOpenedTrace);
  if (trace === undefined || trace.clusters.length < 2) return null;

  const { clusters, cluster } = trace;
  const choose = (index: string): void => void openTraceAtLine(trace, clusters[Number(index)] ?? cluster);
  return (
    <select
      className="trace-clusters"
      aria-label={texts.ownRaft.clusters}
      value={clusters.indexOf(cluster)}
      onChange={({ target }) => choose(target.value)}
    >
      {clusters.toSorted(compareResultsBySeverity).map((result) => (
        <option key={result.place.nth} value={clusters.indexOf(result)}>
          {formatTracedClusterName(result, clusters.indexOf(result), texts)}: {summarizeTraceResult(result, texts)}
        </option>
      ))}
    </select>
  );
}

export function ShareNote() {
  return <p className="window-note">{useFeatureTexts(getDiagnoseTexts).ownRaft.share}</p>;
}
