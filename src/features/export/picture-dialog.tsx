import './pictures.css';
import { useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { SelectField } from '#page/controls/fields.tsx';
import { ModalDialog, SandboxWarning, ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { downloadFile } from '#page/sharing/save-file.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { svgTextToPng } from '#picture/svg/svg-file.ts';
import { getStops, isSmallProtocol } from '#scenario/types.ts';
import type { ExportFormatName } from './formats/picture.ts';
import { HandoutSection, type PrintJob, PrintJobView } from './handout.tsx';
import {
  canExportAs,
  exportAsText,
  getFigureDisplayNames,
  getPictureFileName,
  getRecordedFigure,
  listScreenFigures,
  type PictureExportSettings,
  useExportedSvg,
  usePictureExportSettings,
} from './picture-settings.tsx';
import { AnimationExportSection } from './recording-section.tsx';
import { getPicturesTexts } from './texts/index.ts';

/** The dialog for exporting a run as pictures, recordings or printed handouts. */
export default function PictureExportDialog() {
  const { figures } = useFeatureTexts(getPicturesTexts);
  // Pause playback, so that the export matches the preview.
  const [{ scenario, cursor }] = useState(() => {
    appStore.getState().pause();
    return appStore.getState();
  });
  const [problem, setProblem] = useState<string | null>(null);
  const [settings, fields] = usePictureExportSettings();
  const recorded = getRecordedFigure(settings);
  const svg = useExportedSvg(settings);
  const [paper, setPaper] = useState<PrintJob | null>(null);

  return (
    <ModalDialog title={figures.title} wide>
      <SandboxWarning />
      <div className="picture-sides" data-first="">
        {svg === null ? (
          <div className="picture-shown" />
        ) : (
          <img alt={settings.name} className="picture-shown" src={`data:image/svg+xml,${encodeURIComponent(svg)}`} />
        )}
        <div>
          {fields}
          <ValidationErrorList problems={problem === null ? [] : [problem]} />
          {svg !== null && (
            <StillPictureSection settings={settings} svg={svg} onProblem={setProblem} onPrint={setPaper} />
          )}
          {recorded !== null && cursor.atUs > 0 && (
            <AnimationExportSection settings={settings} view={recorded} onProblem={setProblem} />
          )}
          {getStops(scenario).length > 0 && <HandoutSection onPrint={setPaper} />}
        </div>
      </div>
      {paper !== null && <PrintJobView paper={paper} />}
    </ModalDialog>
  );
}

const WIDTHS = [1280, 1920, 3840];
const FORMAT_LABELS = { svg: 'SVG', tex: 'TikZ', mmd: 'Mermaid', md: 'Markdown' } satisfies {
  readonly [F in ExportFormatName]: string;
};

/** The dialog section for saving the current moment as an image or in a text format. */
function StillPictureSection({
  settings,
  svg,
  onProblem,
  onPrint,
}: {
  readonly settings: PictureExportSettings;
  readonly svg: string;
  readonly onPrint: (paper: PrintJob) => void;
  readonly onProblem: (text: string | null) => void;
}) {
  const texts = useFeatureTexts(getPicturesTexts);
  const { picture } = texts.figures;
  const [width, setWidth] = useState(1920);
  const names = getFigureDisplayNames(texts, isSmallProtocol(appStore.getState().scenario));
  const redrawn = settings.source === 'screen' ? listScreenFigures().map((name) => names[name]) : [];

  const saveText = (format: ExportFormatName): void =>
    downloadFile(
      `${getPictureFileName(settings)}.${format}`,
      format === 'svg' ? svg : exportAsText(settings, format),
      format === 'svg' ? 'image/svg+xml' : 'text/plain',
    );
  const savePng = async (): Promise<void> => {
    onProblem(null);
    try {
      const png = await svgTextToPng(svg, width);
      downloadFile(`${getPictureFileName(settings)}.png`, png, 'image/png');
    } catch {
      onProblem(picture.failed);
    }
  };

  const formats = (Object.keys(FORMAT_LABELS) as ExportFormatName[]).filter((format) => canExportAs(settings, format));
  return (
    <>
      <h3>{picture.heading}</h3>
      {formats.includes('tex') && (
        <p className="window-note">
          {picture.about} {redrawn.length > 0 && picture.redrawn(redrawn)}
        </p>
      )}
      <SelectField
        label={picture.width}
        value={String(width)}
        options={WIDTHS.map((value) => ({ value: String(value), label: picture.pixels(value) }))}
        onChange={(value) => setWidth(Number(value))}
      />
      <div className="share-row">
        <Button variant="secondary" onClick={() => void savePng()}>
          PNG
        </Button>
        <Button variant="secondary" onClick={() => onPrint({ kind: 'slide', svg })}>
          PDF
        </Button>
        {formats.map((format) => (
          <Button key={format} variant="secondary" onClick={() => saveText(format)}>
            {FORMAT_LABELS[format]}
          </Button>
        ))}
      </div>
    </>
  );
}
