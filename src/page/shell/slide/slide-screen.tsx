import type { Slide } from '#scenario/library/playlist.ts';
import { NextButton } from '../../headline/next-button.tsx';
import { FeatureSlot } from '../../loading/feature-slot.tsx';
import { SlideView } from './slide-view.tsx';

/** A slide for a reader, in place of the picture and the timeline. */
export default function SlideScreen({ slide }: { readonly slide: Slide }) {
  return (
    <main className="work">
      <div className="pane slide-screen">
        <SlideView slide={slide} />
        <footer className="live-buttons">
          <FeatureSlot at="slideFoot" />
          <NextButton />
        </footer>
      </div>
    </main>
  );
}
