import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { appStore } from '../../../page/state/hooks.ts';
import { closePlace } from '../../../page/state/place.ts';
import { useText } from '../../../page/state/text.ts';
import { CheckField } from '../../../page/windows/fields.tsx';
import { parseScenario } from '../../../run/scenario/parse.ts';
import { leaderlessTimes, mainLeaderless } from '../model/conclusions/report.ts';
import { neutralReport } from '../model/recording.ts';
import { reportText } from '../say/report.ts';
import type { Incident, QuotedLines } from '../state/incident.ts';
import { MOST_SERVERS, scenarioAt } from '../state/scenario.ts';
import { CopyReport } from './copy-report.tsx';
import { Findings, type ShownFinding } from './findings.tsx';
import { LanesPicture } from './lanes.tsx';
import { wholeWindow, windowAbout } from './layout.ts';
import { MomentPicture } from './moment.tsx';

interface Props {
  readonly incident: Incident;
  /** Null until the lines have been looked up. */
  readonly quoted: QuotedLines | null;
  /** What leads to other logs. */
  readonly children: ReactNode;
}

/** The report in sentences, each of which leads to its moment, and the cluster at the moment on show. */
export function IncidentView({ incident, quoted, children }: Props) {
  const text = useText();
  const { logsWindow: words } = text;
  const { lanes } = incident;
  const [isNeutral, setNeutral] = useState(false);
  const [isOnlyLeaderless, setOnlyLeaderless] = useState(false);
  const report = useMemo(() => (isNeutral ? neutralReport(incident.report) : incident.report), [incident, isNeutral]);
  const startUs = report.fromUs ?? 0;
  const leaderless = useMemo(() => leaderlessTimes(incident.report), [incident]);
  const [window, setWindow] = useState(() => wholeWindow(lanes.endUs));
  const [{ about, atUs }, choose] = useState(() => {
    const { findings } = incident.report;
    const never = findings.find(({ type }) => type === 'neverLed');
    const first = mainLeaderless(leaderless)?.finding ?? never ?? findings[0];
    // Where nobody ever led, the end shows how far the servers have come.
    const us = first?.type === 'neverLed' ? incident.report.toUs : first?.fromUs;
    return { about: (first as object | undefined) ?? null, atUs: (us ?? startUs) - startUs };
  });
  const findings = isOnlyLeaderless ? leaderless.map(({ finding }) => finding) : report.findings;
  const told = useMemo(() => reportText(report, text, []), [report, text]);
  const summary = useRef<HTMLDivElement>(null);
  // What was pressed to open the logs is gone. The summary is what a screen reader should read.
  useEffect(() => summary.current?.focus(), []);
  const chooseClaim = ({ about: claim, fromUs, toUs }: ShownFinding): void => {
    choose({ about: claim, atUs: fromUs === null ? atUs : fromUs - startUs });
    if (fromUs === null) return;
    const stretch = { fromUs: fromUs - startUs, toUs: (toUs ?? report.toUs ?? fromUs) - startUs };
    setWindow((shown) => windowAbout(shown, stretch));
  };
  const chooseTime = (us: number): void => {
    choose({ about: findings.findLast(({ fromUs }) => fromUs - startUs <= us) ?? null, atUs: us });
  };
  // To a tenth of a second, as in the report.
  const written = (us: number): string => new Date(Math.round((startUs + us) / 100_000) * 100).toISOString();
  const isOneDay = written(0).slice(0, 10) === written(lanes.endUs).slice(0, 10);
  const clock = written(atUs)
    .slice(isOneDay ? 11 : 0, 21)
    .replace('T', ' ');
  return (
    <>
      <div className="place-row">
        {children}
        <CopyReport report={report} lanes={lanes} window={window} />
        <CheckField label={words.neutral} checked={isNeutral} onChange={setNeutral} />
        {leaderless.length > 0 && (
          <CheckField label={words.onlyLeaderless} checked={isOnlyLeaderless} onChange={setOnlyLeaderless} />
        )}
      </div>
      <div className="diagnose-summary" tabIndex={-1} ref={summary}>
        <h1>{told.summary}</h1>
        <small>{told.about}</small>
      </div>
      <div className="diagnose-parts">
        <Findings
          report={report}
          findings={findings}
          quoted={isNeutral ? null : quoted}
          chosen={about}
          onChoose={chooseClaim}
        />
        <section className="diagnose-moment" aria-label={words.moment}>
          <p className="place-row">
            <strong>
              {words.moment} {clock}
            </strong>
            <Button
              className="button"
              title={words.playAbout}
              onClick={() => play({ report, lanes }, atUs, clock, text)}
            >
              {words.play}
            </Button>
          </p>
          <MomentPicture report={report} lanes={lanes} atUs={atUs} />
        </section>
        <LanesPicture
          report={report}
          lanes={lanes}
          window={window}
          atUs={atUs}
          onTime={chooseTime}
          onWindow={setWindow}
        />
      </div>
    </>
  );
}

/** The moment becomes a scenario of the page, in which everything can be tried. */
function play(incident: Incident, atUs: number, time: string, { logsWindow }: ReturnType<typeof useText>): void {
  const read = parseScenario(scenarioAt(incident, atUs, logsWindow.playTitle(time)));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  const store = appStore.getState();
  store.openScenario(read.value, { kind: 'custom' });
  const left = Math.max(0, incident.report.servers.length - MOST_SERVERS);
  store.setNotice({ kind: 'info', text: logsWindow.playNote(left) });
  closePlace();
}
