import { Code, FirstTrace, OneOf } from './first-trace.tsx';
import './diagnose.css';
import { useDeferredValue, useEffect, useRef, useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { RoutePageHeader } from '../../../page/shell/route-page.tsx';
import { useText } from '../../../page/state/text.ts';
import type { Incident } from '../state/incident.ts';
import { closeLogs, type OpenedLogs, openLogs, useOpenedLogs } from '../state/opened-logs.ts';
import { DescribeLines } from './describe-lines.tsx';
import { IncidentView } from './incident-view.tsx';

/** Opens the logs of a real cluster, and shows what they tell. */
export default function DiagnosePlace() {
  const text = useText();
  const { logsWindow: words } = text;
  // Deferred, so that React draws a report about thousands of outages in slices.
  const now = useDeferredValue(useOpenedLogs());
  // A person may also describe more lines of logs that have a report already.
  const [describedAgain, describeAgain] = useState<Incident | null>(null);
  const hasReport = now.kind === 'ready' && now.incident.report.fromUs !== null;
  useEffect(() => {
    const onPaste = ({ clipboardData, target }: ClipboardEvent): void => {
      // What is pasted into a field belongs there.
      if (target instanceof HTMLInputElement) return;
      const files = filesIn(clipboardData, words.pasted);
      if (files.length > 0) void openLogs(files);
    };
    document.addEventListener('paste', onPaste);
    return () => document.removeEventListener('paste', onPaste);
  }, [words]);
  if (!hasReport || describedAgain === now.incident) return <Opening now={now} />;
  return (
    <div className="diagnose">
      <IncidentView key={now.incident.report.fromUs} {...now}>
        <ChooseFiles label={words.other} />
        {now.incident.report.files.some(({ format }) => format === null || format === 'described') && (
          <Button className="button" onClick={() => describeAgain(now.incident)}>
            {text.logFormat.form.open}
          </Button>
        )}
      </IncidentView>
    </div>
  );
}

/** Files, or text that was copied from a terminal. */
function filesIn(data: DataTransfer | null, name: string): File[] {
  if (data === null) return [];
  if (data.files.length > 0) return [...data.files];
  const text = data.getData('text/plain');
  return text === '' ? [] : [new File([text, '\n'], name)];
}

/** They save the log of a server. */
const COMMANDS = {
  etcd: 'journalctl -u etcd --since "02:00" > n1.log',
  Kubernetes: 'kubectl -n kube-system logs etcd-NODE > NODE.log',
  Docker: 'docker logs --timestamps CONTAINER > n1.log 2>&1',
  Consul: 'journalctl -u consul --since "02:00" > n1.log',
  Nomad: 'journalctl -u nomad --since "02:00" > n1.log',
  Vault: 'journalctl -u vault --since "02:00" > n1.log',
};

/** What has to be done, how far the reading is, or why it did not succeed. */
function Opening({ now }: { readonly now: OpenedLogs }) {
  const { logsWindow: words, common } = useText();
  const namesOf = (names: readonly string[]): string => names.join(common.signs.name);
  return (
    <>
      <RoutePageHeader title={words.title} about={words.about} />
      <div className={now.kind === 'ready' ? undefined : 'place-sides'}>
        <section>
          {now.kind !== 'ready' && <h2>{words.ofCluster}</h2>}
          <div className="diagnose-opening">
            <p className="place-large">{words.drop}</p>
            {now.kind === 'failed' && <p role="alert">{words.failed(now.message)}</p>}
            {now.kind === 'badDescription' && <p role="alert">{words.badDescription(now.message)}</p>}
            {now.kind === 'described' && <p role="status">{words.described}</p>}
            {now.kind === 'ready' && now.incident.report.fromUs === null && (
              <p role="alert">{words.nothing(namesOf(now.incident.report.files.map(({ name }) => name)))}</p>
            )}
            {now.kind === 'reading' ? (
              <p role="status">
                <label>
                  {words.reading(namesOf(now.names))} <progress value={now.share} />
                </label>{' '}
                <Button className="button" onClick={closeLogs}>
                  {words.stop}
                </Button>
              </p>
            ) : (
              <ChooseFiles label={words.choose} />
            )}
            {now.kind !== 'ready' && <small>{words.formats}</small>}
          </div>
          {now.kind !== 'ready' && <p>{words.getLogs}</p>}
          {now.kind !== 'ready' && <OneOf all={COMMANDS}>{(command) => <Code text={command} />}</OneOf>}
        </section>
        {now.kind === 'ready' ? (
          <DescribeLines files={now.files} hasReport={now.incident.report.fromUs !== null} />
        ) : (
          <FirstTrace />
        )}
      </div>
    </>
  );
}

/** Opens the logs that somebody chooses from the disk. */
function ChooseFiles({ label }: { readonly label: string }) {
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
          if (files.length > 0) void openLogs(files);
        }}
      />
    </>
  );
}
