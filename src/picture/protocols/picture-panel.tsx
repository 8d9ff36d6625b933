import './pictures.css';
import { type ComponentType, type ReactNode, useEffect, useRef } from 'react';
import { later } from '../../page/shared/later.ts';
import { appStore, useApp, useMoment } from '../../page/state/hooks.ts';
import { usePicture } from '../../page/state/picture.ts';
import { isInRoom } from '../../page/state/store.ts';
import { useNames, useText } from '../../page/state/text.ts';
import { isWithheld } from '../../page/state/withheld.ts';
import type { PictureName } from '../../run/scenario/types.ts';
import { rowsOf } from '../figure/log-facts.ts';
import { clickThing, openMenuHere, useLights } from '../gestures/pointing.ts';

export interface PictureProps {
  /** A question is open: what would give its answer away is withheld. */
  readonly isAsking: boolean;
}

const PICTURES: { readonly [P in Exclude<PictureName, 'none'>]: ComponentType<PictureProps> } = {
  elections: later(() => import('./elections.tsx')),
  vote: later(() => import('./vote-code.tsx')),
  clocks: later(() => import('./two-clocks.tsx')),
  roles: later(() => import('./roles.tsx')),
};

/** The picture that a scene has of its own. */
export default function PicturePanel() {
  const { pictures } = useText();
  const picture = usePicture();
  const isAsking = useApp(isWithheld);
  const inRoom = useApp(isInRoom);
  if (picture === 'none') return null;
  const Picture = PICTURES[picture];
  return (
    <Fitted key={picture} className="picture">
      {isAsking && (picture === 'elections' || picture === 'vote') && (
        <p className="picture-withheld">{pictures.withheld[picture]}</p>
      )}
      <Picture isAsking={isAsking} />
      {inRoom && picture === 'vote' && <Servers />}
    </Fitted>
  );
}

/** In the room the listings take the place of the cluster, so the servers stand below them in words. */
function Servers() {
  const [{ common, cluster }, name] = [useText(), useNames()];
  return (
    <p className="picture-servers">
      {rowsOf(useMoment().world).map(({ address, isUp, member: { raft } }) => {
        const state = isUp ? common.roles[raft.role] + common.signs.part + cluster.term(raft.currentTerm) : common.down;
        return <NameButton key={address} id={address} said={`${name(address)} ${state}`} />;
      })}
    </p>
  );
}

/** Opens the menu of a server or process. `said` begins with its name. */
export function NameButton({ id, said }: { readonly id: number; readonly said: string }) {
  const name = useNames()(id);
  const thing = { kind: 'server', id } as const;
  return (
    <button
      type="button"
      {...useLights(thing).lights}
      data-server={id}
      onClick={({ currentTarget }) => clickThing(thing, currentTarget)}
      onContextMenu={(event) => openMenuHere(event, thing)}
    >
      <b>{name}</b>
      {said.slice(name.length)}
    </button>
  );
}

/** The forms of pictures.css, from the roomiest on. */
const FORMS = ['', 'small', 'small brief', 'small brief low', 'small brief tight'];

/** Sets words and tables in the roomiest form that fits the box. While a run plays they do not grow again, so that they stand still. */
export function Fitted({ className, children }: { readonly className: string; readonly children: ReactNode }) {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const box = ref.current;
    if (box === null || typeof ResizeObserver === 'undefined') return;
    const fit = (): void => {
      for (const form of FORMS.slice(appStore.getState().playing ? FORMS.indexOf(box.dataset['form'] ?? '') : 0)) {
        box.dataset['form'] = form;
        if (box.scrollHeight <= box.clientHeight && box.scrollWidth <= box.clientWidth) return;
      }
    };
    const [sizes, contents] = [new ResizeObserver(() => requestAnimationFrame(fit)), new MutationObserver(fit)];
    sizes.observe(box, { box: 'border-box' });
    contents.observe(box, { subtree: true, childList: true, characterData: true });
    return () => {
      sizes.disconnect();
      contents.disconnect();
    };
  }, []);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: on a small screen it scrolls, which takes the focus for those with keys
    <div ref={ref} className={`fitted ${className}`} tabIndex={0}>
      {children}
    </div>
  );
}
