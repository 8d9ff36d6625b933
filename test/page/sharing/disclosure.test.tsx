import { readFileSync } from 'node:fs';
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import * as fc from 'fast-check';
import { beforeEach, expect, it, vi } from 'vitest';
import { runCode } from '#features/debugger/code/editing/run-code.ts';
import { getRaftText } from '#features/debugger/model/text-edits.ts';
import { openLecture } from '#page/scene/playlist.ts';
import { openTool } from '#page/scene/tools.ts';
import { discloseScenario } from '#page/sharing/disclosure.ts';
import { buildLectureHash, buildShareUrl } from '#page/sharing/share.ts';
import ShareDialog from '#page/sharing/share-dialog.tsx';
import { withSentDraft, writeNote } from '#page/sharing/share-draft.ts';
import { compareWith } from '#page/store/branches/comparison.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { editShareDraft } from '#page/store/view/view-actions.ts';
import { en } from '#texts/en/index.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { listSourceFiles } from '../../project-files.ts';
import { app, timeline } from '../page.tsx';
import { Tab } from '../tab.ts';
import { unpack } from './conversation.ts';

/** Puts a token into each private part of a place, and reads every way out of the page, unpacked. */

type Secret = 'draft' | 'earlierDraft' | 'speakerNote' | 'comment';
type Tokens = Record<Secret, string>;

const { share } = en.dialogs;
const readField = (label: string): string => screen.getByLabelText<HTMLInputElement>(label).value;

let tab: Tab;
beforeEach(async () => {
  await scriptRuntimePort.load();
  tab = new Tab();
  return () => tab.close();
});

const settle = () => act(() => tab.settle());

/** Long work proceeds only while the tab's virtual time passes. */
const finish = async <Result,>(work: Promise<Result>): Promise<Result> => (await Promise.all([work, tab.settle()]))[0];

async function readShareDialog(read: () => Promise<string> | string, tick?: string): Promise<string> {
  render(<ShareDialog />);
  await settle();
  if (tick !== undefined) fireEvent.click(screen.getByLabelText(tick));
  await settle();

  const text = await read();
  cleanup();
  return text;
}

function readSavedFile(tick?: string): Promise<string> {
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:file');
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  const save = async (): Promise<string> => {
    fireEvent.click(screen.getByText(share.save));
    await settle();
    const file = createUrl.mock.lastCall?.[0] as Blob;
    return finish(file.text());
  };
  return readShareDialog(save, tick);
}

const toPlaylist = () => [{ id: 'own-1', variant: null, own: { minutes: 3, scenario: app().scenario } }];

interface WayOut {
  /** What it must carry. It must carry nothing else. */
  readonly carries: readonly Secret[];
  readonly read: () => Promise<string> | string;
}

/** The dialog's own link has the draft, because copying that link sends it. */
const WAYS_OUT: Record<string, WayOut> = {
  file: { carries: ['comment'], read: () => readSavedFile() },
  fileWithTick: { carries: ['speakerNote', 'comment'], read: () => readSavedFile(share.withSpeakerNotes) },
  addressBar: { carries: ['comment'], read: () => location.hash },
  share: { carries: ['comment', 'draft', 'earlierDraft'], read: () => readShareDialog(() => readField(share.link)) },
  shareWithTick: {
    carries: ['speakerNote', 'comment', 'draft', 'earlierDraft'],
    read: () => readShareDialog(() => readField(share.link), share.withSpeakerNotes),
  },
  embedCode: { carries: [], read: () => readShareDialog(() => readField(en.embed.code), share.withSpeakerNotes) },
  // These links are too long for the dialog to draw their code.
  qrCode: {
    carries: [],
    read: async () => (await finish(buildShareUrl('', {}, { purpose: 'qrCode', sent: withSentDraft(app()) }))).url,
  },
  playlist: { carries: ['comment'], read: () => finish(buildLectureHash({ list: toPlaylist() }, 'recipient')) },
  playlistWithTick: {
    carries: ['speakerNote', 'comment'],
    read: () => finish(buildLectureHash({ list: toPlaylist() }, 'speaker')),
  },
  courseLink: { carries: [], read: () => finish(buildLectureHash({ list: toPlaylist() }, 'students')) },
  quizAndTakeHome: {
    carries: [],
    read: async () => JSON.stringify(await finish(discloseScenario(app().scenario, 'students'))),
  },
};

async function openScript({ speakerNote, comment }: Tokens): Promise<void> {
  const text = `# A title\nS1 wins # ${comment}\nnote: ${speakerNote}\nS1 commits x=1\n// ${comment}\nS1 crashes`;
  await tab.load(`#/run?script=${encodeURIComponent(text)}`);
}

async function openEditedScene({ speakerNote, comment }: Tokens): Promise<void> {
  await tab.load('#/run?servers=3');
  await Promise.all([
    runCode(getRaftText(timeline().spec).replace('resetElectionTimer()', `pass  # ${comment}`)),
    tab.settle(),
  ]);

  const beats = [{ at: 50, text: { en: 'Look' }, notes: { en: speakerNote } }];
  openTool('scene', { scenario: { ...app().scenario, beats }, source: { kind: 'custom' } });
}

/** Each leaves the private parts in the run that a link would open, or in its original. */
const PLACES: Record<string, (tokens: Tokens) => Promise<void>> = {
  script: openScript,
  scene: openEditedScene,
  scriptInPlaylist: async (tokens) => {
    await openScript(tokens);
    await finish(openLecture({ id: 'mine', title: 'Mine', list: toPlaylist() }));
  },
  whatIfOfScript: async (tokens) => {
    await openScript(tokens);
    app().seekStep(5);
    app().applyActions({ do: 'crash', server: 3 });
  },
  comparison: async (tokens) => {
    await openScript(tokens);
    app().seekStep(5);
    app().applyActions({ do: 'crash', server: 3 });
    compareWith(1);
  },
};

const TOKEN = fc.stringMatching(/^[a-z]{12}$/);
const SAMPLES = await fc.sample(
  fc.noBias(fc.record({ draft: TOKEN, earlierDraft: TOKEN, speakerNote: TOKEN, comment: TOKEN })),
  {
    seed: firstSeed(),
    numRuns: sampleSize(1, 12),
  },
);

it.each(Object.entries(PLACES))('lets no token of a %s out where it is forbidden', async (_, open) => {
  for (const tokens of SAMPLES) {
    localStorage.clear();
    await open(tokens);
    app().seekStep(0);
    writeNote(tokens.earlierDraft);
    app().seekTime(2000);
    writeNote(tokens.draft);
    await tab.settle();

    for (const [name, { carries, read }] of Object.entries(WAYS_OUT)) {
      const text = unpack(await read());
      const found = Object.entries(tokens).flatMap(([secret, token]) => (text.includes(token) ? secret : []));
      expect(found.sort(), name).toEqual(carries.toSorted());
    }
  }
});

it('draws a QR code without the speaker notes, although they are ticked', async () => {
  await tab.load('#/');
  const beats = [{ at: 0, text: { en: 'Look' }, notes: { en: 'Whisper' } }];
  openTool('scene', { scenario: { raftlight: 1, servers: 3, beats }, source: { kind: 'custom' } });

  const readLabel = () => document.querySelector('.qr')?.getAttribute('aria-label') ?? '';
  const link = unpack(await readShareDialog(readLabel, share.withSpeakerNotes));
  expect([link.includes('Look'), link.includes('Whisper')]).toEqual([true, false]);
});

it('keeps an unsent title out of the address, and a speaker note out of the Markdown', async () => {
  await openScript({ draft: '', earlierDraft: '', speakerNote: 'Whisper', comment: 'Aside' });
  editShareDraft({ titleDraft: 'Unsent' });
  await tab.settle();

  expect(unpack(location.hash)).not.toContain('Unsent');
  expect(unpack(await readShareDialog(() => readField(en.scriptEditor.markdown)))).not.toContain('Whisper');
});

it('keeps the speaker notes that a link has brought through a reload, and out of the address', async () => {
  await openScript({ draft: '', earlierDraft: '', speakerNote: 'Whisper', comment: 'Aside' });
  await tab.load(new URL(await readShareDialog(() => readField(share.link), share.withSpeakerNotes)).hash);
  await tab.reload();

  expect(app().scenario.script?.text).toContain('note: Whisper');
  expect(unpack(location.hash)).not.toContain('Whisper');
});

it.each(['#/scene/old-term-trap?stop=2', '#/run?servers=3'])('offers no tick for %s', async (address) => {
  await tab.load(address);
  await readShareDialog(() => {
    expect(screen.queryByLabelText(share.withSpeakerNotes)).toBeNull();
    return '';
  });
});

/** The files of the page that turn a scenario into a link, each with the way out that stands for it above. */
const LINK_BUILDERS: Record<string, string> = {
  'src/page/sharing/write-link.ts': 'share',
  'src/features/export/quiz/quiz-items.ts': 'quizAndTakeHome',
  'src/features/find-run/view/found-run.tsx': 'addressBar',
  'plugins/class/src/state/server-sync.ts': 'quizAndTakeHome',
  'plugins/experiment/src/view/form-state.ts': 'addressBar',
};

/** These link to the project's own runs, run in a terminal, or hand in a student's program as it is. */
const OUTSIDE_GATE = /^src\/(scenario|package|features\/article)\/|hand-in-dialog|^plugins\/class\/src\/command/;

it('knows every file that builds a link from a scenario, and each of them asks the gate', () => {
  const builders = listSourceFiles(/\.tsx?$/).filter(
    (file) =>
      !OUTSIDE_GATE.test(file) &&
      /\b(encode(Run|Start|List)Link\w*|formatScriptLink)\(/.test(readFileSync(file, 'utf8')),
  );

  for (const file of builders) {
    expect(WAYS_OUT, file).toHaveProperty(LINK_BUILDERS[file] ?? 'a way out');
    expect(readFileSync(file, 'utf8'), file).toMatch(/\bdisclose(Scenario|Lecture)?\(|content: Disclosed\b/);
  }
  expect(builders).toContain('src/page/sharing/write-link.ts');
});
