/** Whether this is the single-file build (scripts/vite/single-file.ts), whose policy allows no request. */
export function isSingleFile(): boolean {
  return document.querySelector('meta[name="raftlight-single-file"]') !== null;
}
