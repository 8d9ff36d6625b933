import { normalizeScriptText } from '#script/source-lines.ts';
import { readScript } from '#texts/describe/script/script.ts';
import { en as texts } from '#texts/en/index.ts';

let latest: { readonly text: string; readonly read: ReturnType<typeof readScript> } | null = null;

/** A command loads a script and later asks for its verdicts, so the latest result is cached. */
export function readScriptOnce(written: string): ReturnType<typeof readScript> {
  const text = normalizeScriptText(written);
  if (latest?.text !== text) latest = { text, read: readScript(text, texts) };
  return latest.read;
}
