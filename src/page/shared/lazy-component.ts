import { type ComponentType, createElement, type FunctionComponent, useEffect, useState } from 'react';
import { loadMessages } from '../../texts/index.ts';
import { loadEngine } from '../state/engine.ts';
import { appStore } from '../state/hooks.ts';
import { type LoadableResource, loadWithRetry, useLoadFailures, withProgressBar } from '../state/resource-loading.ts';
import { ErrorBoundary, LoadErrorNotice, LoadingPlaceholder, SvgLoadingPlaceholder } from './error-boundary.tsx';

/**
 * A component that the first picture does without: it comes when it is first shown, together with its words. If it does
 * not come, a part says so in its own place. Every other thing has none, and src/page/shell/shell.tsx speaks for it.
 *
 * `lazy` of React would do the same, but `Suspense` holds back for 300 ms what is already here.
 */
export function lazyComponent<P extends object>(
  load: () => Promise<{ readonly default: ComponentType<P> }>,
  resource: LoadableResource = 'part',
  Fallback: ComponentType = resource === 'picture' ? SvgLoadingPlaceholder : LoadingPlaceholder,
): LazyComponent<P> {
  let Loaded: ComponentType<P> | null = null;
  let loading: Promise<void> | null = null;
  const loadAll = async (): Promise<void> => {
    // What comes with the simulator has its words in the first table.
    const messages = resource === 'simulator' ? null : loadMessages(appStore.getState().language);
    const [module] = await Promise.all([load(), messages, loadEngine()]);
    Loaded = module.default;
  };
  const isInline = resource === 'part';
  const Loading = ({ onLoaded }: { readonly onLoaded: () => void }) => {
    useEffect(() => {
      loading ??= loadWithRetry(resource, loadAll);
      void (isInline || resource === 'window' ? withProgressBar(loading) : loading).then(onLoaded);
    }, [onLoaded]);
    const isMissing = useLoadFailures(({ resources }) => resources.has(loadAll));
    return isInline && isMissing ? createElement(LoadErrorNotice, { resource }) : createElement(Fallback);
  };
  const Lazy = (props: P) => {
    const [, setLoaded] = useState(false);
    const [onLoaded] = useState(() => () => setLoaded(true));
    const content = Loaded === null ? createElement(Loading, { onLoaded }) : createElement(Loaded, props);
    return createElement(ErrorBoundary, { isInline }, content);
  };
  return Object.assign(Lazy, { load: loadAll });
}

type LazyComponent<P> = FunctionComponent<P> & { readonly load: () => Promise<void> };

const preloaders: (() => Promise<void>)[] = [];

/** Marks what people mostly ask for, so that it is there before they do. */
export function preload<P>(component: LazyComponent<P>): LazyComponent<P> {
  preloaders.push(component.load);
  return component;
}

/** Loads one after the other. What does not come is asked for again when somebody wants it. */
export async function preloadAll(): Promise<void> {
  for (const load of preloaders) await load().catch(() => undefined);
}
