import { useStore } from 'zustand';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { Button } from '#page/controls/button.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { editStore } from './edit-store.ts';

/** Says what the last edit has changed in the current run. */
export function EditStatus() {
  const { editing } = useFeatureTexts(getListingTexts).listing;
  const spec = useAppState((state) => currentTimeline(state).spec);
  const edit = useStore(editStore, ({ lastEdit }) => (lastEdit?.spec === spec ? lastEdit : null));

  if (edit === null) return null;

  return (
    <p aria-live="polite" className="code-status">
      {!edit.differs && editing.noDifference(edit.step)}
      {edit.differs && (
        <Button variant="quiet" onClick={() => appStore.getState().seekStep(edit.step)}>
          {editing.firstDifference(edit.step)}
        </Button>
      )}
    </p>
  );
}
