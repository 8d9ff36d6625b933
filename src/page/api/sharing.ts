/** What plugins may import from the page. Links, files and QR codes. */

export { discloseScenario } from '../sharing/disclosure.ts';
export { QrCode } from '../sharing/qr-code.tsx';
export { useResultLink } from '../sharing/route-link.ts';
export { downloadFile, getCsvSeparator } from '../sharing/save-file.ts';
export { getPageBaseUrl } from '../store/view/page-url.ts';
