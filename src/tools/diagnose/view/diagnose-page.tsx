import { CopyableCode, TabbedChoice, TraceSetupGuide } from './trace-setup-guide.tsx';
import './diagnose.css';
import { useDeferredValue, useEffect, useRef, useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { RoutePageHeader } from '../../../page/shell/route-page.tsx';
import { useText } from '../../../page/state/text.ts';
import type { LogAnalysisResult } from '../state/analyze-logs.ts';
import { closeLogs, type OpenedLogsState, openLogFiles, useOpenedLogs } from '../state/opened-logs.ts';
import { LogFormatEditor } from './log-format-editor.tsx';
import { LogReportView } from './log-report-view.tsx';

/** Opens the logs of a real cluster, and shows what they tell. */
export default function DiagnosePage() {
  const text = useText();
  const { logsWindow: messages } = text;
  // Deferred, so that React draws a report about thousands of outages in slices.
  const logsState = useDeferredValue(useOpenedLogs());
  // A person may also describe more lines of logs that have a report already.
  const [editingFormatFor, setEditingFormatFor] = useState<LogAnalysisResult | null>(null);
  const hasReport = logsState.kind === 'ready' && logsState.incident.report.fromUs !== null;
  useEffect(() => {
    const onPaste = ({ clipboardData, target }: ClipboardEvent): void => {
      // What is pasted into a field belongs there.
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
        {logsState.incident.report.files.some(({ format }) => format === null || format === 'described') && (
          <Button className="button" onClick={() => setEditingFormatFor(logsState.incident)}>
            {text.logFormat.form.open}
          </Button>
        )}
      </LogReportView>
    </div>
  );
}

/** Files, or text that was copied from a terminal. */
function getPastedFiles(data: DataTransfer | null, name: string): File[] {
  if (data === null) return [];
  if (data.files.length > 0) return [...data.files];
  const text = data.getData('text/plain');
  return text === '' ? [] : [new File([text, '\n'], name)];
}

/** They save the log of a server. */
const LOG_EXPORT_COMMANDS = {
  etcd: 'journalctl -u etcd --since "02:00" > n1.log',
  Kubernetes: 'kubectl -n kube-system logs etcd-NODE > NODE.log',
  Docker: 'docker logs --timestamps CONTAINER > n1.log 2>&1',
  Consul: 'journalctl -u consul --since "02:00" > n1.log',
  Nomad: 'journalctl -u nomad --since "02:00" > n1.log',
  Vault: 'journalctl -u vault --since "02:00" > n1.log',
};

/** What has to be done, how far the reading is, or why it did not succeed. */
function OpenLogsScreen({ now }: { readonly now: OpenedLogsState }) {
  const { logsWindow: messages, common } = useText();
  const joinNames = (names: readonly string[]): string => names.join(common.signs.name);
  return (
    <>
      <RoutePageHeader title={messages.title} about={messages.about} />
      <div className={now.kind === 'ready' ? undefined : 'place-sides'}>
        <section>
          {now.kind !== 'ready' && <h2>{messages.ofCluster}</h2>}
          <div className="diagnose-opening">
            <p className="place-large">{messages.drop}</p>
            {now.kind === 'failed' && <p role="alert">{messages.failed(now.message)}</p>}
            {now.kind === 'badDescription' && <p role="alert">{messages.badDescription(now.message)}</p>}
            {now.kind === 'described' && <p role="status">{messages.described}</p>}
            {now.kind === 'ready' && now.incident.report.fromUs === null && (
              <p role="alert">{messages.nothing(joinNames(now.incident.report.files.map(({ name }) => name)))}</p>
            )}
            {now.kind === 'reading' ? (
              <p role="status">
                <label>
                  {messages.reading(joinNames(now.names))} <progress value={now.share} />
                </label>{' '}
                <Button className="button" onClick={closeLogs}>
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
        {now.kind === 'ready' ? (
          <LogFormatEditor files={now.files} hasReport={now.incident.report.fromUs !== null} />
        ) : (
          <TraceSetupGuide />
        )}
      </div>
    </>
  );
}

/** Opens the logs that somebody chooses from the disk. */
function ChooseFilesButton({ label }: { readonly label: string }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button className="button" onClick={() => input.current?.click()}>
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
          // Else the browser says nothing when the same files are chosen again.
          target.value = '';
          if (files.length > 0) void openLogFiles(files);
        }}
      />
    </>
  );
}
