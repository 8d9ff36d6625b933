import './diagnose.css';
import { useDeferredValue, useEffect, useRef, useState } from 'react';
import { useFeatureTexts } from '#page/api/state.ts';
import { Button, RouteLink, RoutePageHeader } from '#page/api/ui.ts';
import { listReadWarnings } from '../describe/report.ts';
import type { LogAnalysisResult } from '../state/analyze-logs.ts';
import { closeLogs, type OpenedLogsState, openLogFiles, useOpenedLogs } from '../state/opened-logs.ts';
import { getDiagnoseTexts } from '../texts/index.ts';
import { LogFormatEditor } from './log-format-editor.tsx';
import { LogReportView } from './log-report-view.tsx';
import { CopyableCode, TabbedChoice, TraceSetupGuide } from './trace-setup-guide.tsx';

/** The page that opens a real cluster's logs and shows their diagnosis. */
export default function DiagnosePage() {
  const texts = useFeatureTexts(getDiagnoseTexts);
  const { logsWindow: messages } = texts;
  // Deferred, so that React time-slices rendering a report with thousands of outages.
  const logsState = useDeferredValue(useOpenedLogs());
  // The user can also define more line rules for logs that already have a report.
  const [editingFormatFor, setEditingFormatFor] = useState<LogAnalysisResult | null>(null);
  const hasReport = logsState.kind === 'ready' && logsState.incident.report.fromUs !== null;

  useEffect(() => {
    const onPaste = ({ clipboardData, target }: ClipboardEvent): void => {
      // Leave pastes into input fields alone.
      if (target instanceof HTMLInputElement) return;
      const files = getPastedFiles(clipboardData, messages.pasted);
      if (files.length > 0) void openLogFiles(files);
    };
    document.addEventListener('paste', onPaste);
    return () => document.removeEventListener('paste', onPaste);
  }, [messages]);

  if (!hasReport || editingFormatFor === logsState.incident) return <OpenLogsScreen now={logsState} />;
  return (
    <div className="diagnose">
      <LogReportView key={logsState.incident.report.fromUs} {...logsState}>
        <ChooseFilesButton label={messages.other} />
        {logsState.incident.report.files.some(
          ({ format, isPacked }) => !isPacked && (format === null || format === 'described'),
        ) && (
          <Button variant="secondary" onClick={() => setEditingFormatFor(logsState.incident)}>
            {texts.logFormat.form.open}
          </Button>
        )}
      </LogReportView>
    </div>
  );
}

/** Returns the pasted files, or wraps pasted text in a file. */
function getPastedFiles(data: DataTransfer | null, name: string): File[] {
  if (data === null) return [];
  if (data.files.length > 0) return [...data.files];
  const text = data.getData('text/plain');
  return text === '' ? [] : [new File([text, '\n'], name)];
}

/** Example shell commands that save a server's log to a file. */
const LOG_EXPORT_COMMANDS = {
  etcd: 'journalctl -u etcd --since "02:00" > n1.log',
  Kubernetes: 'kubectl -n kube-system logs etcd-NODE > NODE.log',
  Docker: 'docker logs --timestamps CONTAINER > n1.log 2>&1',
  Consul: 'journalctl -u consul --since "02:00" > n1.log',
  Nomad: 'journalctl -u nomad --since "02:00" > n1.log',
  Vault: 'journalctl -u vault --since "02:00" > n1.log',
};

/** Shows the instructions for opening logs, the reading progress, or an error. */
function OpenLogsScreen({ now }: { readonly now: OpenedLogsState }) {
  const texts = useFeatureTexts(getDiagnoseTexts);
  const { logsWindow: messages, common } = texts;
  const files = now.kind === 'ready' ? now.incident.report.files : [];
  const wereRead = files.filter(({ isPacked, isMixed }) => !isPacked && !isMixed);
  const joinNames = (names: readonly string[]): string => names.join(common.signs.name);
  return (
    <>
      <RoutePageHeader title={messages.title} about={messages.about}>
        <RouteLink className="quiet" route="learn" part="bugs">
          {messages.toSymptoms}
        </RouteLink>
      </RoutePageHeader>
      <div className={now.kind === 'ready' ? undefined : 'place-sides'}>
        <section className="pane place-box">
          {now.kind !== 'ready' && <h2>{messages.ofCluster}</h2>}
          <div className="diagnose-opening">
            <p className="place-large">{messages.drop}</p>
            {now.kind === 'failed' && <p role="alert">{messages.failed(now.message)}</p>}
            {now.kind === 'badDescription' && <p role="alert">{messages.badDescription(now.message)}</p>}
            {now.kind === 'described' && <p role="status">{messages.described}</p>}
            {now.kind === 'ready' && now.incident.report.fromUs === null && wereRead.length > 0 && (
              <p role="alert">{messages.nothing(joinNames(wereRead.map(({ name }) => name)))}</p>
            )}
            {listReadWarnings(
              files.filter(({ isCutShort, isPacked, isMixed }) => isCutShort || isPacked || isMixed),
              texts,
            ).map((warning) => (
              <p key={warning} role="alert">
                {warning}
              </p>
            ))}
            {now.kind === 'reading' ? (
              <p role="status">
                <label>
                  {messages.reading(joinNames(now.names))} <progress value={now.share} />
                </label>{' '}
                <Button variant="secondary" onClick={closeLogs}>
                  {messages.stop}
                </Button>
              </p>
            ) : (
              <ChooseFilesButton label={messages.choose} />
            )}
            {now.kind !== 'ready' && <small>{messages.formats}</small>}
          </div>
          {now.kind !== 'ready' && <p>{messages.getLogs}</p>}
          {now.kind !== 'ready' && (
            <TabbedChoice all={LOG_EXPORT_COMMANDS}>{(command) => <CopyableCode text={command} />}</TabbedChoice>
          )}
        </section>
        {now.kind === 'ready' && wereRead.length > 0 && (
          <LogFormatEditor files={now.files} hasReport={now.incident.report.fromUs !== null} />
        )}
        {now.kind !== 'ready' && <TraceSetupGuide />}
      </div>
    </>
  );
}

/** A button that opens log files through the browser's file picker. */
function ChooseFilesButton({ label }: { readonly label: string }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button variant="secondary" onClick={() => input.current?.click()}>
        {label}
      </Button>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        aria-label={label}
        onChange={({ target }) => {
          const files = [...(target.files ?? [])];
          // Reset the input, or choosing the same files again would fire no change event.
          target.value = '';
          if (files.length > 0) void openLogFiles(files);
        }}
      />
    </>
  );
}
