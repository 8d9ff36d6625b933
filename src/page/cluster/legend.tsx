import { isCommitGuaranteed, listNotRaftReasons } from '../../picture/figure/not-raft.ts';
import { SvgCanvas, SvgMarks } from '../../picture/marks/drawing.tsx';
import { findScriptLine } from '../../run/timeline/source-map.ts';
import { useDisplayedStep } from '../controls/displayed-step.ts';
import { areCellsNeutral, getHiddenValues } from '../scene/focus.ts';
import { useAppState } from '../store/hooks.ts';
import { useText } from '../store/text.ts';
import { listLegendSections } from './legend-items.ts';

/**
 * Layout, tabs, folding and free space all decide what is drawn, so the drawing itself is asked. A run that a tool
 * covers stays in the document, hidden.
 */
function isDrawn(selector: string): boolean {
  return [...document.querySelectorAll(selector)].some((element) => getComputedStyle(element).visibility !== 'hidden');
}

/** Explains the marks of the current view. */
export default function Legend() {
  const text = useText();
  const { world, timeline, step } = useDisplayedStep();
  const scenario = useAppState((state) => state.scenario);
  const hasCluster = isDrawn('.cluster-drawing');
  const hasStory = isDrawn('.story-canvas, .counterexample');

  const sections = listLegendSections({
    world,
    spec: timeline.spec,
    text,
    // With nothing to explain on the screen, as on another tab of a phone, it explains the cluster.
    hasCluster: hasCluster || !(hasStory || isDrawn('.log-table, .st-bars > rect')),
    hasStory,
    hasTable: isDrawn('.log-table'),
    hasTallies: isDrawn('.tally-column'),
    hasTermBands: isDrawn('.scrub-term'),
    scriptLine: isDrawn('.scrubber') ? findScriptLine(timeline.spec, step) : null,
    hasViolationMark: isDrawn('.scrub-violation:not([d=""])'),
    hasForkMark: isDrawn('.scrub-fork'),
    hasMark: (selector) =>
      isDrawn(`:is(.cluster-drawing, .log-table, .st-view, .counterexample-picture) :is(${selector})`),
    hasNeutralCells: useAppState((state) => getHiddenValues(state).commitment || areCellsNeutral(state)),
    isCommitFinal: isCommitGuaranteed(timeline, listNotRaftReasons(scenario, timeline, step, text)),
  });

  return (
    <>
      <div className="legend-sections">
        {sections.map(({ id, items }) => (
          <div key={id}>
            <h2>{text.legend.sections[id]}</h2>
            <ul>
              {items.map(([item, marks]) => (
                <li key={item}>
                  <SvgCanvas width={52} height={34} viewBox="-26 -17 52 34" aria-hidden="true">
                    <SvgMarks marks={marks} />
                  </SvgCanvas>
                  {text.legend.items[item]}
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
      {hasCluster && <p className="legend-hint">{text.legend.hint}</p>}
    </>
  );
}
