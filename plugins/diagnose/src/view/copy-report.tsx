import { useState } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { clamp } from '#base/clamp.ts';
import { downloadFile } from '#page/api/sharing.ts';
import { useFeatureTexts } from '#page/api/state.ts';
import { Button } from '#page/api/ui.ts';
import { SvgCanvas } from '#picture/svg/drawing.tsx';
import { SVG_PATTERN_DEFS } from '#picture/svg/page-paint.ts';
import { inlineComputedStyles, svgElementToPng } from '#picture/svg/svg-file.ts';
import { formatReportAsMarkdown, type LocalizedLogReport, localizeLogReport } from '../describe/report.ts';
import { type DiagnoseTexts, getDiagnoseTexts } from '../texts/index.ts';
import { computeLogDiagramGeometry, type LogDiagramProps, LogDiagramSvg } from './lanes.tsx';

/** Copies the report as Markdown, and saves the diagram that it references as a PNG file. */
export function CopyReportButton(shown: LogDiagramProps) {
  const texts = useFeatureTexts(getDiagnoseTexts);
  const { logsWindow: messages } = texts;
  const [status, setStatus] = useState('');

  const copy = async (): Promise<void> => {
    const { report, window } = shown;
    const from = new Date(((report.fromUs ?? 0) + Math.max(0, window.fromUs)) / 1000).toISOString();
    const name = `cluster-${from.slice(0, 19).replaceAll(':', '-')}`;
    const markdown = formatReportAsMarkdown(localizeReportForTicket(shown, texts), report.files, `${name}.png`);
    // Copy first, because browsers allow clipboard access only right after a click.
    const isCopied = await tryCopyToClipboard(markdown);
    if (!isCopied) downloadFile(`${name}.md`, markdown, 'text/markdown');
    downloadFile(`${name}.png`, await renderDiagramPng(shown), 'image/png');
    setStatus(isCopied ? messages.copied(`${name}.png`) : messages.savedInstead(`${name}.md`, `${name}.png`));
  };

  return (
    <>
      <Button variant="secondary" title={messages.copyAbout} onClick={() => void copy()}>
        {messages.copy}
      </Button>
      <span role="status">{status}</span>
    </>
  );
}

/** The most findings that are copied. The logs of a bad week can yield 50,000, far too many for a ticket. */
const MAX_FINDINGS = 500;

/** Returns the report's text, limited to the findings nearest to the time window that the diagram shows. */
export function localizeReportForTicket(
  { report, window }: Omit<LogDiagramProps, 'lanes'>,
  texts: DiagnoseTexts,
): LocalizedLogReport {
  const { findings } = report;
  if (findings.length <= MAX_FINDINGS) return localizeLogReport(report, texts);
  const middleUs = (report.fromUs ?? 0) + window.fromUs + window.spanUs / 2;
  const before = findings.filter(({ fromUs }) => fromUs < middleUs).length;
  const first = clamp(before - MAX_FINDINGS / 2, 0, findings.length - MAX_FINDINGS);
  const excerpt = localizeLogReport(report, texts, findings.slice(first, first + MAX_FINDINGS));
  return {
    ...excerpt,
    about: excerpt.about + texts.betweenSentences + texts.logsWindow.copiedPart(MAX_FINDINGS, findings.length),
  };
}

/** Returns false if copying fails. Pages served over plain HTTP have no clipboard API. */
async function tryCopyToClipboard(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** Dimensions of the exported image, in pixels. */
const WIDTH = 1200;
const INNER_WIDTH = 1168;
const LANE_HEIGHT = 46;
/** The header holds the title; the footer holds the legend. */
const HEADER_HEIGHT = 40;
const FOOTER_HEIGHT = 34;

/** Renders the current diagram as a PNG, always in the light theme and at a fixed width. */
async function renderDiagramPng(shown: LogDiagramProps): Promise<Blob> {
  const host = document.createElement('div');
  host.dataset['theme'] = 'light';
  host.hidden = true;
  document.body.append(host);
  const root = createRoot(host);
  try {
    flushSync(() => root.render(<ExportedDiagram {...shown} />));
    const svg = host.querySelector('svg');
    if (svg === null) throw new Error('no picture was drawn');
    svg.insertAdjacentHTML('afterbegin', SVG_PATTERN_DEFS);
    inlineComputedStyles(svg);
    return await svgElementToPng(svg);
  } finally {
    root.unmount();
    host.remove();
  }
}

function ExportedDiagram(shown: LogDiagramProps) {
  const { logsWindow } = useFeatureTexts(getDiagnoseTexts);
  const { report, window } = shown;
  const size = { width: INNER_WIDTH, height: 52 + report.servers.length * LANE_HEIGHT };
  const height = HEADER_HEIGHT + size.height + FOOTER_HEIGHT;
  const edge = (WIDTH - INNER_WIDTH) / 2;

  const startUs = report.fromUs ?? 0;
  const [from, to] = [Math.max(0, window.fromUs), Math.min(shown.lanes.endUs, window.fromUs + window.spanUs)].map(
    (us) => new Date((startUs + us) / 1000).toISOString().slice(0, 19).replace('T', ' '),
  );

  return (
    <SvgCanvas width={WIDTH} height={height} className="diagnose-file">
      <rect className="diagnose-paper" width={WIDTH} height={height} />
      <text className="diagnose-lane-name" x={edge} y="24">
        {logsWindow.pictureTitle(from ?? '', to ?? '')}
      </text>
      <g transform={`translate(${edge} ${HEADER_HEIGHT})`}>
        <LogDiagramSvg report={report} lanes={shown.lanes} geometry={computeLogDiagramGeometry(size, shown)} />
      </g>
      <text x={edge} y={height - 14}>
        {logsWindow.legend}
      </text>
    </SvgCanvas>
  );
}
