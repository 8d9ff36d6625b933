import './code-text.css';
import { memo, type ReactNode } from 'react';
import { formatCode, getLineComment } from '#languages/code/describe/code-lines.ts';
import { isChangedLine, type Line } from '#languages/code/model/language/lines.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';

/** The group makes `split` keep the keywords, at the odd positions. */
export const KEYWORD =
  /\b(declare|on|def|if|elif|else|for|while|in|and|or|not|return|break|continue|pass|^(?:assert|del|global)(?= [\w(]))\b/;

/** Returns the `data-change` of a line's row, which the style sheet marks. */
export function getChangeMark(line: Line): 'removed' | 'wrong' | 'switch' | undefined {
  if (line.removedBy !== undefined) return 'removed';
  if (isChangedLine(line)) return 'wrong';
  return line.addedBy === undefined ? undefined : 'switch';
}

/** Lets a narrow line wrap after an opening bracket, so that it need not break a name. */
function withBreakOpportunities(code: string): ReactNode[] {
  const pieces = code.split(/(?<=\()(?=\w)/);
  return [...pieces.entries()].flatMap(([position, piece]) =>
    position === 0 ? [piece] : [<wbr key={position} />, piece],
  );
}

/** The code and the comment of a line. */
export const CodeText = memo(function LineText({ line }: { readonly line: Line }) {
  const texts = useFeatureTexts(getListingTexts);
  const code = useAppState(({ scenario }) => formatCode(line, scenario.rules));
  const comment = getLineComment(line, texts);
  const spokenChange = line.removedBy === undefined ? texts.listing.added : texts.listing.removed;

  return (
    <>
      {isChangedLine(line) && <span className="visually-hidden">{spokenChange}</span>}
      <code className="code-source" translate="no">
        {[...code.split(KEYWORD).entries()].map(([position, part]) =>
          position % 2 === 1 ? <b key={position}>{part}</b> : withBreakOpportunities(part),
        )}
      </code>
      {comment !== undefined && <span className="code-comment">{`# ${comment}`}</span>}
    </>
  );
});
