import './pictures.css';
import { type ComponentType, type ReactNode, useEffect, useRef } from 'react';
import { later } from '../../page/shared/later.ts';
import { appStore, useApp } from '../../page/state/hooks.ts';
import { usePicture } from '../../page/state/picture.ts';
import { useText } from '../../page/state/text.ts';
import { isWithheld } from '../../page/state/withheld.ts';
import type { PictureName } from '../../run/scenario/types.ts';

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
  if (picture === 'none') return null;
  const Picture = PICTURES[picture];
  return (
    <Fitted key={picture} className="picture">
      {isAsking && (picture === 'elections' || picture === 'vote') && (
        <p className="picture-withheld">{pictures.withheld[picture]}</p>
      )}
      <Picture isAsking={isAsking} />
    </Fitted>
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
