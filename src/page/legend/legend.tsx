import { getMarkTexts } from '#picture/legend/texts/index.ts';
import './legend.css';
import { type KeyboardEvent, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { groupBy } from '#base/arrays.ts';
import { describeKind } from '#picture/legend/describe-mark.ts';
import { SAMPLE_SIZE, SAMPLES } from '#picture/legend/samples.ts';
import { type DrawnMark, listMarks, locateMark, PICTURE_SELECTOR } from '#picture/marks/drawn-marks.ts';
import { inGeneral, type MarkKind } from '#picture/marks/meaning.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { Icon } from '#picture/svg/icons.tsx';
import { Button } from '../controls/button.tsx';
import { focusInSight, scrollIntoSight } from '../input/scrolling.ts';
import { appStore } from '../store/store.ts';
import { useFeatureTexts, useTexts } from '../store/texts.ts';
import { openMarkCard, restoreFocusTo } from '../store/view/open-menu.ts';
import { setLegendOpen } from '../store/view/view-actions.ts';
import { ColumnChoices } from './column-choices.tsx';

/** How often the list may change while the picture does, in ms. */
const REFRESH_MS = 400;

/** A run that a feature covers stays in the document, hidden. */
function listShownMarks(): DrawnMark[] {
  return [...document.querySelectorAll(PICTURE_SELECTOR)]
    .filter((picture) => getComputedStyle(picture).visibility !== 'hidden')
    .flatMap(listMarks);
}

function listShownKinds(): MarkKind[] {
  return listShownMarks().flatMap(({ meaning: { kind, also } }) => (also === undefined ? [kind] : [kind, also]));
}

/** During playback the list only grows, because buttons that came and went with each heartbeat could not be pressed. */
function useShownKinds(): readonly MarkKind[] {
  const [shown, setShown] = useState(() => new Set(listShownKinds()));

  useEffect(() => {
    const refresh = (): void =>
      setShown((before) => new Set([...(appStore.getState().playing ? before : []), ...listShownKinds()]));
    const timer = setInterval(refresh, REFRESH_MS);
    return () => clearInterval(timer);
  }, []);

  return (Object.keys(SAMPLES) as MarkKind[]).filter((kind) => shown.has(kind));
}

/** Lists each mark of a kind once, though it may have several parts. Headings come last. */
function listExamples(kind: MarkKind): DrawnMark[] {
  const parts = listShownMarks().filter(({ meaning }) => meaning.kind === kind || meaning.also === kind);
  return groupBy(parts, ({ meaning }) => JSON.stringify(meaning))
    .map(([first]) => first)
    .sort((a, b) => Number(a.meaning.isGeneral === true) - Number(b.meaning.isGeneral === true));
}

/** Each press opens the card of the next mark of the kind, so the keyboard reaches them all. */
function KindButton({ kind }: { readonly kind: MarkKind }) {
  const texts = useFeatureTexts(getMarkTexts);
  const presses = useRef(0);

  const showNext = (button: Element): void => {
    const examples = listExamples(kind);
    const example = examples[presses.current++ % examples.length] ?? { meaning: inGeneral(kind), element: button };
    scrollIntoSight(example.element);
    openMarkCard(locateMark(example), { opener: button });
  };

  const { width, height } = SAMPLE_SIZE;
  return (
    <Button aria-description={describeKind(kind, texts)} onClick={({ currentTarget }) => showNext(currentTarget)}>
      <SvgCanvas {...SAMPLE_SIZE} viewBox={`${-width / 2} ${-height / 2} ${width} ${height}`} aria-hidden="true">
        <SvgMarks marks={SAMPLES[kind]} />
      </SvgCanvas>
      <span>{texts.markKinds[kind].name}</span>
    </Button>
  );
}

/** Offers the table's columns, and lists the kinds of mark that are on the screen. It stands below the page, and covers nothing. */
export default function Legend() {
  const { marks, legend } = useTexts();
  const kinds = useShownKinds();
  const section = useRef<HTMLElement>(null);
  const [opener] = useState(document.activeElement);
  useLayoutEffect(() => focusInSight(section.current), []);

  const close = (): void => {
    setLegendOpen(false);
    restoreFocusTo(opener);
  };
  const closeOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    close();
  };

  return (
    <section ref={section} className="legend" aria-label={marks.legend} tabIndex={-1} onKeyDown={closeOnEscape}>
      <div className="legend-content">
        <ColumnChoices />
        <p>{legend.hint}</p>
        <ul>
          {kinds.map((kind) => (
            <li key={kind}>
              <KindButton kind={kind} />
            </li>
          ))}
        </ul>
      </div>
      <Button variant="icon" aria-label={legend.close} onClick={close}>
        <Icon name="close" size={16} />
      </Button>
    </section>
  );
}
