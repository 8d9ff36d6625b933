import { formatFixedMs } from '#base/time.ts';
import { formatScriptLine } from '#texts/describe/phrases.ts';
import type { FigureInput } from '../figure-input.ts';

/** Returns the title of a figure of one moment: its name, and the time or the script's line. */
export function formatFigureTitle(
  title: string,
  moment: Pick<FigureInput, 'step' | 'atUs' | 'name' | 'texts'>,
): string {
  const { step, atUs, name, texts } = moment;
  const line = name.script?.findLine(step);
  if (line === null) return title;
  return (
    title +
    texts.common.signs.part +
    (line === undefined ? `${formatFixedMs(atUs)} ms` : formatScriptLine(line, { name, texts }))
  );
}
