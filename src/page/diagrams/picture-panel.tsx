import './pictures.css';
import { type ComponentType, type ReactNode, useEffect, useRef } from 'react';
import { listLogRows } from '#picture/logs/log-facts.ts';
import type { PictureName } from '#scenario/types.ts';
import { requestPageFrame } from '#scheduler/page-lifetime.ts';
import { openMenuAtPointer, selectAndOpenMenu, useSelectionHighlight } from '../input/pointing.ts';
import { useLayout } from '../layout/use-layout.ts';
import { lazyComponent } from '../loading/lazy-component.ts';
import { getSceneDiagram, type SceneDiagramProps } from '../scene/diagram-options.ts';
import { wouldDiagramSpoilQuestion } from '../scene/spoiler-guards.ts';
import { useAppState, useWorldAtCursor } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useHostNamer, useTexts } from '../store/texts.ts';

const PICTURES: { readonly [P in Exclude<PictureName, 'none'>]: ComponentType<SceneDiagramProps> } = {
  elections: lazyComponent(() => import('./elections.tsx')),
  vote: lazyComponent(() => import('./vote-code.tsx')),
  clocks: lazyComponent(() => import('./two-clocks.tsx')),
  roles: lazyComponent(() => import('./roles.tsx')),
};

/** Shows the scene-specific diagram. */
export default function SceneDiagramPanel() {
  const { pictures } = useTexts();
  const picture = useAppState(getSceneDiagram);
  const isAsking = useAppState(wouldDiagramSpoilQuestion);
  const { isEnlarged } = useLayout();
  if (picture === 'none') return null;
  const Picture = PICTURES[picture];
  return (
    <AutoFitBox key={picture} className="picture">
      {isAsking && (picture === 'elections' || picture === 'vote') && (
        <p className="picture-withheld">{pictures.withheld[picture]}</p>
      )}
      <Picture isAsking={isAsking} />
      {isEnlarged && picture === 'vote' && <Servers />}
    </AutoFitBox>
  );
}

/** In presentation mode the code listings replace the cluster, so the servers are listed below them as text. */
function Servers() {
  const { common, cluster } = useTexts();
  const name = useHostNamer();
  return (
    <p className="picture-servers">
      {listLogRows(useWorldAtCursor().world).map(({ address, isUp, member: { raft } }) => {
        const state = isUp ? common.roles[raft.role] + common.signs.part + cluster.term(raft.currentTerm) : common.down;
        return <HostMenuButton key={address} id={address} label={`${name(address)} ${state}`} />;
      })}
    </p>
  );
}

/** Button that opens the menu of a server or process. `label` must start with its name. */
export function HostMenuButton({ id, label }: { readonly id: number; readonly label: string }) {
  const name = useHostNamer()(id);
  const item = { kind: 'server', id } as const;
  return (
    <button
      type="button"
      {...useSelectionHighlight(item).lights}
      data-server={id}
      onClick={({ currentTarget }) => selectAndOpenMenu(item, currentTarget)}
      onContextMenu={(event) => openMenuAtPointer(event, item)}
    >
      <b>{name}</b>
      {label.slice(name.length)}
    </button>
  );
}

/** The layout variants defined in pictures.css, from the most spacious to the most compact. */
const DENSITY_CLASSES = ['', 'small', 'small brief', 'small brief low', 'small brief tight'];

/**
 * Uses the most spacious layout in which the content fits. During playback it only gets more compact, to avoid jitter.
 */
export function AutoFitBox({ className, children }: { readonly className: string; readonly children: ReactNode }) {
  const ref = useRef<HTMLDivElement>(null);

  useEffect(() => {
    const box = ref.current;
    if (box === null || typeof ResizeObserver === 'undefined') return;
    const fit = (): void => {
      for (const density of DENSITY_CLASSES.slice(
        appStore.getState().playing ? DENSITY_CLASSES.indexOf(box.dataset['form'] ?? '') : 0,
      )) {
        box.dataset['form'] = density;
        if (box.scrollHeight <= box.clientHeight && box.scrollWidth <= box.clientWidth) return;
      }
    };
    const sizes = new ResizeObserver(() => requestPageFrame(fit));
    const contents = new MutationObserver(fit);
    sizes.observe(box, { box: 'border-box' });
    contents.observe(box, { subtree: true, childList: true, characterData: true });
    return () => {
      sizes.disconnect();
      contents.disconnect();
    };
  }, []);

  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls on small screens, so keyboard users must be able to focus it
    <div ref={ref} className={`fitted ${className}`} tabIndex={0}>
      {children}
    </div>
  );
}
