import './own-raft.css';
import { type ReactNode, useState } from 'react';
import { useFeatureTexts, useRoute } from '#page/api/state.ts';
import { Button } from '#page/api/ui.ts';
import { getDiagnoseTexts } from '../texts/index.ts';

/** The source code of the trace loggers, which lives in the manual. */
const LOGGER_SOURCES = import.meta.glob<string>('../../docs/loggers/*', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const LANGUAGES = {
  Go: ['raftlog.go', 'calls.go.txt', 'go test -count=1 -run TestBackup'],
  Python: ['raftlog.py', 'calls.py.txt', 'python -m pytest'],
  Java: ['RaftLog.java', 'calls.java.txt', 'mvn test'],
} as const;

/** Shows the three steps for recording a trace of the user's own Raft implementation. */
export function TraceSetupGuide() {
  const { ownRaft: messages } = useFeatureTexts(getDiagnoseTexts);
  return (
    <section className="pane place-box first-trace">
      <h2>{messages.title}</h2>
      <p role="status">{useRoute()?.part.startsWith('trace-') ? <b>{messages.wanted}</b> : messages.about}</p>
      <TabbedChoice all={LANGUAGES}>
        {([logger, calls, test]) => (
          <ol>
            <li>
              {messages.logger} <CopyableCode text={LOGGER_SOURCES[`../../docs/loggers/${logger}`]} name={logger} />
            </li>
            <li>
              {messages.call} <CopyableCode text={LOGGER_SOURCES[`../../docs/loggers/${calls}`]} />
            </li>
            <li>
              {messages.run} <CopyableCode text={`RAFT_TRACE=my.jsonl ${test}`} />
            </li>
          </ol>
        )}
      </TabbedChoice>
    </section>
  );
}

/** Shows one button per key, and renders the content for the selected one. */
export function TabbedChoice<T>({
  all,
  children,
}: {
  readonly all: Record<string, T>;
  readonly children: (item: T) => ReactNode;
}) {
  const [chosen, choose] = useState(0);
  const item = Object.values(all)[chosen];
  return (
    <>
      <div className="one-of">
        {Object.keys(all).map((name, index) => (
          <Button variant="secondary" key={name} aria-pressed={index === chosen} onClick={() => choose(index)}>
            {name}
          </Button>
        ))}
      </div>
      {item !== undefined && children(item)}
    </>
  );
}

/** Shows text with a copy button. If `name` is given, it is displayed instead of the text unless copying fails. */
export function CopyableCode({ text = '', name }: { readonly text: string | undefined; readonly name?: string }) {
  const { ownRaft: messages } = useFeatureTexts(getDiagnoseTexts);
  const [copied, setCopied] = useState<string | null>('');
  const copy = async (): Promise<void> => navigator.clipboard.writeText(text).then(() => setCopied(text));
  return (
    <div className="code-to-copy">
      <Button variant="secondary" onClick={() => void copy().catch(() => setCopied(null))}>
        {copied === text ? messages.copied : copied === null ? messages.byHand : messages.copy}
      </Button>
      <code>{copied === null ? text : (name ?? text)}</code>
    </div>
  );
}
