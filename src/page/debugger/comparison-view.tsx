import './comparison.css';
import { type CSSProperties, useMemo } from 'react';
import { formatMs } from '../../base/time.ts';
import { diffWorlds, type WorldDifference } from '../../engine/cluster/differences.ts';
import { parseAddress } from '../../engine/cluster/names.ts';
import { listLogRows } from '../../picture/figure/log-facts.ts';
import { listNotRaftReasons } from '../../picture/figure/not-raft.ts';
import type { FirstDifference } from '../../run/timeline/comparison.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { ClusterView } from '../cluster/cluster-view.tsx';
import { Button } from '../controls/button.tsx';
import { type RenderedStep, useDisplayedStep } from '../controls/displayed-step.ts';
import { describeStep } from '../headline/headline-content.ts';
import { getBranchScenario } from '../store/branching.ts';
import { compareWith, getComparedBranches, switchSides } from '../store/comparison.ts';
import { useAppState, useAppStateShallow } from '../store/hooks.ts';
import { appStore, currentTimeline } from '../store/store.ts';
import { useHostNamer, useText } from '../store/text.ts';
import type { Branch } from '../store/types.ts';
import { BesideRing, SideTable } from './comparison-side.tsx';
import { DifferenceTable } from './inspector-components.tsx';
import { getBesideStep, useBesideStep, useFirstDifference } from './use-comparison.ts';

type Pair = readonly [Branch, Branch];

/** Shows two what-ifs at the cursor's time, and where they first differ. Fills its container. */
export default function ComparisonView() {
  const pair = useAppStateShallow(getComparedBranches);
  return pair && <Comparison pair={pair} />;
}

function Comparison({ pair }: { readonly pair: Pair }) {
  const labels = useText().branches.side;
  const isFirstCurrent = useAppState((state) => state.branchId === pair[0].id);
  const current = useDisplayedStep('picture');
  const beside = useBesideStep(pair[isFirstCurrent ? 1 : 0].timeline);
  const [first, second] = isFirstCurrent ? [current, beside] : [beside, current];
  // Listing the differences encodes both worlds, which is too slow for every frame.
  const playing = useAppState((state) => state.playing);
  const differences = useMemo(
    () => (playing ? [] : diffWorlds(first.world, second.world)),
    [playing, first.world, second.world],
  );
  const rows = Math.max(listLogRows(first.world).length, listLogRows(second.world).length);
  return (
    <section className="comparison" aria-label={labels.title} style={{ '--rows': rows } as CSSProperties}>
      <div className="comparison-head">
        <FirstDifferenceSentence pair={pair} />
        <span className="text-buttons">
          {!playing && (
            <details className="comparison-values">
              <summary>{labels.differences(differences.length)}</summary>
              {differences.length > 0 && (
                // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
                <div tabIndex={0}>
                  <DifferenceTable found={differences} titles={[pair[0].name, pair[1].name]} />
                </div>
              )}
            </details>
          )}
          <Button onClick={() => compareWith(null)}>{labels.close}</Button>
        </span>
      </div>
      <div className="sides">
        <Side branch={pair[0]} drawn={first} twin={second} differences={differences} isCurrent={isFirstCurrent} />
        <Side branch={pair[1]} drawn={second} twin={first} differences={differences} isCurrent={!isFirstCurrent} />
      </div>
    </section>
  );
}

function FirstDifferenceSentence({ pair }: { readonly pair: Pair }) {
  const text = useText();
  const labels = text.branches.side;
  const name = useHostNamer();
  const found = useFirstDifference(pair);
  if (found === null) return <p>{labels.together}</p>;
  const goThere = (): void => {
    const { seekStep, seekTime } = appStore.getState();
    const current = currentTimeline(appStore.getState());
    current.extendTo({ steps: found.step });
    if (found.step <= current.steps && current.index.atUs(found.step) === found.atUs) seekStep(found.step);
    else seekTime(found.atUs);
  };
  return (
    <p>
      <Button onClick={goThere}>{labels.part(found.step, formatMs(found.atUs))}</Button>{' '}
      {describeDifference(found, pair, text, name)}
    </p>
  );
}

/** The values that the picture shows, most telling first. Others are told through the event that changes them. */
const NAMED_VALUES = ['role', 'commitIndex', 'currentTerm', 'votedFor', 'lastApplied'];

function describeDifference({ step, side, values }: FirstDifference, pair: Pair, text: Messages, name: HostNamer) {
  const labels = text.branches.side;
  for (const field of NAMED_VALUES) {
    const value = values.find(({ path }) => path.split('.').at(-1) === field);
    const host = value === undefined ? null : parseAddress(value.where);
    if (value === undefined || host === null) continue;
    return labels.value(name(host), field, value.one ?? labels.none, value.other ?? labels.none);
  }
  const { timeline } = pair[side];
  return step > timeline.steps ? '' : labels.event(side, describeStep({ timeline, step }, text, name));
}

interface SideProps {
  readonly branch: Branch;
  readonly drawn: RenderedStep;
  readonly twin: RenderedStep;
  readonly differences: readonly WorldDifference[];
  /** Steps, actions and the debugger's panes belong to the current side. */
  readonly isCurrent: boolean;
}

function Side({ branch, drawn, twin, differences, isCurrent }: SideProps) {
  const text = useText();
  const labels = text.branches.side;
  const name = useHostNamer();
  const { timeline, step } = drawn;
  const isRaft = useAppState(
    (state) => listNotRaftReasons(getBranchScenario(state, branch), timeline, step, text).length === 0,
  );
  const playing = useAppState((state) => state.playing);
  const violation = timeline.violations.findLast((candidate) => candidate.step <= step);
  const show = (): void => switchSides(getBesideStep(timeline));
  return (
    <section className="side" aria-label={branch.name} aria-current={isCurrent || undefined}>
      <div className="side-head">
        <div className="text-buttons">
          <h2>{branch.name}</h2>
          {!isRaft && <strong>{labels.notRaft}</strong>}
          {isCurrent ? (
            <span>{labels.current}</span>
          ) : (
            <Button aria-label={labels.goThereName(branch.name)} onClick={show}>
              {labels.goThere}
            </Button>
          )}
        </div>
        {violation === undefined ? (
          <p>{playing ? '' : describeStep(drawn, text, name)}</p>
        ) : (
          <p className="side-violation">{labels.violated(formatMs(violation.atUs), text.findingOf(violation, name))}</p>
        )}
      </div>
      <div className="side-ring">{isCurrent ? <ClusterView /> : <BesideRing drawn={drawn} />}</div>
      <SideTable title={branch.name} drawn={drawn} twin={twin.world} differences={differences} />
    </section>
  );
}
