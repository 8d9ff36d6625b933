import '#page/styles/controls.css';
import './comparison.css';
import { useLayoutEffect, useMemo, useState } from 'react';
import { usToMs } from '#base/time.ts';
import { Button } from '#page/controls/button.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { useElementSize } from '#page/hooks/use-size.ts';
import { scrollIntoSight } from '#page/input/scrolling.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import { getBranchScenario } from '#page/store/branches/branching.ts';
import { compareWith, getComparedBranches, switchSides } from '#page/store/branches/comparison.ts';
import { useAppState, useAppStateShallow } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useHostNamer, useTexts } from '#page/store/texts.ts';
import type { Branch } from '#page/store/types.ts';
import { formatNotRaftWarning, listNotRaftReasons } from '#picture/not-raft.ts';
import { drawLaneNames } from '#picture/story/header.ts';
import { computeGraphLayout, computeStoryLayout, type StoryLayout } from '#picture/story/layout.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { findEventfulStep } from '#story/navigation.ts';
import { buildStory, listStepNumbers, type Story, type StoryItem, splitAtFirstDifference } from '#story/story.ts';
import type { FirstDifference } from '#timeline/editing/comparison.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { StoryCanvas } from '../story/story-canvas.tsx';
import { findCurrentPosition, useStorySheet } from '../story/story-sheet.ts';
import { canTellFuture, getRangeAround } from '../story/story-window.ts';
import { ComparedChanges } from './compared-changes.tsx';
import { getBesideStep, getLastComparedStep, useBesideStep, useFirstDifference } from './use-comparison.ts';

type Pair = readonly [Branch, Branch];

/** In a narrower container, the two rests stand one below the other. */
const MIN_BESIDE_WIDTH = 560;
const COLUMN_GAP = 12;

/** Shows two what-ifs as two stories, with their common beginning drawn once. Fills its container. */
export default function ComparisonView() {
  const pair = useAppStateShallow(getComparedBranches);
  return pair && <Comparison pair={pair} />;
}

/** Tells the part of a run around the cursor, without the heartbeats at its end. */
function useSideStory(branch: Branch, step: number, openFolds: ReadonlySet<number>): Story {
  const { timeline } = branch;
  const showsFuture = useAppState(canTellFuture);
  // The timeline grows in place.
  const steps = useAppState(({ playing }) => (playing || !showsFuture ? 0 : timeline.steps));
  const range = getRangeAround(step, Math.max(step, steps));
  const { firstStep } = range;
  const lastEventful = findEventfulStep(timeline, range.lastStep + 1, -1) ?? 0;
  const lastStep = Math.min(Math.max(step, lastEventful), getLastComparedStep(branch));
  return useMemo(
    () => buildStory(timeline, { firstStep, lastStep, openFolds }),
    [timeline, firstStep, lastStep, openFolds],
  );
}

function Comparison({ pair }: { readonly pair: Pair }) {
  const labels = useTexts().branches.side;
  const isFirstCurrent = useAppState((state) => state.branchId === pair[0].id);
  const { step } = useDisplayedStep();
  const besideStep = useBesideStep(pair[isFirstCurrent ? 1 : 0].timeline);
  const [firstStep, secondStep] = isFirstCurrent ? [step, besideStep] : [besideStep, step];

  const { found, isSearching } = useFirstDifference(pair);
  const differsAt = found?.step ?? Infinity;
  const [openFolds, setOpenFolds] = useState<ReadonlySet<number>>(new Set());
  const first = useSideStory(pair[0], firstStep, openFolds);
  const second = useSideStory(pair[1], secondStep, openFolds);

  const [scroller, { width, height }] = useElementSize<HTMLDivElement>();
  const isBeside = width >= MIN_BESIDE_WIDTH;
  // In the debugger's column, the table shows the logs. On a phone, they would push the second run out of sight.
  const layOut = useLayout().column === 'debugger' || !isBeside ? computeGraphLayout : computeStoryLayout;
  const { shared, rests, sharedLayout, restLayout } = useMemo(() => {
    const [common, ...others] = splitAtFirstDifference(first, second, differsAt);
    return {
      shared: common,
      rests: others,
      sharedLayout: layOut([common], width),
      restLayout: layOut(others, isBeside ? (width - COLUMN_GAP) / 2 : width),
    };
  }, [first, second, differsAt, width, isBeside, layOut]);

  const lastShared = Math.max(0, ...shared.items.flatMap(listStepNumbers));
  const isInShared =
    step <= lastShared || rests.every((rest, side) => (side === 0 ? firstStep : secondStep) < rest.firstStep);
  const hasSize = height > 0;
  useLayoutEffect(() => {
    if (hasSize && step > 0) scrollToCursor(scroller.current, isInShared);
  }, [scroller, hasSize, step, isInShared]);

  // A comparison opens where the runs part. From then on, it follows the cursor.
  useLayoutEffect(() => {
    if (!hasSize || differsAt === Infinity) return;
    scrollIntoSight(scroller.current?.querySelector('.sides'), 'start');
  }, [scroller, hasSize, differsAt]);

  // A later moment stays in sight, also when the sentence about the changes comes late and takes some of the height.
  // With one run below the other, it would hide where they differ.
  useLayoutEffect(() => {
    if (isBeside && height > 0 && appStore.getState().cursor.step >= differsAt) scrollToCursor(scroller.current, false);
  }, [scroller, isBeside, height, differsAt]);

  const onOpen = (item: StoryItem): void => {
    if (item.kind === 'fold') setOpenFolds(new Set([...openFolds, Math.min(...listStepNumbers(item))]));
  };

  return (
    <section className="comparison" aria-label={labels.title}>
      <ComparedChanges original={pair[0]} changed={pair[1]} />
      <div className="comparison-head text-buttons">
        {isSearching ? <p /> : <FirstDifferenceSentence found={found} />}
        <Button onClick={() => compareWith(null)}>{labels.close}</Button>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it. */}
      <div ref={scroller} className="story-scroll" tabIndex={0}>
        {width > 0 && shared.items.length > 0 && (
          <Part
            story={shared}
            layout={sharedLayout}
            step={isInShared ? step : -1}
            onGo={appStore.getState().seekStep}
            onOpen={onOpen}
          />
        )}
        {width > 0 && (
          <div className="sides" style={{ gridAutoFlow: isBeside ? 'column' : 'row', columnGap: COLUMN_GAP }}>
            <Side
              branch={pair[0]}
              story={rests[0]}
              layout={restLayout}
              step={isInShared ? -1 : firstStep}
              onOpen={onOpen}
            />
            <Side
              branch={pair[1]}
              story={rests[1]}
              layout={restLayout}
              step={isInShared ? -1 : secondStep}
              onOpen={onOpen}
            />
          </div>
        )}
      </div>
    </section>
  );
}

function scrollToCursor(scroller: HTMLElement | null, isInShared: boolean): void {
  const selector = isInShared
    ? '.story-row[aria-current]'
    : '.side[aria-current] .story-row[aria-current], .side[aria-current]';
  const candidates = scroller?.querySelectorAll(selector) ?? [];
  scrollIntoSight([...candidates].at(-1));
}

function FirstDifferenceSentence({ found }: { readonly found: FirstDifference | null }) {
  const labels = useTexts().branches.side;
  const line = useAppState((state) => findScriptLine(currentTimeline(state).spec, Math.max(1, found?.step ?? 0)));
  if (found === null) return <p>{labels.together}</p>;
  const goThere = (): void => {
    const { seekStep, seekTime } = appStore.getState();
    const current = currentTimeline(appStore.getState());
    current.extendTo({ steps: found.step });
    if (found.step <= current.steps && current.index.atUs(found.step) === found.atUs) seekStep(found.step);
    else seekTime(found.atUs);
  };
  return (
    <p>
      <Button onClick={goThere}>
        {line === null ? labels.part(found.step, String(Math.round(usToMs(found.atUs)))) : labels.partAtLine(line)}
      </Button>
    </p>
  );
}

interface PartProps {
  readonly story: Story;
  readonly layout: StoryLayout;
  /** The cursor's step in this run, or -1 if it is in another part. */
  readonly step: number;
  readonly onOpen: (item: StoryItem) => void;
}

function Part({ story, layout, step, onGo, onOpen }: PartProps & { readonly onGo: (step: number) => void }) {
  const sheet = useStorySheet(story, layout);
  const names = drawLaneNames(layout, useHostNamer());
  return (
    <div className="comparison-part" data-warns={story.initialViolations.length > 0 || undefined}>
      <StoryCanvas isCompared sheet={sheet} current={findCurrentPosition(sheet, step)} onGo={onGo} onOpen={onOpen} />
      <div className="comparison-names">
        <SvgCanvas width={layout.width} height={names.height} aria-hidden="true">
          <SvgMarks marks={names.marks} />
        </SvgCanvas>
      </div>
    </div>
  );
}

/** The rest of one run. Steps, actions and the other panes belong to the current side, and a click makes a side current. */
function Side({ branch, ...part }: PartProps & { readonly branch: Branch }) {
  const texts = useTexts();
  const labels = texts.branches.side;
  const { id, name, timeline } = branch;
  const isCurrent = useAppState((state) => state.branchId === id);
  const warning = useAppState((state) =>
    formatNotRaftWarning({
      notRaft: listNotRaftReasons(getBranchScenario(state, branch), timeline, timeline.steps, texts),
      texts,
    }),
  );

  const go = (step: number): void => {
    appStore.getState().switchBranch(id);
    appStore.getState().seekStep(step);
  };

  return (
    <section className="side" aria-label={name} aria-current={isCurrent || undefined}>
      <div className="side-head text-buttons">
        <h2>{name}</h2>
        {isCurrent ? (
          <span>{labels.current}</span>
        ) : (
          <Button aria-label={labels.goThereName(name)} onClick={() => switchSides(getBesideStep(timeline))}>
            {labels.goThere}
          </Button>
        )}
      </div>
      <p className="against-raft">{warning}</p>
      <Part {...part} onGo={go} />
    </section>
  );
}
