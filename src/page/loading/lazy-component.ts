import { type ComponentType, createElement, type FunctionComponent, useEffect, useState } from 'react';
import { whenIdle } from '#scheduler/busy.ts';
import { pageState, unlessPageEnds } from '#scheduler/page-lifetime.ts';
import { withTranslations } from '#texts/index.ts';
import { type LoadableResource, loadWithRetry, useLoadFailures, withProgressBar } from '../store/resource-loading.ts';
import { ErrorBoundary, LoadErrorNotice, LoadingPlaceholder } from './error-boundary.tsx';

/**
 * Creates a component that loads its code on first render, along with the texts that the first script lacks. If
 * loading fails, a 'component' shows the error inline; for other resources, src/page/shell/shell.tsx reports it.
 *
 * React's `lazy` is not used because `Suspense` delays already loaded content by 300 ms.
 */
export function lazyComponent<P extends object>(
  load: () => Promise<{ readonly default: ComponentType<P> }>,
  resource: LoadableResource = 'component',
  Fallback: ComponentType = LoadingPlaceholder,
): LazyComponent<P> {
  let Loaded: ComponentType<P> | null = null;
  const loadAll = async (): Promise<void> => {
    Loaded = (await withTranslations(load())).default;
  };
  const loadOnce = pageState(() => loadWithRetry(resource, loadAll));

  const isInline = resource === 'component';
  const Loading = ({ onLoaded }: { readonly onLoaded: () => void }) => {
    useEffect(() => {
      const loading = loadOnce();
      void (isInline || resource === 'dialog' ? withProgressBar(loading) : loading).then(onLoaded);
    }, [onLoaded]);
    const missing = useLoadFailures(({ resources }) => resources.get(loadAll));
    return isInline && missing !== undefined ? createElement(LoadErrorNotice, missing) : createElement(Fallback);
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

export function isLazy(component: object | undefined): component is LazyComponent<never> {
  return component !== undefined && 'load' in component;
}

const preloaders: (() => Promise<void>)[] = [];

/** Registers a frequently used lazy component for `preloadAll`. */
export function preload<P>(component: LazyComponent<P>): LazyComponent<P> {
  preloaders.push(component.load);
  return component;
}

/**
 * Loads the registered components sequentially, and only while the user is not waiting for anything else. Failures are
 * ignored; loading is retried on first use.
 */
export async function preloadAll(): Promise<void> {
  for (const load of preloaders) {
    await whenIdle();
    await unlessPageEnds(load()).catch(() => undefined);
  }
}
