import { readScript } from '#languages/script/describe/script.ts';
import { normalizeScriptText } from '#languages/script/model/source-lines.ts';
import { en as texts } from '#languages/script/texts/english.ts';

let latest: {
  readonly text: string;
  readonly code: string | undefined;
  readonly read: ReturnType<typeof readScript>;
} | null = null;

/** A command loads a script and later asks for its verdicts, so the latest result is cached. */
export function readScriptOnce(written: string, code?: string): ReturnType<typeof readScript> {
  const text = normalizeScriptText(written);
  if (latest?.text !== text || latest.code !== code) latest = { text, code, read: readScript(text, texts, code) };
  return latest.read;
}
