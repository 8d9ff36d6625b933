import '#page/styles/dialogs.css';
import './web-page.css';
import { useEffect, useState } from 'react';
import { getActiveLecture } from '#page/scene/playlist.ts';
import { fitsInQrCode, QrCode } from '#page/sharing/qr-code.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { isProjectorWindow } from '#page/store/selectors.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { findSavedLectureElement, getPageBaseUrl, isLocalUrl } from '#page/store/view/page-url.ts';
import { getLectureId } from '#scenario/library/item-ids.ts';
import type { Lecture } from '#scenario/library/playlist.ts';
import { findStoredVersion } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { readPageLecture } from './open-page.ts';

/** Returns the address that the lecturer has typed, or else that of this page if it holds the lecture. */
async function findAddress(lecture: Lecture): Promise<string | null> {
  const typed = findStoredVersion(lecture)?.address ?? lecture.address;
  const element = findSavedLectureElement();
  if (element === null) return typed ?? null;

  const here = location.href.replace(/#.*$/, '');
  // The lecturer may have uploaded the page with the notes in place of the students' page.
  if (element.hasAttribute('data-speaker-notes')) return typed === here ? null : (typed ?? null);
  if (typed !== undefined) return typed;

  const read = await readPageLecture();
  const holdsLecture = read.ok && getLectureId(read.value.lecture) === getLectureId(lecture);
  return holdsLecture && !isLocalUrl(here) ? getPageBaseUrl().url : null;
}

/** Tells the class where to find the lecture. Without an address, it tells the lecturer how to get one. */
export default function ClosingAddress() {
  const { webPage, embed } = useFeatureTexts(getLectureTexts);
  const lecture = useAppState(getActiveLecture);
  const isProjector = useAppState(isProjectorWindow);
  const [address, setAddress] = useState<string | null>();
  useEffect(() => void findAddress(lecture).then(setAddress), [lecture]);

  if (address === undefined) return null;
  if (address === null) {
    const stored = findStoredVersion(lecture);
    const isOwn = stored !== undefined && stored.borrowedFrom === undefined;
    return isOwn && !isProjector && <p>{webPage.noAddress}</p>;
  }

  return (
    <div className="closing-address">
      {fitsInQrCode(address) && <QrCode url={address} label={embed.qrImage(address)} />}
      <p>
        {webPage.findIt} <b translate="no">{address}</b>
      </p>
    </div>
  );
}
