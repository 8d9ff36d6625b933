import { act, cleanup, render, renderHook, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import EditorScreen from '#features/lecture/editor/editor-screen.tsx';
import { addStopAtCursor, openSceneEditor } from '#features/lecture/editor/scene-edits.ts';
import { closeSceneEditor, updateSceneEditor } from '#features/lecture/editor-state.ts';
import { messages as lectureTexts } from '#features/lecture/texts/en/index.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { getCrashCommand } from '#page/commands/bar-commands.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { computeCorrectAnswer } from '#page/scene/quiz.ts';
import { loadScriptStops } from '#page/scene/script-stops.ts';
import { startScriptFromLogs } from '#page/script/open.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildScenarioFile } from '#page/sharing/save-file.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { createCommandContext } from '#page/store/command.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { closeScriptEditor } from '#page/store/script/script.ts';
import { leavePlaylist } from '#page/store/view/page-actions.ts';
import { usePins } from '#page/timeline/pin-list.ts';
import { parseScenario } from '#scenario/parse.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import {
  app,
  applyActions,
  copyPlaceThroughJson,
  goToNextStop,
  openDefaultRun,
  replaceFieldText,
  seekToMs,
} from '../../page/page.tsx';
import { ANY, patternOf, startingWith } from '../../text-patterns.ts';
import { saved, savedItems } from './lectures.tsx';

beforeEach(() => {
  leavePlaylist();
  closeSceneEditor();
  openDefaultRun({}, 300);
});

const click = (name: string) => userEvent.click(screen.getByRole('button', { name, hidden: true }));
const chooseKind = (kind: string) =>
  userEvent.selectOptions(screen.getByRole('combobox', { name: lectureTexts.author.answeredBy }), kind);

function renderEditor(): void {
  updateSceneEditor();
  render(<EditorScreen />);
}

async function askTypedQuestion(): Promise<void> {
  await click(lectureTexts.author.askHere);
  await userEvent.keyboard('Who leads?{Enter}Nobody{Enter}S1');
  await userEvent.click(screen.getByRole('radio', { name: lectureTexts.author.isRight('B') }));
}

it('asks a question at the cursor from typed choices and a tick, and adds the scene to a lecture', async () => {
  renderEditor();
  await askTypedQuestion();
  expect(computeCorrectAnswer(app(), 0)).toMatchObject({ right: 1 });
  await click(lectureTexts.author.addToLecture);
  const stops = [{ at: 300, question: { en: 'Who leads?' }, choices: [{ en: 'Nobody' }, { en: 'S1' }], answer: 1 }];
  expect(savedItems()).toMatchObject([{ own: { minutes: 2, scenario: { beats: stops } } }]);
  await expect.poll(() => app().sceneEditor?.lectureId).toBe(saved().id);
});

it('keeps the tick on its choice when another is deleted, and turns it into formulas and back', async () => {
  renderEditor();
  await askTypedQuestion();
  await click(lectureTexts.author.addChoice);
  await userEvent.keyboard('S2');
  await click(lectureTexts.author.removeChoice('A'));
  const ticked = app().scenario.beats?.[0];
  expect(ticked).toMatchObject({ choices: [{ en: 'S1' }, { en: 'S2' }], answer: 0 });
  await chooseKind('formulas');
  expect(app().scenario.beats?.[0]?.choices).toEqual([
    { says: { en: 'S1' }, holds: 'true' },
    { says: { en: 'S2' }, holds: 'false' },
  ]);
  await chooseKind('ticked');
  expect(app().scenario.beats?.[0]).toEqual(ticked);
});

it('creates a scene from the run, with stops at the cursor and a question that the run decides', async () => {
  renderEditor();
  await click(lectureTexts.author.check);
  expect(screen.getByRole('alert')).toHaveTextContent(en.sceneProblems.noStops);
  await userEvent.type(screen.getByRole('textbox', { name: lectureTexts.author.sceneTitle }), 'Mine');
  await userEvent.click(screen.getByRole('button', { name: lectureTexts.author.addHere }));
  const text = screen.getByRole('textbox', { name: lectureTexts.author.text });
  await replaceFieldText(text, 'Somebody leads.');
  await askTypedQuestion();
  await chooseKind('formulas');
  const holds = screen.getAllByRole('textbox', { name: patternOf(lectureTexts.author.holds(ANY)) });
  expect(holds).toHaveLength(2);
  const [a, b] = holds as [HTMLElement, HTMLElement];
  await replaceFieldText(a, 'leadr(S1)');
  expect(screen.getByRole('alert')).toHaveTextContent(
    fillTemplate(en.queryTexts.similar, {
      problem: fillTemplate(en.queryTexts.unknownName, { name: 'leadr' }),
      near: 'leader',
    }),
  );
  await replaceFieldText(a, 'leader(S1)');
  await replaceFieldText(b, 'count(role == "leader") == 1');
  await click(lectureTexts.author.check);
  expect(screen.getByRole('alert')).toHaveTextContent(
    fillTemplate(en.sceneProblems.undecided, { stop: 1, holding: 2 }),
  );
  act(() => seekToStop(0));
  await replaceFieldText(
    screen.getByRole('textbox', { name: lectureTexts.author.holds('B') }),
    'count(role == "leader") == 0',
  );
  await click(lectureTexts.author.check);
  expect(app().notice?.text).toBe(lectureTexts.author.fine);
  const saved = parseScenario((await buildScenarioFile('speaker')).text);
  expect(saved.ok && saved.value.beats?.[0]).toMatchObject({
    text: { en: 'Somebody leads.' },
    question: { en: 'Who leads?' },
    choices: [{ holds: 'leader(S1)' }, { holds: 'count(role == "leader") == 0' }],
  });
});

it('reports which step of the run is impossible', async () => {
  applyActions({ do: 'restart', server: 2 });
  renderEditor();
  await click(lectureTexts.author.check);
  const problems = within(screen.getByRole('alert'));
  expect(
    problems.getByText(
      startingWith(
        patternOf(en.sceneProblems.ignoredAction, { action: en.actions.restart.name, reason: 'it is running' }),
      ),
    ),
  ).toBeInTheDocument();
});

it('keeps the figure of a stop whose text is edited, and reports a frame that comes too late', async () => {
  const figure = { view: 'logs', frames: [10, 700].map((at) => ({ at, caption: { en: 'A frame' } })) } as const;
  openDefaultRun({ beats: [{ at: 500, text: { en: 'Moral' }, figure }] });
  goToNextStop();
  act(() => addStopAtCursor(false));
  renderEditor();

  await userEvent.type(screen.getByRole('textbox', { name: lectureTexts.author.text }), '!');
  expect(app().scenario.beats).toEqual([{ at: 500, text: { en: 'Moral!' }, figure }]);

  await click(lectureTexts.author.check);
  expect(screen.getByText(fillTemplate(en.sceneProblems.unreachedFrame, { stop: 1, frame: 2 }))).toBeInTheDocument();
});

it('keeps the stops in the order of the run', async () => {
  renderEditor();
  await userEvent.click(screen.getByRole('button', { name: lectureTexts.author.addHere }));
  seekToMs(100);
  await userEvent.click(screen.getByRole('button', { name: lectureTexts.author.addHere }));
  const [first, second] = app().scenario.beats ?? [];
  expect(first).toMatchObject({ at: 100 });
  expect(second).toMatchObject({ at: 300 });
});

it('asks for an answer in the picture, and replies to a wrong one', async () => {
  renderEditor();
  await askTypedQuestion();
  await chooseKind('formulas');
  await replaceFieldText(screen.getByRole('textbox', { name: startingWith(lectureTexts.author.reply('B')) }), 'No.');
  expect(app().scenario.beats?.[0]?.choices?.[1]).toMatchObject({ reply: { en: 'No.' } });

  await userEvent.selectOptions(screen.getByRole('combobox', { name: lectureTexts.author.answeredBy }), 'servers');
  const condition = screen.getByRole('textbox', { name: startingWith(lectureTexts.author.rightServers) });
  await replaceFieldText(condition, 'term');
  expect(screen.getByRole('alert')).toBeInTheDocument();
  await replaceFieldText(condition, 'role == "follower"');
  await userEvent.click(screen.getByRole('button', { name: lectureTexts.author.addReply }));
  await replaceFieldText(screen.getByRole('textbox', { name: lectureTexts.author.wrongAnswer }), 's3, s2');
  await replaceFieldText(screen.getByRole('textbox', { name: lectureTexts.author.replyToIt }), 'Look again.');
  const [stop] = app().scenario.beats ?? [];
  expect(stop).not.toHaveProperty('choices');
  expect(stop?.tap).toEqual({
    servers: 'role == "follower"',
    replies: [{ to: ['S2', 'S3'], says: { en: 'Look again.' } }],
  });

  // Going back restores the text entered earlier, also in an editor that was rebuilt from the place, as by a reload.
  cleanup();
  renderEditor();
  const ways = screen.getByRole('combobox', { name: lectureTexts.author.answeredBy });
  await userEvent.selectOptions(ways, 'formulas');
  expect(app().scenario.beats?.[0]?.choices?.[1]).toMatchObject({ reply: { en: 'No.' } });
  await userEvent.selectOptions(ways, 'servers');
  expect(app().scenario.beats?.[0]).toEqual(stop);
});

it('lets readers discover which rule is broken', async () => {
  openDefaultRun({ broken: ['voteTwice'] }, 300);
  renderEditor();
  const secret = screen.getByRole('checkbox', { name: lectureTexts.author.secret, hidden: true });
  await userEvent.click(secret);
  expect(parseScenario((await buildScenarioFile('speaker')).text)).toMatchObject({
    value: { secret: true, broken: ['voteTwice'] },
  });
  await userEvent.click(secret);
  expect((await buildScenarioFile('speaker')).text).not.toContain('secret');
});

it('moves a stop past another one, and plays the scene from its start', async () => {
  renderEditor();
  await click(lectureTexts.author.addHere);
  seekToMs(400);
  await askTypedQuestion();
  seekToMs(250);
  await userEvent.click(at(screen.getAllByText(lectureTexts.author.moveHere), 1));
  expect(app().scenario.beats).toMatchObject([{ at: 250, answer: 1 }, { at: 300 }]);

  await click(lectureTexts.author.check);
  expect(app()).toMatchObject({ playing: true, cursor: { step: 0 } });
});

it('makes a scene of the current run, keeps its pins, and links to the stop that is shown', async () => {
  applyActions({ do: 'crash', server: 1 });
  openSceneEditor();
  addStopAtCursor(false);
  expect(renderHook(() => usePins(Infinity)).result.current).toHaveLength(1);

  const { cursor, scenario } = app();
  await act(async () => openUrlHash(await buildLinkHash()));
  expect(app()).toMatchObject({ cursor, scenario: { beats: [{}], actions: [{ do: 'crash' }] } });
  expect(getStopAtCursor(app())).toEqual(scenario.beats?.[0]);
});

it('shows a stop as it was recorded, although the author has then split the network at the same time', () => {
  addStopAtCursor(false);
  const recorded = app().cursor;
  applyActions({ do: 'partition', groups: [[1], [2, 3, 4, 5]] });
  seekToMs(0);
  goToNextStop();

  expect(app().cursor).toEqual(recorded);
  expect(getWorldAtCursor(app()).links.some(({ cut }) => cut)).toBe(false);
});

it('goes to a stop that is added to a script, and numbers it after the lines before it', async () => {
  const { scenario } = getDraft('S1 wins\nS1 appends k=1\nS1 crashes');
  await loadScriptStops(scenario);
  app().openScenario(scenario, { kind: 'link' });
  goToNextStop(2);
  renderEditor();

  await click(lectureTexts.author.askHere);
  expect(getStopAtCursor(app())).toBe(app().scenario.beats?.[0]);
  expect(screen.getByRole('button', { current: 'step', name: /Unfinished/ })).toHaveTextContent(/^3/);
  await click(lectureTexts.author.check);
  expect(app().sceneEditor?.problems).toContain(lectureTexts.author.gaps.question(3));
});

it('keeps a half-written question in the session that a reload restores', async () => {
  renderEditor();
  await click(lectureTexts.author.askHere);
  await userEvent.keyboard('Who');
  const restored = copyPlaceThroughJson();
  expect(restored).toMatchObject({
    source: { isDraft: true },
    scenario: { beats: [{ question: { en: en.figureLabels.who } }] },
  });
});

it('gives the side pane to a script that the user opens', async () => {
  act(() => updateSceneEditor());
  act(() => startScriptFromLogs());
  await expect.poll(() => app().scriptDraft).not.toBeNull();
  expect(app().sceneEditor).toBeUndefined();
  act(() => closeScriptEditor());
});

it('shows the key of a question about servers, without those that have crashed', async () => {
  applyActions({ do: 'crash', server: 2 });
  renderEditor();
  await click(lectureTexts.author.askHere);
  await chooseKind('servers');

  expect(computeCorrectAnswer(app(), 0)).toMatchObject({ servers: expect.not.arrayContaining([2]) as unknown });
  expect(screen.getByText(startingWith(lectureTexts.author.answerKey('S1')))).not.toHaveTextContent('S2');
  expect(getCrashCommand(createCommandContext(getWorldAtCursor(app()), app()))).toBeNull();
});
