// An entry of the build. It draws the moment of a run link while React and the controls are still loading.

import { createFigureInput } from '#picture/figure-input.ts';
import { listLogRows } from '#picture/logs/log-facts.ts';
import { formatNotRaftWarning } from '#picture/not-raft.ts';
import { type PageLink, parseLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { getTexts, loadTexts, matchLanguageTag } from '#texts/index.ts';
import { readViewport } from '../layout/viewport.ts';
import { persistedPanes } from '../store/view/pane-choice.ts';
import { drawPreviewRing, drawPreviewTable } from './drawings.ts';
import { type PreviewContent, showPreview } from './frame.ts';
import { findLinkedMoment } from './linked-moment.ts';

function findMomentTitle({ details }: PageLink): string | undefined {
  return details === 'damaged' ? undefined : details?.title;
}

function findRemark(link: PageLink, step: number): PreviewContent['remark'] {
  const note = link.notes === 'damaged' ? undefined : link.notes?.at(-1);
  if (note !== undefined) return { kind: 'note', text: note.text };

  // The page gives a title a strip only to offer the way to its moment.
  const title = findMomentTitle(link);
  return title === undefined || step === 0 ? null : { kind: 'title', text: title };
}

async function previewRunLink(): Promise<void> {
  const { hash } = location;
  if (persistedPanes.get().isDebuggerOpen) return;

  const link = await parseLink(hash, deflateCompression);
  const moment = link.ok ? findLinkedMoment(link.value) : null;
  if (!link.ok || moment === null) return;

  // The early script has chosen the visitor's language, but cannot read the one that a packed link names.
  const linkedTag = 'view' in link.value ? link.value.view.language : undefined;
  const language = matchLanguageTag(linkedTag ?? document.documentElement.lang) ?? 'en';
  await loadTexts(language);
  if (location.hash !== hash) return;

  const texts = getTexts(language);
  const { scenario, timeline, step } = moment;
  const { title = texts.topbar.untitled } = scenario;
  const input = createFigureInput(scenario, timeline, moment, 0, texts);
  showPreview({
    language,
    title: findMomentTitle(link.value) ?? texts.sayings[title] ?? title,
    summary: input.notRaft.length > 0 ? formatNotRaftWarning(input) : '',
    remark: findRemark(link.value, step),
    rows: listLogRows(timeline.worldAt(step)).length,
    stage: null,
    preferredSizes: null,
    drawRing: (region) => drawPreviewRing(input, region),
    drawTable: (region, ringRegion) =>
      drawPreviewTable(input, region, { screen: readViewport().screen, stage: null, ringRegion }),
  });
}

// If the preview fails, the notice stays, and the page reports what is wrong with the link.
previewRunLink().catch(() => undefined);
