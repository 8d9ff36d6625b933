import './web-page.css';
import { useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { TextField } from '#page/controls/fields.tsx';
import { SandboxWarning, ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { downloadFile, titleToFileName } from '#page/sharing/save-file.ts';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { withProgressBar } from '#page/store/resource-loading.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { listPictures } from '#scenario/library/pictures.ts';
import { ADDRESS_PATTERN } from '#scenario/library/playlist-schema.ts';
import { setLectureAddress } from '../editor/lecture-changes.ts';
import { findSameLecture } from '../saved-lectures.ts';
import { isSingleFile } from '../single-file.ts';
import { getLectureTexts } from '../texts/index.ts';
import { buildWebPage } from './build-page.ts';

type Props = FeatureSlotProps['lecturePage'];

/** The part of *Share* that saves a lecture as a web page, and asks where that is uploaded. */
export default function WebPageSection(props: Props) {
  const { webPage } = useFeatureTexts(getLectureTexts);
  return (
    <section className="web-page-section">
      {isSingleFile() ? <p className="window-note">{webPage.notInSingleFile}</p> : <SaveButton {...props} />}
      <AddressField {...props} />
    </section>
  );
}

function SaveButton({ lecture, name, withSpeakerNotes }: Props) {
  const { webPage } = useFeatureTexts(getLectureTexts);
  const [isSaving, setSaving] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const hasPictures = listPictures(lecture.list).length > 0;

  const save = async (): Promise<void> => {
    setSaving(true);
    const page = await withProgressBar(buildWebPage(lecture, name, withSpeakerNotes)).finally(() => setSaving(false));
    const fileName = `${titleToFileName(name) || 'lecture'}${withSpeakerNotes ? '-with-speaker-notes' : ''}.html`;
    if (page.ok) downloadFile(fileName, page.value.text, 'text/html');
    setProblem(page.ok ? page.value.problem : page.error);
  };

  return (
    <>
      <SandboxWarning />
      <div className="share-row">
        <Button
          variant={hasPictures ? 'primary' : 'secondary'}
          aria-busy={isSaving}
          onClick={() => isSaving || void save()}
        >
          {webPage.save}
        </Button>
      </div>
      <p className="window-note">{withSpeakerNotes ? webPage.aboutWithNotes : webPage.about}</p>
      <ValidationErrorList problems={problem === null ? [] : [problem]} />
    </>
  );
}

/** Returns null unless the text is the address of a web page. It may lack the `https://`. */
function parseAddress(typed: string): string | null {
  const text = typed.trim();
  try {
    const { href, hostname } = new URL(/^[a-z]+:\/\//i.test(text) ? text : `https://${text}`);
    return hostname.includes('.') && ADDRESS_PATTERN.test(href) ? href : null;
  } catch {
    return null;
  }
}

/** Only a lecture of the user's own has it. A text that is no address leaves the last one that was. */
function AddressField({ lecture, onAddress }: Props) {
  const { webPage } = useFeatureTexts(getLectureTexts);
  const [typed, setTyped] = useState(() => findSameLecture(lecture)?.address ?? '');
  const saved = findSameLecture(lecture);
  if (saved === undefined || saved.borrowedFrom !== undefined) return null;

  const toAddress = (text: string): string | null | undefined => (text.trim() === '' ? undefined : parseAddress(text));
  const type = (text: string): void => {
    setTyped(text);
    const address = toAddress(text);
    if (address === null) return;
    setLectureAddress(saved, address);
    onAddress(address);
  };

  const isInvalid = toAddress(typed) === null;
  return (
    <TextField
      label={webPage.address}
      about={isInvalid ? webPage.badAddress : webPage.aboutAddress}
      aria-invalid={isInvalid}
      inputMode="url"
      value={typed}
      onChange={type}
    />
  );
}
