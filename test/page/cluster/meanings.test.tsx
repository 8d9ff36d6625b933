import { SCENES } from 'virtual:scenes';
import { act, render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import StoryPane from '#features/debugger/story/story-pane.tsx';
import { findHistorySubject } from '#page/commands/mark-subject.ts';
import SpaceTimeView from '#page/diagrams/space-time-view.tsx';
import { getHiddenValues } from '#page/scene/focus.ts';
import { findAllSceneStops } from '#page/scene/quiz.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { storeGuess, withdrawGuess } from '#page/store/scene/scene-actions.ts';
import { findRevealByIndex, getRunStops } from '#page/store/scene/scene-stops.ts';
import { seekToCursor } from '#page/store/store.ts';
import { describeMark } from '#picture/legend/describe-mark.ts';
import { getMarkTexts, type MarkTexts } from '#picture/legend/texts/index.ts';
import { messages as chineseMarks } from '#picture/legend/texts/zh-Hans/index.ts';
import { listMarks } from '#picture/marks/drawn-marks.ts';
import type { MarkKind } from '#picture/marks/meaning.ts';
import { texts as chinese } from '#texts/zh-Hans/index.ts';
import { sampleCases } from '../../level.ts';
import { app, mountLazyComponents, openSceneAt, timeline } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

const en = getMarkTexts('en');
const zh = { ...chinese, ...chineseMarks } as unknown as MarkTexts;

stubElementSize(620, 460);

/** A mark always has a `fill` attribute. The page's own highlights and hit areas get theirs from a stylesheet, and icons have the colour of their text. */
function listUnexplainedShapes(): string[] {
  return [...document.querySelectorAll('svg :is([fill="none"], [fill^="var"], [fill^="color-mix"])')]
    .filter((shape) => shape.closest('[data-meaning], defs, [stroke="currentColor"]') === null)
    .map((shape) => shape.outerHTML.slice(0, 200));
}

function expectEveryMarkExplained(where: string): void {
  expect(listUnexplainedShapes().slice(0, 3), where).toEqual([]);

  const meanings = new Map(listMarks(document.body).map(({ meaning }) => [JSON.stringify(meaning), meaning]));
  for (const [json, meaning] of meanings) {
    const english = describeMark(meaning, en, formatAddress);
    expect(`${english.title} ${english.sentence}`, json).not.toMatch(/undefined|NaN|[{}]| {2}|\(\)|[Ee]ntry 0/);
    expect(describeMark(meaning, zh, formatAddress).sentence, json).toMatch(/\p{Script=Han}/u);
  }
}

const SHOWS_COMMITMENT: readonly MarkKind[] = [
  'committedEntry',
  'uncommittedEntry',
  'commitBar',
  'commitIndex',
  'lastApplied',
  'stateMachine',
  'lock',
  'storedCount',
  'commitDot',
];
const SHOWS_OUTCOME: readonly MarkKind[] = [
  'countedMarker',
  'uncountedMarker',
  'uncountedCopy',
  'refusedMarker',
  'openMarker',
  'compared',
];

function expectNothingGivenAway(picture: Element, where: string): void {
  const hidden = getHiddenValues(app());
  if (!hidden.outcomes) return;

  const leaks = listMarks(picture).filter((mark) => {
    const { kind, server = 0, index, isGeneral } = mark.meaning;
    if (findHistorySubject(mark, app()) !== null) return true;
    // The seats of Paxos are the premises of its questions.
    if (SHOWS_OUTCOME.includes(kind)) return app().scenario.lesson === undefined;
    if (isGeneral === true) return false;
    if (hidden.commitment && SHOWS_COMMITMENT.includes(kind)) return true;
    return (
      (kind === 'votedFor' && hidden.votedFor.includes(server)) || (index !== undefined && hidden.log.includes(server))
    );
  });
  expect(
    leaks.map(({ meaning }) => meaning),
    where,
  ).toEqual([]);
}

it.each(sampleCases(SCENES, 10, 'release').map(({ id }) => id))(
  'every mark of %s has a meaning, which gives no answer away',
  async (id) => {
    await act(() => openSceneAt(id));
    const { container } = render(<LivePicture />);
    const stops = getRunStops(app());
    simulateToLastStop(timeline(), stops);

    for (const position of findAllSceneStops(app())) {
      const { stopIndex } = position;
      act(() => seekToCursor(position));
      await mountLazyComponents();
      expectEveryMarkExplained(`stop ${stopIndex + 1}`);
      expectNothingGivenAway(container, `stop ${stopIndex + 1}`);
      if (stops[stopIndex]?.question === undefined) continue;

      act(() => storeGuess(stopIndex, 0));
      act(() => seekToCursor(findRevealByIndex(app(), stopIndex) ?? position));
      expectEveryMarkExplained(`answer ${stopIndex + 1}`);
      act(() => withdrawGuess(stopIndex));
    }

    render(
      <>
        <StoryPane />
        <SpaceTimeView />
      </>,
    );
    await mountLazyComponents();
    expect(listMarks(document.body).length).toBeGreaterThan(0);
    expectEveryMarkExplained('the story, and space and time');
  },
);

it('a sentence mentions no value but the server, so that the legend can show it', () => {
  for (const { sentence } of [...Object.values(en.markKinds), ...Object.values(zh.markKinds)])
    expect(sentence).not.toMatch(/\{(?!server\})/);
});
