import { memo } from 'react';
import { Headline } from '#page/headline/headline.tsx';
import { WhatIfActions } from '#page/headline/headline-actions.tsx';
import { useLayout } from '#page/layout/use-layout.ts';
import { ErrorBoundary } from '#page/loading/error-boundary.tsx';
import { PaneRegion } from '#page/shell/panels.tsx';
import { PictureColumn } from '#page/shell/picture-column.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { PlaybackBar } from '#page/timeline/timeline-bar.tsx';
import type { ClassWhatIf } from '#scenario/library/playlist.ts';
import { getStops } from '#scenario/types.ts';
import type { LectureEntry } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { getOpenWhatIf } from '../what-ifs/open-what-if.ts';
import { writeWhatIf } from './item-edits.ts';
import { PictureFields } from './picture-fields.tsx';
import { SlideFields } from './slide-fields.tsx';
import { LineField, StopAnswers, StopNotes, StopWords } from './stop-fields.tsx';
import { GrowingField } from './text-field.tsx';

/** The open stop, what-if or slide as the class will see it, with its texts as fields. */
export function Preview({ entry }: { readonly entry: LectureEntry | undefined }) {
  const { author } = useFeatureTexts(getLectureTexts);
  const hasNoRun = useAppState(({ source }) => source.kind === 'slide');
  const stop = useAppState(getStopAtCursor);
  const index = useAppState(({ scenario }) => (stop === null ? -1 : getStops(scenario).indexOf(stop)));
  const whatIfId = useAppState((state) => getOpenWhatIf(state)?.id);
  const whatIf = [...(entry?.waiting ?? []), ...(entry?.item.whatIfs ?? [])].find(({ id }) => id === whatIfId);

  if (hasNoRun) {
    if (entry?.item.slide === undefined) return null;
    const Fields = entry.item.slide.picture === undefined ? SlideFields : PictureFields;
    return <Fields itemKey={entry.key} slide={entry.item.slide} />;
  }

  const isStored = stop !== null && index >= 0;
  const isLine = stop !== null && index < 0;
  return (
    <section className="pane editor-preview author-fields" aria-label={author.preview}>
      <div className="editor-words">
        {entry !== undefined && whatIf !== undefined && <WhatIfWords itemKey={entry.key} whatIf={whatIf} />}
        {whatIf === undefined && stop === null && (
          <>
            <Headline />
            <WhatIfActions />
          </>
        )}
        {isStored && <StopWords stop={stop} index={index} />}
        {isLine && <LineField stop={stop} kind="say" />}
      </div>
      <Picture />
      {isStored && stop.question !== undefined && <StopAnswers key={index} stop={stop} index={index} />}
      <Playback />
      <div className="editor-notes">
        {isStored && <StopNotes stop={stop} index={index} />}
        {isLine && <LineField stop={stop} kind="note" />}
        {stop === null && (
          <p className="author-hint">{whatIf === undefined ? author.noStopHere : author.aboutWhatIf}</p>
        )}
      </div>
    </section>
  );
}

const Picture = memo(function Picture() {
  const layout = useLayout();
  return (
    <PictureColumn layout={layout}>
      <PaneRegion slot={layout.main} isMain />
      {layout.beside.slice(0, 1).map((slot) => (
        <PaneRegion key={slot.active} slot={slot} />
      ))}
    </PictureColumn>
  );
});

const Playback = memo(function Playback() {
  return (
    <ErrorBoundary>
      <PlaybackBar />
    </ErrorBoundary>
  );
});

function WhatIfWords({ itemKey, whatIf }: { readonly itemKey: string; readonly whatIf: ClassWhatIf }) {
  const { author } = useFeatureTexts(getLectureTexts);
  return (['title', 'outcome'] as const).map((member) => (
    <GrowingField
      key={member}
      look={member === 'title' ? 'main' : 'above'}
      label={author.whatIfFields[member]}
      value={whatIf[member]}
      onChange={(typed) => writeWhatIf(itemKey, whatIf.id, member, typed)}
    />
  ));
}
