import './open-entry.ts';
import '../lectures.css';
import { Button } from '#page/controls/button.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getLectureTexts } from '../texts/index.ts';
import { openSceneEditor } from './scene-edits.ts';

/** Leads from the workspace, in which the run is changed, back to the editor. */
export default function BackToEditor() {
  return (
    <Button variant="primary" className="back-to-editor" onClick={() => openSceneEditor()}>
      {useFeatureTexts(getLectureTexts).author.backToEditor}
    </Button>
  );
}
