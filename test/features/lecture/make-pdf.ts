/** Writes small PDFs for tests. */

export interface PdfPage {
  readonly title: string;
  readonly lines?: readonly string[];
}

/** A standard security handler whose keys fit no password. */
const ENCRYPTION = `/Encrypt << /Filter /Standard /V 1 /R 2 /P -4 /O <${'ab'.repeat(32)}> /U <${'cd'.repeat(32)}> >> /ID [<01> <01>]`;

function formatText(text: string, size: number, y: number): string {
  return `BT /F1 ${size} Tf 40 ${y} Td (${text.replace(/[()\\]/g, '\\$&')}) Tj ET`;
}

/** Each page is 16:9, with a blue band along its lower edge. */
function formatContent({ title, lines = [] }: PdfPage): string {
  const body = lines.map((line, index) => formatText(line, 20, 270 - 30 * index));
  const content = ['0 0 1 rg 0 0 720 40 re f 0 g', formatText(title, 36, 340), ...body].join('\n');
  return `<< /Length ${content.length} >>\nstream\n${content}\nendstream`;
}

export function makePdf(pages: readonly PdfPage[], { isLocked = false } = {}): Buffer {
  const FIRST_PAGE_OBJECT = 4;
  const toPageObject = (index: number): number => FIRST_PAGE_OBJECT + 2 * index;
  const kids = pages.map((_, index) => `${toPageObject(index)} 0 R`).join(' ');
  const objects = [
    '<< /Type /Catalog /Pages 2 0 R >>',
    `<< /Type /Pages /Kids [${kids}] /Count ${pages.length} /MediaBox [0 0 720 405] /Resources << /Font << /F1 3 0 R >> >> >>`,
    '<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>',
    ...pages.flatMap((page, index) => [
      `<< /Type /Page /Parent 2 0 R /Contents ${toPageObject(index) + 1} 0 R >>`,
      formatContent(page),
    ]),
  ];

  let text = '%PDF-1.4\n';
  let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const [index, object] of objects.entries()) {
    table += `${String(text.length).padStart(10, '0')} 00000 n \n`;
    text += `${index + 1} 0 obj\n${object}\nendobj\n`;
  }
  const trailer = `trailer\n<< /Size ${objects.length + 1} /Root 1 0 R ${isLocked ? ENCRYPTION : ''} >>`;
  return Buffer.from(`${text}${table}${trailer}\nstartxref\n${text.length}\n%%EOF\n`, 'latin1');
}
