import type {
  PhoneLogTable,
  PhoneQuestionView,
  PhoneRequest,
  PhoneResponse,
  PhoneScreen,
  RejectionReason,
} from '../model/protocol.ts';
import type { ClassTexts } from '../texts/index.ts';

/**
 * The script that runs on students' phones. phone-page.ts inlines the source text of these two classes into the page,
 * so they must not reference anything outside themselves except types and browser APIs that work without HTTPS.
 */

/** The state that a phone keeps in session storage until its tab is closed. */
export interface PhoneSession {
  class: string;
  token?: string;
  answer?: { readonly poll: string; readonly value: number };
}

export type PostPhoneRequest = (
  request: PhoneRequest,
) => Promise<PhoneResponse | { readonly refused: RejectionReason }>;

/** Keeps a phone in sync with its class. Every response describes the full state, so missed responses do not matter. */
export class PhoneClient {
  readonly remembered: PhoneSession;
  screen: PhoneScreen | null = null;
  problem: RejectionReason | 'offline' | null = null;
  /** The answer that the server has recorded for this phone. */
  counted: number | null = null;
  private version = '';
  private queue = Promise.resolve();
  private readonly post: PostPhoneRequest;

  constructor(remembered: PhoneSession, post: PostPhoneRequest) {
    this.remembered = remembered;
    this.post = post;
  }

  /** The answer given on this phone to the current question. */
  get chosen(): number | null {
    const { answer } = this.remembered;
    return answer !== undefined && answer.poll === this.screen?.poll ? answer.value : this.counted;
  }

  choose(value: number): Promise<void> {
    if (this.screen?.isOpen === true) this.remembered.answer = { poll: this.screen.poll, value };
    return this.sync();
  }

  /** Syncs with the server. Requests are serialised, so that an older answer never overtakes a newer one. */
  sync(): Promise<void> {
    this.queue = this.queue.then(async () => {
      await this.exchange(this.isUncounted());
      // If the poll has closed or the server has lost the answer in a restart, sync again without waiting for the next
      // tick.
      if (this.problem === 'closed') await this.exchange(false);
      else if (this.problem === null && this.isUncounted()) await this.exchange(true);
    });
    return this.queue;
  }

  private isUncounted(): boolean {
    return this.screen?.isOpen === true && this.chosen !== this.counted;
  }

  private async exchange(withAnswer: boolean): Promise<void> {
    const { answer, ...identity } = this.remembered;
    const request = { ...identity, seen: this.version, ...(withAnswer && answer !== undefined && { answer }) };
    const response = await this.post(request).catch(() => null);
    if (response === null || 'refused' in response) {
      this.problem = response?.refused ?? 'offline';
      return;
    }
    this.problem = null;
    this.remembered.class = response.class;
    this.remembered.token = response.token;
    this.version = response.version;
    this.screen = response.screen ?? this.screen;
    this.counted = response.counted;
  }
}

type PhoneMessages = ClassTexts['theClass']['phone'];

export interface PhonePageSettings {
  readonly words: { readonly en: PhoneMessages; readonly [language: string]: PhoneMessages };
  readonly everyMs: number;
  readonly codeDigits: number;
}

/** Renders the phone's UI. Content received from the server is always inserted as text, never as HTML. */
export class PhonePage {
  private readonly settings: PhonePageSettings;
  private readonly code = /\d*$/.exec(location.pathname)?.[0] ?? '';
  private readonly client: PhoneClient;
  private drawn = '';
  private typed = '';

  constructor(Client: typeof PhoneClient, settings: PhonePageSettings) {
    this.settings = settings;
    this.client = new Client(this.loadSession(), (request) => this.post(request));
    this.render();
    if (this.code === '') return;
    // Browsers differ in which of these events they fire when a phone wakes up.
    for (const event of ['visibilitychange', 'pageshow', 'online']) addEventListener(event, () => void this.update());
    void this.pollForever();
  }

  private get words(): PhoneMessages {
    const { words } = this.settings;
    const wanted = (this.client.screen?.language ?? navigator.language).slice(0, 2);
    const language = Object.keys(words).find((tag) => tag.startsWith(wanted)) ?? 'en';
    document.documentElement.lang = language;
    return words[language] ?? words.en;
  }

  private async pollForever(): Promise<void> {
    for (;;) {
      if (!document.hidden) await this.update();
      await new Promise((resolve) => setTimeout(resolve, this.settings.everyMs));
    }
  }

  private async update(pending = this.client.sync()): Promise<void> {
    this.render();
    await pending;
    this.render();
  }

  private async post(request: PhoneRequest): ReturnType<PostPhoneRequest> {
    const timeout = new AbortController();
    setTimeout(() => timeout.abort(), 2 * this.settings.everyMs);
    const headers = { 'content-type': 'application/json' };
    const response = await fetch('phone', {
      method: 'POST',
      headers,
      body: JSON.stringify(request),
      signal: timeout.signal,
    });
    return (await response.json()) as Awaited<ReturnType<PostPhoneRequest>>;
  }

  private loadSession(): PhoneSession {
    try {
      return (JSON.parse(sessionStorage.getItem(this.code) ?? 'null') as PhoneSession | null) ?? { class: this.code };
    } catch {
      return { class: this.code };
    }
  }

  private saveSession(): void {
    try {
      sessionStorage.setItem(this.code, JSON.stringify(this.client.remembered));
    } catch {
      // Without storage, a phone that is reloaded joins as a new one.
    }
  }

  private createElement(name: string, className: string, ...children: readonly (Node | string)[]): HTMLElement {
    const element = Object.assign(document.createElement(name), { className });
    element.append(...children);
    return element;
  }

  private button(id: string, onPress: () => void, ...children: readonly (Node | string)[]): HTMLElement {
    return Object.assign(this.createElement('button', '', ...children), { id, onclick: onPress });
  }

  /** Re-renders only on changes, so that polling does not disturb a touch or a screen reader's position. */
  private render(): void {
    const { screen, chosen } = this.client;
    const { words, code } = this;
    if (code !== '') this.saveSession();
    const status = document.querySelector('[role=status]');
    if (status !== null && status.textContent !== this.status()) status.textContent = this.status();
    const drawn = JSON.stringify([screen, chosen, this.typed, this.isUnknownCode()]);
    if (drawn === this.drawn) return;
    this.drawn = drawn;
    const focused = document.activeElement?.id ?? '';
    const title = [code === '' ? 'Raftlight' : `${words.class} ${code}`, screen?.view.title ?? ''];
    document.querySelector('header')?.replaceChildren(...title.map((part) => this.createElement('b', '', part)));
    document.getElementById('question')?.replaceChildren(...(code === '' ? this.keypad() : this.question(screen)));
    document.getElementById('more')?.replaceChildren(...this.renderExtras(screen));
    document.getElementById(focused)?.focus();
  }

  private isUnknownCode(): boolean {
    return this.client.problem === 'noClass' && this.client.remembered.token === undefined;
  }

  private status(): string {
    const { screen, problem, chosen, counted } = this.client;
    const { words } = this;
    if (this.code === '') return words.privacy;
    if (problem !== null) return this.isUnknownCode() ? words.wrongCode : words.problems[problem];
    if (screen === null) return words.joining;
    if (screen.view.options.length === 0) return '';
    if (screen.isOpen) return chosen === null ? words.choose : chosen === counted ? words.counted : words.sending;
    if (chosen !== counted) return words.tooLate;
    if (screen.right === null || chosen === null) return words.problems.closed;
    return screen.right === chosen ? words.right : words.wrong;
  }

  private keypad(): Node[] {
    const onPress = (digit: string) => (): void => {
      this.typed = digit === '⌫' ? this.typed.slice(0, -1) : this.typed + digit;
      if (this.typed.length === this.settings.codeDigits) location.assign(this.typed);
      this.render();
    };
    const keys = '1 2 3 4 5 6 7 8 9 ⌫ 0'.split(' ').map((digit) => this.button(`key${digit}`, onPress(digit), digit));
    keys[9]?.setAttribute('aria-label', this.words.erase);
    const typed = this.createElement('output', '', this.typed.padEnd(this.settings.codeDigits, '_'));
    return [
      this.createElement('h1', '', this.words.enterCode),
      typed,
      this.createElement('div', 'options one keypad', ...keys),
    ];
  }

  private question(screen: PhoneScreen | null): Node[] {
    if (screen === null) return [this.createElement('h1', '', 'Raftlight')];
    const { above, question, kind, options } = screen.view;
    const buttons = options.map((_, index) => this.option(screen, index));
    if (kind === 'many') buttons.push(this.option(screen, -1));
    return [
      this.createElement('p', 'above', above),
      this.createElement('h1', '', question),
      this.createElement('div', `options ${kind}`, ...buttons),
    ];
  }

  /** Renders the button of one option. Index -1 is the "none" button of a multi-select question. */
  private option({ view, isOpen, right }: PhoneScreen, index: number): HTMLElement {
    const { chosen } = this.client;
    const isRight = this.includesOption(view, right, index);
    const label = { letters: String.fromCharCode(65 + index), numbers: String(index + 1), one: '', many: '' }[
      view.kind
    ];
    const value = view.kind !== 'many' ? index : index < 0 ? 0 : (chosen ?? 0) ^ (1 << index);
    const mark =
      isRight || label !== '' ? [this.createElement('i', isRight ? 'right' : '', isRight ? '✓' : label)] : [];
    const onPress = (): void => void this.update(this.client.choose(value));
    const button = this.button(`option${index}`, onPress, ...mark, view.options[index] ?? this.words.none);
    button.setAttribute('aria-pressed', String(this.includesOption(view, chosen, index)));
    button.toggleAttribute('disabled', !isOpen);
    return button;
  }

  private includesOption({ kind }: PhoneQuestionView, answer: number | null, index: number): boolean {
    if (kind !== 'many' || answer === null) return answer === index;
    return index < 0 ? answer === 0 : ((answer >> index) & 1) === 1;
  }

  private renderExtras(screen: PhoneScreen | null): Node[] {
    const link = (href: string, label: string): Node => Object.assign(this.createElement('a', '', label), { href });
    if (screen === null) return this.isUnknownCode() ? [link('./', this.words.otherCode)] : [];
    const { home, view } = screen;
    // The link opens in a new tab, so that the phone stays connected to its class.
    const homeLinks =
      home === null ? [] : [Object.assign(link(home, this.words.home), { target: '_blank', rel: 'noreferrer' })];
    return [...homeLinks, ...(view.logs === null ? [] : [this.logs(view.logs)])];
  }

  private logs({ firstIndex, rows }: PhoneLogTable): Node {
    const width = Math.max(...rows.map(({ cells }) => cells.length));
    const indexes = Array.from({ length: width }, (_, index) =>
      this.createElement('th', '', String(firstIndex + index)),
    );

    const lines = rows.map(({ name, state, cells }) => {
      const entries = cells.map(([term, command]) =>
        this.createElement(
          'td',
          `term${term % 8}`,
          this.createElement('b', '', term === 0 ? '' : String(term)),
          ` ${command}`,
        ),
      );
      return this.createElement(
        'tr',
        '',
        this.createElement('th', 'name', name, this.createElement('small', '', state)),
        ...entries,
      );
    });

    const table = this.createElement(
      'table',
      '',
      this.createElement('tr', '', this.createElement('td', ''), ...indexes),
      ...lines,
    );
    return Object.assign(this.createElement('div', 'logs', table), { tabIndex: 0 });
  }
}
