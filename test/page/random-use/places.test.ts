import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isDeepEqual } from '#base/deep-equal.ts';
import { omit } from '#base/omit.ts';
import { listOwnLectures, toLecture } from '#features/lecture/saved-lectures.ts';
import { narrator } from '#page/scene/narration.ts';
import { discloseLecture } from '#page/sharing/disclosure.ts';
import { isShownToOthers } from '#page/store/current-run.ts';
import { selectQueries } from '#page/store/place.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { savedNotes, savedRules, savedScenes, savedScripts } from '#page/store/saved-work.ts';
import { appStore } from '#page/store/store.ts';
import { closeRoute } from '#page/store/view/route.ts';
import { formatPlaylistFile, parsePlaylistFile } from '#scenario/library/playlist-file.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { app } from '../page.tsx';
import { Tab } from '../tab.ts';
import { ADDRESSES, INPUTS, type Input } from './inputs.ts';
import { playInput, removesNote } from './play-input.ts';
import { type PlainPlace, readPlace, toJson } from './read-place.ts';
import {
  ALIKE_INPUT,
  LECTURE_EDITS,
  NEW_WORK,
  OPENERS,
  TOOL_INPUT,
  TOOLS,
  type ToolInput,
  WORK_FIELDS,
} from './tools.ts';

/**
 * Plays random sequences through every tool, and types a unique token into each field that holds work. No token may be
 * lost, every way back must restore the whole place, and nothing may leak from one place into the next.
 */

// A verdict would take many seconds for each edit.
vi.mock('#features/find-run/state/code-verdict-store.ts', async (load) => ({
  ...(await load<object>()),
  requestCodeVerdict: () => undefined,
}));

const SEQUENCES = sampleSize(3, 2000, 20);
const INPUTS_PER_SEQUENCE = 20;
const LECTURES_KEY = 'raftlight.lectures';

/** In `otherTab`, a second tab types into the stored lectures. */
type AnyInput = Input | ToolInput | { readonly kind: 'otherTab' };

/** A run with a breakpoint, a watch, a followed server and a column, made by `createDebuggingLink`. */
const DEBUGGING_LINK = 'debugging link';
const LINKS = [...ADDRESSES, DEBUGGING_LINK];

const ANY_INPUT = fc.oneof<fc.WeightedArbitrary<AnyInput>[]>(
  { weight: 9, arbitrary: fc.oneof(...INPUTS) },
  { weight: 6, arbitrary: TOOL_INPUT },
  { weight: 3, arbitrary: fc.constant({ kind: 'write' }) },
  { weight: 3, arbitrary: ALIKE_INPUT },
  { weight: 1, arbitrary: fc.constant({ kind: 'otherTab' }) },
  { weight: 1, arbitrary: fc.constantFrom(...LINKS).map((address) => ({ kind: 'open', address })) },
  { weight: 2, arbitrary: fc.constantFrom<Input>({ kind: 'reload' }, { kind: 'back' }, { kind: 'press', key: 'R' }) },
);

const SEQUENCE = fc.record({
  address: fc.constantFrom(...LINKS, '#/'),
  inputs: fc.array(ANY_INPUT, { minLength: INPUTS_PER_SEQUENCE, maxLength: INPUTS_PER_SEQUENCE }),
});

/** What a scene or a tool may take over from the place in which it is opened. A link takes over nothing. */
const INHERITED = ['linkOptions', 'panes', 'columns', 'everyEvent', 'isEditingCode'];

const without = (place: PlainPlace, ...names: readonly string[]): PlainPlace => omit(place, ...names);

/** Undo and the ways back neither start nor end a presentation. */
function withoutMode(place: PlainPlace): PlainPlace {
  return { ...place, linkOptions: (place['linkOptions'] as { list?: string }).list };
}

/** The side panes that the user has left open are a preference of the browser. */
function readOpenedPlace(): PlainPlace {
  const { runId: _, panes, scenario, ...place } = readPlace();
  // The course gives its tasks another title.
  return {
    ...place,
    scenario: without(scenario as PlainPlace, 'title'),
    panes: (panes as { isDebuggerOpen: boolean }).isDebuggerOpen,
  };
}

/** A watch that the user already has stays theirs, so the link does not bring it. */
function withoutOwnWatches(place: PlainPlace): PlainPlace {
  const own = selectQueries(app(), 'own').watches.map(({ source }) => source);
  const queries = place['linkedQueries'] as { watches: string[] } | undefined;
  if (queries === undefined) return place;
  return { ...place, linkedQueries: { ...queries, watches: queries.watches.filter((watch) => !own.includes(watch)) } };
}

class Session {
  private readonly tab: Tab;
  private readonly openedInNewTab = new Map<string, PlainPlace>();
  private debuggingLink = '';
  private tokenCount = 0;
  private tokens = new Set<string>();
  /** Back has left these behind. A browser drops them with its Forward entries, and undo ends with a reload. */
  private forwardTokens = new Set<string>();

  constructor(tab: Tab) {
    this.tab = tab;
  }

  async prepare(): Promise<void> {
    this.debuggingLink = await this.createDebuggingLink();
    for (const address of LINKS) {
      await this.start(address);
      this.openedInNewTab.set(address, readOpenedPlace());
    }
    for (const [name, open] of Object.entries(OPENERS)) {
      await this.start(ADDRESSES[0]);
      await this.run(open);
      this.openedInNewTab.set(name, readOpenedPlace());
    }
  }

  async start(address: string): Promise<void> {
    localStorage.clear();
    this.tokens = new Set();
    this.forwardTokens = new Set();
    await this.tab.load(this.resolve(address));
    await playInput(this.tab, { kind: 'wait' });
  }

  async play(input: AnyInput): Promise<void> {
    const before = { place: readPlace(), state: app() };
    await this.perform(input);

    const names = app().branches.map(({ name }) => name);
    expect([...new Set(names)], 'the names of the what-ifs').toEqual(names);
    this.checkTokens(input);
    if (input.kind === 'reload') expect(readPlace(), 'after a reload').toEqual(before.place);

    const isUndo = input.kind === 'press' && input.key.startsWith('Ctrl');
    const hasOpened = readPlace()['runId'] !== before.place['runId'] && !isUndo && input.kind !== 'reload';
    if (!hasOpened || input.kind === 'writeAlike' || (input.kind === 'tool' && input.name in LECTURE_EDITS)) return;

    this.checkOpenedPlace(input);
    // As a page that has covered the editor closes, the editor catches up with its lecture. Undo leads to that place.
    const wasEditorCovered = before.state.route !== null && before.state.sceneEditor?.lectureId !== undefined;
    if (!wasEditorCovered) this.checkUndo(before.place);
  }

  /** Back and Forward, and then a reload, lead to the same place. */
  async finish(): Promise<void> {
    const place = readPlace();
    if ((await this.tab.go(-1)) && (await this.tab.go(1))) expect(readPlace(), 'after Back and Forward').toEqual(place);
    await this.play({ kind: 'reload' });
    await this.checkLectureLinks();
  }

  private async createDebuggingLink(): Promise<string> {
    await this.start('#/run?servers=3&at=400ms');
    for (const kind of ['follow', 'breakpoint', 'watch'] as const) await playInput(this.tab, { kind, pick: 0 });
    await this.run(TOOLS.chooseColumns);
    return location.hash;
  }

  private resolve(address: string): string {
    return address === DEBUGGING_LINK ? this.debuggingLink : address;
  }

  private async run(action: () => unknown): Promise<void> {
    await Promise.all([action(), this.tab.settle()]);
    await playInput(this.tab, { kind: 'wait' });
  }

  private async perform(input: AnyInput): Promise<void> {
    if (input.kind === 'tool') return this.run(app().route === null ? TOOLS[input.name] : closeRoute);
    if (input.kind === 'otherTab') return this.run(() => this.typeInOtherTab());
    if (input.kind === 'write') return this.run(app().route === null ? () => this.typeTokens() : closeRoute);
    if (input.kind === 'writeAlike') return this.run(app().route === null ? () => this.typeAlike(input) : closeRoute);
    await playInput(this.tab, input.kind === 'open' ? { ...input, address: this.resolve(input.address) } : input);
  }

  private typeTokens(): void {
    for (const [field, type] of Object.entries(WORK_FIELDS)) {
      const token = `${field}${++this.tokenCount}z`;
      if (type(token)) this.tokens.add(token);
    }
  }

  /** New work is saved as one more piece, and changes no other, whatever texts it passes through. */
  private typeAlike({ work, text }: Extract<ToolInput, { kind: 'writeAlike' }>): void {
    const listPieces = () => [savedNotes, savedScripts, savedScenes, savedRules].flatMap((list) => list.get());
    const before = listPieces();
    const write = NEW_WORK[work]();
    for (let length = 0; length <= text.length; length++) write(text.slice(0, length));

    const after = listPieces();
    expect(after, 'the earlier pieces').toEqual(expect.arrayContaining(before));
    if (text.trim() === '') return;

    const added = after.filter((piece) => !before.some((other) => isDeepEqual(other, piece)));
    expect(added, 'the new piece').toMatchObject([{ text: expect.stringContaining(text) as unknown, earlier: [] }]);
  }

  /** Types into the newest lecture's title, its slides and the titles of its own scenes. */
  private typeInOtherTab(): void {
    const stored = JSON.parse(localStorage.getItem(LECTURES_KEY) ?? '{}') as { lectures?: unknown[] };
    const [newest, ...others] = stored.lectures ?? [];
    if (newest === undefined) return;

    const token = `otherTab${++this.tokenCount}z`;
    const edited = JSON.stringify(newest).replace(/"title":"(?=[^"]{0,150}")(?!What if)/g, `$&${token} `);
    if (edited.includes(token)) this.tokens.add(token);
    localStorage.setItem(LECTURES_KEY, JSON.stringify({ ...stored, lectures: [JSON.parse(edited), ...others] }));
    dispatchEvent(new StorageEvent('storage', { key: LECTURES_KEY }));
  }

  /** What students get of a lecture has no speaker note, and no what-if that is only waiting. */
  private async checkLectureLinks(): Promise<void> {
    for (const lecture of listOwnLectures()) {
      const [disclosed] = await Promise.all([discloseLecture(toLecture(lecture), 'students'), this.tab.settle()]);
      const file = formatPlaylistFile(disclosed);
      expect(file, 'a lecture for students').not.toContain('speakerNote');
      if (lecture.entries.length > 0) expect(parsePlaylistFile(file), 'its file').toMatchObject({ ok: true });

      const kept = lecture.entries.flatMap(({ item }) => item.whatIfs ?? []);
      expect(file.match(/"endStep"/g) ?? [], 'its what-ifs').toHaveLength(kept.length);
    }
  }

  private checkTokens(input: AnyInput): void {
    if (this.tokens.size === 0) return;

    const { undoStack, redoStack, overlay, commandDraft } = app();
    const shown = JSON.stringify([readPlace(), overlay, commandDraft]);
    const saved = JSON.stringify(Object.entries(localStorage));
    const kept = shown + saved + toJson([undoStack, redoStack]) + this.tab.readHistory();

    const isDeletion =
      (input.kind === 'press' && input.key.startsWith('Ctrl')) ||
      (input.kind === 'tool' && input.name === 'removeWhatIf') ||
      (input.kind === 'note' && removesNote(input.pick));
    for (const token of this.tokens) {
      if (shown.includes(token) || saved.includes(token)) continue;
      if (isDeletion) this.tokens.delete(token);
      // The texts of a removed item stay in Your work, but the branches of its run go with it.
      if (input.kind === 'tool' && input.name === 'removeItem' && token.startsWith('whatIfName'))
        this.tokens.delete(token);
      if (input.kind === 'back') this.forwardTokens.add(token);
      if (input.kind === 'reload' && this.forwardTokens.has(token)) this.tokens.delete(token);
    }

    const lost = [...this.tokens].filter((token) => !kept.includes(token));
    expect(lost, 'lost tokens').toEqual([]);
  }

  private checkOpenedPlace(input: AnyInput): void {
    const linked = input.kind === 'open' ? this.openedInNewTab.get(input.address) : undefined;
    if (linked !== undefined) expect(readOpenedPlace(), 'a link, against a new tab').toEqual(withoutOwnWatches(linked));

    // In a presentation, a scene has a way back to the lecture.
    const opened = input.kind === 'tool' && !isShownToOthers(app()) ? this.openedInNewTab.get(input.name) : undefined;
    if (opened === undefined) return;
    expect(without(readOpenedPlace(), ...INHERITED), 'a tool, against a new tab').toEqual(
      without(opened, ...INHERITED),
    );
  }

  private checkUndo(before: PlainPlace): void {
    const state = app();
    const opened = readPlace();
    state.undo();
    expect(withoutMode(readPlace()), 'after undo').toEqual(withoutMode(before));
    state.redo();
    expect(readPlace(), 'after redo').toEqual(opened);
    appStore.setState(state, true);
  }
}

it(`loses no work and restores whole places in ${SEQUENCES} random sequences`, { timeout: 0 }, async () => {
  // Modules stay loaded, so without this a sequence would play differently the first time.
  await scriptRuntimePort.load();
  const tab = new Tab();
  onTestFinished(() => tab.close());
  // The story's sentences are not compared, and take most of the time.
  vi.spyOn(narrator, 'peek').mockReturnValue(null);
  const session = new Session(tab);
  await session.prepare();

  // Each sequence has a seed of its own, so `SEED=7 SAMPLES=1` repeats one.
  for (let seed = firstSeed(); seed < firstSeed() + SEQUENCES; seed++) {
    for (const { address, inputs } of await fc.sample(fc.noBias(SEQUENCE), { seed, numRuns: 1 })) {
      const played: AnyInput[] = [];
      try {
        await session.start(address);
        for (const input of inputs) {
          played.push(input);
          await session.play(input);
        }
        await session.finish();
      } catch (error) {
        (error as Error).message += `\nSeed ${seed}, from ${address}: ${JSON.stringify(played)}`;
        throw error;
      }
    }
  }
});
