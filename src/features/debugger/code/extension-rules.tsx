import { memo } from 'react';
import { CLAUSE_IDS, CLAUSES, type ClauseId, EXTENSION_BOXES } from '#languages/code/model/paths/clauses.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { getSummaryTexts } from '#languages/code/texts/summary.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { useCodeView } from './code-context.ts';

const ROW_PREFIX = 'clause:';

export function getClauseRowKey(id: ClauseId): string {
  return ROW_PREFIX + id;
}

/** The rules beyond Figure 2 in words, with their sources. */
export const ExtensionRules = memo(function RulesInWords() {
  const { listing: labels } = useFeatureTexts(getListingTexts);
  const { summary, ruleSource } = useFeatureTexts(getSummaryTexts);
  const { openRow } = useCodeView();

  return (
    <details className="code-extensions" open={openRow?.startsWith(ROW_PREFIX)}>
      <summary>{labels.otherRules}</summary>
      {EXTENSION_BOXES.map((box) => (
        <div key={box}>
          <h3>{summary.boxes[box]}</h3>
          {CLAUSE_IDS.filter((id) => CLAUSES[id].box === box).map((id) => (
            <p key={id} data-row={getClauseRowKey(id)} aria-current={openRow === getClauseRowKey(id) || undefined}>
              {summary.clauses[id]} <span className="insp-note">{ruleSource(CLAUSES[id].rules[0])}</span>
            </p>
          ))}
        </div>
      ))}
    </details>
  );
});
