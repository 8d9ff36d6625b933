import './mistake-diff.css';
import { type CSSProperties, Fragment } from 'react';
import { lazyModule } from '#base/lazy-module.ts';
import { isChangedLine } from '#languages/code/model/language/lines.ts';
import { getListing } from '#languages/code/model/listing.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { Button } from '#page/controls/button.tsx';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { listDiffRows } from '../model/diff-rows.ts';
import { CodeText, getChangeMark } from './code-text.tsx';

const opener = lazyModule(() => import('./open-mistake.ts'));

/** A demonstration's broken rule as a diff, if it has one, and the way to its first effect in the debugger. */
export default function MistakeDiff({ scenario }: FeatureSlotProps['cause']) {
  const texts = useFeatureTexts(getListingTexts);
  const labels = texts.listing;
  const spec = scenarioToSpec(scenario);
  const rows = listDiffRows(getListing(spec.raft, spec));

  const marks = rows.map(({ line }) => getChangeMark(line));
  const getLabel = (position: number): string | null => {
    const mark = marks[position];
    if (mark === marks[position - 1] || mark === undefined || mark === 'switch') return null;
    return labels.diffMarks[marks.includes('wrong') ? mark : 'missing'];
  };

  return (
    <>
      {rows.length > 0 && (
        <figure className="code-lines code-diff" aria-label={labels.diff}>
          {[...rows.entries()].map(([position, { line, followsGap }]) => {
            const style = { '--depth': line.depth } as CSSProperties;
            const label = getLabel(position);
            return (
              <Fragment key={position}>
                {followsGap && (
                  <div className="code-line code-gap" style={style}>
                    <div className="code-text">…</div>
                  </div>
                )}
                <div
                  className="code-line"
                  style={style}
                  data-change={isChangedLine(line) ? getChangeMark(line) : undefined}
                >
                  <div className="code-text">
                    <CodeText line={line} />
                    {label !== null && <b className="code-diff-label">{label}</b>}
                  </div>
                </div>
              </Fragment>
            );
          })}
        </figure>
      )}
      <Button variant="secondary" onClick={() => void opener.load().then(({ openMistake }) => openMistake(scenario))}>
        {labels.debug}
      </Button>
    </>
  );
}
