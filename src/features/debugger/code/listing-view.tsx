import { getFunctionName } from '#languages/code/model/listing.ts';
import type { HandlerPath } from '#languages/code/model/paths/path.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import type { TimelineStep } from '#page/hooks/displayed-step.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { UnlistedChecks } from '../event/event-checks.tsx';
import { EventActions } from '../event/event-panel.tsx';
import { CodeBlock, getRowKey } from './code-block.tsx';
import { useCodeView } from './code-context.ts';
import { ExtensionRules } from './extension-rules.tsx';
import { usePathValues } from './use-path-values.ts';

interface Props extends TimelineStep {
  /** The paths of the event. Empty if it has none. */
  readonly paths: readonly HandlerPath[];
}

/** The whole listing. The event's path stands at its handler, followed by any other handler that it ran. */
export function ListingView({ timeline, step, paths }: Props) {
  const texts = useFeatureTexts(getListingTexts);
  const getValues = usePathValues({ timeline, step }, paths);
  const { listing } = useCodeView();

  const [first, ...later] = paths;
  const visitedIds = new Set(paths.flatMap((path) => [...path.visitedIds]));
  const getPathProps = (path: HandlerPath) => ({ visit: path.visit, values: getValues(path) });
  const bugsOutside = listing.unwrittenBugs.filter(({ places }) => places.length === 0);

  return (
    <>
      {bugsOutside.map((bug) => (
        <p key={bug.name} className="code-bug">
          {texts.listing.brokenRule(texts.brokenRules[bug.name])}
        </p>
      ))}
      <div className="code-lines" data-has-path={first !== undefined || undefined}>
        {listing.blocks.map((block) =>
          // Both forms have the rows as their second child, so that React keeps them when a path comes or goes.
          block === first?.visit.block ? (
            <div key={getRowKey(block)} className="code-function code-path">
              <div
                className="code-path-name"
                aria-hidden="true"
                data-handler={`on ${getFunctionName(listing, block.id)}`}
              />
              <CodeBlock block={block} {...getPathProps(first)} />
              {[...later.entries()].map(([position, path]) => (
                <div key={position} className="code-function">
                  <CodeBlock
                    block={path.visit.block}
                    caller={{ row: `${position}`, depth: 0 }}
                    {...getPathProps(path)}
                  />
                </div>
              ))}
              <div className="code-after-path">
                <UnlistedChecks timeline={timeline} step={step} listed={listing.lines} />
                <EventActions />
              </div>
            </div>
          ) : (
            <div key={getRowKey(block)} className={block.depth === 0 ? 'code-function' : undefined}>
              {null}
              <CodeBlock block={block} visitedIds={visitedIds.has(block.id) ? visitedIds : undefined} />
            </div>
          ),
        )}
      </div>
      <ExtensionRules />
    </>
  );
}
