import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { appStore } from '../../../page/state/hooks.ts';
import { closeRoute } from '../../../page/state/route.ts';
import { useText } from '../../../page/state/text.ts';
import { CheckboxField } from '../../../page/windows/fields.tsx';
import { parseScenario } from '../../../run/scenario/parse.ts';
import { fillTemplate } from '../../../texts/text.ts';
import {
  type LeaderChange,
  type LogFinding,
  type LogReport,
  outages,
  worstOutages,
} from '../model/conclusions/report.ts';
import { neutralReport } from '../model/recording.ts';
import { causeText, type FindingText, findingText, lengthText, sequelText } from '../say/findings.ts';
import { aboutText, alarmsOf, speakerOf, summaryText } from '../say/report.ts';
import { violationTexts } from '../say/violations.ts';
import type { Incident, QuotedLines } from '../state/incident.ts';
import { membersAt } from '../state/lanes.ts';
import { MOST_SERVERS, scenarioAt } from '../state/scenario.ts';
import { CopyReport } from './copy-report.tsx';
import { Findings, Lines } from './findings.tsx';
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

/** What the headline tells: something that happened, the violation with this number, or, if null, the summary. */
type Chosen = LogFinding | number | null;

/** The failure that hurt most, the cluster at that moment, all else by weight, and the lanes of the servers. */
export function IncidentView({ incident, quoted, children }: Props) {
  const text = useText();
  const { logsWindow: words } = text;
  const { lanes } = incident;
  const [isNeutral, setNeutral] = useState(false);
  const [showsLines, showLines] = useState(false);
  const report = useMemo(() => (isNeutral ? neutralReport(incident.report) : incident.report), [incident, isNeutral]);
  const speaker = speakerOf(report, text);
  const violations = useMemo(() => violationTexts(report.safety, speakerOf(report, text)), [report, text]);
  const { inTime, chosen, choose, step, ...time } = useChoice(incident);
  const head = useRef<HTMLElement>(null);
  // What was pressed to open the logs is gone. The answer is what a screen reader should read.
  useEffect(() => head.current?.focus(), []);
  const clock = speaker.clock((report.fromUs ?? 0) + time.atUs);
  const said = useMemo(
    () => headOf(chosen, inTime, report, violations, text),
    [chosen, inTime, report, violations, text],
  );
  // A full stop in a number or an address has no blank after it.
  const [, headline = said.text, rest = ''] = /^(.*?(?:\. |。))(.*)/.exec(said.text) ?? [];
  const place = (inTime as readonly Chosen[]).indexOf(chosen);
  return (
    <>
      <hgroup tabIndex={-1} ref={head} aria-live="polite">
        <p>{said.time}</p>
        <h1 className={typeof chosen === 'number' ? 'diagnose-violation' : undefined}>
          {said.length}
          {headline}
        </h1>
      </hgroup>
      <MomentPicture report={report} lanes={lanes} atUs={time.atUs} />
      <section className="diagnose-report" aria-label={text.clusterLogs.summary.title}>
        <p>{rest}</p>
        <div className="place-row">
          <Button
            className="button primary"
            title={words.playAbout}
            onClick={() => play({ report, lanes }, time.atUs, clock, text)}
          >
            {words.play}
          </Button>
          <Button className="button" aria-pressed={showsLines} onClick={() => showLines(!showsLines)}>
            {words.showLines}
          </Button>
          <CopyReport report={report} lanes={lanes} window={time.window} />
        </div>
        {showsLines && <Lines report={report} lines={said.evidence} quoted={isNeutral ? null : quoted} />}
        <div hidden={showsLines}>
          <Others
            report={report}
            violations={violations}
            chosen={chosen}
            onChoose={(next) => {
              choose(next);
              head.current?.focus();
            }}
          />
        </div>
        <p>
          <small>{aboutText(report, speaker)}</small>
        </p>
        <div className="place-row">
          {children}
          <CheckboxField label={words.neutral} checked={isNeutral} onChange={setNeutral} />
        </div>
      </section>
      <LanesPicture report={report} lanes={lanes} {...time}>
        <p>
          {place >= 0 && <b>{words.outage(place + 1, inTime.length)}</b>} <time>{clock}</time>
        </p>
        {inTime.length > 1 && (
          <p>
            <Button className="button" aria-label={words.previous} onClick={() => step(-1)}>
              ←
            </Button>
            <Button className="button" aria-label={words.next} onClick={() => step(1)}>
              →
            </Button>
          </p>
        )}
      </LanesPicture>
    </>
  );
}

/** What is chosen, the moment on show and the time in sight. The arrow keys go from one outage to the next. */
function useChoice({ report, lanes }: Incident) {
  const startUs = report.fromUs ?? 0;
  const inTime = useMemo(() => outages(report).map(({ finding }) => finding), [report]);
  const viewOf = (chosen: Chosen, window = wholeWindow(lanes.endUs)) => {
    const us = typeof chosen === 'number' ? report.safety.violations[chosen]?.atUs : chosen?.fromUs;
    if (us === undefined || us === null) return { chosen, window, atUs: lanes.endUs };
    const [fromUs, toUs] = [
      us - startUs,
      (typeof chosen === 'number' ? us : (chosen?.toUs ?? report.toUs ?? us)) - startUs,
    ];
    // Servers that fail together do so a moment apart. Where nobody saw them fail, the first is about to start again.
    const isUnseen = typeof chosen === 'object' && chosen?.type === 'leaderChange' && chosen.cause.kind === 'ended';
    return {
      chosen,
      window: windowAbout(window, { fromUs, toUs }),
      atUs: fromUs + Math.min(isUnseen ? 0 : 300_000, (toUs - fromUs) / 2),
    };
  };
  const [view, setView] = useState(() =>
    viewOf(report.safety.violations.length > 0 ? 0 : (worstOutages(report)[0]?.finding ?? null)),
  );
  const choose = (chosen: Chosen): void => setView(viewOf(chosen, view.window));
  const step = (by: 1 | -1): void => {
    const others = inTime.filter((one) => one !== view.chosen && by * (one.fromUs - startUs - view.atUs) > 0);
    choose(others.at(by > 0 ? 0 : -1) ?? view.chosen);
  };
  useEffect(() => {
    const onKey = ({ key, altKey, metaKey, target }: KeyboardEvent): void => {
      if (altKey || metaKey || (target instanceof Element && target.closest('input, dialog, [role=menu]'))) return;
      if (key === 'ArrowLeft' || key === 'ArrowRight') step(key === 'ArrowLeft' ? -1 : 1);
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  });
  const onTime = (atUs: number): void => {
    const outage = inTime.find(({ fromUs, toUs }) => fromUs <= startUs + atUs && startUs + atUs <= (toUs ?? Infinity));
    setView({ ...view, atUs, chosen: outage ?? view.chosen });
  };
  const onWindow = useCallback((window: typeof view.window) => setView((before) => ({ ...before, window })), []);
  return { ...view, inTime, choose, step, onTime, onWindow };
}

function headOf(
  chosen: Chosen,
  inTime: readonly LeaderChange[],
  report: LogReport,
  violations: readonly FindingText[],
  texts: ReturnType<typeof useText>,
): FindingText & { readonly length?: string } {
  const speaker = speakerOf(report, texts);
  if (chosen === null || typeof chosen === 'number') {
    const evidence = [...alarmsOf(report), ...report.findings.slice(-3)].flatMap((finding) => finding.evidence);
    return (
      violations[chosen ?? -1] ?? {
        time: texts.clusterLogs.summary.title,
        text: summaryText(report, speaker),
        evidence,
      }
    );
  }
  const [time, { evidence }] = [speaker.clock(chosen.fromUs), chosen];
  if (chosen.type !== 'leaderChange' || !inTime.includes(chosen))
    return { time, text: findingText(chosen, speaker), evidence };
  const { found } = texts.clusterLogs;
  const duration = lengthText(chosen, report.toUs ?? 0, texts);
  return {
    time: texts.logsWindow.oneOf(inTime.length, time, chosen.latestUs === null ? '' : speaker.clock(chosen.latestUs)),
    length:
      fillTemplate(chosen.toUs === null ? found.noLeaderToTheEnd : found.noLeaderFor, { duration }) +
      texts.betweenSentences,
    text: [causeText(chosen, speaker), ...sequelText(chosen, speaker)].join(texts.betweenSentences),
    evidence,
  };
}

/** What else matters: broken rules, what lines say to be wrong, and the other outages. All else is behind one line. */
function Others(props: {
  readonly report: LogReport;
  readonly violations: readonly FindingText[];
  readonly chosen: Chosen;
  readonly onChoose: (chosen: Chosen) => void;
}) {
  const { report, violations, chosen, onChoose } = props;
  const texts = useText();
  const speaker = speakerOf(report, texts);
  const [longest, alarms, rest] = useMemo(() => {
    const main = worstOutages(report).map(({ finding }) => finding);
    const urgent = main.length === 0 ? [] : alarmsOf(report);
    const shown = new Set([...main, ...urgent]);
    return [main, urgent, report.findings.filter((finding) => !shown.has(finding))] as const;
  }, [report]);
  const others = longest.filter((one) => one !== chosen);
  const byTime = (finding: LogFinding) => [speaker.clock(finding.fromUs), findingText(finding, speaker)] as const;
  return (
    <>
      <div className="diagnose-violation">
        <Findings
          things={[...violations.keys()].filter((nth) => nth !== chosen)}
          first={5}
          wordsOf={(nth) => [violations[nth]?.time ?? '', violations[nth]?.text ?? '']}
          onChoose={onChoose}
        />
      </div>
      <Findings things={alarms.filter((one) => one !== chosen)} first={5} wordsOf={byTime} onChoose={onChoose} />
      {others.length > 0 && <h2>{texts.logsWindow.moreOutages(others.length)}</h2>}
      <Findings
        things={others}
        first={5}
        wordsOf={(one) => [lengthText(one, report.toUs ?? 0, texts), causeText(one, speaker)]}
        onChoose={onChoose}
      />
      <details open={longest.length === 0} hidden={rest.length === 0}>
        <summary>{texts.logsWindow.otherEvents(rest.length)}</summary>
        <Findings things={rest} first={100} wordsOf={byTime} chosen={chosen} onChoose={onChoose} />
      </details>
    </>
  );
}

/** The moment becomes a scenario of the page, in which everything can be tried. */
function play(incident: Incident, atUs: number, time: string, { logsWindow }: ReturnType<typeof useText>): void {
  const read = parseScenario(scenarioAt(incident, atUs, logsWindow.playTitle(time)));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  const store = appStore.getState();
  store.openScenario(read.value, { kind: 'custom' });
  const left = Math.max(0, membersAt(incident.report, atUs).length - MOST_SERVERS);
  store.setNotice({ kind: 'info', text: logsWindow.playNote(left) });
  closeRoute();
}
