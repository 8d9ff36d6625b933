import { focusInSight } from '../input/scrolling.ts';
import { listNotesWithDrafts } from '../scene/note-moments.ts';
import { getActivePlaylist, getPlaylistPosition } from '../scene/playlist.ts';
import { getCurrentRun, isShownToOthers } from '../store/current-run.ts';
import { scriptRuntimePort } from '../store/ports.ts';
import type { AppState } from '../store/types.ts';
import { useRoute } from '../store/view/route.ts';
import { copyText } from './copy-text.ts';
import { hasSpeakerNotes, type LinkPurpose } from './disclosure.ts';
import { getChosenTitle, getTitleText, markDraftAsSent, withSentDraft } from './share-draft.ts';
import './share-dialog.css';
import {
  type FocusEvent,
  type KeyboardEvent,
  type ReactNode,
  useCallback,
  useEffect,
  useId,
  useMemo,
  useState,
} from 'react';
import { MAX_NOTES } from '#scenario/links/link-screen.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { Button } from '../controls/button.tsx';
import { CheckboxField, SelectField } from '../controls/fields.tsx';
import { ModalDialog, SandboxWarning, ValidationErrorList } from '../controls/modal-dialog.tsx';
import { PaneHeader } from '../controls/pane-header.tsx';
import { FeatureSlot } from '../loading/feature-slot.tsx';
import { getFeatures } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { PLACE_FIELDS } from '../store/place.ts';
import { appStore } from '../store/store.ts';
import { useScenarioTitle, useTexts } from '../store/texts.ts';
import { closeDialog, openDialog } from '../store/view/open-dialog.ts';
import { restoreFocusTo } from '../store/view/open-menu.ts';
import { buildIframeHtml, getPageBaseUrl, isLocalUrl } from '../store/view/page-url.ts';
import { dockShare } from '../store/view/view-actions.ts';
import type { StrandedNote } from './link-note-runs.ts';
import { NoteEditor } from './note-editor.tsx';
import { OpenFileButton } from './open-file-button.tsx';
import { fitsInQrCode, QrCode } from './qr-code.tsx';
import { downloadScenario } from './save-file.ts';
import { buildShareUrl, type ShareUrl, sharesPlaylist } from './share.ts';

/** *Share* over the screen: for a page, a presentation, and a screen that has no room to dock it. */
export default function ShareDialog() {
  const labels = useTexts().dialogs.share;
  const isPage = useRoute() !== null;
  return (
    <ModalDialog title={isPage ? labels.page.title : labels.title}>
      <ShareForm isDocked={false} />
    </ModalDialog>
  );
}

/** *Share* beside the run. It stays open while the user moves in time and writes one note after another. */
export function SharePane() {
  const { title } = useTexts().dialogs.share;
  return (
    <section
      ref={takeFocus}
      className="pane side-pane share-pane"
      tabIndex={-1}
      aria-label={title}
      onKeyDown={closeOnEscape}
    >
      <PaneHeader title={title} onClose={closeSharePane} />
      <ShareForm isDocked />
    </section>
  );
}

/** Focuses the pane itself, so that Tab leads into it and the arrow keys still move in time. */
function takeFocus(pane: HTMLElement | null): void {
  pane?.focus({ preventScroll: true });
}

function closeSharePane(): void {
  dockShare(false);
  restoreFocusTo(document.querySelector('.topbar-share'));
}

function closeOnEscape(event: KeyboardEvent): void {
  if (event.key !== 'Escape' || event.nativeEvent.isComposing) return;
  event.stopPropagation();
  closeSharePane();
}

/** The ways to share what is on the screen. A page has a link and a QR code, and a run also an iframe and a file. */
function ShareForm({ isDocked }: { readonly isDocked: boolean }) {
  const { dialogs, embed } = useTexts();
  const labels = dialogs.share;
  const isPage = useRoute() !== null;
  const hasScenario = useAppState((state) => state.route === null && getCurrentRun(state).base !== 'recording');
  const [problems, setProblems] = useState<readonly string[]>([]);
  const [inLanguage, setInLanguage] = useState(() => appStore.getState().languageOfLink);
  const reportProblem = useCallback((problem: string) => setProblems([problem]), []);
  const [withSpeakerNotes, setWithSpeakerNotes] = useState(false);
  const view = inLanguage ? { language: appStore.getState().language } : {};
  const purpose = withSpeakerNotes ? 'speaker' : 'recipient';
  const { shareUrl, pending } = useShareUrl(view, purpose, reportProblem);
  const offersSpeakerNotes = useOffersSpeakerNotes();
  const takesNotes = useAppState(canWriteDraft);

  return (
    <div className="share-form" onFocusCapture={pauseRun}>
      {!isPage && <FeatureSlot at="aboveShareLink" />}
      {takesNotes && <NoteEditor isDocked={isDocked} />}
      <LinkField shareUrl={shareUrl} pending={pending} onProblem={reportProblem} />
      {isPage ? <PageLinkNote /> : <PlaylistNote />}
      {isLocalUrl(getPageBaseUrl().url) && (
        <p className="window-note">
          {embed.onlyHere} {hasScenario && embed.sendInstead}
        </p>
      )}
      {offersSpeakerNotes && (
        <CheckboxField label={labels.withSpeakerNotes} checked={withSpeakerNotes} onChange={setWithSpeakerNotes} />
      )}
      <CheckboxField label={labels.inLanguage} checked={inLanguage} onChange={setInLanguage} />
      <ValidationErrorList problems={problems} />
      {!isPage && (
        <RunOptions shareUrl={shareUrl} purpose={purpose} hasScenario={hasScenario} onProblem={reportProblem} />
      )}
      {(isPage || hasScenario) && getPageBaseUrl().isPublic && (
        <ShareOption title={embed.qr}>
          <QrSection view={view} onProblem={reportProblem} />
        </ShareOption>
      )}
    </div>
  );
}

/** The link and its button, with what its sender should know before copying it. */
function LinkField({ shareUrl, pending, onProblem }: ShareUrlState & { readonly onProblem: ProblemHandler }) {
  const labels = useTexts().dialogs.share;
  const noteCount = useSharedNoteCount();
  const withoutNotes = useRoute() === null ? labels : labels.page;
  const { copied, tooLong } = noteCount > 0 ? labels.notes : withoutNotes;
  if (shareUrl?.tooLarge === true) return <p className="window-note">{labels.tooLarge}</p>;

  return (
    <>
      <StrandedNotes notes={shareUrl?.strandedNotes ?? []} />
      <CopyField
        label={labels.link}
        pendingText={pending && (async () => getBestAddress((await pending).url))}
        text={shareUrl === null ? labels.making : getBestAddress(shareUrl.url)}
        isReady={shareUrl !== null}
        button={noteCount > 1 ? labels.notes.copy(noteCount) : labels.copy}
        copied={copied}
        onCopy={sendDraft}
        onProblem={onProblem}
      >
        {shareUrl?.tooLong === true && <p className="window-note">{tooLong}</p>}
      </CopyField>
    </>
  );
}

function canWriteDraft(state: AppState): boolean {
  return state.route === null && getCurrentRun(state).base !== 'recording' && !isShownToOthers(state);
}

/** What is copied or typed is about one moment. */
function pauseRun(): void {
  appStore.getState().pause();
}

function sendDraft(): void {
  if (canWriteDraft(appStore.getState())) markDraftAsSent();
}

function useSharedNoteCount(): number {
  return useAppState((state) => (canWriteDraft(state) ? Math.min(listNotesWithDrafts(state).length, MAX_NOTES) : 0));
}

/**
 * Whether the speaker's link would include speaker notes. The place may have notes that its link does not carry, such
 * as those of other scenes in the playlist.
 */
async function canLinkCarrySpeakerNotes(): Promise<boolean> {
  if (!(await hasSpeakerNotes(appStore.getState()))) return false;

  const whole = await buildShareUrl('', {}, { purpose: 'speaker' });
  return whole.url !== (await buildShareUrl('', {}, { purpose: 'recipient' })).url;
}

function useOffersSpeakerNotes(): boolean {
  const scenario = useAppState((state) => state.scenario);
  const [isOffered, setOffered] = useState(false);

  // biome-ignore lint/correctness/useExhaustiveDependencies: the links depend on the scenario.
  useEffect(() => {
    let isCurrent = true;
    // The dialog's own link reports a failure.
    void canLinkCarrySpeakerNotes().then(
      (canCarry) => isCurrent && setOffered(canCarry),
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [scenario]);
  return isOffered;
}

const MAX_QUOTED_LENGTH = 40;

/** Names each note whose run the link does not carry. */
function StrandedNotes({ notes }: { readonly notes: readonly StrandedNote[] }) {
  const { stranded } = useTexts().dialogs.share.notes;
  const shorten = (text: string): string =>
    text.length > MAX_QUOTED_LENGTH ? `${text.slice(0, MAX_QUOTED_LENGTH)}…` : text;
  const sentences = notes.map(({ note, reason }) => stranded[reason](shorten(note.text)));
  return <ValidationErrorList problems={[...new Set(sentences)]} />;
}

function PageLinkNote() {
  const { page } = useTexts().dialogs.share;
  const hasResult = useAppState(({ resultLinks }) => resultLinks.length > 0);
  return <p className="window-note">{hasResult ? page.withResult : page.withoutOwnData}</p>;
}

function PlaylistNote() {
  const { withoutPlaylist } = useTexts().dialogs.share;
  const isLeftOut = useAppState(
    (state) => getPlaylistPosition(state) !== null && getActivePlaylist(state).length > 1 && !sharesPlaylist(state),
  );
  return isLeftOut && <p className="window-note">{withoutPlaylist}</p>;
}

interface RunOptionsProps {
  readonly shareUrl: ShareUrl | null;
  readonly purpose: LinkPurpose;
  readonly hasScenario: boolean;
  readonly onProblem: ProblemHandler;
}

function RunOptions({ shareUrl, purpose, hasScenario, onProblem }: RunOptionsProps) {
  const labels = useTexts().dialogs.share;
  const hasScript = useAppState(({ scenario }) => scenario.script !== undefined);
  const hasNotes = useSharedNoteCount() > 0;
  return (
    <>
      <FeatureSlot at="share" />
      {hasScenario && getPageBaseUrl().isPublic && <EmbedSection onProblem={onProblem} />}
      <ShareOption title={hasScript ? labels.fileOrText : labels.file}>
        <SandboxWarning />
        <p className="window-note">{labels.aboutFile}</p>
        {hasNotes && <p className="window-note">{labels.notes.notInFile}</p>}
        {purpose === 'speaker' && <p className="window-note">{labels.fileHasSpeakerNotes}</p>}
        <div className="share-row">
          <Button
            variant="secondary"
            disabled={!hasScenario}
            onClick={() => void downloadScenario(purpose, getChosenTitle(appStore.getState()))}
          >
            {labels.save}
          </Button>
          <OpenFileButton className="button" onProblem={onProblem} />
        </div>
        <ScriptSection shareUrl={shareUrl} onProblem={onProblem} />
        <SingleFileDownload />
      </ShareOption>
    </>
  );
}

/** A row that expands to another way of sharing. */
export function ShareOption({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <details>
      <summary className="share-option">{title}</summary>
      {children}
    </details>
  );
}

/**
 * Returns the address with a link preview, if a feature provides one. Embeds and QR codes need no preview, so they keep
 * the plain link.
 */
function getBestAddress(link: string): string {
  return getFeatures().reduce((best, { toShareUrl }) => toShareUrl?.(link) ?? best, link);
}

type ProblemHandler = (problem: string) => void;

interface ShareUrlState {
  /** Null until the first one has been built. */
  readonly shareUrl: ShareUrl | null;
  /** The URL that will replace this one, while it is being built. */
  readonly pending?: Promise<ShareUrl> | undefined;
}

/** What a link depends on. A search goes on behind the dialog, and everything else can change beside the pane. */
const LINKED_FIELDS = [...PLACE_FIELDS, 'resultLinks', 'playing', 'breakpoints', 'watches'] as const;

/** Returns the URL of the screen with the given view options, and with as much of the draft as the audience may see. */
function useShareUrl(
  { mode, theme, language }: LinkViewOptions,
  purpose: LinkPurpose,
  onProblem: ProblemHandler,
): ShareUrlState {
  const { failed } = useTexts().dialogs.share;
  const [state, setState] = useState<ShareUrlState>({ shareUrl: null });
  useEffect(() => {
    let latest: Promise<ShareUrl> | null = null;
    const view = {
      ...(mode && { mode }),
      ...(theme && { theme }),
      ...(language && { language }),
    };
    const build = (): void => {
      const state = appStore.getState();
      const sent = canWriteDraft(state) ? withSentDraft(state) : undefined;
      const pending = buildShareUrl(getPageBaseUrl().url, view, { purpose, sent });
      latest = pending;
      setState(({ shareUrl }) => ({ shareUrl, pending }));
      void pending.then(
        (shareUrl) => latest === pending && setState({ shareUrl }),
        () => latest === pending && onProblem(failed),
      );
    };

    build();
    const unsubscribe = appStore.subscribe((now, before) => {
      // A link is to a paused moment, and is built when playback stops.
      if (!now.playing && LINKED_FIELDS.some((name) => now[name] !== before[name])) build();
    });
    return () => {
      latest = null;
      unsubscribe();
    };
  }, [mode, theme, language, purpose, failed, onProblem]);
  return state;
}

/** Read-only text with a copy button. If the clipboard is blocked, selects the text for manual copying. */
export function CopyField(props: {
  readonly label: string;
  readonly text: string;
  /** Gives the text to copy while `text` is out of date. Disabling the button would make it flicker with each keystroke. */
  readonly pendingText?: (() => Promise<string>) | undefined;
  /** Number of rows of the text area. If omitted, a single-line input is used. */
  readonly rows?: number;
  readonly isReady: boolean;
  /** Whether the dialog has another primary button. */
  readonly isSecondary?: boolean;
  readonly button: ReactNode;
  /** The notice shown after copying. */
  readonly copied: string;
  /** Called when the user copies the text, with the button or by hand. */
  readonly onCopy?: () => void;
  readonly onProblem: ProblemHandler;
  readonly children?: ReactNode;
}) {
  const { text, pendingText, rows, isReady, copied, onCopy, onProblem } = props;
  const { notCopied } = useTexts().dialogs.share;
  const id = useId();
  const field = {
    id,
    'aria-label': props.label,
    readOnly: true,
    value: text,
    onCopy,
    onFocus: (event: FocusEvent<HTMLInputElement | HTMLTextAreaElement>) => event.target.select(),
  };

  const copy = async (): Promise<void> => {
    try {
      await copyText(pendingText?.() ?? text);
      onCopy?.();
      closeDialog();
      appStore.getState().setNotice({ kind: 'info', text: copied });
    } catch {
      focusInSight(document.getElementById(id));
      onProblem(notCopied);
    }
  };

  return (
    <>
      <div className="share-copy">
        {rows === undefined ? (
          <input {...field} className="share-link" />
        ) : (
          <textarea {...field} className="share-link share-code" rows={rows} />
        )}
        <Button
          variant={rows === undefined && props.isSecondary !== true ? 'primary' : 'secondary'}
          disabled={!isReady}
          onClick={() => void copy()}
        >
          {props.button}
        </Button>
      </div>
      {props.children}
    </>
  );
}

/** Offers the run's script as Markdown, with its verdicts and the link. */
function ScriptSection({ shareUrl, onProblem }: Pick<RunOptionsProps, 'shareUrl' | 'onProblem'>) {
  const texts = useTexts();
  // The block can be pasted as a script, which would run without the edited code.
  const script = useAppState(({ scenario }) => (scenario.code === undefined ? shareUrl?.script : undefined));
  const runtime = useAppState(scriptRuntimePort.peek);
  const language = useAppState((state) => state.language);
  const block = useMemo(
    () => (script === undefined ? undefined : runtime?.formatAsMarkdown(script, language)),
    [script, runtime, language],
  );
  if (block === undefined) return null;

  const labels = texts.scriptEditor;
  return (
    <>
      <p className="window-note">{labels.markdown}</p>
      <CopyField
        label={labels.markdown}
        text={`${block}\n\n[${labels.openLink}](${shareUrl?.url ?? ''})\n`}
        rows={4}
        isReady
        onCopy={sendDraft}
        button={labels.copyMarkdown}
        copied={labels.markdownCopied}
        onProblem={onProblem}
      />
    </>
  );
}

/** Shows the link as a QR code, with a button to enlarge it for an audience. */
function QrSection({ view, onProblem }: { readonly view: LinkViewOptions; readonly onProblem: ProblemHandler }) {
  const { embed, dialogs } = useTexts();
  const runTitle = useScenarioTitle();
  const hasNotes = useSharedNoteCount() > 0;
  const url = useShareUrl(view, 'qrCode', onProblem).shareUrl?.url;
  if (url === undefined) return null;

  const enlarge = (): void => {
    // A page's heading comes from its feature.
    const pageTitle = document.querySelector('.place h1')?.textContent;
    openDialog({ kind: 'code', url, title: pageTitle ?? runTitle });
  };

  if (!fitsInQrCode(url)) return <p className="window-note">{embed.qrTooLong}</p>;
  return (
    <div className="share-row share-qr">
      <QrCode url={url} label={embed.qrImage(url)} />
      <Button variant="secondary" onClick={enlarge}>
        {embed.qrLarge}
      </Button>
      {hasNotes && <p className="window-note">{dialogs.share.notes.notInQrCode}</p>}
    </div>
  );
}

const EMBED_THEMES = ['own', 'light', 'dark'] as const;
type EmbedTheme = (typeof EMBED_THEMES)[number];

/** Shows the iframe code that embeds this moment in another page (docs/guides/embedding.md). */
function EmbedSection({ onProblem }: { readonly onProblem: ProblemHandler }) {
  const { embed } = useTexts();
  const runTitle = useScenarioTitle();
  const title = useAppState((state) => (canWriteDraft(state) ? getTitleText(state).trim() : '')) || runTitle;
  const [theme, setTheme] = useState<EmbedTheme>('own');
  const { shareUrl } = useShareUrl({ mode: 'embed', ...(theme !== 'own' && { theme }) }, 'students', onProblem);

  return (
    <ShareOption title={embed.frame}>
      <p className="window-note">{embed.aboutIframe}</p>
      <SelectField
        label={embed.theme}
        value={theme}
        options={EMBED_THEMES.map((name) => ({ value: name, label: embed.themes[name] }))}
        onChange={(name) => setTheme(name as EmbedTheme)}
      />
      <CopyField
        label={embed.code}
        text={shareUrl === null ? '' : buildIframeHtml(shareUrl.url, embed.iframeTitle(title))}
        rows={4}
        isReady={shareUrl !== null}
        button={embed.copyCode}
        copied={embed.copied}
        onProblem={onProblem}
      />
    </ShareOption>
  );
}

/** Link for downloading the single-file build of the app, shown only where that file is served. */
function SingleFileDownload() {
  const { embed } = useTexts();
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
