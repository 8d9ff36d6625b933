// An entry of the build. It draws the moment of a run link while React and the controls are still loading.

import { createFigureInput } from '#picture/figure-input.ts';
import { listLogRows } from '#picture/logs/log-facts.ts';
import { formatNotRaftWarning } from '#picture/not-raft.ts';
import { getRequestDemand } from '#picture/requests/row-count.ts';
import { type PageLink, parseLink } from '#scenario/links/link.ts';
import type { LinkNote } from '#scenario/links/link-screen.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { getTexts, loadTexts, matchLanguageTag } from '#texts/index.ts';
import { isSmallScreen, readViewport } from '../layout/viewport.ts';
import { persistedPanes } from '../store/view/pane-choice.ts';
import { drawPreviewRing, drawPreviewTable } from './drawings.ts';
import { findLinkedMoment } from './linked-moment.ts';
import { type PreviewNotes, showPreview } from './show-preview.ts';

function findMomentTitle({ details }: PageLink): string | undefined {
  return details === 'damaged' ? undefined : details?.title;
}

function findNotes({ notes = [], details }: PageLink): { opening: LinkNote | undefined; preview: PreviewNotes } | null {
  if (notes === 'damaged') return null;

  // A link that names no note opens at its own moment, where its last note usually is.
  const named = details === 'damaged' ? undefined : details?.openingNote;
  const index = named ?? notes.length - 1;
  const shown = notes[index];
  if (shown === undefined) return null;

  const preview = { texts: notes.map(({ text }) => text), opening: index, mark: shown.mark };
  return { opening: named === undefined ? undefined : shown, preview };
}

async function previewRunLink(): Promise<void> {
  const { hash } = location;
  const link = await parseLink(hash, deflateCompression);
  if (!link.ok) return;

  const { screen } = readViewport();
  const notes = findNotes(link.value);
  const isReader = notes !== null || isSmallScreen(screen);
  if (!isReader && persistedPanes.get().isDebuggerOpen) return;

  const moment = findLinkedMoment(link.value, notes?.opening, isReader);
  if (moment === null) return;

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
    notes: notes?.preview ?? null,
    isReader,
    rows: listLogRows(timeline.worldAt(step)).length,
    requestDemand: getRequestDemand(timeline.spec),
    stage: null,
    preferredSizes: null,
    drawRing: (region) => drawPreviewRing(input, region),
    drawTable: (region, ringRegion) => drawPreviewTable(input, region, { screen, stage: null, ringRegion }),
  });
}

// If the preview fails, the notice stays, and the page reports what is wrong with the link.
previewRunLink().catch(() => undefined);
