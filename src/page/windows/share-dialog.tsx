import { type FocusEvent, type ReactNode, useCallback, useEffect, useId, useRef, useState } from 'react';
import type { LinkViewOptions } from '../../run/scenario/scene-link.ts';
import { Button } from '../shared/button.tsx';
import { frameCode, opensOnlyHere, pageAddress } from '../shared/page-address.ts';
import { ToolParts } from '../shared/tool-parts.tsx';
import { appStore, useTimeline } from '../state/hooks.ts';
import { closeDialog, openDialog } from '../state/open-dialog.ts';
import { type Address, openFile, shareAddress } from '../state/share.ts';
import { useText, useTitle } from '../state/text.ts';
import { CheckField, ChoiceField } from './fields.tsx';
import { fitsCode, QrCode } from './qr-code.tsx';
import { saveScenario } from './save-file.ts';
import { FrameNote, Problems, Window } from './window.tsx';

/** This very moment as a link, a code, a frame or a file; and the way to open a file. */
export default function ShareDialog() {
  const { dialogs, embed } = useText();
  const words = dialogs.share;
  const hasScenario = useTimeline().spec.recorded === undefined;
  const [problems, setProblems] = useState<readonly string[]>([]);
  const [inLanguage, setInLanguage] = useState(() => appStore.getState().languageOfLink);
  const tell = useCallback((problem: string) => setProblems([problem]), []);
  const address = useAddress(inLanguage ? { language: appStore.getState().language } : {}, tell);
  return (
    <Window title={words.title}>
      {hasScenario && <p className="window-note">{words.about}</p>}
      {opensOnlyHere(pageAddress().url) && <p className="window-note">{embed.onlyHere}</p>}
      <CopyField
        label={words.link}
        text={address?.url ?? words.making}
        isReady={address !== null}
        button={words.copy}
        copied={words.copied}
        onProblem={tell}
      >
        {address?.tooLong === true && <p className="window-note">{words.tooLong}</p>}
      </CopyField>
      <CheckField label={words.inLanguage} checked={inLanguage} onChange={setInLanguage} />
      <Problems problems={problems} />
      {hasScenario && pageAddress().isPublic && address !== null && <QrPart address={address} />}
      {hasScenario && pageAddress().isPublic && <FramePart onProblem={tell} />}
      <ToolParts at="share" />
      <h3>{words.file}</h3>
      <FrameNote />
      <div className="share-row">
        <Button className="button" disabled={!hasScenario} onClick={saveScenario}>
          {words.save}
        </Button>
        <OpenFile onProblem={tell} />
      </div>
      <OneFile />
    </Window>
  );
}

function OpenFile({ onProblem }: { readonly onProblem: (problem: string) => void }) {
  const { dialogs } = useText();
  const input = useRef<HTMLInputElement>(null);
  const open = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return;
    const opening = await openFile(appStore, file);
    if (opening.kind === 'problem') onProblem(opening.message);
    else closeDialog();
  };
  return (
    <>
      <Button className="button" onClick={() => input.current?.click()}>
        {dialogs.share.open}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        aria-label={dialogs.share.open}
        accept=".json,application/json"
        onChange={({ target }) => {
          void open(target.files?.[0]);
          // Else the browser says nothing when the same file is chosen again, as after a correction.
          target.value = '';
        }}
      />
    </>
  );
}

type Tell = (problem: string) => void;

/** The address of this moment, to be looked at in a way; null until it is made. */
function useAddress({ mode, theme, language }: LinkViewOptions, onProblem: Tell): Address | null {
  const { failed } = useText().dialogs.share;
  const [address, setAddress] = useState<Address | null>(null);
  useEffect(() => {
    let isOpen = true;
    const view = { ...(mode && { mode }), ...(theme && { theme }), ...(language && { language }) };
    shareAddress(appStore, pageAddress().url, view).then(
      (made) => isOpen && setAddress(made),
      () => isOpen && onProblem(failed),
    );
    return () => {
      isOpen = false;
    };
  }, [mode, theme, language, failed, onProblem]);
  return address;
}

/** A text to be copied. Where the browser does not let the page copy, it is selected, to be copied by hand. */
function CopyField(props: {
  readonly label: string;
  readonly text: string;
  /** Absent: one line. */
  readonly rows?: number;
  readonly isReady: boolean;
  readonly button: ReactNode;
  /** What is said when it is copied. */
  readonly copied: string;
  readonly onProblem: Tell;
  readonly children?: ReactNode;
}) {
  const { text, rows, isReady, copied, onProblem } = props;
  const { notCopied } = useText().dialogs.share;
  const id = useId();
  const field = {
    id,
    readOnly: true,
    value: text,
    onFocus: (event: FocusEvent<HTMLInputElement | HTMLTextAreaElement>) => event.target.select(),
  };
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      closeDialog();
      appStore.getState().setNotice({ kind: 'info', text: copied });
    } catch {
      document.getElementById(id)?.focus();
      onProblem(notCopied);
    }
  };
  return (
    <>
      <label htmlFor={id}>{props.label}</label>
      {rows === undefined ? (
        <input {...field} className="share-link" />
      ) : (
        <textarea {...field} className="share-link share-code" rows={rows} />
      )}
      {props.children}
      <div className="share-row">
        <Button
          className={rows === undefined ? 'button primary' : 'button'}
          disabled={!isReady}
          onClick={() => void copy()}
        >
          {props.button}
        </Button>
      </div>
    </>
  );
}

/** The link as a code for phones, and the way to show it to a room. */
function QrPart({ address }: { readonly address: Address }) {
  const { embed } = useText();
  const title = useTitle();
  const { url } = address;
  return (
    <section>
      <h3>{embed.qr}</h3>
      {fitsCode(url) ? (
        <div className="share-row share-qr">
          <QrCode url={url} label={embed.qrImage(url)} />
          <Button className="button" onClick={() => openDialog({ kind: 'code', url, title })}>
            {embed.qrLarge}
          </Button>
        </div>
      ) : (
        <p className="window-note">{embed.qrTooLong}</p>
      )}
    </section>
  );
}

const FRAME_THEMES = ['own', 'light', 'dark'] as const;
type FrameTheme = (typeof FRAME_THEMES)[number];

/** The code of a frame that shows this moment in another page (docs/embedding.md). */
function FramePart({ onProblem }: { readonly onProblem: Tell }) {
  const { embed } = useText();
  const title = useTitle();
  const [theme, setTheme] = useState<FrameTheme>('own');
  const address = useAddress({ mode: 'embed', ...(theme !== 'own' && { theme }) }, onProblem);
  return (
    <section>
      <h3>{embed.frame}</h3>
      <p className="window-note">{embed.aboutFrame}</p>
      <ChoiceField
        label={embed.theme}
        value={theme}
        options={FRAME_THEMES.map((name) => ({ value: name, label: embed.themes[name] }))}
        onChange={(name) => setTheme(name as FrameTheme)}
      />
      <CopyField
        label={embed.code}
        text={address === null ? '' : frameCode(address.url, embed.frameTitle(title))}
        rows={4}
        isReady={address !== null}
        button={embed.copyCode}
        copied={embed.copied}
        onProblem={onProblem}
      />
    </section>
  );
}

/** The page itself to be taken along, where it is served together with its one file. */
function OneFile() {
  const { embed } = useText();
  if (document.querySelector('link[rel="manifest"]') === null) return null;
  return (
    <p className="window-note">
      <a href="./raftlight.html" download="raftlight.html">
        {embed.oneFile}
      </a>{' '}
      {embed.aboutOneFile}
    </p>
  );
}
