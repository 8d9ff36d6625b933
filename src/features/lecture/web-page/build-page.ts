import { escapeHtml } from '#base/escape-html.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { buildLectureFile, type FileText } from '#page/sharing/lecture-file.ts';
import { appStore } from '#page/store/store.ts';
import type { Lecture } from '#scenario/library/playlist.ts';
import { getLectureTexts } from '../texts/index.ts';

/** A lecture's web page is the single-file build with the lecture's file inside, in a block of data that never runs. */

const SINGLE_FILE_MARK = '<meta name="raftlight-single-file">';

/** On a bad network, a request can hang for minutes. */
const DOWNLOAD_TIMEOUT_MS = 120_000;

async function downloadSingleFile(): Promise<string | null> {
  try {
    const response = await fetch('./raftlight.html', { signal: AbortSignal.timeout(DOWNLOAD_TIMEOUT_MS) });
    const html = await response.text();
    // A host may answer with a page of its own.
    return html.includes(SINGLE_FILE_MARK) ? html : null;
  } catch {
    return null;
  }
}

export async function buildWebPage(
  lecture: Lecture,
  name: string,
  withSpeakerNotes: boolean,
): Promise<Result<FileText, string>> {
  const [html, file] = await Promise.all([
    downloadSingleFile(),
    buildLectureFile(lecture, withSpeakerNotes ? 'speaker' : 'students'),
  ]);
  if (html === null) return fail(getLectureTexts(appStore.getState().language).webPage.notDownloaded);

  // Without any `<`, no text can end the block.
  const data = file.text.replaceAll('<', '\\u003c');
  const mark = withSpeakerNotes ? ' data-speaker-notes' : '';
  const block = `<script type="application/json" id="saved-lecture"${mark}>${data}</script>\n`;
  // Replacer functions, because `$` in a replacement is a pattern.
  const text = html
    .replace(/<title>.*?<\/title>/, () => `<title>${escapeHtml(name)}</title>`)
    .replace(/(?=<script type="module">)/, () => block);
  return ok({ text, problem: file.problem });
}
