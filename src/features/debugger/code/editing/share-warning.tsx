import { compileProgram } from '#languages/code/model/program.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { useDraft } from './edit-store.ts';

/** Warns that a link has the code that runs, which is older than the editor's text while that has an error. */
export default function ShareWarning() {
  const { editing } = useFeatureTexts(getListingTexts).listing;
  const raft = useAppState((state) => currentTimeline(state).spec.raft);
  const draft = useDraft();
  if (draft === null || draft.text === draft.running) return null;

  const compiled = compileProgram(draft.text, raft);
  return compiled.ok ? null : <ValidationErrorList problems={[editing.linkIsOlder(compiled.error[0]?.line ?? 1)]} />;
}
