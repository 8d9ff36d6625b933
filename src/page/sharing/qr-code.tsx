import { encode } from 'uqr';
import { ModalDialog } from '../controls/modal-dialog.tsx';
import { useTexts } from '../store/texts.ts';
import { isLocalUrl } from '../store/view/page-url.ts';
import type { DialogRequest } from '../store/view/view-types.ts';

/** Maximum URL length in characters. Longer URLs give a code too dense to scan from a seat in the audience. */
const MAX_LENGTH = 300;
/** The quiet zone that scanners need, in modules. */
const MARGIN = 4;

export function fitsInQrCode(url: string): boolean {
  return url.length <= MAX_LENGTH;
}

/** Renders a URL as a QR code. Always black on white, because some scanners cannot read inverted codes. */
export function QrCode({ url, label }: { readonly url: string; readonly label: string }) {
  const { size, data } = encode(url, { ecc: 'M', border: MARGIN });
  return (
    <svg className="qr" viewBox={`0 0 ${size} ${size}`} role="img" aria-label={label} shapeRendering="crispEdges">
      <path className="qr-paper" d={`M0 0h${size}v${size}H0z`} />
      <path className="qr-ink" d={toSvgPath(data)} />
    </svg>
  );
}

/** Builds one SVG path for all dark modules, merging horizontal runs. */
function toSvgPath(rows: readonly (readonly boolean[])[]): string {
  const shapes: string[] = [];
  for (const [y, row] of rows.entries()) {
    let from = -1;
    for (let x = 0; x <= row.length; x++) {
      if (row[x] === true && from < 0) from = x;
      if (row[x] === true || from < 0) continue;
      shapes.push(`M${from} ${y}h${x - from}v1H${from}z`);
      from = -1;
    }
  }
  return shapes.join('');
}

type CodeRequest = Extract<DialogRequest, { readonly kind: 'code' }>;

/** Dialog that shows a link's QR code as large as possible for an audience, with the URL below it. */
export default function QrCodeDialog({ request }: { readonly request: CodeRequest }) {
  const { embed } = useTexts();
  return (
    <ModalDialog title={embed.qrOf(request.title)} wide>
      <div className="code-large">
        <QrCode url={request.url} label={embed.qrImage(request.url)} />
        <p className="mono">{request.url}</p>
        {isLocalUrl(request.url) && <p className="window-note">{embed.onlyHere}</p>}
      </div>
    </ModalDialog>
  );
}
