import { type ComponentType, createElement, type FunctionComponent, useEffect, useState } from 'react';
import { loadMessages } from '../../texts/index.ts';
import { loadEngine } from '../state/engine.ts';
import { appStore } from '../state/hooks.ts';
import { awaited, keepTrying, type Thing, useMissing } from '../state/missing.ts';
import { Coming, ComingDrawn, Missing, Part } from './part.tsx';

/**
 * A component that the first picture does without: it comes when it is first shown, together with its words. If it does
 * not come, a part says so in its own place. Every other thing has none, and src/page/shell/shell.tsx speaks for it.
 *
 * `lazy` of React would do the same, but `Suspense` holds back for 300 ms what is already here.
 */
export function later<P extends object>(
  load: () => Promise<{ readonly default: ComponentType<P> }>,
  thing: Thing = 'part',
  Fallback: ComponentType = thing === 'picture' ? ComingDrawn : Coming,
): Later<P> {
  let Loaded: ComponentType<P> | null = null;
  let loading: Promise<void> | null = null;
  const loadAll = async (): Promise<void> => {
    // What comes with the simulator has its words in the first table.
    const words = thing === 'simulator' ? null : loadMessages(appStore.getState().language);
    const [module] = await Promise.all([load(), words, loadEngine()]);
    Loaded = module.default;
  };
  const hasPlace = thing === 'part';
  const Waiting = ({ onLoaded }: { readonly onLoaded: () => void }) => {
    useEffect(() => {
      loading ??= keepTrying(thing, loadAll);
      void (hasPlace || thing === 'window' ? awaited(loading) : loading).then(onLoaded);
    }, [onLoaded]);
    const isMissing = useMissing(({ things }) => things.has(loadAll));
    return hasPlace && isMissing ? createElement(Missing, { thing }) : createElement(Fallback);
  };
  const Shown = (props: P) => {
    const [, setLoaded] = useState(false);
    const [onLoaded] = useState(() => () => setLoaded(true));
    const content = Loaded === null ? createElement(Waiting, { onLoaded }) : createElement(Loaded, props);
    return createElement(Part, { hasPlace }, content);
  };
  return Object.assign(Shown, { load: loadAll });
}

type Later<P> = FunctionComponent<P> & { readonly load: () => Promise<void> };

const likely: (() => Promise<void>)[] = [];

/** Marks what people mostly ask for, so that it is there before they do. */
export function soon<P>(part: Later<P>): Later<P> {
  likely.push(part.load);
  return part;
}

/** Loads one after the other. What does not come is asked for again when somebody wants it. */
export async function loadAhead(): Promise<void> {
  for (const load of likely) await load().catch(() => undefined);
}
