/** What features may import from the page. Links, files and QR codes. */

export { OpenFileButton } from '../sharing/open-file-button.tsx';
export { PrintedAnswer, PrintedQuestion } from '../sharing/printed-question.tsx';
export { fitsInQrCode, QrCode } from '../sharing/qr-code.tsx';
export { buildQuizItems } from '../sharing/quiz-items.ts';
export { useResultLink } from '../sharing/route-link.ts';
export { downloadFile, downloadScenario, getCsvSeparator } from '../sharing/save-file.ts';
export {
  buildPlaylistHash,
  buildScenarioLinkHash,
  seekToLinkPosition,
  titleToFileName,
  waitForSeekToFinish,
} from '../sharing/share.ts';
export { UnknownPageNotice } from '../sharing/unknown-page-notice.tsx';
export { buildIframeHtml, getPageBaseUrl, isLocalUrl } from '../store/view/page-url.ts';
