import { parseDurationMs } from '#base/time.ts';
import type { PlayedMoment, RunAction, RunViolation } from './run.ts';

/** A position to seek to: right after an event, or at a virtual time. */
type IframePlace = { readonly step: number } | { readonly ms: number };

export type { IframePlace as Place };

/** The attributes of `<raft-light>`. */
export interface RaftLightAttributes {
  /** A scene of the library, such as `first-election` or `figure-8/off`. */
  readonly scene?: string | undefined;
  /** Alternative to `scene`: the URL of a scenario file or a script, or its text. */
  readonly scenario?: string | undefined;
  /** The initial position: an event number such as `84`, or a virtual time such as `500ms`. */
  readonly at?: string | number | undefined;
  /** Shows the playback buttons and the timeline. */
  readonly controls?: boolean | '' | undefined;
  /** The URL of a copy of Raftlight's page, to use instead of the one in this package. */
  readonly page?: string | undefined;
}

/** The events of `<raft-light>`. */
export interface RaftLightEvents {
  /** Fired when the current step changes, or when playback starts or stops. */
  readonly moment: CustomEvent<PlayedMoment & { readonly playing: boolean }>;
  /** Fired when an invariant is violated. */
  readonly violation: CustomEvent<Omit<RunViolation, 'values'>>;
  /** Fired when a request cannot be carried out. */
  readonly problem: CustomEvent<{ readonly message: string }>;
}

type Listening<Options> = <Name extends keyof RaftLightEvents>(
  type: Name,
  listener: (this: RaftLight, event: RaftLightEvents[Name]) => unknown,
  options?: boolean | Options,
) => void;

/** A command for the page in the iframe (src/page/shell/embedding/embed-host.ts). */
interface IframeMessage {
  readonly raftlight: string;
  readonly text?: string;
}

/**
 * How this build is loaded. The file is built three times, because a module, a classic script and a bundle each locate
 * Raftlight's page differently.
 */
declare const USED_AS: 'module' | 'script' | 'bundled';

/** `document.currentScript` is available only during a script's initial execution. */
const SCRIPT_URL = USED_AS === 'script' ? (document.currentScript as HTMLScriptElement).src : '';
let bundledPage: string | undefined;

async function getDefaultPageUrl(): Promise<string> {
  if (USED_AS === 'bundled') {
    // Bundlers include modules but not other files, so the page is imported as a module.
    const { default: html } = await import('virtual:one-file');
    bundledPage ??= URL.createObjectURL(new Blob([html], { type: 'text/html' }));
    return bundledPage;
  }
  // From a file URL, browsers can run only the single-file build.
  const file = location.protocol === 'file:' ? 'raftlight.html' : 'index.html';
  return new URL(`../dist/${file}`, USED_AS === 'script' ? SCRIPT_URL : import.meta.url).href;
}

/**
 * The iframe's name. Some sites answer unknown URLs with their own page, which then loads inside the iframe instead of
 * Raftlight. A `<raft-light>` on that page detects this by its window's name.
 */
const IFRAME_NAME = 'raft-light';
/**
 * How long after the iframe loads to wait for its first message before showing an error. A later response still works.
 */
const RESPONSE_TIMEOUT_MS = 10_000;

const STYLES = `
  :host { display: block; position: relative }
  :host([hidden]), [hidden] { display: none }
  iframe { display: block; width: 100%; height: 100%; min-height: 300px; border: 0 }
  iframe.unready { opacity: 0; pointer-events: none }
  p { position: absolute; inset: 0 0 auto; margin: 0; padding: 0.75em; border: 1px solid; white-space: pre-line;
    overflow-wrap: anywhere; background: Canvas; color: CanvasText }`;

/** Node has no HTMLElement; the fallback makes importing this module harmless there. */
const Element = 'HTMLElement' in globalThis ? HTMLElement : (Object as unknown as typeof HTMLElement);

/**
 * `<raft-light scene="figure-8" at="84">` embeds a run in another page (docs/guides/embedding.md). It wraps Raftlight's
 * page in an iframe and talks to it by postMessage, so keys and styles are isolated from the host page.
 *
 * @example
 * const cluster = document.querySelector('raft-light');
 * cluster?.act({ do: 'crash', server: 'S1' });
 * cluster?.seek({ ms: 500 });
 */
export class RaftLight extends Element {
  static readonly observedAttributes = ['scene', 'scenario', 'at', 'controls', 'page'];

  declare addEventListener: Listening<AddEventListenerOptions> & HTMLElement['addEventListener'];
  declare removeEventListener: Listening<EventListenerOptions> & HTMLElement['removeEventListener'];

  /**
   * Uses a shadow root, because server-rendering frameworks expect the element and its children to stay as rendered.
   */
  private readonly inside = this.attachShadow({ mode: 'open' });
  private readonly sentence = document.createElement('p');
  private iframe: HTMLIFrameElement | null = null;
  /** True once the iframe has responded or timed out. */
  private isSettled = false;
  /** The commands derived from the attributes, held until the iframe is ready. */
  private opening: readonly object[] = [];
  /** Commands issued before the iframe was ready. Null once it is. */
  private waiting: IframeMessage[] | null = [];
  /**
   * The commands sent right after those in `opening`. If the scenario is refused, the iframe is discarded, so they are
   * kept to be queued again.
   */
  private sentAtStart: readonly IframeMessage[] = [];
  /** Whether the iframe is empty because its scene or scenario could not be opened. Only `open()` can fill it again. */
  private hasFailed = false;

  connectedCallback(): void {
    if (window.name === IFRAME_NAME) return parent.postMessage({ raftlight: 'stranger' }, '*');
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(STYLES);
    this.inside.adoptedStyleSheets = [sheet];
    this.sentence.role = 'alert';
    addEventListener('message', this.hear);
    void this.show();
  }

  disconnectedCallback(): void {
    removeEventListener('message', this.hear);
    this.inside.replaceChildren();
    this.iframe = null;
    this.waiting = [];
  }

  attributeChangedCallback(): void {
    if (this.iframe !== null) void this.show();
  }

  play(): void {
    this.ask('play');
  }

  pause(): void {
    this.ask('pause');
  }

  /** Seeks to an event or a virtual time. */
  seek(place: IframePlace): void {
    this.ask('seek', place);
  }

  /** Applies an action to the cluster at the current moment, such as `{ do: 'crash', server: 'S1' }`. */
  act(action: RunAction): void {
    this.ask('act', { action });
  }

  /** Opens a scenario: an object, or the text of a file. */
  open(scenario: string | object): void {
    this.ask('open', { text: typeof scenario === 'string' ? scenario : JSON.stringify(scenario) });
    void this.recover();
  }

  private empty(): HTMLIFrameElement {
    const iframe = document.createElement('iframe');
    Object.assign(iframe, { name: IFRAME_NAME, title: this.title || 'Raftlight', className: 'unready' });
    iframe.allow = 'fullscreen; clipboard-write';
    this.iframe = iframe;
    this.isSettled = false;
    this.hasFailed = false;
    this.sentAtStart = [];
    this.waiting ??= [];
    this.sentence.hidden = true;
    this.inside.replaceChildren(iframe, this.sentence);
    return iframe;
  }

  private async show(): Promise<void> {
    const iframe = this.empty();
    const scenario = this.getAttribute('scenario');
    const isInline = scenario === null || isInlineText(scenario);
    const [page, text] = await Promise.all([this.pageUrl(), isInline ? scenario : fetchScenarioText(scenario)]);
    if (iframe !== this.iframe) return;
    if (scenario !== null && text === null)
      this.fail(`The scenario at ${scenario} could not be loaded. Check its address.`);
    else this.load(iframe, page, text, this.getAttribute('at')?.trim() ?? '');
  }

  private async pageUrl(): Promise<string | null> {
    return this.getAttribute('page') ?? getDefaultPageUrl().catch(() => null);
  }

  /** Shows a message in place of the cluster. An empty iframe keeps the element's size. */
  private fail(message: string): void {
    this.waiting = [...this.sentAtStart, ...(this.waiting ?? [])];
    this.empty();
    this.hasFailed = true;
    this.say(message);
    void this.recover();
  }

  /** After a failure, loads the scenario of the first pending `open()`. Earlier calls were meant for the failed scenario. */
  private async recover(): Promise<void> {
    const calls = this.waiting ?? [];
    const index = calls.findIndex(({ raftlight }) => raftlight === 'open');
    const text = calls[index]?.text;
    if (!this.hasFailed || text === undefined) return;
    this.waiting = calls.slice(index + 1);
    const iframe = this.empty();
    const page = await this.pageUrl();
    if (iframe === this.iframe) this.load(iframe, page, text, '');
  }

  /** Loads the page into the iframe. `text` is the scenario's text, if the element has one. */
  private load(iframe: HTMLIFrameElement, page: string | null, text: string | null, at: string): void {
    if (page === null) return this.fail('Raftlight could not be loaded. Check the connection and reload this page.');
    const place = parsePosition(at);
    if (place === null && at !== '')
      this.say(`at="${at}" is not valid. Use an event number, such as 84, or a time, such as 500ms.`);

    const opening: object[] = [{ raftlight: 'controls', shown: this.hasAttribute('controls') }];
    if (text !== null) opening.push({ raftlight: 'open', text, isFirst: true });
    if (place !== null) opening.push({ raftlight: 'seek', ...place });
    this.opening = opening;

    const scene = (text === null && this.getAttribute('scene')) || 'first-election';
    iframe.onload = () => setTimeout(() => iframe === this.iframe && this.sayNoAnswer(), RESPONSE_TIMEOUT_MS);
    iframe.src = `${page}#/scene/${scene}?m=embed`;
  }

  private ask(type: string, payload: object = {}): void {
    const message = { raftlight: type, ...payload };
    if (this.waiting !== null) return void this.waiting.push(message);
    this.sentence.hidden = true;
    this.iframe?.contentWindow?.postMessage(message, '*');
  }

  private readonly hear = ({ source, data }: MessageEvent<unknown>): void => {
    const { iframe } = this;
    if (source !== iframe?.contentWindow || typeof data !== 'object' || data === null) return;
    const { raftlight, ...detail } = data as { readonly raftlight?: unknown; readonly message?: string };
    if (raftlight === 'stranger') return this.sayNoAnswer();
    this.isSettled = true;
    if (raftlight === 'loading') return;
    if (raftlight === 'refused') this.fail(detail.message ?? '');
    else if (raftlight === 'ready') this.begin(iframe);
    else if (raftlight === 'problem') this.say(detail.message ?? '');
    else if (typeof raftlight === 'string') this.dispatchEvent(new CustomEvent(raftlight, { detail, bubbles: true }));
  };

  private begin(iframe: HTMLIFrameElement): void {
    this.sentAtStart = this.waiting ?? [];
    const messages = [...this.opening, ...this.sentAtStart];
    this.opening = [];
    this.waiting = null;
    iframe.className = '';
    if (this.sentence.textContent === this.noAnswer()) this.sentence.hidden = true;
    for (const message of messages) iframe.contentWindow?.postMessage(message, '*');
  }

  private noAnswer(): string {
    const where = this.getAttribute('page') ?? 'its own address';
    return `Raftlight is not responding at ${where}. Copy the folder node_modules/raftlight/dist to your site, and point the "page" attribute at its index.html.`;
  }

  private sayNoAnswer(): void {
    if (!this.isSettled) this.say(this.noAnswer());
    this.isSettled = true;
  }

  private say(message: string): void {
    this.sentence.textContent = message;
    this.sentence.hidden = false;
    this.dispatchEvent(new CustomEvent('problem', { detail: { message }, bubbles: true }));
  }
}

/** Parses `84`, `500ms` or `2 s`. Returns null for anything else. */
function parsePosition(at: string): IframePlace | null {
  if (/^\d+$/.test(at)) return { step: Number(at) };
  const ms = parseDurationMs(at);
  return ms === null ? null : { ms };
}

/** Returns null on failure, including when the site responds with an HTML fallback page. */
async function fetchScenarioText(address: string): Promise<string | null> {
  try {
    const response = await fetch(new URL(address, document.baseURI));
    const text = await response.text();
    return response.ok && !/^\s*</.test(text) ? text : null;
  } catch {
    return null;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'raft-light': RaftLight;
  }
}

if ('customElements' in globalThis && customElements.get('raft-light') === undefined) {
  customElements.define('raft-light', RaftLight);
}

/** Tells the text of a scenario or a script from an address. An address with spaces has a slash or a file extension. */
function isInlineText(attribute: string): boolean {
  const text = attribute.trim();
  return /^(\{|```)|\n/.test(text) || (text.includes(' ') && !/\/|\.\w+(?:$|\?)/.test(text));
}
